"""Registers with conditional puts, as in the key/value labs of MIT 6.5840 (`models1/kv.go`).

A put names the version that it expects. It applies exactly if the key has that version, and then increments it. This
departs from the labs' model in two ways: the version that a get returns is checked too, and a put that ended with
`ErrMaybe` may apply at any later time.

Complexity: that of `checkers/search/order_search.py`, per key.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind, ResponseAnomalyKind, make_anomaly
from capgame.checkers.budget import CheckBudget
from capgame.checkers.events import NEVER, group_by_key
from capgame.checkers.history.details import VersionedRequest, VersionOutcome
from capgame.checkers.history.operation import FAIL, INFO, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.messages.phrases import format_value, from_node, session_name
from capgame.checkers.search import linearizability
from capgame.checkers.search.calls import SearchCall, calls_known_at
from capgame.checkers.search.order_search import ILLEGAL, OrderSearch
from capgame.checkers.search.reachable import reachable_states
from capgame.checkers.verdict import CheckResult
from capgame.i18n import join_names, tr
from capgame.values.sequential import State

REFUSALS = {VersionOutcome.WRONG_VERSION: "ErrVersion", VersionOutcome.NO_KEY: "ErrNoKey"}
MISSING_KEY_STATE = (None, 0)  # value and version
MAX_STATES_LISTED = 4  # that a message lists
CONDITIONAL_PUT = "conditional-put"  # unlike a `write`, it can be the operation that is wrong


def check_versioned_register(recorded: RecordedHistory, budget: CheckBudget) -> CheckResult:
    operations = [_as_conditional_operation(op, recorded.details[op.id]) for op in recorded.operations]
    result = linearizability.check_linearizable(
        group_by_key(operations), None, linearizability.SearchableObject(_start_search, _make_anomaly), budget
    )
    return replace(result, explained=bool(result.anomalies))


def _as_conditional_operation(op: Operation, request: VersionedRequest) -> Operation:
    if not request.is_put:
        return replace(op, value=request)
    refusal = REFUSALS.get(request.outcome, "") if op.completion is FAIL else ""
    if op.completion is INFO:
        request = replace(request, outcome=VersionOutcome.UNKNOWN)
    return replace(op, f=CONDITIONAL_PUT, value=request, no=refusal)


def _start_search(calls: Sequence[SearchCall], _initial: None) -> OrderSearch:
    return OrderSearch(calls, _step, [(MISSING_KEY_STATE, frozenset())])


def _step(call: SearchCall, state: State) -> State:
    request: VersionedRequest = call.argument
    value, version = state
    matches = request.version == version
    if not request.is_put:
        if request.outcome is VersionOutcome.NO_KEY:
            return state if version == 0 else ILLEGAL
        same = value == request.value if version else not request.value
        return state if same and (matches or not request.version) else ILLEGAL
    if call.returned == NEVER or request.outcome is VersionOutcome.OK:
        return (request.value, version + 1) if matches else ILLEGAL
    if request.outcome is VersionOutcome.NO_KEY:
        return state if version == 0 and not matches else ILLEGAL
    return ILLEGAL if matches else state


def _make_anomaly(op: Operation, history: Sequence[Operation], _initial: Any) -> Anomaly:
    request: VersionedRequest = op.value
    named = {
        "who": session_name(op),
        "key": format_value(op.key),
        "value": format_value(request.value),
        "when": from_node(op),
    }
    if request.is_put:
        sentence = tr("verdict.version-put", version=request.version, answer=op.no or "OK", **named)
    else:
        sentence = tr("verdict.version-get", version=request.version, **named)
    calls = list(calls_known_at((other for other in history if other.id != op.id), None, op.returned or 0))
    states = sorted(reachable_states(op, calls, _step, [MISSING_KEY_STATE]), key=lambda state: state[1])
    if 0 < len(states) <= MAX_STATES_LISTED:
        sentence = tr(
            "verdict.version-expected", sentence=sentence, states=join_names(list(map(_describe_state, states)), "or")
        )
    wrong_version = bool(request.version) and any(value == request.value for value, _ in states)
    return make_anomaly(
        ResponseAnomalyKind.WRONG_RESPONSE if request.is_put or wrong_version else AnomalyKind.STALE_READ, sentence, op
    )


def _describe_state(state: State) -> str:
    value, version = state
    if not version:
        return tr("verdict.version-missing")
    return tr("verdict.version-state", version=version, value=format_value(value))
