"""A message log as plain text, for `capgame soak` and for pytest's report."""

from __future__ import annotations

from collections.abc import Iterator

from capgame.errors import sanitize
from capgame.i18n import tr
from capgame.views.sequence.view import MessageLog, MessageRow, RowKind, format_milliseconds

MAX_ROWS = 100
MARKS = {RowKind.FAULT: "!", RowKind.REPAIR: "!", RowKind.MOVE: "!", RowKind.WRONG: "=>"}


def listing_lines(log: MessageLog) -> Iterator[str]:
    for head, text in listing_rows(log):
        yield sanitize(head + text).rstrip()


def listing_rows(log: MessageLog) -> Iterator[tuple[str, str]]:
    """Yield the operations and then the rows, each as its columns and its text. A very long log loses its middle."""
    for letter, description in log.legend:
        yield f"{letter}  ", description
    yield "", ""
    rows = log.rows
    half = MAX_ROWS // 2
    time_width = len(format_milliseconds(rows[-1].at_us))
    route_width = max(len(_route(row)) for row in rows)
    for index, row in enumerate(rows):
        if index < half or index >= len(rows) - half:
            route = f"{MARKS[row.kind]:<2} " if row.kind in MARKS else f"{row.label:<2} {_route(row):<{route_width}}  "
            yield f"{format_milliseconds(row.at_us):>{time_width}}  {route}", f"{row.text}  {row.remark}".rstrip()
        elif index == half:
            yield "", tr("messages.left-out", count=len(rows) - MAX_ROWS)


def _route(row: MessageRow) -> str:
    return f"{row.source} -> {' '.join(row.targets)}"
