"""A Dask cluster as a pool. Its workers need the same capgame; each task gets a process of its own there, as it does
here, since Dask runs tasks in threads.
"""

from __future__ import annotations

import logging
import socket
from collections.abc import Callable
from concurrent.futures import CancelledError, Future
from contextlib import suppress
from functools import partial
from importlib import import_module
from typing import Any, TypeVar
from urllib.parse import urlsplit

from capgame.edition import edition
from capgame.errors import BadInput, Problem
from capgame.pool.pool import Children, Gone, Lost, Pool, packed, read
from capgame.words import later, say

T = TypeVar("T")
PATIENCE_S = 5
EXAMPLE = "tcp://127.0.0.1:8786"
GONE = later("pool.scheduler-gone")

_there = Children()  # those of a worker, one for each of its threads


class DaskCluster(Pool):
    """Raises BadInput where there is no cluster to work with."""

    def __init__(self, address: str) -> None:
        try:
            dask: Any = import_module("distributed")  # others need not have it, nor its types
        except ImportError:
            advice = "pip install 'capgame[dask]'"
            raise BadInput(Problem("--dask", address, say("pool.without-dask"), advice)) from None
        for name in ("distributed", "distributed.client"):  # the client's has a level of its own
            logging.getLogger(name).setLevel(logging.CRITICAL)  # what matters is said below
        try:
            _knock(address)
            self._client = dask.Client(address, timeout=PATIENCE_S, set_as_default=False)
        except (OSError, ValueError, TypeError):
            advice = say("pool.scheduler-advice", example=EXAMPLE)
            raise BadInput(Problem("--dask", address, say("pool.a-scheduler"), advice)) from None
        try:
            self._look_at_scheduler(address)
            self._look_at_workers(address)
            self._executor = self._client.get_executor(pure=False)
        except BaseException as error:
            self.close()
            if isinstance(error, OSError):  # it was there a moment ago
                expected = say("pool.a-lasting-scheduler")
                raise BadInput(Problem("--dask", address, expected, say("pool.look-at-output"))) from None
            raise
        self._jobs = 1
        self._gone = False

    def _look_at_scheduler(self, address: str) -> None:
        """It reads what tasks are made of."""
        try:
            self._client.run_on_scheduler(edition)
        except OSError:
            raise
        except Exception:  # whatever becomes of a function that it cannot read
            advice = say("pool.install-at-scheduler")
            raise BadInput(Problem("--dask", address, say("pool.a-scheduler-with-capgame"), advice)) from None

    def _look_at_workers(self, address: str) -> None:
        found = self._client.run(edition, on_error="return")
        if not found:
            advice = say("pool.worker-advice", address=address)
            raise BadInput(Problem("--dask", address, say("pool.a-cluster-with-workers"), advice))
        for worker, said in found.items():
            if said != edition():
                advice = say("pool.install-at-worker", worker=worker)
                raise BadInput(Problem("--dask", address, say("pool.a-cluster-with-capgame"), advice))

    # Dask has many errors for a scheduler that is gone. None of them is raised where work is handed out: what was done
    # before is still to be taken. Whoever waits for a task learns of it.

    @property
    def jobs(self) -> int:  # type: ignore[override]  # workers come and go
        if not self._gone:
            try:
                self._jobs = max(1, sum(self._client.nthreads().values()))
            except Exception:
                self._gone = True
        return self._jobs

    def submit(self, task: Callable[[], T]) -> Future[T]:
        ours: Future[T] = Future()
        pickled = packed(task)
        try:
            theirs = self._executor.submit(_do_there, edition(), pickled)
        except Exception:
            ours.set_exception(Gone(str(GONE)))
        else:
            theirs.add_done_callback(partial(_pass_on, ours))
        return ours

    def close(self) -> None:
        with suppress(Exception):  # it may be gone, and nobody wants anything from it any more
            self._executor.shutdown(wait=False)
        with suppress(Exception):
            self._client.close()


def _knock(address: str) -> None:
    """Raises ValueError or OSError where nobody listens. Dask would try for long, and complain once more at its end."""
    parts = urlsplit(address if "://" in address else f"tcp://{address}")
    if not parts.hostname or not parts.port:
        raise ValueError(address)
    socket.create_connection((parts.hostname, parts.port), PATIENCE_S).close()


def _do_there(wanted: str, task: bytes) -> bytes:
    """In a thread of a worker."""
    if edition() != wanted:
        raise Gone(say("pool.late-worker"))
    return _there.do(task)


def _pass_on(ours: Future[Any], theirs: Future[bytes]) -> None:
    """Its answer as that of a process here."""
    if not ours.set_running_or_notify_cancel():
        return  # nobody waits for it any more
    try:
        answer = theirs.result()
    except Exception as error:
        ours.set_exception(_in_our_words(error))
        return
    try:
        ours.set_result(read(answer))
    except Exception as error:  # it is raised where somebody waits for it
        ours.set_exception(error)


def _in_our_words(error: Exception) -> Exception:
    if type(error).__name__ == "KilledWorker":  # Dask's word for a task that has cost several workers
        return Lost()
    return Gone(str(GONE)) if isinstance(error, (CancelledError, OSError)) else error
