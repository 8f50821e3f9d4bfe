"""The cart workload: add an element, remove one, view them all. A wrong answer is a lost add or a resurrected item.

Every added element is new in the whole run. A removal names an element that its own session has seen, by adding it or
in a view, and that nobody asked to remove yet; where there is none, it names 0, which is never added. Nobody takes out
of a cart what he has not seen in it, and a replica may only be held to what it has shown.
"""

from __future__ import annotations

from typing import Any

from capgame.checkers.durability import Ending
from capgame.checkers.referee import Referee
from capgame.checkers.sentence import Context, no_context
from capgame.checkers.verdict import Anomaly, Kind
from capgame.history.operation import Completion, Operation
from capgame.sim.clients import Arrival
from capgame.values.sequential import CART_ADD, REMOVE, VIEW, Cart
from capgame.workloads.workload import Demand, Parameter, Words, Workload


class CartWorkload(Workload):
    """Shopping carts, each a set."""

    id = "cart"
    title = "Cart"
    wrong = "a lost add, a resurrected item"
    operations = {CART_ADD: "one more element", REMOVE: "one element less", VIEW: "all elements"}
    nouns = {REMOVE: ("removal", "removals")}
    parameters = (Parameter("carts", "count", "how many carts"),)
    final = VIEW
    anomalies = frozenset((Kind.LOST_ADD, Kind.DOUBLE_ADD, Kind.RESURRECTED_ITEM))
    words = Words(
        "cart",
        "SEES OLD CARTS",
        {VIEW: "A customer in {group} opened {where}, and it was as it had been before"},
        {
            Kind.LOST_ADD: (
                "thing that was put into a cart is gone",
                "things that were put into carts are gone",
            ),
            Kind.RESURRECTED_ITEM: (
                "thing that was taken out of a cart is back in it",
                "things that were taken out of carts are back in them",
            ),
            Kind.STALE_READ: (
                "cart was shown as it had been before",
                "carts were shown as they had been before",
            ),
        },
        keys="carts",
        held="{} things",
    )
    sequential = Cart()

    def __init__(self, demand: Demand) -> None:
        super().__init__(demand)
        self._added = 0
        self._seen: dict[tuple[int, str], tuple[int, ...]] = {}  # by process and cart, the oldest first
        self._unwanted: set[int] = set()  # somebody asked to remove them; only asked for membership

    def question(self, arrival: Arrival, group: str, process: int) -> tuple[str, Any]:
        key = self.pick(arrival.draw, group)
        if arrival.f == VIEW:
            return key, None
        if arrival.f == REMOVE:
            return key, self._choose(process, key)
        self._added += 1
        return key, self._added

    def completed(self, op: Operation) -> None:
        if op.completion is Completion.OK and op.f in (CART_ADD, VIEW):
            place = op.process, op.key
            self._seen[place] = op.value if op.f == VIEW else (*self._seen.get(place, ()), op.value)

    def _choose(self, process: int, key: str) -> int:
        there = (element for element in self._seen.get((process, key), ()) if element not in self._unwanted)
        chosen = next(there, 0)
        self._unwanted.add(chosen)
        return chosen

    def referee(self, model: str, context: Context = no_context) -> Referee:
        from capgame.checkers import set as sets

        return sets.SetReferee(context)

    def finish(self, ending: Ending) -> list[Anomaly]:
        from capgame.checkers import set as sets

        return sets.finish(ending)
