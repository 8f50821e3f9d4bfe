"""Linearizable registers, and their live referee.

Definition: each operation takes effect at one instant between its call and its return, and a read returns the value
that was written last. (M. Herlihy and J. Wing, Linearizability, ACM TOPLAS 12(3), 1990)
Paper: P. Gibbons and E. Korach, Testing Shared Memories, SIAM J. Computing 26(4), 1997, for values written once.
Complexity: O(n log n) where every value is written once to its key; else that of the search (`order_search.py`).

A read is charged at its completion if no order of the operations accepted so far, it included, explains it: each
operation takes effect at one instant between its call and its return, and reads return the last write. It is then set
aside, and the story goes on without it. The judgement is that of Gibbons and Korach's zones, kept online: O(log n + c)
amortized for an operation on a key, c being how many operations on that key are open at once.

Rules:
1. What completed `ok` binds. What is open or `info` may have happened or not. What failed did not happen, and a failed
   read says nothing.
2. A write says nothing that could be wrong, so it is never charged: only what returns knowledge is.
3. One completion, at most one charge. A write that fails after it was read charges the first of its reads (the
   others are set aside with it).
4. Charging is greedy, not minimal: taking one charge back would change later ones.
5. `node` and `at` name and explain, and never decide.
"""

from __future__ import annotations

from array import array
from bisect import bisect_left
from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from dataclasses import fields, replace
from operator import attrgetter
from typing import Any

from capgame.checkers import _impossible as impossible
from capgame.checkers import _linearizable as linearizable
from capgame.checkers import sentence
from capgame.checkers._impossible import without_idle
from capgame.checkers._linearizable import Searched
from capgame.checkers.durability import Finals
from capgame.checkers.order_search import ILLEGAL, NOTHING, Nature, Search
from capgame.checkers.verdict import (
    NEVER,
    Anomaly,
    Budget,
    Call,
    Check,
    Kind,
    Referee,
    Result,
    Spent,
    Verdict,
    by_key,
    charge,
    charges,
    unlimited,
)
from capgame.errors import Undecided
from capgame.history.operation import FAIL, OK, Completion, Operation, Recorded
from capgame.values import sequential
from capgame.values.sequential import CAS, FEED_READ, INITIAL, POST, READ, SET_ACL, WRITE, Feed, State
from capgame.words import say

MANY = 8  # operations of a key, below which it may well be that nothing was asked of it


