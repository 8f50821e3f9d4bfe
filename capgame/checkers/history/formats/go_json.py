"""The envelope of Porcupine's `Operation` as Go writes it: `ClientId`, `Input`, `Call`, `Output` and `Return`.

`Call` and `Return` are nanoseconds, and the only clock. At one instant calls come before returns, as in Porcupine.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from capgame.checkers.history.formats.json_lines import read_objects
from capgame.checkers.history.skipped import SkippedKind
from capgame.checkers.history.source import HistorySource
from capgame.errors import Problem
from capgame.i18n import tr

NEVER_RETURNED = (1 << 63) - 1  # math.MaxInt64, the return time of an operation that never returned
ENVELOPE_FIELDS = frozenset({"process", "input", "call", "output", "return"})


@dataclass(frozen=True, slots=True)
class GoOperation:
    line: int
    client: Any
    call_ns: int
    return_ns: int | None
    input: dict[str, Any]
    output: Any


@dataclass(frozen=True, slots=True)
class EventSlot:
    """The process of an operation, and the indices of its call and its return among all events."""

    process: int
    called: int
    returned: int | None


def read_go_operations(source: HistorySource, irrelevant: Collection[str] = ()) -> Iterator[GoOperation]:
    """Raises BadInput. Other fields than the envelope's are reported as skipped, unless they are `irrelevant`."""
    for line, fields in read_objects(source):
        envelope = {name.lower(): value for name, value in fields.items()}
        for name, value in fields.items():
            if name.lower() not in ENVELOPE_FIELDS and name not in irrelevant and value is not None:
                source.skips.add(SkippedKind.FIELD, name, line)  # Porcupine's checker reads nothing else either
        call, end, input_, output = (envelope.get(name) for name in ("call", "return", "input", "output"))
        if end == NEVER_RETURNED or (end == -1 and isinstance(output, dict) and output.get("Error")):
            end = None  # etcd once gave failed requests a return time of -1
        if type(call) is not int or not (end is None or (type(end) is int and end >= call)):
            times = tr("formats.call-and-return", call=call, end=end)
            source.refuse_at(line, 1, Problem("Call", times, tr("formats.a-call")))
        if not isinstance(input_, dict):
            source.refuse_at(line, 1, Problem("Input", str(input_), tr("formats.an-input"), tr("formats.exported")))
        yield GoOperation(line, envelope.get("process"), call, end, input_, output)


def assign_slots(times: Sequence[tuple[Any, int, int | None]]) -> list[EventSlot]:
    """Return a slot for each (client, call, return), which must be sorted by call.

    An operation without a client, or whose client is still busy, gets a process of its own.
    """
    returns = sorted((index for index, span in enumerate(times) if span[2] is not None), key=lambda i: times[i][2] or 0)
    called, returned = [0] * len(times), list[int | None]([None]) * len(times)
    calls = 0  # the number of calls already placed
    for earlier, index in enumerate(returns):
        while calls < len(times) and times[calls][1] <= (times[index][2] or 0):
            called[calls] = calls + earlier
            calls += 1
        returned[index] = calls + earlier
    for index in range(calls, len(times)):
        called[index] = index + len(returns)
    busy_until: dict[int, int] = {}
    spare = max((client for client, _, _ in times if type(client) is int), default=-1) + 1
    slots = []
    for index, (client, call, end) in enumerate(times):
        process = client
        if type(client) is not int or (client in busy_until and busy_until[client] >= call):
            process, spare = spare, spare + 1
        busy_until[process] = NEVER_RETURNED if end is None else end
        slots.append(EventSlot(process, called[index], returned[index]))
    return slots


def is_go_zero_value(value: Any) -> bool:
    """Whether Go writes this for a field that was never set."""
    if isinstance(value, Mapping):
        return all(map(is_go_zero_value, value.values()))
    return not value
