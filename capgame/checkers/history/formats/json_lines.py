"""Reads histories in JSON: a sequence of objects, indented or not, optionally inside arrays.

    {"index":0,"at_us":1000,"process":0,"type":"invoke","f":"write","key":"k3","value":57,"group":"us"}

capgame writes `at_us` and a separate `key`. Jepsen's tools write `time` in nanoseconds, and put the key in the value.

1. `process`, `type` and `f` are required. A string process such as "nemesis" is not a client unless it invokes
   something. The process "about" is capgame's metadata line: `f` is the workload and `value` its parameters.
2. Arrays become tuples, objects in values become sorted tuples of pairs, and booleans become `EdnLiteral`s.
3. Events are ordered by line, not by time (but see `history.ordering`).
4. Blank lines are skipped.
5. An operation with a list value and no `f` is a transaction.
"""

from __future__ import annotations

import json
import math
import re
from collections.abc import Callable, Iterator
from typing import Any, NoReturn

from capgame.checkers.history.edn import edn_sort_key
from capgame.checkers.history.entry import (
    ABOUT,
    EVENT_TYPES,
    JEPSEN_DIALECT,
    KNOSSOS_DIALECT,
    MISSING,
    NS_PER_US,
    REMARK,
    REQUIRED_FIELDS,
    ClientNumbering,
    HistoryDialect,
    HistoryEntry,
    find_process_field,
    missing_field_advice,
)
from capgame.checkers.history.formats.json_fast_path import JsonFastPath
from capgame.checkers.history.formats.kafka import REBALANCE_FIELD, SEEK, merge_log_fields
from capgame.checkers.history.operation import FALSE, TRUE, TXN
from capgame.checkers.history.skipped import skip_extra_keys
from capgame.checkers.history.source import HistorySource
from capgame.errors import Problem, shorten
from capgame.i18n import tr

BASIC_KEYS = frozenset({*REQUIRED_FIELDS, "key", "value", "at_us", "time", "index"})
IMMUTABLE_TYPES = frozenset({int, str, type(None)})
EXAMPLE_OPERATION = '{"process":0,"type":"invoke","f":"read","value":null}'
MAX_DEPTH = 100
OBJECT_SEPARATOR = re.compile(r"[ ,\t\r\n]*")
CAPGAME_MARKER, HAS_INDEX_OR_TIME = re.compile(rf'"at_us"|"{ABOUT}"'), re.compile(r'"(?:index|time)"')
KeyValuePairs = list[tuple[str, Any]]
RejectField = Callable[[str, str], NoReturn]  # (key, what its value should have been)


class DuplicateKey(ValueError):
    """An object has the same key twice."""


class StrictJsonDecoder:
    """A JSON decoder that rejects non-finite numbers and duplicate keys. It raises ValueError or RecursionError."""

    def __init__(self) -> None:
        self._json = json.JSONDecoder(
            object_pairs_hook=_reject_duplicate_keys, parse_constant=_reject_constant, parse_float=_parse_finite_float
        )

    def decode(self, line: str) -> Any:
        return self._json.decode(line)

    def decode_at(self, text: str, at: int) -> tuple[Any, int]:
        """Return the value that starts at `at`, and the index at which it ends."""
        return self._json.raw_decode(text, at)

    def value(self, text: str) -> Any:
        """Decode text that contains no objects to an immutable value."""
        return _freeze(self.decode(text), None)


def detect_dialect(head: str) -> HistoryDialect:
    """Guess the author: Jepsen writes `index` and `time`, capgame `at_us` or a metadata line."""
    return JEPSEN_DIALECT if HAS_INDEX_OR_TIME.search(head) and not CAPGAME_MARKER.search(head) else KNOSSOS_DIALECT


def read_entries(source: HistorySource) -> Iterator[HistoryEntry]:
    """Yield the entries in file order. Raises BadInput."""
    return source.renaming(_parse_entries(source))


def _parse_entries(source: HistorySource) -> Iterator[HistoryEntry]:
    decoder = StrictJsonDecoder()
    fast_path, clients = JsonFastPath(decoder.value, source.skips), ClientNumbering()
    index = 0
    for number, line in _object_texts(source, decoder):
        entry = fast_path.entry(line, number, index)
        if entry is None:
            if not line.strip():
                continue
            fields = _parse_line(source, decoder, line, number)
            fast_path.learn(list(fields))
            entry = _to_entry(source, fields, number, index, clients)
        elif entry.process not in clients.numbers:
            entry = clients.apart(entry)
        index += entry.type != ABOUT
        yield entry


def read_objects(source: HistorySource) -> Iterator[tuple[int, dict[str, Any]]]:
    """Yield the line and fields of each object, without interpreting it as an operation. Raises BadInput."""
    decoder = StrictJsonDecoder()
    for number, _, fields in _scan_objects(source, decoder):
        _normalize_fields(fields)
        yield number, fields


