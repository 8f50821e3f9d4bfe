"""A message log as a space-time diagram: clients and nodes are columns, and each row is one labelled message.

             us1 n1  n2  n3
    0.100 A  ●───▸   │   │   Write(key='k0', value=1, identity=1)
    0.105 A  │   ○   │   │   Store(key='k0', tag=(1, 'n1'), value=1) -> Stored()
    0.106 A  │   ●───✕───✕   Store(key='k0', tag=(1, 'n1'), value=1) [lost]

A ring is a message that a node handles itself, as a member of its own quorum.
"""

from __future__ import annotations

from typing import NamedTuple

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Rect
from capgame.render.palette import Palette
from capgame.render.text import clip, clip_middle, text_width, wrap
from capgame.views.sequence.view import MessageLog, MessageRow, RowKind, format_milliseconds

_TIME_WIDTH = 8
_LANES_X = _TIME_WIDTH + 2  # after the operation's letter
_MIN_LANE_WIDTH, _MIN_NAME_WIDTH = 4, 3


class _Line(NamedTuple):
    row: MessageRow
    text: str
    is_first: bool  # of its row


class SpaceTimeDiagram:
    """A log, laid out for a width. Unless it is `wrapped`, each message is cut to one line."""

    def __init__(self, log: MessageLog, width: int, *, wrapped: bool = True) -> None:
        longest = max(map(text_width, log.columns), default=0)
        room = (width * 2 // 3 - _LANES_X) // max(1, len(log.columns))
        self._lane_width = max(1, min(room, max(_MIN_LANE_WIDTH, longest + 1)))
        self._names_fit = self._lane_width > longest
        self._columns = {name: _LANES_X + index * self._lane_width for index, name in enumerate(log.columns)}
        self._text_x = _LANES_X + len(log.columns) * self._lane_width
        self._lines: list[_Line] = []
        for row in log.rows:
            text, text_room = self._label(row), width - (self._text_x if row.source else _LANES_X)
            remark = f" {row.remark}" if row.remark else ""
            room = text_room - text_width(remark)
            parts = wrap(text + remark, text_room) if wrapped else [clip_middle(text, room, room // 4) + remark]
            self._lines += [_Line(row, part, index == 0) for index, part in enumerate(parts)]

    @property
    def height(self) -> int:
        """The number of lines below the columns' names."""
        return len(self._lines)

    def draw(self, canvas: Canvas, rect: Rect, first: int) -> None:
        """Draw the columns' names, and below them the lines from number `first` on."""
        for name, x in self._columns.items() if self._lane_width > _MIN_NAME_WIDTH else ():
            label = clip_middle(name, self._lane_width - 1, 2)
            canvas.put(rect.x + x, rect.y, label, canvas.palette.text, bold=True)
        for y, line in enumerate(self._lines[first : first + rect.height - 1], rect.y + 1):
            self._draw_line(canvas, rect.x, y, line)
        if (below := self.height - first - rect.height + 1) > 0:
            note = "↓ " + tr("messages.more-below", count=below)
            canvas.put(rect.right - text_width(note), rect.y, note, canvas.palette.muted)

    def _label(self, row: MessageRow) -> str:
        route = "" if self._names_fit or not row.source else f"{row.source} → {' '.join(row.targets)}:"
        return " ".join(filter(None, (route, row.text)))

    def _draw_line(self, canvas: Canvas, left: int, y: int, line: _Line) -> None:
        row, palette = line.row, canvas.palette
        colour = _row_colour(palette, row)
        if line.is_first:
            canvas.put(left, y, clip(format_milliseconds(row.at_us), _TIME_WIDTH - 1), palette.muted)
            canvas.put(left + _TIME_WIDTH, y, row.label, palette.you, bold=True)
        if not row.source:
            canvas.put(left + _LANES_X, y, line.text, colour, bold=True)
            return
        for x in self._columns.values():
            canvas.put(left + x, y, "│", palette.dim)
        canvas.put(left + self._text_x, y, line.text, colour if row.kind is RowKind.LOST else palette.text)
        if line.is_first:
            self._draw_arrow(canvas, left, y, row, colour)

    def _draw_arrow(self, canvas: Canvas, left: int, y: int, row: MessageRow, colour: str) -> None:
        source = left + self._columns[row.source]
        targets = [left + self._columns[name] for name in row.targets]
        start, end = min(source, *targets), max(source, *targets)
        canvas.put(start, y, "─" * (end - start), colour)
        canvas.put(source, y, "●" if end > start else "○", colour)
        for x in targets if end > start else ():
            arrowhead = "▸" if x > source else "◂"
            canvas.put(x, y, "✕" if row.kind is RowKind.LOST else arrowhead, colour, bold=True)


def draw_legend(canvas: Canvas, rect: Rect, log: MessageLog) -> int:
    """Draw the wrong answer and as many of its operations as fit. Return the number of lines used."""
    if not log.legend:
        return 0
    palette = canvas.palette
    wrong = wrap(f"≠ {log.rows[-1].text}", rect.width, 3)
    legend = log.legend[: rect.height - len(wrong)]
    for y, line in enumerate(wrong, rect.y):
        canvas.put(rect.x, y, line, palette.wrong)
    for y, (letter, description) in enumerate(legend, rect.y + len(wrong)):
        canvas.put(rect.x, y, letter, palette.you, bold=True)
        canvas.put(rect.x + 2, y, clip(description, rect.width - 2), palette.text)
    return len(wrong) + len(legend)


def _row_colour(palette: Palette, row: MessageRow) -> str:
    return {
        RowKind.MESSAGE: palette.data,
        RowKind.LOST: palette.fault,
        RowKind.FAULT: palette.fault,
        RowKind.REPAIR: palette.ok,
        RowKind.MOVE: palette.you,
        RowKind.WRONG: palette.wrong,
    }[row.kind]
