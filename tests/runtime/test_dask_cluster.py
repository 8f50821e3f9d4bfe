"""How the Dask pool handles results and failures. Dask itself is mocked."""

from __future__ import annotations

import csv
import json
import pickle
import socket
import sys
from collections.abc import Callable, Iterator
from concurrent.futures import Future
from functools import partial
from pathlib import Path
from typing import Any
from unittest import mock

import pytest

from capgame.cli.app import run
from capgame.cli.arguments import EXIT_INTERRUPTED
from capgame.cli.commands import lint, soak, sweep
from capgame.errors import BadInput
from capgame.i18n import tr
from capgame.runtime.cache import code_digest
from capgame.runtime.pools.base import InlinePool, Pool, PoolUnavailable, WorkerLost, submit_in_order
from capgame.runtime.pools.dask import DaskPool, _forward_result, _run_on_dask_worker
from tests.support.quotes import QuotableText, quote

SMALL = str(Path(__file__).parents[1] / "authoring" / "lint" / "small.yaml")


class KilledWorker(Exception):
    """Has the name of Dask's exception."""


def answered(theirs: Future[bytes]) -> Future[Any]:
    ours: Future[Any] = Future()
    theirs.add_done_callback(partial(_forward_result, ours))
    return ours


def test_dask_results_and_errors_are_forwarded() -> None:
    good, bad, killed, over, cut = (Future[bytes]() for _ in range(5))
    found = [answered(one) for one in (good, bad, killed, over, cut)]
    good.set_result(pickle.dumps((True, 7)))
    bad.set_result(pickle.dumps((False, ValueError("seven"))))
    killed.set_exception(KilledWorker())
    over.cancel()
    cut.set_exception(ConnectionResetError())
    assert found[0].result() == 7
    assert [type(one.exception()) for one in found[1:]] == [ValueError, WorkerLost, PoolUnavailable, PoolUnavailable]


@pytest.mark.parametrize(
    ("editions", "complaint"),
    [
        ({}, quote("pool.a-cluster-with-workers").pattern),
        (
            {"w1": code_digest(), "w2": "another"},
            (quote("pool.a-cluster-with-capgame") + " — " + quote("pool.install-at-worker", worker="w2")).pattern,
        ),
    ],
    ids=["no worker", "another capgame"],
)
def test_cluster_without_matching_workers_is_rejected(
    editions: dict[str, str], complaint: str, monkeypatch: pytest.MonkeyPatch
) -> None:  # fmt: skip
    dask = mock.MagicMock()
    dask.Client().run.return_value = editions
    monkeypatch.setitem(sys.modules, "distributed", dask)
    with socket.create_server(("127.0.0.1", 0)) as scheduler, pytest.raises(BadInput, match=complaint):
        DaskPool(f"tcp://127.0.0.1:{scheduler.getsockname()[1]}")
    dask.Client().close.assert_called_once()


@pytest.fixture
def dask(monkeypatch: pytest.MonkeyPatch) -> Iterator[mock.MagicMock]:
    """A mock client with one two-thread worker, which runs tasks immediately."""
    module = mock.MagicMock()
    monkeypatch.setitem(sys.modules, "distributed", module)
    client = module.Client()
    client.run.return_value = {"w1": code_digest()}
    client.nthreads.return_value = {"w1": 2}
    client.get_executor().submit.side_effect = done_at_once
    yield client
    client.close.assert_called_once()


def done_at_once(_: object, wanted: str, task: bytes) -> Future[bytes]:
    assert wanted == code_digest()
    done: Future[bytes] = Future()
    done.set_result(pickle.dumps((True, pickle.loads(task)())))
    return done


def connected() -> DaskPool:
    with socket.create_server(("127.0.0.1", 0)) as scheduler:
        return DaskPool(f"tcp://127.0.0.1:{scheduler.getsockname()[1]}")


