"""The headline states the worst symptom, and a cause only if one is visible on the path of the failing requests."""

from __future__ import annotations

import re
from dataclasses import replace
from pathlib import Path

import pytest

from capgame.analyses.account.obstacles import (
    ClusterState,
    LinkFault,
    NodeCondition,
    Obstacle,
    ObstacleKind,
    lateness_obstacles,
)
from capgame.game.config import configure_run
from capgame.game.results.projection import project_run
from capgame.game.session import Session
from capgame.i18n import tr, tr_reason, tr_term
from capgame.levels.catalogue import find_edition, find_level
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.levels.paging import page_times
from capgame.levels.scenarios import force_cause
from capgame.sim.stepped import run_stepped
from capgame.tui.engine.autopause import groups_below_half
from capgame.views.claims import Culprit, Diverged, RequestsFailing
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.quiet import QUIET_AFTER_MOVE_US, is_quiet
from capgame.views.shift.view import Headline
from capgame.views.wording.regions import describe_error
from capgame.week import Week, week_seed
from capgame.week.troubles import ORDERS, PROFILES
from tests.support.every_verb import edition, level, run_until
from tests.support.quotes import QuotableText, quote
from tests.support.shift_moments import logged_lines, shipped_view_at, views_at

S = 1_000_000
LEVELS = Path(__file__).parent.parent / "levels"
GRAY = str(LEVELS / "brown-night.yaml")  # n3 is 20 times slower from 5 s on
ROBOT = str(LEVELS / "robot-awake.yaml")  # an operator's robot undoes a failover
SLEEPER = str(LEVELS / "sleepy-worker.yaml")  # a worker is paused while it holds a lock
DEAF = str(LEVELS / "deaf-leader.yaml")  # n1, the primary, goes deaf at 15 s
TWO = """
capgame: 1
id: two
title: Two products
act: 2
cluster:
  regions:
    us: {nodes: n1 n2, clients: 20/s}
    eu: {nodes: n3, clients: 20/s}
  rtt: {inside: 2ms, us~eu: 80ms}
products:
  bank:
    share: 50%
    strategies: {raft: {leader: n1}}
    workload: {kind: bank, accounts: 5, opening: 200, deposit: 30%, withdraw: 40%, balance: 30%}
    deadline: 500ms
    score: {uptime: 90%, truth: 95%}
  cart:
    share: 50%
    strategies: {crdt: {gossip: 4s}}
    workload: {kind: cart, carts: 2, add: 40%, remove: 20%, view: 40%}
    deadline: 400ms
    score: {uptime: 90%, truth: 95%}
duration: 20s
seed: KIWI
moves: {budget: 4, allow: [route]}
score: {uptime: 90%}
"""
PLAIN = """
capgame: 1
id: plain
title: Plain
act: 2
cluster:
  regions:
    us: {nodes: n1 n2, clients: 20/s}
    eu: {nodes: n3, clients: 20/s}
  rtt: {inside: 2ms, us~eu: 80ms}
strategies:
  pb: {is: primary-backup, primary: n1, replication: async}
workload: {kind: register, keys: 4, reads: 50%%}
deadline: 500ms
duration: 20s
seed: OWL
faults: [%s]
moves: {budget: 4, allow: [route, promote]}
score: {uptime: 10%%, contracts: [no-lost-writes]}
"""
BUSY = """
capgame: 1
id: busy
title: Busy
act: 2
cluster:
  regions:
    a: {nodes: n1, clients: 10/s}
    b: {nodes: n2 n3, clients: %s}
  rtt: {inside: 2ms, a~b: 3ms}
  capacity: 60/s
  queue: 1s
strategies: {it: {is: %s}}
workload: {kind: register, keys: 40, reads: 50%%}
deadline: 200ms
duration: 30s
seed: OWL
faults: [{%s}]
moves: {budget: 6, allow: [probe, drain, shed, route, reconfigure]}
score: {uptime: 1%%}
"""


def heads(name: str | Level, offer: str, *seconds: float, moves: tuple[str, ...] = ()) -> list[Headline]:
    """Return the headline at each of these times of one run."""
    seen: list[Headline] = []
    hooks = [(round(at * S), lambda session: seen.append(build_shift_view(session).headline)) for at in seconds]
    run_until(edition(name) if isinstance(name, str) else name, hooks[-1][0], offer=offer, moves=moves, hooks=hooks)
    return seen


