"""A chat that is pasted whole, with the runs of several people in it."""

from __future__ import annotations

from players import FIRST_CUT, left_alone

from capgame.records.code import encode
from capgame.telling.shared_code import CodeState, judged


def test_the_first_code_is_judged_alone() -> None:
    """The page is of one run."""
    code = encode(left_alone(), FIRST_CUT)
    assert judged(f"Ann: {code}\nBen: cap1:BBBB").standing is CodeState.VERIFIED
    assert judged(f"Ann: cap1:AAAA\nBen: {code}").standing is CodeState.NONE
