"""The cart workload: add an element, remove one, or view the cart. Its anomalies are lost adds and resurrected items.

Every added element is unique within the run. A removal names an element that its session has added or viewed, and that
nobody has tried to remove yet, because a replica can only be held to what it has shown. If there is no such element, it
names 0, which is never added.
"""

from __future__ import annotations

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
from capgame.values.sequential import CART_ADD, REMOVE, VIEW, Cart

# Screens name an element by its number, so the names repeat.
CART_ITEMS = ("tea", "jam", "milk", "eggs", "rice", "soap", "figs", "oil", "salt", "nuts", "peas", "ham", "corn")


class CartWorkload(Workload):
    """Shopping carts, each a set."""

    id = "cart"
    title = tr_lazy("workloads.cart")
    wrong = tr_lazy("workloads.cart-wrong")
    operations = {
        CART_ADD: tr_lazy("workloads.cart-add"),
        REMOVE: tr_lazy("workloads.cart-remove"),
        VIEW: tr_lazy("workloads.cart-view"),
    }
    arguments = {CART_ADD: ArgumentKind.UNIQUE, REMOVE: ArgumentKind.EXISTING}
    nouns = {REMOVE: ("removal", "removals")}
    parameters = (WorkloadParameter("carts", "count", tr_lazy("workloads.carts")),)
    final = VIEW
    models = OBJECT_MODELS
    needs_order_search = True
    anomalies = frozenset((AnomalyKind.LOST_ADD, AnomalyKind.DOUBLE_ADD, AnomalyKind.RESURRECTED_ITEM))
    weaker_anomalies = SESSION_ANOMALIES
    words = WorkloadVocabulary(
        "cart",
        "workloads.cart-past",
        {VIEW: "workloads.cart-old"},
        {
            AnomalyKind.LOST_ADD: "workloads.lost-add",
            AnomalyKind.RESURRECTED_ITEM: "workloads.resurrected-item",
            AnomalyKind.STALE_READ: "workloads.stale-read",
        },
        keys="carts",
        held="workloads.cart-held",
        subject="cart",
        siblings="cards.siblings-cart",
    )
    sequential = Cart()

    def __init__(self, demand: WorkloadConfig) -> None:
        super().__init__(demand)
        self._seen: dict[tuple[int, str], tuple[int, ...]] = {}  # (process, cart) -> elements seen, oldest first
        self._removed: set[int] = set()  # elements whose removal was requested

    def question(self, arrival: Arrival, group: str, process: int) -> tuple[str, Any]:
        key = self.pick(arrival.draw, group)
        if arrival.f == VIEW:
            return key, None
        if arrival.f == REMOVE:
            return key, self._choose_removal(process, key)
        return key, self.next_number()

    def completed(self, op: Operation) -> None:
        if op.completion is OK and op.f in (CART_ADD, VIEW) and op.value is not None:
            session_cart = op.process, op.key
            self._seen[session_cart] = op.value if op.f == VIEW else (*self._seen.get(session_cart, ()), op.value)

    def _choose_removal(self, process: int, key: str) -> int:
        candidates = (element for element in self._seen.get((process, key), ()) if element not in self._removed)
        chosen = next(candidates, 0)
        self._removed.add(chosen)
        return chosen

    def online_checker(self, model: str, context: NodeContext = no_context) -> OnlineChecker:
        from capgame.checkers.sets import linearizable as sets

        return checker_for_model(model, sets.SetChecker(context), SetSessionChecker(CART_ADD, REMOVE), context)

    def finish(self, ending: FinalState) -> list[Anomaly]:
        from capgame.checkers.sets import final_state

        return final_state.set_final_anomalies(ending)
