"""The shift view's fields, compared with the history and with what the level's script says must be so."""

from collections import Counter
from dataclasses import replace
from types import SimpleNamespace

import pytest

from capgame.analyses.account.obstacles import LONG_QUEUE_LENGTH, Trouble
from capgame.levels.loader import load_text
from capgame.views.shift.budgets import budget_status, no_projection
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.causes import _slowness
from capgame.views.shift.observe import observe
from capgame.views.shift.quiet import has_just_changed, is_quiet
from capgame.views.shift.view import BudgetUsage, BudgetView, ResyncProgress
from tests.support.every_verb import run_until

S = 1_000_000
CLUSTER = """
capgame: 1
id: scripted
cluster:
  regions: {us: {nodes: n1 n2, clients: 7/s}, eu: {nodes: n3, clients: 5/s}}
  rtt: {inside: 2ms, us~eu: 80ms}
strategies: {raft: {leader: n1}}
workload: {kind: register}
duration: 20s
moves: {budget: 3, allow: [route, drain]}
score: {uptime: 70%, correctness: 95%}
"""
LEVEL = (
    CLUSTER
    + """
faults:
  - {at: 2s, for: 4s, cut: n3 | n1 n2, warn: 1s}
  - {at: 8s, for: 1s, pause: n3}
  - {at: 10s, for: 2s, crash: n2}
"""
)


