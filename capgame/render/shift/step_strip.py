"""An experiment's steps from left to right. A request has its answer below it or, in a single row, beside it."""

from __future__ import annotations

from collections.abc import Mapping

from capgame.render.canvas import Canvas, Span, spans_width
from capgame.render.state import RenderState
from capgame.render.text import clip, text_width, wrap_document
from capgame.strategies.knob import FailureMode
from capgame.views.requests import StripCell, StripView
from capgame.views.shift.view import ShiftView

STEP_TARGET = "step"
TEXT_WIDTH_MAX, UNWRAPPED_WIDTH = 32, 10
GAP, COUNT_WIDTH = 3, 4
STRIP_ROWS = 2


def draw_step_strip(canvas: Canvas, view: ShiftView, state: RenderState) -> None:  # noqa: ARG001 (common signature)
    """Draw the steps that fit around the current one, and at each end the count of those that don't."""
    if view.requests is None or (strip := view.requests.strip) is None:
        return
    if canvas.height > STRIP_ROWS:  # the spare rows set it off from the table above
        lower = canvas.blank(canvas.width, STRIP_ROWS)
        _draw_strip(lower, strip)
        canvas.paste(0, canvas.height - STRIP_ROWS, lower)
    else:
        _draw_strip(canvas, strip)


def _draw_strip(canvas: Canvas, strip: StripView) -> None:
    cells = {cell.position: cell for cell in strip.cells}
    rows = {position: _cell_rows(canvas, cell) for position, cell in cells.items()}
    widths = {position: max(map(spans_width, cell_rows)) + GAP for position, cell_rows in rows.items()}
    shown = _visible_positions(strip, widths, canvas.width + 1)
    x = 0
    if shown.start:
        _draw_earlier_count(canvas, strip, shown.start)
        x = COUNT_WIDTH
    for position in shown:
        if position > shown.start:
            for y in range(len(rows[position])):
                canvas.put(x - 1, y, _separator(cells[position], y), canvas.palette.muted)
        is_selected = strip.is_selected and position == strip.current
        _draw_step(canvas, x, widths[position], position, rows[position], is_selected=is_selected)
        x += widths[position]
    if later := strip.count - shown.stop:
        count = Span(f"{later}›", canvas.palette.you, bold=True, meta=(STEP_TARGET, str(shown.stop)))
        canvas.put_right(canvas.width - 1, 0, count)


def _draw_earlier_count(canvas: Canvas, strip: StripView, count: int) -> None:
    """Draw the count of the steps that are hidden to the left, with a cross if one of them has a wrong answer."""
    hidden = [cell for cell in strip.cells if cell.position < count]
    text = f"‹{count}"
    colour = canvas.palette.you
    if any(cell.answer and cell.answer.verdict for cell in hidden):
        text += "✕"
        colour = canvas.palette.wrong
    canvas.put(0, 0, text, colour, bold=True, meta=(STEP_TARGET, str(count - 1)))


def _draw_step(canvas: Canvas, x: int, width: int, position: int, rows: list[list[Span]], *, is_selected: bool) -> None:
    """Draw one step's rows as a clickable block, highlighted if it is selected."""
    target = STEP_TARGET, str(position)
    for y, row in enumerate(rows):
        pointer = Span("▸" if is_selected and y == 0 else " ")
        padding = Span(" " * (width - spans_width(row) - 2))
        spans = [pointer, *row, padding]
        if is_selected:
            spans = [span._replace(fg=canvas.palette.background, bg=canvas.palette.you) for span in spans]
        canvas.put_spans(x, y, *(span._replace(meta=target) for span in spans))


def _separator(cell: StripCell, row: int) -> str:
    """Return the mark before a step: a bar, or one plus sign if it races with the step before."""
    if not cell.races:
        return "│"
    return "┊" if row else "+"


def _cell_rows(canvas: Canvas, cell: StripCell) -> list[list[Span]]:
    palette, label = canvas.palette, clip(cell.label, TEXT_WIDTH_MAX * canvas.height)
    if cell.answer is None:
        width = UNWRAPPED_WIDTH
        lines = wrap_document(label, width, break_words=False)
        while len(lines) > canvas.height and width < text_width(label):
            width += 1
            lines = wrap_document(label, width, break_words=False)
        return [[Span(line, palette.fault if cell.is_taken else palette.muted)] for line in (*lines, "")][
            : canvas.height
        ]
    colours = {FailureMode.NONE: palette.ok, FailureMode.WRONG: palette.wrong}
    text = clip(cell.answer.text, TEXT_WIDTH_MAX - text_width(cell.answer.verdict) // 2) or "…" * cell.is_taken
    answer = Span(cell.answer._replace(text=text).marked, colours.get(cell.answer.harm, palette.unanswered), bold=True)
    request = Span(label, palette.text if cell.is_taken else palette.muted)
    return [[request], [answer]] if canvas.height > 1 else [[request, Span(": " if text else ""), answer]]


def _visible_positions(strip: StripView, widths: Mapping[int, int], room: int) -> range:
    """Return the current step, the next one, and then as many earlier and later ones as fit."""

    def fits(first: int, last: int) -> bool:
        if first not in widths or last not in widths:
            return False
        counts = COUNT_WIDTH * ((first > 0) + (last < strip.count - 1))
        return counts + sum(widths[position] for position in range(first, last + 1)) <= room

    first = last = strip.current
    last += fits(first, last + 1)
    while fits(first - 1, last):
        first -= 1
    while fits(first, last + 1):
        last += 1
    return range(first, last + 1)
