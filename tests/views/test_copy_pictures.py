"""Each replica's picture says what it holds, and nothing that the player can't know."""

from __future__ import annotations

from itertools import cycle
from types import SimpleNamespace

import pytest

import capgame
from capgame.game.headless import run_level
from capgame.game.holdings import Gap
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.catalogue import find_level, load_all_levels
from capgame.levels.level import MAIN_CAMPAIGN
from capgame.levels.loader import load_text
from capgame.strategies.crdt import Crdt
from capgame.strategies.gossip.inspector import GossipInspector
from capgame.views.copy_picture import HARM_MARKS, Mark
from capgame.views.debrief.outcome import read_outcome
from capgame.views.preview.leadership import preview_promote
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.copies import sight
from capgame.views.shift.copies.amounts import Block, Standing, Totals, compose
from capgame.views.timeline.finished import result_timeline
from tests.oracle.pictures import check_pictures
from tests.oracle.report import Report
from tests.oracle.truth import Truth
from tests.support.own_units import small_level
from tests.support.previews import known_state
from tests.support.sampling import sample_cases
from tests.support.shift_moments import run, screen

LEVEL = """
capgame: 1
id: pictures
title: Pictures
story: A cut.
cluster:
  regions: {{us: {{nodes: n1 n2, clients: 14/s}}, eu: {{nodes: n3, clients: {far}/s}}}}
  rtt: {{inside: 2ms, us~eu: 80ms}}
  ops: us
strategies: {{{strategy}}}
workload: {workload}
deadline: 400ms
duration: 20s
faults: [{faults}]
score: {{uptime: 50%, correctness: 50%}}
show: {{{show}}}
"""
CUT = "{at: 3s, for: 8s, cut: us | eu}"
WORKLOADS = {
    "seats": "{kind: tickets, seats: 90, reserve: 80%, cancel: 20%}",
    "money": "{kind: bank, accounts: 3, opening: 200, withdraw: 70%, deposit: 30%}",
    "likes": "{kind: counter, keys: 2, add: 70%, read: 30%}",
    "price": "{kind: register, keys: 1, write: 40%, read: 60%}",
    "prices": "{kind: register, keys: 12, write: 70%, read: 30%}",
    "orders": "{kind: register, keys: fresh, write: 70%, read: 30%}",
    "many keys": "{kind: register, keys: 250, write: 100%}",
    "transfers": "{kind: bank, accounts: 3, opening: 200, transfer: 100%}",
    "carts": "{kind: cart, carts: 3, add: 60%, remove: 20%, view: 20%}",
    "feeds": "{kind: feed, users: 3, post: 30%, set-acl: 30%, read: 40%}",
}
# In these levels, an offer's replicas are set to run seconds behind.
LAGGING = ("aftershocks", "launch-day", "mind-the-gap", "rain-or-shine")
STRATEGIES = ("crdt: {}", "raft: {leader: n1}", "quorum: {r: 1, w: 1}", "primary-backup: {replication: async}")


def start(data, strategy="crdt: {}", faults=CUT, far=6, show=""):
    return capgame.start(
        load_text(LEVEL.format(workload=WORKLOADS[data], strategy=strategy, faults=faults, far=far, show=show))
    )


def with_each_workload(strategies):
    """Return all pairs of a workload and a strategy. CI gets each workload once, with the strategies in turn."""
    return [
        pytest.param(data, strategy, marks=() if strategy == sampled else pytest.mark.soak)
        for data, sampled in zip(WORKLOADS, cycle(strategies))
        for strategy in strategies
    ]


def view_at(game, seconds):
    game.advance_to(f"{round(seconds * 1000)}ms")
    return build_shift_view(game._session)


def numbers(picture):
    return {count.mark: count.number for count in picture.counts}


def copy_of(game, node, key):
    return game._session.cluster.machines[node].node.copy_of(key)


def promotion_tag(game, node):
    return preview_promote(known_state(game._session), (node,))[0]


def history(game):
    return game._session.judge.history.operations


@pytest.mark.parametrize(("data", "strategy"), with_each_workload(STRATEGIES))
@pytest.mark.slow
def test_pictures_match_the_replicas_and_do_not_depend_on_earlier_frames(data, strategy):
    faults = CUT + ", {at: 13s, for: 2s, crash: n2}"
    watched, fresh, report = start(data, strategy, faults), start(data, strategy, faults), Report()
    for step in range(1, 28):
        view = view_at(watched, step * 0.7)
        check_pictures(Truth(watched._session), view, report)
        vars(fresh._session.service).pop("holdings", None)
        other = view_at(fresh, step * 0.7)
        assert (view.copies, view.customer) == (other.copies, other.customer)
    assert report.checked["picture: gaps"]
    assert not report.findings, report.summary()
    drawn, headless = watched.finish(), start(data, strategy, faults).finish()
    assert (drawn.digest, drawn.score) == (headless.digest, headless.score)


