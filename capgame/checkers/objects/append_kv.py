"""Linearizable strings, as in Porcupine's key-value model: `append` extends a key, `put` replaces it, `get` reads it.

Definition: each operation takes effect at one instant between its invocation and its return (M. Herlihy and J. Wing,
ACM TOPLAS 12(3), 1990). The search is that of G. Lowe, Testing for linearizability, Concurrency and Computation 29(4),
2017. It is linear if a string can be split into appended pieces in only one way.

Without puts a string only grows, so every get must return a prefix of the longest one returned. The state is then just
the length of that prefix, and all strings that were never seen share the state `UNSEEN_TEXT`. An append that leads
there is illegal if a get is still to be invoked, and useless if its outcome is unknown. Keys with a put use whole
strings as states, but a string that no get begins with is `UNSEEN_TEXT` there too. Otherwise each order of some
concurrent appends would be searched, although a put erases them all.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Sequence
from typing import Any, Final

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.budget import CheckBudget
from capgame.checkers.events import NEVER, group_by_key
from capgame.checkers.messages.phrases import (
    NodeContext,
    by_node,
    format_key,
    from_node,
    no_context,
    session_name,
    with_node_context,
)
from capgame.checkers.messages.timed_text import tr
from capgame.checkers.search import linearizability as linearizable
from capgame.checkers.search.calls import SearchCall
from capgame.checkers.search.order_search import ILLEGAL, OrderSearch, StepFunction
from capgame.checkers.specs.coverage import operations_named
from capgame.checkers.specs.model import InitialValueSpec, Model
from capgame.checkers.specs.object_types import ObjectType, ValueSpec
from capgame.checkers.verdict import CheckResult
from capgame.errors import shorten
from capgame.history.operation import Completion, Operation
from capgame.history.recorded import RecordedHistory
from capgame.i18n import tr_lazy
from capgame.values.sequential import State

APPEND = "append"
GET = "get"
PUT = "put"
UNSEEN_TEXT: Final = -1


def check_append_kv(recorded: RecordedHistory, budget: CheckBudget, context: NodeContext = no_context) -> CheckResult:
    def describe_anomaly(op: Operation, history: Sequence[Operation], _initial: Any) -> Anomaly:
        return _make_anomaly(op, history, context)

    keys = group_by_key(recorded.operations)
    return linearizable.check_linearizable(
        keys, initial_text(recorded.initial), linearizable.SearchableObject(_start_search, describe_anomaly), budget
    )


def initial_text(initial: Any) -> str:
    """Return the starting string for a history's initial value: "" unless that is a string."""
    return initial if isinstance(initial, str) else ""


def _start_search(calls: Sequence[SearchCall], initial: str) -> OrderSearch:
    gets = [call for call in calls if call.f == GET]
    if any(call.f == PUT for call in calls):
        return OrderSearch(calls, _text_step(gets), [(initial, frozenset())])
    longest = max((call.argument for call in gets), key=len, default=initial)
    last_get_call = max((call.called for call in gets), default=-1)
    state = len(initial) if longest.startswith(initial) else UNSEEN_TEXT
    return OrderSearch(calls, _prefix_length_step(longest, last_get_call), [(state, frozenset())])


def _prefix_length_step(longest: str, last_get_call: int) -> StepFunction:
    def step(call: SearchCall, state: State) -> State:
        text = call.argument
        if call.f == GET:
            return state if len(text) == state and longest.startswith(text) else ILLEGAL
        if state != UNSEEN_TEXT and longest.startswith(text, state):
            return state + len(text)
        return UNSEEN_TEXT if call.returned >= last_get_call and call.returned != NEVER else ILLEGAL

    return step


def _text_step(gets: Sequence[SearchCall]) -> StepFunction:
    seen = sorted(call.argument for call in gets)

    def step(call: SearchCall, state: State) -> State:
        if call.f == GET:
            return state if state == call.argument else ILLEGAL
        if call.f == APPEND and state == UNSEEN_TEXT:
            return state
        text = state + call.argument if call.f == APPEND else call.argument
        index = bisect_left(seen, text)
        return text if index < len(seen) and seen[index].startswith(text) else UNSEEN_TEXT

    return step


def _make_anomaly(op: Operation, history: Sequence[Operation], context: NodeContext) -> Anomaly:
    """Build the anomaly for an impossible operation, usually a get with missing or unwritten text."""
    assert op.ended is not None
    kind, evidence, reason = _diagnose(
        op, [other for other in history if other is not op and other.called < (op.returned or 0)]
    )
    action = tr("checkers.text-update", who=session_name(op), f=op.f, key=format_key(op.key, tr("checkers.the-text")))
    if op.f == GET:
        action = tr(
            "checkers.text-got", who=session_name(op), value=_quote(op.value), key=f"{op.key}=" if op.key else ""
        )
    message = with_node_context(tr("checkers.did-although", did=action, when=from_node(op), reason=reason), op, context)
    nodes = dict.fromkeys(other.node for other in (op, *evidence) if other.node)
    return Anomaly(
        kind,
        op.ended,
        op.key,
        (op.id, *(other.id for other in evidence)),
        tuple(nodes),
        message.sentence,
        because=message.because,
    )


def _diagnose(op: Operation, before: list[Operation]) -> tuple[AnomalyKind, list[Operation], str]:
    if op.f != GET:
        return AnomalyKind.PHANTOM_READ, [], tr("checkers.text-read-refused")
    completed = [other for other in before if other.completion is Completion.OK and other.returned is not None]
    completed = [other for other in completed if other.returned is not None and other.returned < op.called]
    puts = [other for other in before if other.f == PUT]
    missed = [other for other in completed if other.f == APPEND and other.value not in op.value]
    if missed and not puts:
        other = missed[-1]
        return (
            AnomalyKind.STALE_READ,
            [other],
            tr("checkers.text-appended", value=_quote(other.value), when=by_node(other)),
        )
    if op.value and not any(op.value.endswith(other.value) for other in before if other.f != GET and other.value):
        return AnomalyKind.PHANTOM_READ, [], tr("checkers.text-unwritten")
    contradicting_gets = [
        other
        for other in completed
        if other.f == GET and other.value is not None and not op.value.startswith(other.value)
    ]
    if contradicting_gets and not puts:
        other = contradicting_gets[-1]
        return (
            AnomalyKind.NEW_OLD_INVERSION,
            [other],
            tr("checkers.text-had-got", who=session_name(other), value=_quote(other.value), when=from_node(other)),
        )
    return AnomalyKind.NEW_OLD_INVERSION, [], tr("judge.no-order")


def _quote(text: str) -> str:
    return f'"{shorten(text, 40)}"'


STRING = ValueSpec(tr_lazy("loader.a-text"), lambda value: type(value) is str)
APPEND_KV_TYPE = ObjectType("texts", {"get": STRING, "append": STRING, "put": STRING})
APPEND_KV_MODEL = Model(
    id="append-kv",
    title=tr_lazy("models.texts"),
    definition=tr_lazy("models.texts-definition"),
    paper="Herlihy and Wing, Linearizability, ACM TOPLAS 12(3), 1990; Lowe, Testing for linearizability, 2017",
    complexity="NP-complete; linear where a text can be cut into appended pieces in one way",
    judge=check_append_kv,
    things=(APPEND_KV_TYPE,),
    telling=operations_named("get"),
    begins=InitialValueSpec.TEXT,
)
