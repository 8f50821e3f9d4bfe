"""Runs a finished night again, optionally with other moves or without some faults.

A run depends only on its level, offer, knobs, seed and moves, all of which its result records. The effect of one move
or fault can therefore be measured exactly.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from capgame.game.headless import HeadlessRun, RunChoices, ScriptRunner, build_move_script
from capgame.game.results.schema import RunResult
from capgame.game.session import Session
from capgame.levels.level import Level
from capgame.levels.nights import draw_night, freeze_night
from capgame.nemesis.faults import Fault
from capgame.runtime import gc
from capgame.sim.stepped import run_headless
from capgame.trials.runner import Runner

EVENT_BUDGET = 150_000  # simulator events; about one second of computing
MIN_RERUNS, MAX_RERUNS = 4, 12


def rerun_night(level: Level, result: RunResult) -> HeadlessRun:
    """Simulate the result's run again. It has no digest, because tracing takes a third of the time."""
    return RunChoices.of_result(result, level).run(level, until_us=result.stopped_us, traced=False)


@gc.gc_paused()
def replay_with_faults(level: Level, result: RunResult, faults: Mapping[int, Fault], until_us: int) -> Session:
    """Simulate the result's night with only these faults, by their index in its script, and without scoring it.

    The session is settled only if `until_us` lies after the end of the run.
    """
    script = tuple(faults[index] for index in sorted(faults))
    night = freeze_night(replace(draw_night(level, result.seed), faults=script))  # or they would be drawn again
    config = RunChoices.of_result(result, level).config(night)
    session = Session(config, traced=False)
    runner = ScriptRunner(session, build_move_script(config, result.script))
    end_us = result.stopped_us or night.duration_us

    async def main() -> None:
        await runner.advance(min(until_us, end_us))
        if until_us > end_us:
            await session.settle()

    run_headless(session.timeline, main)
    return session


def summary_runner(level: Level, result: RunResult) -> Runner:
    """Return a runner with the budget of one summary.

    A level with a frontier gets one run, because its faults are a given and its chart shows what the moves did.
    """
    affordable = min(MAX_RERUNS, max(MIN_RERUNS, EVENT_BUDGET / max(1, result.events)))
    return Runner(level, budget=1 if level.debrief.frontier else affordable)
