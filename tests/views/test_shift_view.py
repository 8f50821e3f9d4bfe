"""The shift view: the headline gives the worst current trouble, and nothing reveals the future."""

from __future__ import annotations

import pytest

from capgame.errors import sanitize
from capgame.game.config import configure_run
from capgame.game.headless import run_level
from capgame.game.results.projection import project_run
from capgame.game.session import Session
from capgame.i18n import tr, tr_term
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.levels.scenarios import force_cause
from capgame.sim.stepped import run_stepped
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.losses import describe_projected_losses
from capgame.views.shift.view import ShiftView
from tests.support.every_verb import run_until
from tests.support.previews import change, tried_preview
from tests.support.quotes import QuotableText, quote

S = 1_000_000
LEVEL = find_level("first-cut")
ZONES = """
capgame: 1
id: zones
title: Zones
act: 2
cluster:
  regions: {a: {nodes: n1, clients: 9/s}, b: {nodes: n2, clients: 9/s}, c: {nodes: n3, clients: 9/s}}
  rtt: {inside: 2ms, a~b: 10ms, a~c: 10ms, b~c: 10ms}
strategies: {%s}
workload: {kind: %s, keys: 1}
deadline: 200ms
duration: 8s
seed: OWL
faults: [%s]
score: {uptime: 50%%}
"""


def seen(*instants: int, strategy: str = "raft", moves: tuple[str, ...] = ()) -> list[ShiftView]:
    """Return views of The First Cut at these instants."""
    views: list[ShiftView] = []
    hooks = [(at, lambda session: views.append(build_shift_view(session))) for at in instants]
    run_until(LEVEL, instants[-1], offer=strategy, moves=moves, hooks=hooks)
    return views


def test_healthy_cluster_has_a_calm_headline() -> None:
    (calm,) = seen(5 * S)
    assert calm.headline.mood == "calm"
    assert calm.headline.sentence == tr("headline.leads", node="n1", role=tr_term("leader")) + " " + tr(
        "headline.served", rate=30.0
    )
    assert calm.score == 1000


def test_a_refused_region_is_the_headline_with_numbers() -> None:
    (refused,) = seen(16 * S)
    assert refused.headline.tag == tr("headline.tag-refused", group="EU")
    assert refused.headline.sentence == quote("headline.failed") + ": " + quote("trouble.no-majority", who="n3") + "."
    assert refused.headline.suggestions == ()


def test_rerouted_group_is_shown_as_served() -> None:
    (served,) = seen(21 * S, moves=("15s route eu n1",))
    assert served.headline.tag == tr("headline.tag-served", group="EU")
    assert served.headline.sentence == tr("headline.routed-to", node="n1", region="US") + ": " + tr(
        "plan.detour", time="112 ms", operation=tr_term("read"), usual=84
    ) + ". " + tr("headline.none-missed", seconds=2)
    eu = next(group for group in served.groups if group.name == "eu")
    assert (eu.asks, eu.routed, eu.not_answered) == ("n1", True, 0)


def test_stale_answers_get_the_headline_and_overspend_correctness() -> None:
    (wrong,) = seen(25 * S, strategy="pb-async")
    assert wrong.headline.tag == tr("workloads.past", group="EU")
    assert wrong.truth.left_ppm < 0
    assert wrong.truth.gone_in_us is None or wrong.truth.gone_in_us == 0


def test_group_bar_counts_each_answer_once() -> None:
    """A wrong answer must be subtracted from the good part only once."""
    session = Session(configure_run(LEVEL, offer="pb-async"))
    mixed = 0
    for at in range(13 * S, 20 * S, S):
        run_stepped(session.advance(at))
        for group in build_shift_view(session).groups:
            window = session.judge.meters.group_window(group.name, at)
            assert group.ok + group.late + group.not_answered + group.wrong == window.decided
            mixed += bool(group.ok and group.wrong)
    assert mixed


@pytest.mark.parametrize(
    ("level", "offer", "group", "at", "word"),
    [("first-cut", "raft", "eu", 20, "refused"), ("two-rooms", "pb-async", "north", 50, "unanswered")],
    ids=["n3 is alone and says no", "n1 is down and says nothing"],
)
@pytest.mark.slow
def test_failure_has_the_same_name_in_the_shift_and_the_debrief(
    level: str, offer: str, group: str, at: int, word: str
) -> None:
    views: list[ShiftView] = []
    hooks = [(at * S, lambda session: views.append(build_shift_view(session)))]
    run = run_level(find_level(level), strategy=offer, hooks=hooks, until_us=at * S)
    customers = next(each for each in views[0].groups if each.name == group)
    assert views[0].headline.tag == tr(f"headline.tag-{word}", group=group.upper())
    assert getattr(customers, word) > customers.not_answered // 2
    assert run.result.refusals[0].cause.split(":")[0] == word


