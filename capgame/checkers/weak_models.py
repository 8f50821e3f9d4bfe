"""Eventual consistency and session guarantees for counters, sets, tickets and accounts.

Each of these objects has an online checker that holds its responses to real time. Under a weaker model the same checker
runs, but a read of an older state is allowed. What no state explains (a phantom, a doubled add) and what breaks the
object's invariant (an oversold seat, an overdraft) stays wrong under every model.

Session guarantees (Terry et al., PDIS 1994) then forbid some of the older states again: a session sees its own
acknowledged updates, and does not lose what it has seen. Only what the history proves is reported. A sum that can both
rise and fall may return to an earlier value, so it went back only if all updates together can't explain the change.

The real-time models check the sessions too. Their own checkers judge each read by the updates alone, so they accept a
session that sees an update of unknown outcome, and then no longer sees it.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from typing import Any, Protocol

from capgame.checkers.anomaly import Anomaly, AnomalyKind, combine_anomalies, make_anomaly
from capgame.checkers.events import had_no_effect, precedes, took_effect
from capgame.checkers.history.operation import Operation
from capgame.checkers.messages import phrases, timed_text
from capgame.checkers.online import OnlineChecker
from capgame.values.sequential import READ_OPERATIONS

# returns the (key, signed amount) pairs of an update
PostingsFunction = Callable[[Operation], Iterable[tuple[str, int]]]
# each guarantee that an answer violates, with the session's earlier operation that it contradicts
Violations = dict[AnomalyKind, Operation]
POSSIBLE_STATE_KINDS = AnomalyKind.STALE_READ, AnomalyKind.OVERSOLD  # a replica may really have held what was read


class SessionGuaranteeChecker(Protocol):
    def invoke(self, op: Operation) -> None: ...

    def complete(self, op: Operation) -> Violations:
        """Record an acknowledged update or an answered read, and return what the read violates."""

    def withdraw(self, update: Operation) -> None:
        """Record that an update had no effect, so that it explains no later read."""


class ObjectModelChecker:
    """Reports what `strict` finds, and otherwise what `sessions` objects to.

    If it `allows_stale` answers, that includes a stale "insufficient" or "sold out". Those turn a customer away, so
    `stale_declines` lists them.
    """

    def __init__(
        self,
        strict: OnlineChecker,
        sessions: SessionGuaranteeChecker | None,
        context: phrases.NodeContext,
        *,
        allows_stale: bool,
    ) -> None:
        self._allows_stale = allows_stale
        self._strict = strict
        self._sessions = sessions
        self._context = context
        self._declined: set[int] = set()  # operation ids; membership tests only
        self.stale_declines: list[Anomaly] = []

    def invoke(self, op: Operation) -> None:
        self._strict.invoke(op)
        if self._sessions is not None:
            self._sessions.invoke(op)

    def complete(self, op: Operation) -> Anomaly | None:
        """Return a completion's anomaly, if any. Where stale reads are allowed, they must keep session guarantees."""
        anomaly = self._strict.complete(op)
        if op.no:
            self._declined.add(op.id)
        violations = self._session_violations(op, anomaly)
        if anomaly is not None and not self._allows_stale:
            return anomaly
        if anomaly is not None and anomaly.kind is AnomalyKind.STALE_READ:
            if anomaly.operations[0] in self._declined:
                self.stale_declines.append(anomaly)
            anomaly = None
        for kind, earlier in violations.items():
            anomaly = combine_anomalies(anomaly, self._session_anomaly(kind, op, earlier))
        return anomaly

    def _session_violations(self, op: Operation, anomaly: Anomaly | None) -> Violations:
        """Record a completion, and return the session guarantees that it violates. `strict` has found `anomaly`."""
        if self._sessions is None or op.value is None:
            return {}
        if not took_effect(op):
            if had_no_effect(op) and op.f not in READ_OPERATIONS:
                self._sessions.withdraw(op)
            return {}
        # A session must see its own update even if that oversold, but learns nothing from an impossible read.
        if anomaly is not None and op.f in READ_OPERATIONS and anomaly.kind not in POSSIBLE_STATE_KINDS:
            return {}
        return self._sessions.complete(op)

    def _session_anomaly(self, kind: AnomalyKind, op: Operation, earlier: Operation) -> Anomaly:
        answer = timed_text.tr(
            "judge.session-read",
            who=phrases.session_name(op),
            value=phrases.format_value(op.value),
            key=op.key,
            when=phrases.from_node(op),
        )
        if kind is AnomalyKind.LOST_OWN_WRITE:
            evidence = timed_text.tr(
                "judge.session-own", act=phrases.update_as_noun(earlier), when=phrases.by_node(earlier)
            )
        else:
            seen = phrases.format_value(earlier.value)
            evidence = timed_text.tr("judge.session-seen", value=seen, when=phrases.from_node(earlier))
        return make_anomaly(
            kind, phrases.with_node_context(phrases.although(answer, evidence), op, self._context), op, earlier
        )


@dataclass(slots=True)
class _SumKnowledge:
    """The credits and debits (without sign) that one session knows to be in one key."""

    credits: int = 0
    debits: int = 0
    last_credit: Operation | None = None
    last_debit: Operation | None = None
    seen_credits: int = 0  # `credits` and what the session has read of other sessions' credits
    unread_credit: Operation | None = None  # `last_credit`, until the session has read it
    highest_read: Operation | None = None
    lowest_read: Operation | None = None


