"""Stores of several keys, as Porcupine, Knossos and Jepsen have them: `append-kv`, `multi-register`, `long-fork`.

Linearizable texts: `append` adds to a key's end, `put` replaces all of it, `get` returns it.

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
from itertools import pairwise
from typing import Any, Final

from capgame.checkers import _linearizable as linearizable
from capgame.checkers._impossible import without_order
from capgame.checkers.model import (
    Begins,
    Model,
    ObjectType,
    Takes,
    answers,
    telling,
)
from capgame.checkers.order_search import ILLEGAL, Search, Step
from capgame.checkers.sentence import Context, by_node, explained, from_node, listed, named, no_context, say, spelt, who
from capgame.checkers.transactions._graph import READS, REGISTERS, shown
from capgame.checkers.verdict import (
    NEVER,
    Anomaly,
    Budget,
    Call,
    Kind,
    Phenomenon,
    Result,
    Verdict,
    by_key,
    charge,
    happened,
    result,
)
from capgame.errors import shorten
from capgame.history.operation import Completion, Operation, Recorded
from capgame.values.sequential import State
from capgame.words import later

APPEND = "append"
GET = "get"
PUT = "put"
UNSEEN: Final = -1


def check_append_kv(recorded: Recorded, budget: Budget, context: Context = no_context) -> Result:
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
APPEND_KV = Model(
    id="append-kv",
    title=later("models.texts"),
    definition=later("models.texts-definition"),
    paper="Herlihy and Wing, Linearizability, ACM TOPLAS 12(3), 1990; Lowe, Testing for linearizability, 2017",
    complexity="NP-complete; linear where a text can be cut into appended pieces in one way",
    judge=check_append_kv,
    things=(TEXTS,),
    telling=answers("get"),
    begins=Begins.TEXT,
)


# ── Several registers that are read and written together, as Knossos' `multi-register`: the whole is linearizable.
#
# A transaction takes effect at one instant, one step after the other; a read of nil is always right. Every register
# begins as the source has it. Complexity: that of the search (`order_search.py`), on all keys together.

TELLS = telling(later("checkers.reading-transaction"), lambda op: any(name in READS for name, _, _ in op.value))


def check_multi_register(recorded: Recorded, budget: Budget) -> Result:
    initial = recorded.initial

    def step(call: Call, state: State) -> State:
        values = dict(state)
        for name, key, value in call.argument:
            if name not in READS:
                values[key] = value
            elif value is not None and call.returned != NEVER and values.get(key, initial) != value:
                return ILLEGAL
        return frozenset(values.items())

    def begin(calls: Sequence[Call], _initial: Any) -> Search:
        for call in calls:
            call.pure = all(name in READS for name, _, _ in call.argument)
        return Search(calls, step, [(frozenset(), frozenset())])

    return linearizable.judge({"": recorded.operations}, None, linearizable.Searched(begin, _charged), budget)


def _charged(op: Operation, _story: Sequence[Operation], _initial: Any) -> Anomaly:
    said = say("checkers.transaction-answered", who=who(op), shown=shown(op), when=from_node(op))
    return without_order(Kind.STALE_READ, said, op)


# ── as `capgame check` offers it

MULTI_REGISTER = Model(
    id="multi-register",
    title=later("models.multi-register"),
    definition=later("models.multi-register-definition"),
    paper="Kingsbury, Knossos' multi-register; Herlihy and Wing, Linearizability, ACM TOPLAS 12(3), 1990",
    complexity="NP-complete; linear where the search need not guess",
    judge=check_multi_register,
    things=(REGISTERS,),
    explains=True,
    telling=TELLS,
)


# ── Long forks, as Jepsen's `long-fork` finds them: two reads that saw two writes arrive in opposite orders.
#
# Each key is written once, by a transaction of its own; others read a group of keys. Of two reads of one group the
# later must have seen all that the earlier saw. Snapshot isolation forbids anything else, parallel snapshot isolation
# does not. Unknown if a key is written twice.
#
# Complexity: O(n log n): reads in the order of how much they saw must each have seen what the one before saw.


def _reads_a_group(op: Operation) -> bool:
    return len(op.value) > 1 and all(name in READS for name, _, _ in op.value)


LONG_FORK_TELLS = telling(later("checkers.group-read"), _reads_a_group)


def check_long_fork(recorded: Recorded, _budget: Budget) -> Result:
    written: set[Any] = set()
    groups: dict[frozenset[Any], list[Operation]] = {}
    for op in recorded.operations:
        for key in (key for name, key, _ in op.value if name not in READS):
            if key in written:
                return Result(Verdict.UNKNOWN, why=say("checkers.fork-twice", key=spelt(key)))
            written.add(key)
        if _reads_a_group(op) and happened(op):
            groups.setdefault(frozenset(key for _, key, _ in op.value), []).append(op)
    return result(sorted((fork for reads in groups.values() for fork in _forks(reads)), key=lambda it: it.at))


def _forks(reads: Sequence[Operation]) -> list[Anomaly]:
    """Of reads that saw more and more, those that lack something that the one before saw."""
    ordered = sorted(reads, key=lambda op: (len(_seen(op)), op.called))
    return [_long_fork_charged(one, two) for one, two in pairwise(ordered) if not _seen(one) <= _seen(two)]


def _seen(op: Operation) -> frozenset[Any]:
    return frozenset(key for _, key, value in op.value if value is not None)


def _long_fork_charged(one: Operation, two: Operation) -> Anomaly:
    first, second = sorted((one, two), key=lambda op: op.returned or 0)
    said = say("checkers.long-fork", one=_told(first, second), other=_told(second, first))
    return charge(Phenomenon.G_NONADJACENT, said, second, first)


def _told(op: Operation, other: Operation) -> str:
    saw = listed([spelt(key) for key in sorted(_seen(op) - _seen(other), key=str)])
    missed = listed([spelt(key) for key in sorted(_seen(other) - _seen(op), key=str)])
    return say("checkers.fork-saw", who=who(op), saw=saw, missed=missed, when=from_node(op))


# ── as `capgame check` offers it

LONG_FORK = Model(
    id="long-fork",
    title=later("models.long-fork"),
    definition=later("models.long-fork-definition"),
    paper="Kingsbury, Jepsen's long-fork; Sovran et al., Transactional Storage for Geo-replicated Systems, 2011",
    complexity="O(n log n)",
    judge=check_long_fork,
    things=(REGISTERS,),
    explains=True,
    telling=LONG_FORK_TELLS,
    begins=Begins.EMPTY,
)
