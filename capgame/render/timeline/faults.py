"""The lane of faults.

    ···╲ EU cut off ╱╲╱╲····✕n2 down····???╲ NORTH cut off ╱╱???··✕ n1 down for good ╱╱▸

A fault that has begun is jagged, one to come is hatched, one that may not come is dotted, and `?` is where its time is
uncertain. Each fault has a cell of its own for the glyph of its kind, however many overlap. No two labels overlap, and
a fault that is over is never named beyond the cursor, where it would seem yet to come.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence, Set
from functools import lru_cache
from typing import NamedTuple

from capgame.i18n import tr
from capgame.render.canvas import Canvas, ClickTarget
from capgame.render.text import text_width
from capgame.render.timeline.axis import TimeAxis
from capgame.sim.nemesis.kinds import FaultStyle
from capgame.views.timeline.view import TimelineFault

FAULT_GLYPHS = {
    FaultStyle.CUT: "╲",
    FaultStyle.CRASH: "✕",
    FaultStyle.PAUSE: "‖",
    FaultStyle.SLOW: "≈",
    FaultStyle.LOAD: "≈",
    FaultStyle.LINK: "╳",
    FaultStyle.CLOCK: "▏",
    FaultStyle.DISK: "▏",
    FaultStyle.ORDER: "▸",
    FaultStyle.WARNING: "?",
}
ENDLESS_GLYPH = "▸"
END_GLYPH = "┤"  # where a fault ends while another goes on


class FaultBar(NamedTuple):
    names: tuple[str, ...]  # longest first
    columns: range
    glyph: str = FAULT_GLYPHS[FaultStyle.CUT]
    tag: str = ""  # only its kind, for when no name fits
    is_coming: bool = False
    is_possible: bool = False  # it may not come here
    certain: range | None = None  # if only some of the columns are
    is_over: bool = False  # it ended before the cursor, so its label stays behind that
    never_ends: bool = False
    selected: bool = False
    target: ClickTarget | None = None


class FaultText(NamedTuple):
    """A label or a mark, placed on a lane."""

    x: int
    text: str
    bar: FaultBar

    @property
    def columns(self) -> range:
        return range(self.x, self.x + text_width(self.text))


class LanePlan(NamedTuple):
    starts: tuple[FaultText, ...]  # one for each bar
    texts: tuple[FaultText, ...]  # the marks of ends, and then the labels, which may cover their own
    taken: frozenset[int]  # the columns of them all


def bar_columns(axis: TimeAxis, begins: int, ends: int | None) -> range:
    """Return at least one column. Without an end, the bar lasts as long as the axis."""
    x = axis.column(begins)
    return range(x, max(x + 1, axis.column(axis.duration if ends is None else ends)))


def fault_bar(axis: TimeAxis, fault: TimelineFault, now: int, cursor_us: int, *, is_brief: bool = False) -> FaultBar:
    """Return a fault's bar, whose columns are empty if its time has passed without it.

    With `is_brief`, its names leave out the region.
    """
    full, brief, tag = fault.labels
    names: tuple[str, ...] = (brief,) if is_brief else tuple(dict.fromkeys((full, brief)))
    first = axis.column(fault.begins.low)
    if not fault.has_begun and now >= 0:
        first = max(first, min(axis.column(now) + 1, axis.right - 1))
    certain = None
    if fault.never_ends:
        names = (*(tr("timeline.for-good", fault=name) for name in names if fault.is_certain), *names)
        stop = axis.right
        certain = range(axis.column(fault.begins.high), stop)
    elif fault.ends is not None:
        stop = bar_columns(axis, fault.begins.low, fault.ends.high).stop
        certain = range(axis.column(fault.begins.high), bar_columns(axis, fault.begins.low, fault.ends.low).stop)
    elif fault.has_begun:
        stop = bar_columns(axis, fault.begins.low, now).stop
    else:
        names = (tr("timeline.open-end", fault=brief), brief)
        stop = min(axis.right, first + 1 + text_width(names[0]))
    is_over = fault.has_begun and fault.ends is not None and fault.ends.high <= cursor_us < axis.duration
    return FaultBar(
        names,
        range(first, stop),
        FAULT_GLYPHS[fault.kind],
        tag,
        is_coming=not fault.has_begun,
        is_possible=not fault.is_certain,
        certain=certain,
        is_over=is_over,
        never_ends=fault.never_ends,
        selected=fault.is_selected,
    )


def split_bars(bars: Sequence[FaultBar], most: int) -> list[list[FaultBar]]:
    """Put each bar in the first lane that is free. If all of `most` lanes are busy, take the first to be free again."""
    lanes: list[list[FaultBar]] = []
    for bar in bars:
        stops = [max(other.columns.stop for other in lane) for lane in lanes]
        free = [lane for lane, stop in zip(lanes, stops, strict=True) if stop <= bar.columns.start]
        if free:
            free[0].append(bar)
        elif len(lanes) < most:
            lanes.append([bar])
        else:
            lanes[stops.index(min(stops))].append(bar)
    return lanes


def draw_fault_lane(
    canvas: Canvas, y: int, axis: TimeAxis, bars: Sequence[FaultBar], cursor_x: int = -1, cursor: str = "┃"
) -> None:
    """Draw the faults in a row of their own. A label steps aside for the cursor if it can, and otherwise covers it."""
    draw_fault_bands(canvas, y, bars, has_row=True)
    canvas.put(cursor_x, y, cursor, canvas.palette.text, bold=True)
    plan = plan_lane(axis, tuple(bars), cursor_x, True)
    for text in plan.texts:
        draw_fault_text(canvas, y, text)
    draw_fault_starts(canvas, y, plan)


def draw_fault_bands(canvas: Canvas, y: int, bars: Sequence[FaultBar], *, has_row: bool) -> None:
    """Draw the bars without their texts. Unless the lane `has_row` for itself, the rest is drawn over them later."""
    palette = canvas.palette
    for bar in sorted(bars, key=lambda bar: (bar.selected, bar.columns.start)):
        colour = palette.fault
        band = palette.wall_band if bar.is_possible else palette.fault_band
        if bar.selected:
            colour = palette.you
            band = palette.you_band
        elif has_row and bar.is_coming:
            band = palette.panel
        if not canvas.mode.coloured and (bar.selected or not (has_row or bar.is_coming)):
            band = palette.fault  # reverse video
        canvas.put(bar.columns.start, y, _pattern(bar), colour, band, meta=bar.target)


def draw_fault_starts(canvas: Canvas, y: int, plan: LanePlan) -> None:
    palette = canvas.palette
    for x, glyph, bar in plan.starts:
        colour = palette.you if bar.selected else palette.fault
        if bar.is_possible and not bar.selected:
            canvas.put(x, y, glyph, colour, bold=True, meta=bar.target)
        else:
            canvas.put(x, y, glyph, palette.background, colour, bold=True, meta=bar.target)


def draw_fault_text(canvas: Canvas, y: int, text: FaultText) -> None:
    canvas.put(text.x, y, text.text, canvas.palette.text, bold=text.bar.selected, meta=text.bar.target)


@lru_cache(64)
def plan_lane(axis: TimeAxis, bars: tuple[FaultBar, ...], cursor_x: int, is_padded: bool) -> LanePlan:
    """Place the bars' glyphs and labels. The labels lose their padding if that lets more of them fit."""
    plans = [_place_texts(axis, bars, cursor_x, is_padded=is_padded)]
    if is_padded and len(bars) > 1:
        plans.append(_place_texts(axis, bars, cursor_x, is_padded=False))
    return max(plans, key=lambda plan: len(plan.texts))