@pytest.mark.parametrize("data", ["seats", "money", "likes", "orders", "carts"])
def test_the_tracker_finds_the_gaps_of_the_ledgers_records(data):
    game = start(data)
    view_at(game, 5), view_at(game, 9)
    service = game._session.service
    for node, record in service.records().replicas.items():
        gaps = [gap.ids for own in service.holdings.copies.values() for gap in own.gaps if node in gap.lacking]
        assert gaps
        assert set().union(*gaps) == set().union(*record.missing.values(), *record.superseded.values())


@pytest.mark.parametrize("strategy", ["raft: {}", "chain: {}", "escrow: {}"])
@pytest.mark.slow
def test_a_seat_that_is_cancelled_and_resold_is_never_drawn_as_oversold(strategy):
    game = start("seats", strategy, far=40)
    assert not any(own.number(Mark.OVER) for step in range(1, 150) for own in view_at(game, step * 0.087).copies)


@pytest.mark.slow
def test_the_oracle_notices_a_picture_that_hides_gaps(monkeypatch):
    monkeypatch.setattr(sight.Sight, "_held_by_some", lambda _: ())
    game, report = start("orders"), Report()
    check_pictures(Truth(game._session), view_at(game, 9), report)
    assert {finding.kind for finding in report.findings} == {"picture: gaps"}


@pytest.mark.soak
def test_copies_that_differ_after_a_wipe_are_not_put_down_to_an_unconfirmed_update():
    session = run_level(find_level("stampede"), strategy="escrow", seed="D9", until_us=24_200_000).session
    report = Report()
    check_pictures(Truth(session), build_shift_view(session), report)
    assert report.checked["picture: gaps"]
    assert not report.findings, report.summary()


def test_an_oversell_can_be_seen_coming_while_every_replica_has_seats_left():
    game = capgame.start("sold-out", strategy="crdt")
    for seconds in (12, 17):
        view = view_at(game, seconds)
        sold = {op.value for op in history(game) if op.completion == "ok" and not op.no}
        us, eu = sold & {*copy_of(game, "n1", "e0"), *copy_of(game, "n2", "e0")}, sold & {*copy_of(game, "n3", "e0")}
        expected = {Mark.AHEAD: len(eu - us), Mark.MISSING: len(us - eu)}
        assert numbers(view.copy_at("n3")) == expected | ({Mark.OVER: len(sold) - 300} if seconds == 17 else {})
        assert sum(part.size for part in view.copy_at("n3").parts if part.mark is Mark.FREE) == max(0, 300 - len(sold))
        assert all(picture.values[0].endswith("seats left") for picture in view.copies)
    assert view.customer.texts[0] == "a fan: paid, no seat"


@pytest.mark.slow
def test_discarded_sales_wait_and_are_then_marked_as_replayed():
    game = capgame.start("two-box-offices", play="reference")
    for seconds, mark in ((39, Mark.WAITING), (46, Mark.REPLAYED)):
        view, count = view_at(game, seconds), getattr(game.observe().ledger, mark)
        assert count > 50
        assert [numbers(picture) for picture in view.copies] == 3 * [{mark: count}]


@pytest.mark.parametrize(("wipe", "mark"), [("", Mark.MISSING), (", disk: wipe", Mark.LOST)])
def test_updates_on_a_stopped_node_are_lost_only_with_its_disk(wipe, mark):
    view = view_at(start("orders", faults=f"{CUT}, {{at: 7s, for: 9s, crash: n3{wipe}}}"), 10)
    assert [list(numbers(picture)) for picture in view.copies] == [[mark], [mark]]


def test_under_escrow_each_replica_marks_its_own_share():
    game = capgame.start("home-crowd", strategy="escrow")
    view, inspector = view_at(game, 3), game._session.service.inspector
    for picture in view.copies:
        assert [part.size for part in picture.parts if part.mark is Mark.SHARE] == inspector.shares(picture.node)


