"""Attention: the slowly refilling budget that pays for moves. Times are virtual microseconds.

1. It starts full, and always stays between zero and the budget.
2. While it is below the budget, one point returns every `refill_us`, counted from when it stopped being full.
3. It is spent when a move is accepted, and can be refunded if the move fails.

`Attention` is immutable: `spend` and `refunded` return the next state, so views and replays can keep any state.
"""

from __future__ import annotations

from dataclasses import dataclass, replace

UNLIMITED_ATTENTION = 1_000_000  # a budget so large that it never runs out, and is not displayed


@dataclass(frozen=True, slots=True)
class Attention:
    """`have` points out of `most` at time `since`, when the current refill period began."""

    most: int
    refill_us: int  # 0 means no refill
    have: int
    since: int = 0

    @classmethod
    def full(cls, budget: int, refill_us: int) -> Attention:
        return cls(budget, refill_us, budget)

    def at(self, now: int) -> Attention:
        """Return the state at `now`, with the refills up to then."""
        assert now >= self.since, (now, self.since)
        if self.have >= self.most:
            return replace(self, since=now)
        refills = (now - self.since) // self.refill_us if self.refill_us else 0
        have = min(self.most, self.have + refills)
        return replace(self, have=have, since=now if have == self.most else self.since + refills * self.refill_us)

    def affords(self, cost: int, now: int) -> bool:
        return self.at(now).have >= cost

    def spend(self, cost: int, now: int) -> Attention:
        """Return the state after paying `cost`. The caller must have checked `affords`."""
        current = self.at(now)
        assert 0 <= cost <= current.have, (cost, current)
        return replace(current, have=current.have - cost)

    def refunded(self, cost: int, now: int) -> Attention:
        """Return the state after a refund of `cost`."""
        current = self.at(now)
        return replace(current, have=min(self.most, current.have + cost))

    def refill_in(self, now: int) -> int | None:
        """Return the time until the next point, or None if the budget is full or never refills."""
        current = self.at(now)
        if current.have >= self.most or not self.refill_us:
            return None
        return current.since + self.refill_us - now

    def affords_at(self, cost: int, now: int) -> int | None:
        """Return when `cost` becomes affordable if nothing else is spent, or None if it never does."""
        current = self.at(now)
        if current.have >= cost:
            return now
        if cost > self.most or not self.refill_us:
            return None
        return current.since + (cost - current.have) * self.refill_us
