"""Pasting a chat that contains several codes."""

from __future__ import annotations

from capgame.game.runs import ScoredRun
from capgame.records.share_code import encode_run
from capgame.views.playback.pasted_code import verify_pasted_code
from capgame.views.share_code import CodeState
from tests.support.players import FIRST_CUT, idle_result


def test_only_the_first_pasted_code_is_verified() -> None:
    code = encode_run(ScoredRun(FIRST_CUT, idle_result()))
    assert verify_pasted_code(f"Ann: {code}\nBen: cap1:BBBB").state is CodeState.VERIFIED
    assert verify_pasted_code(f"Ann: cap1:AAAA\nBen: {code}").state is CodeState.NONE
