"""Printing JSON, tables and errors.

Nothing here uses colour. Text is sanitized, because it may come from a level or a replay.
"""

from __future__ import annotations

import json
import sys
from collections.abc import Iterable, Sequence
from itertools import chain, repeat

from capgame import errors
from capgame.cli.wrapping import PAGE_WIDTH, wrap_message
from capgame.i18n import tr
from capgame.render.text import hanging_indent, pad, text_width, to_printable

TABLE_WIDTH = PAGE_WIDTH


def print_json(document: object) -> None:
    """Print a command's JSON document. It is ASCII only, so that it works in every locale."""
    print(json.dumps(document, indent=2, ensure_ascii=True))


def print_error(text: str) -> None:
    """Print a message on standard error. A terminal gets it wrapped.

    Scripts and editors get it as it is, because they match a message within one line.
    """
    if sys.stderr is not None and sys.stderr.isatty():
        text = "\n".join(wrap_message(errors.sanitize(str(text))))
    print_log(text)


def print_log(text: str) -> None:
    """Print a log or a traceback on standard error, line for line, without terminal control characters."""
    print(errors.sanitize(str(text)), file=sys.stderr)


def print_message(text: str) -> None:
    """Print a message on standard output, wrapped like an error."""
    print("\n".join(wrap_message(errors.sanitize(str(text)))))


def print_if_interactive(text: str) -> None:
    """Print a message on standard error, but only if both output streams are terminals."""
    if all(stream is not None and stream.isatty() for stream in (sys.stdout, sys.stderr)):
        print_error(text)


def column_headings(*columns: str) -> list[str]:
    """Return the translated headings of the named columns."""
    return [tr(f"cli.head-{column}") for column in columns]


def print_table(head: Sequence[str], rows: Iterable[Sequence[str]], details: Sequence[str] = ()) -> None:
    """Print a table, wrapping its last column to fit `TABLE_WIDTH` where possible. `details` go below the rows."""
    table = [[to_printable(cell) for cell in row] for row in (head, *rows)]
    widths = [max(text_width(row[index]) for row in table) for index in range(len(head) - 1)]
    width = max(TABLE_WIDTH, sum(widths) + 2 * len(widths) + 20)
    for row, detail in zip(table, chain([""], details, repeat("")), strict=False):
        leading = "".join(f"{pad(cell, column_width)}  " for cell, column_width in zip(row[:-1], widths, strict=True))
        print("\n".join(hanging_indent(leading, row[-1], width)))
        if detail:
            print("\n".join(hanging_indent(" " * (widths[0] + 4), to_printable(detail), width)))


def print_entry(name: str, name_width: int, columns: str, text: str) -> None:
    """Print a row of a listing: a name, short `columns`, and wrapped text. An overlong name gets its own line."""
    name = to_printable(name)
    if text_width(name) > name_width:
        print(name)
        name = ""
    print("\n".join(hanging_indent(f"{pad(name, name_width)}  {columns}", text, TABLE_WIDTH)))
