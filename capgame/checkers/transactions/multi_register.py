"""Knossos' `multi-register`: transactions over several registers, linearizable as a whole.

A transaction's steps take effect in order at one instant. A read of nil matches any value. All keys are searched
together (`search/order_search.py`).
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.budget import CheckBudget
from capgame.checkers.events import NEVER
from capgame.checkers.history.operation import Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.messages.phrases import from_node, session_name
from capgame.checkers.messages.timed_text import tr
from capgame.checkers.registers.diagnosis import no_order_anomaly
from capgame.checkers.search import linearizability
from capgame.checkers.search.calls import SearchCall
from capgame.checkers.search.order_search import ILLEGAL, OrderSearch
from capgame.checkers.specs.coverage import operations_matching
from capgame.checkers.specs.guesses import register_doubt
from capgame.checkers.specs.model import Model
from capgame.checkers.transactions.micro_operations import READ_NAMES, REGISTER_TRANSACTIONS_TYPE, format_transaction
from capgame.checkers.verdict import CheckResult
from capgame.i18n import tr_lazy
from capgame.values.sequential import State

READING_TRANSACTIONS = operations_matching(
    tr_lazy("checkers.reading-transaction"), lambda op: any(name in READ_NAMES for name, _, _ in op.value)
)


def check_multi_register(recorded: RecordedHistory, budget: CheckBudget) -> CheckResult:
    initial = recorded.initial

    def step(call: SearchCall, state: State) -> State:
        values = dict(state)
        for name, key, value in call.argument:
            if name not in READ_NAMES:
                values[key] = value
            elif value is not None and call.returned != NEVER and values.get(key, initial) != value:
                return ILLEGAL
        return frozenset(values.items())

    def start_search(calls: Sequence[SearchCall], _initial: Any) -> OrderSearch:
        for call in calls:
            call.pure = all(name in READ_NAMES for name, _, _ in call.argument)
        return OrderSearch(calls, step, [(frozenset(), frozenset())])

    return linearizability.check_linearizable(
        {"": recorded.operations}, None, linearizability.SearchableObject(start_search, _unordered_anomaly), budget
    )


def _unordered_anomaly(op: Operation, _history: Sequence[Operation], _initial: Any) -> Anomaly:
    message = tr(
        "checkers.transaction-answered", who=session_name(op), shown=format_transaction(op), when=from_node(op)
    )
    return no_order_anomaly(AnomalyKind.STALE_READ, message, op)


MULTI_REGISTER_MODEL = Model(
    id="multi-register",
    title=tr_lazy("models.multi-register"),
    definition=tr_lazy("models.multi-register-definition"),
    paper="Kingsbury, Knossos' multi-register; Herlihy and Wing, Linearizability, ACM TOPLAS 12(3), 1990",
    complexity="NP-complete; linear where the search need not guess",
    judge=check_multi_register,
    doubt=register_doubt,
    things=(REGISTER_TRANSACTIONS_TYPE,),
    explains=True,
    telling=READING_TRANSACTIONS,
)
