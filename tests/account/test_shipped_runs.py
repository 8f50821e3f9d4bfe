"""Runs whose results once taught the wrong cause."""

from __future__ import annotations

import pytest

from capgame.analyses.account.investigation import account_of
from capgame.analyses.account.items import Basis, Meter
from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.report.text import text_report
from capgame.views.account.items import describe_theorem
from capgame.views.debrief.ending import describe_broken_limits
from capgame.views.debrief.notes import result_items

pytestmark = pytest.mark.slow

TWO_ASLEEP = """
capgame: 1
id: two-asleep
cluster: {regions: {hall: {nodes: [n1, n2, n3, n4, n5], clients: 20/s}}}
strategies: {raft: {leader: n1}}
workload: {kind: register, keys: 8, reads: 50%}
duration: 50s
faults:
  - {at: 4s, pause: n4 n5, unseen: 30s, page: never}
  - {at: 20s, crash: n1}
score: {uptime: 75%}
"""
WRONG_TERMINAL = """
capgame: 1
id: wrong-terminal
cluster: {regions: {hall: {nodes: [db1, db2], clients: 15/s}}}
strategies: {async: {is: primary-backup, primary: db1, replication: async}}
workload: {kind: register, keys: fresh, reads: 30%}
duration: 50s
moves: {allow: [replace], budget: 6}
score: {uptime: 60%, correctness: 90%}
faults:
  - {at: 8s, for: 20s, link: db1 -> db2, loss: 100%}
"""
WIPES = """
  - {at: 18s, for: 2s, crash: db2, disk: wipe}
  - {at: 25s, for: 5s, crash: db1, disk: wipe}
"""
BOX_OFFICE_MOVES = ("5s promote n2", "17s freeze n1", "38.5s reconcile all replay")


def items_of(level, **choices):
    level = find_level(level) if isinstance(level, str) else level
    run = run_level(level, traced=False, **choices)
    return result_items(level, run.result, account_of(run))


def test_timeout_shorter_than_a_round_trip_is_blamed_instead_of_the_partition():
    items = items_of("anybody-home", strategy="raft", seed="VABE8", knobs={"election-timeout": "100ms"})
    assert [view.item.basis for view in items] == [Basis.STRATEGY]
    assert items[0].why == tr("account.short-timeout", timeout="100 ms", trip="200 ms")
    assert not describe_theorem(items)


def test_synchronous_primary_waits_for_the_node_that_is_gone():
    main, *_ = items_of("keep-the-receipt", strategy="sync", seed="WOVE3", moves=["7s promote n2"])
    assert main.why == "n2 waited for n1, which was down."
    assert [[cause.fault.word for cause in causes] for causes in main.item.alternatives] == [["cut"], ["crash"]]
    assert main.cause.endswith("each was enough")


def test_exhausted_share_counts_the_seats_left_elsewhere():
    items = items_of("rain-or-shine", strategy="escrow", seed="TAMA5")
    assert "540 seats unsold elsewhere" in items[0].why
    assert "availability" in describe_theorem(items)


def test_freeze_after_the_heal_is_an_item_that_equals_what_a_thaw_saves():
    level = find_level("two-box-offices")
    price, left_on, *_ = items_of(level, seed="SARO2", moves=BOX_OFFICE_MOVES)
    frozen = run_level(level, seed="SARO2", moves=BOX_OFFICE_MOVES).result
    thawed = run_level(level, seed="SARO2", moves=["38s thaw n1", *BOX_OFFICE_MOVES]).result
    assert price.cause == "the price of your “freeze n1” at 0:17"
    assert left_on.item.omission.move.text == "thaw n1"
    assert left_on.item.count == frozen.uptime.spent - thawed.uptime.spent


def test_three_star_win_has_a_price_but_no_omission_or_theorem():
    items = items_of("two-box-offices", seed="SARO2", moves=[*BOX_OFFICE_MOVES, "39s thaw n1"])
    assert items[0].cause.startswith("the price of")
    assert not any(view.item.omission for view in items)
    assert not describe_theorem(items)


def test_overlapping_quorums_disagree_because_of_failed_writes():
    main, *others = items_of("two-out-of-three", strategy="all", seed="MOBO4")
    assert main.why.startswith("Writes that failed had still reached some replicas")
    assert not describe_theorem([main])
    assert not any("failed had" in view.why for view in others if view.item.basis is Basis.STRATEGY)


def test_weights_are_stated_with_the_limit_and_counted_in_the_items():
    level = find_level("r-plus-w")
    run = run_level(level, strategy="two-and-two", seed="MANGO", traced=False)
    failed = [op for op in run.service.judge.offered if not op.in_time]
    assert "Failed writes count 3x." in describe_broken_limits(level, run.result)
    assert account_of(run, events=0).total(Meter.UPTIME) == sum(3 if op.f == "write" else 1 for op in failed)


def test_wiped_disks_are_blamed_instead_of_the_partition_or_an_idle_move():
    moves = ["10.2s tune cart.gossip 1s"]
    items = items_of("the-long-night", strategy="cart=crdt,bank=escrow", seed="MANGO", moves=moves)
    for view in items[:3]:
        assert "wiped" in view.cause
        assert "tune" not in view.cause
        assert "disk" in view.why
    assert not describe_theorem(items)


