"""Runs the game's background jobs on its two worker processes, a short turn at a time.

They are processes because trio occupies the main thread, and simulating in another thread would slow the frames.

Cache.        An answer is kept under its job, which compares all arguments, and under the wording and the registered
              strategies. The keeper's own jobs are not cached, because its snapshots serve that purpose.
Priority.     A free worker takes a turn of a job with the best `Priority`: first of those that only it can run, and
              of several the oldest. The keeper takes over a job of the other worker only if it is in sight.
Cancelling.   A job that nobody waits for gets no further turn.
Late answers. An answer goes to the cache and to those who still wait for that very job, and nowhere else.
Crashes.      A job that fails answers None and is not cached. The failure is reported unless it was only `AHEAD`.
              A job whose worker is replaced between two turns starts again, but only once.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Iterable
from concurrent.futures import Future
from dataclasses import dataclass, field
from enum import Enum, IntEnum, auto
from functools import partial
from itertools import count
from typing import TYPE_CHECKING, Any

from capgame.analyses.reruns.jobs import Job, Worker
from capgame.runtime.pools.base import Pool, WorkerLost
from capgame.tui.engine.answer_cache import AnswerCache, JobKey

if TYPE_CHECKING:
    from capgame.game.crashes import RunCrash


MAX_PAUSED_JOBS = 1  # a cancelled job keeps its progress, because the next screen may ask for it again
MAX_RESTARTS = 1  # a job that keeps losing its worker is probably what kills it

_job_numbers = count()  # a worker may outlive a scheduler


class Priority(IntEnum):
    IN_SIGHT = auto()  # the player is looking at the screen that waits for it
    COVERED = auto()  # that screen is behind another
    AHEAD = auto()  # no screen needs it yet


class _Status(Enum):
    NOT_STARTED = auto()
    RUNNING = auto()
    LOST = auto()


@dataclass(eq=False, slots=True)
class _Process:
    kind: Worker
    pool: Pool
    status: _Status = _Status.NOT_STARTED
    is_busy: bool = False
    dropped: list[int] = field(default_factory=list)  # the jobs whose progress it can discard, by number


@dataclass(frozen=True, slots=True)
class _Request:
    client: JobClient
    future: asyncio.Future[Any]
    on_progress: Callable[[Any], None] | None

    def report(self, progress: object) -> None:
        """Pass on a preliminary result. An error in `on_progress` ends this request, and reaches whoever awaits it."""
        if self.on_progress is None:
            return
        try:
            self.on_progress(progress)
        except Exception as error:
            self.future.set_exception(error)


@dataclass(eq=False, slots=True)
class _Task:
    """An unfinished job. `process` holds its progress once it has had a turn."""

    key: JobKey
    number: int = field(default_factory=lambda: next(_job_numbers))
    requests: list[_Request] = field(default_factory=list)
    process: _Process | None = None
    is_in_turn: bool = False
    progress: object = None
    starts: int = 0  # how often `process` has begun it

    @property
    def waiting(self) -> list[_Request]:
        return [request for request in self.requests if not request.future.done()]

    @property
    def priority(self) -> Priority:
        return min((request.client.priority() for request in self.waiting), default=Priority.AHEAD)


class Scheduler:
    """Each pool has one worker, which starts with its first job. Without a worker, the game has less to show.

    `on_crash` is told of a run that crashed, and `on_bug` of any other unexpected error in a job.
    """

    def __init__(
        self,
        analysis: Pool,
        keeper: Pool,
        on_crash: Callable[[RunCrash], None] = lambda _: None,
        on_bug: Callable[[Exception], None] = lambda _: None,
    ) -> None:
        self._analysis = _Process(Worker.ANALYSIS, analysis)
        self._keeper = _Process(Worker.KEEPER, keeper)
        self._on_crash = on_crash
        self._on_bug = on_bug
        self._tasks: list[_Task] = []  # oldest first
        self._is_stopped = False
        self.cache = AnswerCache()

    @property
    def is_keeper_lost(self) -> bool:
        """Whether the keeper's process died in its last turn, or could not be started."""
        return self._keeper.status is _Status.LOST

    def client(self, priority: Priority) -> JobClient:
        """Return a client whose priority never changes."""
        return JobClient(self, lambda: priority)

    def adopt(self, worker: Worker, pool: Pool) -> None:
        """Use a process that was started elsewhere."""
        process = self._keeper if worker is Worker.KEEPER else self._analysis
        process.pool = pool

    def stop(self) -> None:
        """End the workers without waiting. Every job fails from then on, and none is reported."""
        self._is_stopped = True
        self._analysis.pool.close()
        self._keeper.pool.close()
        self._keeper.status = _Status.LOST
        for task in list(self._tasks):
            self._finish(task, None)

    def submit[T](
        self, job: Job[T], client: JobClient, on_progress: Callable[[Any], None] | None
    ) -> asyncio.Future[Any]:
        """See `JobClient.submit`."""
        loop = asyncio.get_running_loop()
        future: asyncio.Future[T | None] = loop.create_future()
        key = JobKey.of(job)
        if cached := self.cache.find(key):
            future.set_result(cached[1])
            return future
        if self._is_stopped:
            future.set_result(None)
            return future
        task = next((task for task in self._tasks if task.key == key), None)
        if task is None:
            task = _Task(key)
            self._tasks.append(task)
        request = _Request(client, future, on_progress)
        task.requests = [*task.waiting, request]
        if task.progress is not None:
            request.report(task.progress)
        loop.call_soon(self._start_turns)  # not at once, so that jobs that are submitted together compete
        return future

    def _start_turns(self) -> None:
        self._drop_cancelled_tasks()
        for process in (self._analysis, self._keeper):
            candidates = [task for task in self._tasks if self._may_run(task, process)]
            if candidates and not process.is_busy:
                self._start_turn(min(candidates, key=partial(_urgency, process)), process)

    def _drop_cancelled_tasks(self) -> None:
        for task in self._tasks:
            task.requests = task.waiting  # a paused job must not keep a closed screen alive
        cancelled = [task for task in self._tasks if not (task.requests or task.is_in_turn)]
        paused = [task for task in cancelled if task.process is not None][-MAX_PAUSED_JOBS:]
        for task in cancelled:
            if task in paused:
                continue
            self._tasks.remove(task)
            if task.process is not None:
                task.process.dropped.append(task.number)

    def _may_run(self, task: _Task, process: _Process) -> bool:
        if task.is_in_turn or not task.waiting:
            return False
        if task.process is process:
            return True
        allowed = task.key.job.worker
        if allowed is Worker.EITHER and process is self._keeper:
            # Starting it only to help would cost memory, and during a shift it must leave a processor to the frames.
            return process.status is _Status.RUNNING and task.priority is Priority.IN_SIGHT
        return task.process is None and process.kind in allowed

    def _start_turn(self, task: _Task, process: _Process) -> None:
        from capgame.analyses.reruns.turns import take_turn  # imported late: the first screen needs no simulator

        if task.process is not None and task.process is not process:  # it starts again instead of waiting
            task.process.dropped.append(task.number)
        if task.process is not process:
            task.starts = 0
        task.process = process
        task.is_in_turn = True
        process.is_busy = True
        dropped = process.dropped
        process.dropped = []
        is_long = task.priority is Priority.AHEAD  # during a shift, the keeper is free for an outlook
        call = partial(take_turn, task.number, task.key.job, task.key.wording, dropped, is_long=is_long)
        try:
            turn = process.pool.submit(call)
        except RuntimeError:  # no thread can be started
            turn = _failed_turn(WorkerLost())
        except Exception as error:  # the job can't be pickled
            turn = _failed_turn(error)
        asyncio.wrap_future(turn).add_done_callback(partial(self._end_turn, task, process))

    def _end_turn(self, task: _Task, process: _Process, turn: asyncio.Future[Any]) -> None:
        task.is_in_turn = False
        process.is_busy = False
        error = WorkerLost() if turn.cancelled() else turn.exception()
        if self._is_stopped:
            return
        process.status = _Status.LOST if isinstance(error, WorkerLost | OSError) else _Status.RUNNING
        try:
            if isinstance(error, Exception):
                self._handle_error(task, process, error)
            else:
                self._handle_reply(task, process, turn.result())
        finally:
            # Those who were answered go first: their next job may be the most urgent.
            asyncio.get_running_loop().call_soon(self._start_turns)

    def _handle_reply(self, task: _Task, process: _Process, reply: Any) -> None:
        from capgame.analyses.reruns.turns import Finished, Unfinished

        if isinstance(reply, Finished):
            if task.key.job.worker is not Worker.KEEPER:
                self.cache.add(task.key, reply.result)
            self._finish(task, reply.result)
            return
        if not isinstance(reply, Unfinished):
            self._fail(task, partial(self._on_crash, reply))
            return
        if reply.is_first_turn:
            task.starts += 1
        if task.starts > 1 + MAX_RESTARTS:
            process.dropped.append(task.number)
            self._finish(task, None)
        elif reply.progress is not None:
            task.progress = reply.progress
            for request in task.waiting:
                request.report(reply.progress)

    def _handle_error(self, task: _Task, process: _Process, error: Exception) -> None:
        from capgame.game.crashes import is_crash

        if process is self._keeper and self.is_keeper_lost and task.key.job.worker is Worker.EITHER:
            task.process = None  # it starts again on the other worker
        elif is_crash(error):
            self._fail(task, partial(self._on_bug, error))
        else:
            self._finish(task, None)

    def _fail(self, task: _Task, report: Callable[[], None]) -> None:
        is_needed = task.priority is not Priority.AHEAD
        self._finish(task, None)
        if is_needed:
            report()

    def _finish(self, task: _Task, answer: object) -> None:
        self._tasks.remove(task)
        for request in task.waiting:
            request.future.set_result(answer)


