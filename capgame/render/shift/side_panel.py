"""The side panel: the pager, the workload's state and the knobs.

When a node is focused, its inspector replaces everything but the pager.
"""

from __future__ import annotations

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.map.workload_panel import draw_workload_panel, workload_panel_height
from capgame.render.shift.inspector import INSPECTOR_ROWS, draw_inspector
from capgame.render.state import RenderState
from capgame.render.text import pad, text_width, wrap, wrap_whole_sentences
from capgame.values.units import format_clock
from capgame.views.shift.view import KnobView, PagerKind, PagerLine, ShiftView

_PAGER_GLYPHS = {
    PagerKind.FAULT: "✕",
    PagerKind.LATE: "–",
    PagerKind.WRONG: "≠",
    PagerKind.YOU: "▸",
    PagerKind.INFO: "·",
}
_KNOB_ROWS = 7  # tunable knobs are listed even beyond this
_PAGER_ROWS_MIN = 8
_PAGER_GLYPH_WIDTH = 3  # including a space on each side


def draw_side_panel(canvas: Canvas, view: ShiftView, state: RenderState, x: int = 2) -> None:
    """Draw the panel from the bottom up; the pager gets the remaining rows. `x` is the first column for text."""
    width = canvas.width - x - 1
    if state.focus and any(node.name == state.focus for node in view.nodes):
        bottom = max(0, canvas.height - INSPECTOR_ROWS)
        draw_inspector(canvas, Rect(x, bottom, width, canvas.height - bottom), view, state.focus)
    else:
        bottom = _draw_lower_sections(canvas, x, width, view)
    if bottom >= 2:
        _draw_pager(canvas, x, width, bottom - 1, view.log)


def draw_drawer(canvas: Canvas, view: ShiftView, state: RenderState, *, edge_right: bool) -> None:
    """Draw the panel as an overlay on the map: the inspector, the pager, or everything."""
    canvas.fill(0, 0, canvas.width, canvas.height, canvas.palette.background)
    if state.drawer == "inspect" and state.focus:
        draw_inspector(canvas, Rect(1, 0, canvas.width - 2, canvas.height), view, state.focus)
    elif state.drawer == "pager":
        _draw_pager(canvas, 1, canvas.width - 2, canvas.height, view.log)
    else:
        draw_side_panel(canvas, view, state, 1)
    for y in range(canvas.height):
        canvas.put(canvas.width - 1 if edge_right else 0, y, "▕" if edge_right else "▏", canvas.palette.you)


def _draw_lower_sections(canvas: Canvas, x: int, width: int, view: ShiftView) -> int:
    """Draw the workload and the knobs at the bottom. Return their first row."""
    knobs = _visible_knobs(view.shown_knobs)
    rows = workload_panel_height(view.things) + bool(knobs)
    while len(knobs) > 1 and not knobs[-1].live and canvas.height - rows - len(knobs) < _PAGER_ROWS_MIN:
        knobs = knobs[:-1]
    free_rows = canvas.height - rows - len(knobs) - bool(knobs)
    words = _wrap_knob_words(view, width - 2, free_rows - _PAGER_ROWS_MIN)
    top = max(0, free_rows - sum(map(len, words.values())))
    y = draw_workload_panel(canvas, x, top, width, view.things)
    if knobs:
        hidden = len(view.shown_knobs) - len(knobs)
        title = tr("screens.knobs-of", product=view.product.upper()) if view.product else tr("screens.knobs")
        canvas.heading(x, y + 1, width, title, tr("screens.and-more", count=hidden) if hidden else "")
        _draw_knobs(canvas, x, y + 2, width, knobs, words)
    return top


def _draw_knobs(
    canvas: Canvas, x: int, y: int, width: int, knobs: tuple[KnobView, ...], words: dict[str, list[str]]
) -> None:
    """Draw each knob's name and value, and below them its lines of `words`, which say what it does."""
    name_width = max(16, *(text_width(knob.name) for knob in knobs))
    for knob in knobs:
        fg = canvas.palette.text if knob.live else canvas.palette.muted
        mark = Span("t " if knob.live else "  ", canvas.palette.you, bold=True)
        name = Span(f"{pad(knob.name, name_width)} ", canvas.palette.muted)
        new = Span(" " + tr("screens.new") if knob.new else "", canvas.palette.ok, bold=True)
        canvas.put_spans(x, y, mark, name, Span(knob.value, fg, bold=knob.live), new)
        lines = words.get(knob.name, [])
        for row, line in enumerate(lines, y + 1):
            canvas.put(x + 2, row, line, canvas.palette.text)
        canvas.set_click_target(Rect(x, y, width, 1 + len(lines)), ("knob", knob.name))
        y += 1 + len(lines)


def _wrap_knob_words(view: ShiftView, width: int, max_rows: int) -> dict[str, list[str]]:
    """Return the lines that say what each shown knob does; none unless they all fit."""
    shown = {knob.name for knob in view.shown_knobs}
    lines = {name: wrap(words, width) for name, words in view.knob_words if name in shown}
    return lines if sum(map(len, lines.values())) <= max_rows else {}


def _visible_knobs(knobs: tuple[KnobView, ...]) -> tuple[KnobView, ...]:
    """Return all tunable knobs, and as many others as fit in `_KNOB_ROWS`."""
    last_live = max((index for index, knob in enumerate(knobs, 1) if knob.live), default=0)
    return knobs[: max(last_live, _KNOB_ROWS)]


def _draw_pager(canvas: Canvas, x: int, width: int, rows: int, log: tuple[PagerLine, ...]) -> None:
    """Draw the pager's lines, newest first. Stop at the first one that does not fit, unless it is the newest."""
    palette = canvas.palette
    canvas.heading(x, 0, width, tr("screens.pager"))
    colours = {
        "fault": palette.fault,
        "late": palette.unanswered,
        "wrong": palette.wrong,
        "you": palette.you,
        "info": palette.muted,
    }
    y = 1
    time_width = len(format_clock(log[0].at if log else 0))  # the newest timestamp is the widest
    for line in log:
        limits = max(1, width - time_width - _PAGER_GLYPH_WIDTH), max(1, rows - 1)
        text = wrap_whole_sentences(line.text, *limits) or wrap(line.text, *limits)
        if y + len(text) > rows and y > 1:
            return
        mark = Span(f" {_PAGER_GLYPHS[line.kind]} ", colours.get(line.kind), True)
        canvas.put_spans(x, y, Span(f"{format_clock(line.at):>{time_width}}", palette.muted), mark)
        for row in text:
            canvas.put(
                x + time_width + _PAGER_GLYPH_WIDTH, y, row, palette.muted if line.kind == "info" else palette.text
            )
            y += 1