@pytest.mark.slow
def test_a_returned_item_and_a_leaked_post_are_named():
    cart = view_at(capgame.start("one-cart-two-phones", strategy="siblings"), 28)
    feed = view_at(capgame.start("not-for-the-boss", strategy="eventual"), 15)
    assert any(part.mark is Mark.RETURNED and len(part.names) == part.size for part in cart.copies[0].parts)
    leaked = {part.names[0][:4] for own in feed.copies for part in own.parts if part.mark is Mark.LEAKED}
    assert leaked == {"post"}
    assert feed.customer.texts[0] == "the boss: saw a private post"


def test_each_replica_names_the_holders_of_its_locks():
    game = capgame.start("the-undead-leader")
    picture = view_at(game, 2).copy_at("n1")
    workers = {worker.process: worker.name for worker in game._session.service.worker_groups[0].by_name.values()}
    holders = [workers.get(copy_of(game, "n1", f"l{index}").worker, "dc-free") for index in range(8)]
    assert [f"dc-{part.names[0]}" for part in picture.parts] == holders
    assert len(set(holders)) > 1


@pytest.mark.parametrize("report", [None, frozenset()], ids=["no report", "a false report"])
def test_a_sum_without_a_usable_report_shows_only_each_total(monkeypatch, report):
    monkeypatch.setattr(GossipInspector, "applied_updates", lambda *_: report)
    game = start("likes")
    view = view_at(game, 9)
    assert not any(picture.counts for picture in view.copies)
    drawn = sum(part.size for part in view.copy_at("n3").parts if part.mark is Mark.AMOUNT)
    assert drawn == sum(copy_of(game, "n3", key) for key in {op.key for op in history(game)})
    assert view.differing_pairs == [("n1", "n3"), ("n2", "n3")]


@pytest.mark.parametrize(
    ("data", "strategy"),
    with_each_workload(["crdt: {}", "raft: {}", "chain: {}", "primary-backup: {replication: async}"]),
)
@pytest.mark.slow
def test_a_healthy_cluster_never_shows_a_gap(data, strategy):
    game = start(data, strategy, faults="")
    for step in range(1, 30):
        assert not any(picture.number(Mark.MISSING) for picture in view_at(game, step * 0.17).copies)


@pytest.mark.parametrize("data", WORKLOADS)
@pytest.mark.slow
def test_a_hidden_far_side_leaves_no_gap_and_no_count(data):
    game = start(data, far=40, show="far-side: off")
    for step in range(20):
        view = view_at(game, 4 + step / 3)
        assert [picture.node for picture in view.copies] == ["n1", "n2"]
        assert {count.mark for picture in view.copies for count in picture.counts} <= {Mark.OVER}
        assert view.customer is None


@pytest.mark.slow
def test_the_hall_looks_the_same_however_much_the_hidden_side_sells():
    games = (start("seats", faults="{at: 0s, for: 9s, cut: us | eu}", far=far, show="far-side: off") for far in (1, 40))
    quiet, busy = (view_at(game, 5).copies for game in games)
    assert quiet == busy


@pytest.mark.parametrize("level", ["your-monitor-is-lying", "stand-in"])
def test_in_fog_no_copy_is_read(level):
    game = capgame.start(level)
    view = view_at(game, 25)
    assert view.copies
    assert "holdings" not in vars(game._session.service)
    assert not any(picture.number(mark) for picture in view.copies for mark in (*HARM_MARKS, Mark.AHEAD))


@pytest.mark.slow
def test_nothing_is_all_good_while_copies_are_apart():
    game = start("orders", "quorum: {r: 1, w: 1, anti-entropy-every: off, read-repair: off}")
    assert view_at(game, 2).headline.mood == "calm"
    views = [view_at(game, 14 + step / 2) for step in range(10)]
    assert {view.headline.tag for view in views if view.headline.mood == "calm"} == {"COPIES DIFFER"}


def test_a_stale_customer_saw_a_real_price_and_stays_long_enough_to_read():
    game = start("price", "primary-backup: {replication: async, reads: nearest}", show="values: [price]")
    (customer,) = {view_at(game, 9 + step / 5).customer for step in range(10)}
    read = history(game)[customer.operation - 1]
    newest = max(op.value for op in history(game) if op.f == "write" and op.completion == "ok" and op.ended < read.at)
    assert customer.texts[0] == f"a customer: saw ${100 + read.value}, it was ${100 + newest}"


