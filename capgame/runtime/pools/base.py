"""The pool interface, and how tasks and results are serialized.

1. A task is a module-level function with all its arguments bound (`functools.partial`). Its result depends on nothing
   else, so it can run anywhere, and more than once.
2. If a worker dies, another one retries its task. A task that has killed several raises `WorkerLost`.
3. Leaving the `with` block cancels unfinished tasks.

Every kind of worker receives the bytes of `pack_task`, passes them to `run_packed_task`, and returns the result for
`unpack_result`. Pools differ only in how these bytes travel.
"""

from __future__ import annotations

import pickle
import traceback
from abc import ABC, abstractmethod
from collections import deque
from collections.abc import Callable, Generator, Iterable
from concurrent.futures import Future
from functools import partial
from types import TracebackType
from typing import Any

from capgame.errors import CapgameError, Undecided
from capgame.i18n import Wording, current_wording, set_language, set_level_words, tr
from capgame.runtime.user_errors import as_user_error
from capgame.runtime.user_files import LOADED_FILES, UserFile, match_loaded_files

_QUEUED_PER_WORKER = 4  # enough that no worker is idle


class WorkerLost(Undecided):
    """Every worker that tried the task died."""

    def __init__(self) -> None:
        super().__init__(tr("pool.killed"))


class PoolUnavailable(CapgameError):
    """The pool can run no more tasks. Results returned so far are valid."""


class Pool(ABC):
    """Runs tasks, `jobs` at a time. With 0 jobs they run in this process."""

    jobs: int

    @abstractmethod
    def submit[T](self, task: Callable[[], T]) -> Future[T]:
        """Queue a task behind those already submitted."""

    @abstractmethod
    def close(self) -> None:
        """Cancel unfinished tasks and stop the workers."""

    def __enter__(self) -> Pool:
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, _: TracebackType | None) -> None:
        self.close()


class InlinePool(Pool):
    """Runs each task immediately, in this process."""

    jobs = 0

    def submit[T](self, task: Callable[[], T]) -> Future[T]:
        future: Future[T] = Future()
        try:
            future.set_result(task())
        except Exception as error:
            future.set_exception(error)
        return future

    def close(self) -> None:
        """Do nothing; no task is ever unfinished."""


def submit_in_order[T](pool: Pool, tasks: Iterable[Callable[[], T]]) -> Generator[Future[T]]:
    """Yield the tasks' futures in order. `tasks` may be endless, because only a few are submitted ahead."""
    waiting: deque[Future[T]] = deque()
    for task in tasks:
        waiting.append(pool.submit(task))
        if len(waiting) > pool.jobs * _QUEUED_PER_WORKER:
            yield waiting.popleft()
    while waiting:
        yield waiting.popleft()


def pack_task(task: Callable[[], object]) -> bytes:
    """Pickle a task together with the current wording and the user's loaded files."""
    return pickle.dumps(partial(_run_like_parent, current_wording(), tuple(LOADED_FILES.values()), pickle.dumps(task)))


def _run_like_parent(wording: Wording, files: tuple[UserFile, ...], task: bytes) -> object:
    language, words = wording
    set_language(language)
    set_level_words(words)
    match_loaded_files(files)  # before unpickling, because the task may refer to their classes
    return pickle.loads(task)()


def run_packed_task(task: bytes) -> bytes:
    """Run a task in a worker, and return its pickled result or exception."""
    return pack_outcome(lambda: pickle.loads(task)())


def unpack_result(outcome: bytes) -> Any:
    """Return a task's result, or raise its exception."""
    succeeded, value = pickle.loads(outcome)  # written by our own worker
    if not succeeded:
        raise value
    return value


def pack_outcome(task: Callable[[], object]) -> bytes:
    try:
        return pickle.dumps((True, task()))
    except Exception as error:  # `unpack_result` raises it in the caller
        error.add_note(traceback.format_exc())
        return pickle.dumps((False, as_user_error(error) or _picklable(error)))


def _picklable(error: Exception) -> Exception:
    """Return the exception, or a stand-in with its message if it doesn't survive pickling."""
    try:
        pickle.loads(pickle.dumps(error))
    except Exception:
        return CapgameError(f"{type(error).__name__}: {error}")
    return error
