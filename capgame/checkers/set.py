"""The set, as shopping carts have it: `add` and `remove` one element, `view` (Jepsen: `read`) all of them.

Definition. Each element of each key is a flag, down at first: its add raises it, a remove lowers it, a view reads all
flags. Each flag by itself is linearizable: every operation on it takes effect at one instant between its call and its
return. `_flags.py` has the conditions. What is open or `info` may have happened or not: an element that is there
although its add was never acknowledged is *recovered*, and right. It is Jepsen's set-full checker (K. Kingsbury,
jepsen.checker) with removes. Flags are judged one by one: that two views saw two elements arrive in opposite orders is
not charged.

Kinds, from what the client history knows:

    an element that nobody had added, or whose add failed                                       phantom-read
    an element is missing that was acknowledged, or seen, before the view was asked             stale-read
    an element is there that was removed, or seen gone, before the view was asked               stale-read
    an element is there twice                                                                   double-add

A view of the past is stale, whether the element comes back or not: that it is *lost* or *resurrected* shows at the end,
when nothing is under way (`finish`). Live, elements are unique: one that is added a second time leaves its key unknown.
Of a set that is over it is judged as well (below).

Complexity: O(elements of the view + elements that are there) for a view, at the speed of set difference; O(1) for an
update, times the removes of that element.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from capgame.checkers import _linearizable as linearizable
from capgame.checkers import register_referee as register_search
from capgame.checkers import sentence as phrases
from capgame.checkers._flags import Element, Fault, Shelf, Wrong
from capgame.checkers.durability import Ending, Finals
from capgame.checkers.model import (
    ANYTHING,
    ELEMENTS,
    Model,
    ObjectType,
    answers,
)
from capgame.checkers.sentence import Context, by_node, from_node, named, no_context, say, spelt, who
from capgame.checkers.sums import disagreement
from capgame.checkers.verdict import Anomaly, Budget, Kind, Result, Verdict, charge, happened, judge, refuted, unlimited
from capgame.errors import Undecided
from capgame.history.operation import Completion, Operation, Recorded
from capgame.values.sequential import CART_ADD, READ, REMOVE, VIEW, WRITE
from capgame.words import later

VIEWS = (VIEW, "read")
Adds = dict[tuple[str, Element], list[Operation]]  # of each element of each key
KINDS = {Wrong.PHANTOM: Kind.PHANTOM_READ, Wrong.MISSING: Kind.STALE_READ, Wrong.BACK: Kind.STALE_READ}


class SetReferee:
    def __init__(self, context: Context = no_context, initial: Any = (), budget: Budget | None = None) -> None:
        self.unjudged: dict[str, str] = {}
        self._context = context
        self._initial = initial if isinstance(initial, tuple) else ()
        self._budget = budget or unlimited()
        self._shelves: dict[str, Shelf] = {}

    def invoke(self, op: Operation) -> None:
        shelf = self._shelf(op.key)
        if op.f == CART_ADD:
            if not shelf.add(op, op.value):
                self.unjudged.setdefault(
                    op.key, say("checkers.set-twice", value=op.value, key=op.key or say("judge.the-set"))
                )
        elif op.f == REMOVE:
            shelf.remove(op, op.value)
        elif op.f not in VIEWS:
            raise Undecided(say("checkers.set-foreign", f=op.f, cart_add=CART_ADD, remove=REMOVE, view=VIEW))

    def complete(self, op: Operation) -> Anomaly | None:
        """The charge, if a view shows what cannot be, or an update fails that a view had relied on."""
        if op.key in self.unjudged:
            return None
        shelf = self._shelf(op.key)
        if op.f in VIEWS:
            return self._view(op, shelf) if happened(op) and op.value is not None else None
        fault = self._updated(op, shelf)
        return self._charge(fault, op.ended) if fault else None

    def _shelf(self, key: str) -> Shelf:
        shelf = self._shelves.get(key)
        if shelf is None:
            shelf = self._shelves[key] = Shelf(self._initial)
        return shelf

    def _updated(self, op: Operation, shelf: Shelf) -> Fault | None:
        if happened(op):
            (shelf.was_added if op.f == CART_ADD else shelf.was_removed)(op, op.value)
        elif refuted(op):
            return (shelf.not_added if op.f == CART_ADD else shelf.not_removed)(op, op.value)
        return None

    def _view(self, op: Operation, shelf: Shelf) -> Anomaly | None:
        if not isinstance(op.value, tuple):
            said = say("judge.no-set", answer=_viewed(op), value=op.value)
            return charge(Kind.PHANTOM_READ, phrases.explained(said, op, self._context), op)
        self._budget.step(len(op.value) // 16)  # as long as one step of a search takes
        shown = set(op.value)
        if len(shown) < len(op.value):
            return self._twice(op)
        fault = shelf.view(op, shown)
        return self._charge(fault, op.ended) if fault else None

    def _twice(self, op: Operation) -> Anomaly:
        said = say("judge.twice", answer=_viewed(op), element=repeated(op.value))
        return charge(Kind.DOUBLE_ADD, phrases.explained(said, op, self._context), op)

    def _charge(self, fault: Fault, at: int | None) -> Anomaly:
        wrong, element, view, proof = fault
        answer = showing(_viewed(view), phrases.plainly(element), there=wrong is not Wrong.MISSING)
        said = phrases.although(answer, because(fault, "judge.never-added"))
        return charge(KINDS[wrong], phrases.explained(said, view, self._context), view, *phrases.first([proof]), at=at)


def repeated(elements: tuple[Element, ...]) -> Element:
    """The first that is there a second time."""
    seen: set[Element] = set()
    for element in elements:
        if element in seen:
            return element
        seen.add(element)
    raise AssertionError(elements)


def because(fault: Fault, never: str) -> str:
    """What proves it wrong; `never` is the id for an element that nobody had put there."""
    wrong, _, guilty, proof = fault
    if proof is None:
        return say("judge.was-there") if wrong is Wrong.MISSING else say(never)
    if wrong is Wrong.PHANTOM:
        assert guilty.returned is not None
        assert proof.returned is not None
        id_ = "judge.its-was-refused" if proof.returned < guilty.returned else "judge.its-then-refused"
        return say(id_, noun=phrases.noun(proof), when=by_node(proof))
    if proof.f in phrases.NOUNS:
        return say("judge.its-was-acknowledged", noun=phrases.noun(proof), when=by_node(proof))
    return _seen(proof, there=wrong is Wrong.MISSING)


def _seen(view: Operation, *, there: bool) -> str:
    return say("judge.seen-there" if there else "judge.seen-gone", who=who(view), when=from_node(view))


def showing(answer: str, element: str, *, there: bool) -> str:
    return say("judge.with" if there else "judge.without", answer=answer, element=element)


def _viewed(op: Operation) -> str:
    return say("judge.viewed", who=phrases.who(op), key=op.key or say("judge.the-set"), when=phrases.from_node(op))


def check(recorded: Recorded, budget: Budget) -> Result:
    return judge_once(recorded, budget, lambda it: judge(SetReferee(initial=it.initial, budget=budget), it, budget))


# ── at the end


def finish(ending: Ending) -> list[Anomaly]:
    """Acknowledged adds that no replica shows, removed elements that all of them show, and replicas that disagree."""
    adds: Adds = {}
    for op in ending.operations:
        if op.f == CART_ADD:
            adds.setdefault((op.key, op.value), []).append(op)
    undone, refused = _resurrected(ending, adds), _refused(adds, ending.finals)
    return [
        *(ended(Kind.LOST_ADD, op, "judge.gone", ending) for op in lost(ending, CART_ADD, REMOVE)),
        *(ended(Kind.RESURRECTED_ITEM, op, "judge.undone", ending) for op in undone),
        *(ended(Kind.PHANTOM_READ, op, "judge.there", ending) for op in refused),
        *split(ending, {place: own[-1] for place, own in adds.items()}),
    ]


def lost(ending: Ending, add: str, remove: str) -> Iterator[Operation]:
    """Acknowledged adds that no replica shows, and that nobody can have removed."""
    operations, finals = ending.operations, ending.finals
    removes: dict[tuple[str, Element], list[Operation]] = {}
    for op in operations:
        if op.f == remove and not refuted(op):
            removes.setdefault((op.key, op.value), []).append(op)
    anywhere = {key: {element for value in shown.values() for element in value} for key, shown in finals.items()}
    for op in operations:
        if op.f == add and happened(op) and finals.get(op.key) and op.value not in anywhere[op.key]:
            undone = removes.get((op.key, op.value), ())
            if not any(it.returned is None or not happened(it) or it.returned > op.called for it in undone):
                yield op


def _resurrected(ending: Ending, adds: Adds) -> Iterator[Operation]:
    """For each element that all replicas show, the first acknowledged remove that was called once it was there, and
    after which nobody can have added it."""
    everywhere = {key: set.intersection(*map(set, shown.values())) for key, shown in ending.finals.items() if shown}
    done: set[tuple[str, Element]] = set()
    for op in ending.operations:
        place = op.key, op.value
        if op.f == REMOVE and happened(op) and op.value in everywhere.get(op.key, ()) and place not in done:
            own = [add for add in adds.get(place, ()) if not refuted(add)]
            if own and all(happened(add) and (add.returned or 0) < op.called for add in own):
                done.add(place)
                yield op


def _refused(adds: Adds, finals: Finals) -> Iterator[Operation]:
    """The last add of each element that is there although all were refused."""
    anywhere = {key: {element for value in shown.values() for element in value} for key, shown in finals.items()}
    there = (own for (key, element), own in adds.items() if element in anywhere.get(key, ()))
    return (own[-1] for own in there if all(map(refuted, own)))


def split(ending: Ending, added: Mapping[tuple[str, Element], Operation]) -> list[Anomaly]:
    """One charge for each key whose replicas differ; it names an update of what they differ in."""
    anomalies = []
    for key, shown in ending.finals.items():
        held = [frozenset(value) for value in shown.values()]
        if len(set(held)) > 1:
            apart = frozenset.union(*held) - frozenset.intersection(*held)
            updates = [added[key, element] for element in apart if (key, element) in added]
            touched = updates or [op for op in ending.operations if op.key == key]
            anomalies.append(disagreement(key, shown, touched, ending.at))
    return anomalies


def ended(kind: Kind, op: Operation, id_: str, ending: Ending) -> Anomaly:
    said = say(id_, update=phrases.update(op), copies=phrases.shown(ending.finals[op.key]))
    return charge(kind, phrases.explained(said, op, ending.context), op, at=ending.at)


# ── Elements of a set that are added more than once, for a set that is over.
#
# Flags (`_flags.py`) are raised once. Where nobody removes an element, to add it again changes nothing: it is there
# from some moment after the first call of its adds, and before the first return of one that was acknowledged, so they
# are one add. Where somebody does, the element is a register of its own that is there or not, and the search judges it.
#
# Complexity: O(n) for the former, that of the search for the latter.

Place = tuple[str, Any]  # key and element


def judge_once(recorded: Recorded, budget: Budget, judge: Callable[[Recorded], Result]) -> Result:
    """The verdict where `judge` must be told of each element's add only once."""
    adds: dict[Place, list[Operation]] = {}
    for op in recorded.operations:
        if op.f == CART_ADD:
            adds.setdefault((op.key, op.value), []).append(op)
    again = {place: found for place, found in adds.items() if len(found) > 1}
    if not again:
        return judge(recorded)
    removed = {(op.key, op.value) for op in recorded.operations if op.f == REMOVE}
    hard = [place for place in again if place in removed]
    merged = {one.id: one for one in (_one(found) for place, found in again.items() if place not in removed)}
    found = judge(replace(recorded, operations=_told(recorded.operations, again, merged, set(hard))))
    for (key, element), flag in _registers(recorded.operations, hard) if hard else ():
        thing = linearizable.Searched(register_search.begin, partial(_charged, element))
        found = _both(found, linearizable.judge({key: flag}, 0, thing, budget))
    return found


