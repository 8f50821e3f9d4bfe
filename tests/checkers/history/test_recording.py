"""The append-only history of a run."""

from __future__ import annotations

import pytest

from capgame.checkers.history.events import CompletionEvent, History, InvocationEvent, NoteEvent, event_value
from capgame.checkers.history.operation import Completion, Operation


def operation(number, f="read", value=None):
    return Operation(id=number, process=number, group="eu", f=f, key="k3", value=value, at=number * 10, called=-1)


def test_events_are_indexed_in_order_of_occurrence():
    history, one, two = History(), operation(0), operation(1, "write", 7)
    history.invoke(one)
    history.invoke(two)
    history.note("nemesis", 15, "cut n3 | n1 n2")
    history.complete(two, Completion.OK, 20, node="n1")
    history.complete(one, Completion.OK, 20, value=7, node="n2")
    assert list(history) == [
        InvocationEvent(0, 0, one),
        InvocationEvent(1, 10, two),
        NoteEvent(2, 15, "nemesis", "cut n3 | n1 n2"),
        CompletionEvent(3, 20, two),
        CompletionEvent(4, 20, one),
    ]
    assert (one.called, one.returned, two.called, two.returned) == (0, 4, 1, 3)
    assert history.operations == [one, two]


def test_a_completion_records_outcome_time_value_and_node():
    history, read = History(), operation(0)
    history.invoke(read)
    history.complete(read, Completion.OK, 20, value=7, node="n2")
    assert (read.completion, read.ended, read.value, read.node) == (Completion.OK, 20, 7, "n2")


def test_a_failed_write_keeps_its_value_and_reason():
    history, write = History(), operation(0, "write", 7)
    history.invoke(write)
    history.complete(write, Completion.FAIL, 20, node="n2", why="not the leader")
    assert (write.value, write.why) == (7, "not the leader")


def test_a_read_invocation_has_no_value():
    history, read = History(), operation(0)
    history.invoke(read)
    history.complete(read, Completion.OK, 20, value=0)
    assert [event_value(event) for event in history] == [None, 0]


def test_completing_an_operation_twice_raises():
    history, read = History(), operation(0)
    history.invoke(read)
    history.complete(read, Completion.INFO, 20)
    with pytest.raises(AssertionError, match="operation 0 completed twice"):
        history.complete(read, Completion.OK, 21, value=0)


def test_an_open_operation_stays_open():
    history, read = History(), operation(0)
    history.invoke(read)
    assert list(history) == [InvocationEvent(0, 0, read)]
    assert read.returned is None


def test_events_can_be_iterated_from_an_index():
    history = History()
    for at in range(3):
        history.note("move", at, "route eu n1")
    assert [event.index for event in history.events(1)] == [1, 2]
    assert len(history) == 3
