"""Runs a finished night again. Its result records all that it depends on: level, offer, knobs, seed and moves."""

from __future__ import annotations

from capgame.game.headless import HeadlessRun, RunChoices
from capgame.game.results.schema import RunResult
from capgame.levels.level import Level


def rerun_night(level: Level, result: RunResult) -> HeadlessRun:
    """Simulate the result's run again. It has no digest, because tracing takes a third of the time."""
    return RunChoices.of_result(result, level).run(level, until_us=result.stopped_us, traced=False)
