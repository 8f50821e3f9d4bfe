"""Exports a recording as a Jepsen history, which `capgame check` can also read."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from capgame.tools.maelstrom.recorder import encode_json
from capgame.tools.maelstrom.recording import MaelstromRecording, RecordedOperation


class EdnKeyword(str):
    """A string that is written as a keyword (`:name`) in EDN."""


def export_history(recording: MaelstromRecording, *, edn: bool) -> Iterator[str]:
    """Yield one line per event, as EDN or JSON."""
    events = [(op.at, op.called, _history_event(op, "invoke")) for op in recording.ops]
    events += [(op.ended, op.returned, _history_event(op, op.type)) for op in recording.ops if op.type]
    for fault in recording.faults:
        header = {"type": EdnKeyword("info"), "process": EdnKeyword("nemesis"), "f": EdnKeyword(fault.kind)}
        events.append((fault.at, -1, header | {"value": " ".join(fault.nodes)}))
    for index, (at, _, event) in enumerate(sorted(events, key=lambda event: event[:2])):
        named = {EdnKeyword(name): value for name, value in {"index": index, "time": at * 1000, **event}.items()}
        yield (_format_edn(named) if edn else encode_json(named)) + "\n"


def _history_event(op: RecordedOperation, type_: str) -> dict[str, Any]:
    value = op.result if type_ == "ok" else op.request.value
    if op.request.f in ("txn", "send", "poll"):
        value = [[EdnKeyword(name), *rest] for name, *rest in value]
    event = {"type": EdnKeyword(type_), "process": op.process, "f": EdnKeyword(op.request.f)}
    event["value"] = value if op.request.key is None else [op.request.key, value]
    if op.request.final:
        event["seek-to-beginning?" if op.request.f == "assign" else "final?"] = True
    if type_ != "invoke":
        event |= {"node": op.node} | ({"error": EdnKeyword(op.error)} if op.error else {})
    return event


def _format_edn(value: Any) -> str:
    if type(value) is list:
        return f"[{' '.join(map(_format_edn, value))}]"
    if type(value) is dict:
        return "{" + ", ".join(f"{_format_edn(key)} {_format_edn(item)}" for key, item in value.items()) + "}"
    if type(value) is EdnKeyword:
        return f":{value}"
    return "nil" if value is None else encode_json(value)
