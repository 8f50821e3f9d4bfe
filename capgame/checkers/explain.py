"""Why a history is invalid, so that somebody who doubts it can see it: the witness, the story, the sentence, the slice.

`witness.py` finds the fewest operations that are wrong all by themselves; here they are put in order (or counted)
without the charged one, and `picture.py` lays them out for a picture. The sentence is that of the check; where it could
only say that no order explains an answer, the witness is named.

Pure, like the checks; it costs at most what `witness.WORK` allows.
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum
from functools import cached_property
from typing import Any, NamedTuple

from capgame.checkers import _key_values as append_kv
from capgame.checkers import bank_referee
from capgame.checkers import register_referee as register_search
from capgame.checkers._impossible import telling
from capgame.checkers.models import Model
from capgame.checkers.order_search import ILLEGAL
from capgame.checkers.picture import Happening, Lane, Slice, describe, slice_of
from capgame.checkers.register_referee import is_feed, register_by_register
from capgame.checkers.sentence import holding, named, spelt, version, who
from capgame.checkers.sums import beginning, exact, is_number
from capgame.checkers.verdict import NEVER, Anomaly, Call, Result, happened, known, refuted
from capgame.checkers.witness import WORK, Witness, witness
from capgame.errors import Undecided
from capgame.history.operation import TXN, Completion, Operation, Recorded, Remark
from capgame.history.values import is_of_logs, messages
from capgame.values.sequential import CAS, READ, READS, WRITE
from capgame.words import say

# ── The longest story that works up to an anomaly: what its witness adds up to, with the charged operation set aside.
#
# What a story is depends on the model:
#
#     one copy (register, cas-register, append-kv)   an order that explains every answer, with the state after each
#     one order (sequential)                         the same, of all keys, in the order of each session only
#     causes (causal, convergent, sessions)          causes before effects: each session's own order, and who read whom
#     sums and elements (all others)                 what was counted, in the order of the calls, and what it came to
#
# A sum is told of all that it is made of, not only of its witness: its bounds come from every update.
#
# An order is searched for depth first, what was called first at the front; a configuration is not tried twice. With
# more than `MOST` operations, or when `STEPS` are spent, the longest beginning that was found is told, and said to be
# one.

MOST = 60  # operations that are put in order
STEPS = 20_000

ONE_COPY = ("register", "cas-register", "append-kv")
SUMS = ("counter", "bank")
CAUSAL = ("causal", "transactional-causal", "causal-convergence", "sessions")
TEXTS = {"get", "append", "put"}


class How(StrEnum):
    """What the lines of a story are."""

    ORDER = "order"
    CAUSES = "causes"
    COUNTED = "counted"


@dataclass(frozen=True, slots=True)
class Told:
    """One line of a story: an operation, and what there is once it has happened."""

    operation: Operation
    state: str


@dataclass(frozen=True, slots=True)
class Story:
    """The lines, in order. `whole` says that every operation that must be explained is in it."""

    how: How
    lines: tuple[Told, ...]
    whole: bool = True


def story(
    model: str, operations: Sequence[Operation], charged: Operation | None, recorded: Recorded, end: int = NEVER
) -> Story:
    """The story of a witness's operations under a model, as far as was known right before the event `end`."""
    if is_feed(recorded) and (model in (*ONE_COPY, *CAUSAL) or model == "sequential"):
        operations = register_by_register(operations)
    others = [op for op in operations if charged is None or abs(op.id) != charged.id]
    # An update that is charged was under way until then, and may have happened.
    open_ = others if charged is None or charged.f in READS or end == NEVER else operations
    if model in ONE_COPY:
        initial = append_kv.beginning(recorded.initial) if model == "append-kv" else recorded.initial
        return _ordered(open_, initial, _called_after, end)
    if model == "sequential":
        return _ordered(open_, recorded.initial, _session_after, end)
    if model in CAUSAL:
        return _causes(others)
    if model in SUMS and charged is not None:
        others = _counted(recorded.operations, charged)
    lines = [Told(op, state) for op, state in tallied(model, others, charged, recorded)]
    return Story(How.COUNTED, tuple(lines[-MOST:]), len(lines) <= MOST)


