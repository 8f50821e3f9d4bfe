"""Runs `capgame check` on several histories at once, one process per core."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

from capgame.checkers.history.formats.etcd_folder import EtcdReport, operation_files
from capgame.cli import arguments

if TYPE_CHECKING:
    from concurrent.futures import Future

HistoryInput = str | EtcdReport

MIN_PARALLEL_BYTES = 32_000  # bytes in all: less than this is usually checked before the workers have started


def job_count(histories: Sequence[HistoryInput], jobs: str | None) -> int:
    """Return how many worker processes to use; 1 means none. `jobs` is the value of `--jobs`. Raises BadInput."""
    wanted = min(arguments.parse_jobs(jobs), len(histories))
    if wanted == 1:
        return 1
    sizes = [_size_bytes(history) for history in histories]
    if None in sizes:
        return 1
    return wanted if jobs is not None or sum(size or 0 for size in sizes) >= MIN_PARALLEL_BYTES else 1


@contextmanager
def check_in_parallel[T](
    check: Callable[[HistoryInput], T],
    histories: Sequence[HistoryInput],
    jobs: int,
    lost: Callable[[HistoryInput, str], T],
) -> Iterator[Iterator[T]]:
    """Provide each history's result in order, as soon as it is known. `lost` stands in where a worker was killed."""
    if jobs == 1:
        yield map(check, histories)
        return
    # A single history does not pay for these imports.
    from capgame.analyses.reruns.forking import can_fork
    from capgame.runtime.pools.base import WorkerLost
    from capgame.runtime.pools.processes import ProcessPool

    def result(history: HistoryInput, future: Future[T]) -> T:
        try:
            return future.result()
        except WorkerLost as error:
            return lost(history, str(error))

    with ProcessPool(jobs, copies=can_fork()) as pool:
        # All are submitted at once, so that one slow history does not leave the other workers idle.
        yield map(result, histories, [pool.submit(partial(check, history)) for history in histories], strict=True)


def _size_bytes(history: HistoryInput) -> int | None:
    """Return the size in bytes, or None for standard input and pipes, which only this process can read."""
    if history == "-":
        return None
    try:
        if isinstance(history, EtcdReport):
            return sum(path.stat().st_size for path in operation_files(history))
        path = Path(history)
        return path.stat().st_size if path.is_file() or not path.exists() else None
    except OSError:
        return 0  # checking it will report the error
