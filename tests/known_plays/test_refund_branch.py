"""The comparison measures a play without its closing refund on a branch, where it can."""

from dataclasses import replace

import pytest

from capgame.analyses.measuring import measure_refunding_play
from capgame.analyses.reruns import forking
from capgame.analyses.reruns.steps import finish
from capgame.game.headless import RunChoices
from capgame.game.runs import PlannedRun
from capgame.levels.loader import load_text

LEVEL = load_text("""
capgame: 1
id: two-doors
cluster: {regions: {a: {nodes: n1, clients: 6/s}, b: {nodes: n2, clients: 9/s}}}
strategies: {crdt: {}}
workload: {kind: tickets, seats: 30, events: 1, reserve: 100%}
duration: 12s
faults: [{at: 1s, cut: a | b, for: 6s}]
moves: {budget: 3, allow: [shed, refund]}
score: {uptime: 50%}
""")


@pytest.mark.parametrize("first_move", ["2s shed a 50", "9s shed a 50"], ids=["earlier", "at the same time"])
@pytest.mark.parametrize("can_fork", [True, False])
def test_both_points_have_the_figures_of_whole_runs(monkeypatch, first_move, can_fork):
    if can_fork and not forking.can_fork():
        pytest.skip("needs fork")
    monkeypatch.setattr(forking, "PLATFORM_CAN_FORK", can_fork)
    play = RunChoices("crdt", "KIWI", (), (first_move, "9s refund 5"))
    with_refund = play.run(LEVEL).result
    without_refund = replace(play, moves=(first_move,)).run(LEVEL).result
    assert with_refund.history_digest != without_refund.history_digest

    point = finish(measure_refunding_play(PlannedRun(LEVEL, play), ""))
    assert (point.result.history_digest, point.score) == (with_refund.history_digest, with_refund.score)
    if can_fork:
        branch = point.without_refund
        assert (branch.result.history_digest, branch.score) == (without_refund.history_digest, without_refund.score)
    else:
        assert point.without_refund is None


@pytest.mark.parametrize(("refund", "duration_s"), [("0s refund 5", 8), ("2s refund 5", 12)])
def test_a_refund_at_the_start_or_long_before_the_end_gets_no_branch(refund, duration_s):
    level = load_text(LEVEL.source.replace("duration: 12s", f"duration: {duration_s}s"))
    play = RunChoices("crdt", "KIWI", (), (refund,))
    point = finish(measure_refunding_play(PlannedRun(level, play), ""))
    assert point.without_refund is None
    assert point.result.history_digest == play.run(level).result.history_digest
