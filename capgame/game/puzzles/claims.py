"""Safety claims: which anomalies must not occur in a run.

1. A claim is two sets of forbidden anomalies: those detected during the run (live), and those detected at the end, when
   the cluster is quiet and every replica has been read. A level names anomalies or contracts; a strategy claims a
   consistency model.
2. Data types other than registers and feeds have only real-time checkers. For them, a model that does not promise
   real-time order is reduced to the data type's invariant.
3. Some claimed models cannot be named in a level. A regular register (Lamport 1986) is checked as linearizable with
   new-old inversions allowed. `no-lost-adds` allows removed elements to come back.
4. An exception in a strategy violates every claim.

| Model | Allowed live | Allowed at the end |
|---|---|---|
| linearizable | nothing | nothing |
| regular | new-old inversions | nothing |
| sequential, both causal, sessions | nothing, or as invariant (rule 2) | nothing, or as invariant |
| invariant | stale and incomplete answers | stale reads |
| eventual | the same, and exceeded limits | the same, and exceeded limits |
| no-lost-adds | as eventual | as eventual, and resurrected elements |
| convergent | anything | anything except diverged replicas |
"""

from __future__ import annotations

import traceback
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.contracts import CONTRACTS
from capgame.errors import CapgameError
from capgame.game.scoring.judge import Charge
from capgame.sim.workloads.base import Workload

CRASH_VIOLATION = "crash"  # the `kind` of a violation that is not an anomaly

ALL_ANOMALIES = frozenset(AnomalyKind)
LIMIT_ANOMALIES = frozenset((AnomalyKind.OVERSOLD, AnomalyKind.OVERDRAFT, AnomalyKind.DOUBLE_EXECUTION))
DUPLICATION_ANOMALIES = frozenset(
    (AnomalyKind.DOUBLE_ADD, AnomalyKind.DOUBLE_CHARGE, AnomalyKind.MONEY_MADE, AnomalyKind.MONEY_LOST)
)
STALE_ANOMALIES = frozenset((AnomalyKind.STALE_READ,))
INVERSION_ANOMALIES = frozenset((AnomalyKind.NEW_OLD_INVERSION,))
RESURRECTION_ANOMALIES = frozenset((AnomalyKind.RESURRECTED_ITEM,))
INVARIANT_MODEL, REGULAR_MODEL = "invariant", "regular"

# By model: the anomalies that are forbidden live, and those that are forbidden at the end.
FORBIDDEN_BY_MODEL: dict[str, tuple[frozenset[AnomalyKind], frozenset[AnomalyKind]]] = {
    "linearizable": (ALL_ANOMALIES, ALL_ANOMALIES),
    REGULAR_MODEL: (ALL_ANOMALIES - INVERSION_ANOMALIES, ALL_ANOMALIES),
    "sequential": (ALL_ANOMALIES, ALL_ANOMALIES),
    "causal": (ALL_ANOMALIES, ALL_ANOMALIES),
    "transactional-causal": (ALL_ANOMALIES, ALL_ANOMALIES),
    "sessions": (ALL_ANOMALIES, ALL_ANOMALIES),
    INVARIANT_MODEL: (LIMIT_ANOMALIES | DUPLICATION_ANOMALIES, ALL_ANOMALIES - STALE_ANOMALIES),
    "eventual": (DUPLICATION_ANOMALIES, ALL_ANOMALIES - STALE_ANOMALIES - LIMIT_ANOMALIES),
    "no-lost-adds": (DUPLICATION_ANOMALIES, ALL_ANOMALIES - STALE_ANOMALIES - LIMIT_ANOMALIES - RESURRECTION_ANOMALIES),
    "convergent": (frozenset(), frozenset((AnomalyKind.DIVERGED_WRITE,))),
    "": (frozenset(), frozenset()),
}
NON_REAL_TIME_MODELS = ("sequential", "causal", "transactional-causal", "sessions")  # see rule 2


@dataclass(frozen=True, slots=True)
class ClaimViolation:
    """The event that broke a claim. `at` is in virtual microseconds, and `operation` is the operation's number."""

    kind: str
    sentence: str
    at: int
    operation: int = 0
    raised: str = ""  # for a crash: the exception's repr, without node and time
    anomaly: Anomaly | None = field(default=None, compare=False)
    resent: str = ""  # the update that a retry applied twice, if that is the cause
    assumptions: tuple[str, ...] = ()  # the entries of the default `Strategy.void` that excuse it


@dataclass(frozen=True, slots=True)
class SafetyClaim:
    """The anomalies forbidden `live` and at the `end`. `why` explains a claim weaker than the strategy's usual one."""

    model: str
    live: frozenset[AnomalyKind]
    end: frozenset[AnomalyKind]
    why: str = ""

    def first_violation(self, charges: Sequence[Charge], live_count: int) -> ClaimViolation | None:
        """Return the first forbidden anomaly, or None. The first `live_count` charges were made during the run."""
        for index, charge in enumerate(charges):
            anomaly = charge.anomaly
            if anomaly.kind in (self.live if index < live_count else self.end):
                kind, blamed = str(anomaly.kind), anomaly.operations[0]
                return ClaimViolation(kind, anomaly.sentence, anomaly.at, blamed, anomaly=anomaly)
        return None


@dataclass(frozen=True, slots=True)
class AttackOutcome:
    """The first violation, if any, and the number of operations answered until the run stopped."""

    violation: ClaimViolation | None
    answered: int


def claim_of_model(model: str, workload: Workload) -> SafetyClaim:
    """Return the claim that a workload's data type satisfies a consistency model."""
    if model in workload.models and INVARIANT_MODEL not in workload.models:
        return SafetyClaim(model, ALL_ANOMALIES, FORBIDDEN_BY_MODEL[model][1])  # the checker implements the model
    live, end = FORBIDDEN_BY_MODEL[INVARIANT_MODEL if model in NON_REAL_TIME_MODELS else model]
    return SafetyClaim(model, live, end)


def claim_forbidding(names: Iterable[str]) -> SafetyClaim:
    """Return the claim that forbids these anomalies and contract violations. No names means all anomalies."""
    kinds = frozenset(kind for name in names for kind in CONTRACTS.get(name) or (AnomalyKind(name),)) or ALL_ANOMALIES
    return SafetyClaim("", kinds, kinds)


def can_be_violated(claim: SafetyClaim, workload: Workload, model: str) -> bool:
    """Return whether the workload, checked against `model`, can show any anomaly that the claim forbids."""
    return bool((claim.live | claim.end) & {*workload.possible_anomalies(model), AnomalyKind.SPLIT_BRAIN})


def checker_model_for(model: str, workload: type[Workload]) -> str:
    """Return the `score.model` with which the workload's checker detects what the claimed `model` forbids."""
    if model == REGULAR_MODEL:
        model = "linearizable"  # rule 3
    if INVARIANT_MODEL in workload.models:
        return INVARIANT_MODEL  # it reports everything, and the claim says which kinds count
    return model if model in workload.models else "eventual"


def violation_from_crash(error: Exception, at: int) -> ClaimViolation:
    """Describe an exception as a violation, with its type and origin on one line."""
    if isinstance(error, CapgameError):
        return ClaimViolation(CRASH_VIOLATION, str(error), at, raised=repr(error.__cause__ or error))
    frame = traceback.extract_tb(error.__traceback__)[-1]
    return ClaimViolation(
        CRASH_VIOLATION, f"{type(error).__name__} {error} at {frame.name}, line {frame.lineno}", at, raised=repr(error)
    )
