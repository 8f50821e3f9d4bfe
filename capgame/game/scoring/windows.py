"""Sliding windows over the last few seconds of a run, for the live screen.

1. At time `now` a window covers (now - span, now]. Updates and queries must come in order of time.
2. Expired entries are dropped incrementally, so a query costs only as much as has expired since the last one.
3. An operation enters at its completion or its deadline, whichever is first; otherwise a silent cluster would look
   healthy until clients time out. Its status can change inside the window. An expired operation re-enters if its answer
   turns out to be wrong.
"""

from __future__ import annotations

from collections import Counter, deque
from dataclasses import dataclass, field
from decimal import Decimal
from typing import NamedTuple

from capgame.game.scoring.budgets import DECIMAL_CONTEXT, ZERO
from capgame.game.scoring.refusals import IN_TIME, LATE, REFUSED, ResponseStatus, is_stale_token
from capgame.sim.group import SHED_REASON

MIN_OUTAGE_SAMPLE = 4  # with fewer operations, half of them failing may be chance
EXHAUSTION_HORIZON_US = 15_000_000  # predict a budget's exhaustion only this far ahead


class WindowEntry(NamedTuple):
    """An operation's outcome so far. `why` is the error that its client received, if any."""

    fate: ResponseStatus
    wrong: bool = False
    why: str = ""


SERVED = WindowEntry(IN_TIME)  # shared, because nearly every operation has this outcome


@dataclass(slots=True)
class GroupWindow:
    """A client group's recent outcomes: ok + late + refused + unanswered + wrong = decided.

    A wrong answer that came in time also counts as `served`.
    """

    ok: int = 0  # answered correctly and in time
    late: int = 0
    refused: int = 0
    unanswered: int = 0  # past the deadline; an answer or refusal may still come
    wrong: int = 0
    served: int = 0  # answered in time, correctly or not
    silence: bool = False  # failures are mostly timeouts rather than refusals
    reasons: Counter[str] = field(default_factory=Counter)  # the errors that clients received

    @property
    def why(self) -> str:
        """The most common error, or an empty string.

        Stale-token errors differ only in their numbers, so they count as one, represented by the latest.
        """
        tokens = [why for why in self.reasons if is_stale_token(why)]
        counts = {**self.reasons, **dict.fromkeys(tokens[-1:], sum(self.reasons[why] for why in tokens))}
        return max(counts, key=lambda why: (counts[why], why), default="")

    @property
    def decided(self) -> int:
        """The number of operations in the window."""
        return self.ok + self.late + self.refused + self.unanswered + self.wrong

    @property
    def is_outage(self) -> bool:
        """Whether fewer than half of a large enough sample were served, not counting shed requests."""
        decided = self.decided - self.reasons[SHED_REASON]
        return decided >= MIN_OUTAGE_SAMPLE and 2 * self.served < decided

    @property
    def is_degraded(self) -> bool:
        """Whether more than about a fifth of the operations were not served in time."""
        return self.late + self.refused + self.unanswered > self.ok // 4

    def count(self, known: WindowEntry, by: int = 1) -> None:
        """Add an entry (`by` is 1) or remove it (`by` is -1)."""
        status, wrong, why = known
        if why:
            self.reasons[why] += by
            if not self.reasons[why]:
                del self.reasons[why]
        self.served += by if status is IN_TIME else 0
        if wrong:
            self.wrong += by
        elif status is IN_TIME:
            self.ok += by
        elif status is LATE:
            self.late += by
        elif status is REFUSED:
            self.refused += by
        else:
            self.unanswered += by
        # Hysteresis: refusals often arrive after the deadline, so during a partition both counts are similar, and a
        # simple majority would flip with every request.
        if self.unanswered > 2 * self.refused:
            self.silence = True
        elif self.refused > 2 * self.unanswered:
            self.silence = False


class SlidingWindow:
    """Maintains the `GroupWindow` of one client group."""

    def __init__(self, span_us: int) -> None:
        self._span_us = span_us
        self._order: deque[tuple[int, int]] = deque()  # (time of entry, operation id)
        self._entries: dict[int, WindowEntry] = {}
        self._counts = GroupWindow()
        self._pending: list[tuple[int, int, WindowEntry]] = []  # applied lazily: headless runs rarely query

    def put(self, at: int, op: int, known: WindowEntry) -> None:
        self._pending.append((at, op, known))

    def _apply_pending(self) -> None:
        for at, op, entry in self._pending:
            self._expire(at)
            self._order.append((at, op))
            self._entries[op] = entry
            self._counts.count(entry)
        self._pending.clear()

    def ended(self, op: int, fate: ResponseStatus, why: str) -> None:
        """Update an overdue operation that has now completed, unless it has left the window."""
        self._apply_pending()
        if op in self._entries:
            self._replace_entry(op, self._entries[op]._replace(fate=fate, why=why))

    def charged(self, at: int, op: int, fate: ResponseStatus) -> None:
        """Mark an operation as wrong, adding it again at time `at` if it has left the window."""
        self._apply_pending()
        if op in self._entries:
            self._replace_entry(op, self._entries[op]._replace(wrong=True))
        else:
            self.put(at, op, WindowEntry(fate, wrong=True))

    def _replace_entry(self, op: int, entry: WindowEntry) -> None:
        self._counts.count(self._entries[op], by=-1)
        self._entries[op] = entry
        self._counts.count(entry)

    def at(self, now: int) -> GroupWindow:
        """Return the counts at `now`. The object is updated in place, so copy it to keep it."""
        self._apply_pending()
        self._expire(now)
        return self._counts

    def _expire(self, now: int) -> None:
        while self._order and self._order[0][0] <= now - self._span_us:
            _, op = self._order.popleft()
            self._counts.count(self._entries.pop(op), by=-1)


class BurnRate:
    """The amount of a budget that was spent within a sliding window."""

    def __init__(self, span_us: int) -> None:
        self._span_us = span_us
        self._spent: deque[tuple[int, Decimal]] = deque()
        self._sum = ZERO

    def put(self, at: int, amount: Decimal) -> None:
        self._spent.append((at, amount))
        self._sum = DECIMAL_CONTEXT.add(self._sum, amount)

    def gone_in_us(self, left: Decimal, now: int) -> int | None:
        """Return how long `left` lasts at the current rate.

        Return None if nothing is left, nothing is being spent, or it lasts longer than `EXHAUSTION_HORIZON_US`.
        """
        self._expire(now)
        if left <= 0 or not self._sum:
            return None
        remaining_us = int(DECIMAL_CONTEXT.divide(DECIMAL_CONTEXT.multiply(left, Decimal(self._span_us)), self._sum))
        return remaining_us if remaining_us <= EXHAUSTION_HORIZON_US else None

    def _expire(self, now: int) -> None:
        while self._spent and self._spent[0][0] <= now - self._span_us:
            self._sum = DECIMAL_CONTEXT.subtract(self._sum, self._spent.popleft()[1])
