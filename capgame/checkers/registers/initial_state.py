"""Registers whose initial values differ by key or are unknown, as in a store that did not start empty.

Register checkers know one initial value. They treat values as opaque and never compare them across keys. So each key's
initial value is replaced by an `InitialValue`: all of those compare equal, but each prints as the original.

If the initial values are unknown, a history is valid if some choice of them makes it valid:

1. A value that was observed but never written must be the initial one. Of two such values, one is wrong.
2. Otherwise the initial value is the first that some session observed on the key, or one that an unacknowledged cas
   expected, or it was never observed.
3. If one key is invalid for every candidate, the history is invalid. Otherwise up to `MAX_COMBINATIONS` combinations
   are tried; if that is not enough, the verdict is unknown.

Complexity: one check of the model per candidate.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import islice, product
from typing import Any, Final

from capgame.checkers.budget import CheckBudget
from capgame.checkers.events import group_by_key
from capgame.checkers.history.edn import to_edn
from capgame.checkers.history.operation import Completion, EdnLiteral, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.messages.phrases import format_value
from capgame.checkers.registers.diagnosis import written_value
from capgame.checkers.registers.feeds import is_feed
from capgame.checkers.specs.model import MODELS, InitialValueSpec, Model
from capgame.checkers.verdict import CheckResult, Verdict
from capgame.errors import BadInput, Problem, suggest_name
from capgame.i18n import join_names, tr
from capgame.values.sequential import CAS, READ

MAX_COMBINATIONS = 64
ACCEPTABLE_VERDICTS = (Verdict.VALID, Verdict.UNKNOWN)
MAX_KEYS_NAMED = 5  # in the note about assumed values
NEVER_OBSERVED: Final = object()  # an initial value that no operation observed
EXPLICIT_NIL: Final = EdnLiteral("nil")  # nil as an ordinary value, rather than a missing result


@dataclass(frozen=True, slots=True, eq=False)
class InitialValue:
    """A key's initial value. All instances are equal."""

    value: Any

    def __eq__(self, other: object) -> bool:
        return isinstance(other, InitialValue)

    def __hash__(self) -> int:
        return 0  # all instances are equal

    def __str__(self) -> str:
        return format_value(self.value)


@dataclass(frozen=True, slots=True)
class InitialValueOptions:
    """The initial values that the user specified. Other keys use the history's initial value, or are unknown."""

    of_keys: Mapping[str, Any] = field(default_factory=dict)
    unknown: bool = False


def check_with_initial_values(
    beginnings: InitialValueOptions, model: Model, recorded: RecordedHistory, budget: CheckBudget
) -> tuple[RecordedHistory, CheckResult]:
    """Return the history with its initial values substituted, and its result. Raises BadInput."""
    _validate_options(beginnings, model, recorded)
    keys = group_by_key(map(_with_explicit_nil, recorded.operations))
    choices = {key: [_explicit_nil(beginnings.of_keys.get(key, recorded.initial))] for key in keys}
    if beginnings.unknown:
        choices |= {key: _candidate_values(ops) for key, ops in keys.items() if key not in beginnings.of_keys}
    recorded = replace(recorded, operations=sorted((op for ops in keys.values() for op in ops), key=lambda op: op.id))
    substituted = _substitute_initial_values(recorded, {key: values[0] for key, values in choices.items()})
    result = model.check(substituted, budget)
    if result.verdict is Verdict.INVALID and any(len(values) > 1 for values in choices.values()):
        substituted, result = _try_combinations(model, recorded, keys, choices, budget)
    return (
        replace(substituted, notes=(*substituted.notes, *_assumed_values_note(substituted)))
        if beginnings.unknown
        else substituted
    ), result


def _assumed_values_note(substituted: RecordedHistory) -> Iterator[str]:
    """Yield a note that lists the assumed initial values that were observed."""
    observed = {
        op.key: value
        for op in substituted.operations
        for value in _observed_values(op)
        if isinstance(value, InitialValue)
    }
    if observed:
        shown = [f"{key}={value}" if key else str(value) for key, value in islice(observed.items(), MAX_KEYS_NAMED)]
        more = tr("checkers.and-more", count=len(observed) - MAX_KEYS_NAMED) if len(observed) > MAX_KEYS_NAMED else ""
        yield tr("checkers.from-beginning", shown=", ".join(shown), more=more)


