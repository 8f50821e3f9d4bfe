"""A history: one line a process, a bar from call to return for each operation, the impossible one marked."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Callable, Collection, Sequence
from dataclasses import replace
from typing import NamedTuple

from capgame.checkers.explain import Rows
from capgame.checkers.picture import Bar, Fate, Happening, Lane, Slice
from capgame.draw.canvas import Canvas, Rect, Span, measure
from capgame.draw.cells import clip, width_of
from capgame.values.units import SECOND_US
from capgame.words import say

NAME_MAX = 14
MARKS = {Fate.OK: "✓", Fate.LATE: "~", Fate.REFUSED: "–", Fate.UNKNOWN: "?", Fate.WRONG: "≠"}
HAPPENINGS_MAX = 4
WALL_NAMED = 16  # cells of a wall that has room for its name
TICK = 9  # columns from one tick to the next, at least
SLICE_STEPS_US = [unit * 10**power for power in range(9) for unit in (1, 2, 5)]


def slice_rows(view: Slice) -> int:
    below = min(len(view.happenings), HAPPENINGS_MAX) + (len(view.happenings) > HAPPENINGS_MAX)
    return max(1, len(view.lanes)) + 2 + below


def draw_slice(canvas: Canvas, rect: Rect, view: Slice) -> None:
    """Lanes, axis and what happened, in the rectangle."""
    name_width = min(NAME_MAX, max((width_of(lane.name) for lane in view.lanes), default=1)) + 2
    layout = lay_out(view, rect.width - name_width)
    left = rect.x + name_width
    for row, lane in enumerate(layout.view.lanes):
        _lane(canvas, rect, left, rect.y + row, lane, layout)
    y = rect.y + max(1, len(view.lanes))
    _axis(canvas, rect, left, y, layout)
    for row, happening in enumerate(view.happenings[:HAPPENINGS_MAX], y + 2):
        _happening(canvas, left, row, happening, layout)
    if len(view.happenings) > HAPPENINGS_MAX:
        more = say("screens.and-more", count=len(view.happenings) - HAPPENINGS_MAX)
        canvas.put(left, y + 2 + HAPPENINGS_MAX, more, canvas.palette.muted)


# ── where everything stands


class Layout(NamedTuple):
    """The slice as it is drawn: which words, and the columns of each bar, counted from the left end of the lanes."""

    view: Slice
    words: dict[int, str]  # by operation: without its mark
    columns: dict[int, tuple[int, int]]  # of the first and last cell
    points: list[tuple[int, int]]  # (instant, column), both rising
    width: int
    missing: int  # operations that are left out


Wording = Callable[[Bar], str]
WORDINGS: tuple[Wording, ...] = (
    lambda bar: f"{bar.text} {bar.node}".rstrip(),
    lambda bar: bar.text,
    lambda bar: f"{bar.short} {bar.node}".rstrip(),
    lambda bar: bar.short,
    lambda bar: clip(bar.short, 10),
    lambda bar: clip(bar.short, 6),
)


def lay_out(view: Slice, width: int) -> Layout:
    """The longest words that fit, of as many operations as fit."""
    bars, missing = view.bars, 0
    while len(bars) > 1:
        for wording in WORDINGS:
            words = {bar.operation: wording(bar) for bar in bars}
            columns = _columns(bars, words, width)
            if columns is not None:
                return Layout(_only(view, bars), words, columns, _points(bars, columns), width, missing)
        bars, missing = _without_one(bars), missing + 1
    return _alone(view, bars, width, missing)


def _alone(view: Slice, bars: Sequence[Bar], width: int, missing: int) -> Layout:
    """One operation, however little room there is."""
    words = {bar.operation: clip(WORDINGS[0](bar), max(0, width - 4)) for bar in bars}
    columns = _columns(bars, words, width) or {bar.operation: (0, max(0, width - 1)) for bar in bars}
    return Layout(_only(view, bars), words, columns, _points(bars, columns), width, missing)


def _without_one(bars: list[Bar]) -> list[Bar]:
    """Without the oldest, but for the one that it is about."""
    about = next((bar for bar in bars if bar.fate is Fate.WRONG), bars[-1])
    gone = next(bar for bar in bars if bar is not about)
    return [bar for bar in bars if bar is not gone]


def _only(view: Slice, bars: Sequence[Bar]) -> Slice:
    """The same lanes, with these bars only."""
    kept = {bar.operation for bar in bars}
    lanes = (Lane(lane.name, tuple(bar for bar in lane.bars if bar.operation in kept)) for lane in view.lanes)
    return replace(view, lanes=tuple(lanes))


class _Event(NamedTuple):
    """A call or a return, in the order of the history."""

    order: int
    is_return: bool
    bar: Bar
    at: int


def _events(bars: Sequence[Bar]) -> list[_Event]:
    calls = [_Event(bar.called, False, bar, bar.at) for bar in bars]
    ends = [
        _Event(bar.returned, True, bar, bar.at if bar.ended is None else bar.ended)
        for bar in bars
        if bar.returned is not None
    ]
    return sorted([*calls, *ends], key=lambda event: (event.order, event.is_return))


def _columns(bars: Sequence[Bar], words: dict[int, str], width: int) -> dict[int, tuple[int, int]] | None:
    """The cells of each bar, as near to their times as words and order allow; None if there is no room."""
    events = _events(bars)
    room = {bar.operation: width_of(words[bar.operation]) + 1 for bar in bars}  # from the first cell to the mark
    last = width - 2
    latest = _latest(events, room, last, width - 1)
    if not events or latest[0] < 1:
        return None if events else {}
    begin, span = events[0].at, max(1, max(event.at for event in events) - events[0].at)
    columns: list[int] = []
    calls: dict[int, int] = {}
    for place, event in enumerate(events):
        wanted = 1 + (last - 1) * max(0, event.at - begin) // span
        least = _after(events, columns, place)
        if event.is_return:
            least = max(least, calls[event.bar.operation] + room[event.bar.operation])
        column = max(least, min(wanted, latest[place]))
        columns.append(column)
        if not event.is_return:
            calls[event.bar.operation] = column
    ends = {event.bar.operation: column for event, column in zip(events, columns, strict=True) if event.is_return}
    return {each: (column, ends.get(each, width - 1)) for each, column in calls.items()}


def _after(events: Sequence[_Event], columns: Sequence[int], place: int) -> int:
    """The first column that an event may have, after the one before it: a call is never under a return before it."""
    if not place:
        return 1
    apart = 2 if events[place - 1].is_return and not events[place].is_return else 0
    return columns[place - 1] + apart


def _latest(events: Sequence[_Event], room: dict[int, int], last: int, edge: int) -> list[int]:
    """The last column of each event that leaves room for all that follows."""
    latest: list[int] = [last] * len(events)
    ends: dict[int, int] = {}
    for place in range(len(events) - 1, -1, -1):
        event = events[place]
        if place + 1 < len(events):
            apart = 2 if event.is_return and not events[place + 1].is_return else 0
            latest[place] = latest[place + 1] - apart
        if event.is_return:
            ends[event.bar.operation] = latest[place]
        else:
            latest[place] = min(latest[place], ends.get(event.bar.operation, edge) - room[event.bar.operation])
    return latest


def _points(bars: Sequence[Bar], columns: dict[int, tuple[int, int]]) -> list[tuple[int, int]]:
    """Instants and their columns, both rising, whatever clocks did."""
    points: list[tuple[int, int]] = []
    for event in _events(bars):
        column = columns[event.bar.operation][event.is_return]
        at = max(event.at, points[-1][0]) if points else event.at
        points.append((at, max(column, points[-1][1]) if points else column))
    return points


def column_of(points: Sequence[tuple[int, int]], at: int, width: int) -> int:
    """The column of an instant, between those of the calls and returns around it."""
    if not points or at < points[0][0]:
        return 0
    index = bisect_right(points, at, key=lambda point: point[0])
    if index == len(points):
        return width - 1 if at > points[-1][0] else points[-1][1]
    (before, left), (after, right) = points[index - 1], points[index]
    return left + (right - left) * (at - before) // max(1, after - before)


# ── what is drawn


def _lane(canvas: Canvas, rect: Rect, left: int, y: int, lane: Lane, layout: Layout) -> None:
    paint = canvas.palette
    wrong = any(bar.fate is Fate.WRONG for bar in lane.bars)
    canvas.put(rect.x, y, clip(lane.name, left - rect.x - 1), paint.text if wrong else paint.muted, bold=wrong)
    canvas.put(left, y, "─" * layout.width, paint.faint)
    for bar in lane.bars:
        _bar(canvas, left, y, bar, layout)


def _bar(canvas: Canvas, left: int, y: int, bar: Bar, layout: Layout) -> None:
    paint, wrong = canvas.palette, bar.fate is Fate.WRONG
    first, last = layout.columns[bar.operation]
    hue = {Fate.OK: paint.ok, Fate.WRONG: paint.wrong}.get(bar.fate, paint.unanswered)
    ground = paint.wrong_band if wrong else paint.chip if bar.fate is Fate.OK else paint.unanswered_band
    canvas.fill(left + first, y, last - first + 1, 1, ground)
    canvas.put(left + first, y, clip(layout.words[bar.operation], last - first), paint.text, ground, bold=wrong)
    canvas.put(left + last, y, MARKS[bar.fate], hue, ground, bold=True)


def _axis(canvas: Canvas, rect: Rect, left: int, y: int, layout: Layout) -> None:
    paint = canvas.palette
    canvas.put(left, y, "─" * layout.width, paint.faint)
    if layout.missing:
        earlier = _missing(layout)
        canvas.right(rect.right - 1, y + 1, Span(earlier, paint.muted))
    if layout.view.timed:
        canvas.put(rect.x, y + 1, "s", paint.muted)
        _ticks(canvas, left, y, layout)
    else:
        canvas.put(left, y + 1, say("report.untimed"), paint.muted)
    about = next((bar for bar in layout.view.bars if bar.fate is Fate.WRONG), None)
    if about is not None:
        canvas.put(left + layout.columns[about.operation][1], y, MARKS[about.fate], paint.wrong, bold=True)


def _missing(layout: Layout) -> str:
    return say("report.no-room", missing=layout.missing) if layout.missing else ""


def _ticks(canvas: Canvas, left: int, y: int, layout: Layout) -> None:
    """A tick at each round instant for which there is room."""
    if not layout.points:
        return
    begin, end = layout.points[0][0], layout.points[-1][0]
    most = max(1, layout.width // TICK)
    room = layout.width - width_of(_missing(layout)) - (2 if layout.missing else 0)
    step = next((step for step in SLICE_STEPS_US if (end - begin) // step <= most), SLICE_STEPS_US[-1])
    free = 0
    for at in range(-(-begin // step) * step, end + 1, step):
        column, text = column_of(layout.points, at, layout.width), _seconds(at, step)
        start = column - width_of(text) // 2
        if start >= free and start + width_of(text) <= room:
            canvas.put(left + column, y, "┴", canvas.palette.faint)
            canvas.put(left + start, y + 1, text, canvas.palette.muted)
            free = start + width_of(text) + 2


def _seconds(at: int, step: int) -> str:
    decimals = max(1, 6 - (len(str(step)) - 1)) if step < SECOND_US else 0
    return f"{at / SECOND_US:.{decimals}f}"


def _happening(canvas: Canvas, left: int, y: int, happening: Happening, layout: Layout) -> None:
    """A fault from its begin to its end, or a move at its moment."""
    paint = canvas.palette
    first = column_of(layout.points, happening.at, layout.width)
    if happening.kind == "move":
        left_of, right_of = f"{happening.text} ▲", f"▲ {happening.text}"
        if measure([right_of]) > layout.width - first and measure([left_of]) <= first + 1:
            canvas.put(left + first + 1 - measure([left_of]), y, left_of, paint.you)
        else:
            canvas.put(left + first, y, clip(right_of, layout.width - first), paint.you)
        return
    last = first if happening.until is None else column_of(layout.points, happening.until, layout.width)
    wall = "".join("╲╱"[column % 2] for column in range(first, last + 1))
    text = f" {happening.text} "
    text = clip(text, len(wall) - 4) if len(wall) >= WALL_NAMED else text
    if happening.until is None:
        canvas.put(left + first, y, clip(f"✕{text}", layout.width - first), paint.fault)
    elif len(wall) >= width_of(text) + 4:
        canvas.put(left + first, y, wall, paint.fault)
        canvas.put(left + first + (len(wall) - width_of(text)) // 2, y, text, paint.fault, bold=True)
    else:
        after = canvas.put(left + first, y, wall, paint.fault)
        canvas.put(after, y, clip(text, left + layout.width - after), paint.fault)


# ── SESSIONS: a judged history, its sessions as columns and its events downwards; what cannot be right is lit.
#
#  17.102  us0               eu2               us3
#  17.110  ┃ w k3=v57        ┃ r k3
#  17.131  ✓                 ┃
#  17.140                    ≠ r k3=v41 n3     ┃ r k1
#
# Rows are events, so what returned before another was called stands above it, whatever the clock says.

SLICE_TIMES = 10  # cells of the instants
COLUMN = 18  # cells of a session, at least
EVERY = 4  # rows between two instants


def draw_sessions(
    canvas: Canvas, rect: Rect, view: Rows, lit: Collection[int], wrong: Collection[int], skip: int = 0
) -> None:
    """`lit` are the operations of one anomaly, `wrong` the charged ones of all; so many sessions are to `skip`."""
    lanes, paint = view.slice.lanes[skip:], canvas.palette
    fit = max(1, (rect.width - SLICE_TIMES) // COLUMN)
    width = (rect.width - SLICE_TIMES) // max(1, min(fit, len(lanes)))
    chart = Chart(canvas, Rect(rect.x, rect.y + 1, rect.width, rect.height - 1), view)
    chart.instants()
    for happening in view.slice.happenings:
        chart.happening(happening)
    for place, lane in enumerate(lanes[:fit]):
        x = rect.x + SLICE_TIMES + place * width
        named = any(bar.operation in lit for bar in lane.bars)
        canvas.put(x, rect.y, clip(lane.name, width - 1), paint.text if named else paint.muted, bold=True)
        for bar in lane.bars:
            fate = Fate.WRONG if bar.operation in wrong else bar.fate
            chart.bar(x, width, bar, fate, lit=bar.operation in lit)
    if len(lanes) > fit:
        canvas.put(rect.x, rect.y, f"+{len(lanes) - fit} →", paint.you)


class Chart:
    """What is under the names."""

    def __init__(self, canvas: Canvas, rect: Rect, view: Rows) -> None:
        self._canvas, self._rect, self._view = canvas, rect, view

    def instants(self) -> None:
        for y, event in enumerate(self._view.events[: self._rect.height]):
            if y % EVERY == 0:
                seconds, rest = divmod(event.at, SECOND_US)
                told = f"{seconds}.{rest // 1000:03}" if self._view.slice.timed else f"{event.place:,}"
                self._canvas.put(self._rect.x, self._rect.y + y, told, self._canvas.palette.muted)

    def happening(self, it: Happening) -> None:
        """A line across, where it begins."""
        row = self._view.row_at(it.at)
        if 0 < row < min(self._rect.height, len(self._view.events)):
            width = self._rect.width - SLICE_TIMES
            text = clip(f"╌╌ {it.text} ", width)
            text += "╌" * (width - width_of(text))
            self._canvas.put(self._rect.x + SLICE_TIMES, self._rect.y + row, text, self._canvas.palette.fault)

    def bar(self, x: int, width: int, bar: Bar, fate: Fate, *, lit: bool) -> None:
        """From its call to its return, with how it ended; one without an end has its mark at its call."""
        paint, canvas = self._canvas.palette, self._canvas
        hue = paint.wrong if fate is Fate.WRONG else paint.ok if fate is Fate.OK else paint.unanswered
        first = self._view.row(bar.called)
        last = first if bar.returned is None else self._view.row(bar.returned)
        for row in range(max(0, first), min(last + 1, self._rect.height)):
            canvas.put(x, self._rect.y + row, "┃", hue if lit else paint.dim)
        text = clip(f"{bar.text} {bar.node}".rstrip(), width - 3)
        if 0 <= first < self._rect.height:
            canvas.put(x + 2, self._rect.y + first, text, paint.text if lit else paint.muted, bold=lit)
        if 0 <= last < self._rect.height and (bar.returned is None or bar.returned <= self._view.until):
            canvas.put(x, self._rect.y + last, MARKS[fate], hue, bold=True)
