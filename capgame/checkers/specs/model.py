"""`Model`, the specification that a history is checked against, and which models apply to a history."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from enum import Enum, auto

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.details import ETCD
from capgame.checkers.history.edn import to_edn
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.specs.coverage import ALL_REQUESTS, CheckedOperationsSelector, untested_reason
from capgame.checkers.specs.guesses import Doubt, no_doubt
from capgame.checkers.specs.object_types import ObjectType, TypeMismatch, ValueSpec, find_type_mismatch
from capgame.checkers.specs.skipped_input import downgrade_if_input_skipped
from capgame.checkers.verdict import CheckResult, Verdict
from capgame.errors import BadInput, Problem
from capgame.i18n import join_names, tr
from capgame.values.sequential import READ, READ_OPERATIONS, WRITE

MAX_MODELS_SUGGESTED = 3  # in the error for a history that does not fit the chosen model
TRIAL_OPERATIONS = 20_000  # before suggesting a model, try it on this many operations, with this many steps


class InitialValueSpec(Enum):
    """The initial values that a user may specify for a model."""

    ANYHOW = auto()  # any value, the same for all keys
    KEY_BY_KEY = auto()  # also one value per key, or "unknown" (`registers/initial_state.py`)
    NUMBER = auto()
    TEXT = auto()  # a string, empty by default
    EMPTY = auto()  # none: the object always starts empty


@dataclass(frozen=True, slots=True)
class Model:
    """A specification that a history can be checked against.

    `judge` is the check function. It is pure, stays within its budget, and returns unknown rather than guess.
    """

    id: str
    title: str
    definition: str  # one sentence that defines a valid history
    paper: str  # "authors, title, where, year"
    complexity: str  # for n operations
    judge: Callable[[RecordedHistory, CheckBudget], CheckResult]
    things: tuple[ObjectType, ...] = ()  # the object types that it accepts; empty means any
    explains: bool = False  # the check explains its anomalies in full, so no witness is needed
    # The operations that it can find wrong. None if the check itself verifies that something was tested.
    telling: CheckedOperationsSelector | None = None
    workloads: tuple[str, ...] = ()  # the capgame, Maelstrom and Jepsen workloads for which it is the default
    begins: InitialValueSpec = InitialValueSpec.ANYHOW
    late: tuple[str, ...] = ()  # ids of weaker models of the same object that allow stale reads
    reads_etcd: bool = False  # the check accepts every request of an etcd report (`source_models.py`)
    doubt: Doubt = no_doubt  # says why a verdict of `judge` rests on a guess
    declines: Mapping[str, str] = field(default_factory=dict)  # by operation, the word that declines it (`declines.py`)

    @property
    def parameters(self) -> dict[str, ValueSpec]:
        """The parameters that the check accepts, by name."""
        return {name: spec for object_type in self.things for name, spec in object_type.parameters.items()}

    def check(self, recorded: RecordedHistory, budget: CheckBudget) -> CheckResult:
        """Check the history.

        Raises BadInput if it is empty, fits none of the model's object types, or has a parameter of the wrong type.
        """
        require_operations(recorded)
        for name, parameter in self.parameters.items():
            value = recorded.parameters.get(name)
            if value is not None and parameter.fits is not None and not parameter.fits(value):
                raise BadInput(Problem(tr("checkers.parameter", name=name), to_edn(value), parameter.description))
        mismatch = None if self.takes_requests(recorded) else find_type_mismatch(recorded, self.things)
        if mismatch is not None:
            raise BadInput(_describe_mismatch(self, recorded, mismatch))
        result = downgrade_if_input_skipped(self.judge(recorded, budget), recorded, self.judge, budget)

        def recheck(other: RecordedHistory) -> Verdict:
            return self.judge(other, replace(budget, verdict_only=True)).verdict

        why = self.doubt(recorded, result.verdict, recheck)
        return CheckResult(Verdict.UNKNOWN, why=why) if why else result

    def takes_requests(self, recorded: RecordedHistory) -> bool:
        """Whether the history is an etcd report that this model checks, whatever its operations are."""
        return self.reads_etcd and recorded.workload == ETCD and bool(recorded.details)

    def untested(self, recorded: RecordedHistory) -> str:
        """Return why nothing in the history could have been wrong, or "" if something could."""
        if self.takes_requests(recorded) and any(op.f not in (READ, WRITE) for op in recorded.operations):
            return untested_reason(recorded, ALL_REQUESTS)
        return untested_reason(recorded, self.telling(recorded)) if self.telling else ""

    def if_tested(self, recorded: RecordedHistory, found: CheckResult) -> CheckResult:
        """Return `found`, or unknown if nothing was tested: a system that never served is vacuously valid."""
        why = "" if found.verdict is Verdict.INVALID else self.untested(recorded)
        return replace(found, verdict=Verdict.UNKNOWN, why=why, decided=(), undecided=()) if why else found


# Every model by id. It is filled in by `capgame.checkers.models`, so import it from there.
MODELS: dict[str, Model] = {}


def require_operations(recorded: RecordedHistory) -> None:
    """Raise BadInput for an empty history, so that it is not mistaken for a valid one."""
    if not recorded.operations:
        advice = tr("checkers.no-clients-advice")
        if recorded.skipped:
            advice = tr(
                "check.skipped", names=join_names([str(skipped) for skipped in recorded.skipped[:MAX_MODELS_SUGGESTED]])
            )
        raise BadInput(Problem("history", "", tr("checkers.no-clients"), advice, recorded.source))


def applicable_models(recorded: RecordedHistory) -> Iterator[str]:
    """Yield the ids of the models whose object type fits the history and that can decide a prefix of it."""
    prefix = replace(recorded, operations=recorded.operations[:TRIAL_OPERATIONS])
    for model in MODELS.values():
        fits = bool(model.things) and find_type_mismatch(recorded, model.things) is None
        if model.takes_requests(recorded) or (
            fits and model.judge(prefix, CheckBudget(TRIAL_OPERATIONS)).verdict is not Verdict.UNKNOWN
        ):
            yield model.id


def _describe_mismatch(model: Model, recorded: RecordedHistory, mismatch: TypeMismatch) -> Problem:
    """Describe the operation that does not fit, what was expected, and which models would accept the history."""
    op, supported = mismatch.op, mismatch.thing.operations
    fitting = [name for name, _ in zip(applicable_models(recorded), range(MAX_MODELS_SUGGESTED), strict=False)]
    advice = tr("checkers.fits", fitting=join_names(fitting, "or")) if fitting else tr("checkers.fits-none")
    where = recorded.where(op.id)
    if op.f not in supported:
        return Problem(
            tr("checkers.operation-of", id=op.id, model=model.id),
            op.f,
            join_names(list(supported), "or"),
            advice,
            where,
        )
    subject = tr(
        "checkers.answer-of" if op.f in READ_OPERATIONS else "checkers.argument-of", model=model.id, f=op.f, id=op.id
    )
    return Problem(subject, to_edn(op.value), supported[op.f].description, advice, where)
