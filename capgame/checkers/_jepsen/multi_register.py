"""Several registers that are read and written together, as Knossos' `multi-register`: the whole is linearizable.

A transaction takes effect at one instant, one step after the other; a read of nil is always right. Every register
begins as the source has it. Complexity: that of the search (`search.py`), on all keys together.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from capgame.checkers import _linearizable as linearizable
from capgame.checkers._impossible import without_order
from capgame.checkers.model import (
    Model,
)
from capgame.checkers.search import ILLEGAL, NEVER, Call, Search
from capgame.checkers.sentence import from_node, who
from capgame.checkers.stats import telling
from capgame.checkers.transactions._micro_ops import READS, REGISTERS, shown
from capgame.checkers.verdict import Anomaly, Budget, Kind, Result
from capgame.history.operation import Operation, Recorded
from capgame.values.sequential import State
from capgame.words import later, say

TELLS = telling(later("checkers.reading-transaction"), lambda op: any(name in READS for name, _, _ in op.value))


def check(recorded: Recorded, budget: Budget) -> Result:
    initial = recorded.initial

    def step(call: Call, state: State) -> State:
        values = dict(state)
        for name, key, value in call.argument:
            if name not in READS:
                values[key] = value
            elif value is not None and call.returned != NEVER and values.get(key, initial) != value:
                return ILLEGAL
        return frozenset(values.items())

    def begin(calls: Sequence[Call], _initial: Any) -> Search:
        for call in calls:
            call.pure = all(name in READS for name, _, _ in call.argument)
        return Search(calls, step, [(frozenset(), frozenset())])

    return linearizable.judge({"": recorded.operations}, None, linearizable.Searched(begin, _charged), budget)


def _charged(op: Operation, _story: Sequence[Operation], _initial: Any) -> Anomaly:
    said = say("checkers.transaction-answered", who=who(op), shown=shown(op), when=from_node(op))
    return without_order(Kind.STALE_READ, said, op)


# ── as `capgame check` offers it

MODEL = Model(
    id="multi-register",
    title=later("models.multi-register"),
    definition=later("models.multi-register-definition"),
    paper="Kingsbury, Knossos' multi-register; Herlihy and Wing, Linearizability, ACM TOPLAS 12(3), 1990",
    complexity="NP-complete; linear where the search need not guess",
    judge=check,
    things=(REGISTERS,),
    explains=True,
    telling=TELLS,
)
