"""The harms of an overbooked event that is put right afterwards: a refunded ticket, and a ticket without a seat.

Neither is a consistency anomaly, so no checker reports them. A level that prices `no-seat` lets the player compensate:
selling beyond the seats is then not charged, unless the level also prices or forbids that.
"""

from __future__ import annotations

from collections.abc import Callable, Container, Iterator

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.final_state import FinalState
from capgame.checkers.messages import phrases, timed_text
from capgame.history.operation import Operation
from capgame.values.sequential import RESERVE


def allows_overbooking(prices: Container[str], contracts: Container[str]) -> bool:
    return AnomalyKind.NO_SEAT in prices and AnomalyKind.OVERSOLD not in prices and "no-oversell" not in contracts


def refund_anomaly(cancel: Operation) -> Anomaly:
    message = timed_text.tr("judge.refunded", ticket=cancel.value, key=cancel.key, when=phrases.at_completion(cancel))
    return make_anomaly(AnomalyKind.REFUND, message, cancel)


def unseated_anomalies(ending: FinalState, seats: int, is_charged: Callable[[Operation], bool]) -> Iterator[Anomaly]:
    """Yield one anomaly for each ticket beyond the seats in an event's longest final list.

    Seats have no identity, so the newest reservations are blamed, those that were charged already last.
    """
    for key, replicas in ending.finals.items():
        tickets = {*max(replicas.values(), key=len, default=())}
        if len(tickets) <= seats:
            continue
        sales = (op for op in reversed(ending.operations) if (op.f, op.key) == (RESERVE, key) and op.value in tickets)
        for sale in sorted(sales, key=is_charged)[: len(tickets) - seats]:
            update = phrases.describe_update(sale)
            message = timed_text.tr("judge.unseated", update=update, tickets=len(tickets), seats=seats)
            yield make_anomaly(AnomalyKind.NO_SEAT, message, sale, at=ending.at)
