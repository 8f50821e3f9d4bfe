"""The timeline: faults above, what was served in the middle, your moves below, and one playhead.

    ···········▏╲╱╲╱▼ cut east | west ·····    what the world did, and what was forecast
    ▄▄▄▄▄▄▄▄▄▄▄▄╱╱╱╱┃                          every column is some milliseconds; trouble is bright
    ████████████████┃······················
    0:00──────┬─────┃──0:30──────┬─────────
             tune scope

The future is empty but for warnings. With under five rows the middle is one row and moves are marks on the axis.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import lru_cache
from itertools import pairwise
from typing import TYPE_CHECKING, NamedTuple

from capgame.draw.canvas import Canvas, Meta, Rect, Span
from capgame.draw.cells import clip, width_of
from capgame.draw.look import Look, Planned
from capgame.levels.level import Level, Region
from capgame.nemesis.sentences import label, tag
from capgame.nemesis.words import FAULTS, Fault
from capgame.telling.shift_view import FaultSpan, MoveMark, SecondView, ShiftView, in_sight
from capgame.values.units import SECOND_US, clock, show_rate
from capgame.words import say

if TYPE_CHECKING:
    from capgame.telling.causes import CauseView
    from capgame.telling.postmortem_view import PostmortemView

LABEL = 8  # cells at least from one time to the next
APART = " · "  # between moves that share a label
_HEIGHTS = "▁▂▃▄▅▆▇█"
BLIP = 4  # times shorter than a fault that began with it
# What stands at the beginning of a fault, by what it is drawn as; a cut's wall speaks for itself.
MARKS = {
    "cut": "", "crash": "✕", "pause": "‖", "slow": "≈", "load": "≈", "link": "╳", "clock": "▏", "disk": "▏",
    "order": "▸",
}  # fmt: skip


class Axis(NamedTuple):
    """Where the instants of a run stand, on every picture that has them: from column `left`, `columns` on."""

    left: int
    columns: int
    duration: int

    def column(self, at: int) -> int:
        return self.left + max(0, at) * self.columns // max(1, self.duration)

    def instant(self, x: int) -> int:
        """At which a column begins."""
        return (x - self.left) * self.duration // max(1, self.columns)


def jagged(length: int) -> str:
    """A fault, for as long as it lasts."""
    return ("╱╲" * length)[:length]


def _name_within(room: int, *names: str) -> str:
    """The first of a fault's names that fits, between blanks; or nothing."""
    return next((f" {said} " for said in names if said and width_of(said) <= room), "")


def _sharing(fault: FaultSpan, faults: Sequence[FaultSpan], duration: int) -> list[FaultSpan]:
    """Those whose piece this one's lies over, itself too, in the script's order. A blip does not name a long one."""

    def length(one: FaultSpan) -> int:
        return (one.ends or duration) - one.begins

    return [one for one in faults if one.begins == fault.begins and BLIP * length(one) >= length(fault)]


def _names(faults: Sequence[FaultSpan]) -> tuple[str, ...]:
    """Of faults that began together: all their names, or that of the first, which a script tells as the main one."""
    together = say("words.semicolon").join(dict.fromkeys(fault.label for fault in faults))
    return (together, faults[0].label, faults[0].tag) if faults else ()


def column_of(view: ShiftView, width: int, at: int) -> int:
    return column_at(view.duration, width, at)


def column_at(duration: int, width: int, at: int) -> int:
    """Where an instant of a shift stands on a timeline of this width."""
    return Axis(1, width - 3, duration).column(at)


def second_at(duration: int, width: int, x: int) -> int:
    """The second under the middle of a column: what a click there means."""
    at = max(0, 2 * x - 1) * duration // (2 * max(1, width - 3))
    return min(at, duration) // SECOND_US


def draw_timeline(canvas: Canvas, view: ShiftView, look: Look) -> None:
    """All lanes, and the playhead over them."""
    if canvas.width < 12:
        return
    rows = 2 if canvas.height >= 5 else 1
    known = look.whole or view
    head = column_of(view, canvas.width, view.now if look.playhead is None else look.playhead)
    _faults(canvas, known, head)
    for place, fault in enumerate(look.script or ()):
        _planned(canvas, known, fault, place, head)
    draw_served(canvas, known, rows)
    axis = rows + 1
    _axis(canvas, known, axis, head)
    _moves(canvas, known, axis, named=canvas.height >= 5)
    _playhead(canvas, head, axis)