class SumSessionChecker:
    """Session guarantees for counters and accounts. With `grow_only`, a session's add counts on top of its reads."""

    def __init__(self, postings: PostingsFunction, opening: int = 0, *, grow_only: bool = False) -> None:
        self._postings = postings
        self._opening = opening
        self._grow_only = grow_only
        self._invoked_credits: defaultdict[str, int] = defaultdict(int)
        self._invoked_debits: defaultdict[str, int] = defaultdict(int)
        self._sessions: defaultdict[tuple[int, str], _SumKnowledge] = defaultdict(_SumKnowledge)

    def invoke(self, op: Operation) -> None:
        if op.f not in READ_OPERATIONS:
            for key, amount in self._postings(op):
                (self._invoked_credits if amount > 0 else self._invoked_debits)[key] += abs(amount)

    def complete(self, op: Operation) -> Violations:
        """Return the guarantees that a read violates, or add an update to what its session must see."""
        if op.f in READ_OPERATIONS:
            return self._check(op)
        for key, amount in self._postings(op):
            known = self._sessions[op.process, key]
            if amount > 0:
                known.credits += amount
                known.seen_credits += amount
                known.last_credit = op
                known.unread_credit = op
            else:
                known.debits -= amount
                known.last_debit = op
        return {}

    def withdraw(self, update: Operation) -> None:
        """Take an update that had no effect out of the invoked totals, so that it explains no later read."""
        for key, amount in self._postings(update):
            (self._invoked_credits if amount > 0 else self._invoked_debits)[key] -= abs(amount)

    def _check(self, read: Operation) -> Violations:
        """Return the session guarantees that a read of a sum violates. If it violates none, remember what it showed."""
        known = self._sessions[read.process, read.key]
        violations: Violations = {}
        if update := self._missed_update(read, known):
            violations[AnomalyKind.LOST_OWN_WRITE] = update
        if earlier := self._contradicted_read(read, known):
            violations[AnomalyKind.WENT_BACK] = earlier
        change = read.value - self._opening
        if self._grow_only and known.unread_credit and change < known.seen_credits:
            violations.setdefault(AnomalyKind.LOST_OWN_WRITE, known.unread_credit)
        if violations:
            return violations
        known.unread_credit = None
        known.seen_credits = change
        if known.highest_read is None or read.value >= known.highest_read.value:
            known.highest_read = read
        if known.lowest_read is None or read.value <= known.lowest_read.value:
            known.lowest_read = read
        return {}

    def _missed_update(self, read: Operation, known: _SumKnowledge) -> Operation | None:
        """Return the session's last credit or debit, if the read can't include all of those."""
        change = read.value - self._opening
        if known.last_credit and change < known.credits - self._invoked_debits[read.key]:
            return known.last_credit
        if known.last_debit and change > self._invoked_credits[read.key] - known.debits:
            return known.last_debit
        return None

    def _contradicted_read(self, read: Operation, known: _SumKnowledge) -> Operation | None:
        """Return an earlier read of the session from which no updates lead to this one."""
        if known.highest_read and read.value < known.highest_read.value - self._invoked_debits[read.key]:
            return known.highest_read
        if known.lowest_read and read.value > known.lowest_read.value + self._invoked_credits[read.key]:
            return known.lowest_read
        return None


@dataclass(slots=True)
class _SetKnowledge:
    """The elements that one session knows to be in one key or gone from it, each with the operation that showed it."""

    present: dict[Any, Operation] = field(default_factory=dict)
    gone: dict[Any, Operation] = field(default_factory=dict)
    last_read: Operation | None = None  # the latest that violated nothing


class SetSessionChecker:
    """Session guarantees for carts and tickets, whose elements are each added once."""

    def __init__(self, add: str, remove: str) -> None:
        self._add = add
        self._remove = remove
        self._removals = Counter[tuple[str, Any]]()  # by key and element: those that may have taken effect
        self._sessions: defaultdict[tuple[int, str], _SetKnowledge] = defaultdict(_SetKnowledge)

    def invoke(self, op: Operation) -> None:
        if op.f == self._remove:
            self._removals[op.key, op.value] += 1

    def withdraw(self, update: Operation) -> None:
        if update.f == self._remove:
            self._removals[update.key, update.value] -= 1

    def complete(self, op: Operation) -> Violations:
        """Return the guarantees that a read violates, or add an update to what its session must see."""
        known = self._sessions[op.process, op.key]
        if op.f == self._add:
            known.present[op.value] = op
        elif op.f != self._remove:
            return self._check(op, known)
        elif known.present.pop(op.value, None):
            known.gone[op.value] = op
        return {}

    def _check(self, read: Operation, known: _SetKnowledge) -> Violations:
        """Return the session guarantees that a read of a set violates. If it violates none, remember what it showed."""
        shown = dict.fromkeys(read.value, read)
        missing = known.present.keys() - shown.keys()
        vanished = {element for element in missing if not self._removals.get((read.key, element))}
        if vanished or not known.gone.keys().isdisjoint(shown.keys()):
            contradicted = [op for element, op in known.present.items() if element in vanished]
            contradicted += [known.gone[element] for element in shown if element in known.gone]
            return _set_violations(contradicted, known.last_read)
        for element in missing:  # `gone` is used only for lookups, so its order doesn't matter
            known.gone[element] = read
            del known.present[element]
        known.present = shown | known.present
        known.last_read = read
        return {}


def _set_violations(contradicted: Iterable[Operation], last_read: Operation | None) -> Violations:
    """Return the guarantees that a read violates by contradicting these earlier operations of its session."""
    violations: Violations = {}
    for earlier in contradicted:
        if earlier.f in READ_OPERATIONS:
            violations.setdefault(AnomalyKind.WENT_BACK, earlier)
            continue
        violations.setdefault(AnomalyKind.LOST_OWN_WRITE, earlier)
        if last_read is not None and precedes(earlier, last_read):  # that read showed the update
            violations.setdefault(AnomalyKind.WENT_BACK, last_read)
    return violations
