"""Two proofs that a sum is not linearizable, although each answer lies within the bounds of `ledger.py`.

1. An answer can prove that unconfirmed updates were applied, and every later answer must include them. After a balance
   of 140 in an account that opened with 100, credits of at least 40 are in, so only a debit can lead back to 100.
2. An update is applied in whole or not at all. With one unconfirmed deposit of 40, that account can't show 120.

Of two answers that contradict each other, the later one is blamed, and the earlier one then proves nothing more. It may
have been the wrong one, and would otherwise put every later answer in the wrong.

Complexity: O(1) per operation for the first proof. The second is subset sum, so it stops at `MAX_UNCONFIRMED` updates.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable
from typing import NamedTuple

from capgame.checkers.anomaly import Anomaly, AnomalyKind, combine_anomalies, make_anomaly
from capgame.checkers.events import had_no_effect, precedes, took_effect
from capgame.checkers.history.operation import Operation
from capgame.checkers.messages import phrases
from capgame.checkers.messages.timed_text import tr
from capgame.checkers.online import OnlineChecker
from capgame.checkers.weak_models import PostingsFunction
from capgame.values.sequential import CONDITIONAL_UPDATES, READ_OPERATIONS, RESERVE, TRANSFER

MAX_UNCONFIRMED = 8


class SumRange(NamedTuple):
    """What an answer says of its key's sum. None means no bound."""

    low: int | None = None
    high: int | None = None


class _Applied(NamedTuple):
    """The least total of the credits, or of the debits, that is in a sum."""

    acknowledged: int = 0
    proven: int = 0  # at least `acknowledged`
    witness: Operation | None = None  # the answer that proves the difference


class _Totals:
    """One key's credits, or its debits, without sign."""

    def __init__(self) -> None:
        self.invoked = 0  # without those that failed
        self.applied = _Applied()

    def acknowledge(self, update: Operation, amount: int) -> None:
        """Add an acknowledged update to the totals. Drop the witness once it proves no more than is acknowledged."""
        acknowledged, proven, witness = self.applied
        acknowledged += amount
        if witness is not None and precedes(witness, update):  # the witness can't have counted it
            proven += amount
        if proven > acknowledged:
            self.applied = _Applied(acknowledged, proven, witness)
        else:
            self.applied = _Applied(acknowledged, acknowledged)

    def prove(self, total: int, witness: Operation) -> None:
        """Record that the answer `witness` shows at least `total` to be applied, if that is more than was known."""
        if total > self.applied.proven:
            self.applied = _Applied(self.applied.acknowledged, total, witness)

    def forget_witness(self) -> None:
        self.applied = _without_witness(self.applied)


class _Query(NamedTuple):
    """What was known of a sum when a request was invoked."""

    credits: _Applied
    debits: _Applied
    # By id, the signed amounts that the answer may or may not include. None if that won't be checked.
    optional: dict[int, int] | None


class _Sum:
    """One key's updates, and the open requests whose answers may show its value."""

    def __init__(self) -> None:
        self.credits = _Totals()
        self.debits = _Totals()
        self.queries: dict[int, _Query] = {}
        self._unconfirmed: dict[int, int] = {}

    def begin_query(self, op: Operation) -> None:
        """Remember what is known of the sum at the invocation of a request whose answer may show it."""
        optional = None
        if op.f in READ_OPERATIONS and len(self._unconfirmed) <= MAX_UNCONFIRMED:
            optional = dict(self._unconfirmed)
        self.queries[op.id] = _Query(self.credits.applied, self.debits.applied, optional)

    def begin_update(self, op: Operation, amount: int) -> None:
        """Count an invoked update as unconfirmed, so that open and later reads may or may not include it."""
        totals = self.credits if amount > 0 else self.debits
        totals.invoked += abs(amount)
        self._unconfirmed[op.id] = amount
        for query in self.queries.values():
            if query.optional is not None:
                query.optional[op.id] = amount

    def complete_update(self, op: Operation, amount: int) -> None:
        """Confirm an update that took effect, or withdraw one that had none. Any other stays unconfirmed."""
        totals = self.credits if amount > 0 else self.debits
        if took_effect(op):
            totals.acknowledge(op, abs(amount))
            del self._unconfirmed[op.id]
        elif had_no_effect(op):
            totals.invoked -= abs(amount)
            del self._unconfirmed[op.id]
            for query in self.queries.values():
                if query.optional is not None:
                    query.optional.pop(op.id, None)

    def forget_witnesses(self) -> None:
        """Discard what earlier answers proved, also for the open requests, and keep only the acknowledged totals."""
        self.credits.forget_witness()
        self.debits.forget_witness()
        for op_id, query in self.queries.items():
            self.queries[op_id] = _Query(
                _without_witness(query.credits), _without_witness(query.debits), query.optional
            )


