"""A run's exported history gets the same verdict offline as it got live, for any strategy and workload."""

from __future__ import annotations

import io
from collections import Counter

import pytest
from every_verb import run_until
from quotes import QuotableText, quote
from sampling import sample_cases, soak_size

from capgame.api.history_export import HISTORY_WRITERS, history_metadata
from capgame.checkers.budget import CheckBudget
from capgame.checkers.models import MODEL_ID_BY_WORKLOAD, MODELS
from capgame.checkers.verdict import Verdict
from capgame.history.read import read_history
from capgame.soak.generation.case import generate_case
from capgame.soak.runner import case_seed
from capgame.strategies import STRATEGIES

FEW, MANY = range(1), range(1, soak_size(60, 3))  # cases of each strategy; they draw workload, knobs, faults and moves
ALIKE = ("sequential", "causal", "transactional-causal", "sessions")
SAME = {"linearizable": "cas-register", **dict(zip(ALIKE, ALIKE, strict=True))}


def played(strategy, number, most_us):
    """Return a generated run just before its end, when only live answers have been checked."""
    case = generate_case(strategy, case_seed("BOOKS", number))
    (service,) = run_until(case, min(case.duration_us - 1, most_us)).services
    return service


def model_of(service):
    """Return the offline model that matches the run's, or None if the run used a weaker one."""
    asked = service.judge.model
    return MODEL_ID_BY_WORKLOAD[service.workload.id] if asked == "invariant" else SAME.get(asked)


@pytest.mark.parametrize("strategy", sample_cases(STRATEGIES, 4))
def test_offline_verdict_matches_the_live_one(strategy):
    hold(strategy, FEW, 15_000_000)


@pytest.mark.soak
@pytest.mark.parametrize("strategy", STRATEGIES)
def test_offline_verdict_matches_the_live_one_on_many_seeds(strategy):
    hold(strategy, MANY)


def hold(strategy, numbers, most_us=3_600_000_000):
    for number in numbers:  # each in one form, and the next in another
        turn = (number + list(STRATEGIES).index(strategy)) % len(HISTORY_WRITERS)
        form, lines = list(HISTORY_WRITERS.items())[turn]
        service = played(strategy, number, most_us)
        model, charges = model_of(service), service.judge.charges
        text = "\n".join(lines(service.judge.history, history_metadata(service)))
        recorded = read_history(io.BytesIO(text.encode()), f"run{form}")
        assert recorded.workload == service.workload.id
        if model is None:
            continue
        found = MODELS[model].check(recorded, CheckBudget())
        where = (strategy, number, service.workload.id, model, form, found.why)
        live = Counter(charge.anomaly.kind for charge in charges)
        assert Counter(anomaly.kind for anomaly in found.anomalies) == live, where
        left_out = not charges and quote("checkers.key-left-out", f="cas") in QuotableText(found.why)
        assert found.verdict is (Verdict.INVALID if charges else Verdict.VALID) or left_out, where
