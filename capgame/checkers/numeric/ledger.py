"""The bounds of a sum during a run, from the updates that must have and may have been applied.

A response is accepted if pending updates can explain it. If one of them then fails, the response may be impossible
after all. So each accepted response is kept as a *claim* with its *slack*, the amount that it could lose and remain
possible, while any update that it may depend on is pending.

Complexity: O(1) per operation. A failed update costs O(claims made while it was pending).
"""

from __future__ import annotations

from collections import deque
from typing import Any, NamedTuple

from capgame.checkers.budget import CheckBudget
from capgame.checkers.events import NEVER
from capgame.checkers.history.operation import Operation


class BrokenClaim(NamedTuple):
    """An accepted response that a later failure has made impossible."""

    op: Operation
    lacking: Any  # the amount by which it is out of bounds
    older: bool = False  # an older state explains it


class ClaimQueue:
    """The accepted responses of one key, in order of completion, each with its slack."""

    __slots__ = ("_claims",)

    def __init__(self) -> None:
        self._claims: deque[list[Any]] = deque()  # each is [return index, slack, operation, firm, older]

    def add(self, op: Operation, slack: Any, firm: bool = True, older: Any = 0) -> list[Any]:
        """Add a claim and return it. A claim that is not `firm` has another explanation, and cannot break.

        `older` is the extra slack that it would have as a stale read, which misses earlier acknowledged updates.
        """
        claim = [op.returned, slack, op, firm, older]
        self._claims.append(claim)
        return claim

    def lower(self, since: int, by: Any, budget: CheckBudget, until: int = NEVER) -> list[BrokenClaim]:
        """Subtract `by` from the slack of the claims completed from event `since` up to `until`.

        Remove and return those that break, in order. Each claim inspected costs one budget step.
        """
        broken = []
        for claim in reversed(self._claims):
            if claim[0] < since:
                break
            budget.step()
            if claim[0] >= until:
                continue
            claim[1] -= by
            if claim[1] < 0 and claim[3]:
                broken.append(BrokenClaim(claim[2], -claim[1], -claim[1] <= claim[4]))
        if broken:
            budget.step(len(self._claims) // 8)
            self._claims = deque(claim for claim in self._claims if claim[1] >= 0 or not claim[3])
        return broken[::-1]

    def forget(self, before: int) -> None:
        """Drop the claims completed before this event, which no pending update can affect."""
        kept = self._claims
        while kept and kept[0][0] < before:
            kept.popleft()


class AcknowledgedTotals(NamedTuple):
    """The unsigned totals of the acknowledged credits (`plus`) and debits (`minus`).

    `raised` and `lowered` are the last acknowledged credit and debit.
    """

    plus: Any
    minus: Any
    raised: Operation | None
    lowered: Operation | None


class SumLedger:
    """One key's sum. `must` holds the totals that were certainly applied, and `may` those that possibly were.

    A read must include what was acknowledged before its invocation, and may include anything invoked before its
    response.
    """

    __slots__ = ("_budget", "_called", "_open", "_totals_at_invocation", "base", "may", "must", "on_minus", "on_plus")

    def __init__(self, base: Any, budget: CheckBudget) -> None:
        self.base = base
        self.may: list[Any] = [0, 0]  # unsigned totals: [credits, debits]
        self.must = AcknowledgedTotals(0, 0, None, None)
        self.on_plus, self.on_minus = ClaimQueue(), ClaimQueue()  # claims that depend on credits, and on debits
        self._totals_at_invocation: dict[int, AcknowledgedTotals] = {}
        self._open: dict[int, tuple[int, Any]] = {}  # pending update id -> (call index, amount)
        self._called: deque[int] = deque()  # update ids in invocation order; completed ones are removed lazily
        self._budget = budget

    def begin(self, op: Operation, amount: Any) -> None:
        """Record an update's invocation."""
        self.may[amount < 0] += abs(amount)
        self._open[op.id] = (op.called, amount)
        self._called.append(op.id)

    def happened(self, op: Operation) -> None:
        """Record that an update was acknowledged."""
        _, amount = self._open.pop(op.id)
        plus, minus, raised, lowered = self.must
        self.must = (
            AcknowledgedTotals(plus, minus - amount, raised, op)
            if amount < 0
            else AcknowledgedTotals(plus + amount, minus, op, lowered)
        )
        self._forget()

    def unsure(self, op: Operation) -> None:
        """Record that an update completed with an unknown outcome."""
        self._open.pop(op.id)
        self._forget()

    def withdrawn(self, op: Operation) -> list[BrokenClaim]:
        """Record that an update had no effect. Return the accepted responses that depended on it."""
        called, amount = self._open.pop(op.id)
        self.may[amount < 0] -= abs(amount)
        claims = self.on_minus if amount < 0 else self.on_plus
        broken = claims.lower(called, abs(amount), self._budget)
        self._forget()
        return broken

    def ask(self, op: Operation) -> None:
        """Record a read's invocation, remembering the totals acknowledged so far."""
        self._totals_at_invocation[op.id] = self.must

    def asked(self, op: Operation) -> AcknowledgedTotals:
        """Return the totals acknowledged before a read was invoked. Call it once, at the read's completion."""
        return self._totals_at_invocation.pop(op.id)

    def low(self, mark: AcknowledgedTotals) -> Any:
        """Return the lowest sum that a read invoked at `mark` may return now."""
        return self.base + mark.plus - self.may[1]

    def high(self, mark: AcknowledgedTotals) -> Any:
        """Return the highest sum that a read invoked at `mark` may return now."""
        return self.base + self.may[0] - mark.minus

    def _forget(self) -> None:
        called = self._called
        while called and called[0] not in self._open:
            called.popleft()
        oldest = self._open[called[0]][0] if called else NEVER
        self.on_plus.forget(oldest)
        self.on_minus.forget(oldest)
