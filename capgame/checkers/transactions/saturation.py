"""Inferring the order of transactions that register reads force without showing it.

Suppose that R read W's write, and V wrote the same register. In a serial order V cannot lie between them, so:

1. If W precedes V, then R precedes V, because R did not see it (rw).
2. If V precedes R, then V precedes W, because W overwrote it (ww).

Each new edge may force more, up to a fixed point. Rule 1 over wr edges alone holds under read committed, since the
opposite version order would be a G1c cycle. Both rules over all edges hold under serializability. With process or
real-time edges, they hold for the levels that respect those.

Reachability is exact for the `WINDOW` transactions before each one in a topological order. Further back only real time
is used, which nearly always suffices. A round takes O(n) operations on `WINDOW`-bit integers. Long histories get fewer
rounds and consider fewer writers, so they may miss an edge but never gain a wrong one.

Both rules appear for a single register in Gibbons and Korach, Testing Shared Memories, SIAM J. Computing 26(4), 1997.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterator, Mapping, Sequence
from heapq import heapify, heappop, heappush
from typing import Any, NamedTuple

from capgame.checkers.history.operation import OK, Operation
from capgame.checkers.transactions.graph import EDGE_STRIDE, AdjacencyLists

WINDOW = 1024
WINDOW_MASK = (1 << WINDOW) - 1
SATURATION_WORK = (
    # A history of this many transactions gets one round and the minimum of writers. Shorter ones get proportionally
    # more.
    100_000
)
MAX_ROUNDS, MIN_WRITERS = 50, 5


class RegisterVersion(NamedTuple):
    writer: int
    readers: Sequence[int]  # excluding the writer itself


class ForcedEdge(NamedTuple):
    """An edge from `before` to `after` that a read of `key` forces."""

    before: int
    after: int
    key: Any
    writer: int  # the writer of the version that was read
    reader: int  # the reader of that version; under rule 1, this is `before`

    def renumbered(self, numbers: Sequence[int]) -> ForcedEdge:
        """Return the edge with its transactions mapped through `numbers`."""
        before, after, key, writer, reader = self
        return ForcedEdge(numbers[before], numbers[after], key, numbers[writer], numbers[reader])


class PrecedenceIndex:
    """Reachability in a graph. A transaction in or after a cycle has position -1."""

    def __init__(self, out: AdjacencyLists, size: int, operations: Sequence[Operation], *, timed: bool) -> None:
        self.position = [-1] * size
        self._bits = [0] * size  # each transaction's predecessors; bit 0 is the one at the previous position
        self._operations, self._timed = operations, timed
        self.max_writers = max(MIN_WRITERS, SATURATION_WORK // (size + 1))
        self.complete = self._sort(out, size) == size

    def _sort(self, out: AdjacencyLists, size: int) -> int:
        """Sort the transactions topologically, breaking ties by invocation order. Return how many were placed."""
        waiting = [0] * len(out)
        for edges in out:
            for edge in edges:
                waiting[edge // EDGE_STRIDE] += 1
        ready = [node for node in range(size) if not waiting[node]]
        junctions = [node for node in range(size, len(out)) if not waiting[node]]
        # each node's predecessors, relative to position `since[node]`
        bits, since, count = [0] * len(out), [0] * len(out), 0
        heapify(ready)
        while ready or junctions:
            node = junctions.pop() if junctions else heappop(ready)
            distance = count - since[node]
            past = bits[node] << distance & WINDOW_MASK if distance < WINDOW else 0
            if node < size:
                self.position[node], self._bits[node] = count, past
                past = past << 1 | 1
                count += 1
            bits[node] = 0
            for edge in out[node]:
                target = edge // EDGE_STRIDE
                if past:
                    distance = count - since[target]
                    bits[target] = past | (bits[target] << distance if distance < WINDOW else 0)
                    since[target] = count
                waiting[target] -= 1
                if not waiting[target]:
                    if target < size:
                        heappush(ready, target)
                    else:
                        junctions.append(target)
        return count

    def precedes(self, before: int, after: int) -> bool:
        """Return whether `before` is known to precede `after`."""
        distance = self.position[after] - self.position[before] - 1
        if distance < WINDOW:
            return distance >= 0 and self._bits[after] >> distance & 1 == 1
        earlier = self._operations[before]
        return self._timed and earlier.completion is OK and earlier.returned < self._operations[after].called  # type: ignore[operator]


def infer_anti_dependencies(
    past: PrecedenceIndex, key: Any, versions: Sequence[RegisterVersion]
) -> Iterator[ForcedEdge]:
    """Yield the edges that rule 1 forces for one register."""
    precedes, position = past.precedes, past.position
    ordered = sorted((position[version.writer], version) for version in versions if position[version.writer] >= 0)
    for number, (_, (later, _)) in enumerate(ordered):
        nearest: list[int] = []  # a writer that precedes one of these needs no edge of its own
        for _, (writer, readers) in reversed(ordered[max(0, number - past.max_writers) : number]):
            if (
                (readers or not nearest)
                and precedes(writer, later)
                and not any(precedes(writer, other) for other in nearest)
            ):
                nearest.append(writer)
                for reader in readers:
                    if reader != later and not precedes(reader, later):
                        yield ForcedEdge(reader, later, key, writer, reader)


def infer_write_dependencies(
    past: PrecedenceIndex, key: Any, versions: Sequence[RegisterVersion]
) -> Iterator[ForcedEdge]:
    """Yield the edges that rule 2 forces for one register."""
    precedes, position = past.precedes, past.position
    writers = sorted(
        (version.writer for version in versions if position[version.writer] >= 0), key=position.__getitem__
    )
    positions = [position[writer] for writer in writers]
    for writer, readers in versions:
        for reader in readers:
            end = bisect_left(positions, position[reader])
            for other in reversed(writers[max(0, end - past.max_writers) : end]):
                if other != writer and not precedes(other, writer) and precedes(other, reader):
                    yield ForcedEdge(other, writer, key, writer, reader)


def saturate(
    out: list[list[int]],
    operations: Sequence[Operation],
    versions_by_key: Mapping[Any, Sequence[RegisterVersion]],
    relation: int,
    *,
    timed: bool = False,
) -> list[ForcedEdge]:
    """Apply both rules until there is a cycle or nothing new. Add the edges to `out` as `relation`, and return them."""
    all_forced: list[ForcedEdge] = []
    for _ in range(min(MAX_ROUNDS, max(1, SATURATION_WORK // (len(operations) + 1)))):
        past = PrecedenceIndex(out, len(operations), operations, timed=timed)
        new = [
            forced
            for key, versions in versions_by_key.items()
            for rule in (infer_anti_dependencies, infer_write_dependencies)
            for forced in rule(past, key, versions)
        ]
        for forced in new:
            out[forced.before].append(forced.after * EDGE_STRIDE + relation)
        all_forced += new
        if not new or not past.complete:
            break
    return all_forced
