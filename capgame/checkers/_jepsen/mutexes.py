"""Locks without leases: who has one has it until he releases it.

| model | an acquire needs | a release needs |
|---|---|---|
| `mutex` (Knossos) | that nobody has it | that somebody has it |
| `reentrant-mutex` (Jepsen's tests of Hazelcast) | that nobody else has it | that he has it himself |
| `fenced-mutex` | that nobody has it, and a token above all before | that he has it himself |
| `reentrant-fenced-mutex` | that nobody else has it, and a token above all before, or the one that he has | the same |

A client is its process, or the `:client` in a value. A token is a value that is a number, or the `:fence` in it; an
acquire without one says nothing of tokens, nor does one of 0 or below, Hazelcast's word for none. With the parameter
`times` a reentrant lock can be had only so many times at once. A truthful no ("held") needs what makes its operation
impossible.

All are judged by the search (`search.py`). It knows nothing of clients, so the argument of an operation says who asks.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial
from typing import Any, NamedTuple

from capgame.checkers import _linearizable as linearizable
from capgame.checkers._impossible import without_order
from capgame.checkers.model import (
    ANYTHING,
    WHOLE,
    Begins,
    Model,
    ObjectType,
)
from capgame.checkers.picture import describe
from capgame.checkers.referee import by_key, happened
from capgame.checkers.search import ILLEGAL, Call, Search, Step
from capgame.checkers.sentence import by_node, from_node, named, who
from capgame.checkers.stats import answers
from capgame.checkers.verdict import Anomaly, Budget, Kind, Result, charge
from capgame.history.operation import Operation, Recorded
from capgame.values.sequential import State
from capgame.words import later, say

ACQUIRE, RELEASE = "acquire", "release"
NO_TOKEN = 0
PLENTY = 1 << 62


class Held(NamedTuple):
    """A lock: who has it and how many times, his token, and the highest that was given out."""

    client: Any = None
    times: int = 0
    token: int = NO_TOKEN
    highest: int = NO_TOKEN


def mutex(recorded: Recorded, budget: Budget) -> Result:
    def step(call: Call, locked: State) -> State:
        return ILLEGAL if locked is (call.f == ACQUIRE) else call.f == ACQUIRE

    return _judge(recorded, budget, step, False, lambda op: op.value)


def _owned(recorded: Recorded, budget: Budget, *, reentrant: bool, fenced: bool) -> Result:
    times = recorded.parameters.get("times") or PLENTY if reentrant else 1
    names = {op.process: _told(op.value, "client") for op in recorded.operations if _told(op.value, "client")}

    def argument(op: Operation) -> tuple[Any, int]:
        return names.get(op.process, op.process), _token(op.value) if fenced and happened(op) else NO_TOKEN

    return _judge(recorded, budget, _step(times), Held(), argument)


Check = Callable[[Recorded, Budget], Result]
reentrant_mutex: Check = partial(_owned, reentrant=True, fenced=False)
fenced_mutex: Check = partial(_owned, reentrant=False, fenced=True)
reentrant_fenced_mutex: Check = partial(_owned, reentrant=True, fenced=True)


def _judge(
    recorded: Recorded, budget: Budget, step: Step, state: State, argument: Callable[[Operation], Any]
) -> Result:
    """The verdict, lock by lock."""
    known = {op.id: op for op in recorded.operations}

    def answered(call: Call, held: State) -> State:
        after = step(call, held)
        return after if not call.no else held if after is ILLEGAL else ILLEGAL

    def begin(calls: Sequence[Call], _initial: Any) -> Search:
        return Search(calls, answered, [(state, frozenset())])

    def told(op: Operation, story: Sequence[Operation], _initial: Any) -> Anomaly:
        if op.no:
            said = say(
                "checkers.told-by", who=who(op), no=op.no, key=named(op.key, say("judge.the-lock")), when=from_node(op)
            )
            return without_order(Kind.STALE_READ, said, known[op.id])
        other = _holder(known[op.id], [known[it.id] for it in story])
        if other is None and op.f != RELEASE:
            return without_order(Kind.DOUBLE_EXECUTION, describe(known[op.id]), known[op.id])
        why = say("checkers.cannot-have-held", who=who(op))
        if other is not None:
            why = say("checkers.still-held", who=who(other), when=by_node(other))
        proof = () if other is None else (other,)
        return charge(
            Kind.DOUBLE_EXECUTION, say("checkers.although", why=why, said=describe(known[op.id])), known[op.id], *proof
        )

    asked = [replace(op, value=argument(op)) for op in recorded.operations]
    return linearizable.judge(by_key(asked), None, linearizable.Searched(begin, told), budget)


def _step(most: int) -> Step:
    def step(call: Call, held: State) -> State:
        client, token = call.argument
        if call.f == RELEASE:
            if held.client != client:
                return ILLEGAL
            return held._replace(times=held.times - 1) if held.times > 1 else Held(highest=held.highest)
        if held.times and (held.client != client or held.times >= most):
            return ILLEGAL
        if token == NO_TOKEN or (held.times and held.token == token):
            return held._replace(client=client, times=held.times + 1)
        if held.token != NO_TOKEN or token <= held.highest:
            return ILLEGAL
        return Held(client, held.times + 1, token, token)

    return step


def _token(value: Any) -> int:
    told = value if type(value) is int else _told(value, "fence")
    return max(told, NO_TOKEN) if type(told) is int else NO_TOKEN


def _told(value: Any, name: str) -> Any:
    """What a value says under a name, if it is a map."""
    pairs = value if isinstance(value, tuple) else ()
    return next((it[1] for it in pairs if type(it) is tuple and len(it) == 2 and str(it[0]).lstrip(":") == name), None)


def _holder(op: Operation, story: Sequence[Operation]) -> Operation | None:
    """Who had the lock before it was asked for, if nobody can have released it until it was given."""
    if op.f != ACQUIRE:
        return None
    story = [it for it in story if it.called < (op.returned or 0)]
    had = [it for it in story if it.f == ACQUIRE and happened(it) and (it.returned or 0) < op.called]
    last = max(had, key=lambda it: it.called, default=None)
    if last is None or any(it.f == RELEASE and it.called > last.called for it in story):
        return None
    return last


# ── as `capgame check` offers them

MUTEX = ObjectType("mutex", {"acquire": ANYTHING, "release": ANYTHING})
REENTRANT = ObjectType("mutex", MUTEX.operations, {"times": WHOLE})
BY_SEARCH = "NP-complete; linear where the search need not guess"
LOCKED = answers("acquire", "release")
MODEL = Model(
    id="mutex",
    title=later("models.mutex"),
    definition=later("models.mutex-definition"),
    paper="Kingsbury, Knossos' mutex; Herlihy and Wing, Linearizability, ACM TOPLAS 12(3), 1990",
    complexity=BY_SEARCH,
    judge=mutex,
    things=(MUTEX,),
    telling=LOCKED,
    begins=Begins.EMPTY,
)
REENTRANT_MODEL = Model(
    id="reentrant-mutex",
    title=later("models.reentrant"),
    definition=later("models.reentrant-definition"),
    paper="Jepsen's tests of Hazelcast",
    complexity=BY_SEARCH,
    judge=reentrant_mutex,
    things=(REENTRANT,),
    telling=LOCKED,
    workloads=("reentrant-lock",),
    begins=Begins.EMPTY,
)
FENCED_MODEL = Model(
    id="fenced-mutex",
    title=later("models.fenced"),
    definition=later("models.fenced-definition"),
    paper="Jepsen's tests of Hazelcast; Kleppmann, How to do distributed locking, 2016",
    complexity=BY_SEARCH,
    judge=fenced_mutex,
    things=(MUTEX,),
    telling=LOCKED,
    workloads=("non-reentrant-fenced-lock",),
    begins=Begins.EMPTY,
)
REENTRANT_FENCED_MODEL = Model(
    id="reentrant-fenced-mutex",
    title=later("models.reentrant-fenced"),
    definition=later("models.reentrant-fenced-definition"),
    paper="Jepsen's tests of Hazelcast",
    complexity=BY_SEARCH,
    judge=reentrant_fenced_mutex,
    things=(REENTRANT,),
    telling=LOCKED,
    workloads=("reentrant-fenced-lock",),
    begins=Begins.EMPTY,
)
