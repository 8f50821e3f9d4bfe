"""A limited number of seats: how many must be held at a given moment, and how many may be.

A *holding* starts with an acquire and ends with a release. To test for overselling, make each holding as short as
possible: from its acquire's return to its release's invocation. Real time allows that for all of them at once, and no
order holds fewer seats at any moment. So every order exceeds `limit` exactly if, when some acquire returns, more than
`limit` acknowledged acquires have no release invoked.

A holding whose release was invoked before its acquire returned can be arbitrarily short, so it needs only one moment
with a free seat. That moment is not reconsidered if an update that it relied on fails.

To test "sold out", make each holding as long as possible: the acquires invoked before the response, and not certainly
released before the request, must reach `limit`. This ignores holdings that exclude each other, so the condition is
necessary but not sufficient.

Complexity: O(1) amortized; see `numeric/ledger.py` for updates that fail after others relied on them.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Hashable
from typing import Any

from capgame.checkers.budget import CheckBudget
from capgame.checkers.events import NEVER
from capgame.checkers.history.operation import Operation
from capgame.checkers.numeric.ledger import BrokenClaim, ClaimQueue

NO_RELEASES: dict[int, Operation] = {}  # shared by all holdings without a release; never modified


class SeatHolding:
    """One holder's use of a seat."""

    __slots__ = (
        "acknowledged",
        "acquire",
        "certainly_held",
        "claim",
        "doubted_since",
        "fewest_others",
        "released",
        "releases",
    )

    def __init__(self, taking: Operation) -> None:
        self.acquire = taking
        self.acknowledged = False  # the acquire returned ok
        self.certainly_held = False
        self.doubted_since = NEVER  # the event since which it may have been released; else NEVER
        self.releases = NO_RELEASES  # the releases that may have taken effect, by id
        self.released = False  # certainly released
        self.claim: list[Any] | None = None  # its claim to a free seat, which binds only if all its releases fail
        self.fewest_others = NEVER  # the fewest other holders at any moment when it could have been held only briefly

    def add_release(self, op: Operation) -> None:
        if self.releases is NO_RELEASES:
            self.releases = {}
        self.releases[op.id] = op


