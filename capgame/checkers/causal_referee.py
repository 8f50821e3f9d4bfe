"""Causal consistency of registers: nobody sees an effect without its causes.

Definition (Ahamad et al. 1995; CC of Bouajjani, Enea, Guerraoui, Hamza, POPL 2017): there is a partial order, the
causal order, that holds each session's own order, such that every read returns what some order of the writes before it,
in keeping with the causal order, leaves in its key. Real time plays no part. Sessions may disagree for ever about
writes of which neither is the other's cause.

With unique written values a history is causally consistent unless it shows one of four bad patterns (theorem 6 there):

    ThinAirRead        a read returns what nobody wrote              phantom-read
    CyclicCO           the causal order has a cycle                  phantom-read: a value from the reader's own future
    WriteCOInitRead    the initial value, after a write is known     lost-own-write, went-back or leak
    WriteCORead        a value whose overwriting is known            lost-own-write, went-back or leak

What completed `ok` binds; an unknown write happened if somebody read it, after what its session had done and before
nothing. A value that was written twice says nothing about where a read had it from: its reads are left out, and a
history that is valid without them is unknown.

Complexity: O(operations x sessions), by a vector clock a write (causality.py). In general, with repeated values, the
question is NP-complete (theorem 1 there).
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from capgame.checkers import sentence
from capgame.checkers._causality import Causality, Conflict, Replay, Seen, Written
from capgame.checkers.sentence import Said, named
from capgame.checkers.verdict import Anomaly, Budget, Kind, Result, Spent, Verdict, charge
from capgame.history.operation import Completion, Operation, Recorded
from capgame.values.sequential import CAS, INITIAL, READ, WRITE
from capgame.words import later, say

SPENT = later("checkers.spent-early")


class CausalReferee:
    """Fed each invocation and each completion in order; charges the read that no causal order explains any more.

    A write is never charged for being written. One that is refused after somebody read it charges its first reader.
    A key that gets a value twice, or something other than reads and writes, is left out from then on, whole.
    """

    def __init__(self, context: sentence.Context = sentence.no_context, initial: Any = INITIAL) -> None:
        self.unjudged: dict[str, str] = {}  # key: why it cannot be judged any more
        self._initial = initial
        self._causality = Causality(initial)
        self._context = context

    def invoke(self, op: Operation) -> None:
        if op.f == READ or op.key in self.unjudged:
            return
        causality = self._order(op.key)
        if op.f != WRITE:
            self.unjudged[op.key] = say("checkers.unjudged-foreign", key=named(op.key), f=op.f)
        elif op.value in causality.values(op.key):
            self.unjudged[op.key] = say("checkers.unjudged-twice", key=named(op.key), value=op.value)
        else:
            causality.begin(op)

    def complete(self, op: Operation) -> Anomaly | None:
        causality = self._order(op.key)
        if op.f == READ:
            conflict = causality.read(op) if self._tells(op) else None
        else:
            conflict = causality.settle(op)
        return None if conflict is None else charge_for(conflict, self._context)

    def _order(self, _key: str) -> Causality:
        """Where the key's operations are ordered: all keys together."""
        return self._causality

    def _tells(self, read: Operation) -> bool:
        if read.completion is not Completion.OK or read.key in self.unjudged:
            return False
        return read.value is not None or self._initial is None


def check(recorded: Recorded, budget: Budget, context: sentence.Context = sentence.no_context) -> Result:
    return concluded(*replayed(Replay(recorded.operations, recorded.initial), budget, context))


def replayed(replay: Replay, budget: Budget, context: sentence.Context) -> tuple[list[Anomaly], str]:
    """The reads that no causal order explains; and why there may be more, if there may."""
    anomalies: list[Anomaly] = []
    try:
        anomalies.extend(charge_for(conflict, context) for conflict in replay.conflicts(budget))
    except Spent:
        return anomalies, str(SPENT)
    return anomalies, replay.refusal


def concluded(anomalies: list[Anomaly], why: str, decided: Iterable[str] = (), undecided: Iterable[str] = ()) -> Result:
    """Invalid if anything was charged, for leaving something out makes nothing invalid; else unknown if anything was
    left out.
    """
    if anomalies:
        return Result(Verdict.INVALID, tuple(anomalies))
    if why:
        return Result(Verdict.UNKNOWN, (), why, tuple(decided), tuple(undecided))
    return Result(Verdict.VALID)


