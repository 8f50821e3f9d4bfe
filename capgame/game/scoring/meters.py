"""The live counters of a service, updated on every invocation, completion and charge.

1. An operation counts in the second in which it was first sent, however late it completes.
2. In every row, offered = in time + late + refused + unanswered. An operation in flight counts as unanswered, but
   drains the uptime budget only once it is missed: refused, or past its deadline.
3. An operation is missed at most once and charged at most once.
4. Updates and queries must come in order of time.
"""

from __future__ import annotations

import heapq
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from decimal import Decimal
from operator import attrgetter

from capgame.checkers.history.operation import Operation
from capgame.game.scoring.budgets import Tally, lookup_amount
from capgame.game.scoring.outcome_log import OutcomeLog
from capgame.game.scoring.refusals import IN_TIME, LATE, REFUSED, ResponseStatus, response_status
from capgame.game.scoring.windows import SERVED, BurnRate, GroupWindow, SlidingWindow, WindowEntry
from capgame.values.units import SECOND_US

GROUP_WINDOW_US = 2 * SECOND_US
BURN_WINDOW_US = 3 * SECOND_US


@dataclass(slots=True)
class OperationCounts:
    """The outcomes of the operations first sent in one virtual second, or in the whole run."""

    second: int
    offered: int = 0
    in_time: int = 0
    late: int = 0
    refused: int = 0
    wrong: int = 0  # charged as anomalies; also counted in one of the fields above
    missed: int = 0  # certain to miss their deadline, even if an answer may still come
    waived: int = 0  # of the wrong: those whose charge the final check took back

    @property
    def unanswered(self) -> int:
        """Operations that have been neither answered nor refused so far."""
        return self.offered - self.in_time - self.late - self.refused

    def copy(self) -> OperationCounts:
        """Return a copy. This is three times as fast as `dataclasses.replace`, and every frame needs many."""
        return OperationCounts(
            self.second, self.offered, self.in_time, self.late, self.refused, self.wrong, self.missed, self.waived
        )

    def count(self, fate: ResponseStatus) -> None:
        """Count a completed operation."""
        if fate is IN_TIME:
            self.in_time += 1
        elif fate is LATE:
            self.late += 1
        elif fate is REFUSED:
            self.refused += 1


