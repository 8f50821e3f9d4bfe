"""Reads Jepsen and Knossos histories in EDN: one vector of maps, or one map per line.

    {:process 0, :type :invoke, :f :cas, :value [1 2], :time 1000000, :index 0}

1. `:process`, `:type` and `:f` are required, in any order. Unknown keys are reported as skipped. A keyword process such
   as `:nemesis` is not a client unless it invokes something.
2. `:time` is in nanoseconds. Events are ordered by line, not by time (but see `history.ordering`).
3. `:process :about` is capgame's metadata line, not an event: `:f` is the workload and `:value` its parameters.
4. `:no` is capgame's name for a definite rejection, which Jepsen must see as `:fail`. If `:error` is a keyword, a node
   returned it.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from typing import Any, NoReturn

from capgame.checkers.history.edn import WHITESPACE, EdnReader, to_edn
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
from capgame.checkers.history.formats.edn_fast_path import EdnFastPath
from capgame.checkers.history.formats.kafka import REBALANCE_FIELD, SEEK, merge_log_fields
from capgame.checkers.history.operation import FALSE, TRUE, EdnLiteral
from capgame.checkers.history.skipped import skip_extra_keys
from capgame.checkers.history.source import HistorySource
from capgame.errors import Problem, shorten
from capgame.i18n import tr, tr_lazy

EVENT_TYPE_BY_VALUE: dict[Any, str] = {EdnLiteral(f":{name}"): name for name in EVENT_TYPES} | {
    name: name for name in EVENT_TYPES
}
CAPGAME_HEADER = re.compile(rf":process\s+:{ABOUT}\b")
STARTS_WITH_PROCESS = re.compile(rf"{WHITESPACE.pattern}[\[(]?{WHITESPACE.pattern}\{{\s*:process\s")
HAS_INDEX, HAS_TIME = re.compile(r":index\s"), re.compile(r":time\s")
TXN = EdnLiteral(":txn")  # the default `:f`, which Elle's histories may omit
EXAMPLE_OPERATION = "{:process 0, :type :invoke, :f :read, :value nil}"
EXAMPLE_ADVICE = tr_lazy("formats.each-a-map", operation=EXAMPLE_OPERATION)
MapValues = dict[str, Any]
RejectField = Callable[[str, str], NoReturn]  # (key, what its value should have been)


def detect_dialect(head: str) -> HistoryDialect:
    """Guess the author: capgame, Jepsen, or someone writing for Knossos, whose samples have no times.

    Without an `:index`, Jepsen's maps start with the type; maps that start with the process are taken as hand-written.
    """
    if CAPGAME_HEADER.search(head):
        return KNOSSOS_DIALECT
    return (
        JEPSEN_DIALECT
        if HAS_INDEX.search(head) or (HAS_TIME.search(head) and not STARTS_WITH_PROCESS.match(head))
        else KNOSSOS_DIALECT
    )


def read_entries(source: HistorySource) -> Iterator[HistoryEntry]:
    """Yield the entries in file order. Raises BadInput."""
    return source.renaming(_parse_entries(source))


def _parse_entries(source: HistorySource) -> Iterator[HistoryEntry]:
    reader = EdnReader(source)
    fast_path = EdnFastPath()
    clients = ClientNumbering()
    number = 0
    close = _enter_outer_vector(reader)
    while True:
        number = yield from fast_path.run(source, number, clients)
        entry = fast_path.entry(source, number)
        if entry is None:
            if not _seek_next_map(reader, close):
                return
            entry = _to_entry(*_read_map(reader, fast_path), source, number, clients)
        elif entry.process not in clients.numbers:
            entry = clients.apart(entry)
        number += entry.type != ABOUT
        if entry.type:
            yield entry


def _enter_outer_vector(reader: EdnReader) -> str:
    """Enter the outermost vector or list and return its closing bracket, or "" if there is none."""
    reader.skip_discarded()
    reader.skip_tags()
    if reader.peek() not in ("[", "("):
        return ""
    return {"[": "]", "(": ")"}[reader.take()[1]]


def _seek_next_map(reader: EdnReader, close: str) -> bool:
    """Advance to the next map. Return False if there are no more."""
    source = reader.source
    source.mark = source.at
    while (character := reader.peek()) == "#":
        at = source.at
        reader.skip_discarded()
        reader.skip_tags()
        if source.at == at:
            break
    source.mark = source.at
    if character == "{":
        return True
    offset = source.base + source.at
    if character == close:
        if close:
            reader.take()
            _expect_end(reader)
        return False
    if character == "":
        source.refuse(offset, "EDN", "", tr("formats.unclosed", close=close), tr("formats.cut-off"))
    return source.refuse(offset, "history", reader.take()[1], tr("formats.an-operation"), EXAMPLE_ADVICE)


def _expect_end(reader: EdnReader) -> None:
    reader.skip_discarded()
    if reader.peek():
        offset = reader.source.base + reader.source.at
        reader.source.refuse(offset, "EDN", reader.take()[1], tr("formats.the-end"), tr("formats.closed-before"))


def _read_map(reader: EdnReader, fast_path: EdnFastPath) -> tuple[MapValues, int, RejectField]:
    """Parse the next map. Return its values, its offset, and a function that rejects one of its fields."""
    source = reader.source
    form = reader.collection()
    names: dict[str, int] = {}  # key -> the offset of its value
    for key, offset, value_offset in zip(form.items[::2], form.places[::2], form.places[1::2], strict=True):
        name = key.keyword if isinstance(key, EdnLiteral) else key
        if not isinstance(name, str) or not name:
            source.refuse(offset, "key", to_edn(key), tr("formats.a-keyword"), tr("formats.keyword-advice"))
        name = name.rpartition("/")[2] or name  # :op/process
        if name in names:
            source.refuse(offset, "key", f":{name}", tr("formats.once-in-map"), tr("formats.drop-one"))
        names[name] = value_offset
    values = dict(zip(names, form.items[1::2], strict=True))
    fast_path.learn(list(names))
    client = None if "process" in names else find_process_field(names)
    if client is not None:
        names["process"], values["process"] = names.pop(client), values.pop(client)

    def refuse(name: str, expected: str) -> NoReturn:
        if name in names:
            source.refuse(names[name], f":{name}", to_edn(values[name]), expected)
        known = " ".join(f":{key}" for key in list(names)[:10]) or tr("formats.no-keys")
        advice = missing_field_advice(name, names, EXAMPLE_OPERATION)
        problem = Problem(f":{name}", "", tr("formats.in-map", known=known), advice, missing=True)
        source.refuse_at(*source.locate(form.place), problem)

    return values, form.place, refuse


def _to_entry(
    values: MapValues, offset: int, refuse: RejectField, source: HistorySource, number: int, clients: ClientNumbering
) -> HistoryEntry:
    """Convert a map to an entry."""
    line, column = source.locate(offset)
    process = _required_value(values, refuse, "process")
    type_ = EVENT_TYPE_BY_VALUE.get(_required_value(values, refuse, "type"))
    process_name = process if isinstance(process, str) else ""
    if isinstance(process, EdnLiteral):
        process_name = process.keyword
    if process_name:
        client = clients.known(process_name, type_)
        if client is None:
            source.skip_stray_answer(process_name, type_, values.get("f"), line)
            about = _metadata_entry(values) if process_name == ABOUT else None
            return about or _annotation_entry(values, line, column, number)
        values["group"], process = client
    elif type(process) is int:
        group, process = clients.numbered(process)
        if group:
            values["group"] = _group_field(values) + group
    if type(process) is not int:
        refuse("process", tr("formats.a-process"))
    if type_ is None:
        refuse("type", tr("formats.a-type"))
    f = TXN if "f" not in values and type(values.get("value")) is tuple else _required_value(values, refuse, "f")
    f = f.keyword if isinstance(f, EdnLiteral) else f
    if type(f) is int and str(f) in source.operations:
        f = str(f)
    if not isinstance(f, str) or not f:
        refuse("f", tr("formats.a-keyword"))
    skip_extra_keys(source.skips, values, line, ok=type_ == "ok", false=FALSE)
    key = values.get("key")
    entry = HistoryEntry(
        line,
        column,
        number,
        process,
        type_,
        f,
        key if key is None else as_text(key),
        merge_log_fields(values.get("value"), values.get(SEEK.keyword), values.get(REBALANCE_FIELD)),
        _time_us(values, refuse),
        place=_integer_field(values, "index"),
        instant=_integer_field(values, "time"),
    )
    return entry if values.keys() <= BASIC_KEYS else entry._replace(**_extra_fields(values))


def _annotation_entry(values: MapValues, line: int, column: int, number: int) -> HistoryEntry:
    """Return the entry for a line from the nemesis or the player."""
    f, value, time = values.get("f"), values.get("value"), values.get("time")
    at = time // NS_PER_US if type(time) is int else None
    text = None if value is None else shorten(as_text(value))
    name = f.keyword if isinstance(f, EdnLiteral) else ""
    index, instant = _integer_field(values, "index"), _integer_field(values, "time")
    return HistoryEntry(line, column, number, 0, REMARK, name, None, text, at, place=index, instant=instant)


def _metadata_entry(values: MapValues) -> HistoryEntry | None:
    """Return the entry for capgame's metadata line, or None if it is malformed."""
    f, value = values.get("f"), values.get("value")
    if not isinstance(f, EdnLiteral) or not isinstance(value, tuple):
        return None
    pairs = [pair for pair in value if isinstance(pair, tuple) and len(pair) == 2 and isinstance(pair[0], EdnLiteral)]
    parameters = {name.keyword: _as_parameter(parameter) for name, parameter in pairs}
    return HistoryEntry(0, 0, 0, 0, ABOUT, f.keyword, None, parameters, None)


