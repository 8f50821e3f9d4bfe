"""Locks without leases, checked by search. A holder keeps the lock until it is released.

    model                    an acquire needs                                 a release needs
    mutex (Knossos)          no holder                                        any holder
    reentrant-mutex          no other holder                                  the client to be the holder
    fenced-mutex             no holder, and a token above all earlier ones    the client to be the holder
    reentrant-fenced-mutex   no other holder, and such a token or its own     the client to be the holder

The last three come from Jepsen's tests of Hazelcast. A client is its process, or the `:client` in a value. A token is a
numeric value, or the `:fence` in a value; 0 or less is Hazelcast's way of saying that there is none. The `times`
parameter limits reentries. A negative response ("held") is legal exactly where the operation is not.

The search knows nothing about clients, so each operation's argument is rewritten to name its client.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial
from typing import Any, NamedTuple

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.budget import CheckBudget
from capgame.checkers.events import group_by_key, took_effect
from capgame.checkers.history.operation import Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.messages.operations import describe_operation
from capgame.checkers.messages.phrases import by_node, format_key, from_node, session_name
from capgame.checkers.messages.timed_text import tr
from capgame.checkers.registers.diagnosis import no_order_anomaly
from capgame.checkers.search import linearizability
from capgame.checkers.search.calls import SearchCall
from capgame.checkers.search.order_search import ILLEGAL, OrderSearch, StepFunction
from capgame.checkers.specs.coverage import operations_named
from capgame.checkers.specs.model import InitialValueSpec, Model
from capgame.checkers.specs.object_types import ANY_TYPE, WHOLE_NUMBER, ObjectType
from capgame.checkers.verdict import CheckFunction, CheckResult
from capgame.i18n import tr_lazy
from capgame.values.sequential import State

MUTEX_ACQUIRE, MUTEX_RELEASE = "acquire", "release"
NO_TOKEN = 0
UNLIMITED_REENTRIES = 1 << 62


class MutexState(NamedTuple):
    """A lock's holder, its number of entries and its token, and the highest token issued."""

    client: Any = None
    times: int = 0
    token: int = NO_TOKEN
    highest: int = NO_TOKEN


def check_mutex(recorded: RecordedHistory, budget: CheckBudget) -> CheckResult:
    def step(call: SearchCall, locked: State) -> State:
        return ILLEGAL if locked is (call.f == MUTEX_ACQUIRE) else call.f == MUTEX_ACQUIRE

    return _check_by_search(recorded, budget, step, False, lambda op: op.value)


def _check_owned_mutex(recorded: RecordedHistory, budget: CheckBudget, *, reentrant: bool, fenced: bool) -> CheckResult:
    times = recorded.parameters.get("times") or UNLIMITED_REENTRIES if reentrant else 1
    names = {op.process: _map_field(op.value, "client") for op in recorded.operations if _map_field(op.value, "client")}

    def argument(op: Operation) -> tuple[Any, int]:
        return names.get(op.process, op.process), _fencing_token(op.value) if fenced and took_effect(op) else NO_TOKEN

    return _check_by_search(recorded, budget, _owned_mutex_step(times), MutexState(), argument)


check_reentrant_mutex: CheckFunction = partial(_check_owned_mutex, reentrant=True, fenced=False)
check_fenced_mutex: CheckFunction = partial(_check_owned_mutex, reentrant=False, fenced=True)
check_reentrant_fenced_mutex: CheckFunction = partial(_check_owned_mutex, reentrant=True, fenced=True)


def _check_by_search(
    recorded: RecordedHistory,
    budget: CheckBudget,
    step: StepFunction,
    state: State,
    argument: Callable[[Operation], Any],
) -> CheckResult:
    """Check each lock separately. `argument` converts an operation to what `step` expects."""
    by_id = {op.id: op for op in recorded.operations}

    def step_with_refusals(call: SearchCall, held: State) -> State:
        after = step(call, held)
        if not call.no:
            return after
        return held if after is ILLEGAL else ILLEGAL

    def start_search(calls: Sequence[SearchCall], _initial: Any) -> OrderSearch:
        return OrderSearch(calls, step_with_refusals, [(state, frozenset())])

    def describe_anomaly(op: Operation, history: Sequence[Operation], _initial: Any) -> Anomaly:
        if op.no:
            message = tr(
                "checkers.told-by",
                who=session_name(op),
                no=op.no,
                key=format_key(op.key, tr("judge.the-lock")),
                when=from_node(op),
            )
            return no_order_anomaly(AnomalyKind.STALE_READ, message, by_id[op.id])
        other = _certain_holder(by_id[op.id], [by_id[earlier.id] for earlier in history])
        if other is None and op.f != MUTEX_RELEASE:
            return no_order_anomaly(AnomalyKind.DOUBLE_EXECUTION, describe_operation(by_id[op.id]), by_id[op.id])
        why = tr("checkers.cannot-have-held", who=session_name(op))
        if other is not None:
            why = tr("checkers.still-held", who=session_name(other), when=by_node(other))
        evidence = () if other is None else (other,)
        return make_anomaly(
            AnomalyKind.DOUBLE_EXECUTION,
            tr("checkers.although", why=why, clause=describe_operation(by_id[op.id])),
            by_id[op.id],
            *evidence,
        )

    rewritten = [replace(op, value=argument(op)) for op in recorded.operations]
    return linearizability.check_linearizable(
        group_by_key(rewritten), None, linearizability.SearchableObject(start_search, describe_anomaly), budget
    )


