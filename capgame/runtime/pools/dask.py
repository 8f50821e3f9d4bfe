"""A Dask cluster as a pool.

Its scheduler and workers must run identical capgame code. Dask runs tasks in threads, so each thread passes its tasks
to a process of its own. A command that runs the user's code gets new processes, which have imported none of it.
"""

from __future__ import annotations

import logging
import pickle
import socket
import sys
from collections.abc import Callable, Sequence
from concurrent.futures import CancelledError, Future
from contextlib import suppress
from functools import partial
from importlib import import_module
from typing import Any
from urllib.parse import urlsplit

from capgame.errors import BadInput, Problem
from capgame.i18n import tr, tr_lazy
from capgame.runtime.cache import code_digest
from capgame.runtime.pools.base import Pool, PoolUnavailable, WorkerLost, pack_task, unpack_result
from capgame.runtime.pools.processes import WorkerGroup
from capgame.runtime.pools.user_modules import collect_user_modules, run_with_modules
from capgame.runtime.user_files import LOADED_FILES

_CONNECT_TIMEOUT_S = 5
EXAMPLE_ADDRESS = "tcp://127.0.0.1:8786"
_SCHEDULER_GONE = tr_lazy("pool.scheduler-gone")

_dask_workers = WorkerGroup()  # on a Dask worker: one process per thread


class DaskPool(Pool):
    """Raises BadInput if there is no usable cluster at the address. `scripts` is user code that the tasks carry."""

    def __init__(self, address: str, scripts: Sequence[bytes] = ()) -> None:
        scripts = [*scripts, *(file.source for file in LOADED_FILES.values())]
        self._modules = collect_user_modules(scripts) if scripts else []
        try:
            dask: Any = import_module("distributed")  # optional, and so are its type stubs
        except ImportError:
            advice = tr("errors.install-extra", extra="dask", folder=sys.prefix)
            raise BadInput(Problem("--dask", address, tr("pool.without-dask"), advice)) from None
        for name in ("distributed", "distributed.client"):  # the client's logger has its own level
            logging.getLogger(name).setLevel(logging.CRITICAL)  # we report the errors that matter
        try:
            _check_listening(address)
            self._client = dask.Client(address, timeout=_CONNECT_TIMEOUT_S, set_as_default=False)
        except OSError, ValueError, TypeError:
            advice = tr("pool.scheduler-advice", example=EXAMPLE_ADDRESS)
            raise BadInput(Problem("--dask", address, tr("pool.a-scheduler"), advice)) from None
        try:
            self._check_scheduler(address)
            self._check_workers(address)
            self._executor = self._client.get_executor(pure=False)
        except BaseException as error:
            self.close()
            if isinstance(error, OSError):  # the scheduler vanished after we connected
                expected = tr("pool.a-lasting-scheduler")
                raise BadInput(Problem("--dask", address, expected, tr("pool.look-at-output"))) from None
            raise
        self._run = partial(_run_on_dask_worker, owner=self._client.id if scripts else "")
        self._jobs = 1
        self._scheduler_lost = False

    def _check_scheduler(self, address: str) -> None:
        """Check that the scheduler has capgame, which it needs to unpickle tasks."""
        try:
            self._client.run_on_scheduler(code_digest)
        except OSError:
            raise
        except Exception:  # failing to unpickle a function can raise anything
            advice = tr("pool.install-at-scheduler")
            raise BadInput(Problem("--dask", address, tr("pool.a-scheduler-with-capgame"), advice)) from None

    def _check_workers(self, address: str) -> None:
        digests = self._client.run(code_digest, on_error="return")
        if not digests:
            advice = tr("pool.worker-advice", address=address)
            raise BadInput(Problem("--dask", address, tr("pool.a-cluster-with-workers"), advice))
        for worker, digest in digests.items():
            if digest != code_digest():
                advice = tr("pool.install-at-worker", worker=worker)
                raise BadInput(Problem("--dask", address, tr("pool.a-cluster-with-capgame"), advice))

    # Dask raises many kinds of error when the scheduler is lost. Submitting raises none of them, so that the caller can
    # still collect earlier results; waiting for the task does.

    @property
    def jobs(self) -> int:  # type: ignore[override]  # workers come and go
        if not self._scheduler_lost:
            try:
                self._jobs = max(1, sum(self._client.nthreads().values()))
            except Exception:
                self._scheduler_lost = True
        return self._jobs

    def submit[T](self, task: Callable[[], T]) -> Future[T]:
        future: Future[T] = Future()
        pickled = pickle.dumps(partial(run_with_modules, self._modules, pack_task(task)))
        try:
            dask_future = self._executor.submit(self._run, code_digest(), pickled)
        except Exception:
            future.set_exception(PoolUnavailable(str(_SCHEDULER_GONE)))
        else:
            dask_future.add_done_callback(partial(_forward_result, future))
        return future

    def close(self) -> None:
        with suppress(Exception):  # the scheduler may already be lost
            self._executor.shutdown(wait=False)
        with suppress(Exception):
            self._client.close()


def _check_listening(address: str) -> None:
    """Raise ValueError or OSError if nothing listens there. Dask would retry for long, and complain again at exit."""
    parts = urlsplit(address if "://" in address else f"tcp://{address}")
    if not parts.hostname or not parts.port:
        raise ValueError(address)
    socket.create_connection((parts.hostname, parts.port), _CONNECT_TIMEOUT_S).close()


def _run_on_dask_worker(expected_digest: str, task: bytes, owner: str = "") -> bytes:
    if code_digest() != expected_digest:
        raise PoolUnavailable(tr("pool.late-worker"))
    return _dask_workers.run(task, owner)


def _forward_result(future: Future[Any], dask_future: Future[bytes]) -> None:
    """Unpack a Dask result into our future, as the local pool does."""
    if not future.set_running_or_notify_cancel():
        return  # cancelled
    try:
        outcome = dask_future.result()
    except Exception as error:
        future.set_exception(_translate_error(error))
        return
    try:
        future.set_result(unpack_result(outcome))
    except Exception as error:
        future.set_exception(error)


def _translate_error(error: Exception) -> Exception:
    if type(error).__name__ == "KilledWorker":  # the task has killed several workers
        return WorkerLost()
    return PoolUnavailable(str(_SCHEDULER_GONE)) if isinstance(error, (CancelledError, OSError)) else error
