"""Atomic and causal visibility: whoever sees a transaction must see all of its writes, or later ones.

Under read atomic a transaction sees those whose writes it read. Under causal consistency it also sees whatever they
saw. Neither orders the transactions of a process, as in Cerone's definitions and in Elle.

Suppose that T sees V, V wrote a key, and T's read of that key does not come from V. That is a violation if T read the
initial state, or a list without V's elements. If T read a register that W wrote, then V must precede W; it is a
violation if these constraints form a cycle with each other and with the reads.

Cerone, Bernardi and Gotsman, A Framework for Transactional Consistency Models with Atomic Visibility, CONCUR 2015;
Biswas and Enea, On the Complexity of Checking Transactional Consistency, OOPSLA 2019.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from heapq import heappop, heappush
from itertools import pairwise
from typing import Any, NamedTuple

from capgame.checkers.anomaly import IsolationAnomalyKind
from capgame.checkers.budget import BudgetExhausted, CheckBudget
from capgame.checkers.transactions.evidence import ExternalRead, NonCycleAnomaly, TransactionEvidence
from capgame.checkers.transactions.graph import EDGE_STRIDE, strong_components
from capgame.checkers.transactions.micro_operations import format_edn
from capgame.i18n import tr

MAX_PAST_BITS = 1 << 31  # 256 MB, for all causal pasts that are kept at once
MAX_STEPS_DESCRIBED = 5


class MissedWrite(NamedTuple):
    """A read that does not come from `writer`, although its transaction sees `writer`, which wrote that key."""

    read: ExternalRead
    writer: int


class AtomicVisibilityChecker:
    """Finds fractured reads and causality violations. Transactions are indexes in the history."""

    def __init__(self, evidence: TransactionEvidence, budget: CheckBudget) -> None:
        self._evidence, self._budget, self._size = evidence, budget, evidence.graph.size
        self._writers = evidence.writers()
        self._reads: list[list[ExternalRead]] = [[] for _ in range(self._size)]
        self._sources: list[dict[int, ExternalRead]] = [{} for _ in range(self._size)]  # by reader, then by writer
        for read in evidence.reads():
            self._reads[read.reader].append(read)
            for writer in read.writers:
                self._sources[read.reader].setdefault(writer, read)
        self._blamed: set[int] = set()

    def findings(self) -> Iterator[NonCycleAnomaly]:
        """Yield fractured reads, then the other violations of causality. Raises BudgetExhausted."""
        yield from self._violations(IsolationAnomalyKind.FRACTURED_READ, self._direct_misses())
        yield from self._violations(IsolationAnomalyKind.CAUSALITY_VIOLATION, self._transitive_misses())

    def _direct_misses(self) -> Iterator[MissedWrite]:
        """Yield the misses among directly read writers. Only a list's last writer counts: a store may copy the rest."""
        for reads in self._reads:
            seen = dict.fromkeys(read.writers[-1] for read in reads if read.writers)
            for read in reads:
                writers = self._writers[read.key]
                yield from (MissedWrite(read, txn) for txn in seen if txn in writers and txn not in read.writers)

    def _transitive_misses(self) -> Iterator[MissedWrite]:
        masks = {key: _to_bitset(writers) for key, writers in self._writers.items() if writers}
        for reader, pasts in _causal_pasts(self._sources):
            for read in self._reads[reader]:
                first, mask = masks.get(read.key, (reader, 0))
                missed = pasts[reader] >> first & mask
                if read.writers and not self._evidence.orders_writes:
                    missed &= ~(pasts[read.writers[0]] >> first)  # the reads already put these before its writer
                shown = {reader, *read.writers}
                yield from (MissedWrite(read, first + bit) for bit in _set_bits(missed) if first + bit not in shown)

    def _violations(self, kind: IsolationAnomalyKind, misses: Iterable[MissedWrite]) -> Iterator[NonCycleAnomaly]:
        constraints: dict[tuple[int, int], MissedWrite] = {}  # (V, W): V must precede W
        for miss in misses:
            self._budget.step()
            if miss.read.writers and not self._evidence.orders_writes:
                constraints.setdefault((miss.writer, miss.read.writers[0]), miss)
            elif self._blame_once(miss):
                yield self._missed_write(kind, miss)
        if constraints:
            yield from self._cycles(kind, constraints)

    def _blame_once(self, miss: MissedWrite) -> bool:
        """Return whether this is the first finding against the reader."""
        is_new = miss.read.reader not in self._blamed
        self._blamed.add(miss.read.reader)
        return is_new

    def _cycles(
        self, kind: IsolationAnomalyKind, constraints: Mapping[tuple[int, int], MissedWrite]
    ) -> Iterator[NonCycleAnomaly]:
        """Yield one cycle through a constraint for each strongly connected component."""
        earlier = [list(sources) for sources in self._sources]
        for before, after in constraints:
            earlier[after].append(before)
        groups = strong_components([[txn * EDGE_STRIDE for txn in row] for row in earlier], self._size)
        group_of = {member: index for index, members in enumerate(groups) for member in members}
        reported: set[int] = set()
        for (before, after), miss in constraints.items():
            group = group_of.get(before)
            if group is not None and group == group_of.get(after) and group not in reported:
                reported.add(group)
                if self._blame_once(miss):
                    path = self._path(before, after, earlier.__getitem__)
                    yield self._cycle(kind, [before, *path[::-1]], constraints)

    def _path(self, start: int, goal: int, neighbours: Callable[[int], Iterable[int]]) -> list[int]:
        """Return a shortest path, including both ends. There must be one."""
        parents, queue = {start: start}, deque([start])
        while goal not in parents:
            node = queue.popleft()
            self._budget.step()
            for neighbour in neighbours(node):
                if neighbour not in parents:
                    parents[neighbour] = node
                    queue.append(neighbour)
        path = [goal]
        while path[-1] != start:
            path.append(parents[path[-1]])
        return path[::-1]

    def _missed_write(self, kind: IsolationAnomalyKind, miss: MissedWrite) -> NonCycleAnomaly:
        path = self._path(miss.read.reader, miss.writer, self._sources.__getitem__)
        steps = [self._read_from(reader, writer) for reader, writer in pairwise(path)]
        writer = self._evidence.name(miss.writer)
        sentence = tr("txn.missed-write", read=self._read(miss.read), writer=writer, steps=_join_steps(steps))
        return NonCycleAnomaly(kind, sentence, tuple(path))

    def _cycle(
        self, kind: IsolationAnomalyKind, cycle: Sequence[int], constraints: Mapping[tuple[int, int], MissedWrite]
    ) -> NonCycleAnomaly:
        """`cycle` begins with a constraint, and ends with the transaction that it began with."""
        name = self._evidence.name
        steps, readers = [], []
        for index, (before, after) in enumerate(pairwise(cycle)):
            if index and before in self._sources[after]:
                steps.append(self._read_from(after, before))
                continue
            read = constraints[before, after].read
            readers.append(read.reader)
            steps.append(tr("txn.seen-overwritten", read=self._read(read), before=name(before), after=name(after)))
        sentence = tr("txn.cycle", steps=_join_steps(steps), first=name(cycle[0]))
        return NonCycleAnomaly(kind, sentence, (*readers, *cycle[:-1]))

    def _read(self, read: ExternalRead) -> str:
        return tr(
            "txn.read-as", who=self._evidence.name(read.reader), key=format_edn(read.key), value=format_edn(read.value)
        )

    def _read_from(self, reader: int, writer: int) -> str:
        return tr("txn.read-from", read=self._read(self._sources[reader][writer]), writer=self._evidence.name(writer))


