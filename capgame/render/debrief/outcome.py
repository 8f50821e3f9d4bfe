"""The result's picture of the data at the end, for a run in which that shows the harm."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.render.canvas import Canvas, Rect, spans_width
from capgame.render.copies.drawing import count_spans, draw_picture
from capgame.render.text import first_that_fits
from capgame.views.copy_picture import CopyPicture, Part
from capgame.views.debrief.outcome import Outcome


def draw_outcome(canvas: Canvas, outcome: Outcome) -> None:
    """Draw the data at the end of a run, in one row or more. The first spare rows become margins, below and above."""
    spare = canvas.height - 2
    area = Rect(0, int(spare > 1), canvas.width, canvas.height - max(0, min(2, spare)))
    _draw_data(canvas, area, outcome.picture)


def _draw_data(canvas: Canvas, area: Rect, picture: CopyPicture) -> None:
    picture = _enlarged(picture, area.width * area.height)
    counts = count_spans(canvas, picture.counts, area.width if area.height > 1 else area.width // 2)
    canvas.put_right(area.right - 1, area.y, *counts)
    if area.height == 1:
        draw_picture(canvas, area._replace(width=area.width - spans_width(counts) - 1), picture)
        return
    if all(count.label != picture.values[0] for count in picture.counts):
        canvas.put(
            0, area.y, first_that_fits(area.width - spans_width(counts) - 1, *picture.values), canvas.palette.data
        )
    draw_picture(canvas, area._replace(y=area.y + 1, height=area.height - 1), picture)


def _enlarged(picture: CopyPicture, cells: int) -> CopyPicture:
    """On a replica an item takes at most one cell. Here the items share all of them."""
    factor = 1 + cells // max(1, sum(part.size for part in picture.parts))

    def enlarge(parts: Sequence[Part]) -> tuple[Part, ...]:
        return tuple(part._replace(size=part.size * factor) for part in parts)

    return picture._replace(parts=enlarge(picture.parts), beyond=picture.beyond and enlarge(picture.beyond))
