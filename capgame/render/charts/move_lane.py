"""The timeline's lane of moves, in the style of the debrief's lanes but always one row high.

    ───▲transfer n3──────▲freeze n1━━━━━━▲thaw n1────△(repair n1)──── needs 2 of 3 ◆

Each marker has a cell of its own. Markers that are close share a label, which goes to the side that has room.
"""

from __future__ import annotations

from collections.abc import Sequence
from itertools import pairwise

from capgame.moves.plan import switch_ends
from capgame.render.canvas import Canvas, Span
from capgame.render.charts.time_axis import MOVE_SEPARATOR, TimeAxis
from capgame.render.palette import Palette
from capgame.render.text import clip, text_width
from capgame.views.shift.plan import MarkerKind, MoveMarker

_MIN_LABEL_WIDTH = 3
_MAX_GROUP_GAP = 4  # in cells


def draw_move_lane(canvas: Canvas, y: int, axis: TimeAxis, markers: Sequence[MoveMarker], caption: str) -> None:
    """Draw the markers, and the caption in the last gap that holds it."""
    palette, right = canvas.palette, axis.left + axis.columns + 1
    cells = _assign_cells(axis, sorted(markers, key=lambda marker: marker.at))
    canvas.put(axis.left, y, "─" * (right - axis.left), palette.faint)
    _draw_switches(canvas, y, cells, right)
    groups: list[list[int]] = []
    for x in cells:
        if not groups or x - groups[-1][-1] > _MAX_GROUP_GAP:
            groups.append([])
        groups[-1].append(x)
    taken = [range(axis.left - 1, axis.left - 1)]
    for group, following in pairwise([*groups, [right + 1]]):
        room = range(taken[-1].stop + 1, following[0] - 1)
        taken.append(_draw_group(canvas, y, {x: cells[x] for x in group}, room))
    for before, after in reversed(list(pairwise([*taken, range(right, right)]))):
        if caption and after.start - before.stop > text_width(caption) + 2:
            canvas.put_right(after.start - 1, y, Span(f" {caption} ", palette.muted))
            break


def _assign_cells(axis: TimeAxis, markers: Sequence[MoveMarker]) -> dict[int, MoveMarker]:
    """Move a marker to the right of one in the same column. If there are more than cells, the oldest are left out."""
    shown, cells, x = markers[-axis.columns :], {}, axis.left - 1
    for number, marker in enumerate(shown, 1):
        x = min(max(x + 1, axis.column(marker.at)), axis.left + axis.columns - (len(shown) - number))
        cells[x] = marker
    return cells


def _draw_switches(canvas: Canvas, y: int, cells: dict[int, MoveMarker], right: int) -> None:
    columns = [x for x, marker in cells.items() if marker.kind not in (MarkerKind.OUTLINE, MarkerKind.UNAFFORDABLE)]
    for start, end in switch_ends([cells[x].move for x in columns]).items():
        length = (right if end is None else columns[end]) - columns[start]
        canvas.put(columns[start], y, "━" * length, canvas.palette.you)


def _draw_group(canvas: Canvas, y: int, cells: dict[int, MoveMarker], room: range) -> range:
    """Draw the markers, and their labels within `room`. Return the columns used."""
    palette, markers, x, end = canvas.palette, list(cells.values()), min(cells), max(cells) + 1
    for column, marker in cells.items():
        canvas.put_spans(column, y, _span(palette, marker, "△" if marker.kind is MarkerKind.OUTLINE else "▲"))
    whole = text_width(MOVE_SEPARATOR.join(map(_label, markers)))
    on_the_right = room.stop - end >= min(whole, x - room.start)
    labels = _fit_labels(palette, markers, room.stop - end if on_the_right else x - room.start)
    if on_the_right:
        return range(x, canvas.put_spans(end, y, *labels))
    start = x - sum(text_width(label.text) for label in labels)
    canvas.put_spans(start, y, *labels)
    return range(start, end)


def _fit_labels(palette: Palette, markers: Sequence[MoveMarker], width: int) -> list[Span]:
    spans: list[Span] = []
    for marker in markers:
        if width >= _MIN_LABEL_WIDTH:
            spans += [Span(MOVE_SEPARATOR, palette.muted), _span(palette, marker, clip(_label(marker), width))]
            width -= text_width(_label(marker) + MOVE_SEPARATOR)
    return spans[1:]


def _label(marker: MoveMarker) -> str:
    """The kinds differ in their text too, for the inks without colour."""
    if marker.kind is MarkerKind.OUTLINE:
        return f"({marker.move.text})"
    return f"✕ {marker.move.text}" if marker.kind is MarkerKind.UNAFFORDABLE else marker.move.text


def _span(palette: Palette, marker: MoveMarker, text: str) -> Span:
    colours = {MarkerKind.DONE: palette.you, MarkerKind.PLANNED: palette.you, MarkerKind.UNAFFORDABLE: palette.fault}
    colour = colours.get(marker.kind, palette.muted)
    target = None if marker.index is None else ("planned", str(marker.index))
    if marker.selected:
        return Span(text, palette.background, True, colour, target)
    return Span(text, colour, target is not None, meta=target)