def _counted(operations: Sequence[Operation], charged: Operation) -> list[Operation]:
    """All that a sum is made of: updates of its key that were sent before the answer."""
    until = charged.called if charged.returned is None else charged.returned
    updates = (op for op in operations if op.f not in READS and op.called < until and op.id != charged.id)
    return [op for op in updates if charged.key in (op.key, bank_referee.far_account(op))]


# ── one order

Before = Callable[[Call, Call, dict[int, int]], bool]  # must the one come before the other? (sessions by id)


def _called_after(first: Call, second: Call, _sessions: dict[int, int]) -> bool:
    return first.returned < second.called


def _session_after(first: Call, second: Call, sessions: dict[int, int]) -> bool:
    return first.returned != NEVER and sessions[first.id] == sessions[second.id] and first.called < second.called


def _ordered(operations: Sequence[Operation], initial: Any, before: Before, end: int) -> Story:
    calls = sorted(known(operations, initial, end - 1), key=lambda call: call.called)[:MOST]
    order = _Order(initial, before, {op.id: op.process for op in operations})
    whole = order.search([], calls, {})
    by_id = {op.id: op for op in operations}
    told = tuple(Told(by_id[call.id], _state(by_id[call.id], state)) for call, state in order.longest)
    return Story(How.ORDER, told, whole)


class _Order:
    """A depth-first search that remembers the longest beginning."""

    def __init__(self, initial: Any, before: Before, sessions: dict[int, int]) -> None:
        self.longest: list[tuple[Call, Any]] = []
        self._initial, self._before, self._sessions = initial, before, sessions
        self._steps = STEPS
        self._seen: set[tuple[frozenset[int], frozenset[tuple[str, Any]]]] = set()

    def search(self, told: list[tuple[Call, Any]], left: list[Call], states: dict[str, Any]) -> bool:
        """Go on from here; whether everything that returned could be told."""
        if len(told) > len(self.longest):
            self.longest = list(told)
        if all(call.returned == NEVER for call in left):
            self.longest = list(told)
            return True
        place = frozenset(call.id for call in left), frozenset(states.items())
        if place in self._seen:
            return False
        self._seen.add(place)
        return any(self._taken(call, told, left, states) for call in self._next(left))

    def _taken(self, call: Call, told: list[tuple[Call, Any]], left: list[Call], states: dict[str, Any]) -> bool:
        self._steps -= 1
        state = _step(call, states.get(call.key, self._initial)) if self._steps >= 0 else ILLEGAL
        if state is ILLEGAL:
            return False
        rest = [other for other in left if other is not call]
        return self.search([*told, (call, state)], rest, {**states, call.key: state})

    def _next(self, left: list[Call]) -> Iterator[Call]:
        """What may come now: what returned first, and what may never have happened at the end."""
        able = [call for call in left if not any(self._before(other, call, self._sessions) for other in left)]
        return iter(sorted(able, key=lambda call: call.returned))


def _step(call: Call, state: Any) -> Any:
    if call.f not in TEXTS:
        return register_search.step(call, state)
    if call.f == "get":
        return state if call.argument == state else ILLEGAL
    return state + call.argument if call.f == "append" else call.argument


def _state(op: Operation, state: Any) -> str:
    return f'{op.key}="{spelt(state)}"' if op.f in TEXTS else holding(op, state)


# ── causes


def _causes(operations: Sequence[Operation]) -> Story:
    """Each operation after what its session did before, and after the write that it read, as far as can be."""
    lines: list[Told] = []
    left = [op for op in sorted(operations, key=lambda op: op.called) if _tells(op)]
    writes = {(op.key, op.value): op for op in left if op.f == WRITE}
    done: set[int] = set()
    while True:
        following = next((op for op in left if op.id not in done and _ready(op, left, writes, done)), None)
        if following is None:
            return Story(How.CAUSES, tuple(lines), len(done) == len(left))
        done.add(following.id)
        lines.append(Told(following, holding(following, following.value)))


def _tells(op: Operation) -> bool:
    if op.f in (READ, CAS):
        return op.completion is Completion.OK
    return op.completion is not Completion.FAIL