def head(shift: Level, second: float, *moves: str) -> Headline:
    return heads(shift, "", second, moves=moves)[0]


def plain(faults: str, seconds: float, *moves: str) -> Session:
    return run_until(load_text(PLAIN % faults), round(seconds * S), moves=moves)


def busy(strategy: str, fault: str, rate: str = "5/s") -> Level:
    return load_text(BUSY % (rate, strategy, fault), "busy.yaml")


def locks(*faults: str) -> Level:
    """Return a lock level in which some fault is always undiscovered."""
    return level("raft", "lock", faults=("at: 0s, lose-sync: n3, unseen: 1m", *faults), rates=("8/s", "2/s"))


def tag(kind: str, group: str) -> str:
    return tr(f"headline.tag-{kind}", group=tr("headline.tag-zone", group=group) if len(group) == 1 else group)


def primary(node: str) -> str:
    return tr("trouble.with-role", node=node, role=tr_term("primary"))


def cause(name: str, **params: object):
    return quote(f"trouble.{name}", **params)


def culprits(headline: Headline) -> list[Culprit]:
    return [claim for claim in headline.claims if isinstance(claim, Culprit)]


def lost_primary(node: str):
    return cause("leader-out-of-reach", node=node, leader="n1", role=tr_term("primary"))


@pytest.mark.parametrize(
    ("name", "offer", "second", "moves", "expected_tag", "expected_cause"),
    [
        ("two-rooms", "pb-async", 20, (), tag("unanswered", "SOUTH"), lost_primary("n2")),
        ("two-rooms", "pb-async", 50, (), tag("unanswered", "NORTH"), cause("is-down", who="n1")),
        ("two-rooms", "pb-async", 48.4, ("45.5s route north n2",), tag("unanswered", "NORTH"),
         cause("is-down", who=primary("n1"))),
        ("two-rooms", "pb-async", 39, ("19s freeze n1",), tag("refused", "NORTH"), cause("is-frozen", who="n1")),
        ("two-rooms", "pb-async", 39, ("19s freeze n1", "20s route north n2"), tag("refused", "NORTH"),
         cause("is-frozen", who=primary("n1"))),
        ("two-rooms", "pb-async", 54, ("19s promote n2",), tag("unanswered", "NORTH"),
         quote("headline.still-asks", group="NORTH", node="n1")),
        ("two-rooms", "pb-sync", 15.5, (), tag("unanswered", "NORTH"), cause("wait-for", nodes="n2")),
        ("odd-one-out", "raft", 24.5, (), tag("refused", "A"), cause("no-majority", who="n1")),
        ("odd-one-out", "raft", 41.75, (), tag("unanswered", "A"), cause("is-down", who="n1")),
        ("odd-one-out", "raft", 60.9, ("22.3s route a n2",), tag("unanswered", "A"),
         cause("out-of-reach", group="A", node="n2")),
        ("first-cut", "pb-async", 16.4, ("16s route eu n1",), tr("workloads.past", group="EU"), lost_primary("n3")),
        (ROBOT, "pb-async", 30, (), tr("workloads.past", group="EAST"), cause("lack", node="n4", other="n1")),
        (DEAF, "pb-async", 15.9, (), tag("unanswered", "MID"), lost_primary("n3")),
        (GRAY, "raft", 7, (), tag("refused", "EU"), cause("is-slow", who="n3")),
        (SLEEPER, "raft", 29, (), tag("wrong", "DC"), quote("harm.double-execution.means")),
    ],
)  # fmt: skip
@pytest.mark.slow
def test_headline_cause_is_the_first_obstacle_on_the_request_path(
    name, offer, second, moves, expected_tag, expected_cause
):
    (headline,) = heads(name, offer, second, moves=moves)
    assert headline.tag == expected_tag
    assert expected_cause in QuotableText(headline.sentence)


