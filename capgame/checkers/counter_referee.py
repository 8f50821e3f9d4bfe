"""The counter: `add n`, which may be negative, and `read`, the sum of all adds.

Definition. A read is right if it lies between two sums:

    least   what had been added for certain before it was asked (adds that were acknowledged before its call),
            and all negative adds that had been sent before it was answered
    most    all positive adds that had been sent before it was answered,
            and the negative ones that had been acknowledged before it was asked

Each read is judged by itself. An add that is open or `info` may count or not, for ever; one that failed does not. It is
the counter checker of Jepsen (K. Kingsbury, jepsen.checker/counter), with negative adds. It judges the bounds, no more:
between them a sum may be one that no set of adds makes (reading 3 when two adds of 2 are under way), and two reads one
after the other may go back while an add is under way. To decide whether some set of adds makes the sum is subset sum.

Kinds, from what the client history knows:

    an older state explains it (acknowledged adds are missing)        stale-read
    no set of adds comes that far, even without those                 double-add
    nobody had sent an add of that sign, or the one it needs failed   phantom-read

Complexity: O(1) amortized for an operation, and see `sums.py` for adds that fail after they were counted.
The end of a run is judged by `sums.py`: lost and doubled adds, replicas that disagree.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

from capgame.checkers import sentence as phrases
from capgame.checkers.durability import Ending
from capgame.checkers.model import NUMBER, Begins, Model, ObjectType, Takes, answers
from capgame.checkers.sentence import Context, from_node, named, no_context, phrase, say, spelt, who
from capgame.checkers.sums import Broken, Kinds, Ledger, Mark, Posting, beginning, imbalance, in_decimals, is_number
from capgame.checkers.verdict import (
    Anomaly,
    Budget,
    Kind,
    Result,
    Verdict,
    by_key,
    charge,
    happened,
    judge,
    refuted,
    unlimited,
)
from capgame.errors import Undecided
from capgame.history.operation import Operation, Recorded
from capgame.values.sequential import ADD, COUNTER_READ
from capgame.words import later

KINDS = Kinds(
    credit_lost=Kind.LOST_ADD, credit_twice=Kind.DOUBLE_ADD, debit_lost=Kind.LOST_ADD, debit_twice=Kind.DOUBLE_ADD
)


class CounterReferee:
    """Judges counters, one ledger a key."""

    def __init__(self, context: Context = no_context, initial: Any = 0, budget: Budget | None = None) -> None:
        self.unjudged: dict[str, str] = {}
        self._context = context
        self._initial = beginning(initial)
        self._budget = budget or unlimited()
        self._ledgers: dict[str, Ledger] = {}

    def invoke(self, op: Operation) -> None:
        """An add may count from now on; a read finds what is certain by now."""
        ledger = self._ledger(op.key)
        if op.f == COUNTER_READ:
            ledger.ask(op)
        elif op.f == ADD and is_number(op.value):
            ledger.begin(op, op.value)
        else:
            raise Undecided(say("checkers.counter-foreign", f=op.f, value=op.value, add=ADD, counter_read=COUNTER_READ))

    def complete(self, op: Operation) -> Anomaly | None:
        """The charge, if a read is outside its bounds, or an add fails that a read had needed."""
        ledger = self._ledger(op.key)
        if op.f == COUNTER_READ:
            mark = ledger.asked(op)
            return self._read(op, ledger, mark) if happened(op) and op.value is not None else None
        if happened(op):
            ledger.happened(op)
        elif refuted(op):
            broken = ledger.withdrawn(op)
            return self._refused(broken[0], op) if broken else None
        else:
            ledger.unsure(op)
        return None

    def _ledger(self, key: str) -> Ledger:
        ledger = self._ledgers.get(key)
        if ledger is None:
            ledger = self._ledgers[key] = Ledger(self._initial, self._budget)
        return ledger

    def _read(self, read: Operation, ledger: Ledger, mark: Mark) -> Anomaly | None:
        if not is_number(read.value):
            return self._charge(Kind.PHANTOM_READ, say("judge.no-sum"), read)
        low, high = ledger.low(mark), ledger.high(mark)
        if low <= read.value <= high:
            ledger.on_plus.add(read, high - read.value)
            ledger.on_minus.add(read, read.value - low)
            return None
        if read.value < low:
            return self._below(read, ledger, mark, low)
        return self._above(read, ledger, mark, high)

    def _below(self, read: Operation, ledger: Ledger, mark: Mark, low: Any) -> Anomaly:
        why = say("judge.sum-at-least", sum=low)
        if read.value >= ledger.base - ledger.may[1]:
            return self._charge(Kind.STALE_READ, why, read, mark.raised)
        return self._charge(Kind.DOUBLE_ADD if ledger.may[1] else Kind.PHANTOM_READ, why, read)

    def _above(self, read: Operation, ledger: Ledger, mark: Mark, high: Any) -> Anomaly:
        why = say("judge.sum-at-most", sum=high)
        if read.value <= ledger.base + ledger.may[0]:
            return self._charge(Kind.STALE_READ, why, read, mark.lowered)
        return self._charge(Kind.DOUBLE_ADD if ledger.may[0] else Kind.PHANTOM_READ, why, read)

    def _refused(self, broken: Broken, add: Operation) -> Anomaly:
        why = say("judge.add-then-refused", who=phrases.who(add), value=add.value, when=phrases.by_node(add))
        return self._charge(Kind.PHANTOM_READ, why, broken.op, add, at=add.ended)

    def _charge(
        self, kind: Kind, why: str, read: Operation, *proof: Operation | None, at: int | None = None
    ) -> Anomaly:
        found = f"{read.key}={phrases.plainly(read.value)}" if read.key else phrases.plainly(read.value)
        said = phrase("{}, {}", say("judge.read", who=who(read), value=found, when=from_node(read)), why)
        return charge(kind, phrases.explained(said, read, self._context), read, *phrases.first(proof), at=at)


def check(recorded: Recorded, budget: Budget) -> Result:
    return judge(CounterReferee(initial=recorded.initial, budget=budget), recorded, budget)


def finish(ending: Ending, initial: Any = 0) -> list[Anomaly]:
    """Adds that are gone at the end, or were counted more than once, and keys whose replicas disagree."""
    entries: dict[str, list[Posting]] = {}
    for op in ending.operations:
        if op.f == ADD and is_number(op.value):
            entries.setdefault(op.key, []).append(Posting(op, op.value))
    return imbalance(entries, ending, beginning(initial), KINDS)


# ── A counter whose reads may come late, as Maelstrom's `pn-counter` and `g-counter` judge it: at the end it is
# right.
#
# A final read returns the sum of all acknowledged adds and of some of those that nobody knows the end of. What was
# read before that says nothing. Maelstrom marks its final reads with `:final?`; in a history without such a mark
# those are final that were asked when no add was to complete any more.
#
# Complexity: O(n), and the number of different sums of adds without an end, up to SUMS_MAX.

SUMS_MAX = 100_000


def pn_check(recorded: Recorded, _budget: Budget) -> Result:
    adds = [op for op in recorded.operations if op.f == ADD]
    finals = list(filter(happened, _final_reads(recorded, adds)))
    if not finals:
        why = say("checkers.no-final-read")
        return Result(Verdict.UNKNOWN, why=why if recorded.final else say("checkers.no-late-read"))
    anomalies = []
    added = by_key(adds)
    for key, reads in by_key(finals).items():
        own = added.get(key, [])
        sums = _sums(own, beginning(recorded.initial))
        if sums is None:
            why = say("checkers.too-many-sums", key=named(key, say("checkers.the-counter")), count=len(own))
            return Result(Verdict.UNKNOWN, why=why)
        least, most = min(sums), max(sums)
        for op in reads:
            if not is_number(op.value):
                said = say("checkers.read-no-sum", who=who(op), value=spelt(op.value), when=from_node(op))
                anomalies.append(charge(Kind.PHANTOM_READ, said, op))
            elif op.value not in sums:
                kind = Kind.LOST_ADD if op.value < least else Kind.DOUBLE_ADD
                had = (
                    str(least)
                    if least == most
                    else say("checkers.one-of-sums", count=len(sums), least=least, most=most)
                )
                said = say("checkers.counter-differs", who=who(op), value=op.value, when=from_node(op), had=had)
                anomalies.append(charge(kind, said, op))
    return Result(Verdict.INVALID if anomalies else Verdict.VALID, tuple(anomalies))


def _final_reads(recorded: Recorded, adds: Sequence[Operation]) -> Iterator[Operation]:
    reads = (op for op in recorded.operations if op.f != ADD)
    if recorded.final:
        return (op for op in reads if op.id in recorded.final)
    last = max((op.returned for op in adds if op.returned is not None), default=-1)
    return (op for op in reads if op.called > last)


def _sums(adds: list[Operation], begun: int) -> set[int] | None:
    """All that the counter may hold; None if that is too much."""
    sums = {begun + sum(op.value for op in adds if happened(op))}
    for op in adds:
        if not happened(op) and not refuted(op):
            sums |= {each + op.value for each in sums}
            if len(sums) > SUMS_MAX:
                return None
    return sums


# ── as `capgame check` offers them

SUM = Takes(later("records.a-number"), is_number, judged=True)
COUNTER = ObjectType("counter", {"read": SUM, "add": NUMBER})
MODEL = Model(
    id="counter",
    title=later("models.counter"),
    definition=later("models.counter-definition"),
    paper="Kingsbury, Jepsen's counter checker",
    complexity="O(n), and O(operations open at once) for each add that fails",
    judge=in_decimals(check),
    things=(COUNTER,),
    telling=answers("read"),
    begins=Begins.NUMBER,
    late=("pn-counter", "durability"),
)
PN_MODEL = Model(
    id="pn-counter",
    title=later("models.late-counter"),
    definition=later("models.late-counter-definition"),
    paper="Kingsbury, Maelstrom's pn-counter and g-counter",
    complexity="O(n), and the number of sums that adds without an end make possible",
    judge=in_decimals(pn_check),
    things=(COUNTER,),
    telling=answers("read"),
    workloads=("g-counter",),
    begins=Begins.NUMBER,
)
