"""Reads operations as Jepsen prints them, one per line in columns: console output, jepsen.log or history.txt.

    0 <tab> :invoke <tab> :cas <tab> [1 2]

1. Text before the columns is the logger's prefix. Lines without the columns, and the nemesis' lines, are not
   operations. If the tabs have become spaces, the value is the first form that follows. A line that has the columns but
   cannot be read is reported as skipped.
2. A fifth column is an error. Maelstrom logs "Waiting for recovery..." before its final reads.
3. The log of Jepsen's old etcd tests, `INFO  jepsen.util - 3 ...`, is interpreted as Porcupine does (`ETCD_DIALECT`),
   and its lines must be complete. A timed-out operation has its error in place of the value: such a read carries no
   information, and such an update is indeterminate.
"""

from __future__ import annotations

import io
import re
from collections.abc import Iterator
from typing import Any

from capgame.checkers.history.edn import EdnReader, to_edn
from capgame.checkers.history.entry import (
    ETCD_DIALECT,
    EVENT_TYPES,
    FINAL_READ,
    JEPSEN_DIALECT,
    NEMESIS,
    HistoryDialect,
    HistoryEntry,
)
from capgame.checkers.history.operation import EdnLiteral
from capgame.checkers.history.skipped import AffectedVerdicts, SkippedKind
from capgame.checkers.history.source import HistorySource
from capgame.errors import BadInput, Problem, suggest_name
from capgame.i18n import tr
from capgame.values.sequential import READ_OPERATIONS

OPERATION_COLUMNS = r"(?:-?[0-9]+|:[\w-]+)[ \t]+:(?:invoke|ok|fail|info)[ \t]+:[A-Za-z]"
OLD_LOGGER_PREFIX = r"jepsen\.util\s+-\s+"
OPERATION_START = re.compile(rf"{OLD_LOGGER_PREFIX}|(?:^|(?<=[\s:]))(?={OPERATION_COLUMNS})", re.MULTILINE)
# An operation with an unusual process, type or name: "c1 <tab> :invoke <tab> :read", "3 :timeout :write 1".
UNUSUAL_OPERATION = re.compile(
    r"(?<!\S)(\S+) *\t:(\S+) *\t(\S+)|^([0-9]+) +:(\S+) +(\S+)|(?<!\S)([0-9]+)\t:(\S*)\s*()$"
    r"|^(?!:type )(:?[\w-]+) +:(invoke|ok|fail|info) +(:\S+)"
    r"|(?<!\S)(?!:type )(:?[\w-]+) +:(invoke) +(\S+)"  # after the logger's words; a report may say ":result :ok :at"
    r"|(?<!\S)([\w-]+)\t(invoke|ok|fail|info)\t(\S+)"
)
RECOVERY_MESSAGE = "Waiting for recovery"
MAX_CACHED_VALUES = 10_000  # lines and values to cache
MAX_CACHED_LENGTH = 200  # characters; longer lines are not cached
# The common case: the logger's prefix (captured only in the old format), the process, and the rest.
COMMON_LINE = re.compile(r"(?:(INFO +jepsen\.util - )|[^:]*+(?::[^\sa-z:][^:]*+)*+: |)([0-9]{1,18})([ \t]+:[a-z].*)")
FIELDS = ("process", "type", "f", "value")
PROCESS = re.compile(r"-?[0-9]{1,18}")
EVENT_TYPE_BY_KEYWORD = {f":{name}": name for name in EVENT_TYPES}
SMALL_INTEGER = re.compile(r"0|[1-9][0-9]{0,17}")
INTEGER_PAIR = re.compile(rf"\[({SMALL_INTEGER.pattern}) ({SMALL_INTEGER.pattern})\]")
KEYWORD = re.compile(r":[A-Za-z][\w-]*")


def detect_dialect(head: str) -> HistoryDialect:
    return ETCD_DIALECT if re.search(OLD_LOGGER_PREFIX, head) else JEPSEN_DIALECT


def read_entries(source: HistorySource) -> Iterator[HistoryEntry]:
    """Yield the entries in file order. Raises BadInput."""
    values, index = ValueParser(source), 0
    cache: dict[tuple[str | None, ...], tuple[Any, ...]] = {}  # what follows the process repeats, so it is parsed once
    new = tuple.__new__
    for number, line in source.lines():
        match = COMMON_LINE.match(line)
        rest = match and cache.get(match.group(1, 3))
        if match and rest:
            yield new(HistoryEntry, (number, match.start(2) + 1, index, int(match[2]), *rest))
        elif entry := _parse_line(source, values, line, number, index):
            fits = len(cache) < MAX_CACHED_VALUES and len(line) <= MAX_CACHED_LENGTH
            if match and fits and match.start(2) + 1 == entry.column:
                cache[match[1], match[3]] = entry[4:]
            yield entry
        else:
            continue
        index += 1


