"""The harms of an overbooked event that is put right afterwards: a refunded ticket, and a ticket without a seat.

Neither is a consistency anomaly, so no checker reports them. A level that prices `no-seat` lets the player compensate:
selling beyond the seats is then not charged, unless the level also prices or forbids that.
"""

from __future__ import annotations

from collections.abc import Container, Iterator

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.events import took_effect
from capgame.checkers.final_state import FinalState
from capgame.checkers.messages import phrases, timed_text
from capgame.history.operation import Operation
from capgame.values.sequential import CANCEL, RESERVE


def allows_overbooking(prices: Container[str], contracts: Container[str]) -> bool:
    return AnomalyKind.NO_SEAT in prices and AnomalyKind.OVERSOLD not in prices and "no-oversell" not in contracts


def refund_anomaly(cancel: Operation) -> Anomaly:
    message = timed_text.tr("judge.refunded", ticket=cancel.value, key=cancel.key, when=phrases.at_completion(cancel))
    return make_anomaly(AnomalyKind.REFUND, message, cancel)


def unseated_sales(state: FinalState, seats: int) -> dict[str, list[Operation]]:
    """Return each event's sales beyond its seats. There is only one hall, so a sale on any replica counts.

    Seats have no identity, so the newest acknowledged sales are named.
    """
    unseated = {}
    for key, replicas in state.finals.items():
        lists = [set(tickets) for tickets in replicas.values()]
        tickets = set().union(*lists)
        if len(tickets) <= seats:
            continue
        on_key = [op for op in reversed(state.operations) if op.key == key]
        cancelled = {op.value for op in on_key if op.f == CANCEL and took_effect(op)}
        sold = {op.value for op in on_key if op.f == RESERVE and took_effect(op)}
        tickets = set.intersection(*lists) | (tickets & sold - cancelled)
        sales = [op for op in on_key if op.f == RESERVE and op.value in tickets]
        unseated[key] = sorted(sales, key=lambda op: not took_effect(op))[: max(0, len(tickets) - seats)]
    return unseated


def unseated_anomalies(ending: FinalState, seats: int) -> Iterator[Anomaly]:
    for sales in unseated_sales(ending, seats).values():
        for sale in sales:
            update = phrases.describe_update(sale)
            message = timed_text.tr("judge.unseated", update=update, tickets=seats + len(sales), seats=seats)
            yield make_anomaly(AnomalyKind.NO_SEAT, message, sale, at=ending.at)
