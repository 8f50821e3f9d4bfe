"""The frame that all pages share (title row and footer), and the terminal size breakpoints."""

from __future__ import annotations

from collections.abc import Callable

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Span
from capgame.render.footer import draw_footer
from capgame.render.state import RenderState
from capgame.render.text import text_width

MIN_WIDTH = 80
MIN_HEIGHT = 24
WIDE_COLUMNS = 100  # screens use their wide layout from this width on
TALL_ROWS = 32  # and their tall layout from this height on


def draw_page(size: tuple[int, int], title: str, state: RenderState, draw: Callable[[Canvas], None]) -> Canvas:
    """Return a screen with a title row, a footer and the body that `draw` paints, or the "too small" notice."""
    canvas = state.canvas(*size)
    if is_too_small(*size):
        draw_too_small_notice(canvas)
        return canvas
    palette = canvas.palette
    canvas.fill(0, 0, canvas.width, 1, palette.panel)
    canvas.put(1, 0, title, palette.text, palette.panel, bold=True)
    draw(canvas)
    draw_footer(canvas, state)
    return canvas


def is_too_small(width: int, height: int) -> bool:
    """Return whether the terminal is below the minimum size for the game."""
    return width < MIN_WIDTH or height < MIN_HEIGHT


def too_small_notice(width: int, height: int) -> list[str]:
    return [
        tr("screens.needs-size", least_width=MIN_WIDTH, least_height=MIN_HEIGHT),
        tr("screens.this-size", width=width, height=height),
        tr("screens.enlarge"),
    ]


def draw_too_small_notice(canvas: Canvas) -> None:
    lines = too_small_notice(canvas.width, canvas.height)
    top = max(0, (canvas.height - len(lines)) // 2)
    for index, line in enumerate(lines):
        x = max(0, (canvas.width - text_width(line)) // 2)
        canvas.put_spans(
            x, top + index, Span(line, canvas.palette.text if index else canvas.palette.unanswered, not index)
        )