def test_isolated_node_is_shown_as_a_lagging_candidate() -> None:
    (cut,) = seen(30 * S)
    n3 = next(node for node in cut.nodes if node.name == "n3")
    assert (n3.role, n3.leads, n3.forked) == ("candidate", False, False)
    assert n3.lag < 0
    assert n3.hears == ()
    assert [region.name for region in cut.regions if region.cut_off] == ["eu"]


def test_lag_equals_the_difference_in_log_positions() -> None:
    """Refused writes use up client sequence numbers but are in no log."""
    (cut,) = seen(30 * S)
    leader, _, alone = cut.nodes
    assert leader.newest is not None
    assert alone.newest is not None
    assert alone.newest - leader.newest == alone.lag < 0


def test_forked_log_is_measured_from_the_fork() -> None:
    views: list[ShiftView] = []
    hooks = [(28 * S, lambda session: views.append(build_shift_view(session)))]
    run_until(find_level("two-rooms"), 28 * S, offer="pb-async", moves=["19s promote n2"], hooks=hooks)
    old, new = views[0].nodes
    fork = next(index for index, term in enumerate(old.tail) if term != new.tail[index])
    assert old.newest == fork
    assert old.newest + old.lag == len(old.tail)


def test_a_cut_is_drawn_as_a_wall_between_regions_and_has_an_age() -> None:
    (cut,) = seen(15 * S)
    assert [(c.kind, c.sides, c.age_us) for c in cut.cuts] == [("regions", (("eu",), ("us",)), 3 * S)]


@pytest.mark.slow
def test_shift_view_does_not_reveal_future_faults() -> None:
    before, during, after = seen(11 * S, 20 * S, 50 * S)
    assert before.faults == ()
    assert [(span.begins, span.ends) for span in during.faults] == [(12 * S, None)]
    assert [(span.begins, span.ends) for span in after.faults] == [(12 * S, 42 * S)]


@pytest.mark.slow
def test_budgets_only_drain() -> None:
    views = seen(*range(1 * S, LEVEL.duration_us, S))
    for name in ("uptime", "truth"):
        left = [getattr(view, name).left_ppm for view in views]
        assert left == sorted(left, reverse=True)
    assert [view.score for view in views] == sorted((view.score for view in views), reverse=True)


@pytest.mark.slow
def test_page_comes_two_seconds_after_the_fault() -> None:
    (later,) = seen(15 * S)
    assert [(line.at, line.kind) for line in later.log if line.kind == "fault"] == [(14 * S, "fault")]


def test_move_is_marked_when_submitted_and_done_when_it_takes_effect() -> None:
    taking, done = seen(15 * S + 100_000, 16 * S, moves=("15s route eu n1",))
    assert [(mark.at, mark.done) for mark in taking.moves] == [(15 * S, False)]
    assert [(mark.at, mark.done) for mark in done.moves] == [(15 * S, True)]
    assert taking.attention.have == 2


@pytest.mark.slow
def test_a_route_preview_gives_the_latency_and_whether_it_serves() -> None:
    session = run_until(LEVEL, 16 * S)
    n1, n3, home = (tried_preview(session, f"route eu {name}") for name in ("n1", "n3", "home"))
    pace = tr("plan.detour", time="112 ms", operation=tr_term("read"), usual=84)
    assert (n1.text, n1.looks_good) == ("112 ms", True)
    assert n1.sentence == "EU will use n1. " + tr("preview.detour", pace=pace)
    assert change(session, "route eu n1")[0] < 0
    assert (n3.is_noop, n3.sentence) == (True, tr("console.asks-already", group="EU", node="n3") + ".")
    assert (home.is_noop, home.sentence) == (True, tr("console.at-home-already", group="EU") + ".")


def test_view_text_has_no_control_characters() -> None:
    (shift,) = seen(20 * S)
    for text in (shift.title, shift.headline.sentence, *(line.text for line in shift.log)):
        assert sanitize(text) == text


@pytest.mark.slow
def test_moves_that_the_strategy_lacks_are_not_offered() -> None:
    """`odd-one-out` allows moves of both strategies."""
    shown = {}
    for offer in ("raft", "pb-async"):
        views: list[ShiftView] = []
        hooks = [(23 * S, lambda session, views=views: views.append(build_shift_view(session)))]
        session = run_until(find_level("odd-one-out"), 23 * S, offer=offer, moves=["22s transfer n2"], hooks=hooks)
        shown[offer] = ([verb.verb for verb in views[0].verbs], session.operator.records[0].why)
    assert "transfer" in shown["raft"][0]
    assert "transfer" not in shown["pb-async"][0]
    assert shown["pb-async"][1] == tr(
        "console.no-such-verb", titles="Primary-backup", verb="transfer", needs=tr("moves.transfer-needs"), count=1
    )


