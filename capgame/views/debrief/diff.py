"""The difference between two results: when the runs diverge, why, and what each gained or lost."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from capgame.game.results.comparison import RunComparison
from capgame.game.results.schema import RunResult
from capgame.values.units import SECOND_US
from capgame.values.wire import wire


@wire("Side", "level night offer outcome stars score uptime truth did own unserved wrong")
@dataclass(frozen=True, slots=True)
class DiffSide:
    """One of the two runs. `unserved` and `wrong` are counted from the second in which the runs diverge."""

    level: str
    night: str  # the seed
    offer: str
    outcome: str
    stars: int
    score: int
    uptime_points: int
    correctness_points: int
    early_moves: tuple[str, ...]  # those of `unique_moves` that came early enough to cause the divergence
    unique_moves: tuple[str, ...]  # moves that the other run lacks; all moves if the runs started differently
    unserved: int
    wrong: int


@wire("Diff", "second sides apart")
@dataclass(frozen=True, slots=True)
class RunDiff:
    """`second` is the first second that differs, counted from 1, or None if none does.

    For a drill, that is in its worst scenario. If only the others differ, `setup_differences` has "scenarios".
    """

    second: int | None
    sides: tuple[DiffSide, DiffSide]
    setup_differences: tuple[str, ...]  # such as "night" or "knobs"; they can explain a divergence without any move


def diff_results(result: RunResult, other: RunResult) -> RunDiff:
    runs = RunComparison(result, other)
    second = runs.second
    setup_differences = runs.apart
    if second is None:
        elsewhere = ("scenarios",) if runs.differs_in_a_scenario else ()
        return RunDiff(None, (_diff_side(result, 0, (), ()), _diff_side(other, 0, (), ())), elsewhere)
    sides = (
        _diverged_side(result, other, second, started_differently=bool(setup_differences)),
        _diverged_side(other, result, second, started_differently=bool(setup_differences)),
    )
    return RunDiff(second, sides, setup_differences)


def _diverged_side(run: RunResult, other: RunResult, second: int, *, started_differently: bool) -> DiffSide:
    if started_differently:
        return _diff_side(run, second, run.script, run.script)
    unique_moves = [move for move in run.moves if move.line not in other.script]
    early_moves = [move.line for move in unique_moves if move.at_us < second * SECOND_US]
    return _diff_side(run, second, early_moves, [move.line for move in unique_moves])


def _diff_side(
    run: RunResult, diverged_second: int, early_moves: Sequence[str], unique_moves: Sequence[str]
) -> DiffSide:
    """Summarize one run from `diverged_second` on. `diverged_second` is 0 if the runs never diverge."""
    since = run.timeline[diverged_second - 1 :] if diverged_second else ()
    return DiffSide(
        level=run.level.id,
        night=run.seed,
        offer=run.offer,
        outcome=run.outcome,
        stars=run.stars,
        score=run.score,
        uptime_points=run.uptime.points,
        correctness_points=run.truth.points,
        early_moves=tuple(early_moves),
        unique_moves=tuple(unique_moves),
        unserved=sum(row.offered - row.in_time for row in since),
        wrong=sum(row.wrong - row.waived for row in since),
    )
