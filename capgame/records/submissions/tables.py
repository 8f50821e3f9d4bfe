"""Reads CSV with any of the separators that spreadsheets write."""

from __future__ import annotations

import csv
import io
import re
from collections import Counter
from typing import NamedTuple

TABLE_SUFFIXES = (".csv", ".tsv")
TITLE_ROWS_MAX = 10  # with the headings
_SEPARATORS = "\t;|,"  # the comma is last because it is also in `Wang, Anna;anna@example.org`
_SAMPLE_LENGTH = 50_000
_WHOLE_NUMBER = re.compile(r"(\d+)[.,]00?")  # three zeros may be thousands
_SCIENTIFIC_NUMBER = re.compile(r"(\d)[.,](\d+)[eE]\+?(\d\d?)")


class Row(NamedTuple):
    line: int  # on which it starts
    cells: tuple[str, ...]
    span: range  # of its characters in the text
    is_malformed: bool  # a stray quote has joined several lines, which may be different people's


def read_rows(text: str) -> list[Row]:
    """Return the rows that are not empty, with their cells stripped.

    `csv.Sniffer` is not used: it splits a list with one column at a letter or a space.
    """
    csv.field_size_limit(max(csv.field_size_limit(), len(text)))  # an open quote makes one cell of the rest
    samples = {separator: _split(text[:_SAMPLE_LENGTH], separator) for separator in _SEPARATORS}
    return _split(text, max(samples, key=lambda separator: _regularity(samples[separator])))


def without_number_format(cell: str) -> str:
    """Return `51001` for `51001.0` or `5.1001E+04`, as spreadsheets save an ID. One that has lost digits stays."""
    if match := _WHOLE_NUMBER.fullmatch(cell):
        return match[1]
    if (match := _SCIENTIFIC_NUMBER.fullmatch(cell)) and len(match[2]) == int(match[3]):
        return match[1] + match[2]
    return cell


def _split(text: str, separator: str) -> list[Row]:
    stream = io.StringIO(text, newline="")
    reader = csv.reader(stream, delimiter=separator, skipinitialspace=True)
    rows: list[Row] = []
    line, start = 1, 0
    for cells in reader:
        end = stream.tell()
        if any(stripped := tuple(cell.strip() for cell in cells)):
            is_one_row = bool(rows) and len(rows[0].cells) == len(cells) == text.count(separator, start, end) + 1
            is_malformed = (
                reader.line_num > line and not is_one_row and _has_stray_quote(text[start:end].rstrip(), separator)
            )
            rows.append(Row(line, stripped, range(start, end), is_malformed))
        line, start = reader.line_num + 1, end
    return rows


def _has_stray_quote(source: str, separator: str) -> bool:
    padding = " \t".replace(separator, "")  # harmless after a cell
    lines = io.StringIO(re.sub(f'"[{padding}]+', '"', source), newline="").readlines()
    try:
        list(csv.reader(lines, delimiter=separator, skipinitialspace=True, strict=True))
    except csv.Error:
        return len(lines) > 1
    return False


def _regularity(rows: list[Row]) -> tuple[bool, int]:
    """Rows of one width beat more rows: a wrong separator turns the lines of a quoted cell into rows."""
    widths = Counter(len(row.cells) for row in rows if row.span.stop < _SAMPLE_LENGTH or row is rows[0])
    regular = max((count for width, count in widths.items() if width > 1), default=0)
    return regular == widths.total(), regular
