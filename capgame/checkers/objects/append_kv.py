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
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.history.recorded import RecordedHistory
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
    """Return the kind of an impossible operation's anomaly, the operations that prove it, and the reason in words."""
    if op.f != GET:
        return AnomalyKind.PHANTOM_READ, [], tr("checkers.text-read-refused")
    only_grows = not any(other.f == PUT for other in before)
    completed = _completed_before(op, before)
    if only_grows and (append := _last_missed_append(op.value, completed)):
        reason = tr("checkers.text-appended", value=_quote(append.value), when=by_node(append))
        return AnomalyKind.STALE_READ, [append], reason
    written = tuple(other.value for other in before if other.f != GET and other.value)
    if op.value and not op.value.endswith(written):
        return AnomalyKind.PHANTOM_READ, [], tr("checkers.text-unwritten")
    if only_grows and (get := _last_contradicting_get(op.value, completed)):
        reason = tr("checkers.text-had-got", who=session_name(get), value=_quote(get.value), when=from_node(get))
        return AnomalyKind.NEW_OLD_INVERSION, [get], reason
    return AnomalyKind.NEW_OLD_INVERSION, [], tr("judge.no-order")


def _completed_before(op: Operation, others: Sequence[Operation]) -> list[Operation]:
    acknowledged = (other for other in others if other.completion is Completion.OK)
    return [other for other in acknowledged if other.returned is not None and other.returned < op.called]


def _last_missed_append(text: str, completed: Sequence[Operation]) -> Operation | None:
    """Return the last append whose piece is not in `text`, or None."""
    for op in reversed(completed):
        if op.f == APPEND and op.value not in text:
            return op
    return None


def _last_contradicting_get(text: str, completed: Sequence[Operation]) -> Operation | None:
    """Return the last get whose result is not a prefix of `text`, or None."""
    for op in reversed(completed):
        if op.f == GET and op.value is not None and not text.startswith(op.value):
            return op
    return None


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
