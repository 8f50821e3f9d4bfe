"""Reads CSV with any of the separators that spreadsheets write."""

from __future__ import annotations

import csv
import io
from collections import Counter
from typing import NamedTuple

TABLE_SUFFIXES = (".csv", ".tsv")
_SEPARATORS = "\t;|,"  # the comma is last because it is also in `Wang, Anna;anna@example.org`
_SAMPLE_LENGTH = 50_000


class Row(NamedTuple):
    line: int  # on which it starts
    cells: tuple[str, ...]


def read_rows(text: str) -> list[Row]:
    """Return the rows that are not empty, with their cells stripped. Raises csv.Error.

    `csv.Sniffer` is not used: it splits a list with one column at a letter or a space.
    """
    samples = {separator: _split(text[:_SAMPLE_LENGTH], separator) for separator in _SEPARATORS}
    return _split(text, max(samples, key=lambda separator: _count_regular_rows(samples[separator])))


def _split(text: str, separator: str) -> list[Row]:
    reader = csv.reader(io.StringIO(text, newline=None), delimiter=separator, skipinitialspace=True)
    rows, line = [], 1
    for cells in reader:
        if any(stripped := tuple(cell.strip() for cell in cells)):
            rows.append(Row(line, stripped))
        line = reader.line_num + 1
    return rows


def _count_regular_rows(rows: list[Row]) -> int:
    return max(Counter(len(row.cells) for row in rows if len(row.cells) > 1).values(), default=0)
