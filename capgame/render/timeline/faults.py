"""The lane of faults.

    ···╱ cut east | west ╱╲╱▼╱╲╱····✕ n2 down ····???╱ NORTH ╱╱╱???···

A fault that has begun is jagged, one to come is hatched, and `?` is where it is only possible. Where faults overlap,
the later one is on top, and its label also names those that have no room for their own. No two labels overlap,
and a fault that is over is never named beyond the cursor, where it would seem yet to come.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache
from itertools import groupby, product
from typing import NamedTuple

from capgame.i18n import tr
from capgame.render.canvas import Canvas, ClickTarget
from capgame.render.text import clip, text_width
from capgame.render.timeline.axis import TimeAxis
from capgame.sim.nemesis.kinds import FaultStyle
from capgame.views.shift.view import FaultSpan

_LABEL_MARGIN = len("╱  ╱")  # what a label needs around it, inside its bar
# The glyph at the start of a fault, by `drawn_as`. A cut needs none: the jagged pattern looks like a wall.
FAULT_GLYPHS = {
    FaultStyle.CUT: "",
    FaultStyle.CRASH: "✕",
    FaultStyle.PAUSE: "‖",
    FaultStyle.SLOW: "≈",
    FaultStyle.LOAD: "≈",
    FaultStyle.LINK: "╳",
    FaultStyle.CLOCK: "▏",
    FaultStyle.DISK: "▏",
    FaultStyle.ORDER: "▸",
}


class FaultBar(NamedTuple):
    labels: tuple[str, str, str]  # longest first
    columns: range
    glyph: str = ""
    is_coming: bool = False
    certain: range | None = None  # if only some of the columns are
    is_growing: bool = False  # it ends at the present, so its label goes ahead of it
    is_over: bool = False  # it ended before the cursor, so its label stays behind that
    selected: bool = False
    target: ClickTarget | None = None
    expands: bool = True  # when it is selected, it has its whole label


class _Stretch(NamedTuple):
    """Adjacent columns in which one bar is on top."""

    bar: FaultBar
    columns: range
    free_before: range  # the empty columns since the previous bar
    free_after: range  # the empty columns before the next bar


def bar_columns(axis: TimeAxis, begins: int, ends: int | None) -> range:
    """Return at least one column. Without an end, the bar lasts as long as the axis."""
    x = axis.column(begins)
    return range(x, max(x + 1, axis.column(axis.duration if ends is None else ends)))


def span_bar(axis: TimeAxis, span: FaultSpan) -> FaultBar:
    labels, columns = (span.label, span.label, span.tag or span.label), bar_columns(axis, span.begins, span.ends)
    if span.kind == FaultStyle.WARNING:
        return FaultBar(labels, columns, is_coming=True)
    return FaultBar(labels, columns, FAULT_GLYPHS[span.kind])


def draw_fault_lane(
    canvas: Canvas, y: int, axis: TimeAxis, bars: Sequence[FaultBar], cursor_x: int = -1, cursor: str = "▼"
) -> None:
    """A label steps aside for the cursor if it can, and otherwise covers it."""
    palette = canvas.palette
    canvas.put(axis.left, y, "·" * (axis.columns + 1), palette.faint)
    for bar in _bottom_first(bars):
        colour, band = palette.fault, palette.panel if bar.is_coming else palette.fault_band
        if bar.selected:
            colour, band = palette.background, palette.you
        canvas.put(bar.columns.start, y, _pattern(bar), colour, band, meta=bar.target)
    canvas.put(cursor_x, y, cursor, palette.text, palette.background, bold=True)
    for x, label, bar in _place_labels(axis, tuple(bars), cursor_x, tr("words.semicolon")):
        if bar.selected and x in bar.columns:
            canvas.put(x, y, label, palette.background, palette.you, bold=True, meta=bar.target)
        elif bar.selected:
            canvas.put(x, y, label, palette.you, palette.background, bold=True, meta=bar.target)
        else:
            colour = palette.text if x in bar.columns else palette.fault
            canvas.put(x, y, label, colour, bold=bar.is_growing, meta=bar.target)


def _bottom_first(bars: Sequence[FaultBar]) -> list[FaultBar]:
    """Of faults with the same columns, the first is on top."""
    return sorted(bars, key=lambda bar: (not bar.selected, -bar.columns.start, bar.columns.stop))[::-1]


def _pattern(bar: FaultBar) -> str:
    pattern = bar.glyph + (("╱" if bar.is_coming else "╱╲") * len(bar.columns))[len(bar.glyph) : len(bar.columns)]
    if bar.certain is None:
        return pattern
    return "".join(glyph if x in bar.certain else "?" for x, glyph in zip(bar.columns, pattern, strict=True))


@lru_cache(16)
def _place_labels(
    axis: TimeAxis, bars: tuple[FaultBar, ...], cursor_x: int, separator: str
) -> tuple[tuple[int, str, FaultBar], ...]:
    """Name each fault at most once, at the widest stretch of it that is in sight.

    A fault that is mostly covered shares the label of the first one that covers it.
    """
    placed = [(*_place_selected(axis, bar), bar) for bar in bars if bar.selected and bar.expands]
    on_top = {x: bar for bar in _bottom_first(bars) for x in bar.columns}
    on_top |= {column: bar for x, label, bar in placed for column in _label_columns(x, label)}
    stretches = _find_stretches(axis, on_top)
    covers = {bar: _first_cover(bar, stretches, cursor_x, separator) for bar in bars}
    unnamed = list(bars)
    for stretch in sorted(stretches, key=lambda stretch: (stretch.bar.selected, -len(stretch.columns))):
        bar = stretch.bar
        if bar.selected and bar.expands:
            continue
        if bar not in unnamed and not bar.selected:
            continue
        taken = {column for x, label, _ in placed for column in _label_columns(x, label)}
        sharing = [other for other in unnamed if other is bar or covers[other] == stretch]
        for named in (sharing or [bar], [bar]):
            places = _places(stretch, named, cursor_x, separator)
            if place := next((place for place in places if taken.isdisjoint(_label_columns(*place))), None):
                placed.append((*place, bar))
                unnamed = [other for other in unnamed if other not in named]
                break
    return tuple(placed)


def _label_columns(x: int, label: str) -> range:
    return range(x, x + text_width(label))


def _find_stretches(axis: TimeAxis, on_top: Mapping[int, FaultBar]) -> list[_Stretch]:
    stretches = []
    previous_stop = axis.left
    for bar, group in groupby(range(axis.left, axis.right), on_top.get):
        if bar is None:
            continue
        columns = list(group)
        start = columns[0]
        stop = columns[-1] + 1
        next_start = next((x for x in range(stop, axis.right) if x in on_top), axis.right)
        stretches.append(_Stretch(bar, range(start, stop), range(previous_stop, start), range(stop, next_start)))
        previous_stop = stop
    return stretches


def _first_cover(bar: FaultBar, stretches: Sequence[_Stretch], cursor_x: int, separator: str) -> _Stretch | None:
    """Return the first stretch over a bar that has room to name both; None if the bar has room for its own label."""
    needed = text_width(bar.labels[1]) + _LABEL_MARGIN
    if any(stretch.bar is bar and len(stretch.columns) >= needed for stretch in stretches):
        return None
    for stretch in stretches:
        middle = stretch.columns[len(stretch.columns) // 2]
        if stretch.bar is bar or stretch.bar.selected or middle not in bar.columns:
            continue
        if any(_places(stretch, [bar, stretch.bar], cursor_x, separator)):
            return stretch
    return None


def _joint_labels(bars: Sequence[FaultBar], separator: str) -> list[str]:
    """Return a label of each length that names all the bars."""
    by_length = zip(*(bar.labels for bar in bars), strict=True)
    return [separator.join(dict.fromkeys(labels)) for labels in by_length]


def _places(stretch: _Stretch, named: Sequence[FaultBar], cursor_x: int, separator: str) -> Iterator[tuple[int, str]]:
    """Yield the column and text of each label for the `named` bars that fits, the best first."""
    is_past = any(bar.is_over for bar in named)
    for room, label in _rooms(stretch, _joint_labels(named, separator), is_past=is_past):
        stop = min(room.stop, cursor_x) if is_past else room.stop
        width = text_width(label)
        if room.start + width <= stop:
            steps_aside = cursor_x in room[:width] and cursor_x + width < stop
            yield cursor_x + 1 if steps_aside else room.start, label


def _rooms(stretch: _Stretch, names: Sequence[str], *, is_past: bool) -> Iterator[tuple[range, str]]:
    """Yield each label with the columns that it may start in and must fit in, the best first."""
    bar, run, before, after = stretch
    inside = run[1:-1]
    padded = [f" {name} " for name in names]
    if not bar.is_growing:
        certain = bar.certain or run  # leave the uncertain ends in sight
        core = range(max(run.start, certain.start) + 1, min(run.stop, certain.stop) - 1)
        yield from product((core, inside), padded)
        yield run[1:], names[-1]
    for label in padded:
        if bar.is_growing:
            yield inside, label
            yield after[1:], label
        else:
            yield after[:-1], label
        if is_past:
            yield before[-text_width(label) :], label


def _place_selected(axis: TimeAxis, bar: FaultBar) -> tuple[int, str]:
    """The selected fault has its whole label, even if that covers its neighbours' bars."""
    label = clip(f" {bar.labels[0]} ", axis.columns)
    width, columns = text_width(label), bar.columns
    if width + 2 <= len(columns):
        return columns.start + 1, label
    return columns.stop if columns.stop + width <= axis.right else max(axis.left, columns.start - width), label
