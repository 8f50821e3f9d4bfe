"""Conflict-free replicated data types: states that replicas can join in any order, any number of times.

After Shapiro, Preguiça, Baquero & Zawirski 2011 (Conflict-Free Replicated Data Types) and Almeida, Shoker & Baquero
2018 (Delta State Replicated Data Types). An update returns a delta, a small state of the same type, and replication
consists of joining deltas.

Rules:
1. `join` is idempotent, commutative and associative, so duplication, reordering and resending are harmless.
2. A counter has one slot per actor, which only that actor increases. The larger of two values is the newer one.
3. A set tracks the adds that it has seen by their dots. An element is absent when all its adds have been seen and none
   is kept. A concurrent add therefore wins over a removal, and a removed element does not reappear.
4. A last-writer-wins register trusts the clock. A multi-value register keeps all concurrently written values.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterable
from itertools import filterfalse
from operator import itemgetter
from typing import Any, NamedTuple

from capgame.values.vector import EMPTY_VECTOR, Dot, VersionVector, actor_count, join_vectors, total_count
from capgame.values.wire import format_in_chunks, wire


@wire("PNCounter", "plus minus")
class PNCounter(NamedTuple):
    """A counter stored as growing totals of increments and decrements per actor. Without decrements, a G-Counter."""

    plus: VersionVector = EMPTY_VECTOR  # increments per actor
    minus: VersionVector = EMPTY_VECTOR  # decrements per actor

    @property
    def value(self) -> int:
        return total_count(self.plus) - total_count(self.minus)

    def totals(self) -> list[tuple[tuple[str, str], int]]:
        """Return the growing totals that make up the value, each named by its actor and its sign."""
        return [((actor, sign), n) for sign, counts in (("+", self.plus), ("-", self.minus)) for actor, n in counts]

    def add(self, actor: str, n: int) -> PNCounter:
        """Return the delta that adds `n`, which may be negative."""
        if n >= 0:
            return PNCounter(plus=((actor, actor_count(self.plus, actor) + n),))
        return PNCounter(minus=((actor, actor_count(self.minus, actor) - n),))

    def join(self, other: PNCounter) -> PNCounter:
        plus, minus = join_vectors(self.plus, other.plus), join_vectors(self.minus, other.minus)
        return self if plus is self.plus and minus is self.minus else PNCounter(plus, minus)


@wire("Stamped", "at actor value")
class LWWRegister(NamedTuple):
    """A last-writer-wins register. `at` is the writer's wall-clock time, in microseconds."""

    at: int = -1
    actor: str = ""
    value: Any = None

    def join(self, other: LWWRegister) -> LWWRegister:
        """Return the value with the later timestamp. The actor's name breaks ties."""
        return other if (other.at, other.actor) > (self.at, self.actor) else self


@wire("Context", "vector beyond")
class DotContext(NamedTuple):
    """A causal context: a version vector for the contiguous dots seen, plus the dots seen `beyond` a gap."""

    vector: VersionVector = EMPTY_VECTOR
    beyond: tuple[Dot, ...] = ()

    def covers(self, dot: Dot) -> bool:
        return actor_count(self.vector, dot.actor) >= dot.number or dot in self.beyond

    def unseen(self, dots: Iterable[Dot]) -> list[Dot]:
        """Return those of `dots` that this context does not cover."""
        counts, beyond = dict(self.vector), self.beyond
        return [dot for dot in dots if dot.number > counts.get(dot.actor, 0) and dot not in beyond]

    def join(self, other: DotContext) -> DotContext:
        """Return the union of both contexts, moving dots into the vector where a gap has closed."""
        new = self.unseen(other.beyond)
        if not new and not other.vector:
            return self  # fast path: when replicas relay deltas, about half are duplicates
        counts = dict(join_vectors(self.vector, other.vector))
        still_beyond = []
        for dot in sorted({*self.beyond, *new}):  # in ascending order, so that each dot can close the gap for the next
            seen = counts.get(dot.actor, 0)
            if dot.number == seen + 1:
                counts[dot.actor] = dot.number
            elif dot.number > seen:
                still_beyond.append(dot)
        return DotContext(tuple(sorted(counts.items())), tuple(still_beyond))

    def next(self, actor: str) -> Dot:
        """Return the actor's next unused dot. The context must include all the actor's earlier dots."""
        return Dot(actor_count(self.vector, actor) + 1, actor)


