"""A run's exported history gets the same verdict offline as it got live, for any strategy and workload."""

from __future__ import annotations

import io
from collections import Counter

import pytest

from capgame.api.history_export import HISTORY_WRITERS, history_metadata
from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.read import read_history
from capgame.checkers.models import MODEL_ID_BY_WORKLOAD, MODELS
from capgame.checkers.numeric.repeats import WRONG_SUM_KINDS
from capgame.checkers.verdict import Verdict
from capgame.sim.workloads.base import SESSION_ANOMALIES
from capgame.strategies import STRATEGIES
from capgame.tools.soak.generation.case import generate_case
from capgame.tools.soak.runner import case_seed
from tests.support.every_verb import run_until
from tests.support.quotes import QuotableText, quote
from tests.support.sampling import sample_cases, soak_size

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


def without_session_charges(service):
    """The game also checks the sessions of these objects. In a set, that adds only what contradicts a blamed answer."""
    own = [charge for charge in service.judge.charges if charge.anomaly.kind not in SESSION_ANOMALIES]
    if service.workload.id != "counter":
        contradicted = {charge.anomaly.operations[1] for charge in service.judge.charges if charge not in own}
        assert contradicted <= {charge.anomaly.operations[0] for charge in own}
    return own


@pytest.mark.slow
def test_only_the_game_blames_a_read_that_goes_back_from_a_stale_one():
    assert "went-back" in [charge.anomaly.kind for charge in played("quorum", 48, 14_000_000).judge.charges]
    hold("quorum", [48], 14_000_000)


@pytest.mark.sampled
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
        charges = without_session_charges(service) if service.judge.model == "invariant" else charges
        live = Counter(charge.anomaly.kind for charge in charges)
        offline = Counter(anomaly.kind for anomaly in found.anomalies)
        if service.workload.id in ("counter", "bank") and any(
            op.attempts > 1 for op in service.judge.history.operations
        ):
            # The game charges a repeated update once, and not at every read of its sum.
            live |= Counter({kind: offline[kind] for kind in WRONG_SUM_KINDS})
        assert offline == live, where
        left_out = not charges and quote("checkers.key-left-out", f="cas") in QuotableText(found.why)
        assert found.verdict is (Verdict.INVALID if live else Verdict.VALID) or left_out, where
