"""A move that is put together by keys."""

from __future__ import annotations

from capgame.moves import Board
from capgame.tui.picking import begin
from capgame.tui.shift_picture import _picking_keys, picked
from capgame.words import say

BOARD = Board(("route",), groups=("north", "south"), nodes=("n1", "n2"))


def test_one_step_back_takes_one_word() -> None:
    """`route south n1` becomes `route south`, whatever stands first in the list; the next step leaves the move."""
    chosen = begin("route", BOARD, {}).choose("south")
    assert (chosen.args, chosen.guess) == (("south",), "n1")
    before = chosen.back()
    assert before is not None
    assert (before.args, before.guess) == ((), "south")
    assert before.back() is None


def test_half_a_move_is_not_shown_as_a_whole_one():
    half = begin("route", BOARD, {})
    assert [picked(each).ghost for each in (half, half.choose("south"))] == ["north …", "n1"]
    assert _picking_keys(half)[0] == ("↵", say("keys.choose"))
