"""Process pools return results in order, even if workers are lost."""

from __future__ import annotations

import argparse
import gc
import os
import sys
import warnings
from functools import partial
from pathlib import Path

import pytest

from capgame.cli.app import run
from capgame.cli.run_options import make_pool
from capgame.runtime.pools.base import InlinePool, Pool, WorkerLost, submit_in_order
from capgame.runtime.pools.processes import ProcessPool
from tests.support.quotes import quote

ONCE = """
import os, pathlib
if not pathlib.Path({file!r}).exists():
    pathlib.Path({file!r}).touch()
    os._exit(1)
"""


@pytest.mark.parametrize("pool", [InlinePool(), ProcessPool(2)], ids=["here", "two"])
def test_pool_returns_results_in_submission_order(pool: Pool) -> None:
    """Also for an endless iterator. An exception is raised by its own result, and other tasks continue."""
    with pool:
        found = submit_in_order(pool, (partial(pow, number, 2) for number in iter(int, 1)))
        assert [next(found).result() for _ in range(3)] == [0, 0, 0]
        assert [one.result() for one in submit_in_order(pool, [partial(pow, 2, n) for n in range(20)])] == [
            2**n for n in range(20)
        ]
        wrong, right = submit_in_order(pool, [partial(int, "seven"), partial(int, "7")])
        assert right.result() == 7
        with pytest.raises(ValueError, match="invalid literal"):
            wrong.result()


@pytest.mark.slow
def test_task_of_a_lost_worker_is_retried(tmp_path: Path) -> None:
    """Only a task that kills every worker raises `WorkerLost`."""
    once = ONCE.format(file=str(tmp_path / "was here"))
    with ProcessPool(1) as pool:
        asked = [pool.submit(task) for task in (partial(exec, once), partial(os._exit, 1), partial(int, "7"))]
        assert asked[0].result() is None
        with pytest.raises(WorkerLost, match=quote("pool.killed").pattern):
            asked[1].result()
        assert asked[2].result() == 7


def test_missing_dask_error_names_the_extra(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setitem(sys.modules, "distributed", None)
    assert run(["sweep", "first-cut", "--seeds", "1", "--dask", "tcp://127.0.0.1:1"]) == 2
    assert "capgame[dask]" in capsys.readouterr().err


def test_pool_has_no_more_processes_than_runs() -> None:
    """A single run stays in this process."""
    asked = argparse.Namespace(dask=None, jobs="8")
    assert [make_pool(asked, max_jobs=most).jobs for most in (1, 3)] == [0, 3]


@pytest.mark.slow
def test_a_closed_pool_leaves_no_pipe_open():
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always", ResourceWarning)
        with ProcessPool(1) as pool:
            assert pool.submit(partial(abs, -3)).result() == 3
        del pool
        gc.collect()
    assert [str(warning.message) for warning in caught] == []