def _causal_pasts(sources: Sequence[Mapping[int, Any]]) -> Iterator[tuple[int, Mapping[int, int]]]:
    """Yield each transaction in topological order, with bitsets of what it and each of its sources see.

    Transactions in or after a cycle of reads are omitted: that cycle is G1c, which rules out more. Raises
    BudgetExhausted.
    """
    readers: list[list[int]] = [[] for _ in sources]
    for reader, writers in enumerate(sources):
        for writer in writers:
            readers[writer].append(reader)
    waiting = [len(writers) for writers in sources]
    uses = [1 + len(its_readers) for its_readers in readers]  # a past is dropped after its last use
    ready = [txn for txn, count in enumerate(waiting) if not count]
    pasts: dict[int, int] = {}
    kept_bits = 0
    while ready:
        txn = heappop(ready)
        pasts[txn] = _union_of_pasts(sources[txn], pasts)
        kept_bits += pasts[txn].bit_length()
        if kept_bits > MAX_PAST_BITS:
            raise BudgetExhausted(tr("txn.causal-too-large"))
        yield txn, pasts
        for used in (txn, *sources[txn]):
            uses[used] -= 1
            if not uses[used]:
                kept_bits -= pasts.pop(used).bit_length()
        for reader in readers[txn]:
            waiting[reader] -= 1
            if not waiting[reader]:
                heappush(ready, reader)


def _union_of_pasts(writers: Iterable[int], pasts: Mapping[int, int]) -> int:
    past = 0
    for writer in sorted(writers, reverse=True):  # the latest has usually seen the others
        if not past >> writer & 1:
            past |= pasts[writer] | 1 << writer
    return past


def _to_bitset(txns: Collection[int]) -> tuple[int, int]:
    """Return the first transaction, and a bitset of all of them that starts there."""
    first = min(txns)
    return first, sum(1 << (txn - first) for txn in txns)


def _set_bits(number: int) -> Iterator[int]:
    while number:
        bit = number.bit_length() - 1
        yield bit
        number ^= 1 << bit


def _join_steps(steps: Sequence[str]) -> str:
    more = len(steps) - MAX_STEPS_DESCRIBED
    return tr("words.semicolon").join(steps[:MAX_STEPS_DESCRIBED]) + (
        tr("txn.more-steps", more=more) if more > 0 else ""
    )
