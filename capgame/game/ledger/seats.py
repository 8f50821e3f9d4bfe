"""The harms of an overbooked event that is put right afterwards: a refunded ticket, and a ticket without a seat.

Neither is a consistency anomaly, so no checker reports them. A level that prices `no-seat` lets the player compensate:
selling beyond the seats is then not charged, unless the level also prices or forbids that.
"""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator, Mapping, Sequence, Set
from typing import NamedTuple

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.events import took_effect
from capgame.checkers.final_state import FinalValues
from capgame.checkers.history.operation import Operation
from capgame.checkers.messages import phrases, timed_text
from capgame.sim.workloads.copies.reader import Limit, UpdatesByKey
from capgame.values.sequential import State


class Booking(NamedTuple):
    """One event's tickets. There is only one hall, so a sale on any replica counts."""

    seats: int
    tickets: Set[int]
    free: Mapping[str, int]  # the seats left according to each replica; negative if it knows of too many tickets
    unseated: Sequence[Operation]  # seats have no identity, so these are the newest acknowledged sales

    @property
    def sold(self) -> int:
        return len(self.tickets)


def allows_overbooking(prices: Container[str], contracts: Container[str]) -> bool:
    return AnomalyKind.NO_SEAT in prices and AnomalyKind.OVERSOLD not in prices and "no-oversell" not in contracts


def refund_anomaly(cancel: Operation) -> Anomaly:
    message = timed_text.tr("judge.refunded", ticket=cancel.value, key=cancel.key, when=phrases.at_completion(cancel))
    return make_anomaly(AnomalyKind.REFUND, message, cancel)


def find_bookings(limit: Limit | None, updates: UpdatesByKey, values: FinalValues) -> dict[str, Booking]:
    """Return a booking for each key that some replica shows; none if keys have no limit."""
    if limit is None:
        return {}
    return {key: _booking(limit, updates.get(key, ()), lists) for key, lists in values.items() if lists}


def unseated_anomalies(bookings: Iterable[Booking], at: int) -> Iterator[Anomaly]:
    for booking in bookings:
        for sale in booking.unseated:
            update = phrases.describe_update(sale)
            message = timed_text.tr("judge.unseated", update=update, tickets=booking.sold, seats=booking.seats)
            yield make_anomaly(AnomalyKind.NO_SEAT, message, sale, at=at)


def _booking(limit: Limit, updates: Sequence[Operation], lists: Mapping[str, State]) -> Booking:
    """A ticket that only some replicas have counts if its sale was acknowledged, and no cancellation was."""
    copies = [set(tickets) for tickets in lists.values()]
    tickets = set.intersection(*copies)
    if partial := set.union(*copies) - tickets:
        done = [op for op in updates if op.value in partial and took_effect(op)]
        tickets |= {op.value for op in done if op.f == limit.takes} - {op.value for op in done if op.f == limit.frees}
    unseated = []
    if len(tickets) > limit.size:
        sales = [op for op in reversed(updates) if op.f == limit.takes and op.value in tickets]
        unseated = sorted(sales, key=lambda op: not took_effect(op))[: len(tickets) - limit.size]
    return Booking(limit.size, tickets, {node: limit.size - len(held) for node, held in lists.items()}, unseated)
