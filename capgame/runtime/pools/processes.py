"""A pool of local worker processes, each driven by one thread of this process.

1. A worker is normally a new interpreter with this one's module path. That works on every platform and beside other
   threads. A command that `capgame.analyses.reruns.forking` allows to fork can ask for forks instead.
2. A task runs in the worker's main thread, so it may set an alarm, and on Linux it may fork.
3. Workers ignore Ctrl-C. They exit with the parent, even if it is killed, and take their own forks with them.

Pickled tasks arrive on standard input and results leave on standard output. What a task prints goes to standard error.
"""

from __future__ import annotations

import ctypes
import os
import pickle
import signal
import subprocess
import sys
import threading
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import suppress
from functools import partial
from pathlib import Path
from queue import SimpleQueue
from typing import Any, BinaryIO

from capgame.runtime.pools.base import Pool, WorkerLost, pack_task, run_packed_task, unpack_result
from capgame.runtime.pools.fork import ForkedProcess

MAX_ATTEMPTS = 2  # per task; its first worker may have died for an unrelated reason
_WORKER_PROGRAM = "import sys; from capgame.runtime.pools.processes import serve; serve(int(sys.argv[1]))"
PR_SET_PDEATHSIG = 1  # prctl(2): the signal to receive when the parent thread exits


class WorkerProcess:
    """The parent's handle on a worker."""

    def __init__(self, process: subprocess.Popen[bytes] | ForkedProcess) -> None:
        self._process = process
        self._kill_lock = threading.Lock()
        self._pipe_lock = threading.Lock()

    def run(self, task: bytes) -> bytes:
        """Return the packed result. Raise EOFError, OSError or UnpicklingError if the worker dies."""
        assert self._process.stdin is not None
        assert self._process.stdout is not None
        with self._pipe_lock:
            if self._process.stdin.closed:
                raise EOFError
            pickle.dump(task, self._process.stdin)
            self._process.stdin.flush()
            outcome: bytes = pickle.load(self._process.stdout)  # our own process wrote it
        return outcome

    def kill(self) -> None:
        """Kill the worker and the processes that it has forked."""
        with self._kill_lock:  # the thread that waits for its result will call this too
            if self._process.returncode is None:  # otherwise its pid may have been reused
                with suppress(OSError):  # it may have no process group yet
                    if hasattr(os, "killpg"):
                        os.killpg(self._process.pid, signal.SIGKILL)
                self._process.kill()
                self._process.wait()
            self._close_pipes()

    def _close_pipes(self) -> None:
        """Leave them open while a thread is using them. That thread calls `kill` when it finds the worker dead."""
        if not self._pipe_lock.acquire(blocking=False):
            return
        for pipe in filter(None, (self._process.stdin, self._process.stdout)):
            with suppress(OSError):  # a task may be left in the buffer
                pipe.close()
        self._pipe_lock.release()


def spawn_worker() -> WorkerProcess:
    module_path = os.pathsep.join(path or str(Path.cwd()) for path in sys.path)
    return WorkerProcess(
        subprocess.Popen(
            [sys.executable, "-P", "-c", _WORKER_PROGRAM, str(os.getpid())],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            env={**os.environ, "PYTHONPATH": module_path},
            start_new_session=True,
        )
    )


def fork_worker() -> WorkerProcess:
    return WorkerProcess(ForkedProcess(partial(serve, os.getpid())))