# -- what the world did


def _faults(canvas: Canvas, view: ShiftView, head: int) -> None:
    paint, now = canvas.palette, column_of(view, canvas.width, view.now)
    canvas.put(1, 0, "·" * (canvas.width - 2), paint.faint)
    in_order = sorted(view.faults, key=lambda f: (f.begins, f.ends or view.duration))
    on_now = [f.label for f in in_order if f.kind != "warning" and f.begins <= view.now and _lasts(f, view.now)]
    view = replace(view, faults=tuple(in_sight(view.faults, view.duration)))
    begun = [f for f in view.faults if f.kind != "warning" and f.begins <= view.now]
    begun.sort(key=lambda f: (f.begins, f.ends or view.duration))  # of two that begin together the longer is on top
    for place, fault in enumerate(begun):
        following = begun[place + 1].begins if place + 1 < len(begun) else None
        _fault(canvas, view, fault, following, now, head)
    for fault in view.faults:
        if fault.kind == "warning":
            _warning(canvas, view, fault)
    lasting = [fault for fault in begun if _lasts(fault, view.now)]
    if lasting:
        _lasting_label(canvas, view, lasting, on_now, now)


def _lasting_label(canvas: Canvas, view: ShiftView, lasting: list[FaultSpan], labels: list[str], now: int) -> None:
    """What is on now, after the playhead: all of it, or the newest. Where the end, or a warning, leaves no room, the
    newest is named in its own piece, or not at all: over an older one it would be read as that one's name."""
    coming = [column_of(view, canvas.width, f.begins) for f in view.faults if f.kind == "warning"]
    room_after = min([x for x in coming if x > now], default=canvas.width - 1) - now - 3
    together = [fault for fault in view.faults if fault in lasting and fault.begins == lasting[-1].begins]
    newest = together[0]
    label = say("words.semicolon").join(dict.fromkeys(labels))
    over = [fault.ends for fault in view.faults if fault.ends is not None and fault.ends <= view.now]  # they have names
    room_before = now - column_of(view, canvas.width, max([newest.begins, *over])) - 2
    if width_of(label) > room_after:
        label = _name_within(max(room_after, room_before), *_names(together)).strip()
    if width_of(label) <= room_after:
        canvas.put(now + 2, 0, label, canvas.palette.fault, bold=True)
    elif width_of(label) <= room_before:
        canvas.put(now - 1 - width_of(label), 0, label, canvas.palette.fault, canvas.palette.background, bold=True)


def _lasts(fault: FaultSpan, now: int) -> bool:
    return fault.ends is None or fault.ends > now


def _fault(
    canvas: Canvas, view: ShiftView, fault: FaultSpan, following: int | None, now: int, head: int
) -> None:  # fmt: skip
    """A jagged piece from its beginning to its end, with its name in it where it fits, and not under the playhead."""
    paint = canvas.palette
    begin = column_of(view, canvas.width, fault.begins)
    over = not _lasts(fault, view.now)
    end = column_of(view, canvas.width, fault.ends) if over and fault.ends is not None else now
    length = max(1, end - begin)
    canvas.put(begin, 0, jagged(length), paint.fault, paint.fault_band)
    room = (end if following is None else min(end, column_of(view, canvas.width, following))) - begin
    ended = [one for one in view.faults if one.kind != "warning" and not _lasts(one, view.now)]
    beneath = [one for one in ended if one.begins == fault.begins]
    named = max(beneath, key=lambda one: one.ends or 0) if beneath and not over else fault  # in what was its piece
    room = min(room, column_of(view, canvas.width, named.ends or view.duration) - begin)
    if name := _name_within(room - 3, *_names(_sharing(named, ended, view.duration))):
        canvas.put(_clear_of(head, begin + 1, width_of(name), begin + room), 0, name, paint.text, paint.fault_band)
    else:
        canvas.put(begin, 0, "▏", paint.fault)
    if mark := MARKS[fault.kind]:
        canvas.put(begin, 0, mark, paint.fault, paint.fault_band, bold=True)