@wire("Dotted", "entries context")
class DotStore(NamedTuple):
    """Payloads keyed by the dot that added them, with a causal context. It underlies `ORSet` and `MVRegister`."""

    entries: tuple[tuple[Dot, Any], ...] = ()  # sorted by dot
    context: DotContext = DotContext()

    def __repr__(self) -> str:
        return f"Dotted(entries={format_in_chunks(self.entries)}, context={self.context!r})"

    def join(self, other: DotStore) -> DotStore:
        """Keep the entries that both hold, or that one holds and the other has not seen. The rest were removed."""
        if self == other:
            return self
        entries = self._join_full_state(other) if other.context.vector else self._join_delta(other)
        context = self.context.join(other.context)
        return self if entries is self.entries and context is self.context else DotStore(entries, context)

    def _join_full_state(self, other: DotStore) -> tuple[tuple[Dot, Any], ...]:
        """Return the entries after joining a full state."""
        local, remote = dict(self.entries), dict(other.entries)
        # `filterfalse` is faster than a comprehension, and both states may have thousands of entries.
        only_local = list(filterfalse(remote.__contains__, local))
        kept = other.context.unseen(only_local)
        new = self.context.unseen(filterfalse(local.__contains__, remote))
        if not new and kept == only_local:
            return self.entries
        unseen_by_other = set(kept)
        for dot in only_local:
            if dot not in unseen_by_other:
                del local[dot]
        for dot in new:
            local[dot] = remote[dot]
        return tuple(sorted(local.items()))

    def _join_delta(self, delta: DotStore) -> tuple[tuple[Dot, Any], ...]:
        """Return the entries after joining a delta. Only the few dots that the delta mentions are examined."""
        entries, added = self.entries, dict(delta.entries)
        for dot in delta.context.beyond:
            index, present = _find_dot(entries, dot)
            if present and dot not in added:
                entries = entries[:index] + entries[index + 1 :]
        for entry in delta.entries:
            if not self.context.covers(entry[0]):
                index, _ = _find_dot(entries, entry[0])
                entries = entries[:index] + (entry,) + entries[index:]  # noqa: RUF005 (unpacking copies twice as much)
        return entries

    def payload(self, dot: Dot) -> Any:
        """Return the payload added by `dot`, or None if it is absent."""
        index, present = _find_dot(self.entries, dot)
        return self.entries[index][1] if present else None

    def dots(self, payload: Any) -> tuple[Dot, ...]:
        """Return the dots of all entries with this payload."""
        if payload not in map(_entry_payload, self.entries):  # fast path for the usual case, in a set of thousands
            return ()
        return tuple([dot for dot, stored in self.entries if stored == payload])

    def put(self, actor: str, payload: Any, instead_of: tuple[Dot, ...]) -> DotStore:
        """Return the delta that adds `payload` and removes the dots `instead_of`."""
        dot = self.context.next(actor)
        return DotStore(((dot, payload),), context_from_dots((dot, *instead_of)))

    def drop(self, dots: tuple[Dot, ...]) -> DotStore:
        """Return the delta that removes these dots."""
        return DotStore((), context_from_dots(dots))


_entry_payload = itemgetter(1)


def _find_dot(entries: tuple[tuple[Dot, Any], ...], dot: Dot) -> tuple[int, bool]:
    """Return the index at which `dot` is or would be inserted, and whether it is present."""
    index = bisect_left(entries, (dot,))  # `(dot,)` sorts before the dot's entry, and avoids a slow `key`
    return index, index < len(entries) and entries[index][0] == dot


def context_from_dots(dots: tuple[Dot, ...]) -> DotContext:
    if len(dots) == 1 and dots[0].number > 1:
        return DotContext(EMPTY_VECTOR, dots)
    return DotContext().join(DotContext(EMPTY_VECTOR, dots))


@wire("ORSet", "store")
class ORSet(NamedTuple):
    """An optimized observed-remove set (Bieniusa et al. 2012): an add wins over a concurrent removal."""

    store: DotStore = DotStore()

    @property
    def value(self) -> tuple[Any, ...]:
        """The elements, sorted."""
        return tuple(sorted(set(map(_entry_payload, self.store.entries))))

    def add(self, actor: str, element: Any) -> ORSet:
        """Return the delta that adds `element`."""
        return ORSet(self.store.put(actor, element, self.store.dots(element)))

    def remove(self, element: Any) -> ORSet:
        """Return the delta that removes the adds of `element` that this replica has seen."""
        return ORSet(self.store.drop(self.store.dots(element)))

    def join(self, other: ORSet) -> ORSet:
        store = self.store.join(other.store)
        return self if store is self.store else ORSet(store)


@wire("MVRegister", "store")
class MVRegister(NamedTuple):
    """A multi-value register: concurrent values are all kept until a write that has seen them replaces them."""

    store: DotStore = DotStore()

    @property
    def values(self) -> tuple[Any, ...]:
        """All current values, sorted. A plain read returns the last one."""
        return tuple(sorted(set(map(_entry_payload, self.store.entries))))

    def write(self, actor: str, value: Any) -> MVRegister:
        """Return the delta that replaces all values this replica has seen with `value`."""
        return MVRegister(self.store.put(actor, value, tuple(dot for dot, _ in self.store.entries)))

    def join(self, other: MVRegister) -> MVRegister:
        store = self.store.join(other.store)
        return self if store is self.store else MVRegister(store)
