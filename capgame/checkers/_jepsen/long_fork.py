"""Long forks, as Jepsen's `long-fork` finds them: two reads that saw two writes arrive in opposite orders.

Each key is written once, by a transaction of its own; others read a group of keys. Of two reads of one group the later
must have seen all that the earlier saw. Snapshot isolation forbids anything else, parallel snapshot isolation does not.
Unknown if a key is written twice.

Complexity: O(n log n): reads in the order of how much they saw must each have seen what the one before saw.
"""

from __future__ import annotations

from collections.abc import Sequence
from itertools import pairwise
from typing import Any

from capgame.checkers.model import (
    Begins,
    Model,
)
from capgame.checkers.referee import happened
from capgame.checkers.sentence import from_node, listed, spelt, who
from capgame.checkers.stats import telling
from capgame.checkers.transactions._micro_ops import READS, REGISTERS
from capgame.checkers.verdict import Anomaly, Budget, Phenomenon, Result, Verdict, charge, result
from capgame.history.operation import Operation, Recorded
from capgame.words import later, say


def _reads_a_group(op: Operation) -> bool:
    return len(op.value) > 1 and all(name in READS for name, _, _ in op.value)


TELLS = telling(later("checkers.group-read"), _reads_a_group)


def check(recorded: Recorded, _budget: Budget) -> Result:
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
    return [_charged(one, two) for one, two in pairwise(ordered) if not _seen(one) <= _seen(two)]


def _seen(op: Operation) -> frozenset[Any]:
    return frozenset(key for _, key, value in op.value if value is not None)


def _charged(one: Operation, two: Operation) -> Anomaly:
    first, second = sorted((one, two), key=lambda op: op.returned or 0)
    said = say("checkers.long-fork", one=_told(first, second), other=_told(second, first))
    return charge(Phenomenon.G_NONADJACENT, said, second, first)


def _told(op: Operation, other: Operation) -> str:
    saw = listed([spelt(key) for key in sorted(_seen(op) - _seen(other), key=str)])
    missed = listed([spelt(key) for key in sorted(_seen(other) - _seen(op), key=str)])
    return say("checkers.fork-saw", who=who(op), saw=saw, missed=missed, when=from_node(op))


# ── as `capgame check` offers it

MODEL = Model(
    id="long-fork",
    title=later("models.long-fork"),
    definition=later("models.long-fork-definition"),
    paper="Kingsbury, Jepsen's long-fork; Sovran et al., Transactional Storage for Geo-replicated Systems, 2011",
    complexity="O(n log n)",
    judge=check,
    things=(REGISTERS,),
    explains=True,
    telling=TELLS,
    begins=Begins.EMPTY,
)
