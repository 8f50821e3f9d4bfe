"""The lane of moves.

    ───▲transfer n3──────▲freeze n1━━━━━━▲thaw n1────▲✕ repair n1──── needs 2 of 3 ◆

Each mark has a cell of its own. Marks that are close share a label, which goes to the side that has room.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from capgame.render.canvas import Canvas, ClickTarget, Span, spans_width
from capgame.render.palette import Palette
from capgame.render.text import clip, text_width
from capgame.render.timeline.axis import TimeAxis

_SEPARATOR = " · "
_LABEL_WIDTH_MIN = 3
_GROUP_GAP_MAX = 4  # in cells
_GROUP_SIZE_MAX = 4  # of marks that are further apart than that


class Mark(NamedTuple):
    at: int
    label: str
    colour: str
    glyph: str = "▲"
    until: int | None = None  # the end of a switch, such as a freeze
    selected: bool = False
    target: ClickTarget | None = None


class _Label(NamedTuple):
    marks: Sequence[Mark]
    columns: range
    is_whole: bool


def draw_move_lane(canvas: Canvas, y: int, axis: TimeAxis, marks: Sequence[Mark], caption: str = "") -> None:
    """The caption goes in the last empty stretch that holds it, if there is one."""
    palette, cells = canvas.palette, _assign_cells(axis, marks)
    canvas.put(axis.left, y, "─" * (axis.columns + 1), palette.faint)
    for x, mark in cells.items():
        if mark.until is not None:
            canvas.put(x, y, "━" * (axis.column(mark.until) + 1 - x), mark.colour)
        canvas.put_spans(x, y, _span(palette, mark, mark.glyph))
    for label in _place_labels(axis, cells):
        canvas.put_spans(label.columns.start, y, *_label_spans(palette, label))
    if caption:
        row = "".join(canvas.char(x, y)[:1] or " " for x in range(axis.right)) + "─"
        if (x := row.rfind("─" * (text_width(caption) + 4))) >= 0:
            canvas.put(x + 1, y, f" {caption} ", palette.muted)


def split_into_lanes(axis: TimeAxis, marks: Sequence[Mark], most: int) -> list[list[Mark]]:
    """Put each mark in the first lane in which all labels stay whole. The last of `most` lanes takes any."""
    lanes: list[list[Mark]] = [[]]
    for mark in marks:
        for lane in lanes:
            if not lane or all(label.is_whole for label in _place_labels(axis, _assign_cells(axis, [*lane, mark]))):
                break
        else:
            if len(lanes) < most:
                lanes.append([])
            lane = lanes[-1]
        lane.append(mark)
    return lanes


def _assign_cells(axis: TimeAxis, marks: Sequence[Mark]) -> dict[int, Mark]:
    """Move a mark to the right of one in the same column. If there are more than cells, the oldest are left out."""
    marked = {axis.duration, *(mark.at for mark in marks)}
    ends = [Mark(mark.until, "", mark.colour, "┫") for mark in marks if mark.until and mark.until not in marked]
    shown = sorted((*marks, *ends), key=lambda mark: mark.at)[-axis.columns :]
    cells, x = {}, axis.left - 1
    for number, mark in enumerate(shown):
        x = min(max(x + 1, axis.column(mark.at)), axis.right - len(shown) + number)
        cells[x] = mark
    return cells


def _place_labels(axis: TimeAxis, cells: dict[int, Mark]) -> Iterator[_Label]:
    """Group the fewest marks whose labels then fit. If none do, the labels are cut."""
    columns, free_x = [*cells, axis.right + 1], axis.left
    while len(columns) > 1:
        last = len(columns) - 1
        sizes = [n for n in range(1, last + 1) if n == last or columns[n] - columns[n - 1] > _GROUP_GAP_MAX]
        options = (
            (size, _place_group({x: cells[x] for x in columns[:size]}, range(free_x, columns[size] - 1)))
            for size in sizes[:_GROUP_SIZE_MAX]
        )
        size, label = next(options)
        if not label.is_whole:
            size, label = next((option for option in options if option[1].is_whole), (size, label))
        yield label
        columns, free_x = columns[size:], max(label.columns.stop, columns[size - 1] + 1) + 1


def _place_group(cells: dict[int, Mark], room: range) -> _Label:
    marks = [mark for mark in cells.values() if mark.label]
    width = text_width(_SEPARATOR.join(mark.label for mark in marks))
    after = range(max(room.start, max(cells) + 1), room.stop)[:width]
    before = range(max(room.start, min(cells) - width), min(cells))
    columns = max(after, before, key=len)
    if len(columns) < width:
        marks.sort(key=lambda mark: not mark.selected)
    return _Label(marks, columns, len(columns) == width)


def _label_spans(palette: Palette, label: _Label) -> list[Span]:
    spans: list[Span] = []
    for mark in label.marks:
        if (room := len(label.columns) - spans_width(spans)) >= _LABEL_WIDTH_MIN:
            spans += [_span(palette, mark, clip(mark.label, room)), Span(_SEPARATOR, palette.muted)]
    return spans[:-1]


def _span(palette: Palette, mark: Mark, text: str) -> Span:
    if mark.selected:
        return Span(text, palette.background, True, mark.colour, mark.target)
    return Span(text, mark.colour, mark.target is not None, meta=mark.target)
