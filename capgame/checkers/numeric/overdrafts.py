"""Finds the overdrafts of a recorded history that only its answers prove.

An account opens with 5, a withdrawal of 4 times out, and the balance then shows 1. So that withdrawal was applied, and
a further one of 3 is not covered, although the acknowledged updates alone leave enough. Seats are the same kind of sum.

An answer proves two things:

1. An update without which the answer would be out of bounds was applied, in whole and to both accounts of a transfer.
2. The credits and the debits that were applied reach certain totals, even if it is open which updates those were.

The totals are raised twice: by the answers alone, and also by the rule that the sum is never negative. An answer that
contradicts the first is no overdraft, and is passed over. A contradiction with only the second is an overdraft.

Every such overdraft is real. One that needs subset sum to prove is missed. Complexity: O(log n) for each operation,
plus for an update the answers that completed between its invocation and its confirmation.
"""

from __future__ import annotations

from bisect import bisect_left
from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field
from heapq import heappop, heappush
from typing import Any, NamedTuple

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.events import had_no_effect, iter_events, took_effect
from capgame.checkers.history.operation import Operation
from capgame.checkers.messages import phrases
from capgame.checkers.messages.timed_text import tr
from capgame.values.sequential import READ_OPERATIONS

Postings = Callable[[Operation], Iterable[tuple[str, Any]]]  # an update's keys, each with its signed amount


class ShownSum(NamedTuple):
    """What an answer says of its key's sum: that it is at most `value`, or exactly that."""

    value: Any
    is_exact: bool


class ProvenOverdraft(NamedTuple):
    key: str
    answer: Operation  # the one that completes the proof
    amount: Any  # by which the bounds contradict each other
    evidence: Operation | None  # the latest earlier answer that proved an update of the key

    def as_anomaly(self, kind: AnomalyKind, conclusion: str) -> Anomaly:
        """Return an anomaly that blames the answer. `conclusion` is a clause that says what the answers prove."""
        message = tr("judge.answers-prove", answer=phrases.describe_answer(self.answer), conclusion=conclusion)
        if self.evidence is not None:
            message = tr("judge.for-instance", claim=message, answer=phrases.describe_answer(self.evidence))
        return make_anomaly(kind, message, self.answer, *phrases.drop_none([self.evidence]), amount=self.amount)


class _Totals(NamedTuple):
    credits: Any
    debits: Any  # without sign


_NOTHING = _Totals(0, 0)


def find_proven_overdrafts(
    operations: Sequence[Operation], postings: Postings, shown_sum: Callable[[Operation], ShownSum | None], opening: Any
) -> list[ProvenOverdraft]:
    """Return the first overdraft of each key. `shown_sum` is asked about successful reads and declined updates."""
    prover = _Prover(postings, opening)
    for is_invocation, op in iter_events(operations):
        is_answer = took_effect(op) if op.f in READ_OPERATIONS else bool(op.no)
        shown = shown_sum(op) if is_answer else None
        is_update = op.f not in READ_OPERATIONS and not had_no_effect(op)
        if is_invocation:
            if shown is not None:
                prover.begin_answer(op)
            if is_update:
                prover.begin_update(op)
        elif shown is not None:
            prover.complete_answer(op, shown)
        elif is_update and took_effect(op):
            prover.confirm(op, op)
    return list(prover.overdrafts.values())


class _LeastTotal:
    """The least that a key's applied credits, or its applied debits, add up to.

    An update adds to a proven total only if it was invoked after the proof, which may otherwise have counted it. So
    there are several bounds, of which a later one is kept only while it is higher than all earlier ones.
    """

    def __init__(self) -> None:
        self._events = [-1]  # at which each bound was proven
        self._bounds: list[Any] = [0]  # without `_confirmed`, so that a usual update changes none of them
        self._confirmed: Any = 0

    @property
    def value(self) -> Any:
        return self._confirmed + self._bounds[-1]

    def prove(self, total: Any, answer: Operation) -> None:
        if total > self.value:
            self._events.append(answer.returned or 0)
            self._bounds.append(total - self._confirmed)

    def confirm(self, update: Operation, amount: Any) -> None:
        """Add an update to the bounds that are older than its invocation."""
        later = bisect_left(self._events, update.called)
        self._confirmed += amount
        for index in range(later, len(self._bounds)):
            self._bounds[index] -= amount
        while later < len(self._bounds) and self._bounds[later] <= self._bounds[later - 1]:
            del self._events[later]
            del self._bounds[later]


