"""An experiment's steps from left to right. A request has its answer below it or, in a single row, beside it."""

from __future__ import annotations

from collections.abc import Mapping

from capgame.render.canvas import Canvas, Span, spans_width
from capgame.render.state import RenderState
from capgame.render.text import clip, text_width, wrap
from capgame.strategies.knob import FailureMode
from capgame.views.requests import StripCell, StripView
from capgame.views.shift.view import ShiftView

STEP_TARGET = "step"
TEXT_WIDTH_MAX, UNWRAPPED_WIDTH = 32, 10
GAP, COUNT_WIDTH = 3, 4


def draw_step_strip(canvas: Canvas, view: ShiftView, state: RenderState) -> None:  # noqa: ARG001 (common signature)
    if view.requests is None or (strip := view.requests.strip) is None:
        return
    palette = canvas.palette
    cells = {cell.position: cell for cell in strip.cells}
    rows = {position: _cell_rows(canvas, cell) for position, cell in cells.items()}
    widths = {position: max(map(spans_width, own)) + GAP for position, own in rows.items()}
    shown, x = _visible_positions(strip, widths, canvas.width + 1), 0
    if shown.start:
        hidden = (cell.answer for cell in strip.cells if cell.position < shown.start and cell.answer)
        mark, colour = ("✕", palette.wrong) if any(answer.verdict for answer in hidden) else ("", palette.you)
        canvas.put(0, 0, f"‹{shown.start}{mark}", colour, bold=True, meta=(STEP_TARGET, str(shown.start - 1)))
        x = COUNT_WIDTH
    for position in shown:
        target, is_selected = (STEP_TARGET, str(position)), strip.is_selected and position == strip.current
        for y, row in enumerate(rows[position]):
            if position > shown.start:
                canvas.put(x - 1, y, _separator(cells[position], y), palette.muted)
            padding = Span(" " * (widths[position] - spans_width(row) - 2))
            spans = [Span("▸" if is_selected and not y else " "), *row, padding]
            if is_selected:
                spans = [span._replace(fg=palette.background, bg=palette.you) for span in spans]
            canvas.put_spans(x, y, *(span._replace(meta=target) for span in spans))
        x += widths[position]
    if later := strip.count - shown.stop:
        canvas.put_right(canvas.width - 1, 0, Span(f"{later}›", palette.you, True, meta=(STEP_TARGET, str(shown.stop))))


def _separator(cell: StripCell, row: int) -> str:
    """Return the mark before a step: a bar, or one plus sign if it races with the step before."""
    if not cell.races:
        return "│"
    return "┊" if row else "+"


def _cell_rows(canvas: Canvas, cell: StripCell) -> list[list[Span]]:
    palette, label = canvas.palette, clip(cell.label, TEXT_WIDTH_MAX * canvas.height)
    if cell.answer is None:
        width = UNWRAPPED_WIDTH
        while len(lines := wrap(label, width)) > canvas.height and width < text_width(label):
            width += 1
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
