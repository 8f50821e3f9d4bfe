"""Linearizable texts: `append` adds to a key's end, `put` replaces all of it, `get` returns it.

Definition: each operation takes effect at one instant between its call and its return, and a get returns what the
updates before it have made of the initial text.
Paper: M. Herlihy and J. Wing, Linearizability: A Correctness Condition for Concurrent Objects, ACM TOPLAS 12(3), 1990;
the search is that of G. Lowe, Testing for linearizability, Concurrency and Computation 29(4), 2017.
Complexity: that of the search, linear where a text can be cut into appended pieces in one way only.

Theory: a text that nobody replaces never shrinks, so every get returned a beginning of the longest one that was
returned, or the history is impossible. So a state is a number: how much of that longest text is there. Anything else
that a text may become nobody ever saw: that is the one state `UNSEEN`. An append that leads to it is impossible before
a get was called, and useless if nobody knows whether it happened. Keys with a put have texts for states.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final

from capgame.checkers import _linearizable as linearizable
from capgame.checkers.model import (
    Begins,
    Model,
    ObjectType,
    Takes,
)
from capgame.checkers.referee import by_key
from capgame.checkers.search import ILLEGAL, NEVER, Call, Search, Step
from capgame.checkers.sentence import Context, by_node, explained, from_node, named, no_context, who
from capgame.checkers.stats import answers
from capgame.checkers.verdict import Anomaly, Budget, Kind, Result
from capgame.errors import shorten
from capgame.history.operation import Completion, Operation, Recorded
from capgame.values.sequential import State
from capgame.words import later, say

APPEND = "append"
GET = "get"
PUT = "put"
UNSEEN: Final = -1


def check(recorded: Recorded, budget: Budget, context: Context = no_context) -> Result:
    def charge(op: Operation, story: Sequence[Operation], _initial: Any) -> Anomaly:
        return _charge(op, story, context)

    keys = by_key(recorded.operations)
    return linearizable.judge(keys, beginning(recorded.initial), linearizable.Searched(_begin, charge), budget)


def beginning(initial: Any) -> str:
    """What a text begins with, where keys begin as `initial`."""
    return initial if isinstance(initial, str) else ""


# ── the search


def _begin(calls: Sequence[Call], initial: str) -> Search:
    if any(call.f == PUT for call in calls):
        return Search(calls, _step, [(initial, frozenset())])
    gets = [call for call in calls if call.f == GET]
    longest = max((call.argument for call in gets), key=len, default=initial)
    last_asked = max((call.called for call in gets), default=-1)
    state = len(initial) if longest.startswith(initial) else UNSEEN
    return Search(calls, _stepping(longest, last_asked), [(state, frozenset())])


def _stepping(longest: str, last_asked: int) -> Step:
    def step(call: Call, state: State) -> State:
        text = call.argument
        if call.f == GET:
            return state if len(text) == state and longest.startswith(text) else ILLEGAL
        if state != UNSEEN and longest.startswith(text, state):
            return state + len(text)
        return UNSEEN if call.returned >= last_asked and call.returned != NEVER else ILLEGAL

    return step


def _step(call: Call, state: State) -> State:
    """The same of texts that are replaced now and then."""
    if call.f == GET:
        return state if state == call.argument else ILLEGAL
    return state + call.argument if call.f == APPEND else call.argument


# ── what a charge says


def _charge(op: Operation, story: Sequence[Operation], context: Context) -> Anomaly:
    """An impossible get: it lacks what was there for certain, or it ends with what nobody had appended."""
    assert op.ended is not None
    kind, proof, reason = _reason(op, [it for it in story if it is not op and it.called < (op.returned or 0)])
    did = say("checkers.text-update", who=who(op), f=op.f, key=named(op.key, say("checkers.the-text")))
    if op.f == GET:
        did = say("checkers.text-got", who=who(op), value=_shown(op.value), key=f"{op.key}=" if op.key else "")
    said = explained(say("checkers.did-although", did=did, when=from_node(op), reason=reason), op, context)
    nodes = dict.fromkeys(it.node for it in (op, *proof) if it.node)
    return Anomaly(
        kind, op.ended, op.key, (op.id, *(it.id for it in proof)), tuple(nodes), said.sentence, because=said.because
    )


def _reason(op: Operation, before: list[Operation]) -> tuple[Kind, list[Operation], str]:
    if op.f != GET:
        return Kind.PHANTOM_READ, [], say("checkers.text-read-refused")
    over = [it for it in before if it.completion is Completion.OK and it.returned is not None]
    over = [it for it in over if it.returned is not None and it.returned < op.called]
    puts = [it for it in before if it.f == PUT]
    lacking = [it for it in over if it.f == APPEND and it.value not in op.value]
    if lacking and not puts:
        it = lacking[-1]
        return Kind.STALE_READ, [it], say("checkers.text-appended", value=_shown(it.value), when=by_node(it))
    if op.value and not any(op.value.endswith(it.value) for it in before if it.f != GET and it.value):
        return Kind.PHANTOM_READ, [], say("checkers.text-unwritten")
    longer = [it for it in over if it.f == GET and it.value is not None and not op.value.startswith(it.value)]
    if longer and not puts:
        it = longer[-1]
        return (
            Kind.NEW_OLD_INVERSION,
            [it],
            say("checkers.text-had-got", who=who(it), value=_shown(it.value), when=from_node(it)),
        )
    return Kind.NEW_OLD_INVERSION, [], say("judge.no-order")


def _shown(text: str) -> str:
    return f'"{shorten(text, 40)}"'


# ── as `capgame check` offers it

TEXT = Takes(later("loader.a-text"), lambda value: type(value) is str)
TEXTS = ObjectType("texts", {"get": TEXT, "append": TEXT, "put": TEXT})
MODEL = Model(
    id="append-kv",
    title=later("models.texts"),
    definition=later("models.texts-definition"),
    paper="Herlihy and Wing, Linearizability, ACM TOPLAS 12(3), 1990; Lowe, Testing for linearizability, 2017",
    complexity="NP-complete; linear where a text can be cut into appended pieces in one way",
    judge=check,
    things=(TEXTS,),
    telling=answers("get"),
    begins=Begins.TEXT,
)