class _Proof:
    """The least credits and debits of a key, now and at the invocation of each open answer."""

    def __init__(self) -> None:
        self.credits = _LeastTotal()
        self.debits = _LeastTotal()
        self.at_invocation: dict[int, _Totals] = {}

    def side(self, amount: Any) -> _LeastTotal:
        return self.credits if amount > 0 else self.debits

    def needed_for(self, answer: Operation, shown: ShownSum, opening: Any) -> _Totals:
        """Return the least totals with which the answer can have been given."""
        known = self.at_invocation.pop(answer.id)
        surplus = opening + known.credits - known.debits - shown.value
        if surplus >= 0:
            return _Totals(known.credits, known.debits + surplus)
        return _Totals(known.credits - surplus, known.debits) if shown.is_exact else known

    def prove(self, totals: _Totals, answer: Operation) -> None:
        self.credits.prove(totals.credits, answer)
        self.debits.prove(totals.debits, answer)


@dataclass(slots=True)
class _Account:
    invoked: _Totals = _NOTHING  # without the updates that had no effect
    by_answers: _Proof = field(default_factory=_Proof)
    by_coverage: _Proof = field(default_factory=_Proof)
    # Heaps of the updates that are never acknowledged, the largest first: (negated size, id, update).
    unknown_credits: list[tuple[Any, int, Operation]] = field(default_factory=list)
    unknown_debits: list[tuple[Any, int, Operation]] = field(default_factory=list)
    evidence: Operation | None = None

    def excess(self, needed: _Totals) -> Any:
        """Return by how much the totals exceed what was invoked; not positive if they don't."""
        return max(needed.credits - self.invoked.credits, needed.debits - self.invoked.debits)


class _Prover:
    def __init__(self, postings: Postings, opening: Any) -> None:
        self.overdrafts: dict[str, ProvenOverdraft] = {}
        self._postings = postings
        self._opening = opening
        self._floor = min(0, opening)
        self._accounts = defaultdict[str, _Account](_Account)
        self._confirmed: set[int] = set()  # membership tests only

    def begin_answer(self, op: Operation) -> None:
        account = self._accounts[op.key]
        for proof in (account.by_answers, account.by_coverage):
            proof.at_invocation[op.id] = _Totals(proof.credits.value, proof.debits.value)

    def begin_update(self, op: Operation) -> None:
        for key, amount in self._postings(op):
            account = self._accounts[key]
            before = account.invoked
            account.invoked = _Totals(before.credits + max(0, amount), before.debits + max(0, -amount))
            if not took_effect(op):
                heappush(account.unknown_credits if amount > 0 else account.unknown_debits, (-abs(amount), op.id, op))

    def confirm(self, update: Operation, answer: Operation) -> None:
        """Record that the update has been applied, as `answer` shows. That is the update, if it was acknowledged."""
        if update.id in self._confirmed:
            return
        self._confirmed.add(update.id)
        for key, amount in self._postings(update):
            account = self._accounts[key]
            account.by_answers.side(amount).confirm(update, abs(amount))
            account.by_coverage.side(amount).confirm(update, abs(amount))
            self._require_coverage(key, answer)
            if answer is not update:
                account.evidence = answer

    def complete_answer(self, op: Operation, shown: ShownSum) -> None:
        account = self._accounts[op.key]
        needed = account.by_answers.needed_for(op, shown, self._opening)
        needed_if_covered = account.by_coverage.needed_for(op, shown, self._opening)
        if account.excess(needed) > 0:
            return
        self._report(op.key, op, max(account.excess(needed_if_covered), self._floor - shown.value))
        proves_more = needed.debits > account.by_answers.debits.value
        account.by_answers.prove(needed, op)
        account.by_coverage.prove(needed_if_covered, op)
        self._confirm_larger(account.unknown_credits, account.invoked.credits - needed.credits, op)
        self._confirm_larger(account.unknown_debits, account.invoked.debits - needed.debits, op)
        if proves_more:
            account.evidence = op

    def _confirm_larger(self, unknown: list[tuple[Any, int, Operation]], slack: Any, answer: Operation) -> None:
        """Confirm the updates that are larger than the total that the answer can do without."""
        while unknown and -unknown[0][0] > slack:
            _, _, update = heappop(unknown)
            self.confirm(update, answer)

    def _require_coverage(self, key: str, answer: Operation) -> None:
        account = self._accounts[key]
        debits = account.by_coverage.debits.value
        needed = _Totals(debits - self._opening + self._floor, debits)
        self._report(key, answer, account.excess(needed))
        account.by_coverage.prove(needed, answer)

    def _report(self, key: str, answer: Operation, amount: Any) -> None:
        if amount > 0 and key not in self.overdrafts:
            evidence = self._accounts[key].evidence
            self.overdrafts[key] = ProvenOverdraft(key, answer, amount, None if evidence is answer else evidence)