def _validate_options(options: InitialValueOptions, model: Model, recorded: RecordedHistory) -> None:
    option_value = "unknown" if options.unknown else next(iter(options.of_keys))
    if model.begins is not InitialValueSpec.KEY_BY_KEY or is_feed(recorded):
        supporting = [other.id for other in MODELS.values() if other.begins is InitialValueSpec.KEY_BY_KEY]
        advice = tr("checkers.only-models", able=join_names(supporting, "or"))
        raise BadInput(Problem("--initial", option_value, tr("checkers.all-begin-alike", id=model.id), advice))
    keys = dict.fromkeys(op.key for op in recorded.operations)
    for key in options.of_keys:
        if key not in keys:
            named = [name for name in keys if name]
            advice = suggest_name(key, named) if named else tr("verdict.no-keys", value=to_edn(options.of_keys[key]))
            raise BadInput(Problem("--initial", key, tr("checkers.a-key"), advice, recorded.source))


def _with_explicit_nil(op: Operation) -> Operation:
    """Replace None with `EXPLICIT_NIL`, so that a read of nil counts as an observation."""
    if op.f == CAS and type(op.value) is tuple and None in op.value:
        return replace(op, value=tuple(map(_explicit_nil, op.value)))
    has_value = op.f != READ or op.completion is Completion.OK
    return replace(op, value=EXPLICIT_NIL) if op.value is None and has_value else op


def _explicit_nil(value: Any) -> Any:
    return EXPLICIT_NIL if value is None else value


def _substitute_initial_values(recorded: RecordedHistory, values: Mapping[str, Any]) -> RecordedHistory:
    """Replace each key's initial value with an `InitialValue` wherever it occurs."""

    def substitute(op: Operation) -> Operation:
        initial = values[op.key]
        if op.f == CAS and type(op.value) is tuple:
            return replace(op, value=tuple(InitialValue(value) if value == initial else value for value in op.value))
        return replace(op, value=InitialValue(op.value)) if op.value == initial else op

    operations = [substitute(op) for op in recorded.operations]
    return replace(recorded, operations=operations, initial=InitialValue(None))


def _candidate_values(operations: Sequence[Operation]) -> list[Any]:
    """Return the candidates for one key's initial value. The first is tried first."""
    written = {
        written_value(op) for op in operations if op.f != READ and op.completion is not Completion.FAIL and not op.no
    }
    observers = sorted((op for op in operations if _observed_values(op)), key=lambda op: op.returned or 0)
    unwritten = (value for op in observers for value in _observed_values(op) if value not in written)
    first_unwritten = next(unwritten, NEVER_OBSERVED)
    return (
        [first_unwritten]
        if first_unwritten is not NEVER_OBSERVED
        else list(dict.fromkeys((NEVER_OBSERVED, *_first_observed_values(operations))))
    )


def _first_observed_values(operations: Sequence[Operation]) -> Iterator[Any]:
    """Yield the first value that each session observed, and the value that each unacknowledged cas expected."""
    started_sessions: set[int] = set()
    for op in operations:
        if op.completion is Completion.OK and not op.no and op.process not in started_sessions:
            started_sessions.add(op.process)
            yield from _observed_values(op)
        elif op.f == CAS and op.completion in (None, Completion.INFO):
            yield op.value[0]


def _observed_values(op: Operation) -> tuple[Any, ...]:
    """Return the value that a successful read or cas observed, as a 1-tuple, or ()."""
    if op.completion is not Completion.OK or op.no:
        return ()
    if op.f == READ:
        return (op.value,)
    return (op.value[0],) if op.f == CAS else ()


def _try_combinations(
    model: Model,
    recorded: RecordedHistory,
    keys: Mapping[str, Sequence[Operation]],
    choices: Mapping[str, Sequence[Any]],
    budget: CheckBudget,
) -> tuple[RecordedHistory, CheckResult]:
    """Return the first combination that makes the history valid, or else the one with the fewest anomalies per key."""
    candidates: dict[str, list[Any]] = {}
    hopeless = False
    for key, values in choices.items():
        key_history = replace(recorded, operations=keys[key])
        results = {
            value: model.judge(_substitute_initial_values(key_history, {key: value}), budget) for value in values
        }
        acceptable = [
            value for wanted in ACCEPTABLE_VERDICTS for value, result in results.items() if result.verdict is wanted
        ]
        hopeless = hopeless or not acceptable
        candidates[key] = acceptable or [min(results, key=lambda value: len(results[value].anomalies))]
    combinations = (dict(zip(candidates, values, strict=True)) for values in product(*candidates.values()))
    attempts = []
    for combination in islice(combinations, 1 if hopeless else MAX_COMBINATIONS):
        substituted = _substitute_initial_values(recorded, combination)
        attempts.append((substituted, model.check(substituted, budget)))
        if attempts[-1][1].verdict is Verdict.VALID:
            return attempts[-1]
    unsure = any(result.verdict is Verdict.UNKNOWN for _, result in attempts) or next(combinations, None) is not None
    if unsure and not hopeless:
        return attempts[0][0], CheckResult(Verdict.UNKNOWN, why=tr("checkers.maybe-initial"))
    return attempts[0]