class RegisterReferee:
    """Fed each invocation and each completion in order; says which completion made the story impossible."""

    def __init__(self, context: sentence.Context = sentence.no_context, initial: Any = INITIAL) -> None:
        self._keys: dict[str, KeyZones] = {}
        self._context = context
        self._initial = initial

    def invoke(self, op: Operation) -> None:
        if op.f != WRITE:
            return
        zones = self._zones(op.key)
        assert op.value is not None
        if op.value in zones.values:
            raise Undecided(say("checkers.register-twice", value=op.value, key=op.key))
        zones.values[op.value] = Zone(op)

    def complete(self, op: Operation) -> Anomaly | None:
        if op.f == READ:
            told = op.completion is OK and (op.value is not None or self._initial is None)
            return self._read(op) if told else None
        assert op.f == WRITE, f"register: {op.f} is neither read nor write"
        return self._write(op)

    def _zones(self, key: str) -> KeyZones:
        zones = self._keys.get(key)
        if zones is None:
            zones = self._keys[key] = KeyZones(self._initial)
        return zones

    def _read(self, read: Operation) -> Anomaly | None:
        zones = self._zones(read.key)
        zone = zones.values.get(read.value)
        if zone is None or zone.failed:
            return self._phantom(read, zone)
        return None if zones.fits(zone, read) else self._outdated(read, zones, zone)

    def _write(self, write: Operation) -> Anomaly | None:
        zones = self._keys[write.key]
        assert write.value is not None
        zone = zones.values[write.value]
        if write.completion is OK and zone.first_return == NEVER:
            zones.appear(zone, write)
        elif write.completion is FAIL:
            zones.refute(zone)
            return self._dirty(zone, write) if zone.first_return != NEVER else None
        return None

    def _phantom(self, read: Operation, zone: Zone | None) -> Anomaly:
        """Nobody had written the value, or its write had failed."""
        if zone is None:
            return charge(Kind.PHANTOM_READ, sentence.unwritten(read, self._context), read)
        assert zone.write is not None
        return charge(Kind.PHANTOM_READ, sentence.refused(read, zone.write, self._context), read, zone.write)

    def _dirty(self, zone: Zone, write: Operation) -> Anomaly:
        """The write failed only after it had been read."""
        assert zone.first is not None
        assert write.ended is not None
        said = sentence.refused(zone.first, write, self._context)
        return charge(Kind.PHANTOM_READ, said, zone.first, write, at=write.ended)

    def _outdated(self, read: Operation, zones: KeyZones, zone: Zone) -> Anomaly:
        """A newer value forbids this read: by an acknowledged write if there is one, else by another read."""
        rivals = list(zones.newer(zone, read.called))
        for rival in rivals:
            write = rival.write
            assert write is not None  # nothing is older than the initial value
            if _acknowledged(write, read.called) and write.called > zone.first_return:
                return charge(Kind.STALE_READ, sentence.stale(read, write, self._context), read, write)
        return self._inverted(read, rivals[0])

    def _inverted(self, read: Operation, rival: Zone) -> Anomaly:
        """`rival` was returned before the read was asked, and a read of it (or its write) began after the old value."""
        first, last, write = rival.first, rival.last, rival.write
        assert first is not None
        assert last is not None
        assert write is not None
        if last.f == READ and last.returned is not None and last.returned < read.called:
            first = last
        if first.f == READ:
            said = sentence.inverted(read, first, self._context)
        else:  # a write that began too early to prove itself newer, and a read that proves it but was still open
            said = sentence.inverted_by_two(read, first, last, self._context)
        return charge(Kind.NEW_OLD_INVERSION, said, read, write, first, last)


def check(recorded: Recorded, budget: Budget, context: sentence.Context = sentence.no_context) -> Result:
    """The whole history: by zones, as it would have been judged live; by search where a value was written twice,
    or there is a cas."""
    keys, initial = by_key(recorded.operations), recorded.initial
    found = {key: outline.verdict() for key, outline in outlines(_telling(keys, recorded), initial).items()}
    by_zones = tuple(key for key in keys if found.get(key) is not Verdict.UNKNOWN)
    wrong = [key for key in by_zones if found.get(key) is Verdict.INVALID]
    hard = {key: without_idle(keys[key]) for key, verdict in found.items() if verdict is Verdict.UNKNOWN}
    try:
        budget.step(len(recorded.operations))
        operations = [op for key in wrong for op in keys[key]]
        anomalies = list(charges(RegisterReferee(context, initial), operations, unlimited()))
    except Spent as spent:
        return Result(Verdict.UNKNOWN, (), str(spent), (), tuple(keys))
    rest = linearizable.judge(hard, initial, THING, budget) if hard else Result(Verdict.VALID)
    decided = (*by_zones, *rest.decided)
    if not anomalies:
        return replace(rest, decided=decided)
    return Result(Verdict.INVALID, (*anomalies, *rest.anomalies), rest.why, decided, rest.undecided)


def _telling(keys: Mapping[str, Sequence[Operation]], recorded: Recorded) -> Sequence[Operation]:
    """The operations, but for keys that nobody asked anything of: to know that is only worth it where keys are many."""
    if len(keys) * MANY < len(recorded.operations):
        return recorded.operations
    told = {op.key for op in recorded.operations if op.f != WRITE}
    return [op for op in recorded.operations if op.key in told]


def _acknowledged(write: Operation, before: int) -> bool:
    return write.completion is OK and write.returned is not None and write.returned < before


