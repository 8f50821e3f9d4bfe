"""The findings and remarks of a verdict, and the formatting of times, values and operations in their sentences."""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from capgame.errors import sanitize, shorten
from capgame.i18n import tr
from capgame.tools.maelstrom.recording import RecordedOperation


@dataclass(frozen=True, slots=True)
class MaelstromRemark:
    """Something that the program's author should know, but that does not change the verdict."""

    kind: str
    sentence: str
    at: int  # its first occurrence
    count: int = 1


@dataclass(frozen=True, slots=True)
class MaelstromFinding:
    """A reason why a run is invalid."""

    kind: str
    sentence: str
    ops: Sequence[RecordedOperation] = ()  # the wrong answer, followed by the operations that prove it wrong
    element: int | None = None  # the set element concerned, if any
    because: str = ""  # a sentence on the likely cause; empty if none is known
    maelstrom: str = ""  # how and why Maelstrom's verdict would differ


def format_seconds(us: int, decimals: int = 1) -> str:
    return f"{us // 10 ** (6 - decimals) / 10**decimals:.{decimals}f}"


def format_value(value: Any, max_length: int = 60) -> str:
    """Return a value as compact JSON that is safe to print, cut to `max_length`."""
    return shorten(sanitize(json.dumps(value, ensure_ascii=False, separators=(",", ":"))), max_length)


def operation_label(op: RecordedOperation) -> str:
    """Return a short description of the request: "broadcast 7", "cas k0 [3,4]", "send 4 to key 9"."""
    f, value, key, _ = op.request
    if f == "txn":  # the checker's sentences also call it T<id>
        return f"T{op.id} {format_value(value)}"
    if f == "send":
        return tr("nodes.op-send", value=value[0][2], key=sanitize(value[0][1]))
    parts = [f]
    if key is not None:
        parts.append(f"k{key}")
    if value is not None and f != "poll":
        parts.append(format_value(value))
    return " ".join(parts)
