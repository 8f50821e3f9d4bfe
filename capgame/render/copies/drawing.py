"""Paints a copy's grid, its counts and the legend. Each mark has a shape of its own, in ASCII too."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import groupby

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Rect, Span, spans_width
from capgame.render.copies.cells import Cell, Grid, fit_picture
from capgame.render.copies.merge import MergeFrame
from capgame.render.digits import DIGIT_ROWS, large_digits
from capgame.render.glyphs import RenderMode
from capgame.render.text import first_that_fits, pad
from capgame.views.copy_picture import HARM_MARKS, REMOVAL_SIGN, CopyPicture, Count, Mark, Part
from capgame.views.shift.view import ShiftView

MARK_STYLES = {  # the glyph, and the name of a colour in the palette
    Mark.OVER: ("┃", "wrong"),
    Mark.LOST: ("✕", "wrong"),
    Mark.RETURNED: ("!", "wrong"),
    Mark.LEAKED: ("!", "wrong"),
    Mark.DIVERGED: ("?", "wrong"),
    Mark.WAITING: ("⊘", "unanswered"),
    Mark.MISSING: ("○", "unanswered"),
    Mark.OLDER: ("▪", "muted"),
    Mark.AHEAD: ("●", "ok"),
    Mark.REPLAYED: ("◆", "you"),
    Mark.REFUNDED: ("↶", "you"),
    Mark.SHARED: ("■", "muted"),
    Mark.AMOUNT: ("▅", "muted"),
    Mark.SHARE: ("░", "ok"),
    Mark.FREE: ("·", "link"),
    Mark.ABSENT: (" ", "muted"),
}
MIN_PICTURE_WIDTH = 6
_ROOM_FOR_NAMES = 90  # under a narrower legend, the chips are too small to name items


def draw_picture(
    canvas: Canvas,
    rect: Rect,
    picture: CopyPicture,
    names: int = 0,
    before: CopyPicture | None = None,
    progress: float = 1.0,
) -> None:
    """Draw a replica's data as large digits or as a grid of cells, if `rect` has room.

    During a merge, only the first `progress` of a bar's cells that have changed since `before` are new.
    """
    if rect.width < MIN_PICTURE_WIDTH or rect.height < 1 or not (picture.parts or picture.beyond):
        return
    if picture.large and draw_large(canvas, rect, before if before and before.large and progress < 0.5 else picture):
        return
    grid = fit_picture(picture, rect.width, rect.height, names)
    if before is not None and before.parts:
        grid = _blend(fit_picture(before, rect.width, rect.height, names), grid, progress)
    draw = _draw_seats if grid.limit_column is not None and grid.cell_width > 1 else _draw_cells
    for row in range(grid.rows):
        cells, y = grid.cells[row :: grid.rows], rect.y + row
        x = draw(canvas, rect.x, y, cells[: grid.limit_column], grid.cell_width)
        if grid.limit_column is not None:
            x = canvas.put(x, y, MARK_STYLES[Mark.OVER][0], canvas.palette.text)
            _draw_cells(canvas, x, y, cells[grid.limit_column :], 1)


def count_spans(canvas: Canvas, counts: Sequence[Count], max_width: int) -> list[Span]:
    """Return the counts with as many of their words as fit, or else only the most important counts."""
    for shown in range(len(counts), 0, -1):
        if [count.mark for count in counts[shown - 1 : shown + 1]] == [Mark.MISSING, Mark.AHEAD]:
            continue  # alone, "behind" would read as the difference between two copies
        least = 1 if shown > 1 and counts[0].mark in HARM_MARKS else 0
        for worded in range(shown, least - 1, -1):
            if worded < shown and counts[shown - 1].mark is Mark.FREE:
                break  # its mark alone says nothing
            spans = [_count_span(canvas, own, is_figure=index >= worded) for index, own in enumerate(counts[:shown])]
            spans[0] = spans[0]._replace(text=spans[0].text.lstrip())
            if spans_width(spans) <= max_width:
                return spans
    return []


def legend_spans(canvas: Canvas, view: ShiftView, max_width: int, merge: MergeFrame | None = None) -> list[Span]:
    """Explain the marks that are on the map, or as many of the important ones as fit."""
    pictures = (*view.copies, *(merge.before if merge and merge.progress < 1 else ()))
    parts = _drawn_parts(pictures)
    marks = {part.mark for part in parts}
    if any(picture.beyond is not None for picture in pictures):
        marks.add(Mark.OVER)
    sees_all = not any(node.seen_us_ago for node in view.nodes)
    spans = _explain_marks(canvas, marks, max_width, sees_all=sees_all)
    has_removal = any(part.names and part.names[0][0] == REMOVAL_SIGN for part in parts)
    if has_removal and max_width >= _ROOM_FOR_NAMES:
        removal = Span(f"{REMOVAL_SIGN} {tr('copies.legend-removal')}", canvas.palette.muted)
        if spans_width([*spans, removal]) <= max_width:
            spans.append(removal)
    return spans


def _drawn_parts(pictures: Sequence[CopyPicture]) -> list[Part]:
    """Return the parts that are not empty, of the pictures that are drawn as cells and not as large digits."""
    parts: list[Part] = []
    for picture in pictures:
        if not picture.large:
            parts += picture.parts
            parts += picture.beyond or ()
    return [part for part in parts if part.size]


def _explain_marks(canvas: Canvas, marks: set[Mark], max_width: int, *, sees_all: bool) -> list[Span]:
    """Return a glyph and a label for as many of the marks as fit, preferring those that come first in `Mark`."""
    room = max_width + 2  # the gap after the last label need not fit
    spans: list[Span] = []
    for mark in Mark:
        if mark not in marks or mark in (Mark.ABSENT, Mark.OLDER):
            continue
        glyph, colour = MARK_STYLES[mark]
        if mark is Mark.OVER:
            colour = "text"
        label = tr("copies.legend-in-sight" if mark is Mark.SHARED and not sees_all else f"copies.legend-{mark}")
        entry = [Span(glyph, getattr(canvas.palette, colour)), Span(f" {label}  ", canvas.palette.muted)]
        if spans_width(entry + spans) <= room:
            spans = entry + spans
    if Mark.OLDER in marks:  # it comes and goes, so it must not move the others
        older = Span(f"{MARK_STYLES[Mark.OLDER][0]} {tr('copies.legend-older')}  ", canvas.palette.muted)
        if spans_width([*spans, older]) <= room:
            spans.append(older)
    return spans


def _count_span(canvas: Canvas, count: Count, *, is_figure: bool) -> Span:
    mark, text = count.mark, count.figure if is_figure else count.label
    glyph, colour = MARK_STYLES[mark]
    if mark in (Mark.FREE, Mark.OVER) and not is_figure:
        glyph = ""  # the words say it better
    fg = getattr(canvas.palette, "text" if mark is Mark.FREE else colour)
    return Span(f" {glyph} {text}", fg, mark in HARM_MARKS)


def _draw_cells(canvas: Canvas, x: int, y: int, cells: Sequence[Cell], cell_width: int) -> int:
    palette = canvas.palette
    for cell, run in groupby(cells):
        glyph, colour = MARK_STYLES[cell.mark]
        fg, bg = getattr(palette, colour), None
        if cell.mark in (Mark.RETURNED, Mark.LEAKED):
            fg, bg = palette.background, palette.wrong
        elif cell.is_over:
            fg, bg = palette.wrong, palette.wrong_band
        elif cell.mark is Mark.WAITING:
            bg = palette.unanswered_band
        repeats = len(list(run))
        if cell_width == 1:
            x = canvas.put(x, y, glyph * repeats, fg, bg)
            continue
        for _ in range(repeats):
            canvas.put(x, y, f"{glyph} {cell.name}" if cell.name else glyph * (cell_width - 1), fg, bg)
            x += cell_width
    return x


def draw_large(canvas: Canvas, rect: Rect, picture: CopyPicture) -> Rect | None:
    """Draw a single key's number, if it fits, and return where. ASCII has no half blocks."""
    if canvas.mode is RenderMode.ASCII and rect.height < DIGIT_ROWS:
        return None
    if not (rows := large_digits(picture.large, rect.width, rect.height)):
        return None
    area = Rect(
        rect.x + (rect.width - len(rows[0])) // 2, rect.y + (rect.height - len(rows)) // 2, len(rows[0]), len(rows)
    )
    mark = picture.parts[0].mark
    colour = getattr(canvas.palette, "data" if mark is Mark.SHARED else MARK_STYLES[mark][1])
    for y, row in enumerate(rows, area.y):
        canvas.put(area.x, y, row, colour)
    return area


