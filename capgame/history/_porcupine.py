"""Porcupine's operations as Go writes them with `json.Marshal`: an object each, in one array or one a line.

    {"ClientId":0,"Input":{"Op":1,"Key":"x","Value":"100"},"Call":0,"Output":{"Value":""},"Return":100}

Rules:
1. `Call` and `Return` are nanoseconds, and the only clock. Of events at one instant calls come first, as for Porcupine.
   What has no return was never answered.
2. `Input` and `Output` are the author's own. Read are `Op` (or `Type`, `Kind`), `Key`, and `Value`, or `Old` and `New`;
   an output is a value, or has one. `Exists` says whether there was one, `Ok` whether a cas found what it expected, and
   with `Unknown` or an `Error` nobody knows. What a number stands for as `Op` only the author can say.
3. A client that Porcupine was not told of, or that did two things at once, counts as many.
4. A key begins as Go's zero, "" or 0.
5. etcd's robustness tests write requests. A read of one key as of now is a read, and each put a write. What a
   transaction compares or reads is passed over, and so are deletes and leases: a read of nothing says nothing.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from capgame.errors import Problem
from capgame.history import _jepsen_edn as jepsen_edn
from capgame.history.json_lines import frozen, objects
from capgame.history.source import INVOKE, KNOSSOS, NANOSECONDS, TEXTS, Dialect, Entry, Source
from capgame.values.sequential import CAS, READ, READS, WRITE
from capgame.words import say

NEVER = (1 << 63) - 1  # what Go has for the end of time
OPERATION = ("op", "type", "kind", "operation", "f")
OLD, NEW = ("old", "from", "expected", "expect"), ("new", "to", "value")
TEXT = re.compile(r'"[Vv]alue"\s*:\s*"')
REQUESTS = ("range", "txn")  # of etcd


@dataclass(slots=True)
class Told:
    """One operation."""

    line: int
    client: Any
    call: int
    end: int | None
    f: str
    key: str | None
    asked: Any
    answered: Any
    type: str


def dialect(head: str) -> Dialect:
    return TEXTS if TEXT.search(head) else KNOSSOS


def entries(source: Source) -> Iterator[Entry]:
    """What clients began and learned, by their times. Raises BadInput."""
    told = sorted((it for line, found in objects(source) for it in _told(source, line, found)), key=lambda it: it.call)
    processes = _processes(told)
    events = [(it.call, 0, place) for place, it in enumerate(told)]
    events += [(it.end, 1, place) for place, it in enumerate(told) if it.end is not None]
    for number, (at, over, place) in enumerate(sorted(events)):
        it = told[place]
        type_, value = (it.type, it.answered) if over else (INVOKE, it.asked)
        yield Entry(it.line, 1, number, processes[place], type_, it.f, it.key, value, at // NANOSECONDS)


def _processes(told: list[Told]) -> list[int]:
    """The number of each operation's process: its client, unless that is doing something else."""
    busy: dict[int, int] = {}  # until when
    clients = [it.client for it in told if type(it.client) is int]
    spare = max(clients, default=-1) + 1
    found = []
    for it in told:
        process = it.client
        if type(process) is not int or busy.get(process, -1) >= it.call:
            process, spare = spare, spare + 1
        busy[process] = NEVER if it.end is None else it.end
        found.append(process)
    return found


def _told(source: Source, line: int, found: Mapping[str, Any]) -> Iterator[Told]:
    whole = _small(found)
    call, end = whole.get("call"), whole.get("return")
    if type(call) is not int or not (end is None or type(end) is int) or (end is not None and end < call):
        expected = say("formats.a-call")
        source.refuse_at(line, 1, Problem("Call", say("formats.call-and-return", call=call, end=end), expected))
    end = None if end == NEVER else end
    asked, answer = whole.get("input"), whole.get("output")
    if not isinstance(asked, dict):
        expected = say("formats.an-input")
        source.refuse_at(line, 1, Problem("Input", str(asked), expected, say("formats.exported")))
    etcds = _small(asked).get("type") in REQUESTS
    for meant in _request(asked, answer) if etcds else [_input(source, line, asked, answer)]:
        yield Told(line, whole.get("process"), call, end, *meant)


