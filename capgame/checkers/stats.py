"""What a verdict rests on: how the operations of each kind ended, and whether any answer could have been wrong.

Rules:
1. As Jepsen's `stats` checker has it, each `:f` has its own numbers. What was never answered counts as info.
2. A model says which answers it can find wrong (`Telling`). Where a history has none of these, a system that never
   served looks the same as one that is right: the verdict is unknown.
3. An answer of nil is an answer, although a register makes nothing of it (`history/formats/source.py`).
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from operator import attrgetter
from typing import NamedTuple

from capgame.checkers.sentence import listed
from capgame.errors import shorten
from capgame.history.operation import FAIL, INFO, NIL, OK, TXN, Operation, Recorded
from capgame.words import say

ENDING = attrgetter("f", "completion")


class Rates(NamedTuple):
    """How many operations of one kind ended in each way."""

    ok: int
    fail: int
    info: int

    def __str__(self) -> str:
        counted = zip(self, ("ok", "failed", "unsure"), strict=True)
        return listed([say(f"checkers.rate-{how}", count=count) for count, how in counted if count], "")


Stats = Mapping[str, Rates]  # by the name of the operation, in the order of the alphabet


def stats(recorded: Recorded) -> Stats:
    found = Counter(map(ENDING, recorded.operations))
    failed = any(completion is FAIL for _, completion in found)
    nil = Counter(op.f for op in recorded.operations if op.why == NIL) if failed else Counter[str]()
    return {
        f: Rates(found[f, OK] + nil[f], found[f, FAIL] - nil[f], found[f, INFO] + found[f, None])
        for f in sorted({f for f, _ in found})
    }


def total(found: Stats) -> Rates:
    return Rates(*map(sum, zip(*found.values(), strict=True)))


def warnings(found: Stats) -> Iterator[str]:
    """One for each kind of which none succeeded."""
    for f, rates in found.items():
        if not rates.ok:
            yield say("checkers.never-ok", f=shorten(f), rates=rates)


# ── Whether anything was tested


class Telling(NamedTuple):
    """The operations whose answers a model can find wrong."""

    name: str  # "read or cas"
    tells: Callable[[Operation], bool]
    nil: bool = False  # also where they were answered with nil


Tells = Callable[[Recorded], Telling]  # nearly always the same for all histories


def telling(name: str, tells: Callable[[Operation], bool], *, nil: bool = False) -> Tells:
    return lambda _recorded: Telling(name, tells, nil)


def answers(*names: str) -> Tells:
    return lambda _recorded: Telling(listed(names, "or"), lambda op: op.f in names)


def untested(recorded: Recorded, wanted: Telling) -> str:
    """Why no answer could have been wrong; nothing where one could."""
    if any(wanted.tells(op) and _answered(op, wanted) for op in recorded.operations):
        return ""
    asked = [op for op in recorded.operations if wanted.tells(op)]
    if not asked:
        said = say("checkers.untested-none", name=wanted.name)
        served = any(op.completion is OK for op in recorded.operations)
        return (
            said
            if served
            else say("checkers.nor-succeeded", said=said, look=_look_at(recorded.operations[0], recorded))
        )
    names = {op.f for op in asked}
    name = wanted.name if TXN in names else listed(sorted(names), "or")
    nil = next((op for op in asked if op.why == NIL), None)
    if nil is not None:
        return say("checkers.untested-nil", name=name, line=_line(nil, recorded))
    return say("checkers.untested-failed", name=name, look=_look_at(asked[0], recorded))


def _answered(op: Operation, wanted: Telling) -> bool:
    """Whether it says anything of the state; a truthful no does."""
    return op.completion is OK or (op.completion is FAIL and bool(op.no or (wanted.nil and op.why == NIL)))


def _look_at(op: Operation, recorded: Recorded) -> str:
    """Where to find why, beginning with the first of them."""
    how = "checkers.see-failed" if op.completion is FAIL else "checkers.see-open"
    return say(how, line=_line(op, recorded), f=shorten(op.f)) + (f": {shorten(op.why)}" if op.why else "")


def _line(op: Operation, recorded: Recorded) -> str:
    return (
        say("checkers.line", line=recorded.lines[op.id - 1]) if recorded.lines else say("checkers.operation", id=op.id)
    )
