"""Jepsen's and Knossos' histories in EDN: one vector of maps, or one map a line.

    {:process 0, :type :invoke, :f :cas, :value [1 2], :time 1000000, :index 0}

Rules:
1. `:process`, `:type` and `:f` must be there, in any order; other keys are passed over, but for those that our own
   writer adds. A process that is a keyword, `:nemesis`, is no client's, unless it invokes something (`json_lines.py`).
2. `:time` is in nanoseconds; it explains and never orders. The order of the lines is the only clock.
3. `:process :about` is ours, and says what was asked: `:f` is the workload, `:value` a map of its parameters. It is
   no event.
4. `:no` is ours: the truthful no of an operation that Jepsen must take for failed. With a keyword as `:error` a node
   answered it.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from typing import Any, NoReturn

from capgame.errors import shorten
from capgame.history.formats._edn_shape import EdnShapes
from capgame.history.formats.edn import BLANK, Reader, spell
from capgame.history.formats.json_lines import Clients
from capgame.history.formats.source import (
    ABOUT,
    JEPSEN,
    KNOSSOS,
    MISSING,
    NANOSECONDS,
    REMARK,
    TYPES,
    Dialect,
    Entry,
    Source,
    advice_without,
    client_name,
)
from capgame.history.formats.steps import REBALANCES, SEEK, with_what_stands_beside
from capgame.history.operation import TRUE, Literal
from capgame.words import later, say

NEEDED = ("process", "type", "f")
TYPE_OF: dict[Any, str] = {Literal(f":{name}"): name for name in TYPES} | {name: name for name in TYPES}
OURS, OWN = re.compile(rf":process\s+:{ABOUT}\b"), re.compile(rf"{BLANK.pattern}[\[(]?{BLANK.pattern}\{{\s*:process\s")
INDEXED, TIMED = re.compile(r":index\s"), re.compile(r":time\s")
TXN = Literal(":txn")  # Elle's histories say no more than a list of steps
OPERATION = "{:process 0, :type :invoke, :f :read, :value nil}"
EXAMPLE = later("formats.each-a-map", operation=OPERATION)
Values = dict[str, Any]
Refuse = Callable[[str, str], NoReturn]  # (key, what its value should have been)


def dialect(head: str) -> Dialect:
    """What is not said, by who wrote it: capgame, Jepsen or somebody for Knossos, whose samples tell no times. Of maps
    without an index Jepsen's begin with the type, and those that begin with the process are somebody's own."""
    if OURS.search(head):
        return KNOSSOS
    return JEPSEN if INDEXED.search(head) or (TIMED.search(head) and not OWN.match(head)) else KNOSSOS


def entries(source: Source) -> Iterator[Entry]:
    """What clients began and learned, in the order of the file. Raises BadInput."""
    reader, shapes, clients, number = Reader(source), EdnShapes(), Clients(), 0
    close = _enter(reader)
    while True:
        number = yield from shapes.run(source, number, clients)
        entry = shapes.entry(source, number)
        if entry is None:
            if not _at_map(reader, close):
                return
            entry = _entry(*_whole(reader, shapes), source, number, clients)
        elif entry.process not in clients.numbers:
            entry = clients.apart(entry)
        number += entry.type != ABOUT
        if entry.type:
            yield entry


# ── from one map to the next


def _enter(reader: Reader) -> str:
    """Go into the outermost vector, if there is one; what closes it, or ""."""
    reader.skip_discarded()
    reader.skip_tags()
    if reader.peek() not in ("[", "("):
        return ""
    return {"[": "]", "(": ")"}[reader.take()[1]]


def _at_map(reader: Reader, close: str) -> bool:
    """Go to the next map; false at the end of them all."""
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
    place = source.base + source.at
    if character == close:
        if close:
            reader.take()
            _nothing_follows(reader)
        return False
    if character == "":
        source.refuse(place, "EDN", "", say("formats.unclosed", close=close), say("formats.cut-off"))
    return source.refuse(place, "history", reader.take()[1], say("formats.an-operation"), EXAMPLE)


def _nothing_follows(reader: Reader) -> None:
    reader.skip_discarded()
    if reader.peek():
        place = reader.source.base + reader.source.at
        reader.source.refuse(place, "EDN", reader.take()[1], say("formats.the-end"), say("formats.closed-before"))


def _whole(reader: Reader, shapes: EdnShapes) -> tuple[Values, int, Refuse]:
    """The next map form by form, its place, and how to complain about a value of it."""
    source = reader.source
    form = reader.collection()
    names: dict[str, int] = {}  # with the place of the value
    for key, place, value_place in zip(form.items[::2], form.places[::2], form.places[1::2], strict=True):
        name = key.keyword if isinstance(key, Literal) else key
        if not isinstance(name, str) or not name:
            source.refuse(place, "key", spell(key), say("formats.a-keyword"), say("formats.keyword-advice"))
        name = name.rpartition("/")[2] or name  # :op/process
        if name in names:
            source.refuse(place, "key", f":{name}", say("formats.once-in-map"), say("formats.drop-one"))
        names[name] = value_place
    values = dict(zip(names, form.items[1::2], strict=True))
    shapes.learn(list(names))
    client = None if "process" in names else client_name(names)
    if client is not None:
        names["process"], values["process"] = names.pop(client), values.pop(client)

    def refuse(name: str, expected: str) -> NoReturn:
        if name in names:
            source.refuse(names[name], f":{name}", spell(values[name]), expected)
        known = " ".join(f":{key}" for key in list(names)[:10]) or say("formats.no-keys")
        source.refuse(
            form.place, f":{name}", "", say("formats.in-map", known=known), advice_without(name, names, OPERATION)
        )

    return values, form.place, refuse


# ── from a map to an entry


def _entry(values: Values, place: int, refuse: Refuse, source: Source, number: int, clients: Clients) -> Entry:
    """The entry that a map says; one without a type is nothing that a client did."""
    line, column = source.locate(place)
    process = _needed(values, refuse, "process")
    type_ = TYPE_OF.get(_needed(values, refuse, "type"))
    named = process.keyword if isinstance(process, Literal) else process if isinstance(process, str) else ""
    if named:
        client = clients.known(named, type_)
        if client is None:
            about = _about(values) if named == ABOUT else None
            return about or _remark(values, line, column, number)
        values["group"], process = client
    elif type(process) is int:
        group, process = clients.numbered(process)
        if group:
            values["group"] = _group(values) + group
    if type(process) is not int:
        refuse("process", say("formats.a-process"))
    if type_ is None:
        refuse("type", say("formats.a-type"))
    f = values.get("f", TXN if type(values.get("value")) is tuple else None) or _needed(values, refuse, "f")
    f = f.keyword if isinstance(f, Literal) else f
    if not isinstance(f, str) or not f:
        refuse("f", say("formats.a-keyword"))
    key = values.get("key")
    entry = Entry(
        line,
        column,
        number,
        process,
        type_,
        f,
        key if key is None else as_text(key),
        with_what_stands_beside(values.get("value"), values.get(SEEK.keyword), values.get(REBALANCES)),
        _instant(values, refuse),
        place=_whole_number(values, "index"),
        instant=_whole_number(values, "time"),
    )
    return entry if values.keys() <= PLAIN else entry._replace(**_extras(values))


def _remark(values: Values, line: int, column: int, number: int) -> Entry:
    """What the nemesis did, or the player."""
    f, value, time = values.get("f"), values.get("value"), values.get("time")
    at = time // NANOSECONDS if type(time) is int else None
    said = None if value is None else shorten(as_text(value))
    name = f.keyword if isinstance(f, Literal) else ""
    place, instant = _whole_number(values, "index"), _whole_number(values, "time")
    return Entry(line, column, number, 0, REMARK, name, None, said, at, place=place, instant=instant)


def _about(values: Values) -> Entry | None:
    """What our own writer says of the whole history in its first line."""
    f, value = values.get("f"), values.get("value")
    if not isinstance(f, Literal) or not isinstance(value, tuple):
        return None
    pairs = [pair for pair in value if isinstance(pair, tuple) and len(pair) == 2 and isinstance(pair[0], Literal)]
    return Entry(0, 0, 0, 0, ABOUT, f.keyword, None, {name.keyword: each for name, each in pairs}, None)


PLAIN = frozenset({*NEEDED, "value", "key", "time", "index"})


def _needed(values: Values, refuse: Refuse, name: str) -> Any:
    return values[name] if name in values else refuse(name, "")


def _whole_number(values: Values, name: str) -> int:
    value = values.get(name)
    return value if type(value) is int and abs(value) < -MISSING else MISSING


def _instant(values: Values, refuse: Refuse) -> int | None:
    value = values.get("time")
    if isinstance(value, str):
        return None  # an #inst, whose seconds tell no more than the order of the lines
    if value is not None and type(value) not in (int, float):
        refuse("time", say("formats.nanoseconds"))
    return None if value is None else int(value // NANOSECONDS)


def _extras(values: Values) -> Values:
    """What our own writer adds, and `:final?`; others may mean something else by these names: only our kind counts."""
    error, no = values.get("error"), values.get("no")
    node, attempts, anew = values.get("node"), values.get("attempts"), values.get("anew")
    return {
        "group": _group(values),
        "node": node if isinstance(node, str) else None,
        "error": "" if error is None else error.keyword or error.text if isinstance(error, Literal) else as_text(error),
        "no": no.keyword if isinstance(no, Literal) else "",
        "answered": isinstance(error, Literal),
        "attempts": attempts if type(attempts) is int and attempts > 0 else 1,
        "anew": anew if type(anew) is int and anew > 0 else 0,
        "final": values.get("final?") == TRUE,
    }


def _group(values: Values) -> str:
    group = values.get("group")
    return group if isinstance(group, str) else ""


def as_text(value: Any) -> str:
    """A text as it is, anything else as it is spelt."""
    return value if isinstance(value, str) else spell(value)