@pytest.mark.parametrize(
    ("strategy", "faults", "second", "expected_cause"),
    [
        ("crdt", ("at: 1s, cut: us | eu",), 6, quote("headline.cut-off", nodes="EU", others="US")),
        ("crdt", ("at: 1s, clock: n4, jump: 20s",), 6, cause("timestamps-decide")),
        ("chain", ("at: 1s, disk-full: n2",), 6, cause("is-disk-full", who="n2")),
        ("raft", ("at: 1s, crash: n4", "at: 1s, cut: us | eu"), 6, cause("no-majority", who="n5")),
        ("quorum", ("at: 1s, link: n5 <-> *, delay: 190ms", "at: 1s, link: n1 <-> n2, delay: 35ms"), 3, "n5"),
    ],
)
def test_each_kind_of_fault_can_be_a_cause(strategy, faults, second, expected_cause):
    headline = head(level(strategy, faults=faults), second)
    assert culprits(headline)
    assert expected_cause in QuotableText(headline.sentence)


def test_failures_are_not_explained_by_a_fault_that_is_over():
    (headline,) = heads("two-rooms", "pb-async", 74)  # n1 has just booted
    assert (headline.tag, culprits(headline)) == (tag("unanswered", "NORTH"), [])


def test_a_degraded_link_off_the_path_is_not_blamed():
    link, cut = "at: 1s, link: n4 <-> n5, delay: 100ms", 'at: 2s, cut: "c:us -/- [n1 n2 n3]", unseen: 20s'
    assert head(level("quorum", faults=(link,)), 2.6).tag == tr("faults.delay-tag").upper()
    headline = head(level("quorum", faults=(link, cut)), 2.6)
    assert (headline.tag, culprits(headline)) == (tag("unanswered", "US"), [])


def test_a_slow_link_from_the_leader_to_its_backup_delays_a_forwarded_request():
    nodes = {"n1": NodeCondition(waits_for=("n2",)), "n2": NodeCondition(), "n3": NodeCondition(forwards_to="n1")}
    state = ClusterState(nodes, tuple(nodes), link_faults=[LinkFault([("n1", "n2")], delays_writes=True)])
    assert list(lateness_obstacles(state, "eu", ["n3"])) == [Obstacle(ObstacleKind.DEGRADED_LINK, ("n3", "n1", "n2"))]


def test_slow_links_are_not_blamed_for_a_refusal_and_no_node_is_singled_out():
    headline = head(busy("raft", "at: 1s, link: n1 <-> *, delay: 10ms}, {at: 1s, link: n2 <-> n3, delay: 10ms"), 3)
    assert not culprits(headline)
    assert headline.sentence.lower().startswith(tr("faults.every-delay-label"))


def test_without_a_visible_cause_the_error_is_quoted():
    session = run_until(find_edition("stand-in", "a118f88920538d92"), 32 * S, seed="VINE3")
    error = tr("refusals.shown-no-share-cannot-reach", node="b1")
    assert tr("headline.error", error=error) in build_shift_view(session).headline.sentence


def test_stale_answers_outrank_some_failures_only_where_they_are_costly():
    rooms = edition("two-rooms")
    costly = replace(rooms, score=replace(rooms.score, prices=(("stale-read", "2"),)))
    assert heads(rooms, "pb-async", 20)[0].tag == tag("unanswered", "SOUTH")
    assert heads(costly, "pb-async", 20)[0].tag == tr("workloads.past", group="SOUTH")


@pytest.mark.slow
def test_cheap_stale_answers_are_counted_and_not_called_good():
    (headline,) = heads("two-rooms", "pb-async", 43, moves=("19s promote n2",))
    assert headline.tag == tr("headline.tag-answered")
    assert quote("headline.stale") in QuotableText(headline.sentence)


@pytest.mark.slow
def test_anomaly_other_than_a_stale_read_is_explained():
    headline = head(level("crdt", "tickets", faults=("at: 2s, cut: us | eu",), rates=("40/s", "40/s")), 16)
    assert headline.tag == tag("wrong", "US")
    assert quote("harm.oversold.means") in QuotableText(headline.sentence)


@pytest.mark.slow
def test_two_primaries_stay_the_headline_and_count_what_will_be_lost():
    long_cut = load_text(Path(ROBOT).read_text(encoding="utf-8").replace("for: 6s", "for: 30s"), "robot-awake.yaml")
    headlines = heads(long_cut, "pb-async", *range(25, 50))
    assert {headline.tag for headline in headlines} == {tr("headline.tag-two-primaries")}
    counts = [claim.entries for headline in headlines for claim in headline.claims if isinstance(claim, Diverged)]
    assert counts == sorted(counts)
    assert counts[-1] > 200
    assert tr("headline.thrown-away", count=counts[-1]) in headlines[-1].sentence