def charge_for(conflict: Conflict, context: sentence.Context) -> Anomaly:
    read, written, newer, seen = conflict.read, conflict.written, conflict.newer, conflict.seen
    proof: tuple[Operation | None, ...]
    if newer is None:
        kind, proof = Kind.PHANTOM_READ, (written.op if written else None,)
        said = _phantom(read, written.op if written else None, context)
    else:
        assert newer.op is not None
        if seen is None:
            kind, proof = Kind.LOST_OWN_WRITE, (newer.op,)
            said = sentence.lost_own(read, newer.op, context)
        elif seen.read.key == read.key:
            kind, proof = Kind.WENT_BACK, (seen.read, seen.written.op, newer.op)
            said = sentence.went_back(read, seen.read, context)
        else:
            kind, proof = Kind.LEAK, (seen.read, seen.written.op, newer.op)
            said = sentence.leaked(read, seen.read, newer.op, context)
    end = conflict.end or read  # the completion that refuted it
    return charge(kind, said, read, *(op for op in proof if op is not None), at=end.ended)


def _phantom(read: Operation, write: Operation | None, context: sentence.Context) -> Said:
    if write is None:
        return sentence.unwritten(read, context)
    if write.completion is Completion.FAIL:
        return sentence.refused(read, write, context)
    return sentence.foreseen(read, write, context)


# ── Causal convergence of registers (causal+): causal, and all agree in the end on which of two concurrent writes wins.
#
# Definition (CCv of Bouajjani, Enea, Guerraoui, Hamza, POPL 2017; causal+ of Lloyd et al., COPS, SOSP 2011): there are
# a causal order and one total order of all operations that holds it, such that every read returns what the writes
# before it in the causal order leave in its key when they are applied in the total order.
#
# With unique written values a history is causally convergent unless it is not causal or shows CyclicCF
# (theorem 8 there). A read of v makes every other write of the key that its reader knew lose against v; a conflict
# order that has a cycle together with the causal order is one that no total order holds:
#
#     CyclicCF    sessions, or one at two times, decided differently who wins    went-back
#
# For each read only the last known write of each session is told to lose: those before it come before it anyway.
#
# Complexity: O(operations x sessions). One cycle is charged at a time, to the last of its reads, which is then set
# aside.

Edge = tuple[Written, Seen | None]  # a write that comes after, and the read that says so, if it takes one
Edges = dict[Written, list[Edge]]


def causal_convergence_check(
    recorded: Recorded, budget: Budget, context: sentence.Context = sentence.no_context
) -> Result:
    """The whole history: first as causal, then every read that was accepted, for who wins."""
    replay = Replay(recorded.operations, recorded.initial)
    anomalies, why = replayed(replay, budget, context)
    try:
        anomalies.extend(_disagreements(replay.causality, budget, context))
    except Spent:
        why = str(SPENT)
    return concluded(sorted(anomalies, key=lambda anomaly: anomaly.at), why)


def _disagreements(causality: Causality, budget: Budget, context: sentence.Context) -> Iterator[Anomaly]:
    """One charge for each cycle, as long as there is one. Raises Spent."""
    edges = _edges(causality, budget)
    while reads := _cycle(edges, budget):
        guilty = max(reads, key=lambda seen: seen.read.returned or 0)
        rivals = [seen.read for seen in reads if seen is not guilty]
        said = sentence.outvoted(guilty.read, rivals, context)
        yield charge(Kind.WENT_BACK, said, guilty.read, *rivals)
        for after in edges.values():
            after[:] = [edge for edge in after if edge[1] is not guilty]


def _edges(causality: Causality, budget: Budget) -> Edges:
    """The causal order between writes, each from those next before it, and who loses against whom."""
    edges: Edges = {}
    for written in causality.appeared():
        for cause in written.causes:
            edges.setdefault(cause, []).append((written, None))
    for session in causality.sessions.values():
        told: Seen | None = None
        for seen in session.seen:
            if told is None or told.written is not seen.written or told.clock is not seen.clock:
                told = seen  # else the read before it has said it all
                for loser in _losers(causality, seen):
                    budget.step()
                    edges.setdefault(loser, []).append((seen.written, seen))
    return edges


def _losers(causality: Causality, seen: Seen) -> Iterator[Written]:
    return (other for other in causality.known(seen.read.key, seen.clock) if other is not seen.written)


def _cycle(edges: Edges, budget: Budget) -> list[Seen]:
    """The reads on some cycle, none if there is none. Depth first, with a path in place of a stack of calls."""
    done: set[Written] = set()
    for root in edges:
        path: dict[Written, tuple[Iterator[Edge], Seen | None]] = {}
        entered: Edge | None = (root, None)
        while entered is not None:
            write, by = entered
            if write in path:
                return _around(path, write, by)
            if write not in done:
                budget.step()
                path[write] = iter(edges.get(write, ())), by
            entered = _onward(path, done)
    return []


def _onward(path: dict[Written, tuple[Iterator[Edge], Seen | None]], done: set[Written]) -> Edge | None:
    """The next edge to follow from the end of the path, which is cut back as far as there is none."""
    while path:
        write = next(reversed(path))
        edge = next(path[write][0], None)
        if edge is not None:
            return edge
        done.add(write)
        del path[write]
    return None