class SeatTracker:
    """Tracks how many of `limit` seats are certainly and possibly held.

    With `keeps_excess`, a holder beyond the limit still counts: it takes the next seat that is released.
    """

    def __init__(self, limit: int, budget: CheckBudget, *, keeps_excess: bool = False) -> None:
        self.limit = limit
        self._keeps_excess = keeps_excess
        self.held = 0  # seats that are certainly held
        self.peak_possibly_held = 0  # the most seats that may ever have been held at once
        self._acquires = 0  # acquires that have not failed
        self._released = 0  # how many of those are certainly released
        self._holdings: dict[Hashable, SeatHolding] = {}
        # name -> pending releases invoked before its acquire
        self._early_releases: dict[Hashable, dict[int, Operation]] = {}
        self._by_acquire: dict[int, SeatHolding] = {}  # acquire id -> its holding
        self._certain_acquires: dict[int, Operation] = {}  # the acquires of the seats that are certainly held
        self._possibly_brief: dict[int, SeatHolding] = {}  # pending acquires that may already have been released
        self._released_at_query: dict[int, int] = {}  # request id -> `_released` at its invocation, if not 0
        self._acquire_claims, self._full_claims = ClaimQueue(), ClaimQueue()
        self._open: dict[int, int] = {}  # pending update id -> call index
        self._called: deque[int] = deque()
        self._budget = budget

    def invoke_acquire(self, op: Operation, name: Hashable) -> bool:
        """Record an acquire's invocation under a unique name. Return False if the name is in use."""
        if name in self._holdings:
            return False
        holding = self._holdings[name] = self._by_acquire[op.id] = SeatHolding(op)
        holding.releases = self._early_releases.pop(name, NO_RELEASES)
        if holding.releases:
            self._mark_possibly_brief(holding)
        self._acquires += 1
        self.peak_possibly_held = max(self.peak_possibly_held, self._acquires - self._released)
        self._begin(op)
        return True

    def confirm_acquire(self, op: Operation, name: Hashable) -> int:
        """Record an acknowledged acquire. Return its excess over the limit."""
        assert op.returned is not None
        holding = self._holdings[name]
        self._end(op)
        holding.acknowledged = True
        self._possibly_brief.pop(op.id, None)
        others = holding.fewest_others if holding.releases else self.held
        if others + 1 > self.limit:
            if self._keeps_excess and not holding.releases:
                self._count(holding, 1)
            return others + 1 - self.limit
        if holding.releases:
            holding.doubted_since = op.returned
            holding.claim = self._acquire_claims.add(op, self.limit - self.held - 1, firm=False)
        else:
            self._count(holding, 1)
            self._acquire_claims.add(op, self.limit - self.held)
        return 0

    def fail_acquire(self, op: Operation, name: Hashable) -> list[BrokenClaim]:
        """Record a failed or refused acquire. Return the "sold out" responses that depended on it."""
        holding = self._holdings.pop(name)
        del self._by_acquire[op.id]
        self._possibly_brief.pop(op.id, None)
        self._acquires -= 1
        self._released -= holding.released
        broken = self._full_claims.lower(op.called, 1, self._budget)
        self._end(op)
        return broken

    def invoke_release(self, op: Operation, name: Hashable) -> None:
        """Record a release's invocation. The seat may be free from now on."""
        self._begin(op)
        holding = self._holdings.get(name)
        if holding is None:
            self._early_releases.setdefault(name, {})[op.id] = op
            return
        holding.add_release(op)
        if holding.certainly_held:
            self._count(holding, -1)
            holding.doubted_since = op.called
        elif not holding.acknowledged:
            self._mark_possibly_brief(holding)

    @property
    def last_acquire(self) -> Operation | None:
        """The most recently counted acquire whose seat is certainly held, or None."""
        return next(reversed(self._certain_acquires.values()), None)

    def expire(self, op: Operation, name: Hashable) -> None:
        """Record that the holder is acquiring again, so its lease may have expired, unless that acquire fails."""
        holding = self._holdings.get(name)
        if holding is not None:
            holding.add_release(op)
            if holding.certainly_held:
                self._count(holding, -1)
                holding.doubted_since = op.called

    def is_certainly_held(self, name: Hashable) -> bool:
        return name in self._holdings and self._holdings[name].certainly_held

    def confirm_release(self, op: Operation, name: Hashable) -> None:
        """Record an acknowledged release. The seat is now certainly free."""
        self._end(op)
        holding = self._holdings.get(name)
        if holding is None:
            self._early_releases.get(name, {}).pop(op.id, None)  # the release completed before the acquire was invoked
        elif not holding.released:
            holding.released = True
            self._released += 1
            self._possibly_brief.pop(holding.acquire.id, None)  # if it has not been held yet, it never will be

    def complete_unknown(self, op: Operation) -> None:
        """Record that an update completed with an unknown outcome."""
        self._end(op)

    def fail_release(self, op: Operation, name: Hashable) -> list[BrokenClaim]:
        """Record a failed or refused release. Return the acquires that depended on the free seat."""
        broken = self.undo_release(op, name)
        self._end(op)
        return broken

    def undo_release(self, op: Operation, name: Hashable) -> list[BrokenClaim]:
        """Withdraw a possible release or expiry. Return the acquires that depended on the free seat."""
        holding = self._holdings.get(name)
        if holding is None:
            self._early_releases.get(name, {}).pop(op.id, None)
            return []
        holding.releases.pop(op.id, None)
        return self._hold_on(holding) if holding.doubted_since != NEVER else []

    def _hold_on(self, holding: SeatHolding) -> list[BrokenClaim]:
        """Extend a holding up to its next possible release. Return the acquires that this makes impossible."""
        assert holding.acquire.returned is not None
        next_release = next((op.called for op in holding.releases.values()), NEVER)  # releases are in invocation order
        if holding.claim and next_release > holding.acquire.returned:
            # add 1, because the call to `lower` below also counts it against itself
            holding.claim[1:4] = holding.claim[1] + 1, holding.acquire, True
            holding.claim = None
        broken = self._acquire_claims.lower(holding.doubted_since, 1, self._budget, until=next_release)
        if next_release == NEVER:
            self._count(holding, 1)
        else:
            holding.doubted_since = max(next_release, holding.acquire.returned)
        if not self._keeps_excess:
            self._exclude(broken)
        return broken

    def invoke_query(self, op: Operation) -> None:
        """Record the invocation of a request that may be answered "sold out"."""
        if self._released:
            self._released_at_query[op.id] = self._released

    def possibly_held(self, op: Operation) -> int:
        """Return how many seats may have been held during a request. Call it once, at the request's completion."""
        return self._acquires - self._released_at_query.pop(op.id, 0)

    def accept_full(self, op: Operation, possible: int) -> None:
        """Accept a "sold out" response as a claim that a later failure may break."""
        self._full_claims.add(op, possible - self.limit)

    def _count(self, holding: SeatHolding, by: int) -> None:
        self.held += by
        holding.certainly_held = by > 0
        if by > 0:
            self._certain_acquires[holding.acquire.id] = holding.acquire
        else:
            del self._certain_acquires[holding.acquire.id]
            for brief in self._possibly_brief.values():
                brief.fewest_others = min(brief.fewest_others, self.held)
        holding.doubted_since = NEVER

    def _mark_possibly_brief(self, holding: SeatHolding) -> None:
        self._possibly_brief[holding.acquire.id] = holding
        holding.fewest_others = min(holding.fewest_others, self.held)

    def _exclude(self, broken: list[BrokenClaim]) -> None:
        """Stop counting the holdings of broken claims."""
        for op, *_ in broken:
            holding = self._by_acquire[op.id]
            if holding.certainly_held:
                self._count(holding, -1)
            holding.doubted_since = NEVER

    def _begin(self, op: Operation) -> None:
        self._open[op.id] = op.called
        self._called.append(op.id)

    def _end(self, op: Operation) -> None:
        self._open.pop(op.id, None)
        called = self._called
        while called and called[0] not in self._open:
            called.popleft()
        oldest = self._open[called[0]] if called else NEVER
        self._acquire_claims.forget(oldest)
        self._full_claims.forget(oldest)
