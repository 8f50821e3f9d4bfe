"""Exports a history as Jepsen EDN or as JSON lines.

1. There is one line per event, in order, and the output is deterministic. `index` has no gaps, because Jepsen's tools
   reject them.
2. EDN follows Jepsen: `:value` is `[key value]` as in its `independent` tests, `:time` is in nanoseconds, and events
   outside the clients have `:process :nemesis`.
3. JSON lines are capgame's own format: `at_us` is in microseconds, and the key is a separate field.
4. An optional first line names the workload and its parameters. Jepsen treats it like a nemesis line.
5. `group`, `node`, `error`, `no`, `attempts` and `anew` are extra keys, which Jepsen ignores.
6. A definite rejection, such as a cas that saw another value, is `:fail` in EDN, because for Jepsen an `:ok` would have
   changed the state. `:no` names the rejection, and `:error` repeats it if a node returned it. JSON has `ok` and `no`.
7. A composite operation, such as a job done under a lock, is omitted and its steps are written, since a process may
   have only one operation open.
8. Reading the output gives the same operations, except for `deadline_us` and `asked`, which no checker uses.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from typing import Any

from capgame.checkers.history.edn import to_edn
from capgame.checkers.history.entry import ABOUT
from capgame.checkers.history.events import (
    CompletionEvent,
    History,
    HistoryEvent,
    InvocationEvent,
    NoteEvent,
    event_value,
)
from capgame.checkers.history.operation import FALSE, TRUE, Completion, EdnLiteral, Operation
from capgame.checkers.history.recorded import HistoryMetadata
from capgame.values.sequential import COMPOSITE_OPERATIONS

NS_PER_US = 1_000

FieldValue = Any  # a number, a string, a tuple of these, or None


def edn_lines(history: History, about: HistoryMetadata | None = None) -> Iterator[str]:
    """Yield the history as Jepsen EDN, one map per line, without newlines."""
    if about is not None:
        parameters = _edn_map({name: _edn_parameter(value) for name, value in about.parameters.items()})
        fields = {"process": f":{ABOUT}", "type": ":info", "f": f":{about.workload}", "value": parameters}
        yield _edn_map({**fields, "time": "0", "index": "0"})
    for index, event in enumerate(_exported_events(history), about is not None):
        yield _edn_note(event, index) if isinstance(event, NoteEvent) else _edn_operation(event, index)


def json_lines(history: History, about: HistoryMetadata | None = None) -> Iterator[str]:
    """Yield the history as JSON, one object per line, without newlines."""
    if about is not None:
        header = {"process": ABOUT, "type": "info", "f": about.workload, "value": dict(about.parameters)}
        yield _to_json({"index": 0, **header})
    for index, event in enumerate(_exported_events(history), about is not None):
        yield _to_json({"index": index, **_json_fields(event)})


def _exported_events(history: History) -> Iterator[HistoryEvent]:
    return (event for event in history if isinstance(event, NoteEvent) or event.operation.f not in COMPOSITE_OPERATIONS)


def _edn_parameter(value: FieldValue) -> str:
    if isinstance(value, bool):
        return to_edn(TRUE if value else FALSE)
    return to_edn(value)


def _edn_note(note: NoteEvent, index: int) -> str:
    return _edn_map(
        {
            "process": ":nemesis",
            "type": ":info",
            "f": f":{note.kind}",
            "value": to_edn(note.text),
            "time": str(note.at * NS_PER_US),
            "index": str(index),
        }
    )


def _edn_operation(event: InvocationEvent | CompletionEvent, index: int) -> str:
    op = event.operation
    fields = {
        "process": str(op.process),
        "type": f":{_edn_type(event)}",
        "f": f":{op.f}",
        "value": to_edn((op.key, event_value(event))),
        "time": str(event.at * NS_PER_US),
        "index": str(index),
    }
    return _edn_map(fields | {name: to_edn(value) for name, value in _edn_extras(event).items()})


def _edn_type(event: InvocationEvent | CompletionEvent) -> str:
    return "fail" if isinstance(event, CompletionEvent) and event.operation.no else _event_type(event)


def _edn_extras(event: InvocationEvent | CompletionEvent) -> dict[str, FieldValue]:
    extras = _extra_fields(event)
    no = extras.pop("no", "")
    if no:
        if event.operation.completion is Completion.OK:
            extras["error"] = EdnLiteral(f":{no}")
        extras["no"] = EdnLiteral(f":{no}")
    return extras


def _edn_map(fields: dict[str, str]) -> str:
    return "{" + ", ".join(f":{name} {value}" for name, value in fields.items()) + "}"


def _to_json(fields: dict[str, FieldValue]) -> str:
    return json.dumps(fields, separators=(",", ":"), default=_json_fallback)


def _json_fallback(value: Any) -> Any:
    """Convert a value that JSON cannot represent: EDN booleans to booleans, anything else to a string."""
    return {TRUE: True, FALSE: False}.get(value, str(value))


def _json_fields(event: HistoryEvent) -> dict[str, FieldValue]:
    if isinstance(event, NoteEvent):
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
        "type": _event_type(event),
        "f": op.f,
        "key": op.key,
        "value": event_value(event),
        **_extra_fields(event),
    }


def _event_type(event: InvocationEvent | CompletionEvent) -> str:
    if isinstance(event, InvocationEvent):
        return "invoke"
    assert event.operation.completion is not None
    return event.operation.completion.value


def _extra_fields(event: InvocationEvent | CompletionEvent) -> dict[str, FieldValue]:
    """Return the fields beyond Jepsen's own, omitting empty ones."""
    op = event.operation
    extras: dict[str, FieldValue] = {"group": op.group}
    if isinstance(event, CompletionEvent):
        extras |= {"node": op.node, "error": _error_text(op), "no": op.no}
        extras |= {"attempts": op.attempts, "anew": op.anew} if op.attempts > 1 else {}
    return {name: value for name, value in extras.items() if value}


def _error_text(op: Operation) -> str:
    return op.why if op.completion is not Completion.OK else ""
