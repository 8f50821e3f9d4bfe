"""Set elements that are added more than once, in a recorded history.

`flags.py` supports one add per element. If an element is never removed, its adds merge into one, from the first
invocation to the first acknowledgement. Otherwise the element is checked by search, as a register that holds 0 or 1.

Complexity: O(n) for the former, and that of the search for the latter.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.budget import CheckBudget
from capgame.checkers.events import had_no_effect, took_effect
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.messages import phrases
from capgame.checkers.messages.phrases import by_node, format_key, format_value, from_node, session_name
from capgame.checkers.messages.timed_text import tr
from capgame.checkers.registers import search_spec
from capgame.checkers.search import linearizability
from capgame.checkers.sets.messages import describe_membership, describe_sighting
from capgame.checkers.verdict import CheckResult, Verdict
from capgame.values.sequential import CART_ADD, READ, REMOVE, WRITE

KeyAndElement = tuple[str, Any]


def check_with_repeated_adds(
    recorded: RecordedHistory, budget: CheckBudget, judge: Callable[[RecordedHistory], CheckResult]
) -> CheckResult:
    """Check a history with `judge`, a check that supports only one add per element."""
    adds: dict[KeyAndElement, list[Operation]] = {}
    for op in recorded.operations:
        if op.f == CART_ADD:
            adds.setdefault((op.key, op.value), []).append(op)
    repeated = {key_element: group for key_element, group in adds.items() if len(group) > 1}
    if not repeated:
        return judge(recorded)
    removed = {(op.key, op.value) for op in recorded.operations if op.f == REMOVE}
    to_search = [key_element for key_element in repeated if key_element in removed]
    merged = {
        add.id: add
        for add in (_merge_adds(group) for key_element, group in repeated.items() if key_element not in removed)
    }
    result = judge(
        replace(recorded, operations=_simplify_history(recorded.operations, repeated, merged, set(to_search)))
    )
    for (key, element), register_history in _elements_as_registers(recorded.operations, to_search) if to_search else ():
        spec = linearizability.SearchableObject(search_spec.start_register_search, partial(_element_anomaly, element))
        result = _merge_results(result, linearizability.check_linearizable({key: register_history}, 0, spec, budget))
    return result


def _merge_adds(adds: Sequence[Operation]) -> Operation:
    """Merge the adds that may have happened into one, from the first invocation to the first acknowledgement."""
    adds = [op for op in adds if not had_no_effect(op)] or adds[:1]
    done = min(filter(took_effect, adds), key=lambda op: op.returned or 0, default=None)
    if done is None:
        return adds[0] if had_no_effect(adds[0]) else replace(adds[0], completion=Completion.INFO)
    return replace(adds[0], completion=Completion.OK, returned=done.returned, ended=done.ended, node=done.node)


def _simplify_history(
    operations: Sequence[Operation],
    repeated: dict[KeyAndElement, list[Operation]],
    merged: dict[int, Operation],
    to_search: set[KeyAndElement],
) -> list[Operation]:
    """Return the history without the elements in `to_search`, and with one add for each other element."""
    simplified = []
    for op in operations:
        key_element = op.key, op.value
        if op.f in (CART_ADD, REMOVE):
            if key_element not in repeated:
                simplified.append(op)
            elif op.id in merged:
                simplified.append(merged[op.id])
        elif to_search and isinstance(op.value, tuple):
            simplified.append(
                replace(op, value=tuple(element for element in op.value if (op.key, element) not in to_search))
            )
        else:
            simplified.append(op)
    return simplified


def _elements_as_registers(
    operations: Sequence[Operation], to_search: Sequence[KeyAndElement]
) -> Iterator[tuple[KeyAndElement, list[Operation]]]:
    """Yield each element's history as that of a register which holds 1 while the element is present."""
    updates: dict[KeyAndElement, list[Operation]] = {key_element: [] for key_element in to_search}
    views: dict[str, list[tuple[Operation, frozenset[Any]]]] = {}
    for op in operations:
        if op.f in (CART_ADD, REMOVE):
            if (op.key, op.value) in updates and not op.no:
                updates[op.key, op.value].append(replace(op, f=WRITE, value=int(op.f == CART_ADD)))
        elif took_effect(op) and isinstance(op.value, tuple):
            views.setdefault(op.key, []).append((op, frozenset(op.value)))
    for (key, element), element_operations in updates.items():
        element_operations += [replace(op, f=READ, value=int(element in shown)) for op, shown in views.get(key, ())]
        yield (key, element), sorted(element_operations, key=lambda op: op.called)


def _element_anomaly(element: Any, op: Operation, history: Sequence[Operation], initial: Any) -> Anomaly:
    anomaly = search_spec.SEARCHABLE_REGISTER.make_anomaly(op, history, initial)
    evidence = [other for other in history if other.id in anomaly.operations[1:]]
    kind = AnomalyKind.PHANTOM_READ if anomaly.kind is AnomalyKind.PHANTOM_READ else AnomalyKind.STALE_READ
    viewed = tr("judge.viewed", who=session_name(op), key=format_key(op.key, tr("judge.the-set")), when=from_node(op))
    return make_anomaly(
        kind,
        phrases.although(
            describe_membership(viewed, format_value(element), there=bool(op.value)),
            _describe_register_evidence(anomaly, evidence),
        ),
        op,
        *evidence,
    )


def _describe_register_evidence(anomaly: Anomaly, evidence: Sequence[Operation]) -> str:
    """Reword the evidence of a register anomaly in terms of the element."""
    if not evidence:
        return tr("judge.never-added") if anomaly.kind is AnomalyKind.PHANTOM_READ else tr("judge.no-order-of-element")
    other = evidence[0]
    if other.f == READ:
        return describe_sighting(other, there=bool(other.value))
    noun = tr("judge.noun.add" if other.value else "judge.noun.remove")
    return tr(
        "judge.its-was-refused" if had_no_effect(other) else "judge.its-was-acknowledged",
        noun=noun,
        when=by_node(other),
    )


def _merge_results(first: CheckResult, second: CheckResult) -> CheckResult:
    anomalies = tuple(sorted((*first.anomalies, *second.anomalies), key=lambda anomaly: anomaly.at))
    verdicts = {first.verdict, second.verdict}
    worst = next(verdict for verdict in (Verdict.INVALID, Verdict.UNKNOWN, Verdict.VALID) if verdict in verdicts)
    return replace(first, verdict=worst, anomalies=anomalies, why=first.why or second.why)