def _one(adds: Sequence[Operation]) -> Operation:
    """All that may have happened as the first to be called, answered when the first was."""
    adds = [op for op in adds if not refuted(op)] or adds[:1]
    done = min(filter(happened, adds), key=lambda op: op.returned or 0, default=None)
    if done is None:
        return adds[0] if refuted(adds[0]) else replace(adds[0], completion=Completion.INFO)
    return replace(adds[0], completion=Completion.OK, returned=done.returned, ended=done.ended, node=done.node)


def _told(
    operations: Sequence[Operation], again: dict[Place, list[Operation]], merged: dict[int, Operation], hard: set[Place]
) -> list[Operation]:
    """The history without the hard elements, and with one add of each other."""
    told = []
    for op in operations:
        place = op.key, op.value
        if op.f in (CART_ADD, REMOVE):
            if place not in again:
                told.append(op)
            elif op.id in merged:
                told.append(merged[op.id])
        elif hard and isinstance(op.value, tuple):
            told.append(replace(op, value=tuple(it for it in op.value if (op.key, it) not in hard)))
        else:
            told.append(op)
    return told


def _registers(operations: Sequence[Operation], hard: Sequence[Place]) -> Iterator[tuple[Place, list[Operation]]]:
    """Each of some elements as a register: 1 while it is there."""
    updates: dict[Place, list[Operation]] = {place: [] for place in hard}
    views: dict[str, list[tuple[Operation, frozenset[Any]]]] = {}
    for op in operations:
        if op.f in (CART_ADD, REMOVE):
            if (op.key, op.value) in updates and not op.no:
                updates[op.key, op.value].append(replace(op, f=WRITE, value=int(op.f == CART_ADD)))
        elif happened(op) and isinstance(op.value, tuple):
            views.setdefault(op.key, []).append((op, frozenset(op.value)))
    for (key, element), own in updates.items():
        own += [replace(op, f=READ, value=int(element in shown)) for op, shown in views.get(key, ())]
        yield (key, element), sorted(own, key=lambda op: op.called)


