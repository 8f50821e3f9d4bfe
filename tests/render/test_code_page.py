"""The share code page can be read completely at any size and in any mode."""

from __future__ import annotations

import pytest
from quotes import QuotableText, quote

from capgame.i18n import tr
from capgame.render.canvas import Canvas
from capgame.render.glyphs import RenderMode
from capgame.render.pages.share_code import draw_code_page
from capgame.render.state import RenderState
from capgame.views.share_code import CodeState, CodeView, code_verdict_view

LINE = "cap1:" + "0123456789ABCDEF" * 150 + " ★★☆ 750 night KIWI"
FACTS = (("level", "The First Cut (first-cut)"), ("moves", "16s route eu n1 · 20s route eu home · and 12 more"))


def page(standing: CodeState = CodeState.SHARED, line: str = LINE) -> CodeView:
    return CodeView("Share this run", standing, ("Sent to the clipboard.", "And more."), FACTS, line)


def screen(size: tuple[int, int], view: CodeView, look: RenderState) -> Canvas:
    return draw_code_page(size[0], view, look)


@pytest.mark.parametrize("size", [(80, 24), (120, 40), (200, 60)])
def test_long_code_is_shown_in_full(size: tuple[int, int]) -> None:
    rows = screen(size, page(), RenderState()).text().splitlines()
    heading = next(index for index, row in enumerate(rows) if quote("screens.the-line") in QuotableText(row))
    rest = rows[heading + 1 :]
    assert "".join(rest).replace("\\", "").replace(" ", "") == LINE.replace(" ", "")


def test_short_code_needs_no_scrolling() -> None:
    assert draw_code_page(80, page(line="cap1:00"), RenderState()).height <= 22


@pytest.mark.parametrize("ink", list(RenderMode))
@pytest.mark.parametrize("standing", list(CodeState))
def test_every_code_state_is_shown_as_text_in_every_mode(ink: RenderMode, standing: CodeState) -> None:
    text = screen((80, 24), page(standing), RenderState(mode=ink)).text()
    assert f" {tr(f'shared.tag-{standing.value}')} " in text
    assert "Sent to the clipboard." in text
    assert ink is not RenderMode.ASCII or text.isascii()


def test_escapes_in_a_verdict_are_not_drawn() -> None:
    """A level that comes with a code is untrusted."""
    view = code_verdict_view(1, None, "  level: the replay claims \x1b[31mred, the run has it not")
    text = screen((80, 24), view, RenderState()).text()
    assert "\x1b" not in text
    assert view.sentences == ("level: the replay claims \x1b[31mred, the run has it not",)
