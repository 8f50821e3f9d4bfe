"""The path of one recent request, drawn under the regions that it passed through.

    ⌂ CAPE      n2◂────────── 102 ms to leader n2 via n5 ───────────⌂   = 204 ms
    late write  n2────── 102 ms for 3 of 5: n2 n3 n4 ─────────────▸n4    max 155

A leg that stays in one region is only its words. One that got no reply is a broken line.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import pairwise
from typing import NamedTuple

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.map.layout import FEW_MACHINES
from capgame.render.map.region_title import brief_region_name
from capgame.render.state import RenderState
from capgame.render.text import clip, clip_middle, first_that_fits, text_width
from capgame.values.legs import CUSTOMER
from capgame.views.request_path import Outcome, PathRow, PathStop, PathView, path_to_show
from capgame.views.shift.view import ShiftView

_MIN_MARGIN = 10  # the width that the words on each side of the arrows may always take: "max 155 ms"
_MAX_NAME_WIDTH = 6  # of a node at the end of an arrow


class _Stretch(NamedTuple):
    """Columns of a row; `right` is the one after the last."""

    left: int
    right: int

    @property
    def width(self) -> int:
        return self.right - self.left

    def start_for(self, text: str, centre: int) -> int:
        """Return where a text starts if it is as near to this centre as it can be."""
        width = text_width(text)
        return max(self.left, min(centre - width // 2, self.right - width))


def draw_request_path(
    canvas: Canvas, area: Rect, columns: Mapping[str, int], view: ShiftView, state: RenderState
) -> None:
    """Draw the request of the selected region, or of the one that fares worst. `columns` has each region's centre."""
    selected = _selected_region(view, state)
    path = path_to_show(view.paths, selected)
    is_uneventful = path is not None and path.outcome is Outcome.SERVED and len(view.nodes) <= FEW_MACHINES
    if area.height < 1 or (is_uneventful and not selected):  # a small cluster's cards need the player's attention
        return
    if path is None:
        if selected and view.paths:
            _draw_no_request(canvas, area, selected)
        return
    rows = path.rows(area.height)
    colour = _outcome_colour(canvas, path.outcome)
    name_colour = canvas.palette.you if selected else canvas.palette.text
    left = _draw_request(canvas, area, min(columns.values()), path, name_colour)
    right = _draw_total(canvas, area, max(columns.values()), path, len(rows), colour)
    lane = _Stretch(left + 2, right - 2)
    for y, row in enumerate(rows, area.y):
        _draw_row(canvas, y, lane, columns, row, colour)


def _selected_region(view: ShiftView, state: RenderState) -> str:
    """Return the region in focus, or that of the node in focus, if it has customers."""
    region = next((node.region for node in view.nodes if node.name == state.focus), state.focus)
    return region if any(group.region == region for group in view.groups) else ""


def _outcome_colour(canvas: Canvas, outcome: Outcome) -> str:
    if outcome is Outcome.SERVED:
        return canvas.palette.data
    return canvas.palette.wrong if outcome is Outcome.WRONG else canvas.palette.unanswered


def _draw_no_request(canvas: Canvas, area: Rect, region: str) -> None:
    name = Span(f"⌂ {brief_region_name(region, area.width // 2)}  ", canvas.palette.you, bold=True)
    canvas.put_spans(area.x, area.y, name, Span(tr("path.none"), canvas.palette.muted))


def _draw_request(canvas: Canvas, area: Rect, first_column: int, path: PathView, name_colour: str) -> int:
    """Draw whose request it is, and its kind, in the left margin. Return the column after them."""
    width = max(_MIN_MARGIN, first_column - area.x - 2)
    end = canvas.put(area.x, area.y, f"⌂ {brief_region_name(path.region, width - 2)}", name_colour, bold=True)
    if area.height > 1:
        label = _best_label(width, path.request_labels)
        end = max(end, canvas.put(area.x, area.y + 1, label, canvas.palette.muted))
    return end


def _draw_total(canvas: Canvas, area: Rect, last_column: int, path: PathView, row_count: int, colour: str) -> int:
    """Draw the total beside the last row, and the deadline under it, in the right margin. Return where they start."""
    width = max(_MIN_MARGIN, area.right - last_column - 3)
    y = area.y + max(0, min(row_count - 1, area.height - 2))
    start = canvas.put_right(area.right - 1, y, Span(path.total_label, colour, bold=True))
    if area.height > 1:
        verdict = Span(_best_label(width, path.verdict_labels), canvas.palette.muted)
        start = min(start, canvas.put_right(area.right - 1, y + 1, verdict))
    return start


def _draw_row(canvas: Canvas, y: int, lane: _Stretch, columns: Mapping[str, int], row: PathRow, colour: str) -> None:
    """Draw a row's arrow through its regions, with its words on the arrow or beside it."""
    if len({stop.region for stop in row.stops}) == 1:
        label = _best_label(lane.width, row.labels)
        canvas.put(lane.start_for(label, columns[row.stops[0].region]), y, label, colour)
        return
    marks = []
    for region, text in _mark_texts(row, columns).items():
        start = lane.start_for(text, columns[region])
        marks.append((_Stretch(start, start + text_width(text)), text))
    marks.sort()
    left, right = marks[0][0].left, marks[-1][0].right
    canvas.put(left, y, ("╌" if row.is_broken else "─") * (right - left), colour)
    for stretch, text in marks:
        canvas.put(stretch.left, y, text, canvas.palette.text, bold=True)
    on_arrow = [_Stretch(first.right + 1, second.left - 1) for (first, _), (second, _) in pairwise(marks)]
    _draw_label(canvas, y, on_arrow, [_Stretch(right, lane.right + 1), _Stretch(lane.left - 1, left)], row, colour)


def _mark_texts(row: PathRow, columns: Mapping[str, int]) -> dict[str, str]:
    """Return what stands on the arrow under each region that it touches. The last stop has the arrow's head."""
    first, last = row.stops[0], row.stops[-1]
    texts = {stop.region: _stop_name(stop) for stop in row.stops}
    texts[first.region] = _stop_name(first)
    previous = next(stop for stop in reversed(row.stops) if stop.region != last.region)
    if columns[previous.region] < columns[last.region]:
        texts[last.region] = f"▸{_stop_name(last)}"
    else:
        texts[last.region] = f"{_stop_name(last)}◂"
    return texts


def _stop_name(stop: PathStop) -> str:
    return "⌂" if stop.name == CUSTOMER else clip_middle(stop.name, _MAX_NAME_WIDTH)


def _draw_label(
    canvas: Canvas, y: int, on_arrow: Sequence[_Stretch], beside: Sequence[_Stretch], row: PathRow, colour: str
) -> None:
    """Draw the longest wording that fits, on the arrow if it can, and otherwise next to one of its ends."""
    widest = max(on_arrow, key=lambda stretch: stretch.width)
    after, before = beside
    for label in row.labels:
        text = f" {label} "
        width = text_width(text)
        if width <= widest.width:
            canvas.put(widest.left + (widest.width - width) // 2, y, text, colour)
        elif width <= after.width:
            canvas.put(after.left, y, text.rstrip(), colour)
        elif width <= before.width:
            canvas.put(before.right - width + 1, y, text.lstrip(), colour)
        else:
            continue
        return


def _best_label(width: int, labels: Sequence[str]) -> str:
    return first_that_fits(width, *labels) or clip(labels[-1], width)