def test_two_clusters_made_by_force_are_not_said_to_merge():
    headline = head(level("raft", faults=("at: 5s, for: 10s, cut: n1 n2 | n3 n4 n5",)), 28, "7s force n1 n2")
    assert headline.tag == tr("headline.tag-two-leaders")
    assert quote("headline.stay-apart") in QuotableText(headline.sentence)


def test_cut_headline_yields_to_failures_and_all_clear_waits_for_none():
    fresh, failing, healed, well = heads("two-rooms", "pb-sync", 15.3, 15.5, 30.5, 31.5)
    cut = tr("headline.cut-off", count=1, nodes="SOUTH", others="NORTH")
    assert (fresh.tag, fresh.sentence) == (tr("headline.tag-cut"), f"{cut}. {tr('headline.none-missed', seconds=2)}")
    assert (failing.mood, healed.mood) == ("trouble", "trouble")
    assert (well.tag, well.mood) == (tr("headline.tag-well"), "calm")


@pytest.mark.parametrize(
    ("fault", "expected_tag", "expected"),
    [
        ("crash: n2", tr("headline.tag-out", node="N2"), tr("headline.out", count=1, nodes="n2")),
        ("pause: n2", tr("headline.tag-out", node="N2"), tr("headline.paused", count=1, nodes="n2")),
        ("cut: '* -/> n1'", tr("headline.tag-cut"), tr("faults.hears-nobody", target="n1", count=1)),
        ("cut: 'c:eu | n1 n2'", tr("headline.tag-cut"), quote("headline.cut-off", count=2, others="n1 and n2")),
        ("cut: n2 | *, flap: {down: 1s, every: 2s}", tr("headline.tag-flap"), quote("headline.flapping")),
        ("lose-sync: n2", tr("faults.lose-sync-tag").upper(), tr("faults.lose-sync-say", target="n2", count=1)),
    ],
)
def test_a_fault_that_has_hurt_nobody_yet_is_stated(fault, expected_tag, expected):
    headline = build_shift_view(plain(f"{{at: 1s, {fault}}}", 1.01)).headline
    assert headline.tag == expected_tag
    assert expected in QuotableText(headline.sentence)


def test_of_several_cuts_the_widest_is_named():
    headline = build_shift_view(plain("{at: 2s, cut: n2 | *}, {at: 2s, cut: n1 -/- n3}", 2.01)).headline
    assert quote("headline.cut-off", nodes="n2", count=1) in QuotableText(headline.sentence)


def test_a_node_that_no_request_depends_on_is_no_headline():
    shift = busy("raft", "at: 1s, slow: n3, factor: 2")
    assert head(shift, 6).tag == tr("headline.tag-slow", node="N3")
    assert head(shift, 6, "2s drain n3").mood == "calm"
    crashes = level("raft", faults=("at: 1s, crash: n2", "at: 9s, crash: n3"))
    assert head(crashes, 14, "2s reconfigure n1 n3 n4 n5").tag == tr("headline.tag-out", node="N3")


def test_a_restarted_node_is_not_called_paused_because_its_fault_still_holds_another():
    shift = level("raft", faults=("at: 1s, pause: [n2, n3]",), rates=("1/s", "4/s"))
    assert head(shift, 9, "1.1s restart n3", "1.2s reconfigure n1 n3 n4 n5", "1.3s drain n2").mood == "calm"


def test_headline_says_that_clients_still_use_a_removed_node():
    shift, removed = busy("chain", "at: 1s, disk-full: n3"), tr("trouble.is-removed", who="n3")
    assert removed in head(shift, 9, "2s reconfigure n1 n2", "2s route b n3").sentence
    assert removed not in head(shift, 9, "2s route b n3").sentence


def test_a_routed_group_is_called_served_only_once_no_request_fails():
    failing, served = heads("first-cut", "raft", 16.65, 22, moves=("16s route eu n1",))
    assert (failing.tag, served.tag) == (tag("rerouted", "EU"), tag("served", "EU"))
    detour = tr("plan.detour", time="112 ms", operation=tr_term("read"), usual=84)
    assert served.sentence.startswith(f"{tr('headline.routed-to', node='n1', region='US')}: {detour}.")


