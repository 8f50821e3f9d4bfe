"""The account names the player's own decision, and causes that are enough, with a reason that agrees."""

import pytest

from capgame.analyses.account import reasons
from capgame.analyses.account.agreement import Agreement
from capgame.analyses.account.investigation import account_of
from capgame.analyses.account.items import Basis
from capgame.analyses.account.suspects import list_suspects
from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.i18n.reasons import ReasonCode, reason_code
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from tests.analyses.account.reading import cause_seconds, checked_views, views_of
from tests.oracle.debriefs import check_account
from tests.support.accounts import failed_item

pytestmark = pytest.mark.slow

REFUND = """
capgame: 1
id: refund-blamed
cluster: {regions: {a: {nodes: n1, clients: 5/s}, b: {nodes: n2, clients: 5/s}}}
strategies: {crdt: {gossip: 100ms}}
workload: {kind: tickets, seats: 900, reserve: 100%}
duration: 30s
faults: [{at: 2s, for: 6s, cut: a | b}]
moves: {budget: 2, refill: 15m, allow: [freeze, refund]}
score: {model: eventual, uptime: 80%, correctness: 80%}
"""
BACKED_UP = """
capgame: 1
id: masked-cause
cluster: {regions: {dc: {nodes: n1 n2, clients: 10/s}}}
strategies: {primary-backup: {primary: n1}}
workload: {kind: register, keys: fresh, reads: 10%}
duration: 20s
faults:
  - {at: 3s, for: 12s, cut: n1 | n2}
  - {at: 8s, crash: n1, disk: wipe}
moves: {allow: [promote]}
score: {uptime: 50%, contracts: [no-lost-writes]}
"""
LATE_REPLAY = """
capgame: 1
id: late-clean-up
cluster: {regions: {a: {nodes: n1, clients: 5/s}, b: {nodes: n2, clients: 5/s}}}
strategies: {primary-backup: {primary: n1}}
workload: {kind: tickets, seats: 170, reserve: 100%}
duration: 40s
faults: [{at: 3s, for: 11s, cut: a | b}]
moves: {budget: 4, allow: [promote, reconcile]}
score: {model: eventual, uptime: 80%, correctness: 95%, prices: {no-seat: 0}}
"""
WIPED_SHARE = """
capgame: 1
id: wrong-reason
cluster: {regions: {a: {nodes: n1 n3}, b: {nodes: n2, clients: 10/s}}}
strategies: {escrow: {shares: "n1:97 n2:2 n3:1"}}
workload: {kind: tickets, seats: 1000, reserve: 100%}
duration: 20s
faults:
  - {at: 500ms, for: 200ms, crash: n3, disk: wipe}
  - {at: 1500ms, cut: a | b}
score: {model: eventual, uptime: 80%}
"""
THREE_NODES = """
capgame: 1
id: three-nodes
cluster:
  regions: {a: {nodes: n1}, b: {nodes: n2, clients: 10/s}, c: {nodes: n3}}
  rtt: {inside: 2ms, a~b: 20ms, a~c: 20ms, b~c: 20ms}
  capacity: 100/s
strategies: {%s}
workload: {kind: register, keys: 4, reads: 20%%}
deadline: 400ms
duration: 14s
faults: [%s]
moves: {allow: [freeze]}
score: {model: eventual, uptime: 90%%}
"""
RAFT = "raft: {leader: n1, election-timeout: 5s}"


def items(level, *moves, **choices):
    """Return the worded items, whose causes the oracle has checked with runs of its own."""
    level = load_text(level) if "\n" in level else find_level(level)
    return checked_views(level, *moves, check=check_account, **choices)


def of_kind(views, kind):
    return next(view for view in views if view.item.kind == kind)


def price_of(move, at):
    return tr("account.price-of", moves=tr("account.move", move=move, at=at))


def test_a_refund_that_another_region_would_have_taken_is_still_the_price_of_the_refund():
    refunds = of_kind(items(REFUND, "3s freeze n1", "16s refund 10"), "refund")
    assert (refunds.item.count, refunds.cause) == (10, price_of("refund 10", "0:16"))


@pytest.mark.soak
def test_a_missing_thaw_is_blamed_for_the_seats_that_it_would_have_freed_and_not_for_the_refunds():
    views = items("volunteers-wanted", "22s freeze n1", "39s refund 115", strategy="crdt")
    assert of_kind(views, "refund").cause == price_of("refund 115", "0:39")
    assert of_kind(views, "no-seat").cause == tr("account.left-on", move="freeze n1")


@pytest.mark.soak
def test_a_large_refund_does_not_hide_the_missing_thaw():
    main = items("volunteers-wanted", "22s freeze n1", "33s refund 250", strategy="crdt")[0]
    assert (main.item.count, main.cause) == (353, tr("account.left-on", move="freeze n1"))