# ── The zones of one register key, kept online.
#
# A value's zone is all that its operations say about when it was the register's value: `first_return`, the first return
# of its write or of a read of it, and `last_call`, the last call of any of them. Some operation of v was over before
# some operation of u began exactly if `v.first_return < u.last_call`; then v came before u. Two values of which each
# came before the other contradict each other, and if every value is written once and no two contradict each other, the
# key is linearizable (P. Gibbons and E. Korach, Testing Shared Memories, SIAM J. Computing 26(4), 1997, section 4:
# forward zones are disjoint, and no backward zone lies inside a forward one; a zone is forward if first_return <
# last_call).
#
# Rules:
# 1. A write that nobody acknowledged and nobody read has no zone: it may never have happened.
# 2. One that was read did happen, but its end is unknown: only its reads count towards `first_return`.
# 3. A failed write did not happen.
# 4. Values enter `order` when they first return, so `order` is sorted by `first_return`, which never changes again;
#    only `last_call` grows, and only when a value is read.
#
# So a read of v needs a look only at the values that first returned between v's old `last_call` and the read's call.
# Those that do not contradict had an operation open when v first returned, and no stretch is looked at twice for one
# value: an accepted read costs O(log n + c) amortized, c being how many operations on the key are open at once.
# A charged read may look at every value newer than the last accepted read of v, to find the best proof.


class Zone:
    """One value of one key. `write` is None for the initial value; `first` and `last` made the two indices."""

    __slots__ = ("failed", "first", "first_return", "last", "last_call", "write")

    def __init__(self, write: Operation | None) -> None:
        self.write = write
        self.failed = False
        self.first: Operation | None = None
        self.last = write
        self.first_return = NEVER
        self.last_call = -1 if write is None else write.called


class KeyZones:
    """All values of one key: what the accepted answers say so far."""

    __slots__ = ("order", "returns", "values")

    def __init__(self, initial: Any = INITIAL) -> None:
        origin = Zone(None)  # written before the first event, by nobody
        origin.first_return = -1
        self.values: dict[Any, Zone] = {initial: origin}
        self.order: list[Zone] = [origin]  # values that took effect, by first_return
        self.returns: list[int] = [-1]  # their first_return

    def fits(self, zone: Zone, read: Operation) -> bool:
        """Take a completed read of the value in, unless that makes the story impossible."""
        if zone.first_return == NEVER:
            self.appear(zone, read)  # it came before nothing that has been called so far, so nothing forbids it
        elif self.returns[-1] > zone.last_call < read.called and any(self.newer(zone, read.called)):
            return False
        if read.called > zone.last_call:
            zone.last_call = read.called
            zone.last = read
        return True

    def newer(self, zone: Zone, called: int) -> Iterator[Zone]:
        """Values that forbid a read of this one called at `called`, the last to return first: they were returned
        before that call, and one of their operations was called after this value had been returned.
        """
        index = bisect_left(self.returns, called) - 1
        while self.returns[index] > zone.last_call:
            rival = self.order[index]
            if rival.last_call > zone.first_return:
                yield rival
            index -= 1

    def appear(self, zone: Zone, op: Operation) -> None:
        """The value returned for the first time, by the end of `op`."""
        assert op.returned is not None
        zone.first = op
        zone.first_return = op.returned
        self.order.append(zone)
        self.returns.append(op.returned)

    def refute(self, zone: Zone) -> None:
        """The value's write failed: it never was the register's value, and can forbid nothing."""
        zone.failed = True
        zone.last_call = -1


class Outline:
    """All zones of one key, when everything on it is over: each value's first return and last call.

    Arrays, since they keep what belongs together in memory: that is what a million operations take their time for.
    """

    __slots__ = ("begun", "early", "first", "last", "places", "refuted", "told_apart")

    def __init__(self, initial: Any) -> None:
        self.places = {initial: 0}  # of values in the arrays
        self.begun = array("q", [-1])  # when values were written; never, if the write failed
        self.first = array("q", [-1])
        self.last = array("q", [-1])
        self.early: list[Operation] = []  # reads that were called before their value's write
        self.refuted = False  # something was read that nobody had written
        self.told_apart = True  # there are only reads and writes, and no value was written twice

    def verdict(self) -> Verdict:
        """Whether the key is linearizable; unknown if its values are not told apart."""
        if not self.told_apart:
            return Verdict.UNKNOWN
        for op in self.early:
            self._read(op, self.places.get(op.value))
        return Verdict.VALID if not self.refuted and _compatible(self.first, self.last) else Verdict.INVALID

    def write(self, op: Operation) -> None:
        value = op.value
        if value in self.places or value is None:
            self.told_apart = False
            return
        self.places[value] = len(self.begun)
        self.begun.append(NEVER if op.completion is FAIL else op.called)
        self.first.append(op.returned if op.completion is OK and op.returned is not None else NEVER)
        self.last.append(op.called)

    def read(self, op: Operation) -> None:
        place = self.places.get(op.value)
        if place is None:
            self.early.append(op)
        else:
            self._read(op, place)

    def _read(self, op: Operation, place: int | None) -> None:
        returned = op.returned
        assert returned is not None
        if place is None or self.begun[place] > returned:
            self.refuted = True
            return
        if returned < self.first[place]:
            self.first[place] = returned
        if op.called > self.last[place]:
            self.last[place] = op.called


