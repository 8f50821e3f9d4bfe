"""Building a move key by key."""

from __future__ import annotations

from capgame.i18n import tr
from capgame.sim.moves import LegalMoves
from capgame.tui.shift.footer_keys import picking_keys
from capgame.tui.shift.move_draft import begin_draft
from capgame.tui.shift.picture import draft_command_row

BOARD = LegalMoves(("route",), groups=("north", "south"), nodes=("n1", "n2"))


def test_back_removes_one_argument() -> None:
    """`route south n1` becomes `route south`, with that choice selected; going back again cancels the move."""
    chosen = begin_draft("route", BOARD, {}).choose("south")
    assert (chosen.args, chosen.marked_candidate) == (("south",), "")
    before = chosen.back()
    assert before is not None
    assert (before.args, before.marked_candidate) == ((), "south")
    assert before.back() is None


def test_incomplete_move_is_shown_with_an_ellipsis():
    half = begin_draft("route", BOARD, {})
    assert [draft_command_row(each, 0.5).completion for each in (half, half.choose("south"))] == ["…", "…"]
    assert draft_command_row(half.move_mark(1), 0.5).completion == "north …"
    assert picking_keys(half)[0] == ("↵", tr("keys.choose"))