def _charged(element: Any, op: Operation, story: Sequence[Operation], initial: Any) -> Anomaly:
    found = register_search.THING.charge(op, story, initial)
    proof = [it for it in story if it.id in found.operations[1:]]
    kind = Kind.PHANTOM_READ if found.kind is Kind.PHANTOM_READ else Kind.STALE_READ
    viewed = say("judge.viewed", who=who(op), key=named(op.key, say("judge.the-set")), when=from_node(op))
    return charge(
        kind,
        phrases.although(showing(viewed, spelt(element), there=bool(op.value)), _because(found, proof)),
        op,
        *proof,
    )


def _because(found: Anomaly, proof: Sequence[Operation]) -> str:
    """What proves it of the element, as it does of its register."""
    if not proof:
        return say("judge.never-added") if found.kind is Kind.PHANTOM_READ else say("judge.no-order-of-element")
    it = proof[0]
    if it.f == READ:
        return _seen(it, there=bool(it.value))
    noun = say("judge.noun.add" if it.value else "judge.noun.remove")
    return say("judge.its-was-refused" if refuted(it) else "judge.its-was-acknowledged", noun=noun, when=by_node(it))


def _both(one: Result, two: Result) -> Result:
    anomalies = tuple(sorted((*one.anomalies, *two.anomalies), key=lambda anomaly: anomaly.at))
    verdicts = {one.verdict, two.verdict}
    worst = next(it for it in (Verdict.INVALID, Verdict.UNKNOWN, Verdict.VALID) if it in verdicts)
    return replace(one, verdict=worst, anomalies=anomalies, why=one.why or two.why)


# ── as `capgame check` offers it

SET = ObjectType("cart", {"read": ELEMENTS, "view": ELEMENTS, "add": ANYTHING, "remove": ANYTHING})
MODEL = Model(
    id="set",
    title=later("models.set"),
    definition=later("models.set-definition"),
    paper="Kingsbury, Jepsen's set-full checker; Gibbons and Korach, Testing Shared Memories, SIAM J. Computing "
    "26(4), 1997",
    complexity="O(elements shown + elements there) for a view, O(1) for an update",
    judge=check,
    things=(SET,),
    telling=answers("read", "view"),
    workloads=("cart",),
    late=("set-full", "durability"),
)