def outlines(operations: Iterable[Operation], initial: Any) -> dict[str, Outline]:
    """The zones of each key: the same judgement as a `KeyZones` comes to answer by answer, but not whom to charge.

    One pass in the order of the history, since a million operations are read faster in the order they lie in.
    """
    found: dict[str, Outline] = {}
    for op in operations:
        outline = found.get(op.key)
        if outline is None:
            outline = found[op.key] = Outline(initial)
        if not outline.told_apart:
            continue  # whatever follows, zones cannot judge the key
        if op.f == READ:
            if op.completion is OK and (op.value is not None or initial is None):
                outline.read(op)
        elif op.f == WRITE:
            outline.write(op)
        else:
            outline.told_apart = False
    return found


def _compatible(first: Sequence[int], last: Sequence[int]) -> bool:
    """Whether no two zones contradict each other: values from their first return to their last call."""
    span = max(last) + 2
    forward = sorted((begin + 1) * span + end for begin, end in zip(first, last, strict=True) if begin < end)
    begins = [code // span - 1 for code in forward]
    ends = [code % span for code in forward]
    if any(end > begin for end, begin in zip(ends, begins[1:], strict=False)):
        return False
    for end, begin in zip(first, last, strict=True):
        if begin <= end != NEVER:  # a backward zone
            index = bisect_left(begins, begin) - 1
            if index >= 0 and end < ends[index]:
                return False
    return True


# ── Registers as the search needs them, with compare-and-set or without, of any values.
#
# An optional write of a value that nobody read or expected can only matter by what it overwrites, so all of these are
# alike, whatever they write.


def step(call: Call, state: State) -> State:
    if call.f == READ:
        return state if state == call.argument else ILLEGAL
    if call.f == WRITE:
        return call.argument
    old, new = call.argument
    if state == old:
        return ILLEGAL if call.no else new
    return state if call.no or call.returned == NEVER else ILLEGAL


def needs(call: Call) -> Any:
    """The value that the register must have."""
    if call.f == READ:
        return call.argument
    return call.argument[0] if call.f == CAS and not call.no else NOTHING


def makes(call: Call) -> Any:
    """The value that it then has."""
    return call.argument[1] if call.f == CAS else call.argument


def nature(calls: Sequence[Call]) -> Nature:
    """Of registers, when these calls are all there will ever be."""
    wanted = {call.argument for call in calls if call.f == READ}
    wanted |= {call.argument[0] for call in calls if call.f == CAS}

    def alike(call: Call) -> Hashable:
        return (call.f,) if call.f == WRITE and call.argument not in wanted else (call.f, call.argument)

    return Nature(alike, needs, makes)


def begin(calls: Sequence[Call], initial: Any) -> Search:
    """The search of one register."""
    return Search(calls, step, [(initial, frozenset())], nature(calls))


THING = Searched(begin, impossible.charge_for, impossible.alone)


# ── Feeds as the registers that they are: each user's latest post and friend list, under any model of registers.
#
# A read of a feed is two reads of one session, the post first; `set-acl` and `post` are writes. So a reader who saw a
# post must see the list that its author had set or seen before, or what came after it: else something leaked.
#
# The other way round it leaks as well: an author takes a post down, then opens the list, and a reader has the old post
# with the new list (Lloyd et al. 2011, COPS-GT). Two reads may do that, one may not: where a model has a read return
# what was there at one moment (`at_once`), it is judged as post, list, and the same post again.
#
# Complexity: that of the model for registers.

FEED = Feed()
ID = "feed"  # of the workload
UPDATES = (POST, SET_ACL)
_OUTCOME = attrgetter(*[field.name for field in fields(Operation)][6:])  # all that stands behind its value


class FeedReferee:
    """Hands a register's judge what it understands, and charges each answer once."""

    def __init__(self, judge: Referee, *, at_once: bool = False) -> None:
        self._judge = judge
        self._at_once = at_once
        self._writes: dict[int, Operation] = {}

    def invoke(self, op: Operation) -> None:
        if op.f != FEED_READ:
            (write,) = as_registers(op)
            self._writes[op.id] = write
            self._judge.invoke(write)

    def complete(self, op: Operation) -> Anomaly | None:
        """The charge for this completion: a reader is charged once, for the post or for the list."""
        if op.f != FEED_READ:
            return self._judge.complete(_ended(self._writes[op.id], op))
        if op.completion is not Completion.OK:
            return None
        charges = []
        for read in as_answered(op, at_once=self._at_once):
            self._judge.invoke(read)
            charges.append(self._judge.complete(read))
        return next(filter(None, charges), None)


def as_registers(op: Operation) -> tuple[Operation, ...]:
    """An operation on a feed as operations on registers, in their order."""
    keys = FEED.keys(op.f, op.key, op.value)
    if op.f != FEED_READ:
        return (_part(op, sequential.WRITE, keys[0], op.value),)
    values = op.value if op.value is not None else (None, None)
    return tuple([_part(op, sequential.READ, key, value) for key, value in zip(keys, values, strict=True)])


def _part(op: Operation, f: str, key: str, value: Any) -> Operation:
    """A copy: every read of a run has three, and `replace` takes three times as long."""
    return Operation(op.id, op.process, op.group, f, key, value, *_OUTCOME(op))


def as_answered(op: Operation, *, at_once: bool) -> tuple[Operation, ...]:
    """The same, where what a reader was told has to fit together: the post once more, behind the list."""
    parts = as_registers(op)
    if not at_once or op.f != FEED_READ:
        return parts
    post = parts[0]
    return (*parts, _part(post, post.f, post.key, post.value))


def all_as_registers(operations: Iterable[Operation], *, at_once: bool = False) -> list[Operation]:
    return [part for op in operations for part in as_answered(op, at_once=at_once)]


def checked(check: Check, *, at_once: bool = False) -> Check:
    """The check of a model of registers, which understands feeds as well. A reader is charged once."""

    def judge(recorded: Recorded, budget: Budget) -> Result:
        if not is_feed(recorded):
            return check(recorded, budget)
        found = check(replace(recorded, operations=all_as_registers(recorded.operations, at_once=at_once)), budget)
        once = {anomaly.operations[0]: anomaly for anomaly in reversed(found.anomalies)}
        return replace(found, anomalies=tuple(reversed(once.values())))

    return judge


def is_feed(recorded: Recorded) -> bool:
    return recorded.workload == ID or any(op.f in UPDATES for op in recorded.operations)


def register_by_register(operations: Iterable[Operation]) -> list[Operation]:
    """As registers, each with an identity: the read of the list has that of its question, below zero."""
    parts = (part for op in operations for part in enumerate(as_registers(op)))
    return [replace(part, id=-part.id) if place else part for place, part in parts]


def finals_as_registers(finals: Finals) -> Finals:
    """What each replica showed at the end, by register."""
    found: dict[str, dict[str, Any]] = {}
    for key, shown in finals.items():
        for place, name in enumerate(FEED.keys(FEED_READ, key, None)):
            found[name] = {node: value[place] for node, value in shown.items()}
    return found


def _ended(write: Operation, op: Operation) -> Operation:
    write.completion, write.ended, write.returned = op.completion, op.ended, op.returned
    write.node, write.why = op.node, op.why
    return write
