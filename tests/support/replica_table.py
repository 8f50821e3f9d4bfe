"""Reads the table of replicas off the screen's text, as somebody without colours would."""

import re
from typing import NamedTuple

from capgame.render.glyphs import RenderMode
from capgame.render.shift.screen import draw_shift, shift_layout
from capgame.render.state import RenderState

STATE = RenderState(mode=RenderMode.LINE, is_editable=True)


class DrawnEntry(NamedTuple):
    term: int
    command: str
    is_committed: bool | None  # None without brackets
    is_overwritten: bool


def table_lines(view, size):
    area = shift_layout(*size, view, STATE).table
    return draw_shift(size, view, STATE).text().splitlines()[area.y : area.bottom]


def table_rows(view, size):
    """Return each node's line."""
    return {line.split()[1]: line.rstrip() for line in table_lines(view, size)[1:] if line.strip()}


def drawn_logs(view, size):
    """Return each node's entries by index. An entry belongs to the index that stands above it."""
    header = table_lines(view, size)[0]
    headings = list(re.finditer(r"#?(\d+)", header))
    first_column = re.search(r"term|epoch", header).end()
    logs = {}
    for name, line in table_rows(view, size).items():
        cells = re.sub(r"\* replaced.*", "", line)
        logs[name] = {}
        for cell in re.compile(r"([\[(])? *(\d+)(?: (\w+=\d+))? *([\])])?(\*)?").finditer(cells, first_column):
            middle = (cell.start(2) + max(cell.end(2), cell.end(3))) / 2
            heading = min(headings, key=lambda own: abs((own.start() + own.end()) / 2 - middle))
            assert abs((heading.start() + heading.end()) / 2 - middle) <= 1.5, (header, line)
            is_committed = None if cell[1] is None else cell[1] == "["
            logs[name][int(heading[1])] = DrawnEntry(int(cell[2]), cell[3] or "", is_committed, bool(cell[5]))
    return logs
