"""Which waiting tasks a signal wakes, in which order, and at what cost."""

from __future__ import annotations

from capgame.sim.timeline import EventOwner, Task
from capgame.sim.waiting import WaitQueue, Watermark


def task(number):
    return Task(number, EventOwner("n1"), None, None, ())


def woken(room):
    return [waiter.task.number for waiter in room.ready()]


def test_waiters_wake_in_arrival_order():
    """Regardless of their thresholds and of the kind of wait."""
    room, commit = WaitQueue(), Watermark(lambda: 5)
    room.enter(task(1), None, ((commit, 5),))
    room.enter(task(2), lambda: True)
    room.enter(task(3), None, ((commit, 3),))
    room.enter(task(4), None, ((commit, 6),))
    assert woken(room) == [1, 2, 3]
    assert woken(room) == []


def test_waiter_with_several_goals_wakes_once_when_any_is_reached():
    level = {"heard": 0, "now": 0}
    room, heard, now = WaitQueue(), Watermark(lambda: level["heard"]), Watermark(lambda: level["now"])
    room.enter(task(1), None, ((heard, 1), (now, 10)))
    assert woken(room) == []
    level["now"] = 10
    assert woken(room) == [1]
    level["heard"] = 1
    assert woken(room) == []


def test_cancelled_waiter_is_dropped_without_evaluating_its_condition():
    """The condition of a deposed leader's task may no longer make sense."""
    room, commit, asked = WaitQueue(), Watermark(lambda: 1), []
    for waiting in (task(1), task(2)):
        room.enter(waiting, lambda: asked.append(1) or False)
        room.enter(waiting, None, ((commit, 9),))
        waiting.cancelling = True
    room.ready()
    assert not asked
    assert not commit.waiters
    assert woken(room) == []


def test_a_signal_reads_a_watermark_once_however_many_wait_for_it():
    """Otherwise every commit would evaluate a condition for each pending write."""
    reads = []
    room, commit = WaitQueue(), Watermark(lambda: reads.append(1) or len(reads))
    for index in range(1, 1_001):
        room.enter(task(index), None, ((commit, index),))
    assert [woken(room) for _ in range(3)] == [[1], [2], [3]]
    assert len(reads) == 3
