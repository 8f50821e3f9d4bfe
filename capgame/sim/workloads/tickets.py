"""The tickets workload: reserve, cancel and list.

Its anomalies are a seat sold twice and an acknowledged reservation that disappears. A truthful "sold out" is a valid
answer. A cancellation names its session's oldest acknowledged reservation that nobody has tried to cancel, or else 0,
which is never reserved.
"""

from __future__ import annotations

from collections import deque
from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.final_state import FinalState
from capgame.checkers.history.operation import OK, Operation
from capgame.checkers.messages.phrases import NodeContext, no_context
from capgame.checkers.online import OnlineChecker
from capgame.checkers.weak_models import SetSessionChecker
from capgame.i18n import tr_lazy
from capgame.sim.group import Arrival
from capgame.sim.workloads.base import (
    OBJECT_MODELS,
    SESSION_ANOMALIES,
    ArgumentKind,
    Workload,
    WorkloadConfig,
    WorkloadParameter,
    WorkloadVocabulary,
    checker_for_model,
)
from capgame.values.sequential import CANCEL, LIST, RESERVE, Tickets


class TicketsWorkload(Workload):
    """A box office with a fixed number of seats per event."""

    id = "tickets"
    title = tr_lazy("workloads.tickets")
    wrong = tr_lazy("workloads.tickets-wrong")
    wrong_in_brief = tr_lazy("workloads.tickets-brief")
    operations = {
        RESERVE: tr_lazy("workloads.reserve"),
        CANCEL: tr_lazy("workloads.cancel"),
        LIST: tr_lazy("workloads.list"),
    }
    arguments = {RESERVE: ArgumentKind.UNIQUE, CANCEL: ArgumentKind.EXISTING}
    nouns = {
        RESERVE: ("reservation", "reservations"),
        CANCEL: ("cancellation", "cancellations"),
        LIST: ("listing", "listings"),
    }
    parameters = (
        WorkloadParameter("seats", "count", tr_lazy("workloads.seats")),
        WorkloadParameter("events", "count", tr_lazy("workloads.events"), "1"),
    )
    final = LIST
    key_prefix = "e"
    models = OBJECT_MODELS
    needs_order_search = True
    anomalies = frozenset(
        (AnomalyKind.OVERSOLD, AnomalyKind.LOST_SEAT, AnomalyKind.RESURRECTED_ITEM, AnomalyKind.FALSE_DECLINE)
    )
    weaker_anomalies = SESSION_ANOMALIES
    words = WorkloadVocabulary(
        "event",
        "workloads.tickets-past",
        {LIST: "workloads.tickets-old"},
        {
            AnomalyKind.OVERSOLD: "workloads.oversold",
            AnomalyKind.LOST_SEAT: "workloads.lost-seat",
            AnomalyKind.RESURRECTED_ITEM: "ledger.lost-cancel",
        },
        keys="events",
        held="workloads.tickets-held",
        free="workloads.tickets-free",
        shares=("workloads.tickets-shares", "workloads.tickets-shares-note"),
        subject="seats",
        updates={RESERVE: "ledger.sales"},
        merging="cards.merges-same-seat",
    )

    def __init__(self, demand: WorkloadConfig) -> None:
        super().__init__(demand)
        self._events: int = demand.parameters["events"]
        self.seats: int = demand.parameters["seats"]
        self.stocks = tuple(f"{self.key_prefix}{event}" for event in range(self._events))
        self.sequential = Tickets(self.seats)
        self._reservations: dict[
            tuple[int, str], deque[int]
        ] = {}  # (process, event) -> reservations that can be cancelled

    def question(self, arrival: Arrival, group: str, process: int) -> tuple[str, Any]:
        key = self.pick(arrival.draw, group)
        if arrival.f == LIST:
            return key, None
        if arrival.f == CANCEL:
            reservations = self._reservations.get((process, key))
            return key, reservations.popleft() if reservations else 0
        return key, self.next_number()

    def completed(self, op: Operation) -> None:
        if op.f == RESERVE and op.completion is OK and not op.no:
            self._reservations.setdefault((op.process, op.key), deque()).append(op.value)

    def forget(self, reservation: Operation) -> None:
        """Keep a customer from cancelling a ticket that is being refunded."""
        cancellable = self._reservations.get((reservation.process, reservation.key), deque())
        if reservation.value in cancellable:
            cancellable.remove(reservation.value)

    def online_checker(self, model: str, context: NodeContext = no_context) -> OnlineChecker:
        """Build the online checker of tickets for a consistency model."""
        from capgame.checkers.reservations import tickets

        strict = tickets.TicketsChecker(self.seats, context, stale_lists=model in ("sessions", "eventual"))
        checker = checker_for_model(model, strict, SetSessionChecker(RESERVE, CANCEL), context)
        if model == "linearizable":
            from capgame.checkers.numeric import answer_order

            checker = answer_order.for_tickets(checker, self.seats, context)
        return checker

    def finish(self, ending: FinalState) -> list[Anomaly]:
        from capgame.checkers.reservations import tickets_final_state

        return tickets_final_state.tickets_final_anomalies(ending, seats=self.seats)