def freeze_value(value: Any) -> Any:
    """Convert a decoded JSON value to an immutable one."""
    return _freeze(value, None)


def _object_texts(source: HistorySource, decoder: StrictJsonDecoder) -> Iterator[tuple[int, str]]:
    """Yield the line and text of each object. A file with one object per line is split without decoding."""
    first, _, rest = source.head().lstrip().partition("\n")
    if (
        first.startswith("{")
        and first.rstrip().endswith("}")
        and "}{" not in first
        and rest[:1] not in (" ", "\t", ",")
    ):
        return source.lines()
    return ((line, text) for line, text, _ in _scan_objects(source, decoder))


def _scan_objects(source: HistorySource, decoder: StrictJsonDecoder) -> Iterator[tuple[int, str, dict[str, Any]]]:
    """Yield the line, text and fields of each object, in any layout, inside or outside arrays."""
    in_array = False
    while True:
        begin = _next_character(source)
        source.mark, offset = source.at, source.base + source.at
        if begin == ("]" if in_array else "["):
            in_array = not in_array
            source.at += 1
            continue
        if not begin and not in_array:
            return
        if begin != "{":
            source.refuse(offset, "JSON", begin, tr("formats.an-object"), "" if begin else tr("formats.cut-off"))
        try:
            fields, end = decoder.decode_at(source.text, source.at)
        except (ValueError, RecursionError) as error:
            if source.more():
                continue  # the object may continue in the next chunk
            line, column = source.locate(offset)
            _raise_decode_error(source, error, source.text[source.at :], line, column)
        yield source.locate(offset)[0], source.text[source.at : end], fields
        source.at = end


def _next_character(source: HistorySource) -> str:
    """Move past blanks and commas. Returns "" at the end of the file."""
    while True:
        match = OBJECT_SEPARATOR.match(source.text, source.at)
        assert match is not None  # it also matches the empty string
        source.at = match.end()
        if source.at < len(source.text) or not source.more():
            return source.text[source.at : source.at + 1]


def _normalize_fields(fields: dict[str, Any]) -> None:
    """Normalize variants in place: ":OK" to "ok", "client" to "process", and a transaction's missing `f`."""
    client = None if "process" in fields else find_process_field(fields)
    if client is not None:
        fields["process"] = fields.pop(client)
    if isinstance(fields.get("type"), str):
        fields["type"] = fields["type"].lower().removeprefix(":")
    if isinstance(fields.get("value"), list):
        fields.setdefault("f", TXN)


def _parse_line(source: HistorySource, decoder: StrictJsonDecoder, line: str, number: int) -> dict[str, Any]:
    try:
        fields = decoder.decode(line)
    except (ValueError, RecursionError) as error:
        _raise_decode_error(source, error, line, number, 1)
    if not isinstance(fields, dict):
        source.refuse_at(number, 1, Problem("JSON", line, tr("formats.an-object")))
    _normalize_fields(fields)
    return fields


def _raise_decode_error(source: HistorySource, error: Exception, text: str, line: int, column: int) -> NoReturn:
    """Raise BadInput for a decoding error in the object `text`, which starts at this line and column."""
    if isinstance(error, json.JSONDecodeError):
        begin = error.doc.find(text)  # `error.doc` may include text before this object
        at = error.pos - begin
        newlines = text.count("\n", 0, at)
        line += newlines
        column = at - text.rfind("\n", 0, at) if newlines else column + at
        source.refuse_at(line, column, Problem("JSON", text[at:][:40], tr("formats.objects"), error.msg))
    if isinstance(error, DuplicateKey):
        problem = Problem("key", str(error), tr("formats.once-in-object"), tr("formats.drop-one"))
    elif isinstance(error, RecursionError):
        problem = Problem("JSON", text[:40], tr("formats.nested", depth=MAX_DEPTH), tr("formats.no-operation"))
    else:
        problem = Problem("number", str(error), tr("formats.finite"))
    source.refuse_at(line, column, problem)


def _reject_duplicate_keys(pairs: KeyValuePairs) -> dict[str, Any]:
    fields = dict(pairs)
    if len(fields) < len(pairs):
        names = [name for name, _ in pairs]
        raise DuplicateKey(next(name for name in names if names.count(name) > 1))
    return fields


def _reject_constant(name: str) -> NoReturn:
    raise ValueError(name)


def _parse_finite_float(text: str) -> float:
    value = float(text)
    if not math.isfinite(value):
        raise ValueError(text)
    return value