Meant = tuple[str, str | None, Any, Any, str]  # operation, key, what was asked and answered, and how it ended


def _input(source: Source, line: int, asked: Mapping[str, Any], answer: Any) -> Meant:
    """What an author's own input and output say."""
    told = _small(asked)
    f, key = _operation(source, line, told), told.get("key")
    output = _small(answer) if isinstance(answer, dict) else {"value": answer}
    type_ = "info" if output.get("unknown") or output.get("error") else "fail" if output.get("ok") is False else "ok"
    value = frozen(_first(told, NEW))
    if f == CAS:
        value = frozen(_first(told, OLD)), value
    name = key if key is None or isinstance(key, str) else str(key)
    if f not in READS:
        return f, name, value, None, type_
    return f, name, None, None if output.get("exists") is False else frozen(output.get("value")), type_


def _operation(source: Source, line: int, told: Mapping[str, Any]) -> str:
    """Its name, as the author or somebody else says it."""
    op = _first(told, OPERATION)
    spelt = str(op).lower() if isinstance(op, (str, bool)) else str(op)
    if spelt in source.operations:
        return source.operations[spelt]
    if isinstance(op, str) and op:
        return spelt
    if op is None:
        known = ", ".join(told) or say("formats.no-fields")
        source.refuse_at(
            line,
            1,
            Problem("Op", "", say("formats.in-input", known=known), say("formats.others-exported"), missing=True),
        )
    advice = say("formats.operation-advice", spelt=spelt)
    return source.refuse_at(line, 1, Problem("Op", spelt, say("formats.an-operation-name"), advice))


def _request(asked: Mapping[str, Any], answer: Any) -> Iterator[Meant]:
    """What a request of etcd's robustness tests says of single keys."""
    reply = answer if isinstance(answer, dict) else {}
    type_ = "info" if reply.get("Error") or reply.get("Persisted") else "fail" if reply.get("ClientError") else "ok"
    wanted = asked.get("Range")
    if wanted and not wanted.get("End") and not wanted.get("Revision"):
        shown = (reply.get("Range") or {}).get("KVs") or [{}]
        yield READ, wanted.get("Start"), None, _value(shown[0]), type_
    txn, result = asked.get("Txn") or {}, reply.get("Txn") or {}
    for branch, taken in (("OperationsOnSuccess", False), ("OperationsOnFailure", True)):
        for step in txn.get(branch) or () if type_ == "info" or bool(result.get("Failure")) is taken else ():
            if step.get("Type") == "put-operation":
                yield WRITE, step["Put"].get("Key"), _value(step["Put"]), None, type_


def _value(held: Mapping[str, Any]) -> Any:
    """A value, or its hash where it was too long."""
    told = held.get("Value")
    return (told.get("Value") or told.get("Hash")) if isinstance(told, dict) else told


def _small(found: Mapping[str, Any]) -> dict[str, Any]:
    return {name.lower(): value for name, value in found.items()}


def _first(told: Mapping[str, Any], names: tuple[str, ...]) -> Any:
    return next((told[name] for name in names if name in told), None)


# ── Porcupine's histories of key-value stores: a map a line as in Jepsen's EDN, and the key in it by itself.
#
#     {:process 0, :type :invoke, :f :append, :key "0", :value "x 0 0 y"}
#
# `:put` and `:append` tell a text, `:get` returns it whole; every key begins as "".

WORDS = ("put", "append", "get")


def kv_dialect(_head: str) -> Dialect:
    return TEXTS


def kv_entries(source: Source) -> Iterator[Entry]:
    """What clients began and learned, in the order of the file. Raises BadInput."""
    for entry in jepsen_edn.entries(source):
        if entry.key is None:
            problem = Problem(":key", "", say("formats.there"), say("formats.key-advice"), missing=True)
            source.refuse_at(entry.line, entry.column, problem)
        if entry.f not in WORDS:
            source.refuse_entry(entry, ":f", entry.f, say("formats.a-kv-operation"))
        yield entry