def _around(path: dict[Written, tuple[Iterator[Edge], Seen | None]], start: Written, by: Seen | None) -> list[Seen]:
    """The reads on the cycle that an edge to `start` has closed."""
    steps = list(path)
    labels = [path[write][1] for write in steps[steps.index(start) + 1 :]]
    return [seen for seen in (*labels, by) if seen is not None]


# ── Session guarantees of registers: what a session saw and did, it does not lose again, key by key.
#
# Definition (Terry, Demers, Petersen, Spreitzer, Theimer, Welch: Session guarantees for weakly consistent replicated
# data, PDIS 1994), on each key by itself:
#
#     monotonic writes      a session's writes come in its order                    they order the versions
#     writes follow reads   a write comes after what its session has read           of the key
#     read your writes      no read returns a version before one's own writes       lost-own-write
#     monotonic reads       no read returns a version before one that was read      went-back
#
# The version order is not to be seen from outside, so only what clients prove of it counts: the first two guarantees,
# the initial value before all, closed transitively. These are facts in every causal model. Two writes that nobody ties
# are in no order, and whoever reads them as v1, v2, v1 is not charged: a store that keeps siblings may answer so. A
# guarantee about order alone is never broken visibly by itself: an order that runs both ways shows as a read that went
# back.
#
# Taken together, and key by key, the four are causal consistency of each key alone (Brzezinski, Sobaniec, Wawrzyniak:
# From session causality to causal consistency, PDP 2004), and that is how they are judged: as above, one causal
# order a key. Hence causal implies sessions, and what sessions lack is the leak: an effect on one key seen without its
# cause on another.
#
# Complexity: O(operations x sessions).


class SessionsReferee(CausalReferee):
    """Fed each invocation and each completion in order; charges the read that lost what its session had."""

    def __init__(self, context: sentence.Context = sentence.no_context, initial: Any = INITIAL) -> None:
        super().__init__(context, initial)
        self._orders: dict[str, Causality] = {}

    def _order(self, key: str) -> Causality:
        """Each key has an order of its own."""
        order = self._orders.get(key)
        if order is None:
            order = self._orders[key] = Causality(self._initial)
        return order


def sessions_check(recorded: Recorded, budget: Budget, context: sentence.Context = sentence.no_context) -> Result:
    """The whole history, key by key; charges in the order in which they were completed."""
    keys: dict[str, list[Operation]] = {}
    for op in recorded.operations:
        keys.setdefault(op.key, []).append(op)
    anomalies: list[Anomaly] = []
    reasons: list[str] = []
    decided: dict[str, None] = {}
    read = {op.key for op in recorded.operations if op.f != WRITE}
    for key, operations in keys.items():
        if key not in read:
            decided[key] = None
            continue
        found, why = replayed(Replay(operations, recorded.initial), budget, context)
        anomalies.extend(found)
        if why:
            reasons.append(f"{key}: {why}" if key else why)
        else:
            decided[key] = None
    anomalies.sort(key=lambda anomaly: anomaly.at)
    return concluded(anomalies, "; ".join(reasons), decided, [key for key in keys if key not in decided])


# ── Eventual consistency of registers, as far as single answers can break it: a read returns a value that was written.
#
# Whether replicas converge in the end is `durability.disagreements`; how old an answer may be has no limit (Vogels
# 2009).
#
# Complexity: O(1) an operation.


class EventualReferee:
    """Charges reads of what nobody wrote, or of what had been refused."""

    def __init__(self, context: sentence.Context = sentence.no_context, initial: Any = INITIAL) -> None:
        self._context = context
        self._initial = initial
        self._written: dict[tuple[str, Any], list[Operation]] = {}

    def invoke(self, op: Operation) -> None:
        if op.f != READ:
            value = op.value[1] if op.f == CAS else op.value
            self._written.setdefault((op.key, value), []).append(op)

    def complete(self, op: Operation) -> Anomaly | None:
        """The charge for a read that returned what cannot be there."""
        if op.f != READ or op.completion is not Completion.OK or op.value == self._initial:
            return None
        writes = self._written.get((op.key, op.value), [])
        if any(write.completion is not Completion.FAIL and not write.no for write in writes):
            return None
        write = writes[0] if writes else None
        said = sentence.unwritten(op, self._context) if write is None else sentence.refused(op, write, self._context)
        proof = (op.id,) if write is None else (op.id, write.id)
        assert op.ended is not None, "it is complete"
        return Anomaly(
            Kind.PHANTOM_READ,
            op.ended,
            op.key,
            proof,
            (op.node,) if op.node else (),
            said.sentence,
            because=said.because,
        )
