"""A sequence diagram: time in steps, a lifeline for each node and customer, and what went between them.

          1 15.0          2 21.0          3 21.1           4 29.1
          ╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱
    north3                                 ● w v163
                                           │
    n1    ─────────────────────────────────●╎━━━━━━━━━━━━━━✕─────────
                                            ✕
    n2    ──────────────────♛────────────────────────────────────────

Rules:
1. Steps are as far apart as each other, whatever the clock says: the instant stands above each.
2. A node's line is thick while it has what was written.
3. What was said to somebody is a line from the one to the other; a message that was lost ends in a cross.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from capgame.draw.canvas import Canvas, Rect, Span
from capgame.draw.cells import clip, clip_middle, excerpt, fitting, pad, width_of, wrap
from capgame.draw.look import Look
from capgame.draw.shift import draw_footer, draw_too_small, too_small
from capgame.draw.time_axis import ROWS_LEAST, draw_course
from capgame.moments.keeper import WRONG, Call, Message, SpaceTime
from capgame.telling.diagram import Hop, SequenceView, Step, instants
from capgame.values.units import SECOND_US
from capgame.words import later, phrase, say, term

if TYPE_CHECKING:
    from capgame.telling.causes import CauseView
    from capgame.telling.postmortem_view import PostmortemView

NAME_MOST = 12
MARKS = {"ok": "●", "wrong": "≠", "missed": "?", "lost": "✕", "fault": "✕", "move": "♛", "takes over": "♛"}


def sequence_rows(view: SequenceView, spacing: int) -> int:
    return 2 + (len(view.lines) - 1) * spacing + 1


def draw_sequence(canvas: Canvas, rect: Rect, view: SequenceView, spacing: int = 2, *, timed: bool = True) -> None:
    """Steps are numbered, and if it is `timed` have their instants beside that."""
    names = min(NAME_MOST, max(width_of(line.name) for line in view.lines)) + 2
    each = max(1, (rect.width - names) // len(view.steps))
    picture = Picture(canvas, rect, view, rect.x + names, each, spacing)
    picture.heads(timed=timed)
    picture.wall()
    picture.lifelines()
    for place, step in enumerate(view.steps):
        picture.step(place, step)
    for hop in view.hops:
        picture.hop(hop)


class Picture:
    """The diagram on its canvas: where each step and each lifeline stands."""

    def __init__(self, canvas: Canvas, rect: Rect, view: SequenceView, left: int, each: int, spacing: int) -> None:
        self._canvas, self._rect, self._view = canvas, rect, view
        self._left, self._each = left, each
        self._rows = {line.name: rect.y + 2 + spacing * place for place, line in enumerate(view.lines)}

    def _x(self, place: int) -> int:
        return self._left + self._each * place

    def heads(self, *, timed: bool) -> None:
        paint = self._canvas.palette
        for place, (step, said) in enumerate(zip(self._view.steps, instants(self._view.steps), strict=True)):
            x = self._canvas.put(self._x(place), self._rect.y, str(place + 1), step_hue(self._canvas, step), bold=True)
            if timed:
                self._canvas.put(x + 1, self._rect.y, clip(said, max(0, self._each - 3)), paint.muted)

    def wall(self) -> None:
        """How long the fault held."""
        if self._view.wall is None:
            return
        begin, end = self._view.wall
        first, last = self._x(begin), self._rect.right if end is None else self._x(end)
        length = max(1, last - first)
        self._canvas.put(first, self._rect.y + 1, ("╲╱" * length)[:length], self._canvas.palette.fault)

    def lifelines(self) -> None:
        """Names, and who had what was written when."""
        canvas, paint = self._canvas, self._canvas.palette
        for line in self._view.lines:
            y = self._rows[line.name]
            canvas.put(self._rect.x, y, clip(line.name, NAME_MOST), paint.text if line.node else paint.muted)
            if not line.node:
                continue
            canvas.put(self._left, y, "─" * (self._rect.right - self._left), paint.dim)
            for place, has in enumerate(line.has):
                if has:
                    last = place + 1 == len(line.has)
                    ends = self._rect.right if last else self._x(place + 1)
                    canvas.put(self._x(place), y, "━" * (ends - self._x(place)), paint.ok, bold=True)

    def step(self, place: int, step: Step) -> None:
        """Its mark on every line that it went through, a line between them, and its label beside the customer."""
        canvas, hue, x = self._canvas, step_hue(self._canvas, step), self._x(place)
        rows = [self._rows[name] for name in step.touched if name in self._rows]
        if len(rows) > 1:
            for y in range(min(rows) + 1, max(rows)):
                canvas.put(x, y, "│", hue)
        for row, name in zip(rows, [name for name in step.touched if name in self._rows], strict=True):
            customer = not next(line.node for line in self._view.lines if line.name == name)
            answered = step.kind in ("wrong", "missed") and not customer
            canvas.put(x, row, "●" if answered else MARKS[step.kind], hue, bold=True)
            if customer and step.label:
                room = max(1, self._each - 3)
                canvas.put(x + 2, row, clip_middle(step.label, room, room // 2), canvas.palette.text)

    def hop(self, hop: Hop) -> None:
        """From node to node, beside the line of its step; one that was lost stops half way."""
        if hop.source not in self._rows or hop.target not in self._rows:
            return
        canvas, x = self._canvas, self._x(hop.step) + 2
        source, target = self._rows[hop.source], self._rows[hop.target]
        down = 1 if target > source else -1
        hue = canvas.palette.fault if hop.lost else canvas.palette.data
        ends = source + down if hop.lost else target
        for y in range(source + down, ends, down):
            canvas.put(x, y, "╎", hue)
        canvas.put(x, ends, "✕" if hop.lost else "▾" if down > 0 else "▴", hue, bold=True)


def step_hue(canvas: Canvas, step: Step) -> str:
    paint = canvas.palette
    return {
        "fault": paint.fault, "move": paint.you, "takes over": paint.data, "missed": paint.unanswered,
        "wrong": paint.wrong, "lost": paint.wrong,
    }.get(step.kind, paint.ok)  # fmt: skip


# ── SHOW ME: the story of one cause, as a picture and in sentences, and where in the shift it was.
#
# Reading order: what it is of, the diagram, a sentence for each of its steps, and the whole shift under it.

COURSE_ROWS = 9
WAITING = later("report.sequence-waiting")
MISSING = later("report.sequence-missing")


def draw_sequence_page(
    size: tuple[int, int], report: PostmortemView, place: int, view: SequenceView | None, look: Look, *,
    ready: bool = True,
) -> Canvas:  # fmt: skip
    """The whole screen. `place` is that of the cause in `report.causes`; not `ready`: the story is still to come."""
    canvas = look.canvas(*size)
    if too_small(*size):
        draw_too_small(canvas)
        return canvas
    cause = report.causes[place]
    _title_row(canvas, report, cause, view)
    if view is None:
        canvas.put(2, 3, MISSING if ready else WAITING, canvas.palette.muted)
        below = 5 + _text(canvas, 5, cause.sentence)
    else:
        below = _story(canvas, view)
    height = min(COURSE_ROWS, canvas.height - 2 - below)
    if height >= ROWS_LEAST:
        draw_course(canvas, Rect(1, canvas.height - 1 - height, canvas.width - 2, height), report, cause)
    draw_footer(canvas, look)
    return canvas


def _title_row(canvas: Canvas, report: PostmortemView, cause: CauseView, view: SequenceView | None) -> None:
    paint = canvas.palette
    canvas.fill(0, 0, canvas.width, 1, paint.panel)
    hue = paint.wrong if cause.charged else paint.unanswered
    of = say("report.one-of", count=cause.count) if cause.count > 1 else say("report.only-one")
    right = say("report.key", key=clip(view.key, 12)) if view else ""
    x = canvas.put(1, 0, say("report.show-me"), paint.text, paint.panel, bold=True)
    room = canvas.width - x - width_of(right) - 3
    what = clip("  " + phrase("{}: {}", cause.what, of), max(0, room))
    title = fitting(room - width_of(what), f"  {report.title}")
    canvas.spans(x, 0, Span(title, paint.text), Span(what, hue), bg=paint.panel)
    canvas.right(canvas.width - 2, 0, Span(right, paint.muted), bg=paint.panel)


def _story(canvas: Canvas, view: SequenceView) -> int:
    """The diagram, with air between its lines where there is room, and its sentences; gives the row below."""
    told = sum(len(lines) for lines in _sentences(canvas, view))
    room = canvas.height - 4 - told
    spacing = 2 if sequence_rows(view, 2) <= room else 1
    rows = sequence_rows(view, spacing)
    draw_sequence(canvas, Rect(2, 2, canvas.width - 4, rows), view, spacing)
    y = 3 + rows if rows < room else 2 + rows
    paint = canvas.palette
    at = _sentences_at(view)
    for place, (step, lines) in enumerate(zip(view.steps, _sentences(canvas, view), strict=True)):
        instant = f"{instants(view.steps)[place]} s"
        canvas.spans(
            2, y, Span(str(place + 1), step_hue(canvas, step), bold=True),
            Span(f"{instant:>{at - 5}}", paint.muted),
        )  # fmt: skip
        for line in lines:
            canvas.put(at, y, line, paint.text)
            y += 1
    return y


def _sentences_at(view: SequenceView) -> int:
    return 9 + max(map(len, instants(view.steps)))


def _sentences(canvas: Canvas, view: SequenceView) -> list[list[str]]:
    return [wrap(step.sentence, canvas.width - _sentences_at(view) - 2) for step in view.steps]


def _text(canvas: Canvas, y: int, words: str) -> int:
    """A paragraph; gives its height."""
    lines = wrap(words, canvas.width - 4, max(1, canvas.height - 2 - y))
    for row, line in enumerate(lines, y):
        canvas.put(2, row, line, canvas.palette.text)
    return len(lines)


# ── SPACE-TIME: customers and nodes as columns, time downwards, and every message as the line that it is.
#
#            us            n1            n2              n3
#  17.10     │ write k7 ⠑⠢⢄│             │               │
#  17.12     ┃             │⠉⠒⠤⣀         │               │
#  17.14     ✓             │    ⠉⠒⠤⣀⡀    │           ✕⠤⠤⠤│
#
# The slope of a message is its speed. What led to the newest wrong answer is bright.

STEPS_US = (1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000, 200_000)  # of a row
TIMES = 9  # cells of the instants


def draw_space_time(canvas: Canvas, rect: Rect, view: SpaceTime, look: Look, step_us: int, only: str = "") -> None:
    """The last row is the moment itself. `only`: messages from and to this one."""
    wrong = wrap(f"{WRONG} {view.wrong}", rect.width, 4) if view.wrong else []
    said = [*wrong, *excerpt(say("screens.semicolon").join(view.proof), rect.width, 2, clauses=True)] if wrong else []
    for row, line in enumerate(said):
        canvas.put(rect.x, rect.y + row, line, canvas.palette.wrong if row < len(wrong) else canvas.palette.text)
    head = rect.y + len(said)
    diagram = Diagram(look.canvas(rect.width, rect.bottom - head - 1), view, step_us)
    for name, x in diagram.columns.items():
        shown = clip_middle(f"⌂ {name}" if name in view.groups else name, diagram.room_of(name))
        canvas.put(rect.x + x, head, shown, canvas.palette.you if name == only else canvas.palette.text, bold=True)
    for message in view.messages:
        if only in ("", message.source, message.target):
            diagram.message(message)
    for call in view.calls:
        if only in ("", call.group, call.node):
            diagram.call(call)
    canvas.paste(rect.x, head + 1, diagram.canvas)


class Diagram:
    """What is under the names: where each column and each instant stands."""

    def __init__(self, canvas: Canvas, view: SpaceTime, step_us: int) -> None:
        self.canvas, self._view, self._step_us = canvas, view, step_us
        ends = view.columns[-1:] and view.columns[-1] not in view.groups  # a node needs no room for words
        self._each = max(1, (canvas.width - TIMES - 2) // max(1, len(view.columns) - bool(ends)))
        self._said: dict[tuple[int, int], int] = {}  # how long the words are that begin in a cell
        self.columns = {name: TIMES + place * self._each for place, name in enumerate(view.columns)}
        self._since = view.at - (canvas.height - 1) * step_us
        begins = max(0, -self._since // step_us)  # there is nothing before a run
        for name, x in self.columns.items():
            for y in range(begins, canvas.height):
                canvas.put(x, y, "┊" if name in view.groups else "│", canvas.palette.dim)
        for y in range(begins, canvas.height, 4):
            at = max(0, self._since + y * step_us)
            canvas.put(0, y, f"{at // SECOND_US}.{at % SECOND_US // 1000:03}", canvas.palette.muted)

    def room_of(self, name: str) -> int:
        """For the name of a column, up to the next one."""
        after = min((x for x in self.columns.values() if x > self.columns[name]), default=self.canvas.width + 1)
        return max(1, after - self.columns[name] - 1)

    def _dots(self, at: int) -> int:
        """How far down an instant is; there are four dots in a row."""
        return 4 * (at - self._since) // self._step_us

    def message(self, message: Message) -> None:
        """One that was lost ends in a cross beside its sender: further on somebody else's column may stand."""
        if message.source not in self.columns or message.target not in self.columns:
            return
        paint, first, x = self.canvas.palette, self.columns[message.source], self.columns[message.target]
        ends = message.arrives
        if message.lost:
            way, x = x - first, first + (self._each // 2 if x > first else -self._each // 2)
            ends = message.sent + (message.arrives - message.sent) * (x - first) // way
        y = self._dots(ends)
        hue = paint.fault if message.lost else paint.wrong if message.lit else paint.link
        rank = 2 * message.lit + message.lost
        self.canvas.line((2 * first + 1, self._dots(message.sent)), (2 * x, y), hue, priority=rank)
        if message.lost:
            self._mark(x, y // 4, "✕", paint.fault)

    def call(self, call: Call) -> None:
        """On the line of its customers: what was asked of whom, until it was answered, and how."""
        if call.group not in self.columns:
            return
        paint, x = self.canvas.palette, self.columns[call.group]
        hue = paint.wrong if call.lit or call.mark == WRONG else paint.ok if call.mark == "✓" else paint.unanswered
        begin, ends = (self._dots(at) // 4 for at in (call.at, self._view.at if call.ended is None else call.ended))
        for y in range(max(0, begin), min(ends + 1, self.canvas.height)):
            self._mark(x, y, "┃", hue)
        if 0 <= begin < self.canvas.height:
            did, *what = call.text.split(" ")
            told = " ".join(("", term(did), *what, call.node))
            text = fitting(self._each - 3, told) or clip(f" {call.text} {call.node}", self._each - 3)
            before, self._said[x, begin] = self._said.get((x, begin), 0), width_of(text)
            self.canvas.put(x + 1, begin, pad(text, before), paint.text if call.lit else paint.muted)
        if call.mark:
            self._mark(x, ends, call.mark, hue)

    def _mark(self, x: int, y: int, mark: str, hue: str) -> None:
        if 0 <= y < self.canvas.height:
            self.canvas.put(x, y, mark, hue, bold=True)
