"""A job: one call of an analysis, described as data so that it can be cached, queued and sent to a worker."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from enum import Flag, auto
from types import GeneratorType
from typing import Any, Protocol, overload

from capgame.analyses.reruns.steps import Steps


class Worker(Flag):
    """Which of the game's two worker processes may run a job."""

    ANALYSIS = auto()
    KEEPER = auto()  # for a job that needs the snapshots of the run on screen
    EITHER = ANALYSIS | KEEPER  # for a job whose steps are so short that a rewind can wait for one


@dataclass(frozen=True, slots=True)
class Job[T]:
    """A module-level function and its arguments, which must be immutable and all that its result depends on.

    The function returns its result, or is a generator of `Steps`. Equal jobs have equal results.
    """

    function: Callable[..., Any]
    args: tuple[object, ...]
    keywords: tuple[tuple[str, object], ...] = ()
    worker: Worker = Worker.ANALYSIS

    def on(self, worker: Worker) -> Job[T]:
        return replace(self, worker=worker)

    def steps(self) -> Steps[T]:
        result: Any = self.function(*self.args, **dict(self.keywords))
        if isinstance(result, GeneratorType):
            result = yield from result
        final: T = result
        return final


class JobRunner(Protocol):
    """Runs the jobs of an analysis that consists of several: a screen's `JobClient`, or an `InlineRunner`.

    The answer is None for a job that fails.
    """

    async def run[T](self, job: Job[T]) -> T | None: ...

    async def run_all[T](self, jobs: Iterable[Job[T]]) -> list[T | None]:
        """Return the answers in the order of the jobs, which may run at the same time."""


@overload
def job[**P, T](function: Callable[P, Steps[T]], *args: P.args, **keywords: P.kwargs) -> Job[T]: ...


@overload
def job[**P, T](function: Callable[P, T], *args: P.args, **keywords: P.kwargs) -> Job[T]: ...


def job(function: Callable[..., Any], *args: object, **keywords: object) -> Job[Any]:
    """Return the job of calling `function` with these arguments. Nothing runs yet."""
    return Job(function, args, tuple(keywords.items()))
