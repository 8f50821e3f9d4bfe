"""The lane of request outcomes, and its legend.

    ▂▂▂▂▂▂▃▆▆▆▆▆▄▂▂▁▁▁▁▂▂▂

Served requests are a low line. A column with failures takes their colour, and rises with their share. It stays below
the top of its row, so that a fault's band shows above it.
"""

from __future__ import annotations

from collections.abc import Sequence
from enum import Enum, auto
from functools import lru_cache
from itertools import groupby
from typing import NamedTuple

from capgame.game.scoring.outcome_log import OutcomeTimes
from capgame.i18n import tr
from capgame.render.canvas import Canvas, Span, spans_width
from capgame.render.palette import Palette
from capgame.render.text import text_width
from capgame.render.timeline.axis import TimeAxis
from capgame.render.timeline.faults import FaultText
from capgame.values.units import SECOND_US
from capgame.views.timeline.view import OutcomeCounts, count_outcomes


class Shade(Enum):
    IDLE = auto()  # there was no request
    QUIET = auto()  # the same, after served ones; their line goes on more thinly, because a gap looks like an outage
    SERVED = auto()
    LATE = auto()
    REFUSED = auto()
    WRONG = auto()


class OutcomeCell(NamedTuple):
    shade: Shade
    quarters: int = 0  # the share of the requests that were not served, rounded
    has_wrong: bool = False  # some answers were wrong, but more requests failed


_BLOCKS = "▂▃▄▅▆"  # by quarters
_MONOCHROME_GLYPHS = {Shade.LATE: "▓", Shade.REFUSED: "╱", Shade.WRONG: "╳"}
_FAILURES = (Shade.LATE, Shade.REFUSED, Shade.WRONG)
_HALF = 2  # in quarters
_BRIEF_PAUSE_US = SECOND_US  # requests arrive at random, and a notch for each such pause would look like an outage


def outcome_cells(axis: TimeAxis, outcomes: OutcomeTimes, until: int) -> list[OutcomeCell]:
    """Return a cell for each column up to that of `until`."""
    starts = _column_starts(axis)[: axis.column(until) - axis.left + 1]
    if until >= axis.duration:  # the last column is only the end, so what comes after the shift goes in the one before
        starts = starts[:-1]
    cells: list[OutcomeCell] = []
    for cell, run in groupby(map(_cell, count_outcomes(outcomes, starts))):
        width = len(list(run))
        if cell.shade is Shade.IDLE and cells and cells[-1].shade is Shade.SERVED:
            is_brief = width * axis.duration <= _BRIEF_PAUSE_US * axis.columns
            cells += [OutcomeCell(Shade.SERVED if is_brief else Shade.QUIET)] * width
        else:
            cells += [cell] * width
    return cells


def draw_outcome_lane(canvas: Canvas, y: int, axis: TimeAxis, cells: Sequence[OutcomeCell]) -> None:
    """Draw the cells from the start of the axis. They keep the background that they are on."""
    x = axis.left
    for cell, run in groupby(cells):
        above = canvas.palette.wrong if cell.has_wrong and canvas.mode.coloured else None
        x = canvas.put(x, y, _glyph(canvas, cell) * len(list(run)), _colour(canvas.palette, cell.shade), above)


def draw_text_over_outcomes(
    canvas: Canvas, y: int, axis: TimeAxis, cells: Sequence[OutcomeCell], text: FaultText
) -> None:
    """Write a fault's label so that the outcomes show through it.

    The colour of any failures is behind the letters. Where most were served, an underline continues their line.
    """
    palette = canvas.palette
    x = text.x
    for cell, letters in groupby(_letters_on_cells(axis, cells, text), lambda pair: pair[0]):
        colour = palette.text
        fill = None
        if cell.shade in _FAILURES and canvas.mode.coloured:
            colour, fill = _colours_over(palette, cell)
        is_served = cell.shade is not Shade.IDLE and cell.quarters < _HALF
        part = "".join(letter for _, letter in letters)
        x = canvas.put(x, y, part, colour, fill, bold=text.bar.selected, underline=is_served, meta=text.bar.target)


def outcome_legend(canvas: Canvas, totals: Sequence[OutcomeCounts], max_width: int) -> list[Span]:
    """Name each shade that these rows have."""
    served, late, refused, wrong = map(any, zip(OutcomeCounts(), *totals, strict=True))
    spans: list[Span] = []
    for refused_name, gap in ((tr("timeline.refused-or-unanswered"), " "), (tr("timeline.not-answered"), "")):
        entries = (
            (served, OutcomeCell(Shade.SERVED), tr("result.served")),
            (late, OutcomeCell(Shade.LATE, 4), tr("result.late")),
            (refused, OutcomeCell(Shade.REFUSED, 4), refused_name),
            (wrong, OutcomeCell(Shade.WRONG, 4), tr("result.wrong")),
        )
        spans = []
        for is_present, cell, name in entries:
            if is_present:
                spans.append(Span(_glyph(canvas, cell), _colour(canvas.palette, cell.shade)))
                spans.append(Span(f" {name} {gap}", canvas.palette.muted))
        if spans_width(spans) <= max_width:
            break
    return spans


@lru_cache(4096)
def _cell(counts: OutcomeCounts) -> OutcomeCell:
    """A column takes the shade of its commonest failure."""
    served, late, refused, wrong = counts
    harmed = max(late + refused, wrong)  # a late answer may be wrong too
    if not harmed:
        return OutcomeCell(Shade.SERVED if served else Shade.IDLE)
    quarters = round(4 * harmed / (harmed + served))
    if wrong == harmed:
        return OutcomeCell(Shade.WRONG, quarters)
    return OutcomeCell(Shade.LATE if late > refused else Shade.REFUSED, quarters, has_wrong=wrong > 0)


def _colours_over(palette: Palette, cell: OutcomeCell) -> tuple[str, str]:
    """Return the colour of a letter over some failures, and its background, which is dim if they are few."""
    if cell.quarters < _HALF:
        return palette.text, palette.wrong_band if cell.shade is Shade.WRONG else palette.unanswered_band
    return palette.text if cell.shade is Shade.LATE else palette.background, _colour(palette, cell.shade)


def _letters_on_cells(axis: TimeAxis, cells: Sequence[OutcomeCell], text: FaultText) -> list[tuple[OutcomeCell, str]]:
    pairs = []
    index = text.x - axis.left
    for letter in text.text:
        pairs.append((cells[index] if index < len(cells) else OutcomeCell(Shade.IDLE), letter))
        index += text_width(letter)
    return pairs


def _glyph(canvas: Canvas, cell: OutcomeCell) -> str:
    if cell.shade is Shade.QUIET:
        return "▁"
    if cell.shade is Shade.IDLE:
        return "▁" if canvas.mode.coloured else "·"
    if cell.shade in _FAILURES and not canvas.mode.coloured:
        return _MONOCHROME_GLYPHS[Shade.WRONG if cell.has_wrong else cell.shade]
    return _BLOCKS[cell.quarters]


def _colour(palette: Palette, shade: Shade) -> str:
    match shade:
        case Shade.IDLE:
            return palette.faint
        case Shade.SERVED | Shade.QUIET:
            return palette.ok_fill
        case Shade.LATE:
            return palette.late_fill
        case Shade.REFUSED:
            return palette.unanswered
        case Shade.WRONG:
            return palette.wrong


@lru_cache(16)
def _column_starts(axis: TimeAxis) -> tuple[int, ...]:
    """Return the first instant of each column, so that an outcome is in the same column as a fault of its time."""
    return tuple(map(axis.start_of, range(axis.left, axis.right)))
