"""Runs a finished night again, optionally with other moves or without some faults.

A run depends only on its level, offer, knobs, seed and moves, all of which its result records. The effect of one move
or fault can therefore be measured exactly.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace

from capgame.game.headless import HeadlessRun, RunChoices, ScriptRunner, SessionHook, build_move_script
from capgame.game.results.schema import RunResult
from capgame.game.session import Session
from capgame.levels.level import Level
from capgame.levels.nights import draw_night, freeze_night
from capgame.runtime import gc
from capgame.sim.stepped import run_headless


def rerun_night(
    level: Level, result: RunResult, *, moves: Sequence[str] | None = None,
    hooks: Sequence[tuple[int, SessionHook]] = (), traced: bool = False, until_us: int | None = None,
) -> HeadlessRun:  # fmt: skip
    """Simulate the result's night again, with `moves` instead of the original ones if given.

    The run has a digest only if `traced`, because tracing takes a third of the time.
    """
    choices = RunChoices.of_result(result, level)
    choices = choices if moves is None else replace(choices, moves=tuple(moves))
    return choices.run(level, until_us=until_us or result.stopped_us, hooks=hooks, traced=traced)


@gc.gc_paused()
def replay_with_faults(level: Level, result: RunResult, faults: Collection[int], until_us: int) -> Session:
    """Simulate the result's night with only the faults at these indices, and without scoring it.

    The session is settled only if `until_us` lies after the end of the run.
    """
    night = freeze_night(draw_night(level, result.seed))  # frozen, or the remaining faults would be drawn again
    night = replace(night, faults=tuple(fault for index, fault in enumerate(night.faults) if index in faults))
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


class RerunBudget:
    """Simulator events to spend on reruns. There is always enough for one whole run."""

    def __init__(self, events: int, events_per_run: int) -> None:
        self._events_per_run = max(1, events_per_run)
        self.events_left = max(events, self._events_per_run)

    @property
    def has_events(self) -> bool:
        return self.events_left > 0

    def try_spend(self) -> bool:
        """Take one whole rerun from the budget, if there is enough left, and return whether there was."""
        if self.events_left < self._events_per_run:
            return False
        self.spend_events(self._events_per_run)
        return True

    def spend_events(self, events: int) -> None:
        self.events_left -= events
