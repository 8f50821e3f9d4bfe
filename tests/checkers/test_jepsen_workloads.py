"""Jepsen's workloads get the verdicts that its own checkers define."""

from __future__ import annotations

import random
from collections import Counter
from functools import partial

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.models import MODELS
from tests.checkers.jepsen_definitions import DEFINITIONS, linearizable, set_
from tests.checkers.random_jepsen import NOBODYS, history
from tests.support.quotes import QuotableText, quote
from tests.support.sampling import seeds

SAID = {True: "valid", False: "invalid", None: "unknown"}


def judged(model, operations):
    """Check the history, marking a counter's reads after its last add as final, as Maelstrom does."""
    last = max((op.returned or 0 for op in operations if op.f == "add"), default=-1)
    final = frozenset(op.id for op in operations if model == "pn-counter" and op.f == "read" and op.called > last)
    return MODELS[model].check(RecordedHistory(operations, None, final=final), CheckBudget())


def kept(op, element, there):
    """Return whether the element is present after the operation, or None if a read contradicts that."""
    if op.f != "read":
        return op.f == "add" if op.value == element else there
    return there if op.completion is not Completion.OK or (element in op.value) == there else None


@pytest.mark.parametrize("few", seeds(100, 1_000))
def test_sets_with_readded_elements_match_brute_force(few):
    for seed in few:
        rng = random.Random(f"again {seed}")
        operations = history("set", seed)
        for op in operations:
            if op.f == "add":
                op.f, op.value = rng.choice(["add", "add", "add", "remove"]), op.value % 2
            elif op.value:
                op.value = tuple({it % 2 for it in op.value})
        explained = all(linearizable(partial(_of, element), False)(operations) for element in (0, 1))
        assert judged("set", operations).verdict.value == SAID[explained], seed


def _of(element, there, op):
    return kept(op, element, there)


@pytest.mark.sampled
@pytest.mark.parametrize("few", seeds(100, 1_000))
@pytest.mark.parametrize("model", DEFINITIONS)
def test_verdict_matches_the_reference_checker(model, few):
    verdicts = Counter()
    for seed in few:
        operations = history(model, seed)
        expected = DEFINITIONS[model](operations)
        found = judged(model, operations)
        assert found.verdict.value == SAID[expected], seed
        assert bool(found.anomalies) == (expected is False)
        verdicts[expected] += 1
    assert min(verdicts[True], verdicts[False]) >= len(few) // 20, verdicts


def read_at_the_end(seed):
    """Return adds followed by one final read, which sometimes has an element that was never added."""
    rng = random.Random(f"at the end {seed}")
    operations = [op for op in history("set-full", seed) if op.f == "add"]
    end = max((op.returned or op.called for op in operations), default=0)
    there = [op.value for op in operations if op.completion is Completion.OK or rng.random() < 0.2]
    shown = tuple(it for it in there if rng.random() < 0.95) + (NOBODYS,) * (rng.random() < 0.2)
    return [*operations, view(len(operations) + 1, end + 1, shown)]


def view(number, at, shown):
    return Operation(number, 9, "", "read", "", shown, at, at, 0, Completion.OK, at + 1, at + 1, timed=False)


@pytest.mark.parametrize("few", seeds(100, 1_000))
def test_set_full_agrees_with_jepsens_set_checker_on_a_final_read(few):
    """It is undecided only if the final read shows no added element."""
    verdicts = Counter()
    for seed in few:
        operations = read_at_the_end(seed)
        found, expected = judged("set-full", operations).verdict.value, set_(operations)
        added = {op.value for op in operations if op.f == "add"} & set(operations[-1].value)
        assert found == (SAID[expected] if added or not expected else "unknown"), seed
        verdicts[expected] += 1
    assert min(verdicts[True], verdicts[False]) >= len(few) // 20, verdicts


def test_elements_that_were_never_added_are_charged_once():
    add = Operation(1, 1, "", "add", "", 3, 1, 1, 0, Completion.OK, 2, 2)
    operations = [add, view(2, 3, (3, 98, 99)), view(3, 5, (3, 98, 99))]
    (anomaly,) = judged("set-full", operations).anomalies
    assert anomaly.operations == (2,)
    assert quote("checkers.set-strange", strange=98) in QuotableText(anomaly.sentence)
    assert quote("checkers.set-strange", more=quote("checkers.others-like-it", count=1)) in QuotableText(
        anomaly.sentence
    )
    assert MODELS["set-full"].check(RecordedHistory(operations, (98, 99)), CheckBudget()).verdict.value == "valid"


def test_a_duplicate_nil_id_is_printed_as_nil():
    given = [Operation(n, n, "", "generate", "", None, n, n, 0, Completion.OK, n + 2, n + 2) for n in (1, 2)]
    assert quote("checkers.same-id", value="nil") in QuotableText(judged("unique-ids", given).anomalies[0].sentence)
