"""A history as text: Jepsen's EDN, one map a line, or JSON lines.

Rules:
1. One event, one line, in the order of the events, and the same bytes for the same history. Lines are numbered from the
   first on without a gap, by `index`: Jepsen's tools refuse a history that is numbered otherwise.
2. EDN is Jepsen's: `:value` is `[key value]` as its `independent` tests have it, `:time` is in nanoseconds, and lines
   that no client wrote have `:process :nemesis`.
3. JSON lines are ours: instants are microseconds in `at_us`, the key stands alone.
4. The first line may say what was asked, and with which parameters: for Jepsen it is one of the nemesis'.
5. `group`, `node`, `error`, `no`, `attempts` and `anew` are extra keys, which Jepsen's readers pass over.
6. A truthful no, a cas that differed, is `:fail` in EDN, since for Jepsen what happened would have changed the state;
   `:no` says what it asserts, and `:error` repeats it as a keyword where a node answered it. JSON lines say `ok` and
   `no`.
7. An errand (a job to be done under a lock) is made of operations that are written themselves, and is left out: its
   process does one thing at a time, and no object knows it.
8. What is written reads back as the same operations, but for what no judge asks for: deadline, and whom a client asked.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from typing import Any

from capgame.history.edn import spell
from capgame.history.operation import (
    FALSE,
    TRUE,
    About,
    Completed,
    Completion,
    Event,
    History,
    Invoked,
    Literal,
    Note,
    Operation,
    value_at,
)
from capgame.history.source import ABOUT
from capgame.values.sequential import ERRANDS

NANOSECONDS = 1_000  # in a microsecond

Field = Any  # numbers, texts, tuples of them, None


def edn_lines(history: History, about: About | None = None) -> Iterator[str]:
    """The history as Jepsen EDN, without line ends."""
    if about is not None:
        told = _edn_map({name: spell(value) for name, value in about.parameters.items()})
        fields = {"process": f":{ABOUT}", "type": ":info", "f": f":{about.workload}", "value": told}
        yield _edn_map({**fields, "time": "0", "index": "0"})
    for index, event in enumerate(_told(history), about is not None):
        yield _edn_note(event, index) if isinstance(event, Note) else _edn_operation(event, index)


def json_lines(history: History, about: About | None = None) -> Iterator[str]:
    """The history as JSON, one object a line, without line ends."""
    if about is not None:
        told = {"process": ABOUT, "type": "info", "f": about.workload, "value": dict(about.parameters)}
        yield _json({"index": 0, **told})
    for index, event in enumerate(_told(history), about is not None):
        yield _json({"index": index, **_json_fields(event)})


def _told(history: History) -> Iterator[Event]:
    return (event for event in history if isinstance(event, Note) or event.operation.f not in ERRANDS)


def _edn_note(note: Note, index: int) -> str:
    return _edn_map(
        {
            "process": ":nemesis",
            "type": ":info",
            "f": f":{note.kind}",
            "value": spell(note.text),
            "time": str(note.at * NANOSECONDS),
            "index": str(index),
        }
    )


def _edn_operation(event: Invoked | Completed, index: int) -> str:
    op = event.operation
    fields = {
        "process": str(op.process),
        "type": f":{_edn_type(event)}",
        "f": f":{op.f}",
        "value": spell((op.key, value_at(event))),
        "time": str(event.at * NANOSECONDS),
        "index": str(index),
    }
    return _edn_map(fields | {name: spell(value) for name, value in _edn_extras(event).items()})


def _edn_type(event: Invoked | Completed) -> str:
    return "fail" if isinstance(event, Completed) and event.operation.no else _type(event)


def _edn_extras(event: Invoked | Completed) -> dict[str, Field]:
    known = _extras(event)
    no = known.pop("no", "")
    if no:
        if event.operation.completion is Completion.OK:
            known["error"] = Literal(f":{no}")
        known["no"] = Literal(f":{no}")
    return known


def _edn_map(fields: dict[str, str]) -> str:
    return "{" + ", ".join(f":{name} {value}" for name, value in fields.items()) + "}"


def _json(fields: dict[str, Field]) -> str:
    return json.dumps(fields, separators=(",", ":"), default=_otherwise)


def _otherwise(value: Any) -> Any:
    """What JSON has no notation for."""
    return {TRUE: True, FALSE: False}.get(value, str(value))


def _json_fields(event: Event) -> dict[str, Field]:
    if isinstance(event, Note):
        return {
            "at_us": event.at,
            "process": "nemesis",
            "type": "info",
            "f": event.kind,
            "value": event.text,
        }
    op = event.operation
    return {
        "at_us": event.at,
        "process": op.process,
        "type": _type(event),
        "f": op.f,
        "key": op.key,
        "value": value_at(event),
        **_extras(event),
    }


def _type(event: Invoked | Completed) -> str:
    if isinstance(event, Invoked):
        return "invoke"
    assert event.operation.completion is not None
    return event.operation.completion.value


def _extras(event: Invoked | Completed) -> dict[str, Field]:
    """What is known beyond Jepsen's own keys; absent where there is nothing to say."""
    op = event.operation
    known: dict[str, Field] = {"group": op.group}
    if isinstance(event, Completed):
        known |= {"node": op.node, "error": _why(op), "no": op.no}
        known |= {"attempts": op.attempts, "anew": op.anew} if op.attempts > 1 else {}
    return {name: value for name, value in known.items() if value}


def _why(op: Operation) -> str:
    return op.why if op.completion is not Completion.OK else ""
