"""SPACE-TIME: customers and nodes as columns, time downwards, and every message as the line that it is.

           us            n1            n2              n3
 17.10     │ write k7 ⠑⠢⢄│             │               │
 17.12     ┃             │⠉⠒⠤⣀         │               │
 17.14     ✓             │    ⠉⠒⠤⣀⡀    │           ✕⠤⠤⠤│

The slope of a message is its speed. What led to the newest wrong answer is bright.
"""

from __future__ import annotations

from capgame.draw.canvas import Canvas, Rect
from capgame.draw.cells import clip, clip_middle, pad, width_of, wrap
from capgame.draw.look import Look
from capgame.moments.causal_past import WRONG, Call, Message, SpaceTime
from capgame.values.units import SECOND_US
from capgame.words import say

STEPS_US = (1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000, 200_000)  # of a row
TIMES = 9  # cells of the instants


def draw_space_time(canvas: Canvas, rect: Rect, view: SpaceTime, look: Look, step_us: int, only: str = "") -> None:
    """The last row is the moment itself. `only`: messages from and to this one."""
    said = (
        [*wrap(f"{WRONG} {view.wrong}", rect.width)[:2], clip(say("screens.semicolon").join(view.proof), rect.width)]
        if view.wrong
        else []
    )
    for row, line in enumerate(said):
        canvas.put(rect.x, rect.y + row, line, canvas.palette.text if row + 1 == len(said) else canvas.palette.wrong)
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
            text = clip(f" {call.text} {call.node}", self._each - 3)
            before, self._said[x, begin] = self._said.get((x, begin), 0), width_of(text)
            self.canvas.put(x + 1, begin, pad(text, before), paint.text if call.lit else paint.muted)
        if call.mark:
            self._mark(x, ends, call.mark, hue)

    def _mark(self, x: int, y: int, mark: str, hue: str) -> None:
        if 0 <= y < self.canvas.height:
            self.canvas.put(x, y, mark, hue, bold=True)
