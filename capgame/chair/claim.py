"""What must hold in a run, and the first wrong answer that breaks it.

Rules:
1. A claim is a set of kinds of wrong answers that break it: live ones, and those that are found at the end, when all is
   quiet and every copy was asked. A level names the kinds, or a contract; a strategy claims a model.
2. Objects other than registers are judged by referees of real time. So of a model that promises less than real time
   only what it says of the object's invariant is left.
3. Some claims are no model that a level names. A regular register (Lamport 1986) is judged as a linearizable one, which
   alone is asked to show every read the same order; whoever promises only to keep adds may bring back what was removed.
4. Who crashes has broken any claim.

| model | may be, live | may be, at the end |
|---|---|---|
| linearizable | nothing | nothing |
| regular | a read under way with a write, older than another read | nothing |
| sequential, both causal, sessions | nothing, of registers and feeds; else as invariant | nothing; else as invariant |
| invariant | old and incomplete answers | nothing |
| eventual | the same, and limits that were overrun | the same limits |
| no-lost-adds | the same | the same limits, and elements that are there again |
| convergent | anything | anything but copies that differ |
"""

from __future__ import annotations

import traceback
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from capgame.checkers.verdict import Kind
from capgame.errors import CapgameError
from capgame.game.judge import CONTRACTS, Charge
from capgame.workloads import WORKLOADS
from capgame.workloads.workload import Workload

CRASH = "crash"  # a kind of violation beside those of wrong answers

ALL = frozenset(Kind)
LIMITS = frozenset((Kind.OVERSOLD, Kind.OVERDRAFT, Kind.DOUBLE_EXECUTION))
TWICE = frozenset((Kind.DOUBLE_ADD, Kind.DOUBLE_CHARGE, Kind.MONEY_MADE, Kind.MONEY_LOST))
OLD = frozenset((Kind.STALE_READ,))
INVERTED = frozenset((Kind.NEW_OLD_INVERSION,))
BACK = frozenset((Kind.RESURRECTED_ITEM,))
INVARIANT, REGULAR = "invariant", "regular"

# By model: the kinds that break it live, and those that break it at the end.
BREAKS: dict[str, tuple[frozenset[Kind], frozenset[Kind]]] = {
    "linearizable": (ALL, ALL),
    REGULAR: (ALL - INVERTED, ALL),
    "sequential": (ALL, ALL),
    "causal": (ALL, ALL),
    "transactional-causal": (ALL, ALL),
    "sessions": (ALL, ALL),
    INVARIANT: (LIMITS | TWICE, ALL - OLD),
    "eventual": (TWICE, ALL - OLD - LIMITS),
    "no-lost-adds": (TWICE, ALL - OLD - LIMITS - BACK),
    "convergent": (frozenset(), frozenset((Kind.DIVERGED_WRITE,))),
    "": (frozenset(), frozenset()),
}
SEEN = frozenset((Kind.LEAK, Kind.LOST_OWN_WRITE, Kind.WENT_BACK))  # only under models without real time
ANY_TIME = ("sequential", "causal", "transactional-causal", "sessions")  # less than real time: rule 2


@dataclass(frozen=True, slots=True)
class Violation:
    """What a run did that was claimed not to happen. `at` in virtual microseconds; `operation` by its number."""

    kind: str
    sentence: str
    at: int
    operation: int = 0


@dataclass(frozen=True, slots=True)
class Claim:
    """What must hold in a run; `why` is what makes it less than the strategy usually claims."""

    model: str
    live: frozenset[Kind]
    end: frozenset[Kind]
    why: str = ""

    def broken(self, charges: Sequence[Charge], live: int) -> Violation | None:
        """The first wrong answer that it forbids; so many of them came before the end was judged."""
        for place, charge in enumerate(charges):
            wrong = charge.anomaly
            if wrong.kind in (self.live if place < live else self.end):
                return Violation(str(wrong.kind), wrong.sentence, wrong.at, wrong.operations[0])
        return None


def claim_of_model(model: str, workload: Workload) -> Claim:
    """What a strategy claims of an object; it names the model."""
    if model in workload.models and model != INVARIANT:
        return Claim(model, ALL, BREAKS[model][1])  # its referee knows the model
    live, end = BREAKS[INVARIANT if model in ANY_TIME else model]
    return Claim(model, live, end)


def claim_against(names: Iterable[str]) -> Claim:
    """That no wrong answer of these kinds comes, nor one that breaks these contracts; without any, none at all."""
    kinds = frozenset(kind for name in names for kind in CONTRACTS.get(name) or (Kind(name),)) or ALL
    return Claim("", kinds, kinds)


def may_break(claim: Claim, workload: Workload, model: str) -> bool:
    """Whether answers of such an object, judged by such a model, can break it at all."""
    strange = frozenset(kind for each in WORKLOADS.values() for kind in each.anomalies) - workload.anomalies
    unseen = frozenset() if model in ("causal", "transactional-causal", "sessions") else SEEN
    return bool((claim.live | claim.end) - strange - unseen)


def judged_by(model: str, workload: type[Workload]) -> str:
    """Which of a workload's models a level names, so that its referee looks for what a claim forbids."""
    if model == REGULAR:
        model = "linearizable"  # rule 3
    weakest = "eventual" if "eventual" in workload.models else workload.models[0]
    return model if model in workload.models else weakest


def crashed(error: Exception, at: int) -> Violation:
    """A crash in one line: what was raised, and where."""
    if isinstance(error, CapgameError):
        return Violation(CRASH, str(error), at)
    place = traceback.extract_tb(error.__traceback__)[-1]
    return Violation(CRASH, f"{type(error).__name__} {error} at {place.name}, line {place.lineno}", at)