@pytest.mark.slow
def test_route_within_a_region_is_not_called_a_detour():
    (served,) = heads(DEAF, "pb-async", 70, moves=("20s fence n1", "21s promote n2", "24s route west n2"))
    assert served.sentence.startswith(tr("headline.routed-to", node="n2", region="WEST") + ".")


def test_a_group_is_not_called_served_on_a_route_that_is_visibly_blocked():
    assert build_shift_view(plain("{at: 5s, cut: us | eu}", 5.05, "1s route eu n1")).headline.tag == tr(
        "headline.tag-cut"
    )
    (headline,) = heads("two-rooms", "pb-async", 46.2, moves=("45.5s route north n2",))  # n2's primary is down
    assert headline.tag == tr("headline.tag-out", node="N1")


@pytest.mark.slow
def test_the_tag_does_not_flicker_between_refusals_and_timeouts():
    tags = {headline.tag for headline in heads("odd-one-out", "majority", *(22 + tick / 5 for tick in range(90)))}
    assert tags == {tag("refused", "A")}


@pytest.mark.slow
def test_the_headline_does_not_swing_between_two_groups_that_fare_alike():
    shift = level("raft", faults=("at: 5s, crash: [n1, n2, n3]",), rates=("30/s", "30/s"))
    tags = {headline.tag for headline in heads(shift, "it", *(7 + tick / 5 for tick in range(50)))}
    assert tags == {tag("unanswered", "US")}


@pytest.mark.slow
def test_late_answers_are_counted_next_to_failures():
    session = run_until(find_edition("r-plus-w", "f53db9d714449452"), 26 * S, seed="WERE9", offer="two-and-two")
    assert quote("headline.more-late") in QuotableText(build_shift_view(session).headline.sentence)


def test_trouble_in_another_product_is_not_called_good():
    assert head(load_text(TWO, "two.yaml"), 8).tag == tr("headline.tag-trouble-in", product="CART")


@pytest.mark.parametrize("faults", [(), ("at: 2s, unseen: 20s, clock: n1, jump: 1s",)])
def test_no_node_is_blamed_for_shedding(faults):
    headline = head(level("raft", faults=faults), 8, "4s shed eu 50")
    assert (headline.tag, culprits(headline)) == (tag("shed", "EU"), [])
    assert headline.sentence.startswith(tr("headline.shed", percent=50, rate=10))


def test_shedding_does_not_hide_a_remaining_backlog():
    shift = busy("primary-backup", "at: 1s, load: n1, rate: 50/s, unseen: 1m", "60/s")
    headline = head(shift, 5, "1s shed a 60", "1s shed b 60", "1s route b n1")
    assert headline.tag == tag("shed", "B")
    assert cause("has-backlog", who="n1") in QuotableText(headline.sentence)


def test_shed_requests_do_not_count_as_an_outage():
    assert not groups_below_half(run_until(level("raft"), 9 * S, moves=("4s shed eu 100",)))
    cut = level("raft", faults=("at: 2s, cut: us | eu",))
    assert list(groups_below_half(run_until(cut, 9 * S, moves=("4s shed eu 30",)))) == ["EU"]


def test_an_overloaded_primary_is_still_named_once_it_is_drained():
    """The others forward their writes to it."""
    hot = force_cause(edition("stampede"), "hot")
    page = page_times(hot)[0] / S
    for headline in heads(hot, "pb-async", page + 3, page + 4, moves=("page 1 + 1s drain n1",)):
        assert re.findall(r"n\d", headline.sentence) == ["n1"]


def test_a_paused_resource_is_blamed_only_once_it_is_found():
    shift = locks("at: 3s, pause: r1, unseen: 20s")
    assert not culprits(head(shift, 8))
    assert cause("is-paused", who="r1") in QuotableText(head(shift, 8, "6s probe r1").sentence)


@pytest.mark.parametrize(
    ("faults", "is_named"),
    [
        (("at: 3s, crash: holder",), True),
        (("at: 3s, crash: holder, unseen: 20s",), False),
        (("at: 3s, pause: holder", "at: 3s, pause: r1, unseen: 20s"), False),  # the silent resource may be the cause
    ],
)
def test_a_stopped_lock_holder_is_blamed_only_if_that_is_known(faults, is_named):
    assert (cause("with-lock") in QuotableText(head(locks(*faults), 5).sentence)) is is_named