def _draw_seats(canvas: Canvas, x: int, y: int, cells: Sequence[Cell], cell_width: int) -> int:
    """Draw each unit of a small stock as a box, with its mark's meaning if that fits."""
    for cell in cells:
        if cell.mark is not Mark.ABSENT:
            glyph, colour = MARK_STYLES[cell.mark]
            label = tr(f"copies.legend-{cell.mark}")
            text = first_that_fits(cell_width - 2, f"{glyph} {label}", f" {glyph}", glyph)
            fg = getattr(canvas.palette, "text" if cell.mark is Mark.FREE else colour)
            canvas.put(x, y, f"[{pad(text, cell_width - 2)}]", fg)
        x += cell_width
    return x


def _blend(old: Grid, new: Grid, progress: float) -> Grid:
    """Sweep one bar into another. Cells that stand for an item each change together: a mixture never existed."""
    are_bars = old.cell_width == new.cell_width == 1
    if not are_bars or old.rows != new.rows:
        return old if progress < 0.5 else new
    if old.limit_column is not None and new.limit_column is not None:  # keep each cell on its side of the limit
        was, now = old.limit_column * old.rows, new.limit_column * new.rows
        old = old._replace(cells=(*old.cells[: min(was, now)], *new.cells[was:now], *old.cells[was:]))
    cells = [*new.cells, *[Cell(Mark.ABSENT)] * (len(old.cells) - len(new.cells))]
    changed = [index for index, cell in enumerate(old.cells) if cell != cells[index]]
    for index in changed[int(progress * len(changed)) :]:
        cells[index] = old.cells[index]
    return new._replace(cells=tuple(cells))
