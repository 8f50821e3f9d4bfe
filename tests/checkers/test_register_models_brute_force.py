"""Every register model agrees with brute force on random histories."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.operation import Completion
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.models import MODELS
from capgame.checkers.registers import sequential
from capgame.checkers.registers.saturation import ForcedOrder
from capgame.checkers.registers.steps import to_register_steps
from capgame.checkers.search.blame import with_unknown_outcome
from capgame.checkers.verdict import Verdict
from capgame.values.sequential import READ_OPERATIONS, Register
from tests.checkers import brute
from tests.checkers.random_service import Service, Text, cas_question, register_question, scrambled, text_question
from tests.support.sampling import seeds

CHUNK = 250
CHUNKS, FEWER = 80, 32
REGISTER, TEXT = Register(), Text()


def plain(seed, longest=6):
    """Return reads and writes of unique values: from a simulated service, or scrambled for odd seeds."""
    return scrambled(seed, longest) if seed % 2 else Service(seed, REGISTER, register_question(), longest).run()


def few_values(seed, longest=8):
    """Return reads, writes and cas operations over a few values, on one or two keys."""
    return Service(seed, REGISTER, cas_question(("x",) if seed % 3 else ("x", "y")), longest).run()


def texts(seed, longest=8):
    return Service(seed, TEXT, text_question(puts=0.3 if seed % 3 == 0 else 0.0), longest).run()


def linearizable(operations):
    return brute.linearizable(REGISTER, operations)


def in_sequence(operations):
    return brute.sequential(REGISTER, operations)


CASES = {
    "register": ("register", lambda seed: plain(seed, 8), linearizable),
    "register with few values": ("register", lambda seed: without_cas(few_values(seed)), linearizable),
    "cas-register": ("cas-register", few_values, linearizable),
    "append-kv": ("append-kv", texts, lambda operations: brute.linearizable(TEXT, operations)),
    "sequential": ("sequential", plain, in_sequence),
    "sequential with cas": ("sequential", lambda seed: few_values(seed, 6), in_sequence),
    "causal": ("causal", plain, brute.causal),
    "causal-convergence": ("causal-convergence", plain, brute.causal_convergence),
    "sessions": ("sessions", plain, brute.sessions),
}


def without_cas(operations):
    return [op for op in operations if op.f != "cas"]


def judged(model, operations, initial=0):
    """Return the verdict. Unlike `check`, this accepts an empty history."""
    return MODELS[model].judge(RecordedHistory(operations, initial=initial), CheckBudget()).verdict


def initial(model):
    return "" if model == "append-kv" else 0


EXTRA = ("register with few values", "sequential with cas")
RUNS = [
    pytest.param(case, chunk, marks=pytest.mark.soak if chunk else [])
    for case in CASES
    for chunk in range(FEWER if case in EXTRA else CHUNKS)
]


@pytest.mark.sampled
@pytest.mark.parametrize(("case", "chunk"), RUNS)
def test_verdict_matches_brute_force(case, chunk):
    model, history, truth = CASES[case]
    wrong, verdicts = [], Counter()
    for seed in range(chunk * CHUNK, (chunk + 1) * CHUNK):
        operations = history(seed)
        verdict = judged(model, operations, initial(model))
        verdicts[verdict] += 1
        if verdict is not (Verdict.VALID if truth(operations) else Verdict.INVALID):
            wrong.append(seed)
    assert wrong == []
    assert min(verdicts[Verdict.VALID], verdicts[Verdict.INVALID]) >= 0.1 * CHUNK, verdicts


@pytest.mark.sampled
@pytest.mark.parametrize("numbers", seeds(200, 1_500))
@pytest.mark.parametrize("model", ["sequential", "causal-convergence", "causal", "sessions"])
def test_verdict_matches_brute_force_on_histories_with_causal_violations(model, numbers):
    truth = CASES[model][2]
    for seed in numbers:
        operations = scrambled(seed, 7, roles=True)
        expected = Verdict.VALID if truth(operations) else Verdict.INVALID
        assert judged(model, operations) is expected, seed


@pytest.mark.slow
def test_random_histories_separate_every_pair_of_adjacent_models():
    ladder = ("register", "sequential", "causal-convergence", "causal", "sessions")
    steps = Counter()
    for seed in range(800):
        operations = scrambled(seed, 8, roles=seed % 4 == 0)
        steps[sum(judged(model, operations) is Verdict.VALID for model in ladder)] += 1
    assert all(steps[step] >= 2 for step in range(len(ladder) + 1)), steps


# ── laws


@pytest.mark.slow
@pytest.mark.parametrize("numbers", seeds(250, 4_000))
def test_a_stronger_model_implies_the_weaker_ones(numbers):
    """From strongest to weakest: linearizable, sequential, causal convergence, causal, sessions."""
    ladder = ("register", "sequential", "causal-convergence", "causal", "sessions")
    for seed in numbers:
        operations = plain(seed, 14)
        verdicts = [judged(model, operations) for model in ladder]
        assert verdicts == sorted(verdicts, key=[Verdict.INVALID, Verdict.VALID].index), (seed, verdicts)


@pytest.mark.parametrize("numbers", seeds(300, 2_000))
def test_a_linearizable_history_with_cas_is_sequential(numbers):
    for seed in numbers:
        operations = few_values(seed, 14)
        if judged("cas-register", operations) is Verdict.VALID:
            assert judged("sequential", operations) is Verdict.VALID, seed


@pytest.mark.sampled
@pytest.mark.parametrize("numbers", seeds(100, 600))
@pytest.mark.parametrize("case", CASES)
def test_dropping_a_read_keeps_a_valid_history_valid(case, numbers):
    model, history, _ = CASES[case]
    for seed in numbers:
        operations = history(seed)
        if judged(model, operations, initial(model)) is Verdict.VALID:
            for read in (op for op in operations if op.f in READ_OPERATIONS):
                fewer = [op for op in operations if op is not read]
                assert judged(model, fewer, initial(model)) is Verdict.VALID, (seed, read.id)


@pytest.mark.sampled
@pytest.mark.parametrize("numbers", seeds(60, 400))
@pytest.mark.parametrize("case", CASES)
def test_a_small_budget_gives_unknown_but_never_a_wrong_verdict(case, numbers):
    model, history, _ = CASES[case]
    for seed in numbers:
        operations = history(seed)
        if not operations:  # `check` refuses an empty history
            continue
        right = judged(model, operations, initial(model))
        for steps in (0, 1, 5, 12, 30):
            result = MODELS[model].check(RecordedHistory(operations, initial=initial(model)), CheckBudget(steps))
            assert result.verdict in (right, Verdict.UNKNOWN), (seed, steps)
            assert result.why or result.verdict is not Verdict.UNKNOWN


# ── the parts of the sequential check, each by itself


@pytest.mark.parametrize("numbers", seeds(400, 4_000))
def test_sequential_search_matches_brute_force_with_and_without_saturation(numbers, monkeypatch):
    for limit in (0, sequential.MAX_SATURATED_OPERATIONS):
        monkeypatch.setattr(sequential, "MAX_SATURATED_OPERATIONS", limit)
        for seed in numbers:
            operations = few_values(seed, 6) if seed % 4 == 0 else plain(seed)
            expected = Verdict.VALID if in_sequence(operations) else Verdict.INVALID
            assert sequential.find_interleaving(operations, 0, CheckBudget()) is expected, seed


@pytest.mark.parametrize("numbers", seeds(500, 4_000))
def test_saturation_rejects_no_sequential_history_and_most_others(numbers):
    refused = missed = 0
    for seed in numbers:
        operations = scrambled(seed, 8)
        closes = ForcedOrder(to_register_steps(operations, 0)).close(CheckBudget())
        possible = in_sequence(operations)
        assert closes or not possible, seed
        refused += not closes
        missed += closes and not possible
    assert refused >= len(numbers) // 8
    assert missed <= refused  # what it cannot know: values that nobody wrote, and orders that only a search excludes


@pytest.mark.parametrize("numbers", seeds(300, 1_500))
def test_removing_the_charged_operations_makes_the_history_sequential(numbers):
    for seed in numbers:
        operations = few_values(seed, 7)
        anomalies = sequential.sequential_final_anomalies(operations, (), CheckBudget())
        charged = [anomaly.operations[0] for anomaly in anomalies]
        aside = [with_unknown_outcome(op) if op.id in charged else op for op in operations]
        assert in_sequence([op for op in aside if op.f not in READ_OPERATIONS or op.id not in charged]), seed
        assert bool(charged) is not in_sequence(operations)


def test_a_missing_completion_is_treated_like_info():
    for seed in range(100):
        operations = plain(seed)
        open_ended = [
            replace(op, completion=None, returned=None) if op.completion is Completion.INFO else op for op in operations
        ]
        for model in ("sequential", "causal", "causal-convergence", "sessions"):
            assert judged(model, operations) is judged(model, open_ended), (seed, model)
