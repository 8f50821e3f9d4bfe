"""A sequence diagram: a lifeline for each node and client, and the messages between them.

          1 15.0          2 21.0          3 21.1           4 29.1
          ╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱
    north3                                 ● w v163
                                           │
    n1    ─────────────────────────────────●╎━━━━━━━━━━━━━━✕─────────
                                            ✕
    n2    ──────────────────♛────────────────────────────────────────

Rules:
1. Steps are evenly spaced, regardless of their times, which are written above them.
2. A node's line is thick while it holds the write in question.
3. A message is a vertical line between two lifelines. A lost message ends in a cross.
"""

from __future__ import annotations

from capgame.render.canvas import Canvas, Rect
from capgame.render.text import clip, clip_middle, text_width
from capgame.views.sequence.view import SequenceHop, SequenceStep, SequenceView, StepKind, format_step_times

_MAX_NAME_WIDTH = 12
_STEP_COLOURS = {
    StepKind.FAULT: "fault",
    StepKind.MOVE: "you",
    StepKind.TAKES_OVER: "data",
    StepKind.MISSED: "unanswered",
    StepKind.WRONG: "wrong",
    StepKind.LOST: "wrong",
}
_STEP_GLYPHS = {
    StepKind.OK: "●",
    StepKind.WRONG: "≠",
    StepKind.MISSED: "?",
    StepKind.LOST: "✕",
    StepKind.FAULT: "✕",
    StepKind.MOVE: "♛",
    StepKind.TAKES_OVER: "♛",
}


def sequence_height(view: SequenceView, spacing: int) -> int:
    return 2 + (len(view.lifelines) - 1) * spacing + 1


def draw_sequence(canvas: Canvas, rect: Rect, view: SequenceView, spacing: int = 2, *, timed: bool = True) -> None:
    """Draw the diagram with `spacing` rows per lifeline. If `timed`, each step's number is followed by its time."""
    name_width = min(_MAX_NAME_WIDTH, max(text_width(line.name) for line in view.lifelines)) + 2
    step_width = max(1, (rect.width - name_width) // len(view.steps))
    diagram = _SequenceDiagram(canvas, rect, view, rect.x + name_width, step_width, spacing)
    diagram.draw_step_numbers(timed=timed)
    diagram.draw_fault()
    diagram.draw_lifelines()
    for index, step in enumerate(view.steps):
        diagram.draw_step(index, step)
    for hop in view.hops:
        diagram.draw_hop(hop)


class _SequenceDiagram:
    """Draws one sequence diagram, and knows the column of each step and the row of each lifeline."""

    def __init__(
        self, canvas: Canvas, rect: Rect, view: SequenceView, left: int, step_width: int, spacing: int
    ) -> None:
        self._canvas = canvas
        self._rect = rect
        self._view = view
        self._left = left
        self._step_width = step_width
        self._rows = {line.name: rect.y + 2 + spacing * index for index, line in enumerate(view.lifelines)}

    def _x(self, index: int) -> int:
        return self._left + self._step_width * index

    def draw_step_numbers(self, *, timed: bool) -> None:
        palette = self._canvas.palette
        for index, (step, text) in enumerate(zip(self._view.steps, format_step_times(self._view.steps), strict=True)):
            x = self._canvas.put(
                self._x(index),
                self._rect.y,
                str(index + 1),
                getattr(self._canvas.palette, step_colour(step)),
                bold=True,
            )
            if timed:
                self._canvas.put(x + 1, self._rect.y, clip(text, max(0, self._step_width - 3)), palette.muted)

    def draw_fault(self) -> None:
        """Draw a jagged line over the steps during which the fault was active."""
        if self._view.fault_range is None:
            return
        begin, end = self._view.fault_range
        first, last = self._x(begin), self._rect.right if end is None else self._x(end)
        length = max(1, last - first)
        self._canvas.put(first, self._rect.y + 1, ("╲╱" * length)[:length], self._canvas.palette.fault)

    def draw_lifelines(self) -> None:
        """Draw each lifeline's name and line, thickened where the node holds the write."""
        canvas = self._canvas
        palette = self._canvas.palette
        for line in self._view.lifelines:
            y = self._rows[line.name]
            canvas.put(
                self._rect.x, y, clip(line.name, _MAX_NAME_WIDTH), palette.text if line.is_node else palette.muted
            )
            if not line.is_node:
                continue
            canvas.put(self._left, y, "─" * (self._rect.right - self._left), palette.dim)
            for index, holds in enumerate(line.holds_write):
                if holds:
                    last = index + 1 == len(line.holds_write)
                    end_x = self._rect.right if last else self._x(index + 1)
                    canvas.put(self._x(index), y, "━" * (end_x - self._x(index)), palette.ok, bold=True)

    def draw_step(self, index: int, step: SequenceStep) -> None:
        """Mark the step on each participant's lifeline, connect the marks, and put its label beside the client."""
        canvas = self._canvas
        colour = getattr(self._canvas.palette, step_colour(step))
        x = self._x(index)
        rows = [self._rows[name] for name in step.participants if name in self._rows]
        if len(rows) > 1:
            for y in range(min(rows) + 1, max(rows)):
                canvas.put(x, y, "│", colour)
        for row, name in zip(rows, [name for name in step.participants if name in self._rows], strict=True):
            is_client = not next(line.is_node for line in self._view.lifelines if line.name == name)
            answered = step.kind in ("wrong", "missed") and not is_client
            canvas.put(x, row, "●" if answered else _STEP_GLYPHS[step.kind], colour, bold=True)
            if is_client and step.label:
                max_width = max(1, self._step_width - 3)
                canvas.put(x + 2, row, clip_middle(step.label, max_width, max_width // 2), canvas.palette.text)

    def draw_hop(self, hop: SequenceHop) -> None:
        """Draw a message between two nodes, beside its step. A lost message stops after one row."""
        if hop.source not in self._rows or hop.target not in self._rows:
            return
        canvas = self._canvas
        x = self._x(hop.step) + 2
        source, target = self._rows[hop.source], self._rows[hop.target]
        direction = 1 if target > source else -1
        colour = canvas.palette.fault if hop.lost else canvas.palette.data
        end_y = source + direction if hop.lost else target
        for y in range(source + direction, end_y, direction):
            canvas.put(x, y, "╎", colour)
        arrowhead = "▾" if direction > 0 else "▴"
        canvas.put(x, end_y, "✕" if hop.lost else arrowhead, colour, bold=True)


def step_colour(step: SequenceStep) -> str:
    """Return the name of the step's colour in the palette."""
    return _STEP_COLOURS.get(step.kind, "ok")