def _owned_mutex_step(max_entries: int) -> StepFunction:
    def step(call: SearchCall, held: State) -> State:
        client, token = call.argument
        if call.f == MUTEX_RELEASE:
            if held.client != client:
                return ILLEGAL
            return held._replace(times=held.times - 1) if held.times > 1 else MutexState(highest=held.highest)
        if held.times and (held.client != client or held.times >= max_entries):
            return ILLEGAL
        if token == NO_TOKEN or (held.times and held.token == token):
            return held._replace(client=client, times=held.times + 1)
        if held.token != NO_TOKEN or token <= held.highest:
            return ILLEGAL
        return MutexState(client, held.times + 1, token, token)

    return step


def _fencing_token(value: Any) -> int:
    token = value if type(value) is int else _map_field(value, "fence")
    return max(token, NO_TOKEN) if type(token) is int else NO_TOKEN


def _map_field(value: Any, name: str) -> Any:
    """Return a field of a map value, or None if the value is no map or lacks the field."""
    pairs = value if isinstance(value, tuple) else ()
    return next(
        (pair[1] for pair in pairs if type(pair) is tuple and len(pair) == 2 and str(pair[0]).lstrip(":") == name), None
    )


def _certain_holder(op: Operation, history: Sequence[Operation]) -> Operation | None:
    """Return the acquire that held the lock throughout this one, or None if the lock may have been released."""
    if op.f != MUTEX_ACQUIRE:
        return None
    history = [other for other in history if other.called < (op.returned or 0)]
    acquires = [
        other
        for other in history
        if other.f == MUTEX_ACQUIRE and took_effect(other) and (other.returned or 0) < op.called
    ]
    last = max(acquires, key=lambda other: other.called, default=None)
    if last is None or any(other.f == MUTEX_RELEASE and other.called > last.called for other in history):
        return None
    return last


MUTEX_TYPE = ObjectType("mutex", {"acquire": ANY_TYPE, "release": ANY_TYPE})
REENTRANT_MUTEX_TYPE = ObjectType("mutex", MUTEX_TYPE.operations, {"times": WHOLE_NUMBER})
SEARCH_COMPLEXITY = "NP-complete; linear where the search need not guess"
MUTEX_OPERATIONS = operations_named("acquire", "release")
MUTEX_MODEL = Model(
    id="mutex",
    title=tr_lazy("models.mutex"),
    definition=tr_lazy("models.mutex-definition"),
    paper="Kingsbury, Knossos' mutex; Herlihy and Wing, Linearizability, ACM TOPLAS 12(3), 1990",
    complexity=SEARCH_COMPLEXITY,
    judge=check_mutex,
    things=(MUTEX_TYPE,),
    telling=MUTEX_OPERATIONS,
    begins=InitialValueSpec.EMPTY,
)
REENTRANT_MODEL = Model(
    id="reentrant-mutex",
    title=tr_lazy("models.reentrant"),
    definition=tr_lazy("models.reentrant-definition"),
    paper="Jepsen's tests of Hazelcast",
    complexity=SEARCH_COMPLEXITY,
    judge=check_reentrant_mutex,
    things=(REENTRANT_MUTEX_TYPE,),
    telling=MUTEX_OPERATIONS,
    workloads=("reentrant-lock",),
    begins=InitialValueSpec.EMPTY,
)
FENCED_MODEL = Model(
    id="fenced-mutex",
    title=tr_lazy("models.fenced"),
    definition=tr_lazy("models.fenced-definition"),
    paper="Jepsen's tests of Hazelcast; Kleppmann, How to do distributed locking, 2016",
    complexity=SEARCH_COMPLEXITY,
    judge=check_fenced_mutex,
    things=(MUTEX_TYPE,),
    telling=MUTEX_OPERATIONS,
    workloads=("non-reentrant-fenced-lock",),
    begins=InitialValueSpec.EMPTY,
)
REENTRANT_FENCED_MODEL = Model(
    id="reentrant-fenced-mutex",
    title=tr_lazy("models.reentrant-fenced"),
    definition=tr_lazy("models.reentrant-fenced-definition"),
    paper="Jepsen's tests of Hazelcast",
    complexity=SEARCH_COMPLEXITY,
    judge=check_reentrant_fenced_mutex,
    things=(REENTRANT_MUTEX_TYPE,),
    telling=MUTEX_OPERATIONS,
    workloads=("reentrant-fenced-lock",),
    begins=InitialValueSpec.EMPTY,
)
