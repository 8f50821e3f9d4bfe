"""The result's picture: the data at the end if that shows the harm, or else what each region's customers got."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.i18n import punctuate, tr
from capgame.render.canvas import Canvas, Rect, Span, spans_width
from capgame.render.copies.drawing import count_spans, draw_picture
from capgame.render.map.customers import draw_outcome_bar
from capgame.render.map.region_title import brief_region_name
from capgame.render.text import first_that_fits, text_width
from capgame.views.copy_picture import CopyPicture, Part
from capgame.views.debrief.outcome import Outcome, RegionOutcome


def draw_outcome(canvas: Canvas, outcome: Outcome, *, shows_data: bool) -> None:
    """Draw how a run ended: its data if `shows_data`, or else how each region was served.

    It needs only one row, in which the regions are summed. The first spare rows become margins, below and then above.
    """
    spare = canvas.height - (2 if shows_data else len(outcome.regions))
    area = Rect(0, int(spare > 1), canvas.width, canvas.height - max(0, min(2, spare)))
    if shows_data:
        _draw_data(canvas, area, outcome.picture)
    elif outcome.regions:
        _draw_regions(canvas, area, outcome.regions if spare >= 0 else [outcome.all_regions])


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


def _draw_regions(canvas: Canvas, area: Rect, regions: Sequence[RegionOutcome]) -> None:
    """Each region has a bar as long as its number of requests."""
    names = ["⌂ " + brief_region_name(region.name, area.width // 4 - len("⌂ ")) for region in regions]
    labels = [_describe_region(canvas, region) for region in regions]
    left = max(map(text_width, names)) + 1
    room, most = area.width - left - max(map(spans_width, labels)), max(region.requests for region in regions)
    pitch = max(1, (area.height + 1) // len(regions))
    thickness = max(1, pitch - 1)
    for index, (region, name, label) in enumerate(zip(regions, names, labels, strict=True)):
        top, width = area.y + index * pitch, max(4, room * region.requests // most)
        for y in range(top, top + thickness):
            draw_outcome_bar(canvas, left, y, width, (region.served, region.late, region.failed, 0, 0, region.wrong))
        canvas.put(0, top + (thickness - 1) // 2, name, canvas.palette.text, bold=True)
        canvas.put_spans(left + width, top + (thickness - 1) // 2, *label)


def _describe_region(canvas: Canvas, region: RegionOutcome) -> list[Span]:
    """Count a region's harms. As on the meter, the late requests are among the failed ones."""
    palette = canvas.palette
    spans = []
    if failed := region.failed + region.late:
        text = f"{failed:,} {tr('result.failed')}"
        if region.late:
            text = punctuate("{} ({})", text, f"{region.late:,} {tr('result.late')}")
        spans.append(Span(f"  {text}", palette.unanswered, True))
    if region.wrong:
        spans.append(Span(f"  {region.wrong:,} {tr('result.wrong')}", palette.wrong, True))
    return spans or [Span(f"  {tr('copies.all-served')}", palette.ok)]