class JobClient:
    """Whoever waits for jobs, usually a screen. `priority` is asked before every turn."""

    def __init__(self, scheduler: Scheduler, priority: Callable[[], Priority]) -> None:
        self._scheduler = scheduler
        self._futures: list[asyncio.Future[Any]] = []
        self.priority = priority

    @property
    def is_keeper_lost(self) -> bool:
        return self._scheduler.is_keeper_lost

    def submit[T](self, job: Job[T], on_progress: Callable[[Any], None] | None = None) -> asyncio.Future[T | None]:
        """Return the future answer, which is None if the job fails. Cancel the future to stop waiting.

        `on_progress` is called with each preliminary result that the job yields.
        """
        future = self._scheduler.submit(job, self, on_progress)
        self._futures.append(future)
        future.add_done_callback(self._futures.remove)
        return future

    def cached[T](self, job: Job[T]) -> T | None:
        """Return the job's answer if it is known, without asking for it."""
        entry = self._scheduler.cache.find(JobKey.of(job))
        return None if entry is None else entry[1]

    async def run[T](self, job: Job[T]) -> T | None:
        return await self.submit(job)

    async def run_all[T](self, jobs: Iterable[Job[T]]) -> list[T | None]:
        futures = [self.submit(job) for job in jobs]
        try:
            return [await future for future in futures]
        finally:
            for future in futures:
                future.cancel()

    def cancel_all(self) -> None:
        for future in self._futures:
            future.cancel()


def _failed_turn(error: Exception) -> Future[Any]:
    turn: Future[Any] = Future()
    turn.set_exception(error)
    return turn


def _urgency(process: _Process, task: _Task) -> tuple[Priority, bool, bool]:
    """Return a key that is lowest for the task that a process should take next. Of equals, `min` takes the oldest."""
    could_run_elsewhere = task.key.job.worker is Worker.EITHER
    would_lose_progress = task.process not in (None, process)
    return task.priority, could_run_elsewhere, would_lose_progress