def _clear_of(head: int, x: int, length: int, end: int) -> int:
    """Where a name goes that would stand at `x`: behind the playhead, if that is in it and `end` leaves room."""
    return head + 1 if x <= head < x + length and head + 1 + length <= end else x


def _warning(canvas: Canvas, view: ShiftView, fault: FaultSpan) -> None:
    paint = canvas.palette
    begin = column_of(view, canvas.width, fault.begins)
    end = column_of(view, canvas.width, fault.ends if fault.ends is not None else view.duration)
    length = max(width_of(fault.label) + 4, end - begin)
    begin = max(1, min(begin, canvas.width - 1 - length))
    canvas.put(begin, 0, "╌" * length, paint.fault)
    canvas.put(begin + 1, 0, f" {fault.label} ", paint.fault)


def _planned(canvas: Canvas, view: ShiftView, fault: Planned, place: int, head: int) -> None:
    """What a script that is being built has for later, in grey; whatever is in it can be clicked, and chosen."""
    paint, width = canvas.palette, canvas.width
    begin = column_of(view, width, fault.begins)
    end = column_of(view, width, view.duration if fault.ends is None else min(fault.ends, view.duration))
    length = max(1, end - begin)
    if fault.begins > view.now:
        canvas.put(begin, 0, jagged(length), paint.muted, paint.panel)
        canvas.put(begin + 1, 0, _name_within(length - 3, fault.label, fault.tag), paint.data, paint.panel)
    if fault.chosen:
        label = f" {fault.label} "
        x = _clear_of(head, max(1, min(begin, width - 1 - width_of(label))), width_of(label), width - 1)
        canvas.put(begin, 0, "━" * length, paint.background, paint.you)
        canvas.put(x, 0, label, paint.background, paint.you, bold=True)
    canvas.mark(Rect(begin, 0, length, 1), ("fault", str(place)))


# -- what was served


def draw_served(canvas: Canvas, view: ShiftView, rows: int) -> None:
    """What was served until now, from row 1 on."""
    now, paint = column_of(view, canvas.width, view.now), canvas.palette
    canvas.put(1, rows, "·" * (canvas.width - 2), paint.faint)
    columns = _columns(view.duration, canvas.width)
    for row in range(1, rows + 1):
        canvas.marks(1, row, [meta for _, meta in columns])
    for x, (seconds, _) in enumerate(columns[: now - 1], start=1):
        counts = _sum(view.seconds[seconds])
        if any(counts) and canvas.ink.coloured:
            _column(canvas, x, rows, rows, counts)
        elif any(counts):
            _column_in_shapes(canvas, x, rows, counts)