class AnswerOrderChecker:
    """Reports what `main` finds, and as stale reads the answers that the two proofs rule out.

    `shown_range` is called for answered reads and for declined updates.
    """

    def __init__(
        self,
        main: OnlineChecker,
        postings: PostingsFunction,
        shown_range: Callable[[Operation], SumRange],
        context: phrases.NodeContext,
        opening: int = 0,
    ) -> None:
        self._main = main
        self._postings = postings
        self._shown_range = shown_range
        self._context = context
        self._opening = opening
        self._sums = defaultdict[str, _Sum](_Sum)

    def invoke(self, op: Operation) -> None:
        self._main.invoke(op)
        if op.f in READ_OPERATIONS or op.f in CONDITIONAL_UPDATES:
            self._sums[op.key].begin_query(op)
        if op.f not in READ_OPERATIONS:
            for key, amount in self._postings(op):
                self._sums[key].begin_update(op, amount)

    def complete(self, op: Operation) -> Anomaly | None:
        """Record a completion, and return the main checker's anomaly combined with any impossible sum that it shows."""
        anomaly = self._main.complete(op)
        is_blamed = anomaly is not None and anomaly.operations[0] == op.id
        if anomaly is not None and not is_blamed:  # an earlier answer was wrong, and it may be a witness
            self._sums[anomaly.key].forget_witnesses()
        # An update that was wrongly accepted stays unconfirmed: a ticket that is cancelled twice frees only one seat.
        if op.f not in READ_OPERATIONS and not (is_blamed and took_effect(op)):
            for key, amount in self._postings(op):
                self._sums[key].complete_update(op, amount)
        query = self._sums[op.key].queries.pop(op.id, None)
        if query is None or not _shows_state(op):
            return anomaly
        return combine_anomalies(anomaly, self._check(op, query, is_blamed=is_blamed))

    def _check(self, op: Operation, query: _Query, *, is_blamed: bool) -> Anomaly | None:
        """Return the anomaly of an impossible answer. Remember what any other proves, unless it `is_blamed` already."""
        state = self._sums[op.key]
        shown = self._shown_range(op)
        witness = self._contradicted_witness(state, query, shown)
        if witness is not None:
            if not is_blamed:
                state.forget_witnesses()
            return self._anomaly(op, tr("judge.answered-earlier", answer=phrases.describe_answer(witness)), witness)
        if is_blamed:
            return None
        if not self._is_reachable(query, shown):
            return self._anomaly(op, tr("judge.no-such-sum"))
        if shown.low is not None:
            state.credits.prove(shown.low - self._opening + query.debits.proven, op)
        if shown.high is not None:
            state.debits.prove(self._opening + query.credits.proven - shown.high, op)
        return None

    def _contradicted_witness(self, state: _Sum, query: _Query, shown: SumRange) -> Operation | None:
        """Return the earlier answer that proves the `shown` sum too low or too high, or None."""
        lowest = self._opening + query.credits.proven - state.debits.invoked
        if shown.high is not None and shown.high < lowest:
            return query.credits.witness
        highest = self._opening + state.credits.invoked - query.debits.proven
        if shown.low is not None and shown.low > highest:
            return query.debits.witness
        return None

    def _is_reachable(self, query: _Query, shown: SumRange) -> bool:
        """Return whether some of the unconfirmed updates add up to a read's result; True if that is not checked."""
        if not query.optional or len(query.optional) > MAX_UNCONFIRMED or shown.low is None:
            return True
        certain = self._opening + query.credits.acknowledged - query.debits.acknowledged
        return shown.low == certain or shown.low - certain in _subset_sums(query.optional.values())

    def _anomaly(self, op: Operation, reason: str, *evidence: Operation) -> Anomaly:
        message = phrases.with_node_context(phrases.although(phrases.describe_answer(op), reason), op, self._context)
        return make_anomaly(AnomalyKind.STALE_READ, message, op, *evidence)


def for_sums(
    main: OnlineChecker, postings: PostingsFunction, context: phrases.NodeContext, opening: int = 0
) -> OnlineChecker:
    """Wrap a checker of counters or accounts so that it also rejects sums that no order of the updates gives."""

    def shown_range(op: Operation) -> SumRange:
        if not op.no:
            return SumRange(op.value, op.value)
        requested = op.value[1] if op.f == TRANSFER else op.value
        return SumRange(high=requested - 1)  # a declined debit says that the balance is below it

    return AnswerOrderChecker(main, postings, shown_range, context, opening)


def for_tickets(main: OnlineChecker, seats: int, context: phrases.NodeContext) -> OnlineChecker:
    """Wrap a checker of tickets so that it also rejects counts of taken seats that no order of the updates gives."""

    def postings(op: Operation) -> list[tuple[str, int]]:
        return [(op.key, 1 if op.f == RESERVE else -1)]

    def shown_range(op: Operation) -> SumRange:
        if not op.no:
            return SumRange(len(op.value), len(op.value))
        return SumRange(low=seats) if op.f == RESERVE else SumRange()

    return AnswerOrderChecker(main, postings, shown_range, context)


def _without_witness(applied: _Applied) -> _Applied:
    return _Applied(applied.acknowledged, applied.acknowledged)


def _shows_state(op: Operation) -> bool:
    """Return whether the answer says anything about the sum, as a read's value or a declined update does."""
    if op.f in READ_OPERATIONS:
        return took_effect(op) and op.value is not None
    return bool(op.no)


def _subset_sums(amounts: Iterable[int]) -> set[int]:
    sums = {0}
    for amount in amounts:
        sums |= {total + amount for total in sums}
    return sums
