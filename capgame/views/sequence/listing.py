"""A message log as plain text, for `capgame soak` and for pytest's report."""

from __future__ import annotations

from collections.abc import Iterator

from capgame.errors import sanitize
from capgame.i18n import tr
from capgame.views.sequence.view import MessageLog, MessageRow, RowKind, format_milliseconds

MAX_ROWS = 100
MARKS = {RowKind.FAULT: "!", RowKind.REPAIR: "!", RowKind.MOVE: "!", RowKind.WRONG: "=>"}


def listing_lines(log: MessageLog) -> Iterator[str]:
    """Yield the operations, then a line per row. The middle of a very long log is left out."""
    for letter, description in log.legend:
        yield sanitize(f"{letter}  {description}")
    yield ""
    rows, half = log.rows, MAX_ROWS // 2
    time_width = len(format_milliseconds(rows[-1].at_us))
    route_width = max(len(_route(row)) for row in rows)
    for index, row in enumerate(rows):
        if index < half or index >= len(rows) - half:
            text = f"{MARKS[row.kind]:<2} " if row.kind in MARKS else f"{row.label:<2} {_route(row):<{route_width}}  "
            yield sanitize(f"{format_milliseconds(row.at_us):>{time_width}}  {text}{row.text}  {row.remark}").rstrip()
        elif index == half:
            yield tr("messages.left-out", count=len(rows) - MAX_ROWS)


def _route(row: MessageRow) -> str:
    return f"{row.source} -> {' '.join(row.targets)}"
