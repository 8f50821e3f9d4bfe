"""The set, as in a shopping cart: `add` and `remove` an element, and `view` (Jepsen: `read`) all of them.

Each element of each key is a flag that must be linearizable by itself (`flags.py`). This is Jepsen's set-full checker
(K. Kingsbury, jepsen.checker), extended to removes. An element whose add was never acknowledged may be present; Jepsen
calls it *recovered*. Flags are checked separately, so two views may see two elements arrive in opposite orders.

    an element that was never added, or whose add failed                       phantom-read
    a missing element that was acknowledged or seen before the view began      stale-read
    a present element that was removed or seen gone before the view began      stale-read
    an element that appears twice                                              double-add

An outdated view is only stale; an element counts as lost or resurrected at the end of the run (`final_state.py`).
Online, adding an element twice leaves its key undecided. In a recorded history that is checked too
(`repeated_adds.py`).

Complexity: O(view size + present elements) per view, and O(removes of the element) per update.
"""

from __future__ import annotations

from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.budget import CheckBudget, unlimited_budget
from capgame.checkers.events import had_no_effect, took_effect
from capgame.checkers.history.operation import Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.messages import phrases
from capgame.checkers.messages.phrases import NodeContext, no_context
from capgame.checkers.messages.timed_text import tr
from capgame.checkers.online import run_online_checker
from capgame.checkers.sets.flags import ElementViolation, SetFlags, ViolationKind
from capgame.checkers.sets.messages import describe_evidence, describe_membership, first_duplicate
from capgame.checkers.sets.repeated_adds import check_with_repeated_adds
from capgame.checkers.specs.coverage import operations_named
from capgame.checkers.specs.model import Model
from capgame.checkers.specs.object_types import ANY_TYPE, ELEMENTS, ObjectType
from capgame.checkers.verdict import CheckResult
from capgame.errors import Undecided
from capgame.i18n import tr_lazy
from capgame.values.sequential import CART_ADD, REMOVE, VIEW

VIEW_OPERATIONS = (VIEW, "read")
ANOMALY_KIND_BY_VIOLATION = {
    ViolationKind.PHANTOM: AnomalyKind.PHANTOM_READ,
    ViolationKind.MISSING: AnomalyKind.STALE_READ,
    ViolationKind.REAPPEARED: AnomalyKind.STALE_READ,
}


class SetChecker:
    """An online checker for sets whose elements are each added once."""

    def __init__(self, context: NodeContext = no_context, initial: Any = (), budget: CheckBudget | None = None) -> None:
        self.unjudged: dict[str, str] = {}
        self._context = context
        self._initial = initial if isinstance(initial, tuple) else ()
        self._budget = budget or unlimited_budget()
        self._flags_by_key: dict[str, SetFlags] = {}

    def invoke(self, op: Operation) -> None:
        flags = self._flags(op.key)
        if op.f == CART_ADD:
            if not flags.invoke_add(op, op.value):
                self.unjudged.setdefault(
                    op.key, tr("checkers.set-twice", value=op.value, key=op.key or tr("judge.the-set"))
                )
        elif op.f == REMOVE:
            flags.invoke_remove(op, op.value)
        elif op.f not in VIEW_OPERATIONS:
            raise Undecided(tr("checkers.set-foreign", f=op.f, cart_add=CART_ADD, remove=REMOVE, view=VIEW))

    def complete(self, op: Operation) -> Anomaly | None:
        """Return an anomaly if a view is impossible, or if an update fails that a view depended on."""
        if op.key in self.unjudged:
            return None
        flags = self._flags(op.key)
        if op.f in VIEW_OPERATIONS:
            return self._check_view(op, flags) if took_effect(op) and op.value is not None else None
        violation = self._complete_update(op, flags)
        return self._violation_anomaly(violation, op.ended) if violation else None

    def _flags(self, key: str) -> SetFlags:
        flags = self._flags_by_key.get(key)
        if flags is None:
            flags = self._flags_by_key[key] = SetFlags(self._initial)
        return flags

    def _complete_update(self, op: Operation, flags: SetFlags) -> ElementViolation | None:
        if took_effect(op):
            (flags.confirm_add if op.f == CART_ADD else flags.confirm_remove)(op, op.value)
        elif had_no_effect(op):
            return (flags.fail_add if op.f == CART_ADD else flags.fail_remove)(op, op.value)
        return None

    def _check_view(self, op: Operation, flags: SetFlags) -> Anomaly | None:
        if not isinstance(op.value, tuple):
            message = tr("judge.no-set", answer=_describe_view(op), value=op.value)
            return make_anomaly(AnomalyKind.PHANTOM_READ, phrases.with_node_context(message, op, self._context), op)
        self._budget.step(len(op.value) // 16)  # 16 elements take about as long as one search step
        shown = set(op.value)
        if len(shown) < len(op.value):
            return self._duplicate_anomaly(op)
        violation = flags.observe_view(op, shown)
        return self._violation_anomaly(violation, op.ended) if violation else None

    def _duplicate_anomaly(self, op: Operation) -> Anomaly:
        message = tr("judge.twice", answer=_describe_view(op), element=first_duplicate(op.value))
        return make_anomaly(AnomalyKind.DOUBLE_ADD, phrases.with_node_context(message, op, self._context), op)

    def _violation_anomaly(self, violation: ElementViolation, at: int | None) -> Anomaly:
        violation_kind, element, view, evidence = violation
        answer = describe_membership(
            _describe_view(view), phrases.format_unambiguous(element), there=violation_kind is not ViolationKind.MISSING
        )
        message = phrases.although(answer, describe_evidence(violation, "judge.never-added"))
        return make_anomaly(
            ANOMALY_KIND_BY_VIOLATION[violation_kind],
            phrases.with_node_context(message, view, self._context),
            view,
            *phrases.drop_none([evidence]),
            at=at,
        )


def _describe_view(op: Operation) -> str:
    return tr(
        "judge.viewed", who=phrases.session_name(op), key=op.key or tr("judge.the-set"), when=phrases.from_node(op)
    )


def check_set(recorded: RecordedHistory, budget: CheckBudget) -> CheckResult:
    return check_with_repeated_adds(
        recorded,
        budget,
        lambda simplified: run_online_checker(
            SetChecker(initial=simplified.initial, budget=budget), simplified, budget
        ),
    )


SET_TYPE = ObjectType("cart", {"read": ELEMENTS, "view": ELEMENTS, "add": ANY_TYPE, "remove": ANY_TYPE})
SET_MODEL = Model(
    id="set",
    title=tr_lazy("models.set"),
    definition=tr_lazy("models.set-definition"),
    paper="Kingsbury, Jepsen's set-full checker; Gibbons and Korach, Testing Shared Memories, SIAM J. Computing "
    "26(4), 1997",
    complexity="O(elements shown + elements there) for a view, O(1) for an update",
    judge=check_set,
    things=(SET_TYPE,),
    telling=operations_named("read", "view"),
    workloads=("cart",),
    late=("set-full", "durability"),
)
