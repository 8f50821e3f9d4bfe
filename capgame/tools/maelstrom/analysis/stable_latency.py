"""Stable latency, as Jepsen's `set-full` checker defines it: how long reads could still miss a known element."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.tools.maelstrom.recording import RecordedOperation


def stable_latencies_us(ops: Sequence[RecordedOperation]) -> list[int]:
    """For each stable element, the time from when it became known to the invocation of the last read that missed it.

    An element is known once its add is acknowledged or a read returns it, whichever comes first, so a node gains
    nothing by delaying its acknowledgement. It is stable if a read that shows it began after every read that missed it.
    `ops` are in the order of their invocations.
    """
    adds = {op.request.value: op for op in ops if op.request.f != "read"}
    reads = [op for op in ops if op.request.f == "read" and op.ok]
    known_at = _first_known_times(adds, reads)
    if not reads:
        return []
    unmissed = known_at.keys() & read_elements(reads[-1])
    missed_at = dict.fromkeys(sorted(unmissed), 0)
    for read in reversed(reads):
        missed = unmissed - read_elements(read)
        missed_at.update(dict.fromkeys(missed, read.at))
        unmissed -= missed
    return [max(0, at - known_at[element]) for element, at in missed_at.items()]


def read_elements(read: RecordedOperation) -> set[int]:
    """Return the integers in a read's result. Clients add nothing else, and other values may be unhashable."""
    return {element for element in read.result if type(element) is int}


def _first_known_times(adds: dict[int, RecordedOperation], reads: Sequence[RecordedOperation]) -> dict[int, int]:
    known_at: dict[int, int] = {}
    for op in sorted([*reads, *(add for add in adds.values() if add.ok)], key=lambda op: op.returned):
        revealed = read_elements(op) if op.request.f == "read" else {op.request.value}
        for element in revealed.difference(known_at):
            if element in adds and adds[element].called < op.returned:
                known_at[element] = op.ended
    return known_at
