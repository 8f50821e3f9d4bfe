"""Measures plays by playing the night again."""

from __future__ import annotations

from collections.abc import Container, Iterable
from dataclasses import replace
from functools import partial

from capgame.analyses.plays import Measurements, PlayPoint, play_point
from capgame.analyses.reruns.crashes import reporting_crash
from capgame.analyses.reruns.jobs import Job, JobRunner, Worker, job
from capgame.analyses.reruns.keeper import KeeperRequest, keeper_job
from capgame.analyses.reruns.rerun import Rerun
from capgame.analyses.reruns.steps import Steps, finish
from capgame.game.config import RunConfig
from capgame.game.headless import RunChoices, build_move_script, finish_run
from capgame.game.past import Moment, RewindableRun
from capgame.game.results.schema import RunResult
from capgame.game.runs import PlannedRun, ScoredRun
from capgame.game.script import TimedMoves
from capgame.game.session import Session
from capgame.levels.level import Level
from capgame.values.units import SECOND_US

MAX_BRANCH_US = 10 * SECOND_US  # a branch plays the rest of the night in one step, which a rewind may have to wait for


def play_to_end(run: PlannedRun) -> Steps[RunResult]:
    """Return a play's result, without a digest. Raises BadInput or RerunCrashed."""
    with reporting_crash(run), Rerun.of_play(run) as rerun:
        return (yield from rerun.result_steps(rerun.session.duration))


def measure_play(run: PlannedRun, product: str) -> Steps[PlayPoint]:
    result = yield from play_to_end(run)
    return play_point(ScoredRun(run.loaded_level, result), product)


def measure_refunding_play(run: PlannedRun, product: str) -> Steps[PlayPoint]:
    """Measure a play that ends with a refund, and fill in its `without_refund` if a branch makes that cheap."""
    with reporting_crash(run), Rerun.of_play(run) as rerun:
        *earlier_moves, (refund_us, _) = build_move_script(rerun.session.config, run.choices.moves)
        without_refund = None
        if refund_us > max(0, rerun.session.duration - MAX_BRANCH_US):
            yield from rerun.advance_steps(refund_us - 1)
            without_refund = rerun.branch(earlier_moves, partial(_measure_branch, run.loaded_level, product))
        result = yield from rerun.result_steps(rerun.session.duration)
    return replace(play_point(ScoredRun(run.loaded_level, result), product), without_refund=without_refund)


def play_job(run: PlannedRun, product: str) -> Job[PlayPoint]:
    return job(measure_play, run, product).on(Worker.EITHER)


def branch_job(run: RewindableRun, branch: Moment, product: str, *, is_past: bool) -> Job[PlayPoint]:
    """Return a job that measures a play from the keeper's snapshot at `branch`. `is_past` is as in its request."""
    query = partial(_measure_rest, moves=run.moves, product=product)
    return keeper_job(run.config, KeeperRequest(run.moves[: branch.move_count], branch.at, query, is_past=is_past))


class PlayTable:
    """The plays that one analysis has measured so far, with the figures of one product."""

    def __init__(self, runner: JobRunner, level: Level, product: str, points: Measurements | None = None) -> None:
        self.runner = runner
        self.level = level
        self.product = product
        self.points: dict[RunChoices, PlayPoint | None] = dict(points or {})

    async def measure(self, plays: Iterable[RunChoices], branching: Container[RunChoices] = ()) -> None:
        """Add the plays that are still missing. They may be played at the same time.

        Those in `branching` end with a refund, and are measured with `measure_refunding_play`.
        """
        missing = [play for play in dict.fromkeys(plays) if play not in self.points]
        jobs = []
        for play in missing:
            measure = measure_refunding_play if play in branching else measure_play
            jobs.append(job(measure, PlannedRun(self.level, play), self.product).on(Worker.EITHER))
        points = await self.runner.run_all(jobs)
        self.points.update(zip(missing, points, strict=True))


def _measure_branch(level: Level, product: str, rerun: Rerun) -> PlayPoint:
    return play_point(ScoredRun(level, finish(rerun.result_steps(rerun.session.duration))), product)


async def _measure_rest(session: Session, moves: TimedMoves, product: str) -> PlayPoint:
    session.stop_tracing()
    Rerun.resume(session, moves).advance(session.duration)
    return play_point(ScoredRun(session.config.level, await finish_run(session)), product)


def simulate(config: RunConfig, moves: TimedMoves, until_us: int) -> Steps[RunResult]:
    """Simulate the moves up to `until_us` and settle there, as a run on real servers did."""
    with Rerun.start(config, moves) as rerun:
        return (yield from rerun.result_steps(until_us))
