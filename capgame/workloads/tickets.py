"""The tickets workload: reserve, cancel, list. A wrong answer is a seat that is sold twice, or an acknowledged
reservation that is gone. A truthful "sold out" is an answer like any other.

A cancellation names the first reservation of its own session that was acknowledged and that nobody asked to cancel yet;
where there is none, it names 0, which is never reserved.
"""

from __future__ import annotations

from collections import deque
from typing import Any

from capgame.checkers.durability import Ending
from capgame.checkers.referee import Referee
from capgame.checkers.sentence import Context, no_context
from capgame.checkers.verdict import Anomaly, Kind
from capgame.history.operation import Completion, Operation
from capgame.sim.clients import Arrival
from capgame.values.sequential import CANCEL, LIST, RESERVE, Tickets
from capgame.workloads.workload import Demand, Parameter, Words, Workload


class TicketsWorkload(Workload):
    """A box office: events with so many seats each."""

    id = "tickets"
    title = "Tickets"
    wrong = "oversold, an acknowledged seat lost; a truthful “sold out” is an answer like any other"
    operations = {RESERVE: "a seat, if there is one", CANCEL: "give one back", LIST: "who has one"}
    nouns = {
        RESERVE: ("reservation", "reservations"),
        CANCEL: ("cancellation", "cancellations"),
        LIST: ("listing", "listings"),
    }
    parameters = (
        Parameter("seats", "count", "how many seats an event has"),
        Parameter("events", "count", "how many events", "1"),
    )
    final = LIST
    letter = "e"
    anomalies = frozenset((Kind.OVERSOLD, Kind.LOST_SEAT))
    words = Words(
        "event",
        "SEES OLD LISTS",
        {LIST: "A customer in {group} was shown an old list of {where}"},
        {
            Kind.OVERSOLD: ("customer has a ticket and no seat", "customers have a ticket and no seat"),
            Kind.LOST_SEAT: ("customer had a seat and has none now", "customers had a seat and have none now"),
        },
        keys="events",
        held="{} sold",
        free="{} left",
        shares=("SEATS", "left at each; {taken} sold"),
    )

    def __init__(self, demand: Demand) -> None:
        super().__init__(demand)
        self._events: int = demand.parameters["events"]
        self.seats: int = demand.parameters["seats"]
        self.stocks = tuple(f"{self.letter}{event}" for event in range(self._events))
        self.sequential = Tickets(self.seats)
        self._asked = 0
        self._held: dict[tuple[int, str], deque[int]] = {}  # by process and event: acknowledged, and not cancelled

    def question(self, arrival: Arrival, group: str, process: int) -> tuple[str, Any]:
        key = self.pick(arrival.draw, group)
        if arrival.f == LIST:
            return key, None
        if arrival.f == CANCEL:
            held = self._held.get((process, key))
            return key, held.popleft() if held else 0
        self._asked += 1
        return key, self._asked

    def completed(self, op: Operation) -> None:
        if op.f == RESERVE and op.completion is Completion.OK and not op.no:
            self._held.setdefault((op.process, op.key), deque()).append(op.value)

    def referee(self, model: str, context: Context = no_context) -> Referee:
        from capgame.checkers import tickets_referee

        return tickets_referee.TicketsReferee(self.seats, context)

    def finish(self, ending: Ending) -> list[Anomaly]:
        from capgame.checkers import tickets_referee

        return tickets_referee.finish(ending, seats=self.seats)