def test_a_refused_customer_is_shown_only_while_the_refusals_last():
    game = capgame.start("sold-out", strategy="raft")
    before, during, after = (view_at(game, seconds).customer for seconds in (5, 15, 29))
    assert (before, during.group, during.texts[0], after) == (None, "eu", "a fan: turned away", None)


@pytest.mark.slow
def test_the_outcome_has_the_oversold_seats_or_the_unserved_customers():
    level = find_level("sold-out")
    runs = [run_level(level, strategy=offer) for offer in ("crdt", "raft")]
    crdt, raft = (read_outcome(run.service) for run in runs)
    assert numbers(crdt.picture) == {Mark.OVER: capgame.run(level, strategy="crdt").counts["oversold"]}
    assert (crdt.has_harmed_data, raft.has_harmed_data, raft.picture.counts) == (True, False, ())
    unserved = [sum(row.totals.failed for row in result_timeline(ScoredRun.of(run)).rows) for run in runs]
    assert unserved == [0, capgame.run(level, strategy="raft").uptime.spent]


@pytest.mark.parametrize("shares", ["reserve: 100%", "reserve: 75%, cancel: 25%"])
def test_the_oversold_count_says_when_it_was_taken_if_cancellations_lowered_it(shares):
    run = run_level(load_text(small_level(workload=f"tickets, seats: 30, {shares}")), strategy="crdt")
    (count,) = read_outcome(run.service).picture.counts
    is_lowered = count.number < run.result.counts["oversold"]
    assert is_lowered == ("cancel" in shares) == count.label.endswith("at the end")


@pytest.mark.slow
def test_an_overdraft_that_was_covered_later_stays_in_the_outcome():
    level = find_level("payday")
    run = run_level(level, strategy="crdt")
    outcome = read_outcome(run.service)
    assert not outcome.picture.counts
    assert not outcome.has_harmed_data
    wrong = sum(row.totals.wrong for row in result_timeline(ScoredRun.of(run)).rows)
    assert wrong >= capgame.run(level, strategy="crdt").counts["overdraft"] > 0


def test_transfers_do_not_fill_the_stock():
    picture = view_at(start("transfers", "raft: {leader: n1}"), 5).copy_at("n3")
    assert [part.mark for part in picture.parts] == [Mark.FREE, Mark.MISSING]


@pytest.mark.parametrize("copy", [lambda *_: None, lambda *_: (3, 4), lambda *_: 1 / 0], ids=["none", "pair", "raises"])
@pytest.mark.parametrize("data", ["price", "orders"])
def test_an_unusable_copy_invents_no_gap(monkeypatch, data, copy):
    monkeypatch.setattr(Crdt, "copy_of", copy)
    monkeypatch.setattr(GossipInspector, "shows_all_data", False)
    view = view_at(start(data, "crdt: {gossip: 20ms}", faults="", show="values: [price]"), 5)
    assert [(picture.parts[0].mark, picture.counts) for picture in view.copies] == 3 * [(Mark.AMOUNT, ())]


def test_a_scripted_run_and_its_observations_keep_no_records():
    game = capgame.start("sold-out")
    game.advance_to("9s")
    game.observe(), game.finish()
    assert "holdings" not in vars(game._session.service)


@pytest.mark.slow
@pytest.mark.parametrize(
    "level",
    sample_cases(
        [level for level in load_all_levels() if level.campaign == MAIN_CAMPAIGN and level.id not in LAGGING], 8
    ),
    ids=lambda level: level.id,
)
def test_no_offer_of_a_main_level_shows_a_gap_before_the_first_fault(level):
    until_s = min((fault.at for fault in level.faults), default=level.duration_us) / 1e6
    scenario = {"cause": level.causes[0].name} if level.drill else {}
    for offer in level.offers:
        game = capgame.start(level, strategy=offer.name, **scenario)
        for step in range(1, 12 * (until_s > 0)):
            assert not view_at(game, until_s * step / 12).differing_pairs, offer.name


@pytest.mark.parametrize("strategy", ["raft: {}", "majority: {}", "primary-backup: {replication: async}"])
@pytest.mark.slow
def test_a_write_that_lost_a_race_leaves_no_gap_while_the_next_one_spreads(strategy):
    game = start("prices", strategy, faults="", far=14)
    assert [step for step in range(1, 400) if view_at(game, step / 20).differing_pairs] == []


