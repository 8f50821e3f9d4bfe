"""The share code page: the code's verification status, the run it describes, and a line to copy."""

from __future__ import annotations

from capgame.i18n import tr
from capgame.render.canvas import Canvas
from capgame.render.state import RenderState
from capgame.render.text import hard_wrap, wrap
from capgame.views.share_code import CodeState, CodeView

_MARGIN = 3
_LABEL_WIDTH = 9
LINE_CONTINUATION = "\\"
_STATE_COLOURS = {
    CodeState.VERIFIED: "ok",
    CodeState.REFUSED: "wrong",
    CodeState.SHARED: "you",
    CodeState.PLAYING: "you",
}
_MAX_ROWS = 2_000


def draw_code_page(width: int, view: CodeView, state: RenderState) -> Canvas:
    page = state.canvas(width, _MAX_ROWS)
    y = _draw_status(page, 1, view) + 1
    for message in view.files:
        for line in hard_wrap(message, width - 2 * _MARGIN):  # keeps the spaces in a path
            page.put(_MARGIN, y, line, page.palette.you)
            y += 1
    y += bool(view.files)
    for label, value in view.facts:
        page.put(_MARGIN, y, label, page.palette.muted)
        for line in wrap(value, width - 2 * _MARGIN - _LABEL_WIDTH):
            page.put(_MARGIN + _LABEL_WIDTH, y, line, page.palette.text)
            y += 1
    if view.line:
        y = _draw_shareable_line(page, y + 1, view.line)
    cropped = state.canvas(width, min(y, _MAX_ROWS))
    cropped.paste(0, 0, page)
    return cropped


def _draw_status(page: Canvas, y: int, view: CodeView) -> int:
    """Draw the status tag and its explanation. Return the row below."""
    palette = page.palette
    colour = getattr(palette, _STATE_COLOURS.get(view.state, "muted"))
    x = (
        page.put(_MARGIN, y, " " + tr(f"shared.tag-{view.state.value}") + " ", palette.background, colour, bold=True)
        + 2
    )
    for sentence in view.sentences:
        for line in wrap(sentence, page.width - x - _MARGIN):
            page.put(x, y, line, palette.text)
            y += 1
    return max(y, 2)


def _draw_shareable_line(page: Canvas, y: int, line: str) -> int:
    """Draw `line` with nothing beside it that a mouse selection would pick up. Return the row below.

    Wrapped rows end in a backslash, so a shell joins them again.
    """
    page.heading(1, y, page.width - 2, tr("screens.the-line"))
    max_width = page.width - 2 * _MARGIN - len(LINE_CONTINUATION)
    for part in line.split("\n"):
        *before, end = hard_wrap(part, max_width) or [""]
        for shown in (*(f"{row}{LINE_CONTINUATION}" for row in before), end):
            y += 1
            page.put(_MARGIN, y, shown, page.palette.text)
    return y + 1