def _as_parameter(value: Any) -> Any:
    """Return a parameter as the command line or a JSON file would give it."""
    return value == TRUE if value in (TRUE, FALSE) else value


BASIC_KEYS = frozenset({*REQUIRED_FIELDS, "value", "key", "time", "index"})


def _required_value(values: MapValues, refuse: RejectField, name: str) -> Any:
    return values[name] if name in values else refuse(name, "")


def _integer_field(values: MapValues, name: str) -> int:
    value = values.get(name)
    return value if type(value) is int and abs(value) < -MISSING else MISSING


def _time_us(values: MapValues, refuse: RejectField) -> int | None:
    value = values.get("time")
    if isinstance(value, str):
        return None  # an #inst, too coarse to add anything to the line order
    if value is not None and type(value) not in (int, float):
        refuse("time", tr("formats.nanoseconds"))
    return None if value is None else int(value // NS_PER_US)


def _extra_fields(values: MapValues) -> MapValues:
    """Return capgame's own fields and `:final?`. Values of other types are ignored, since the names may be reused."""
    error, no = values.get("error"), values.get("no")
    if isinstance(no, EdnLiteral):
        no = no.keyword
    node, attempts, anew = values.get("node"), values.get("attempts"), values.get("anew")
    return {
        "group": _group_field(values),
        "node": node if isinstance(node, str) else None,
        "error": _error_text(error),
        "no": no if isinstance(no, str) else "",
        "answered": isinstance(error, EdnLiteral),
        "attempts": attempts if type(attempts) is int and attempts > 0 else 1,
        "anew": anew if type(anew) is int and anew > 0 else 0,
        "final": values.get("final?") == TRUE,
    }


def _error_text(error: Any) -> str:
    if error is None:
        return ""
    return (error.keyword or error.text) if isinstance(error, EdnLiteral) else as_text(error)


def _group_field(values: MapValues) -> str:
    group = values.get("group")
    return group if isinstance(group, str) else ""


def as_text(value: Any) -> str:
    """Return a string unchanged, and any other value as EDN."""
    return value if isinstance(value, str) else to_edn(value)
