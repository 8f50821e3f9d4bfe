"""The page of a code: everything on it can be reached at any size, in any ink."""

from __future__ import annotations

import pytest
from quotes import Heard, quote

from capgame.draw.canvas import Canvas, Ink
from capgame.draw.look import Look
from capgame.draw.page import code_page, draw_long_page, rows_above
from capgame.telling.shared_code import CodeState, CodeView, verdict
from capgame.words import say

LINE = "cap1:" + "0123456789ABCDEF" * 150 + " ★★☆ 750 night KIWI"
FACTS = (("level", "The First Cut (first-cut)"), ("moves", "16s route eu n1 · 20s route eu home · and 12 more"))


def page(standing: CodeState = CodeState.SHARED, line: str = LINE) -> CodeView:
    return CodeView("Share this run", standing, ("Sent to the clipboard.", "And more."), FACTS, line)


def screen(size: tuple[int, int], view: CodeView, look: Look, top: int = 0) -> Canvas:
    return draw_long_page(size, view.title, code_page(size[0], view, look), look, top)


@pytest.mark.parametrize("size", [(80, 24), (120, 40), (200, 60)])
def test_a_long_line_can_be_scrolled_through(size: tuple[int, int]) -> None:
    """Put together, the rows are the line."""
    look, seen = Look(), dict[int, str]()
    for top in range(rows_above(size, code_page(size[0], page(), look)) + 1):
        rows = screen(size, page(), look, top).text().splitlines()[1:-1]
        seen.update({top + place: row for place, row in enumerate(rows) if row.strip()})
    begins = next(place for place, row in seen.items() if quote("screens.the-line") in Heard(row))
    rest = [row.strip(" ") for place, row in sorted(seen.items()) if place > begins]
    assert "".join(rest).replace("\\", "").replace(" ", "") == LINE.replace(" ", "")


def test_a_short_one_needs_no_scrolling() -> None:
    assert rows_above((80, 24), code_page(80, page(line="cap1:00"), Look())) == 0


@pytest.mark.parametrize("ink", list(Ink))
@pytest.mark.parametrize("standing", list(CodeState))
def test_every_standing_is_said_in_every_ink(ink: Ink, standing: CodeState) -> None:
    """In words, not in colour alone; ascii ink is ascii."""
    text = screen((80, 24), page(standing), Look(ink=ink)).text()
    assert f" {say(f'shared.tag-{standing.value}')} " in text
    assert "Sent to the clipboard." in text
    assert ink is not Ink.ASCII or text.isascii()


def test_too_small_says_so() -> None:
    assert "80x24" in screen((79, 24), page(), Look()).text()


def test_what_a_stranger_made_reaches_no_terminal() -> None:
    """A level that came with a code may be called anything."""
    view = verdict(1, None, "  level: the replay claims \x1b[31mred, the run has it not")
    text = screen((80, 24), view, Look()).text()
    assert "\x1b" not in text
    assert view.sentences == ("level: the replay claims \x1b[31mred, the run has it not",)