def test_slow_links_are_blamed_instead_of_an_old_route():
    moves = ["9.1s route ap n4", "9.1s reads n4 stale", "24.1s route eu n2", "24.1s transfer n2"]
    main, *_ = items_of("speed-of-light", strategy="raft", seed="MANGO", moves=moves)
    assert [(cause.fault.word, cause.at_us) for cause in main.item.causes] == [("link", 46_000_000)]


def test_clock_jump_is_among_the_first_items():
    items = items_of("tomorrows-writes", seed="MANGO", moves=["4.6s clock n1"])
    assert "bad clock on n1 at 0:22" in [view.cause for view in items[:2]]


def test_lost_majority_needs_the_pause_and_the_crash():
    [main] = items_of(load_text(TWO_ASLEEP))
    assert main.cause == "n4 and n5 paused at 0:04, plus n1 down at 0:20"
    assert main.why == "2 of 5 replicas were running, and a leader needs 3."


def test_writes_that_the_standby_had_also_needed_its_wipe():
    losses = [view.item for view in items_of(load_text(WRONG_TERMINAL + WIPES)) if view.is_wrong_answer]
    assert [[cause.target for cause in item.causes] for item in losses] == [
        ["db1 -> db2", "db1"],
        ["db1 -> db2", "db2", "db1"],
    ]
    assert losses[1].last_us < 8_000_000 <= losses[0].first_us
    assert [item.count for item in losses] == [179, 90]


def test_replaced_node_is_not_said_to_have_crashed():
    run = run_level(load_text(WRONG_TERMINAL), moves=["15s replace db1"])
    text = " ".join(text_report(run).split())
    assert any("crashed" in wrong.sentence for wrong in run.result.anomalies), "stored sentences keep their words"
    assert "your “replace db1”" in text
    assert "crash" not in text


def small_level(strategy, *faults):
    return load_text(f"""
capgame: 1
id: small
cluster: {{regions: {{a: {{nodes: n1, clients: 10/s}}, b: {{nodes: [n2, n3]}}}}}}
strategies: {{{strategy}: {{}}}}
workload: {{kind: register, keys: 4, reads: 0%}}
duration: 20s
faults: [{", ".join(faults)}]
moves: {{allow: [shed], budget: 2}}
score: {{uptime: 90%, model: eventual}}
""")


def test_slow_node_that_does_no_harm_is_not_the_reason():
    level = small_level("majority", "{at: 1s, slow: n1, factor: 2}", "{at: 5s, link: n1 <-> n2 n3, delay: 3s}")
    main, *_ = items_of(level)
    assert [cause.fault.word for cause in main.item.causes] == ["link"]
    assert "slow" not in main.why


def test_move_is_not_left_on_after_a_fault_that_it_did_not_answer():
    [main] = items_of(small_level("crdt", "{at: 8s, crash: n3, for: 2s}"), moves=["1s shed a 50"])
    assert main.cause.startswith("the price of")


def test_majority_that_crashes_alone_would_end_is_not_put_down_to_the_partition():
    level = small_level("majority", "{at: 3s, cut: n1 | n2}", "{at: 3s, crash: n2}", "{at: 3s, crash: n3}")
    items = items_of(level)
    assert items[0].cause == "n3 down at 0:03, plus either n1 cut off from n2 at 0:03 or n2 down at 0:03"
    assert not describe_theorem(items)


def test_every_choice_of_three_crashes_among_four_is_named_once():
    crashes = ", ".join(f"{{at: 2s, crash: {node}}}" for node in ("n2", "n3", "n4", "n5"))
    text = TWO_ASLEEP.partition("duration")[0] + f"duration: 9s\nscore: {{uptime: 75%}}\nfaults: [{crashes}]"
    main, *_ = items_of(load_text(text))
    assert main.cause == "any 3 of n2 down at 0:02, n3 down at 0:02, n4 down at 0:02 and n5 down at 0:02"


@pytest.mark.parametrize("seed", ["WAVE", "JOWA8"])
def test_the_leaders_half_fails_only_because_the_fifth_node_is_lost_too(seed):
    causes = {view.item.regions[0]: view.cause for view in items_of("man-overboard", strategy="raft", seed=seed)[:3]}
    assert causes["port"] == "PORT cut off from DEPOT at 0:18"
    fifth_node = "either n5 cut off at 0:02 or n5 down, wiped at 0:12"
    assert causes["depot"] == f"PORT cut off from DEPOT at 0:18, plus {fifth_node}"


def test_broken_contract_does_not_leave_the_other_meter_unmeasured():
    assert all(view.item.basis is not Basis.UNKNOWN for view in items_of("keep-the-receipt", strategy="async"))


def test_seats_that_a_replay_would_have_saved_are_not_said_to_be_sold_twice():
    unreconciled, resold, *_ = items_of("two-box-offices", moves=["5s promote n2"])
    assert unreconciled.item.omission
    assert "same seats" not in unreconciled.why
    assert "same seats" in resold.why


def test_a_budget_of_about_one_rerun_goes_to_the_node_that_was_in_the_way():
    run = run_level(find_level("the-undead-leader"), strategy="raft", seed="OWL")
    main = account_of(run).items[0]
    assert [cause.target for cause in main.causes] == ["r1"]
