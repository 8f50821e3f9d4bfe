"""The cost of a causal check of one read does not grow with the number of unrelated sessions."""

from __future__ import annotations

import sys
from types import FrameType

from capgame.checkers.registers.causal import CausalChecker
from tests.checkers.recording import Recording


def lines_for_a_read(sessions: int) -> int:
    """Return how many lines of Python it takes to check one read of a key that `sessions` sessions have written."""
    recording = Recording(CausalChecker())
    for process in range(sessions):
        recording.did("write", process + 1, process=process)
    recording.did("write", sessions + 1, process=0)
    read = recording.begin("read", process=0)
    lines = 0

    def count(_frame: FrameType, event: str, _: object) -> object:
        nonlocal lines
        lines += event == "line"
        return count

    before = sys.gettrace()
    sys.settrace(count)
    try:
        recording.end(read, sessions + 1)
    finally:
        sys.settrace(before)
    assert recording.charges == []
    return lines


def test_cost_of_a_read_is_independent_of_the_number_of_earlier_writers() -> None:
    assert lines_for_a_read(200) == lines_for_a_read(10)
