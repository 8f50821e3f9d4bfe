"""An anomaly planted in a valid history is found, and its message or witness names it.

Half of the histories are prefixes of real runs. The others come from a correct single replica, for every model that
brute force can decide.
"""

from __future__ import annotations

import random
from collections import Counter
from dataclasses import replace

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.explanation.explainer import explain_first_anomaly
from capgame.checkers.history.operation import Completion
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.models import MODELS
from capgame.checkers.verdict import Verdict
from capgame.game.headless import run_level
from capgame.levels.catalogue import find_level
from capgame.values.sequential import Register
from tests.checkers import brute
from tests.checkers.planting import PLANTS, plant
from tests.checkers.random_models import SERVED, honest, right

HISTORIES = 100
OPERATIONS = 8
RUNS = (("first-cut", "raft"), ("two-rooms", "pb-sync"))
NAMED_LEAST = 0.99


def of_runs():
    """Yield the first operations on each key from runs of two levels."""
    for name, offer in RUNS:
        level = find_level(name)
        offer = next((it.name for it in level.offers if it.name == offer), level.offers[0].name)
        run = run_level(level, strategy=offer)
        keys = {}
        for op in run.session.judge.history.operations:
            if op.completion is Completion.OK and op.f in ("read", "write"):
                keys.setdefault(op.key, []).append(op)
        yield from (RecordedHistory(ops[:OPERATIONS]) for ops in keys.values() if len(ops) >= OPERATIONS)


def served():
    seed = 0
    while True:
        for model in SERVED:
            yield model, honest(model, seed)
        seed += 1


def histories():
    """Return `HISTORIES` pairs of a model and a valid history."""
    real = [("register", it) for it in of_runs() if brute.linearizable(Register(), list(it.operations))]
    real = real[: HISTORIES // 2]
    made = served()
    return [*real, *(next(made) for _ in range(HISTORIES - len(real)))]


@pytest.fixture(scope="module")
def planted():
    """Return (model, plant, history, altered ids) for each case that brute force finds invalid."""
    rng, found, made = random.Random("planted"), [], served()
    for number, (model, recorded) in enumerate(histories()):
        name = PLANTS[number % len(PLANTS)]
        while (case := plant(name, recorded.operations, rng)) is None:  # no room for it: another history gets it
            model, recorded = next(made)
        assert MODELS[model].check(recorded, CheckBudget()).verdict is Verdict.VALID
        operations, expected = case
        if not right(model, operations):
            found.append((model, name, replace(recorded, operations=operations), expected))
    return found


@pytest.mark.slow
def test_planted_anomalies_cover_every_kind_and_model(planted):
    assert len(planted) >= HISTORIES // 2
    assert set(Counter(name for _, name, _, _ in planted)) == set(PLANTS)
    assert set(Counter(model for model, _, _, _ in planted)) == set(SERVED)


@pytest.mark.slow
def test_every_planted_anomaly_that_brute_force_confirms_is_caught(planted):
    missed = [it[:2] for it in planted if MODELS[it[0]].check(it[2], CheckBudget()).verdict is not Verdict.INVALID]
    assert missed == []


def test_the_message_or_witness_names_the_planted_operation(planted):
    unnamed = []
    for model, name, recorded, expected in planted:
        explanation = explain_first_anomaly(MODELS[model], recorded, MODELS[model].check(recorded, CheckBudget()))
        named = {*explanation.anomaly.operations, *(op.id for op in explanation.witness.operations)}
        if not named & set(expected):
            unnamed.append((model, name, explanation.sentence))
    assert 1 - len(unnamed) / len(planted) >= NAMED_LEAST, unnamed
