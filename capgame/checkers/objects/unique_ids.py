"""Jepsen's `unique-ids` checker: no two `generate` operations return the same id."""

from __future__ import annotations

from typing import Any

from capgame.checkers.anomaly import IsolationAnomalyKind, make_anomaly
from capgame.checkers.budget import CheckBudget
from capgame.checkers.events import took_effect
from capgame.checkers.history.operation import Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.messages.phrases import format_value, from_node, session_name
from capgame.checkers.messages.timed_text import tr
from capgame.checkers.specs.coverage import operations_named
from capgame.checkers.specs.model import InitialValueSpec, Model
from capgame.checkers.specs.object_types import ANY_TYPE, ObjectType
from capgame.checkers.verdict import CheckResult, result_from_anomalies
from capgame.i18n import tr_lazy


def check_unique_ids(recorded: RecordedHistory, _budget: CheckBudget) -> CheckResult:
    first: dict[Any, Operation] = {}
    anomalies = []
    for op in sorted(filter(took_effect, recorded.operations), key=lambda op: op.returned or 0):
        other = first.setdefault((op.key, op.value), op)
        if other is not op:
            message = tr(
                "checkers.same-id",
                who=session_name(op),
                value=format_value(op.value),
                when=from_node(op),
                other=session_name(other),
                then=from_node(other),
            )
            anomalies.append(make_anomaly(IsolationAnomalyKind.DUPLICATE_ELEMENTS, message, op, other))
    return result_from_anomalies(anomalies)


UNIQUE_IDS_TYPE = ObjectType("unique-ids", {"generate": ANY_TYPE})
UNIQUE_IDS_MODEL = Model(
    id="unique-ids",
    title=tr_lazy("models.unique-ids"),
    definition=tr_lazy("models.unique-ids-definition"),
    paper="Kingsbury, Jepsen's unique-ids checker",
    complexity="O(n)",
    judge=check_unique_ids,
    things=(UNIQUE_IDS_TYPE,),
    telling=operations_named("generate"),
    begins=InitialValueSpec.EMPTY,
)