@pytest.mark.soak
@pytest.mark.parametrize(
    ("level", "move", "strategy", "seconds"),
    [(BACKED_UP, "10s promote n2", "", (3, 8, 10)), ("keep-the-receipt", "9s promote n3", "async", (4, 6, 9))],
    ids=["own", "shipped"],
)
def test_a_loss_names_the_wipe_and_the_promotion_that_back_each_other_up(level, move, strategy, seconds):
    cut_s, wipe_s, promotion_s = seconds
    loss = of_kind(items(level, move, strategy=strategy), "lost-write")
    sets = [[cause.at_us // 1_000_000 for cause in causes] for causes in loss.item.alternatives]
    assert sorted(sets) == [[cut_s, wipe_s], [cut_s, promotion_s]]
    assert not loss.is_formula
    assert not set("+()") & set(loss.cause)


@pytest.mark.soak
def test_causes_that_are_not_enough_say_so_if_the_budget_ends_before_the_rest_is_found():
    text = BACKED_UP.replace("moves:", "  - {at: 17s, clock: n2, jump: 1ms}\nmoves:")
    run = run_level(load_text(text), moves=["10s promote n2"], traced=False)
    losses = [of_kind(views_of(run, account_of(run, events)), "lost-write") for events in range(25_000, 60_000, 6_250)]
    unfinished = [view for view in losses if view.item.needs_more]
    assert unfinished
    for view in unfinished:
        assert cause_seconds(view) == [3]
        assert view.cause == tr("account.needs-more", causes="n1 cut off from n2 at 0:03")
        assert not view.item.needs_partition


@pytest.mark.soak
def test_the_main_items_causes_are_checked_before_smaller_harms_use_up_the_budget():
    main = items("r-plus-w", "18.8s drain n2", strategy="two-and-two", seed="J2")[0]
    assert cause_seconds(main) == [3]
    assert main.item.needs_more


@pytest.mark.soak
@pytest.mark.parametrize(
    ("level", "moves", "count", "at", "seconds"),
    [
        (LATE_REPLAY, ["4s promote n2", "36s reconcile all replay"], 54, "0:36", 22),
        ("two-box-offices", ["5s promote n2", "52s reconcile all replay"], 137, "0:52", 14),
    ],
    ids=["own", "shipped"],
)
def test_a_late_replay_is_the_cause_of_what_it_would_have_saved_on_time(level, moves, count, at, seconds):
    main = items(level, *moves, strategy="primary-backup")[0]
    assert main.item.count == count
    assert main.cause == tr("account.came-late", move="reconcile all replay", at=at, seconds=seconds)
    assert not main.item.needs_partition


def test_a_replay_within_the_time_to_react_is_not_late():
    views = items(LATE_REPLAY.replace("170", "120"), "4s promote n2", "17s reconcile all replay")
    assert of_kind(views, "lost-seat").item.omission is None


@pytest.mark.soak
def test_a_node_that_was_never_put_back_is_blamed_for_the_overload_of_a_chain():
    moves = "11.2s probe n2", "12.2s reconfigure n1 n3 n4", "12.2s route b n3", "30.1s route b n1"
    run = run_level(find_level("chain-gang"), moves=moves, strategy="craq", seed="ABC", traced=False)
    [view] = [view for view in views_of(run) if view.item.omission]
    assert tr("account.left-out", nodes="n2", move="reconfigure n1 n3 n4") in view.cause
    assert tr("account.state-backlog") in view.why
    cleaned_up = *moves, "40s reconfigure n1 n3 n4 n2", "41s route b home"
    better = run_level(find_level("chain-gang"), moves=cleaned_up, strategy="craq", seed="ABC", traced=False)
    assert better.result.uptime.in_time - run.result.uptime.in_time > 0.8 * view.item.count


def test_two_moves_left_on_are_not_worded_as_if_undoing_one_were_enough():
    level = load_text(REFUND.replace("budget: 2", "budget: 4").replace("freeze, refund", "freeze, shed"))
    main = views_of(run_level(level, moves=["3s freeze n1", "3s shed a 100"], traced=False))[0]
    assert main.cause == " and ".join(tr("account.left-on", move=move) for move in ("freeze n1", "shed a 100"))


def test_a_wipe_is_the_reason_only_where_it_is_a_cause():
    [cleared] = items(WIPED_SHARE)
    assert (cause_seconds(cleared), cleared.item.reason.wiped) == ([1], ())
    needed = items(
        WIPED_SHARE.replace("n1:97 n2:2 n3:1", "n1:1 n2:2 n3:97").partition("  - {at: 1500ms")[0]
        + "score: {uptime: 80%}"
    )[0]
    assert (cause_seconds(needed), needed.item.reason.wiped) == ([0], ("n3",))


@pytest.mark.parametrize("names_freeze", [False, True])
def test_a_freeze_is_the_reason_only_of_an_item_that_names_it(names_freeze):
    text = THREE_NODES % (RAFT, "{at: 2s, for: 10s, cut: b | *}")
    run = run_level(load_text(text), moves=["2.1s freeze n2"], traced=False)
    suspects = list_suspects(run.session, range(run.session.duration), run.session.nemesis.begun)
    cut, freeze = suspects
    refused = next(op for op in run.service.judge.offered if reason_code(op.why) is ReasonCode.FROZEN)
    causes = (cut, freeze) if names_freeze else (cut,)
    item = failed_item(1, basis=Basis.NEEDED, alternatives=(causes,))
    reason = reasons.Refusal(refused.why)
    assert Agreement(item, suspects, ()).accept(reason, refused) == (reason if names_freeze else None)


@pytest.mark.parametrize(
    ("effect", "message"),
    [
        ("delay: 600ms", "account.link-slow"),
        ("loss: 70%", "account.link-lossy"),
        ("delay: 600ms, loss: 5%", "account.link-slow-and-lossy"),
    ],
)
def test_a_bad_link_is_the_reason_if_it_is_the_cause(effect, message):
    faults = f"{{at: 2s, for: 9s, link: n1 <-> n2, {effect}}}, {{at: 3s, link: 'c:b <-> n2', delay: 1ms}}"
    main = items(THREE_NODES % (RAFT, faults))[0]
    assert cause_seconds(main) == [2]
    assert main.why == tr(message, node="n2", road="between n1 and n2")


def test_an_overloaded_node_is_the_reason():
    main = items(THREE_NODES % (RAFT, "{at: 2s, for: 9s, load: n1, rate: 300/s}"))[0]
    assert main.item.reason.obstacle.troubles == (("n1", "backlog"),)


@pytest.mark.soak
def test_the_failover_connects_a_cut_that_is_over_with_the_harm_after_it():
    run = run_level(find_level("43-seconds"), moves=["14.3s tune failover-scope off"], traced=False)
    distant, cut_off = views_of(run)[:2]
    assert (cause_seconds(distant), cause_seconds(cut_off)) == ([11], [11, 33])
    assert isinstance(distant.item.reason, reasons.TooFar)
    for view in (distant, cut_off):
        assert view.failover == tr("account.failover", at="0:13", node="n3", previous="n1")


def test_elections_that_fail_at_other_times_without_a_move_are_not_put_down_to_it():
    knobs = {"election-timeout": "200ms"}
    run = run_level(find_level("anybody-home"), moves=["9s route us n2"], strategy="raft", knobs=knobs, traced=False)
    views = views_of(run)
    assert not any("route" in view.cause for view in views)
    assert isinstance(views[0].item.reason, reasons.ShortTimeout)
    assert not views[0].item.needs_partition


@pytest.mark.soak
def test_a_request_that_was_turned_away_by_an_overloaded_node_is_not_explained_by_a_missing_primary():
    knobs = {"place": "port:3 city:2 hills:2"}
    run = run_level(find_level("aftershocks"), strategy="primary-backup", knobs=knobs, traced=False)
    [slow] = [view for view in views_of(run) if cause_seconds(view) == [13]]
    assert tr("account.state-backlog") in slow.why


TAKING_TURNS = """
capgame: 1
id: diskfull
cluster: {regions: {a: {nodes: n1 n2 n3, clients: 20/s}}}
strategies: {quorum: {n: 3, r: 2, w: 2, sloppy: off}}
workload: {kind: register, keys: 8, reads: 40%}
duration: 36s
faults:
  - {at: 3s, for: 4s, slow: n3, factor: 20}
  - {at: 14s, for: 18s, disk-full: n2}
moves: {budget: 5, allow: [fence]}
score: {uptime: 85%}
"""


def test_two_broken_nodes_between_which_customers_take_turns_are_separate_causes():
    level = load_text(TAKING_TURNS)
    views = views_of(run_level(level, moves=["5s fence n3"], traced=False))
    [full_disk] = [view for view in views if "full disk" in view.cause]
    assert len(full_disk.item.causes) == 1
    without_fence = run_level(level, traced=False).result.uptime
    assert full_disk.item.count == pytest.approx(without_fence.offered - without_fence.in_time, abs=5)


THREE_NAPS = """
capgame: 1
id: locks
cluster: {regions: {dc: {nodes: n1 n2 n3 r1, clients: 10/s}}, resource: [r1]}
strategies: {raft: {leader: n1, ttl: 8s}}
workload: {kind: lock, work: 100%, locks: 6, hold: 300ms}
deadline: 1500ms
duration: 34s
faults:
  - {at: 6s, for: 4s, pause: holder}
  - {at: 14s, for: 4s, pause: holder}
  - {at: 22s, for: 4s, pause: holder}
moves: {budget: 4, allow: [tune], knobs: [ttl]}
score: {uptime: 60%, correctness: 99%, prices: {double-execution: 12}}
"""


@pytest.mark.soak
def test_each_nap_that_outlasts_a_short_lease_causes_its_own_double_execution():
    wrong = [view for view in items(THREE_NAPS, "2s tune ttl 1s") if view.is_wrong_answer]
    assert [cause_seconds(view) for view in wrong] == [[2, 6], [2, 14], [2, 22]]
    for view in wrong:
        assert view.item.reason.ttl_us == 1_000_000 < view.item.reason.held_us
