"""Keys with given or unknown initial values, against brute force over every initial value."""

from __future__ import annotations

import random
from dataclasses import replace
from itertools import product

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.operation import Completion
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.models import MODELS
from capgame.checkers.registers.initial_state import InitialValueOptions, check_with_initial_values
from capgame.errors import BadInput
from capgame.i18n import tr
from capgame.values.sequential import Register, StepResult
from tests.checkers import brute
from tests.checkers.random_service import Service, cas_question, register_question, scrambled
from tests.checkers.recording import Recording
from tests.support.quotes import QuotableText, is_not, quote
from tests.support.sampling import seeds


class AnyRegister(Register):
    """A register that also accepts a write of 0."""

    def step(self, f, argument, *states):
        return ((argument,), StepResult(argument)) if f == "write" else super().step(f, argument, *states)


REGISTER = AnyRegister()
ELSE, UNFOUND = 1_001, 1_002  # values that no history has
KEYS = ("x", "y")


def plain(seed, longest=6):
    if seed % 2:
        return scrambled(seed, longest)
    return Service(seed, REGISTER, register_question(), longest).run()


def few_values(seed, longest=7):
    return Service(seed, REGISTER, cas_question(KEYS[: 1 + seed % 2]), longest).run()


def alone(operations):
    """Session guarantees are causal consistency of each key by itself."""
    return all(brute.causal([op for op in operations if op.key == key]) for key in {op.key for op in operations})


CASES = {
    "register": (plain, lambda operations: brute.linearizable(REGISTER, operations)),
    "cas-register": (few_values, lambda operations: brute.linearizable(REGISTER, operations)),
    "sequential": (lambda seed: few_values(seed, 5), lambda operations: brute.sequential(REGISTER, operations)),
    "causal": (plain, brute.causal),
    "causal-convergence": (lambda seed: plain(seed, 5), brute.causal_convergence),
    "sessions": (plain, alone),
}


def left_over(operations, seed):
    """Drop some updates, so that their values look like initial ones."""
    rng = random.Random(seed)
    return [op for op in operations if op.f == "read" or rng.random() < 0.6]


def beginning_as(operations, values):
    """Rewrite the history for keys that start at 0, by swapping 0 with each key's initial value."""

    def relabel(value, began):
        return 0 if value == began else ELSE if value == 0 else value

    return [
        replace(op, value=tuple(relabel(it, values[op.key]) for it in op.value))
        if op.f == "cas"
        else replace(op, value=relabel(op.value, values[op.key]))
        for op in operations
    ]


def found(operations, key):
    """Return the candidate initial values of a key."""
    values = {op.value[0] if op.f == "cas" else op.value for op in operations if op.key == key and op.f != "write"}
    return [*sorted((it for it in values if it is not None), key=str), UNFOUND]


def judged(model, operations, beginnings):
    begun, result = check_with_initial_values(beginnings, MODELS[model], RecordedHistory(operations), CheckBudget())
    assert [op.id for op in begun.operations] == [op.id for op in operations]
    return result.verdict.value


@pytest.mark.sampled
@pytest.mark.parametrize("model", CASES)
@pytest.mark.parametrize("numbers", seeds(50, 1_000))
def test_with_unknown_initial_values_a_history_is_valid_if_any_value_explains_it(model, numbers):
    """The causal and session models may also leave a history undecided."""
    history, explained = CASES[model]
    decided = 0
    for seed in numbers:
        operations = left_over(history(seed), seed)
        if not operations:
            continue
        keys = sorted({op.key for op in operations})
        ways = product(*(found(operations, key) for key in keys))
        valid = any(explained(beginning_as(operations, dict(zip(keys, way, strict=True)))) for way in ways)
        verdict = judged(model, operations, InitialValueOptions(unknown=True))
        decided += verdict != "unknown"
        assert verdict in ("valid" if valid else "invalid", "unknown"), f"{model}, seed {seed}"
        if model in ("register", "cas-register", "sequential"):
            assert verdict != "unknown", f"{model}, seed {seed}"
    assert decided > len(numbers) // 2


@pytest.mark.parametrize("model", CASES)
@pytest.mark.parametrize("numbers", seeds(50, 1_000))
def test_given_initial_values_match_brute_force(model, numbers):
    history, explained = CASES[model]
    for seed in numbers:
        operations = left_over(history(seed), seed)
        keys = sorted({op.key for op in operations})
        if not operations:
            continue
        values = {key: random.Random(seed).choice(found(operations, key)) for key in keys}
        valid = explained(beginning_as(operations, values))
        assert judged(model, operations, InitialValueOptions(values)) in ("valid" if valid else "invalid", "unknown"), (
            seed
        )


def test_an_overwritten_unknown_initial_value_is_stale():
    shift = Recording(key="x")
    for f, value in (("read", 71), ("write", 2), ("read", 2), ("read", 71)):
        shift.did(f, value)
    begun, result = check_with_initial_values(
        InitialValueOptions(unknown=True), MODELS["register"], shift.recorded(), CheckBudget()
    )
    (anomaly,) = result.anomalies
    assert (str(anomaly.kind), anomaly.operations[0]) == ("stale-read", 3)
    assert quote("judge.read", value="x=71") in QuotableText(anomaly.sentence)
    assert begun.notes == (tr("checkers.from-beginning", shown="x=71", more=""),)


def test_the_initial_value_may_equal_a_value_written_later():
    """An indeterminate cas may have found it before the write."""
    shift = Recording(key="x")
    shift.info(shift.begin("cas", (5, 6)))
    shift.did("read", 6)
    shift.did("write", 5)
    assert judged("cas-register", shift.operations, InitialValueOptions(unknown=True)) == "valid"
    assert judged("cas-register", shift.operations, InitialValueOptions({"x": 4})) == "invalid"


def test_a_nil_read_is_checked_against_the_given_initial_value():
    shift = Recording(key="x")
    shift.did("read", None)
    recorded = replace(shift.recorded(), initial=None)
    assert recorded.operations[0].completion is Completion.OK
    for value, verdict in ((None, "valid"), (5, "invalid")):
        _, result = check_with_initial_values(
            InitialValueOptions({"x": value}), MODELS["register"], recorded, CheckBudget()
        )
        assert result.verdict.value == verdict


@pytest.mark.parametrize(
    ("beginnings", "model", "expected"),
    [
        (
            InitialValueOptions({"z": 1}),
            "register",
            (
                "--initial: " + is_not("z", "checkers.a-key") + " — " + quote("errors.choices", names="x", count=1)
            ).pattern,
        ),
        (
            InitialValueOptions(unknown=True),
            "durability",
            ("--initial: " + is_not("unknown", "checkers.all-begin-alike", id="durability")).pattern,
        ),
    ],
)
def test_an_inapplicable_initial_option_is_rejected(beginnings, model, expected):
    shift = Recording(key="x")
    shift.did("write", 1)
    with pytest.raises(BadInput, match=expected):
        judged(model, shift.operations, beginnings)
