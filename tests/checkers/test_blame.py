"""With one anomaly planted in a small valid history, the verdict matches brute force and the right operation
is blamed.
"""

from __future__ import annotations

import random
from dataclasses import replace

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.explanation.culprit import with_one_culprit
from capgame.checkers.explanation.explainer import explain_first_anomaly
from capgame.checkers.models import MODELS
from tests.checkers.planting import PLANTS, plant
from tests.checkers.random_models import SERVED, honest, right
from tests.support.sampling import seeds


def planted(model, seed):
    recorded = honest(model, seed)
    found = plant(PLANTS[seed % len(PLANTS)], recorded.operations, random.Random(seed))
    return recorded if found is None else replace(recorded, operations=found[0])


def blamed(model, recorded, judged):
    explained = explain_first_anomaly(MODELS[model], recorded, judged)
    return with_one_culprit(MODELS[model], recorded, judged, explained.witness).anomalies[0].operations[0]


def without(recorded, identity):
    return [op for op in recorded.operations if op.id != identity]


@pytest.mark.sampled
@pytest.mark.parametrize("few", seeds(24, 1_000))
@pytest.mark.parametrize("model", SERVED)
def test_removing_the_blamed_operation_makes_the_history_valid_if_any_single_removal_does(model, few):
    for seed in few:
        recorded = planted(model, seed)
        judged = MODELS[model].check(recorded, CheckBudget())
        assert judged.verdict.value == ("valid" if right(model, recorded.operations) else "invalid"), seed
        if judged.anomalies and not right(model, without(recorded, blamed(model, recorded, judged))):
            assert not any(right(model, without(recorded, op.id)) for op in recorded.operations), seed
