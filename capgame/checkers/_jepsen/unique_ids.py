"""A generator of unique ids, as Jepsen's `unique-ids` has it: no two `generate`s are answered alike."""

from __future__ import annotations

from typing import Any

from capgame.checkers.model import (
    ANYTHING,
    Begins,
    Model,
    ObjectType,
)
from capgame.checkers.referee import happened
from capgame.checkers.sentence import from_node, spelt, who
from capgame.checkers.stats import answers
from capgame.checkers.verdict import Budget, Phenomenon, Result, charge, result
from capgame.history.operation import Operation, Recorded
from capgame.words import later, say


def check(recorded: Recorded, _budget: Budget) -> Result:
    first: dict[Any, Operation] = {}
    anomalies = []
    for op in sorted(filter(happened, recorded.operations), key=lambda op: op.returned or 0):
        other = first.setdefault((op.key, op.value), op)
        if other is not op:
            said = say(
                "checkers.same-id",
                who=who(op),
                value=spelt(op.value),
                when=from_node(op),
                other=who(other),
                then=from_node(other),
            )
            anomalies.append(charge(Phenomenon.DUPLICATE_ELEMENTS, said, op, other))
    return result(anomalies)


# ── as `capgame check` offers it

IDS = ObjectType("unique-ids", {"generate": ANYTHING})
MODEL = Model(
    id="unique-ids",
    title=later("models.unique-ids"),
    definition=later("models.unique-ids-definition"),
    paper="Kingsbury, Jepsen's unique-ids checker",
    complexity="O(n)",
    judge=check,
    things=(IDS,),
    telling=answers("generate"),
    begins=Begins.EMPTY,
)
