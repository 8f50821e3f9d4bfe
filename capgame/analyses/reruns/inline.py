"""Runs jobs in this process, one after another, for the commands and the reports."""

from __future__ import annotations

from collections.abc import Callable, Coroutine, Iterable
from typing import Any

from capgame.analyses.reruns.crashes import RerunCrashed
from capgame.analyses.reruns.jobs import Job, JobRunner
from capgame.analyses.reruns.steps import finish
from capgame.errors import BadInput
from capgame.sim.stepped import run_stepped


class InlineRunner:
    """A `JobRunner` that never waits. A job fails if its run crashes, or if the level refuses its play."""

    async def run[T](self, job: Job[T]) -> T | None:
        try:
            return finish(job.steps())
        except RerunCrashed, BadInput:
            return None

    async def run_all[T](self, jobs: Iterable[Job[T]]) -> list[T | None]:
        return [await self.run(job) for job in jobs]


def run_inline[T](analysis: Callable[[JobRunner], Coroutine[Any, Any, T]]) -> T:
    """Return the result of an analysis that consists of several jobs."""
    return run_stepped(analysis(InlineRunner()))