def _place_texts(axis: TimeAxis, bars: Sequence[FaultBar], cursor_x: int, *, is_padded: bool) -> LanePlan:
    """The selected bar chooses the place of its label first, and then the shortest."""
    starts = _place_starts(axis, bars)
    taken = {start.x for start in starts}
    ends = [end for end in _end_marks(bars) if end.x not in taken]
    labels = []
    for start in sorted(starts, key=lambda start: (not start.bar.selected, len(start.bar.columns))):
        blocked = taken | {end.x for end in ends if end.bar is not start.bar or end.text == ENDLESS_GLYPH}
        options = _label_options(axis, start, bars, cursor_x, is_padded=is_padded)
        label = next((option for option in options if blocked.isdisjoint(option.columns)), None)
        if label is not None:
            labels.append(label)
            taken.update(range(label.x - 1, label.columns.stop + 1))
    texts = (*ends, *labels)
    return LanePlan(tuple(starts), texts, frozenset(x for text in (*starts, *texts) for x in text.columns))


def _pattern(bar: FaultBar) -> str:
    motif = "╲╱"
    if bar.is_coming:
        motif = "┄" if bar.is_possible else "╱"
    pattern = (motif * len(bar.columns))[: len(bar.columns)]
    if bar.certain is None or bar.certain == bar.columns:
        return pattern
    return "".join(glyph if x in bar.certain else "?" for x, glyph in zip(bar.columns, pattern, strict=True))