class Meters:
    """Counts outcomes per second and per client group, and drains the budgets in `tally`."""

    def __init__(
        self, groups: Iterable[str], duration_us: int, tally: Tally, weights: Mapping[str, Decimal] | None = None
    ) -> None:
        self.tally = tally
        self.outcomes = OutcomeLog()
        self._weights = weights or {}
        self._rows: list[OperationCounts] = []
        self.extend_duration(duration_us)
        self._groups = {group: SlidingWindow(GROUP_WINDOW_US) for group in groups}
        self._uptime_burn, self._truth_burn = BurnRate(BURN_WINDOW_US), BurnRate(BURN_WINDOW_US)
        self._deadlines: list[tuple[int, int]] = []  # a heap of (deadline, operation id)
        self._open: dict[int, Operation] = {}
        self._missed: set[int] = set()
        self._charged: set[int] = set()
        self._now = 0
        self.missed_at: dict[str, int] = {}  # group -> when it last missed an operation

    def invoked(self, op: Operation) -> None:
        """Count an operation that was sent for the first time."""
        self._advance_to(op.at)
        self._open[op.id] = op
        self._row(op).offered += 1
        heapq.heappush(self._deadlines, (op.at + op.deadline_us, op.id))

    def completed(self, op: Operation) -> None:
        """Count an operation's completion."""
        assert op.ended is not None, f"operation {op.id} is reported as completed and has no end"
        self._advance_to(op.ended)
        del self._open[op.id]
        status = IN_TIME if op.in_time else response_status(op)
        self._row(op).count(status)
        if op.id in self._missed:
            self._groups[op.group].ended(op.id, status, _failure_reason(op, status))
        elif status is IN_TIME:
            self._groups[op.group].put(op.ended, op.id, SERVED)
            self.outcomes.note_served(op, op.ended)
        else:
            self._record_miss(op, op.ended, status)
        if status is LATE:
            self.outcomes.note_late(op)

    def charged(self, op: Operation, price: Decimal) -> None:
        """Charge a completed operation to the truth budget."""
        assert op.id not in self._open, f"operation {op.id} is charged before it completed"
        assert op.id not in self._charged, f"operation {op.id} is charged twice"
        self._charged.add(op.id)
        self._groups[op.group].charged(self._now, op.id, response_status(op))
        self._truth_burn.put(self._now, price)
        self.spend(op, price)

    def spend(self, op: Operation, price: Decimal) -> None:
        """Charge for something that is no answer to a client, such as a refund. `op` can still be `charged`."""
        self._row(op).wrong += 1
        self.tally.truth.spend(price)

    def waive(self, op: Operation, price: Decimal, *, is_whole: bool = True) -> None:
        """Take a charge back, or a part of it."""
        self._row(op).waived += is_whole
        self.tally.truth.refund(price)

    def is_open(self, op: Operation) -> bool:
        """Return whether the client is still waiting for the operation."""
        return op.id in self._open

    def is_charged(self, op: Operation) -> bool:
        return op.id in self._charged

    def update(self, now: int) -> None:
        """Count the deadlines that have passed by `now`. No event marks them, so call this before reading `tally`."""
        self._advance_to(now)

    def close(self) -> None:
        """Count every operation that is still in flight as missed."""
        for op in self._open.values():
            if op.id not in self._missed:
                self._record_miss(op, self._now, ResponseStatus.UNANSWERED)
        self._open.clear()

    def group_window(self, group: str, now: int) -> GroupWindow:
        """Return a group's outcomes in the last two seconds."""
        self._advance_to(now)
        return replace(self._groups[group].at(now))

    def uptime_gone_in_us(self, now: int, left: Decimal) -> int | None:
        """Return how long `left` of the uptime budget lasts at the current burn rate; see `BurnRate.gone_in_us`."""
        self._advance_to(now)
        return self._uptime_burn.gone_in_us(left, now)

    def truth_gone_in_us(self, now: int, left: Decimal) -> int | None:
        """Return how long `left` of the truth budget lasts at the current burn rate; see `BurnRate.gone_in_us`."""
        self._advance_to(now)
        return self._truth_burn.gone_in_us(left, now)

    def seconds(self, most: int | None = None) -> tuple[OperationCounts, ...]:
        """Return copies of the rows, one per virtual second of the shift, or only the first `most`."""
        return tuple(row.copy() for row in self._rows[:most])

    def extend_duration(self, duration_us: int) -> None:
        self._rows += map(OperationCounts, range(len(self._rows), -(-duration_us // SECOND_US)))

    def totals(self) -> OperationCounts:
        """Return the sum of all rows. Its `second` is the number of rows."""
        total = OperationCounts(len(self._rows))
        for name in ("offered", "in_time", "late", "refused", "wrong", "missed", "waived"):
            setattr(total, name, sum(map(attrgetter(name), self._rows)))
        return total

    def _advance_to(self, now: int) -> None:
        """Count the deadlines before `now` as missed. An answer exactly at its deadline is still in time."""
        assert now >= self._now, f"the meters are at {self._now} and cannot go back to {now}"
        self._now = now
        while self._deadlines and self._deadlines[0][0] < now:
            deadline, op_id = heapq.heappop(self._deadlines)
            if op_id in self._open:
                self._record_miss(self._open[op_id], deadline, ResponseStatus.UNANSWERED)

    def _record_miss(self, op: Operation, at: int, status: ResponseStatus) -> None:
        weight = lookup_amount(self._weights, op.f)
        self._missed.add(op.id)
        self.missed_at[op.group] = at
        self.outcomes.note_missed(op, at)
        self._row(op).missed += 1
        self._groups[op.group].put(at, op.id, WindowEntry(status, why=_failure_reason(op, status)))
        self.tally.uptime.spend(weight)
        self._uptime_burn.put(at, weight)

    def _row(self, op: Operation) -> OperationCounts:
        try:
            return self._rows[op.at // SECOND_US]
        except IndexError:  # a move may send one at the very end
            return self._rows[-1]


def _failure_reason(op: Operation, status: ResponseStatus) -> str:
    """Return the error that the client received; empty for a late answer."""
    return "" if status is ResponseStatus.LATE else op.why
