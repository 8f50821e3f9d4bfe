"""Workers for tests of what runs in the background, and analyses without any."""

import asyncio
import io
import pickle
from concurrent.futures import Future
from functools import partial
from unittest.mock import patch

from capgame.analyses import measuring
from capgame.analyses.reruns import turns
from capgame.analyses.reruns.inline import InlineRunner
from capgame.analyses.reruns.jobs import Worker
from capgame.analyses.reruns.steps import finish
from capgame.game.runs import PlannedRun
from capgame.runtime.pools.base import InlinePool, Pool, WorkerLost
from capgame.runtime.pools.processes import ProcessPool
from capgame.tui.engine.scheduler import Priority, Scheduler


class _TestRunner(InlineRunner):
    async def run(self, job):
        """This frame tells `run_guard` that a test starts the run, and not the screen's code that awaits it."""
        return await super().run(job)


INLINE = _TestRunner()


def job_of(turn):
    """Return the job of a task that the scheduler gave to a pool."""
    return turn.args[1]


def measure_play(level, choices, product=""):
    return finish(measuring.measure_play(PlannedRun(level, choices), product))


def client_on(analysis=None, keeper=None, **listeners):
    """Return a client of a new scheduler. A worker without a pool runs in this process."""
    return Scheduler(analysis or InlinePool(), keeper or InlinePool(), **listeners).client(Priority.IN_SIGHT)


def lose_keeper(app):
    app.scheduler.adopt(Worker.KEEPER, LostPool())


class LostPool(Pool):
    """A worker that dies of every task."""

    jobs = 1

    def submit(self, task):
        future = Future()
        future.set_exception(WorkerLost())
        return future

    def close(self):
        """Do nothing; there is no process."""


class HeldPool(Pool):
    """A worker that hangs until `release`, and passes its tasks to another pool from then on."""

    jobs = 1

    def __init__(self, pool=None):
        self._pool = pool
        self._held = []
        self._is_released = False

    def submit(self, task):
        if self._is_released:
            return self._pool.submit(task)
        self._held.append((task, Future()))
        return self._held[-1][1]

    def release(self):
        self._is_released = True
        for task, future in self._held:
            self._pool.submit(task).add_done_callback(lambda done, future=future: future.set_result(done.result()))

    def close(self):
        """Do nothing; the other pool is not this one's."""


async def settle():
    """Let the event loop pass on all answers and start the next turns."""
    for _ in range(10):
        await asyncio.sleep(0)


class FakeWorker(Pool):
    """A worker in this process, which takes a turn only when the test awaits `work`."""

    jobs = 1

    def __init__(self):
        self.turn = None
        self.is_closed = False
        self._unfinished = {}  # as if it were another process

    @property
    def current(self):
        """The first argument of the job whose turn is under way."""
        return self.turn and job_of(self.turn[0]).args[0]

    def submit(self, task):
        assert self.turn is None, "a worker gets one turn at a time"
        self.turn = task, Future()
        return self.turn[1]

    async def work(self, turn_count=1):
        for _ in range(turn_count):
            await settle()
            task, future = self.turn
            self.turn = None
            try:
                with patch.object(turns, "_unfinished", self._unfinished):
                    future.set_result(task())
            except Exception as error:
                future.set_exception(error)
        await settle()

    async def die(self):
        await settle()
        _, future = self.turn
        self.turn = None
        future.set_exception(WorkerLost())
        await settle()

    def close(self):
        self.is_closed = True


class CachingPool(Pool):
    """One worker process for the background jobs of all tests, which finishes identical jobs only once."""

    jobs = 1

    def __init__(self):
        self._process = ProcessPool(1)
        self._finished = {}
        self._is_used = False

    def submit(self, task):
        if task.func is not turns.take_turn:
            return self._process.submit(task)
        _, job, wording, _ = task.args
        key = _pickle_by_value((job, wording))
        if key in self._finished:
            return self._finished[key]
        self._is_used = True
        future = self._process.submit(task)
        future.add_done_callback(lambda _: self._remember(key, future))
        return future

    def _remember(self, key, future):
        if not future.cancelled() and not future.exception() and isinstance(future.result(), turns.Finished):
            self._finished[key] = future

    def close(self):
        """Keep the worker for the next test, but not the jobs that this one left unfinished."""
        if self._is_used:
            self._process.submit(partial(exec, "from capgame.analyses.reruns import turns; turns._unfinished.clear()"))
        self._is_used = False


def _pickle_by_value(value):
    """An ordinary pickle also depends on which of two equal strings are the same object."""
    file = io.BytesIO()
    pickler = pickle.Pickler(file)
    pickler.fast = True
    pickler.dump(value)
    return file.getvalue()


SHARED_POOL = CachingPool()