def _ready(
    op: Operation, operations: Sequence[Operation], writes: dict[tuple[str, Any], Operation], done: set[int]
) -> bool:
    own = (it for it in operations if it.process == op.process and it.called < op.called)
    if any(it.id not in done and it.completion is Completion.OK for it in own):
        return False
    source = writes.get((op.key, op.value)) if op.f == READ else None
    return source is None or source.id in done


# ── explain

VERSIONED = (*ONE_COPY, *CAUSAL, "sequential")
ONE_ORDER = ("register", "cas-register", "sequential")  # of registers: what makes no difference need not be looked at
NAMED_MAX = 4  # operations in a sentence
OPEN = -1  # a fault whose end has not been told yet
COUNTED_MAX = 4  # operations in a slice beside the witness
DRAWN_MAX = 40  # operations in a slice: those next before the anomaly


@dataclass(frozen=True, slots=True)
class Explanation:
    anomaly: Anomaly  # as the check charged it in the whole history
    witness: Witness
    story: Story
    sentence: str
    versions: bool  # its values are versions of registers
    slice: Slice


def explain(
    model: Model, recorded: Recorded, judged: Result, happenings: Sequence[Happening] = (), work: int = WORK
) -> Explanation | None:
    """The first anomaly of a judgement, explained; None if there is none."""
    if not judged.anomalies:
        return None
    anomaly = judged.anomalies[0]
    if len(recorded.operations) > work and model.id in ONE_ORDER and not is_feed(recorded):
        recorded = replace(recorded, operations=telling(recorded.operations, anomaly.operations))
    found = witness(recorded, model.judge, anomaly, work)
    charged = next((op for op in found.operations if op.id in anomaly.operations[:1]), None)
    drawn = _drawn(found.operations, charged)
    told = story(model.id, drawn, charged, recorded, NEVER if found.end is None else found.end)
    if told.how is How.COUNTED:
        drawn = _with_counted(drawn, told)
    said = _sentence(found, anomaly, charged)
    versions = model.id in VERSIONED or any(op.f in ("write", "cas") for op in found.operations)
    slice_ = slice_of(drawn, anomaly.operations, happenings, timed=recorded.timed, versions=versions)
    return Explanation(anomaly, found, told, said, versions, slice_)


def _drawn(operations: Sequence[Operation], charged: Operation | None) -> list[Operation]:
    """As many as a picture holds: the last ones, and the charged one."""
    kept = list(operations[-DRAWN_MAX:])
    return kept if charged is None or charged in kept else [charged, *kept[1:]]


def _with_counted(operations: list[Operation], told: Story) -> list[Operation]:
    """Beside the witness the last of what was counted, which the sentence speaks of."""
    there = {op.id for op in operations}
    return operations + [it.operation for it in told.lines[-COUNTED_MAX:] if it.operation.id not in there]


def _sentence(found: Witness, anomaly: Anomaly, charged: Operation | None) -> str:
    """The plainest that was said: of the whole history, of the witness alone, or with the witness named."""
    for it in (anomaly, found.anomaly):
        if not it.answer:
            return it.sentence
    others = [op for op in found.operations if op is not charged]
    if not others or len(others) > NAMED_MAX or not found.complete:
        return anomaly.sentence
    return say(
        "checkers.no-order-of-these", answer=anomaly.answer, others=say("words.semicolon").join(map(describe, others))
    )


# ── what happened beside


BEGINS, ENDS = "begins ", "ends "  # of a fault, as our own runs write it
STARTS, STOPS = ("start",), ("stop",)  # Jepsen's names


def happenings(recorded: Recorded) -> list[Happening]:
    """The faults and moves of a history, each from its begin to its end where both are told."""
    found: list[Happening] = []
    for remark in recorded.remarks:
        text = remark.text.removeprefix(BEGINS) or remark.kind
        ended = remark.text.removeprefix(ENDS) if remark.text.startswith(ENDS) else None
        place = _begun(found, ended) if ended is not None or remark.kind in STOPS else None
        if place is not None:
            found[place] = replace(found[place], until=remark.at)
        elif ended is None:
            open_ = remark.text.startswith(BEGINS) or remark.kind in STARTS
            found.append(_happening(remark, text, open_))
    return [replace(it, until=NEVER) if it.until == OPEN else it for it in found]