def _parse_line(source: HistorySource, values: ValueParser, line: str, number: int, index: int) -> HistoryEntry | None:
    match = OPERATION_START.search(line)
    if match is None or line.startswith(":", match.end()):
        _note_other_line(source, line, number, index)
        return None
    columns = line[match.end() :]
    tabs = columns.count("\t") >= len(FIELDS) - 1
    fields = columns.split("\t") if tabs else columns.split(None, len(FIELDS) - 1)
    entry = _to_entry(source, values, number, index, match.end(), fields, tabs=tabs)
    if source.operations:
        entry = entry._replace(f=source.rename(entry.f), final=entry.f == FINAL_READ)
    return _normalize_old_entry(entry) if match[0] else entry


def _note_other_line(source: HistorySource, line: str, number: int, index: int) -> None:
    """Handle a line of the nemesis, of another logger, or of a client that cannot be read."""
    if RECOVERY_MESSAGE in line:
        source.final_from = index
    match = UNUSUAL_OPERATION.search(line)
    if match is None:
        return
    process, type_, f = (group for group in match.groups() if group is not None)
    if process.lstrip(":") == NEMESIS or (type_ == "info" and not PROCESS.fullmatch(process)):
        source.quiet_from = index
        source.skip_stray_answer(process.lstrip(":"), type_, f, number)
    else:
        source.skips.add(SkippedKind.OPERATION, f":{type_} {f}".strip(), number, AffectedVerdicts.BOTH)


def _to_entry(
    source: HistorySource, values: ValueParser, line: int, index: int, begin: int, fields: list[str], *, tabs: bool
) -> HistoryEntry:
    if len(fields) < len(FIELDS):
        expected = tr("formats.a-log-line")
        source.refuse_at(line, begin + 1, Problem("operation", "\t".join(fields), expected))
    process, type_, f, text = (field.strip() for field in fields[:4])
    if not PROCESS.fullmatch(process):
        source.refuse_at(line, begin + 1, Problem("process", process, tr("formats.a-process")))
    if type_ not in EVENT_TYPE_BY_KEYWORD:
        column = _field_column(begin, fields, 1)
        source.refuse_at(
            line,
            column,
            Problem(
                "type",
                type_,
                tr("formats.one-of", types=" ".join(EVENT_TYPE_BY_KEYWORD)),
                suggest_name(type_, EVENT_TYPE_BY_KEYWORD),
            ),
        )
    if not KEYWORD.fullmatch(f):
        source.refuse_at(line, _field_column(begin, fields, 2), Problem("f", f, tr("formats.an-f")))
    value = values.read(text, line, _field_column(begin, fields, 3), alone=tabs)
    error = fields[4].strip().removeprefix(":") if len(fields) > len(FIELDS) else ""
    return HistoryEntry(
        line, begin + 1, index, int(process), EVENT_TYPE_BY_KEYWORD[type_], f[1:], None, value, None, error=error
    )


def _field_column(begin: int, fields: list[str], field_index: int) -> int:
    return begin + 1 + field_index + sum(map(len, fields[:field_index]))


def _normalize_old_entry(entry: HistoryEntry) -> HistoryEntry:
    """Move an old log's error out of the value column, and make a failed update indeterminate."""
    if entry.type not in ("fail", "info") or not isinstance(entry.value, EdnLiteral):
        return entry
    fixed = entry._replace(error=entry.value.keyword or entry.value.text, value=None)
    return fixed if entry.f in READ_OPERATIONS else fixed._replace(type="info")


class ValueParser:
    """Parses the EDN in the value column, with a cache because the same few values recur."""

    def __init__(self, source: HistorySource) -> None:
        self._source = source
        self._cache: dict[str, Any] = {"nil": None}

    def read(self, text: str, line: int, column: int, *, alone: bool) -> Any:
        """Parse the first form of `text`. With `alone`, nothing may follow it. Raises BadInput."""
        if text in self._cache:
            return self._cache[text]
        if SMALL_INTEGER.fullmatch(text):
            return int(text)
        if pair := INTEGER_PAIR.fullmatch(text):
            return int(pair[1]), int(pair[2])
        inner = HistorySource(io.BytesIO(text.encode("utf-8", "surrogatepass")), self._source.name)
        reader = EdnReader(inner)
        try:
            value = reader.form()
            rest = alone and reader.peek()
        except BadInput as error:
            return self._source.refuse_at(line, column, error.problems[0])
        if rest:
            self._source.refuse_at(
                line,
                column,
                Problem("value", text, tr("check.one-value"), tr("formats.more-follows", value=to_edn(value))),
            )
        if len(self._cache) < MAX_CACHED_VALUES:
            self._cache[text] = value
        return value
