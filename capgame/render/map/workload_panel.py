"""The workload's state: shares with what is in transit, siblings, or each lock's lease."""

from __future__ import annotations

from capgame.render.canvas import Canvas, Span, spans_width
from capgame.render.text import clip, wrap_whole_sentences
from capgame.views.shift.view import WorkloadPanel, WorkloadRow

_MAX_ROWS = 8
_NAME_WIDTH = 4


def workload_panel_height(panel: WorkloadPanel | None) -> int:
    return 0 if panel is None else 1 + min(_MAX_ROWS, len(panel.rows))


def draw_workload_panel(canvas: Canvas, x: int, y: int, width: int, panel: WorkloadPanel | None) -> int:
    """Draw the panel and return the row after it. If there are too many rows, wrong ones are kept first."""
    if panel is None:
        return y
    canvas.heading(x, y, width, panel.title, panel.hint)
    rows = panel.rows
    if len(rows) > _MAX_ROWS:
        rows = tuple(sorted(rows, key=lambda row: not row.wrong)[:_MAX_ROWS])
    for row in rows:
        y += 1
        canvas.put(x, y, clip(row.name, _NAME_WIDTH - 1), canvas.palette.text, bold=True)
        _draw_row_value(canvas, x + _NAME_WIDTH, y, width - _NAME_WIDTH, row)
    return y + 1


def _draw_row_value(canvas: Canvas, x: int, y: int, width: int, row: WorkloadRow) -> None:
    palette = canvas.palette
    text = "".join(wrap_whole_sentences(row.text, width, 1, clauses=True)) or clip(row.text, width)
    canvas.put(x, y, text, palette.wrong if row.wrong else palette.data, bold=row.wrong)


def draw_workload_strip(canvas: Canvas, x: int, y: int, width: int, panel: WorkloadPanel | None) -> None:
    """Draw the panel as one row, for screens without a side panel: wrong items first, then held ones.

    Per-node values are skipped, because the chips show them.
    """
    if panel is None or panel.of_machines:
        return
    spans: list[Span] = []
    for row in sorted(panel.rows, key=lambda row: (not row.wrong, row.free)):
        entry = [Span(f" {row.name} ", canvas.palette.text, True), Span(f"{row.text} ", canvas.palette.data, row.wrong)]
        if spans_width([*spans, *entry]) <= width:
            spans += entry
    canvas.put_spans(x, y, *spans, bg=canvas.palette.area)