@lru_cache(64)
def _columns(duration: int, width: int) -> tuple[tuple[slice, Meta], ...]:
    """Of every column from 1 on: the seconds that it sums up, and what a click there means. Where a second has many
    columns, each sums up the one it mostly is."""
    found = []
    for x in range(1, width - 1):
        first, after = (Axis(1, width - 3, duration).instant(x + step) // SECOND_US for step in (0, 1))
        middle = second_at(duration, width, x)
        found.append(
            (slice(first, after) if after - first >= 2 else slice(middle, middle + 1), ("second", str(middle)))
        )
    return tuple(found)


def _sum(seconds: tuple[SecondView, ...]) -> tuple[int, int, int]:
    """(ok, late or refused, wrong) of all of them."""
    return sum(s.ok for s in seconds), sum(s.late + s.refused for s in seconds), sum(s.wrong for s in seconds)


def _column(canvas: Canvas, x: int, bottom: int, rows: int, counts: tuple[int, int, int]) -> None:
    """Served below, trouble above it. Any trouble keeps an eighth, without colour a cell."""
    paint, (ok, missed, wrong) = canvas.palette, counts
    trouble, shape = (paint.wrong, "╳") if wrong >= missed else (paint.unanswered, "╱")
    level = ok * rows * 8 // sum(counts)
    for row in range(rows):
        part, y = level - 8 * row, bottom - row
        if part >= 8:
            canvas.put(x, y, "█", paint.ok_fill)
        elif not canvas.ink.coloured:
            canvas.put(x, y, shape)
        elif part <= 0:
            canvas.put(x, y, "█", trouble)
        else:
            canvas.put(x, y, _HEIGHTS[part - 1], paint.ok_fill, trouble)


def _column_in_shapes(canvas: Canvas, x: int, rows: int, counts: tuple[int, int, int]) -> None:
    _, unanswered, wrong = counts
    trouble = "╳" if wrong and wrong >= unanswered else "╱" if unanswered else ""
    if rows == 1:
        canvas.put(x, 1, trouble or "█")
    else:
        canvas.put(x, 1, trouble or "▄")
        canvas.put(x, 2, "█" if counts[0] else trouble)


# -- the axis, the moves, the playhead


def _axis(canvas: Canvas, view: ShiftView, y: int, head: int) -> None:
    paint = canvas.palette
    canvas.put(1, y, "─" * (canvas.width - 2), paint.faint)
    seconds = view.duration // SECOND_US
    wide = next((each for each in (30, 60, 120) if each * (canvas.width - 3) >= LABEL * seconds), 300)
    for second in range(0, seconds + 1, wide // 3):
        x = column_of(view, canvas.width, second * SECOND_US)
        if second % wide and second != seconds:
            canvas.put(x, y, "┬", paint.dim)
            continue
        label = clock(second * SECOND_US, tenths=False)
        x = min(x, canvas.width - 1 - width_of(label))
        if not _covered(canvas, view, x, width_of(label), head):
            canvas.spans(x, y, Span(label, paint.muted, meta=("second", str(min(second, seconds - 1)))))


def _covered(canvas: Canvas, view: ShiftView, x: int, length: int, head: int) -> bool:
    """Whether a mark or the playhead would stand in the label."""
    marks = [column_of(view, canvas.width, move.at) for move in view.moves]
    return any(x - 1 <= mark <= x + length for mark in [*marks, head])


def _moves(canvas: Canvas, view: ShiftView, axis: int, *, named: bool) -> None:
    paint = canvas.palette
    for move in view.moves:
        canvas.put(column_of(view, canvas.width, move.at), axis, "▲", paint.you, bold=True)
    for start, moves in _named(view, canvas.width) if named else ():
        dots = Span(APART, paint.muted)
        labels = [Span(move.label, paint.you if move.done else paint.muted) for move in moves]
        canvas.spans(start, axis + 1, *[span for label in labels for span in (dots, label)][1:])


def _named(view: ShiftView, width: int) -> list[tuple[int, list[MoveMark]]]:
    """Under their marks; moves whose labels would meet share one, in their order."""
    groups: list[tuple[int, int, list[MoveMark]]] = []  # where it begins and ends
    for move in view.moves:
        moves: list[MoveMark] = [move]
        begin, end = _span(view, width, moves)
        while groups and begin <= groups[-1][1] + 1:
            moves = [*groups.pop()[2], *moves]
            begin, end = _span(view, width, moves)
            while end >= width and len(moves) > 1:  # the latest count
                moves = moves[1:]
                begin, end = _span(view, width, moves)
        groups.append((begin, end, moves))
    return [(begin, moves) for begin, _, moves in groups]


def _span(view: ShiftView, width: int, moves: list[MoveMark]) -> tuple[int, int]:
    """Where a label of these moves begins and ends."""
    length = width_of(APART.join(move.label for move in moves))
    middle = (column_of(view, width, moves[0].at) + column_of(view, width, moves[-1].at)) // 2
    begin = max(1, min(middle - length // 2, width - 1 - length))
    return begin, begin + length


def _playhead(canvas: Canvas, x: int, axis: int) -> None:
    x, paint = min(x, canvas.width - 2), canvas.palette
    canvas.put(x, 0, "▼", paint.text, bold=True)
    for y in range(1, axis + 1):
        canvas.put(x, y, "┃", paint.text, bold=True)


# ── The course of a whole shift in a few rows: what the world did, what was served each second, and your moves.
#
# ············▏╲╱ cut n3 | n1 n2 ╱╲╱╲╱╲················
# ████████████▅▅▅▅███████████████████████████████████
# 0:00────────━━━━▲───────0:30───────────────────1:00    the selected cause is underlined
#                 route eu n1

ROWS_LEAST = 5  # head, faults, one row of bars, axis, moves
BARS_MOST = 5


def draw_course(canvas: Canvas, rect: Rect, report: PostmortemView, selected: CauseView | None) -> None:
    """The section; more rows than it needs stay empty."""
    if rect.height < ROWS_LEAST or rect.width < 24 or not report.seconds:
        return
    canvas.rule(rect.x, rect.y, rect.width, say("screens.the-shift"), say("screens.served-each-second"))
    bars = min(BARS_MOST, rect.height - ROWS_LEAST + 1)
    _course_faults(canvas, rect, rect.y + 1, report)
    for x in range(rect.width):
        counts, bottom = _sum(_seconds_of(report, rect.width, x)), rect.y + 1 + bars
        if any(counts):
            _column(canvas, rect.x + x, bottom, bars, counts)
        else:
            canvas.put(rect.x + x, bottom, "·", canvas.palette.faint)
    axis = rect.y + 2 + bars
    _course_axis(canvas, rect, axis, report, selected)
    _course_moves(canvas, rect, axis, report)


def course_column(report: PostmortemView, width: int, at: int) -> int:
    return min(width - 1, Axis(0, width, report.duration).column(at))


def _seconds_of(report: PostmortemView, width: int, x: int) -> tuple[SecondView, ...]:
    """The seconds under a column; on a wide canvas neighbours share one."""
    seconds = len(report.seconds)
    first = x * seconds // width
    return report.seconds[first : max(first + 1, (x + 1) * seconds // width)]


def _course_faults(canvas: Canvas, rect: Rect, y: int, report: PostmortemView) -> None:
    canvas.put(rect.x, y, "·" * rect.width, canvas.palette.faint)
    report = replace(report, faults=tuple(in_sight(report.faults, report.duration)))
    faults = sorted(report.faults, key=lambda f: (f.begins, f.ends or report.duration))  # the longer one is on top
    for place, fault in enumerate(faults):
        following = faults[place + 1].begins if place + 1 < len(faults) else report.duration
        _course_fault(canvas, rect, y, report, fault, following)


def _course_fault(
    canvas: Canvas, rect: Rect, y: int, report: PostmortemView, fault: FaultSpan, following: int
) -> None:  # fmt: skip
    """A jagged piece with its name in it, or with its tag, where the next one leaves room."""
    paint = canvas.palette
    ends = report.duration if fault.ends is None else fault.ends
    begin, end = course_column(report, rect.width, fault.begins), course_column(report, rect.width, ends)
    length = max(1, end - begin)
    canvas.put(rect.x + begin, y, jagged(length), paint.fault, paint.fault_band)
    room = min(end, course_column(report, rect.width, max(following, fault.begins))) - begin - 4
    name = _name_within(room, *_names(_sharing(fault, report.faults, report.duration)))
    canvas.put(rect.x + begin + 2, y, name, paint.text, paint.fault_band)


def _course_axis(canvas: Canvas, rect: Rect, y: int, report: PostmortemView, selected: CauseView | None) -> None:
    paint = canvas.palette
    canvas.put(rect.x, y, "─" * rect.width, paint.faint)
    if selected is not None:
        begin = course_column(report, rect.width, selected.first_us)
        length = course_column(report, rect.width, selected.last_us) - begin + 1
        canvas.put(rect.x + begin, y, "━" * length, paint.you, bold=True)
    for at in range(0, report.duration + 1, 30 * SECOND_US):
        label = clock(at, tenths=False)
        x = min(course_column(report, rect.width, at), rect.width - width_of(label))
        if not any(x <= course_column(report, rect.width, move.at) < x + width_of(label) for move in report.moves):
            canvas.put(rect.x + x, y, label, paint.muted)


def _course_moves(canvas: Canvas, rect: Rect, axis: int, report: PostmortemView) -> None:
    """Each move under its instant. Names that would run into each other stand side by side."""
    paint = canvas.palette
    marks = [(course_column(report, rect.width, move.at), move) for move in report.moves]
    for column, _ in marks:
        canvas.put(rect.x + column, axis, "▲", paint.you, bold=True)
    for start, moves in _course_named(marks, rect.width):
        names = [Span(name, paint.you, bold=True) for name in _that_fit([move.label for move in moves], rect.width)]
        spans = [span for name in names for span in (Span(APART, paint.muted), name)][1:]
        canvas.spans(rect.x + start, axis + 1, *spans)


def _that_fit(names: list[str], room: int) -> list[str]:
    """As many as there is room for, whole, and how many others there are."""
    for shown in range(len(names), 0, -1):
        said = [*names[:shown], *([say("screens.more", count=len(names) - shown)] if shown < len(names) else [])]
        if width_of(APART.join(said)) <= room:
            return said
    return []


def _course_named(marks: Sequence[tuple[int, MoveMark]], width: int) -> list[tuple[int, list[MoveMark]]]:
    """Where each row of names begins. One that would run into the one before it, or out of the picture, joins it."""
    groups: list[tuple[int, list[MoveMark]]] = []
    for column, move in marks:
        start, moves = _start(column, [move], width), [move]
        while groups and start < groups[-1][0] + _length(groups[-1][1]) + 2:
            before, earlier = groups.pop()
            moves = [*earlier, *moves]
            start = _start(before, moves, width)
        groups.append((start, moves))
    return groups


def _start(column: int, moves: Sequence[MoveMark], width: int) -> int:
    return max(0, min(column, width - _length(moves)))


def _length(moves: Sequence[MoveMark]) -> int:
    return width_of(APART.join(move.label for move in moves))


# ── What a level's file says will happen, on one axis of time: what customers ask, and every fault from its beginning
# on.
#
#      LOAD ──────────────────────────────── 20/s at 0:12
#       north ▅▅▅▅▅▅▅▅▅▅▅▅▅┃▅▅▅▅▅▅▅▅▅▅▅▅▅▅▅▅▅▅▅▅▅  12/s
#       south ▃▃▃▃▃▃▃▃▃▃▃▃▃┃▃▃▃▃▃▃▃▃▃▃▃▃▃▃▃▃▃▃▃▃▃   8/s
#      ········╱╲ cut n3 | n1 n2 ╲╱╲╱╲╱·····
#      0:00─────┬───────┬──────0:30
#
# Nothing has to be played for it: it is drawn while an author types. Where a night decides, it is as on the level's
# own.

LANES_MOST = 5  # rows of faults that overlap; the rest of them are counted


def script_rows(level: Level) -> int:
    lanes = _lanes(level.faults)
    return 1 + sum(bool(region.clients) for region in level.cluster.regions) + max(1, min(LANES_MOST, len(lanes))) + 1


def draw_script(canvas: Canvas, x: int, y: int, width: int, level: Level, at: int) -> int:
    """All of it, with a playhead at an instant; gives the row after it. A fault is `("fault", "0")` to the mouse."""
    paint = canvas.palette
    asking = [region for region in level.cluster.regions if region.clients]
    rates = [_rate(region, at) for region in asking]
    canvas.rule(
        x,
        y,
        width,
        say("screens.what-happens"),
        say("screens.asked-at", rates=show_rate(sum(rates)), at=clock(at, tenths=False)),
    )
    part = Canvas(width, script_rows(level) - 1, paint, canvas.ink)
    most = max((step.milli for region in asking for step in region.clients), default=1)
    for row, region in enumerate(asking):
        _load(part, row, region, level.duration_us, most, at)
    row = len(asking)
    lanes = _lanes(level.faults)
    for lane in lanes[:LANES_MOST] or [[]]:
        part.put(1, row, "·" * (width - 2), paint.faint)
        for place in lane:
            _script_fault(part, row, level, place)
        row += 1
    if left := sum(map(len, lanes[LANES_MOST:])):
        part.right(width - 1, row - 1, Span(" " + say("screens.and-more", count=left), paint.muted))
    _script_axis(part, row, level.duration_us)
    head = column_at(level.duration_us, width, at)
    for lane_row in range(len(asking), row):
        part.put(head, lane_row, "┃", paint.text, bold=True)
    canvas.paste(x, y + 1, part)
    return y + 1 + part.height


def _rate(region: Region, at: int) -> int:
    return [step.milli for step in region.clients if step.at <= at][-1]


def _load(canvas: Canvas, row: int, region: Region, duration: int, most: int, at: int) -> None:
    """How much customers of a region ask, as heights over time, with the rate of this instant over them."""
    paint, width = canvas.palette, canvas.width
    ends = (*(step.at for step in region.clients[1:]), duration)
    for step, until in zip(region.clients, ends, strict=True):
        first, after = column_at(duration, width, step.at), column_at(duration, width, until)
        height = _HEIGHTS[max(0, -(-step.milli * len(_HEIGHTS) // max(1, most)) - 1)]
        canvas.put(first, row, height * (after - first), paint.link)
    name = clip(f" {region.name} {show_rate(_rate(region, at))} ", width - 2)
    canvas.put(1, row, name, paint.data)


def _lanes(faults: tuple[Fault, ...]) -> list[list[int]]:
    """Faults by their place in the script, those that overlap in rows of their own."""
    lanes: list[list[int]] = []
    for place, fault in sorted(enumerate(faults), key=lambda each: each[1].at):
        lane = next((lane for lane in lanes if _over_by(faults[lane[-1]], fault.at)), None)
        if lane is None:
            lane = []
            lanes.append(lane)
        lane.append(place)
    return lanes


def _over_by(fault: Fault, at: int) -> bool:
    if fault.for_us is None:
        return not FAULTS[fault.word].lasts and fault.at < at
    return fault.at + fault.for_us <= at


def _script_fault(canvas: Canvas, row: int, level: Level, place: int) -> None:
    """From its beginning to its end, with its name in it, or behind it where that is shorter."""
    paint, fault, duration = canvas.palette, level.faults[place], level.duration_us
    ends = fault.at + (fault.for_us or 0) if fault.for_us is not None or not FAULTS[fault.word].lasts else duration
    begin, end = (column_at(duration, canvas.width, at) for at in (fault.at, min(ends, duration)))
    length, meta = max(1, end - begin), ("fault", str(place))
    canvas.put(begin, row, jagged(length), paint.fault, paint.fault_band, meta=meta)
    canvas.put(
        begin, row, MARKS[FAULTS[fault.word].drawn_as] or "▏", paint.fault, paint.fault_band, bold=True, meta=meta
    )
    after = _next_begins(level, place, canvas.width)
    name = _name_within(max(length - 3, after - begin - length - 2), label(fault), tag(fault))
    if width_of(name) + 1 <= length:
        canvas.put(begin + 1, row, name, paint.text, paint.fault_band, meta=meta)
    elif begin + length + width_of(name) <= after:
        canvas.put(begin + length, row, name, paint.data, meta=meta)


def _next_begins(level: Level, place: int, width: int) -> int:
    """Where the fault after it in its row begins, or the row ends."""
    lane = next(lane for lane in _lanes(level.faults) if place in lane)
    following = next((after for before, after in pairwise(lane) if before == place), None)
    return width - 1 if following is None else column_at(level.duration_us, width, level.faults[following].at)


def _script_axis(canvas: Canvas, row: int, duration: int) -> None:
    """A click on it means the second there."""
    paint, width = canvas.palette, canvas.width
    canvas.put(1, row, "─" * (width - 2), paint.faint)
    seconds = duration // SECOND_US
    step = next(step for step in (10, 30, 60, 300) if seconds // step * 7 < width or step == 300)
    for second in range(0, seconds + 1, step):
        mark = clock(second * SECOND_US, tenths=False)
        column = min(column_at(duration, width, second * SECOND_US), width - 1 - width_of(mark))
        canvas.put(column, row, mark, paint.muted)
    axis = Axis(1, width - 3, duration)
    canvas.marks(1, row, [("second", str(axis.instant(x) // SECOND_US)) for x in range(1, width - 1)])