class WorkerGroup:
    """One worker per calling thread. Up to `copies` of them are forked in advance."""

    def __init__(self, copies: int = 0) -> None:
        self._thread_local = threading.local()
        self._all: list[WorkerProcess] = []
        with suppress(OSError):  # out of memory; a new interpreter needs less
            for _ in range(copies):
                self._all.append(fork_worker())
        self._idle = [*self._all]
        self._lock = threading.Lock()
        self._closed = False

    def run(self, task: bytes, owner: str = "") -> bytes:
        """Return the packed result, retrying in a new worker if one dies. No worker serves two owners."""
        if getattr(self._thread_local, "owner", owner) != owner and (
            used := getattr(self._thread_local, "child", None)
        ):
            used.kill()
            self._all.remove(used)
            self._thread_local.child = None
        self._thread_local.owner = owner
        for _ in range(MAX_ATTEMPTS):
            child = self._worker_for_thread()
            try:
                return child.run(task)
            except EOFError, OSError, pickle.UnpicklingError:
                self._thread_local.child = None
                child.kill()
        raise WorkerLost

    def kill(self) -> None:
        with self._lock:
            self._closed = True
        for child in self._all:
            child.kill()

    def _worker_for_thread(self) -> WorkerProcess:
        existing: WorkerProcess | None = getattr(self._thread_local, "child", None)
        if existing is not None:
            return existing
        with self._lock:
            if self._closed:
                raise WorkerLost
            if self._idle:
                child = self._idle.pop()
            else:
                child = spawn_worker()
                self._all.append(child)
            self._thread_local.child = child
        return child


def serve(parent: int) -> None:
    """Run tasks in a worker until the parent closes the pipe."""
    _set_up_signals()
    pipe, results = os.fdopen(os.dup(0), "rb"), os.fdopen(os.dup(1), "wb")
    os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
    os.dup2(2, 1)
    next_task = _end_with_parent(parent, pipe)
    with suppress(EOFError, OSError):
        while True:
            pickle.dump(run_packed_task(next_task()), results)
            results.flush()
    os._exit(0)


def _set_up_signals() -> None:
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # Windows sends it to every process on the console
    if hasattr(os, "killpg"):
        signal.signal(signal.SIGCHLD, signal.SIG_DFL)  # tasks wait for their forks, even if our parent ignores SIGCHLD
        signal.signal(signal.SIGTERM, lambda *_: _end_process_group())


def _end_with_parent(parent: int, pipe: BinaryIO) -> Callable[[], bytes]:
    """Make this worker end with its parent, even during a task. Return a function that waits for the next task."""
    if sys.platform == "linux":  # a second thread would stop tasks from forking
        ctypes.CDLL(None).prctl(PR_SET_PDEATHSIG, signal.SIGTERM)
        if os.getppid() != parent:
            os._exit(1)  # the parent died before the call above
        return partial(pickle.load, pipe)
    else:  # noqa: RET505 (mypy skips only this form of a check of the platform)
        tasks: SimpleQueue[bytes] = SimpleQueue()
        threading.Thread(target=_read_tasks, args=(pipe, tasks), daemon=True).start()
        return tasks.get


def _read_tasks(pipe: BinaryIO, tasks: SimpleQueue[bytes]) -> None:
    """Read tasks until the pipe ends, as it does however the parent ends. Then end this worker."""
    with suppress(EOFError, OSError, pickle.UnpicklingError):
        while True:
            tasks.put(pickle.load(pipe))
    _end_process_group()


def _end_process_group() -> None:
    """End this worker, and the processes that its tasks have started."""
    if hasattr(os, "killpg"):
        os.killpg(0, signal.SIGKILL)
    os._exit(1)


class ProcessPool(Pool):
    """Starts workers when they are first needed, or with `copies` forks them at once."""

    def __init__(self, jobs: int, *, copies: bool = False) -> None:
        assert jobs >= 1, jobs
        self.jobs = jobs
        self._workers = WorkerGroup(jobs if copies else 0)
        self._threads = ThreadPoolExecutor(jobs)

    def submit[T](self, task: Callable[[], T]) -> Future[T]:
        return self._threads.submit(self._run, pack_task(task))

    def _run(self, task: bytes) -> Any:
        return unpack_result(self._workers.run(task))

    def close(self) -> None:
        self._threads.shutdown(wait=False, cancel_futures=True)
        self._workers.kill()