def _begun(found: Sequence[Happening], text: str | None) -> int | None:
    open_ = (place for place in range(len(found) - 1, -1, -1) if found[place].until == OPEN)
    return next((place for place in open_ if text is None or found[place].text == text), None)


def _happening(remark: Remark, text: str, open_: bool) -> Happening:
    kind = "move" if remark.kind == "move" else "fault"
    return Happening(text, remark.at, OPEN if open_ else None, kind)


# ── A history row by row, in the one order of its events: what a screen shows of it that goes through all of it.
#
# Rules:
# 1. A row is one event, a call or a return, or a few of them: what came before what is seen, whatever the clock says.
# 2. Only what is looked at has rows: all operations, those about one key, or those of one anomaly.
# 3. An operation that nobody knows the end of has no event for it; it may take effect at any time after its call.

REACH = 2_000  # events before a row among which one looks for operations that are still under way


class Event(NamedTuple):
    place: int  # in the order of events
    at: int
    operation: Operation


class Rows(NamedTuple):
    """So many rows: sessions with their bars, and the event with which each row begins."""

    slice: Slice
    events: tuple[Event, ...]
    until: int  # the place of the last event

    def row(self, place: int) -> int:
        """In which an event stands; -1 for what was before."""
        return bisect_right(self.events, place, key=lambda event: event.place) - 1

    def row_at(self, at: int) -> int:
        """The first that begins at an instant or later."""
        return bisect_left(self.events, at, key=lambda event: event.at)