@pytest.mark.parametrize(("free", "shown"), [(9, 6), (2, 1), (0, 0)])
def test_cancellations_leave_a_free_cell_only_if_a_seat_is_free(free, shown):
    cancelled = Block(Standing(Mark.MISSING, frozenset({"n1"}), frozenset({"n3"})), 3, removes=True)
    picture = compose(start("seats")._session.service, "n1", Totals(90 - free, free), [cancelled])
    assert sum(part.size for part in picture.parts if part.mark is Mark.FREE) == shown


def test_a_sale_that_only_one_replica_has_without_a_confirmation_is_not_shown_on_all():
    text = LEVEL.format(
        workload=WORKLOADS["seats"], strategy="primary-backup: {replication: sync}", faults=CUT, far=6, show=""
    )
    game = capgame.start(load_text(text))
    for step in range(60):
        pictures = view_at(game, 1 + step / 50).copies
        fewest = min(len(copy_of(game, node, history(game)[0].key)) for node in ("n1", "n2", "n3"))
        assert sum(part.size for part in pictures[0].parts if part.mark is Mark.SHARED) == fewest


@pytest.mark.parametrize(
    ("hears", "logged", "missing"), [(["n1"], {1}, {2, 3}), (["n1"], {4}, {1, 2, 3}), (["n2"], {1}, {1, 2, 3})]
)
def test_a_logged_update_counts_as_held_only_within_reach_of_a_replica_that_applied_it(hears, logged, missing):
    gap = Gap("x", {1, 2, 3}, holders=frozenset({"n1"}), lacking=frozenset({"n2", "n3"}))
    gaps = sight._with_logged([gap], SimpleNamespace(name="n3", hears=hears), logged)
    assert [own.ids for own in gaps if "n3" in own.lacking] == [missing]


@pytest.mark.parametrize("over", [0, 1, 7])
def test_only_oversold_seats_are_drawn_beyond_the_capacity(over):
    picture = compose(start("seats")._session.service, "n1", Totals(90 + over, 0, over), [])
    assert [sum(part.size for part in parts) for parts in (picture.parts, picture.beyond)] == [90, over]


def test_behind_ahead_and_the_picker_agree_with_the_totals_of_trailing_backups():
    game = capgame.start("the-last-two-seconds", strategy="pb-async")
    pictures = view_at(game, 10.5).copies
    keys = {op.key for op in history(game) if op.f == "write" and op.completion == "ok"}
    held = {own.node: sum(bool(copy_of(game, own.node, key)) for key in keys) for own in pictures}
    assert held["n1"] > held["n2"] > held["n3"]
    for picture in pictures:
        total = held[picture.node]
        assert picture.values[-1] == str(total)
        assert (picture.number(Mark.MISSING), picture.number(Mark.AHEAD)) == (held["n1"] - total, total - held["n3"])
    for node in ("n2", "n3"):
        assert promotion_tag(game, node) == tr("copies.count-missing", figure=held["n1"] - held[node])


def test_an_unacknowledged_entry_does_not_count_against_a_promotion():
    game = start("orders", "primary-backup: {replication: sync}")
    assert view_at(game, 3.5).nodes[2].lag < 0
    assert promotion_tag(game, "n3") == tr("preview.tag-not-behind")


def test_a_late_customer_gives_way_once_nobody_is_answered():
    faults = "{at: 0s, for: 9s, link: us <-> eu, delay: 250ms}, {at: 2s, for: 9s, pause: n3}"
    game = start("orders", "primary-backup: {replication: async}", faults)
    assert "too late" in view_at(game, 1.9).customer.texts[0]
    assert view_at(game, 5).customer.texts[1] == tr("copies.no-answer")


def test_an_oversell_is_counted_while_every_replica_shows_seats_left():
    session = run("sold-out", "crdt", "KIWI", 16)
    seen = build_shift_view(session)
    sold = sum(op.f == "reserve" and op.in_time and not op.no for op in session.judge.history.operations)
    assert screen(seen).count("seats left") == 3
    assert screen(seen).count(tr("copies.count-over", figure=sold - 300)) == 3
    assert not any(copy.number(Mark.OVER) for copy in build_shift_view(run("sold-out", "crdt", "KIWI", 12)).copies)


def test_with_a_key_for_each_write_the_isolated_replica_counts_the_writes_that_it_lacks():
    session = run("man-overboard", "crdt", "WAVE", 8)
    keys = [op.key for op in session.judge.history.operations if op.f == "write" and op.in_time]
    lacking = sum(not session.cluster.machines["n5"].node.copy_of(key) for key in keys)
    assert build_shift_view(session).copy_at("n5").number(Mark.MISSING) == lacking > 0