@pytest.mark.parametrize(
    ("cuts", "off"),
    [
        (("b | c",), []),
        (("b | c", "a | c"), ["c"]),
        (("c | a b",), ["c"]),
        (("a | b | c",), ["a", "b", "c"]),
        (("a | b c", "b | c"), ["a", "b", "c"]),
    ],
)
def test_region_is_cut_off_only_when_no_link_to_it_is_left(cuts: tuple[str, ...], off: list[str]) -> None:
    faults = ", ".join(f"{{at: 1s, cut: {cut}}}" for cut in cuts)
    session = run_until(load_text(ZONES % ("raft: {leader: n1}", "register, reads: 50%", faults)), S + 1)
    assert [region.name for region in build_shift_view(session).regions if region.cut_off] == off


@pytest.mark.parametrize(("nodes", "off"), [("n3 n4", ["a", "b", "c"]), ("n3 n4 n5", ["a", "b"])])
def test_of_three_sides_only_a_majority_is_not_cut_off(nodes: str, off: list[str]) -> None:
    text = ZONES % ("raft: {leader: n1}", "register, reads: 50%", "{at: 1s, cut: a | b | c}")
    regions = build_shift_view(run_until(load_text(text.replace("n3", nodes)), S + 1)).regions
    assert [region.name for region in regions if region.cut_off] == off
    assert not any(region.customers_connected for region in regions)


@pytest.mark.parametrize(("mended", "off"), [("east", "west"), ("west", "east")])
def test_regions_joined_by_a_mended_cable_are_no_longer_cut_off(mended: str, off: str) -> None:
    session = run_until(find_level("any-port"), 24 * S, offer="escrow", moves=[f"11s mend bank {mended}"])
    assert [region.name for region in build_shift_view(session).regions if region.cut_off] == [off]


def test_lost_counter_adds_are_those_of_the_wiped_node() -> None:
    """n2 is wiped with adds that only it knew. The sum alone would suggest the latest adds, which others took."""
    faults = "{at: 1s, cut: n2 | *}, {at: 3s, crash: n2, disk: wipe}"
    session = Session(configure_run(load_text(ZONES % ("crdt: {}", "counter, add: 80%, read: 20%", faults))))
    run_stepped(session.advance(6 * S))
    losses = run_stepped(project_run(session)).products[0].losses
    assert {loss.nodes[0] for loss in losses} == {"n2"}
    count = sum(loss.count for loss in losses)
    assert describe_projected_losses(session.service, losses) == tr(
        "harm.sum-short.will", count=count, what=tr_term("adds")
    )
    assert describe_projected_losses(session.service, losses, session) == tr(
        "harm.lost-write.wiped", count=count, what=tr_term("adds")
    )


@pytest.mark.slow
def test_token_refusals_are_shown_while_a_fault_is_unseen() -> None:
    level = force_cause(find_level("the-undead-leader"), "ledger")
    rebooted = next(fault.at for fault in level.faults if fault.option("disk", "") == "lose")
    now = build_shift_view(
        run_until(level, rebooted + 9 * S, moves=("page 1 + 0s tune fencing on", "page 1 + 0s tune ttl 300ms"))
    )
    assert now.unseen
    assert quote("refusals.shown-token", node="r1") in QuotableText(now.headline.sentence)
    lines = [
        line for line in now.log if line.at > rebooted and quote("refusals.shown-token") in QuotableText(line.text)
    ]
    assert 1 <= len(lines) <= 3


@pytest.mark.slow
@pytest.mark.parametrize(("second", "outside"), [(8, []), (13, ["n2", "n4"]), (19, [])])
def test_removed_raft_node_is_shown_as_outside_before_it_learns_so(second, outside) -> None:
    moves = ["9s reconfigure n1 n3 n5", "14s reconfigure n1 n2 n3 n4 n5"]
    run = run_level(find_level("speed-of-light"), moves=moves, until_us=second * S)
    assert [node.name for node in build_shift_view(run.session).nodes if node.role == "outside"] == outside


def test_followers_of_two_clusters_in_one_term_stay_followers() -> None:
    """The forced cluster has the clients, so its history counts."""
    apart = load_text("""
capgame: 1
id: apart
title: Apart
act: 2
cluster:
  regions: {a: {nodes: n1 n2 n3}, b: {nodes: n4 n5, clients: 20/s}}
  rtt: {inside: 2ms, a~b: 20ms}
strategies: {raft: {}}
workload: {kind: register, keys: 4, reads: 50%}
deadline: 400ms
duration: 20s
seed: A
faults: [{at: 0s, cut: a | b}]
moves: {budget: 3, allow: [force]}
score: {uptime: 50%}
""")
    nodes = build_shift_view(run_until(apart, 10 * S, moves=["1s force n4 n5"])).nodes
    assert [node.epoch for node in nodes] == [1] * 5
    assert sorted(node.role for node in nodes) == ["follower"] * 3 + ["leader"] * 2