class Reel:
    """Where one is in a history: its rows from `first` on."""

    def __init__(self, recorded: Recorded) -> None:
        self.recorded = recorded
        self.first = 0
        self._happened = happenings(recorded)
        self._versions = any(op.f in ("write", "cas") for op in recorded.operations)
        self.events = self._whole = _events(recorded.operations)

    def show(self, operations: Sequence[Operation] | None = None) -> None:
        """These alone, or all."""
        self.events = self._whole if operations is None else _events(operations)

    def about(self, key: str) -> list[Operation]:
        return [op for op in self.recorded.operations if key in keys_of(op)]

    @cached_property
    def nodes(self) -> dict[str, list[Operation]]:
        """What each node was asked, by its name; where nobody recorded that, what each session did."""
        found: dict[str, list[Operation]] = {}
        for op in self.recorded.operations:
            found.setdefault(op.node or op.asked or who(op), []).append(op)
        return {name: found[name] for name in sorted(found, key=lambda name: (len(name), name))}

    def of(self, anomaly: Anomaly) -> list[Operation]:
        named = set(anomaly.operations)
        return [op for op in self.recorded.operations if op.id in named]

    def go_to(self, anomaly: Anomaly, room: int) -> None:
        """To all of its operations where `room` events hold them; else to the answer that is wrong."""
        named = set(anomaly.operations)
        places = [place for place, event in enumerate(self.events) if event.operation.id in named]
        if places and places[-1] - places[0] < room:
            self.first = max(0, places[0] - 1)
        elif places:
            wrong = (place for place in places if self.events[place].operation.id == anomaly.operations[0])
            self.first = max(0, next(wrong, places[-1]) - room // 2)

    def rows(self, count: int, each: int, first_of: Collection[int] = ()) -> Rows:
        """So many, of so many events `each`. The sessions that have one of the operations `first_of` stand first."""
        self.first = max(0, min(self.first, len(self.events) - count * each // 2))
        shown = self.events[self.first : self.first + count * each]
        last = shown[-1].place if shown else 0
        before = (event.operation for event in self.events[max(0, self.first - REACH) : self.first])
        under_way = [op for op in before if op.returned is not None and op.returned > last]
        operations = {op.id: op for op in (*under_way, *(event.operation for event in shown))}
        view = slice_of(list(operations.values()), tuple(first_of), self._happened, versions=self._versions)

        def comes_later(lane: Lane) -> bool:
            return not any(bar.operation in first_of for bar in lane.bars)

        lanes = tuple(sorted(view.lanes, key=comes_later))
        return Rows(Slice(lanes, view.happenings, self.recorded.timed), tuple(shown[::each]), last)


def _events(operations: Sequence[Operation]) -> list[Event]:
    calls = [Event(op.called, op.at, op) for op in operations]
    ended = [op for op in operations if op.returned is not None and op.ended is not None]
    returns = [Event(op.returned or 0, op.ended or 0, op) for op in ended]
    return sorted(calls + returns, key=lambda event: event.place)


def keys_of(op: Operation) -> tuple[str, ...]:
    """A transaction has those of its steps."""
    if is_of_logs(op.value):
        return tuple(it.key for it in messages(op))
    return tuple(str(key) for _, key, _ in op.value) if op.f == TXN else (op.key,)


# ── What was counted: the operations of a witness that a wrong sum, set, seat or lock rests on, and what each came
# to.
#
# Each line says how things stand once its operation is counted: a sum between its least and its most, an element
# that is there or may be, seats taken, who holds a lock. What an answer must reckon with had ended before it was
# asked; what it may reckon with was under way, or nobody knows its end.

Line = tuple[Operation, str]
TAKES, GIVES = ("add", "reserve", "acquire"), ("remove", "cancel", "release")


def tallied(
    model: str, operations: Sequence[Operation], charged: Operation | None, recorded: Recorded
) -> Iterator[Line]:
    ordered = sorted(operations, key=lambda op: op.called)
    if model == "counter":
        return _sums(ordered, charged, beginning(recorded.initial), counter_entries)
    if model == "bank":
        return _sums(ordered, charged, bank_referee.opening_of(recorded), bank_entries)
    if model in ("set", "tickets"):
        return _members(ordered, charged, lambda op, how: say(f"checkers.there-{how}", value=spelt(op.value)))
    if model == "lock" or model.endswith("mutex"):
        return _members(ordered, charged, lambda op, how: say(f"checkers.held-{how}", who=who(op)))
    return ((op, _kept(op)) for op in ordered)


def counter_entries(op: Operation) -> list[tuple[str, Any]]:
    return [(op.key, op.value)] if op.f == "add" and is_number(op.value) else []


def bank_entries(op: Operation) -> list[tuple[str, Any]]:
    try:
        return bank_referee.postings(op) if op.f not in READS else []
    except Undecided:
        return []


def _sums(operations: Sequence[Operation], charged: Operation | None, base: Any, entries: Any) -> Iterator[Line]:
    bounds: dict[str, tuple[Any, Any]] = {}
    for op in operations:
        said = []
        for key, amount in entries(op):
            low, high = _within(bounds.get(key, (exact(base), exact(base))), exact(amount), op, charged)
            bounds[key] = low, high
            said.append(
                f"{named(key, say('checkers.the-sum'))} {low}"
                if low == high
                else say("checkers.sum-between", key=named(key, say("checkers.the-sum")), low=low, high=high)
            )
        yield op, ", ".join(said) or _kept(op)


def _within(bounds: tuple[Any, Any], amount: Any, op: Operation, charged: Operation | None) -> tuple[Any, Any]:
    low, high = bounds
    if refuted(op):
        return low, high
    if happened(op) and (charged is None or op.returned is None or op.returned < charged.called):
        return low + amount, high + amount
    return (low + amount, high) if amount < 0 else (low, high + amount)


def _members(
    operations: Sequence[Operation], charged: Operation | None, says: Callable[[Operation, str], str]
) -> Iterator[Line]:
    """`says` how it is with what an operation takes or gives back: "may be held by eu2"."""
    for op in operations:
        before = charged is None or (op.returned is not None and op.returned < charged.called)
        sure = happened(op) and before
        if op.f in TAKES:
            yield op, says(op, "not" if refuted(op) else "sure" if sure else "maybe")
        elif op.f in GIVES:
            yield op, says(op, "still" if refuted(op) else "gone" if sure else "maybe-gone")
        else:
            yield op, _kept(op)


def _kept(op: Operation) -> str:
    if op.f in READS:
        return (
            f"{named(op.key, say('checkers.it'))}: {spelt(op.value)}" if happened(op) else say("checkers.says-nothing")
        )
    if refuted(op):
        return say("checkers.did-not-happen")
    value = version(op.value, op) if op.f == "write" else ""
    promised = say("checkers.promised") if happened(op) else say("checkers.may-have-happened")
    return f"{value} {promised}".strip()
