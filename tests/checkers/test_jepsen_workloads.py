"""Jepsen's workloads get the verdicts that its own checkers define."""

from __future__ import annotations

import random
from collections import Counter
from functools import partial

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.models import MODELS
from capgame.history.operation import Completion, Operation
from capgame.history.recorded import RecordedHistory
from tests.checkers.jepsen_definitions import DEFINITIONS, linearizable, set_
from tests.support.quotes import QuotableText, quote
from tests.support.sampling import seeds

SAID = {True: "valid", False: "invalid", None: "unknown"}
KEYS = (1, 2, 3)
NOBODYS = 99  # an element that nobody adds


class FaultyServer:
    """A sequential server that sometimes loses, repeats or invents values."""

    def __init__(self, model, rng):
        self.model, self.rng = model, rng
        self.faults = rng.choice([0, 0, 0.1, 0.3])
        self.there, self.number, self.values, self.owner, self.count = [], 0, {}, None, 0

    def question(self):
        """Return a random (f, value)."""
        rng, model = self.rng, self.model
        self.number += 1
        if model == "unique-ids":
            return "generate", None
        if "mutex" in model:
            return rng.choice(["acquire", "acquire", "release"]), None
        if "queue" in model:
            return rng.choices([("enqueue", rng.randint(1, 9)), ("dequeue", None), ("drain", None)], [4, 3, 1])[0]
        if model == "long-fork":
            reads = [("r", key, None) for key in KEYS]
            return "txn", (("w", 10 + self.number, 1),) if rng.random() < 0.2 else tuple(reads)
        if model == "multi-register":
            steps = [("w", key, self.number) if rng.random() < 0.5 else ("r", key, None) for key in KEYS]
            return "txn", tuple(rng.sample(steps, 2))
        return ("add", self.number) if rng.random() < 0.5 else ("read", None)

    def answer(self, op):
        wrong = self.rng.random() < self.faults
        if op.f in ("read", "drain"):
            shown = [it for it in self.there if not (wrong and self.rng.random() < 0.5)]
            self.there = [] if op.f == "drain" else self.there
            if self.model == "set-full" and wrong and self.rng.random() < 0.3:
                shown.append(self.rng.choice([NOBODYS, *shown]))  # a stranger, or an element twice
            return sum(shown) if self.model == "pn-counter" else tuple(shown)
        if op.f in ("add", "enqueue"):
            self.there += [] if wrong else [op.value]
        if op.f == "dequeue":
            return self.there.pop(0) if self.there and not wrong else self.rng.randint(1, 9)
        if op.f == "generate":
            return self.rng.randint(1, 5) if wrong else 10 + self.number
        if op.f == "txn":
            return self.transaction(op.value, wrong)
        return self.lock(op, wrong) if op.f in ("acquire", "release") else op.value

    def transaction(self, steps, wrong):
        if self.model == "long-fork":
            seen = set(self.rng.sample(KEYS, self.rng.randint(0, 3))) if wrong else set(KEYS[: self.number // 3])
            return tuple((f, key, 1 if f == "w" or key in seen else None) for f, key, _ in steps)
        lines = []
        for f, key, value in steps:
            if f == "w" and not wrong:
                self.values[key] = value
            found = self.rng.randint(1, self.number) if wrong else self.values.get(key)
            lines.append((f, key, value if f == "w" else found))
        return tuple(lines)

    def lock(self, op, wrong):
        """Return a fencing token, or None for a refusal."""
        free = self.owner is None or (self.owner == op.process and "reentrant" in self.model)
        if wrong or (free if op.f == "acquire" else self.owner == op.process):
            self.count += 1 if op.f == "acquire" else -1
            self.owner = op.process if self.count > 0 else None
            return 10 if wrong else 10 + self.number * (self.count == 1)
        return None


def history(model, seed, length=7):
    rng = random.Random(f"{model} {seed}")
    servant, open_, operations, event = FaultyServer(model, rng), {}, [], 0
    processes = list(range(3))
    while len(operations) < length or open_:
        place = rng.randrange(len(processes))
        event += 1
        if place not in open_:
            if len(operations) < length:
                f, value = servant.question()
                op = Operation(len(operations) + 1, processes[place], "", f, "", value, event, event, timed=False)
                operations.append(op)
                open_[place] = op
            continue
        op = open_.pop(place)
        answer = None if rng.random() < 0.1 else servant.answer(op)
        op.completion = Completion.FAIL if answer is None else Completion.OK
        if rng.random() < 0.1 and op.f != "drain":  # Jepsen's checker throws at a drain that crashed
            op.completion, processes[place] = Completion.INFO, max(processes) + 1
        elif answer is not None:
            op.value = answer
        op.returned = op.ended = event
    return operations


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
