"""A history that a model calls untested is never invalid under that model."""

from __future__ import annotations

import random
from collections import Counter
from dataclasses import replace

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.operation import Completion
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.models import MODELS
from capgame.checkers.verdict import Verdict
from capgame.values.sequential import READ_OPERATIONS
from tests.checkers import random_jepsen, random_models
from tests.checkers.jepsen_definitions import DEFINITIONS
from tests.support.sampling import seeds


def history(model, seed):
    """Return a history in which many or all operations failed or timed out."""
    rng = random.Random(f"untested {model} {seed}")
    if model in random_models.ALL:
        recorded = random_models.history(model, seed)
    else:
        recorded = RecordedHistory(random_jepsen.history(model, seed), None)
    share = rng.choice([0.5, 0.8, 1])
    operations = [_failed(op, rng) if rng.random() < share else op for op in recorded.operations]
    return replace(recorded, operations=operations)


def _failed(op, rng):
    if op.returned is None:
        return op
    value = None if op.f in READ_OPERATIONS else op.value
    return replace(op, completion=rng.choice([Completion.FAIL, Completion.INFO]), value=value, no="")


@pytest.mark.sampled
@pytest.mark.parametrize("few", seeds(50, 1_000))
@pytest.mark.parametrize("model", sorted({*random_models.ALL, *DEFINITIONS}))
def test_an_untested_history_is_never_invalid(model, few) -> None:
    verdicts = Counter()
    for seed in few:
        recorded = history(model, seed)
        untested = bool(MODELS[model].untested(recorded))
        found = MODELS[model].judge(recorded, CheckBudget())
        assert not (untested and found.verdict is Verdict.INVALID), (seed, found.anomalies)
        verdicts[untested] += 1
    assert min(verdicts[True], verdicts[False]) >= len(few) // 10, verdicts