def _to_entry(
    source: HistorySource, fields: dict[str, Any], line: int, index: int, clients: ClientNumbering
) -> HistoryEntry:
    def refuse(name: str, expected: str) -> NoReturn:
        if name in fields:
            source.refuse_at(line, 1, Problem(f'"{name}"', json.dumps(fields[name])[:80], expected))
        known = ", ".join(list(fields)[:10]) or tr("formats.no-keys")
        advice = missing_field_advice(name, fields, EXAMPLE_OPERATION)
        source.refuse_at(line, 1, Problem(f'"{name}"', "", tr("formats.in-object", known=known), advice, missing=True))

    for name in REQUIRED_FIELDS:
        if name not in fields:
            refuse(name, "")
    process, type_, f = _process_number(fields, clients, refuse), fields["type"], fields["f"]
    if process is None:
        source.skip_stray_answer(fields["process"], type_, f, line)
        return _annotation_entry(fields, line, index)
    if type(f) is int and str(f) in source.operations:
        f = str(f)
    skip_extra_keys(source.skips, fields, line, ok=type_ == "ok", false=False)
    if type_ not in EVENT_TYPES:
        refuse("type", tr("formats.one-of", types=", ".join(EVENT_TYPES)))
    if not isinstance(f, str) or not f:
        refuse("f", tr("formats.an-operation-name"))
    at = fields.get("at_us")
    if at is not None and type(at) not in (int, float):
        refuse("at_us", tr("formats.microseconds"))
    key = fields.get("key")
    entry = HistoryEntry(
        line,
        1,
        index,
        process,
        type_,
        f,
        key if key is None or isinstance(key, str) else json.dumps(key),
        _value_field(fields, refuse),
        at if at is None else int(at),
        answered=type_ == "ok",
    )
    return entry._replace(**_position_fields(fields), **({} if fields.keys() <= BASIC_KEYS else _extra_fields(fields)))


def _value_field(fields: dict[str, Any], refuse: RejectField) -> Any:
    value, *log_fields = (_freeze(fields.get(name), refuse) for name in ("value", SEEK.keyword, REBALANCE_FIELD))
    return merge_log_fields(value, *log_fields) if any(log_fields) else value


def _process_number(fields: dict[str, Any], clients: ClientNumbering, refuse: RejectField) -> int | None:
    """Return the client's process number and store its group in `fields`; None if it is not a client."""
    process = fields["process"]
    if isinstance(process, str):
        client = clients.known(process, fields["type"])
        if client is None:
            return None
        fields["group"], process = client
    elif type(process) is int:
        group, process = clients.numbered(process)
        if group:
            fields["group"] = _string_field(fields, "group") + group
    return process if type(process) is int else refuse("process", tr("formats.a-json-process"))


def _position_fields(fields: dict[str, Any]) -> dict[str, Any]:
    """Return the entry fields for the line's own index and time, deriving `at` from Jepsen's `time` if necessary."""
    candidates = {"place": fields.get("index"), "instant": fields.get("at_us", fields.get("time"))}
    known = {name: value for name, value in candidates.items() if type(value) is int and abs(value) < -MISSING}
    return known if "at_us" in fields or "instant" not in known else {**known, "at": known["instant"] // NS_PER_US}


def _extra_fields(fields: dict[str, Any]) -> dict[str, Any]:
    """Return the optional entry fields."""
    attempts, anew = fields.get("attempts"), fields.get("anew")
    return {
        "group": _string_field(fields, "group"),
        "node": _string_field(fields, "node") or None,
        "error": _string_field(fields, "error"),
        "no": _string_field(fields, "no"),
        "attempts": attempts if type(attempts) is int and attempts > 0 else 1,
        "anew": anew if type(anew) is int and anew > 0 else 0,
        "final": fields.get("final?") is True,
    }


def _annotation_entry(fields: dict[str, Any], line: int, index: int) -> HistoryEntry:
    """Return the entry for a line from the nemesis or the player, or for the metadata line."""
    at, value = fields.get("at_us"), fields.get("value")
    if fields["process"] == ABOUT and isinstance(fields["f"], str) and isinstance(value, dict):
        return HistoryEntry(line, 1, index, 0, ABOUT, fields["f"], None, value, None)
    text = None if value is None else shorten(value if isinstance(value, str) else json.dumps(value))
    remark = HistoryEntry(
        line, 1, index, 0, REMARK, _string_field(fields, "f"), None, text, at if type(at) is int else None
    )
    return remark._replace(**_position_fields(fields))


def _string_field(fields: dict[str, Any], name: str) -> str:
    value = fields.get(name)
    return value if isinstance(value, str) else ""


def _freeze(value: Any, refuse: Any, depth: int = 0) -> Any:
    """Convert a decoded value to an immutable one. `refuse` is called if it is nested too deeply."""
    if type(value) in IMMUTABLE_TYPES:
        return value
    if depth > MAX_DEPTH:
        refuse("value", tr("formats.nested", depth=MAX_DEPTH))
    if isinstance(value, bool):
        return TRUE if value else FALSE
    if isinstance(value, list):
        return tuple([item if type(item) in IMMUTABLE_TYPES else _freeze(item, refuse, depth + 1) for item in value])
    if isinstance(value, dict):
        pairs = [(name, _freeze(item, refuse, depth + 1)) for name, item in value.items()]
        return tuple(sorted(pairs, key=edn_sort_key))
    return value
