"""Operations as Jepsen prints them: a line each, in columns, on the console, in jepsen.log or in history.txt.

    0 <tab> :invoke <tab> :cas <tab> [1 2]

Rules:
1. Whatever stands before the columns is the logger's; lines without them are no operations, nor are those of the
   nemesis. Where something made blanks of the tabs, the value is the first form of what follows.
2. A fifth column is an error.
3. The log of Jepsen's old tests of etcd, `INFO  jepsen.util - 3 ...`, has Porcupine's reading (`source.py`), and its
   lines must be whole. What timed out has its error in place of a value: a read that did says nothing, and whether
   an update happened nobody knows.
"""

from __future__ import annotations

import io
import re
from collections.abc import Iterator
from typing import Any

from capgame.errors import BadInput, Problem, nearest
from capgame.history.edn import Reader, spell
from capgame.history.operation import Literal
from capgame.history.source import ETCD, JEPSEN, TYPES, Dialect, Entry, Source
from capgame.values.sequential import READS
from capgame.words import say

COLUMNS = r"(?:-?[0-9]+|:[\w-]+)[ \t]+:(?:invoke|ok|fail|info)[ \t]+:[A-Za-z]"
OLD = r"jepsen\.util\s+-\s+"
OPERATION = re.compile(rf"{OLD}|(?:^|(?<=[\s:]))(?={COLUMNS})", re.MULTILINE)
FIELDS = ("process", "type", "f", "value")
PROCESS = re.compile(r"-?[0-9]{1,18}")
TYPE_OF = {f":{name}": name for name in TYPES}
SMALL = re.compile(r"0|[1-9][0-9]{0,17}")
KEYWORD = re.compile(r":[A-Za-z][\w-]*")


def dialect(head: str) -> Dialect:
    return ETCD if re.search(OLD, head) else JEPSEN


def entries(source: Source) -> Iterator[Entry]:
    """What clients began and learned, in the order of the file. Raises BadInput."""
    values, index = Values(source), 0
    for number, line in source.lines():
        match = OPERATION.search(line)
        if match is None or line.startswith(":", match.end()):
            continue  # another logger's, or the nemesis'
        told = line[match.end() :]
        tabs = told.count("\t") >= len(FIELDS) - 1
        fields = told.split("\t") if tabs else told.split(None, len(FIELDS) - 1)
        entry = _entry(source, values, number, index, match.end(), fields, tabs=tabs)
        yield _meant(entry) if match[0] else entry
        index += 1


def _entry(
    source: Source, values: Values, line: int, index: int, begin: int, fields: list[str], *, tabs: bool
) -> Entry:
    if len(fields) < len(FIELDS):
        expected = say("formats.a-log-line")
        source.refuse_at(line, begin + 1, Problem("operation", "\t".join(fields), expected))
    process, type_, f, text = (field.strip() for field in fields[:4])
    if not PROCESS.fullmatch(process):
        source.refuse_at(line, begin + 1, Problem("process", process, say("formats.a-process")))
    if type_ not in TYPE_OF:
        column = _column(begin, fields, 1)
        source.refuse_at(
            line,
            column,
            Problem("type", type_, say("formats.one-of", types=" ".join(TYPE_OF)), nearest(type_, TYPE_OF)),
        )
    if not KEYWORD.fullmatch(f):
        source.refuse_at(line, _column(begin, fields, 2), Problem("f", f, say("formats.an-f")))
    value = values.read(text, line, _column(begin, fields, 3), alone=tabs)
    error = fields[4].strip().removeprefix(":") if len(fields) > len(FIELDS) else ""
    return Entry(line, begin + 1, index, int(process), TYPE_OF[type_], f[1:], None, value, None, error=error)


def _column(begin: int, fields: list[str], which: int) -> int:
    return begin + 1 + which + sum(map(len, fields[:which]))


def _meant(entry: Entry) -> Entry:
    """A line of an old log, with its error where it belongs."""
    if entry.type not in ("fail", "info") or not isinstance(entry.value, Literal):
        return entry
    told = entry._replace(error=entry.value.keyword or entry.value.text, value=None)
    return told if entry.f in READS else told._replace(type="info")


class Values:
    """EDN in the last column; the same few values come again and again."""

    def __init__(self, source: Source) -> None:
        self._source = source
        self._known: dict[str, Any] = {}

    def read(self, text: str, line: int, column: int, *, alone: bool) -> Any:
        """The value that the text spells, or begins with if it need not stand alone. Raises BadInput."""
        if text in self._known:
            return self._known[text]
        if SMALL.fullmatch(text):
            return int(text)
        inner = Source(io.BytesIO(text.encode("utf-8", "surrogatepass")), self._source.name)
        reader = Reader(inner)
        try:
            value = reader.form()
            rest = alone and reader.peek()
        except BadInput as error:
            return self._source.refuse_at(line, column, error.problems[0])
        if rest:
            self._source.refuse_at(
                line,
                column,
                Problem("value", text, say("check.one-value"), say("formats.more-follows", value=spell(value))),
            )
        if len(self._known) < 10_000:
            self._known[text] = value
        return value
