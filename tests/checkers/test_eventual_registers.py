"""An eventually consistent register may return any value whose write may have succeeded."""

from __future__ import annotations

from capgame.checkers.registers.eventual import EventualChecker
from tests.checkers.recording import Recording


def test_a_value_is_a_phantom_only_after_all_its_writes_failed():
    shift = Recording(EventualChecker())
    first, second = shift.begin("write", 5), shift.begin("write", 5)
    shift.fail(first)
    shift.did("read", 5)
    assert shift.kinds == []
    shift.fail(second)
    shift.did("read", 5)
    assert shift.kinds == ["phantom-read"]