@pytest.fixture(scope="module")
def shift():
    """The view in the middle of each second, and the operations."""
    views = []
    hooks = [(second * S + S // 2, lambda session: views.append(build_shift_view(session))) for second in range(14)]
    session = run_until(load_text(LEVEL), 20 * S, moves=["4s route eu n1"], hooks=hooks)
    return SimpleNamespace(views=views, operations=session.judge.history.operations)


def test_the_timeline_counts_the_requests_of_each_second(shift):
    sent = Counter(op.at // S for op in shift.operations)
    served = Counter(op.at // S for op in shift.operations if op.in_time)
    assert sent != served
    assert [len(view.seconds) for view in shift.views] == list(range(1, 15))
    assert [(row.offered, row.ok, row.late + row.refused, row.wrong) for row in shift.views[-1].seconds[:12]] == [
        (sent[second], served[second], sent[second] - served[second], 0) for second in range(12)
    ]


def test_the_budgets_follow_the_requests_missed_so_far(shift):
    missed_at = [min(op.at + op.deadline_us, op.ended or 20 * S) for op in shift.operations if not op.in_time]
    for view in shift.views:
        share = sum(at <= view.now for at in missed_at) / len(shift.operations)
        uptime, truth = view.uptime, view.truth
        assert (uptime.value_ppm, uptime.left_ppm) == pytest.approx((S * (1 - share), S * (1 - share / 0.3)), abs=1)
        assert (uptime.slo_ppm, truth.slo_ppm, truth.value_ppm, truth.left_ppm) == (700_000, 950_000, S, S)


def test_nodes_show_their_state_and_whom_they_hear(shift):
    states = {(8, "n3"): "paused", (10, "n2"): "down", (11, "n2"): "down"}
    cut, crashed = [("n2",), ("n1",), ()], [("n3",), (), ("n1",)]
    hears = dict.fromkeys(range(2, 6), cut) | dict.fromkeys((10, 11), crashed) | {8: [("n2",), ("n1",), ("n1", "n2")]}
    for second, view in enumerate(shift.views):
        assert [(node.name, node.region) for node in view.nodes] == [("n1", "us"), ("n2", "us"), ("n3", "eu")]
        assert [node.state for node in view.nodes] == [states.get((second, node.name), "ok") for node in view.nodes]
        assert [node.hears for node in view.nodes] == hears.get(second, [("n2", "n3"), ("n1", "n3"), ("n1", "n2")])
        assert [node.leads for node in view.nodes] == [True, False, False]
        assert [node.newest is None for node in view.nodes] == [node.state == "down" for node in view.nodes]


def test_a_nodes_load_covers_eight_seconds_and_its_rate_is_that_of_the_last_whole_one(shift):
    answered = Counter((op.node, op.ended // S) for op in shift.operations if op.node)
    for node in shift.views[-1].nodes:
        assert [*node.load[:-1]] == [answered[node.name, second] for second in range(6, 13)]
        assert node.per_second == answered[node.name, 12]


def test_a_group_shows_the_median_time_of_its_recent_answers(shift):
    us, eu = shift.views[1].groups
    assert us.answer_us < 10_000
    assert eu.answer_us == pytest.approx(2_000 + 80_000 + 2_000, rel=0.1)  # its own node, the leader, a follower
    for second in (1, 7, 9):  # no trouble begins or ends, so the figure stays as it was at the whole second
        answered = [op for op in shift.operations if op.completion == "ok" and second - 2 < op.ended / S <= second]
        for group in shift.views[second].groups:
            times = sorted(op.ended - op.at for op in answered if op.group == group.name)
            assert group.answer_us == times[(len(times) - 1) // 2]


def test_faults_appear_with_their_warning_and_get_an_end_only_once_they_have_one(shift):
    spans = [[(span.kind, span.begins, span.ends) for span in view.faults] for view in shift.views]
    assert spans[:3] == [[], [("warning", 2 * S, 6 * S)], [("cut", 2 * S, None)]]
    assert spans[10] == [("cut", 2 * S, 6 * S), ("pause", 8 * S, 9 * S), ("crash", 10 * S, None)]
    for view in shift.views:
        is_cut = 2 * S < view.now < 6 * S
        assert [cut.age_us for cut in view.cuts] == [view.now - 2 * S] * is_cut
        assert [region.cut_off for region in view.regions] == [False, is_cut]


def test_groups_and_attention_show_the_move(shift):
    before, after = shift.views[3], shift.views[7]
    assert [(group.per_second, group.asks, group.routed) for group in before.groups] == [
        (7, "n1 n2", False),
        (5, "n3", False),
    ]
    assert [(group.asks, group.routed) for group in after.groups] == [("n1 n2", False), ("n1", True)]
    assert (before.attention[:2], after.attention[:2]) == ((3, 3), (2, 3))
    assert [(move.at, move.done) for move in after.moves] == [(4 * S, True)]


def test_writes_between_nodes_are_drawn_as_data_and_replies_as_acknowledgements():
    text = CLUSTER.replace("raft: {leader: n1}", "quorum: {}").replace("register", "register, reads: 0%")
    level = load_text(text.replace(", clients: 7/s", ""))
    flights = []
    hooks = [(0, lambda session: session.watch())]
    hooks += [(at * S, lambda session: flights.extend(build_shift_view(session).flights)) for at in (1, 2, 3)]
    run_until(level, 3 * S, hooks=hooks)
    assert {flight.source for flight in flights if flight.kind == "data"} == {"n3"}  # the only node with customers
    assert {flight.kind for flight in flights if flight.source != "n3"} == {"ack"}


@pytest.mark.parametrize(("length", "changed_at"), [("", 5 * S), ("for: 1s, ", 6 * S)])
def test_a_shift_is_quiet_from_the_instant_that_the_time_to_decide_is_over(length, changed_at):
    level = load_text(CLUSTER + f"faults: [{{at: 5s, {length}link: n1 <-> n2, delay: 1ms, page: never}}]")
    seen = []
    hooks = [
        (changed_at + after, lambda session: seen.append((has_just_changed(session), is_quiet(session))))
        for after in (4 * S - 1, 4 * S, 12 * S - 1, 12 * S)
    ]
    run_until(level, hooks[-1][0], hooks=hooks)
    assert seen == [(True, False), (False, False), (False, False), (False, True)]


@pytest.mark.parametrize(
    ("left_ppm", "at_risk_ppm", "spent", "times"),
    [(0, 0, False, "1"), (-1, 0, True, "1.1"), (-400_000, 400_000, False, "1.4"), (-9_100_000, 0, True, "10")],
)
def test_a_budget_is_spent_only_below_zero_and_its_overrun_rounds_up(left_ppm, at_risk_ppm, spent, times):
    budget = BudgetView("", 0, 0, left_ppm, 0, BudgetUsage((), ""), at_risk_ppm=at_risk_ppm)
    assert (budget.spent, budget.times) == (spent, times)


@pytest.mark.parametrize(("replication", "old_primary_accepts"), [("async", True), ("semi-sync", False)])
def test_a_cut_off_primary_with_a_rival_accepts_writes_only_if_it_needs_no_backup(replication, old_primary_accepts):
    text = CLUSTER.replace("raft: {leader: n1}", f"primary-backup: {{primary: n3, replication: {replication}}}")
    level = load_text(text.replace("drain", "promote") + "faults: [{at: 1s, cut: us | eu}]")
    session = run_until(level, 7 * S, moves=["2s promote n1"])
    state = observe(session, budget_status(session, no_projection))
    writes = [op for op in session.judge.history.operations if op.f == "write" and op.at > 2 * S]
    assert [node.leads for node in state.nodes.values()] == [True, False, True]
    assert any(op.in_time for op in writes if op.group == "eu") == old_primary_accepts
    assert [state.replicas[name].accepts_writes for name in ("n1", "n3")] == [True, old_primary_accepts]


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        ({"state": "slow"}, Trouble.SLOW),
        ({"state": "slow", "resync": ResyncProgress(10, waits=True)}, Trouble.SLOW),
        ({"state": "slow", "resync": ResyncProgress(10, waits=False)}, Trouble.CATCHING_UP),
        ({"catching_up": True, "waiting": LONG_QUEUE_LENGTH}, Trouble.CATCHING_UP),
        ({"state": "slow", "waiting": LONG_QUEUE_LENGTH - 1}, Trouble.SLOW),
        ({"state": "slow", "waiting": LONG_QUEUE_LENGTH}, Trouble.BACKLOG),
        ({"resync": ResyncProgress(10, waits=False)}, None),
    ],
)
def test_slowness_is_blamed_on_a_running_resync_then_on_a_long_queue_then_on_the_machine(shift, fields, expected):
    assert _slowness(replace(shift.views[0].nodes[0], **fields)) is expected
