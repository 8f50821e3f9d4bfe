"""An experiment's messages: arrowheads that travel from one chip's edge to the other's, each with its label."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from functools import lru_cache
from itertools import pairwise

from capgame.render.canvas import Canvas, ClickTarget, Rect, Span
from capgame.render.map.layout import MapLayout
from capgame.render.map.links import is_direct
from capgame.render.text import clip, text_width
from capgame.views.requests import LabelledMessage

MAX_LABEL_WIDTH = 17
CLICK_MARGIN = 3  # cells to either side of a message, which moves while the player aims
CLIENT_CELLS = 8  # of the way between a client and a chip
HELD_GLYPH = "‖"
LOST_AT = 0.5  # of the way


def labelled_messages(
    canvas: Canvas, messages: Sequence[LabelledMessage], layout: MapLayout, *, still: bool
) -> Iterator[tuple[int, int, Span]]:
    """Yield (x, y, text). A label that would cover a chip or another label is left out; the newest come first."""
    palette, heads = canvas.palette, []
    for message in reversed(messages):
        if cells := _open_cells(layout, message.source, message.target):
            progress = LOST_AT if still else min(message.progress, LOST_AT if message.lost else 1)
            x, y = cells[min(len(cells) - 1, int(progress * len(cells)))]
            heads.append((x, y, message, message.lost and progress == LOST_AT))
    taken = [*layout.chips.values(), *(Rect(x, y, 1, 1) for x, y, _, _ in heads)]
    for x, y, message, is_lost in heads:
        colour = palette.fault if is_lost else palette.you
        target = "message", message.name
        yield x, y, Span("✕" if is_lost else _arrowhead(layout, message), palette.background, True, colour, target)
        label = clip(message.label, MAX_LABEL_WIDTH)
        places = (place for place in _places(x, y, text_width(label)) if _is_free(place, canvas, taken))
        if place := next(places, None):
            taken.append(Rect(place.x - 1, place.y, place.width + 2, 1))
            yield place.x, place.y, Span(label, colour, True, palette.background, target)


def click_margins(parts: Iterable[tuple[int, int, Span]], layout: MapLayout) -> Iterator[tuple[Rect, ClickTarget]]:
    """Yield the cells around the arrowheads, where a near miss would otherwise cut a link."""
    for x, y, span in parts:
        if span.meta is not None and text_width(span.text) == 1 and span.text != HELD_GLYPH:
            columns = range(x - CLICK_MARGIN, x + CLICK_MARGIN + 1)
            cells = (Rect(column, row, 1, 1) for column in columns for row in (y - 1, y, y + 1))
            yield from ((cell, span.meta) for cell in cells if not _overlaps(cell, layout.chips.values()))


@lru_cache(256)
def _open_cells(layout: MapLayout, source: str, target: str) -> list[tuple[int, int]]:
    """Return the cells of a link that no chip hides or, if the chips touch, a cell beside each."""
    if source not in layout.chips:
        return _open_cells(layout, target, source)[::-1]
    if target not in layout.chips:
        return _cells_to_client(layout, layout.chips[source])
    chips = layout.chips
    corners = [layout.centre(source), layout.centre(target)]
    if not is_direct(layout, source, target, is_stepped=True):  # it goes down to the lowest link, and along that
        row = 4 * layout.links.bottom - 2
        corners[1:1] = [(x, row) for x, _ in corners]
    line = dict.fromkeys(cell for start, end in pairwise(corners) for cell in _cells_between(start, end))
    cells = [(x, y) for x, y in line if not _overlaps(Rect(x, y, 1, 1), chips.values())]
    return cells or [(chips[name].right, chips[name].y) for name in (source, target)]


def _cells_between(start: tuple[int, int], end: tuple[int, int]) -> Iterator[tuple[int, int]]:
    """Yield the cells of a line between two braille dots, each as often as it has dots on the line."""
    (x0, y0), (x1, y1) = start, end
    steps = max(1, abs(x1 - x0), abs(y1 - y0))
    for step in range(steps):
        yield (x0 + (x1 - x0) * step // steps) // 2, (y0 + (y1 - y0) * step // steps) // 4


def _cells_to_client(layout: MapLayout, chip: Rect) -> list[tuple[int, int]]:
    """Clients are not drawn. Their messages run along a free edge of the chip, from its left."""
    for y in (chip.bottom, chip.y - 1):
        if not _overlaps(Rect(chip.x, y, CLIENT_CELLS, 1), layout.chips.values()):
            return [(x, y) for x in reversed(range(chip.x, chip.x + CLIENT_CELLS))]
    return [(chip.x - 1, chip.bottom - 1)]


def _arrowhead(layout: MapLayout, message: LabelledMessage) -> str:
    if message.held:
        return HELD_GLYPH
    if not {message.source, message.target} <= layout.chips.keys():
        return "◂▸"[message.target in layout.chips]
    (x0, y0), (x1, y1) = layout.centre(message.source), layout.centre(message.target)
    return "◂▸"[x1 > x0] if abs(x1 - x0) > abs(y1 - y0) else "▴▾"[y1 > y0]


def _places(x: int, y: int, width: int) -> Iterator[Rect]:
    """Yield places above the arrowhead, the most central first, then beside it, and then below it."""
    lefts = sorted(range(x - width, x + 2), key=lambda left: abs(left + width // 2 - x))
    yield from (Rect(left, y - 1, width, 1) for left in lefts)
    yield from (Rect(left, y, width, 1) for left in (x + 2, x - width - 1))
    yield from (Rect(left, y + 1, width, 1) for left in lefts)


def _is_free(place: Rect, canvas: Canvas, taken: Iterable[Rect]) -> bool:
    return place.x >= 0 and place.right <= canvas.width and 0 <= place.y < canvas.height and not _overlaps(place, taken)


def _overlaps(row: Rect, others: Iterable[Rect]) -> bool:
    return any(map(row.overlaps, others))