def test_forced_survivors_are_not_called_a_minority():
    shift = level("raft", faults=("at: 1s, crash: [n1, n2, n3]",))
    before, after = heads(shift, "it", 4.5, 5.5, moves=("1s route us n4", "2s force n4 n5"))
    assert cause("no-majority") in QuotableText(before.sentence)
    assert cause("no-majority") not in QuotableText(after.sentence)


def test_an_error_is_shown_in_plain_words_with_its_regions_capitalized():
    assert tr_reason("n4 is not sure to be the tail") == tr("refusals.shown-unsure-tail", node="n4")
    unheard = describe_error("eu has not heard yet what its customer had seen in us")
    assert unheard == tr("refusals.shown-not-heard-yet", region="EU", other="US")
    assert describe_error("out of tea") == "out of tea"


def test_degraded_link_that_is_also_cut_is_not_reported_as_normal() -> None:
    for cut, id_ in (
        (", {at: 3s, cut: us | eu}", "faults.link-over-still-cut"),
        (", {at: 3s, for: 2s, cut: us | eu}", "faults.link-over"),  # both end at once
        ("", "faults.link-over"),
    ):
        session = plain("{at: 2s, for: 3s, link: n1 <-> *, loss: 20%}" + cut, 6)
        assert any(quote(id_) in QuotableText(line.text) for line in logged_lines(session))


def test_a_partition_has_not_healed_while_another_cut_keeps_a_part_of_it() -> None:
    session = plain("{at: 2s, for: 3s, cut: us | eu}, {at: 3s, cut: n1 | *}", 6)
    assert any(quote("faults.cut-over-still-cut") in QuotableText(line.text) for line in logged_lines(session))


def test_no_contract_is_at_risk_just_because_a_paused_primary_is_being_replaced() -> None:
    bank = "workload: {kind: bank, deposit: 50%, withdraw: 50%, accounts: 50}"
    text = re.sub(r"workload: .*", bank, PLAIN % "{at: 2s, pause: n1}").replace("no-lost-writes", "money-conserved")
    live, copy = (Session(configure_run(load_text(text))) for _ in range(2))
    for session in (live, copy):
        run_stepped(session.advance(3 * S))
        assert session.submit("promote n2").accepted
        run_stepped(session.advance(5 * S - 1000))
    ahead = run_stepped(project_run(copy))
    assert ahead.products[0].broken
    assert not build_shift_view(live, lambda at: ahead if at >= ahead.at else None).savable


@pytest.mark.parametrize("shown", [ORDERS, PROFILES])
@pytest.mark.slow
def test_shift_is_neither_calm_nor_fast_forwarded_while_every_order_fails(shown):
    week = Week(week_seed("2026-12-21"), fair=False)
    week.begin_night("")
    session, dusk = week.session, week.session.now
    run_stepped(session.advance(dusk + 10 * S))
    assert week.submit("restart n4").accepted
    session.shown = shown
    for second in range(11, 22):
        run_stepped(session.advance(dusk + second * S))
        assert session.orders.judge.meters.group_window("us", session.now).served == 0
        assert build_shift_view(session).headline.mood == "trouble"
        assert not is_quiet(session, decision_window_us=QUIET_AFTER_MOVE_US)


@pytest.mark.slow
def test_failures_during_an_election_are_counted_and_not_called_fine():
    view = shipped_view_at("odd-one-out", "VADE4", 42)
    failing = next(claim for claim in view.headline.claims if isinstance(claim, RequestsFailing))
    assert view.headline.mood == "trouble"
    assert 2 * failing.count > failing.total
    assert view.headline.sentence.startswith(tr("headline.failed", count=failing.count, total=failing.total, seconds=2))


def test_a_few_failures_among_late_answers_do_not_change_the_headline():
    session = Session(configure_run(find_level("r-plus-w"), seed="SOSI7", offer="two-and-two"))
    headlines = [view.headline for view in views_at(session, range(4 * S, 10 * S, S))]
    assert {headline.tag for headline in headlines} == {tr("headline.tag-late", group="HALL")}
    assert all(tr("faults.every-delay-label") in headline.sentence for headline in headlines)
