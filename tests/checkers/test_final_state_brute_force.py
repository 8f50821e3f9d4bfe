"""Durability and convergence against brute force, on histories that end with reads after all updates."""

from __future__ import annotations

import random
from collections import Counter as Tally

import pytest

from capgame.checkers import final_read_models
from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.verdict import Verdict
from capgame.values.sequential import Cart, Counter, Register, Tickets
from tests.checkers import brute

CHUNK = 500
CHUNKS = 40  # 20,000 histories of each object
SEATS = 9


def writes(rng, number):
    return "write", number


def adds(rng, number):
    return "add", rng.choice([1, 1, -1])


def members(add, remove):
    def update(rng, number):
        return (remove, rng.randint(1, number)) if number > 1 and rng.random() < 0.3 else (add, number)

    return update


def numbers(rng, updates):
    return rng.randint(-2, 4)


def value_of(rng, updates):
    return rng.choice([0, *(op.value for op in updates)])


def some_of(rng, updates):
    return tuple(sorted({op.value for op in updates if rng.random() < 0.7}))


# object: how it is updated, how it is read, and what a read may find
OBJECTS = {
    "register": (Register(), writes, "read", value_of),
    "counter": (Counter(), adds, "read", numbers),
    "set": (Cart(), members("add", "remove"), "view", some_of),
    "tickets": (Tickets(SEATS), members("reserve", "cancel"), "list", some_of),
}


def ending(name, seed, readers=1):
    """Return up to 6 overlapping updates, followed by one read per reader."""
    _, update, read, found = OBJECTS[name]
    rng = random.Random(f"{name} {seed}")
    size = rng.randint(1, 6)
    instants = rng.sample(range(4 * size), 2 * size)
    spans = sorted(sorted(pair) for pair in zip(instants[::2], instants[1::2], strict=True))
    updates = []
    for number, (called, returned) in enumerate(spans, 1):
        f, value = update(rng, number)
        completion = rng.choice([Completion.OK] * 5 + [Completion.FAIL, Completion.INFO, None])
        over = None if completion is None else returned
        updates.append(Operation(number, number, "", f, "k", value, called, called, 0, completion, over, over))
    at = 4 * size
    asked = tuple(updates)
    shown = found(rng, asked)
    for number in range(readers):
        value = shown if rng.random() < 0.7 else found(rng, asked)
        begin, end = at + 2 * number, at + 2 * number + 1
        process = 100 + number
        updates.append(
            Operation(process, process, "", read, "k", value, begin, begin, 0, Completion.OK, end, end, f"n{number}")
        )
    return updates


def judged(check, name, operations, budget=None):
    parameters = {"seats": SEATS} if name == "tickets" else {}
    return check(RecordedHistory(operations, OBJECTS[name][0].initial, parameters), budget or CheckBudget())


# ── what durability says, by trying every order


def explained(name, operations):
    return brute.linearizable(OBJECTS[name][0], operations)


def register_keeps(operations):
    """Check durability by brute force. An unwritten or failed final value counts as the initial value."""
    *updates, read = operations
    written = {op.value for op in updates if op.completion is not Completion.FAIL}
    read.value = read.value if read.value in written else 0
    return explained("register", operations)


def set_keeps(operations):
    """Check each added element separately."""
    *updates, view = operations
    return all(_one(updates, view, it.value) for it in updates if it.f == "add")


def tickets_keep(operations):
    """Check the tickets that are missing or were sold; other extra ones are left to the online checker."""
    *updates, view = operations
    as_set = {"reserve": "add", "cancel": "remove"}
    renamed = [_renamed(op, as_set[op.f]) for op in updates]
    sales = (it for it in renamed if it.f == "add" and (it.value not in view.value or it.completion == "ok"))
    return all(_one(renamed, view, it.value) for it in sales)


def _one(updates, view, element):
    shown = _renamed(view, "view")
    shown.value = (element,) if element in view.value else ()
    return explained("set", [*(op for op in updates if op.value == element), shown])


def _renamed(op, f):
    return Operation(op.id, op.process, "", f, "k", op.value, op.at, op.called, 0, op.completion, op.ended, op.returned)


KEEPS = {"register": register_keeps, "set": set_keeps, "tickets": tickets_keep}
RUNS = [pytest.param(chunk, marks=pytest.mark.soak if chunk else []) for chunk in range(CHUNKS)]


@pytest.mark.sampled
@pytest.mark.parametrize("chunk", RUNS)
@pytest.mark.parametrize("name", KEEPS)
def test_durability_matches_brute_force(name, chunk):
    verdicts, wrong = Tally(), []
    for seed in range(chunk * CHUNK, (chunk + 1) * CHUNK):
        operations = ending(name, seed)
        verdict = judged(final_read_models.check_durability, name, operations).verdict
        verdicts[verdict] += 1
        if verdict is not (Verdict.VALID if KEEPS[name](operations) else Verdict.INVALID):
            wrong.append(seed)
    assert wrong == []
    assert min(verdicts[Verdict.VALID], verdicts[Verdict.INVALID]) >= 0.1 * CHUNK, verdicts


@pytest.mark.parametrize("chunk", RUNS)
@pytest.mark.slow
def test_a_linearizable_counter_is_always_durable(chunk):
    """The converse is not required: a sum can be wrong although no particular add is provably missing."""
    verdicts = Tally()
    for seed in range(chunk * CHUNK, (chunk + 1) * CHUNK):
        operations = ending("counter", seed)
        verdict = judged(final_read_models.check_durability, "counter", operations).verdict
        right = explained("counter", operations)
        verdicts[verdict, right] += 1
        assert verdict is Verdict.VALID or not right, seed
    assert verdicts[Verdict.VALID, True] >= 0.1 * CHUNK
    assert verdicts[Verdict.INVALID, False] >= 0.1 * CHUNK
    assert verdicts[Verdict.VALID, False] <= 0.05 * CHUNK


@pytest.mark.parametrize("chunk", RUNS)
@pytest.mark.parametrize("name", OBJECTS)
def test_convergence_requires_equal_final_reads_unless_an_update_is_indeterminate(name, chunk):
    verdicts = Tally()
    for seed in range(chunk * CHUNK // 4, (chunk + 1) * CHUNK // 4):
        operations = ending(name, seed, readers=3)
        found = {op.value for op in operations[-3:]}
        unsure = any(op.completion in (None, Completion.INFO) for op in operations)
        expected = Verdict.VALID if len(found) == 1 else Verdict.UNKNOWN if unsure else Verdict.INVALID
        verdicts[expected] += 1
        assert judged(final_read_models.check_convergence, name, operations).verdict is expected, seed
    assert len(verdicts) == 3, verdicts


@pytest.mark.sampled
@pytest.mark.parametrize("name", OBJECTS)
@pytest.mark.parametrize("check", [final_read_models.check_durability, final_read_models.check_convergence])
def test_a_small_budget_gives_unknown_but_never_a_wrong_verdict(check, name):
    for seed in range(100):
        operations = ending(name, seed, readers=2)
        right = judged(check, name, operations).verdict
        for steps in (0, 1, 3, 6):
            assert judged(check, name, operations, CheckBudget(steps)).verdict in (right, Verdict.UNKNOWN), (
                seed,
                steps,
            )
