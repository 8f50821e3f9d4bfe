"""What a causal judge does for a read does not grow with the sessions that have nothing to do with it."""

from __future__ import annotations

import sys
from types import FrameType

from capgame.checkers.registers.causal import CausalChecker
from tests.checkers.recording import Recording


def lines_for_a_read(sessions: int) -> int:
    """So many write a key, then one once more, and reads it: how many lines of Python that takes."""
    told = Recording(CausalChecker())
    for process in range(sessions):
        told.did("write", process + 1, process=process)
    told.did("write", sessions + 1, process=0)
    read = told.begin("read", process=0)
    lines = 0

    def count(_frame: FrameType, event: str, _: object) -> object:
        nonlocal lines
        lines += event == "line"
        return count

    before = sys.gettrace()
    sys.settrace(count)
    try:
        told.end(read, sessions + 1)
    finally:
        sys.settrace(before)
    assert told.charges == []
    return lines


def test_a_read_looks_at_what_appeared_since() -> None:
    """Not at the last write of everybody who ever wrote the key."""
    assert lines_for_a_read(200) == lines_for_a_read(10)
