"""Textual's own widgets in a mode without colours."""

from rich.segment import Segment
from rich.style import Style
from textual.color import Color

from capgame.tui.widgets.appearance import MONOCHROME_FILTER

PAPER, INK, BLUE = "#f6f4ef", "#171c23", "#a5b1c8"


def test_monochrome_filter_turns_colours_into_reverse_and_dim() -> None:
    """A light theme's widget would otherwise be a light patch on a dark terminal."""
    styles = [
        Style(color=INK, bgcolor=PAPER, bold=True),
        Style(color=INK, bgcolor=BLUE),  # the row of a list that would be taken
        Style(color=PAPER, bgcolor=INK),  # the cursor
        Style(color=INK, bgcolor=PAPER, reverse=True),
        Style(color="#9ea0a1", bgcolor=PAPER),  # how a word that is typed may end
    ]
    shown = MONOCHROME_FILTER.apply([Segment("x", style) for style in styles], Color.parse(PAPER))
    assert [(s.style.color, s.style.bgcolor) for s in shown] == [(None, None)] * 5
    assert [bool(s.style.reverse) for s in shown] == [False, True, True, True, False]
    assert [bool(s.style.dim) for s in shown] == [False, False, False, False, True]
    assert shown[0].style.bold
