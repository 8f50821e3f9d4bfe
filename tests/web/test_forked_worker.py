"""Jobs for a process that is there."""

from __future__ import annotations

from functools import partial
from multiprocessing import Pipe
from threading import Thread

import pytest
from quotes import refusal

from capgame.pool import Lost, answer, read
from capgame.values.units import canonical
from capgame.web.visitor import ForkedWorker, work
from capgame.words import speaking, spoken


def test_a_worker_answers_until_it_is_gone() -> None:
    """With what the job gives, or with what it raises."""
    ours, theirs = Pipe()
    working = Thread(target=work, args=(theirs,))
    working.start()
    worker = ForkedWorker(ours)
    assert worker.submit(partial(canonical, "kiwi")).result() == "K1W1"
    with refusal("values.seed-letter"):
        worker.submit(partial(canonical, "?")).result()
    ours.close()
    with pytest.raises(Lost):
        worker.submit(partial(canonical, "kiwi")).result()
    working.join()


def test_a_task_takes_its_language_along() -> None:
    """The worker was forked before the visitor chose one."""
    ours, theirs = Pipe()
    with speaking("zh_CN"):
        asked = ForkedWorker(ours).submit(spoken)
    with speaking("en"):
        answered = answer(theirs.recv_bytes())
    theirs.send_bytes(answered)
    assert read(answered) == asked.result() == "zh_CN"
