"""Transactions judged as Elle does it: what ruled out which isolation level, and the cycle that proves it."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from typing import Any, TypeVar

from capgame.checkers.model import (
    TRUTH,
    Begins,
    Model,
    ObjectType,
    Takes,
)
from capgame.checkers.transactions import _list_append as list_reads
from capgame.checkers.transactions import _rw_register as register_reads
from capgame.checkers.transactions._graph import (
    APPENDS,
    PROCESS,
    REALTIME,
    REGISTERS,
    RELATIONS,
    Because,
    Cycle,
    Evidence,
    Finding,
    cycles,
    line_of,
    named,
    shown,
    spelt,
    takes,
)
from capgame.checkers.transactions._list_append import Lists
from capgame.checkers.transactions._rw_register import LINEARIZABLE_KEYS, SEQUENTIAL_KEYS, Registers
from capgame.checkers.verdict import Budget, Phenomenon, Result, Verdict, charge
from capgame.history.operation import TXN, Completion, Operation, Recorded
from capgame.words import later, phrase, say

# ── The verdict on a history of transactions: whether the isolation level that was asked for can have held.
#
# Everything that is wrong is found, whatever was asked; charged is what breaks the level.

# ── Isolation levels, which of them are stronger, and the weakest that each anomaly rules out.
#
# Levels are Adya's (read-uncommitted is his PL-1, read-committed PL-2, repeatable-read PL-2.99, consistent-view PL-2+),
# with snapshot isolation as Cerone and Gotsman have it. `strong-session-` adds the order of each process, `strong-`
# real time. Names, order and what is ruled out are those of Elle's consistency models, as far as its definitions are
# complete and its models can be told apart without predicates.
#
# Adya, Weak Consistency, MIT 1999; Cerone and Gotsman, Analysing Snapshot Isolation, PODC 2016.

LEVEL = "consistency-model"  # the parameter that names one, as Elle has it
STRICT = "strict-serializable"
# Each level with those next below it, weakest first: what it promises, and more.
LEVELS: dict[str, tuple[str, ...]] = {
    "read-uncommitted": (),
    "read-committed": ("read-uncommitted",),
    "monotonic-atomic-view": ("read-committed",),
    "cursor-stability": ("read-committed",),
    "consistent-view": ("cursor-stability",),
    "repeatable-read": ("cursor-stability", "monotonic-atomic-view"),
    "snapshot-isolation": ("consistent-view", "monotonic-atomic-view"),
    "serializable": ("repeatable-read", "snapshot-isolation"),
    "strong-session-read-uncommitted": ("read-uncommitted",),
    "strong-session-read-committed": ("read-committed", "strong-session-read-uncommitted"),
    "strong-session-snapshot-isolation": ("snapshot-isolation", "strong-session-read-committed"),
    "strong-session-serializable": ("serializable", "strong-session-snapshot-isolation"),
    "strong-read-uncommitted": ("strong-session-read-uncommitted",),
    "strong-read-committed": ("strong-session-read-committed", "strong-read-uncommitted"),
    "strong-snapshot-isolation": ("strong-session-snapshot-isolation", "strong-read-committed"),
    STRICT: ("strong-session-serializable", "strong-snapshot-isolation"),
}
UNORDERED = "read-uncommitted"  # in the names of levels that only an order of writes can rule out
OTHER_NAMES = {"strong-serializable": STRICT, "conflict-serializable": "serializable"}
RULED_OUT: dict[Phenomenon, tuple[str, ...]] = {
    Phenomenon.G0: ("read-uncommitted",),  # a cycle of writes
    Phenomenon.DUPLICATE_ELEMENTS: ("read-uncommitted",),  # like the next, in no history of Adya's at all
    Phenomenon.GARBAGE_READ: ("read-uncommitted",),
    Phenomenon.G1A: ("read-committed",),  # aborted read
    Phenomenon.G1B: ("read-committed",),  # intermediate read
    Phenomenon.G1C: ("read-committed",),  # circular information flow
    Phenomenon.FUTURE_READ: ("read-committed",),
    Phenomenon.DIRTY_UPDATE: ("read-committed",),
    Phenomenon.INCOMPATIBLE_ORDER: ("read-committed",),
    Phenomenon.LOST_UPDATE: ("cursor-stability",),
    Phenomenon.G_SINGLE: ("consistent-view", "repeatable-read"),  # read skew: one edge of the cycle is rw
    Phenomenon.INTERNAL: ("snapshot-isolation",),
    Phenomenon.G_NONADJACENT: ("snapshot-isolation", "repeatable-read"),  # no two edges of rw follow each other
    Phenomenon.G2: ("repeatable-read",),  # write skew: some do
    Phenomenon.G0_PROCESS: ("strong-session-read-uncommitted",),
    Phenomenon.G1C_PROCESS: ("strong-session-read-committed",),
    Phenomenon.G_SINGLE_PROCESS: ("strong-session-snapshot-isolation",),
    Phenomenon.G_NONADJACENT_PROCESS: ("strong-session-snapshot-isolation",),
    Phenomenon.G2_PROCESS: ("strong-session-serializable",),
    Phenomenon.G0_REALTIME: ("strong-read-uncommitted",),
    Phenomenon.G1C_REALTIME: ("strong-read-committed",),
    Phenomenon.G_SINGLE_REALTIME: ("strong-snapshot-isolation",),
    Phenomenon.G_NONADJACENT_REALTIME: ("strong-snapshot-isolation",),
    Phenomenon.G2_REALTIME: (STRICT,),
}


def impossible(kinds: Iterable[Phenomenon]) -> list[str]:
    """The levels that cannot have held."""
    out: set[str] = {level for kind in kinds for level in RULED_OUT[kind]}
    for level, below in LEVELS.items():  # weaker ones come first
        if not out.isdisjoint(below):
            out.add(level)
    return [level for level in LEVELS if level in out]


def weakest(levels: Collection[str]) -> list[str]:
    """Those of some levels that imply none of the others."""
    return [level for level in levels if not any(below in levels for below in LEVELS[level])]


def strongest_left(out: Collection[str]) -> list[str]:
    """The strongest levels that nothing speaks against."""
    left = [level for level in LEVELS if level not in out]
    implied = {below for level in left for below in LEVELS[level]}
    return [level for level in left if level not in implied]


def not_tested(out: Collection[str], tested: Collection[str]) -> list[str]:
    """The levels that are left, but for those that were tested and what these imply."""
    known = {level for level in tested if level not in out}
    for level in reversed(LEVELS):  # stronger ones come first
        if level in known:
            known.update(LEVELS[level])
    return [level for level in LEVELS if level not in known and level not in out]


def asked_level(parameters: Mapping[str, Any]) -> str:
    """The level that a history is held to."""
    name = str(parameters.get(LEVEL, STRICT)).removeprefix(":")
    return OTHER_NAMES.get(name, name)


def is_level(value: Any) -> bool:
    return asked_level({LEVEL: value}) in LEVELS


# ── judge

WORST_FIRST = list(RULED_OUT)
Learned = TypeVar("Learned", bound=Evidence)


def judge(
    recorded: Recorded,
    budget: Budget,
    learn: Callable[[Recorded], Learned],
    find: Callable[[Learned], Iterable[Finding]],
) -> Result:
    """`learn` makes a graph of a history, `find` says what is wrong without any cycle."""
    evidence = learn(recorded)
    evidence.graph.link_real_time(recorded.operations)
    evidence.graph.link_overlapping(recorded.operations)
    evidence.complete()
    told = [Told(cycle, evidence, recorded) for cycle in cycles(evidence.graph, recorded.operations, budget)]
    found = [(it.kind, it.said, [recorded.operations[place] for place in it.transactions]) for it in find(evidence)]
    found += [(it.cycle.kind, it.sentence(), it.operations) for it in told]
    found.sort(key=lambda it: WORST_FIRST.index(it[0]))
    asked, unclear = asked_level(recorded.parameters), tuple(spelt(key) for key in evidence.unclear)
    out = impossible({kind for kind, _, _ in found})
    broken = tuple(
        charge(kind, said, *operations, at=_answered((*operations, *recorded.operations)))
        for kind, said, operations in found
        if asked in impossible([kind])
    )
    why = say("txn.keys-left-out", count=len(unclear)) if unclear else ""
    tested = evidence.tested()
    if not any(op.completion is Completion.OK for op in recorded.operations):
        why = say("txn.none-ok")
    elif not tested and not unclear:
        why = say("txn.untested")
    verdict = Verdict.INVALID if broken else Verdict.UNKNOWN if why else Verdict.VALID
    smallest, left = min(told, key=lambda it: len(it.names), default=None), strongest_left(out)
    untested = not_tested(
        out, [level for level in LEVELS if evidence.orders_writes or UNORDERED not in level] if tested else ()
    )
    facts = {
        "level": asked,
        "levels_ruled_out": out,
        "weakest_ruled_out": weakest(out),
        "strongest_left": left,
        "levels_tested": [level for level in LEVELS if level not in untested],
        "cycle": smallest and smallest.facts(),
    }
    lines = _lines(smallest, asked, out, untested, complete=not (out or unclear))
    return Result(verdict, broken, why, undecided=unclear, lines=tuple(lines), facts=facts)


def _answered(operations: Iterable[Operation]) -> int:
    """When the first of them that was answered was: nobody may ever have heard of the charged one."""
    return next(op.ended for op in operations if op.ended is not None)


def _lines(
    smallest: Told | None, asked: str, out: Sequence[str], untested: Sequence[str], *, complete: bool
) -> list[str]:
    """The smallest cycle, and the levels in three groups, each by those that imply the others."""
    lines = [] if smallest is None else list(smallest.drawing())
    left, unknown = strongest_left({*out, *untested}), strongest_left(set(LEVELS) - set(untested))
    if out:
        lines.append(say("txn.ruled-out", out=", ".join(weakest(out))))
    if left or not unknown:
        said = say("txn.nothing-against") if complete else say("txn.not-ruled-out")
        lines.append(phrase("{}: {}", said, ", ".join(left) or say("txn.no-level")))
    if unknown:
        lines.append(say("txn.not-tested", unknown=", ".join(unknown)))
    return lines if asked == STRICT else [say("txn.held-to", asked=asked), *lines]


# ── the models


def list_append(recorded: Recorded, budget: Budget) -> Result:
    return judge(recorded, budget, Lists, list_reads.findings)


def rw_register(recorded: Recorded, budget: Budget) -> Result:
    return judge(recorded, budget, Registers, register_reads.findings)


# ── A cycle told in sentences, drawn, and as data: who must have come before whom, and why that cannot be.
#
# ┌─▶ T12  process 3  r 5 [1 2], append 7 4
# │    │  rw: T12 read 5 as [1 2], without the 3 that T15 appended
# │    ▼
# │   T15  process 1  append 5 3
# │    │  realtime: T15 was answered before T12 was asked
# └────┘

SAID_MAX = 5  # steps of a cycle in one sentence


class Told:
    """A cycle with the reason for each of its steps. It begins with whoever is charged: a stale read, not the write."""

    def __init__(self, cycle: Cycle, evidence: Evidence, recorded: Recorded) -> None:
        self.cycle = cycle = cycle.from_reader()
        self.operations = [recorded.operations[place] for place in cycle.transactions]
        self.names = [named(op, recorded) for op in self.operations]
        self._lines = [line_of(op, recorded) for op in self.operations]
        self._because = [self._reason(place, relation, evidence) for place, relation in enumerate(cycle.relations)]

    def _reason(self, place: int, relation: int, evidence: Evidence) -> Because:
        next_ = (place + 1) % len(self.operations)
        before, after = self.operations[place], self.operations[next_]
        if relation == PROCESS:
            said = say("txn.process-order", process=before.process, one=self.names[place], other=self.names[next_])
            return Because(said)
        if relation == REALTIME:
            return Because(say("txn.realtime-order", one=self.names[place], other=self.names[next_]))
        return evidence.because(before, after, relation)

    def sentence(self) -> str:
        """All of it in one sentence; of a long cycle the beginning."""
        said = [because.said for because in self._because[:SAID_MAX]]
        more = len(self._because) - len(said)
        told = say("words.semicolon").join(said) + (say("txn.more-steps", more=more) if more else "")
        return say("txn.cycle", told=told, first=self.names[0])

    def drawing(self) -> Iterator[str]:
        """The transactions one below the other, each with the reason why it came before the next."""
        where = say("txn.cycle-line", first=self.names[0], line=self._lines[0]) if self._lines[0] else ""
        yield say("txn.smallest-cycle", kind=self.cycle.kind, where=where)
        width = max(map(len, self.names))
        for place, (op, relation) in enumerate(zip(self.operations, self.cycle.relations, strict=True)):
            if place:
                yield "│    ▼"
            process = say("judge.process", number=op.process)
            yield f"{'│  ' if place else '┌─▶'} {self.names[place]:{width}}  {process}  {shown(op)}"
            yield f"│    │  {RELATIONS[relation]}: {self._because[place].said}"
        yield "└────┘"

    def facts(self) -> dict[str, Any]:
        """For programs; transactions by their identity."""
        ids = [op.id for op in self.operations]
        steps = zip(ids, ids[1:] + ids[:1], self.cycle.relations, self._because, strict=True)
        return {
            "kind": self.cycle.kind.value,
            "transactions": [
                {"id": op.id, "line": line, "name": name, "process": op.process, "steps": shown(op)}
                for op, line, name in zip(self.operations, self._lines, self.names, strict=True)
            ],
            "steps": [
                {"from": one, "to": two, "relation": RELATIONS[relation], "key": _key(why), "sentence": why.said}
                for one, two, relation, why in steps
            ],
        }


def _key(why: Because) -> str | None:
    return None if why.key is None else spelt(why.key)


# ── as `capgame check` offers them

ISOLATION = {LEVEL: Takes(later("models.an-isolation-level", levels=", ".join(LEVELS)), is_level)}
LIST_APPEND = ObjectType("list-append", {TXN: Takes(later("models.list-steps"), takes(APPENDS, lists=True))}, ISOLATION)
RW_REGISTER = ObjectType(
    "rw-register",
    REGISTERS.operations,
    {**ISOLATION, LINEARIZABLE_KEYS: TRUTH, SEQUENTIAL_KEYS: TRUTH},
)
LIST_APPEND_MODEL = Model(
    id="list-append",
    title=later("models.list-append"),
    definition=later("models.list-append-definition"),
    paper="Kingsbury and Alvaro, Elle: Inferring Isolation Anomalies from Experimental Observations, VLDB 14(3), "
    "2020; Adya, Weak Consistency, MIT 1999",
    complexity="O(n); to find the smallest cycle, what the budget allows",
    judge=list_append,
    things=(LIST_APPEND,),
    explains=True,
    workloads=("txn-list-append",),
    begins=Begins.EMPTY,
)
RW_REGISTER_MODEL = Model(
    id="rw-register",
    title=later("models.rw-register"),
    definition=later("models.rw-register-definition"),
    paper="Kingsbury and Alvaro, Elle: Inferring Isolation Anomalies from Experimental Observations, VLDB 14(3), "
    "2020; Adya, Weak Consistency, MIT 1999",
    complexity="O(n); to find the smallest cycle, what the budget allows",
    judge=rw_register,
    things=(RW_REGISTER,),
    explains=True,
    workloads=("txn-rw-register",),
)