def _place_starts(axis: TimeAxis, bars: Sequence[FaultBar]) -> list[FaultText]:
    """Move a glyph to the right of one in the same column. The longer bar's is first, as it has room further on."""
    ordered = sorted(bars, key=lambda bar: (_first_certain_column(bar), -len(bar.columns)))
    starts = []
    x = axis.left - 1
    for number, bar in enumerate(ordered):
        x = min(max(x + 1, _first_certain_column(bar)), axis.right - len(ordered) + number)
        if x >= axis.left:
            starts.append(FaultText(x, bar.glyph, bar))
    return starts


def _first_certain_column(bar: FaultBar) -> int:
    return max(bar.columns.start, bar.certain.start) if bar.certain else bar.columns.start


def _end_marks(bars: Sequence[FaultBar]) -> Iterator[FaultText]:
    for bar in bars:
        last = bar.columns[-1]
        if bar.never_ends:
            yield FaultText(last, ENDLESS_GLYPH, bar)
        elif any(last in other.columns and last + 1 in other.columns for other in bars):
            yield FaultText(last, END_GLYPH, bar)


def _label_options(
    axis: TimeAxis, start: FaultText, bars: Sequence[FaultBar], cursor_x: int, *, is_padded: bool
) -> Iterator[FaultText]:
    """Yield a bar's possible labels, the best first: a name inside it, a name beside it, and then its tag."""
    bar = start.bar
    others = [other for other in bars if other is not bar]
    covered = {x for other in others if other.columns.start > bar.columns.start for x in other.columns}
    occupied = {x for other in others for x in other.columns}
    for names in (bar.names, (bar.tag,) if bar.tag else ()):
        labels = [label for name in names for label in ((f" {name} ", name) if is_padded else (name,))]
        for blocked in ({cursor_x, *covered}, covered):
            for label in labels:
                yield from _inside(start, label, blocked, is_overlapped=not occupied.isdisjoint(bar.columns))
        for name in reversed(names) if others else names:  # a short name leaves room for other labels
            yield from _beside(axis, start, name, cursor_x, occupied, has_own_row=is_padded)


def _inside(start: FaultText, label: str, blocked: Set[int], *, is_overlapped: bool) -> Iterator[FaultText]:
    """Yield the places within the bar. Among other bars, a label away from the start repeats the glyph."""
    bar = start.bar
    first = FaultText(start.x + 1, label, bar)
    further = label.replace(label.strip(), bar.glyph + label.strip(), 1) if is_overlapped else label
    for option in (first, *(FaultText(x, further, bar) for x in range(start.x + 2, bar.columns.stop))):
        if option.columns.stop <= bar.columns.stop and blocked.isdisjoint(option.columns):
            yield option


def _beside(
    axis: TimeAxis, start: FaultText, name: str, cursor_x: int, occupied: Set[int], *, has_own_row: bool
) -> Iterator[FaultText]:
    """Yield the places of a label that is too long for its bar: from the glyph on, before it, and after the cursor.

    After the cursor a fault seems yet to come, but before its glyph the label covers any outcomes in the same row.
    """
    bar = start.bar
    width = text_width(name)
    stop = axis.right
    if bar.is_over and not bar.selected and cursor_x > start.x:
        stop = cursor_x
    options = [FaultText(start.x + 1, name, bar), FaultText(start.x + 2, name, bar)]  # another glyph may be in between
    before = [FaultText(start.x - width, name, bar)]
    after = [FaultText(cursor_x + 1, name, bar)] if start.x <= cursor_x <= bar.columns.stop else []
    options += before + after if has_own_row else after + before
    for option in options:
        is_clear = option.x > start.x or occupied.isdisjoint(option.columns)
        if is_clear and axis.left <= option.x <= stop - width and (bar.selected or cursor_x not in option.columns):
            yield option