@pytest.mark.parametrize(
    ("error", "complaint"),
    [
        (
            ModuleNotFoundError("capgame"),
            (
                quote("errors.is-not", expected=quote("pool.a-scheduler-with-capgame"))
                + " — "
                + quote("pool.install-at-scheduler")
            ).pattern,
        ),
        (ConnectionResetError(), quote("errors.is-not", expected=quote("pool.a-lasting-scheduler")).pattern),
    ],
)
def test_unusable_scheduler_is_rejected(dask: mock.MagicMock, error: Exception, complaint: str) -> None:
    dask.run_on_scheduler.side_effect = error
    with pytest.raises(BadInput, match=complaint):
        connected()


class ClosedClientError(Exception):
    """Has the name of Dask's exception, which is not an `OSError`."""


@pytest.mark.parametrize("error", [ConnectionResetError, ClosedClientError])
@pytest.mark.parametrize("part", ["nthreads", "submit"])
def test_losing_the_scheduler_keeps_finished_results(dask: mock.MagicMock, part: str, error: type[Exception]) -> None:
    """Closing the pool raises nothing more."""
    executor = dask.get_executor()
    if part == "nthreads":
        dask.nthreads.side_effect = [{"w1": 2}, {"w1": 2}, error]
    executor.submit.side_effect = [done_at_once(None, code_digest(), pickle.dumps(str)) for _ in range(3)] + [
        error
    ] * 99
    executor.shutdown.side_effect = dask.close.side_effect = error
    done = []

    def take_all(pool: Pool) -> None:
        for one in submit_in_order(pool, [str] * 20):
            done.append(one.result())

    with connected() as pool, pytest.raises(PoolUnavailable, match=quote("pool.scheduler-gone").pattern):
        take_all(pool)
    assert done == [""] * 3


def test_worker_with_a_different_version_refuses_tasks() -> None:
    """It may have joined after the cluster was checked."""
    with pytest.raises(PoolUnavailable, match=quote("pool.late-worker").pattern):
        _run_on_dask_worker("another", b"")


class Dwindling(InlinePool):
    """A pool that becomes unavailable after its first task."""

    asked = 0

    def submit(self, task: Callable[[], Any]) -> Future[Any]:
        self.asked += 1
        return super().submit(task if self.asked == 1 else _gone)


def _gone() -> None:
    raise PoolUnavailable(tr("pool.scheduler-gone"))


def test_soak_reports_finished_runs_after_losing_the_cluster(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(soak, "make_pool", lambda *_, **__: Dwindling())
    asked = ["soak", "--strategy", "raft", "--runs", "5", "--out", str(tmp_path), "--json"]
    assert run(asked) == EXIT_INTERRUPTED
    output = capsys.readouterr()
    assert json.loads(output.out)["runs"] == 1
    assert output.err == tr("cli.soak-gone", gone=tr("pool.scheduler-gone"), count=1) + "\n"


@pytest.mark.slow
def test_lint_reports_finished_levels_after_losing_the_cluster(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(lint, "make_pool", lambda *_, **__: Dwindling())
    unreadable = tmp_path / "unreadable.yaml"
    unreadable.write_text("id: 7")
    assert run(["lint", str(unreadable), SMALL, "--no-cache", "--json"]) == EXIT_INTERRUPTED
    output = capsys.readouterr()
    assert [level["path"] for level in json.loads(output.out)["levels"]] == [str(unreadable)]
    assert output.err == tr("pool.scheduler-gone") + "\n" + tr("cli.lint-interrupted", done=1, count=2) + "\n"


def test_sweep_saves_finished_runs_after_losing_the_cluster(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(sweep, "make_pool", lambda *_, **__: Dwindling())
    table = tmp_path / "o.csv"
    assert run(["sweep", SMALL, "--strategies", "raft", "--seeds", "3", "--out", str(table)]) == EXIT_INTERRUPTED
    with table.open(encoding="utf-8", newline="") as file:
        assert len(list(csv.DictReader(file))) == 1
    assert QuotableText(capsys.readouterr().err).startswith(
        quote("pool.scheduler-gone") + " " + quote("cli.sweep-interrupted-in", done=1, count=3)
    )
