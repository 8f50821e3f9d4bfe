"""Submitting tasks to a forked worker."""

from __future__ import annotations

from functools import partial
from multiprocessing import Pipe
from threading import Thread

import pytest

from capgame.i18n import current_language, using_language
from capgame.runtime.pools.base import WorkerLost, run_packed_task, unpack_result
from capgame.values.seed import canonical_seed
from capgame.web.server.game_process import ForkedWorker, serve_tasks
from tests.support.quotes import refusal


def test_worker_returns_results_and_errors_until_its_pipe_closes() -> None:
    ours, theirs = Pipe()
    working = Thread(target=serve_tasks, args=(theirs,))
    working.start()
    worker = ForkedWorker(ours)
    assert worker.submit(partial(canonical_seed, "kiwi")).result() == "K1W1"
    with refusal("values.seed-letter"):
        worker.submit(partial(canonical_seed, "?")).result()
    ours.close()
    with pytest.raises(WorkerLost):
        worker.submit(partial(canonical_seed, "kiwi")).result()
    working.join()


def test_task_runs_in_the_language_of_its_submitter() -> None:
    """The worker was forked before the visitor chose one."""
    ours, theirs = Pipe()
    with using_language("zh_CN"):
        asked = ForkedWorker(ours).submit(current_language)
    with using_language("en"):
        answered = run_packed_task(theirs.recv_bytes())
    theirs.send_bytes(answered)
    assert unpack_result(answered) == asked.result() == "zh_CN"
