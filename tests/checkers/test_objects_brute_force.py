"""Counter, set, bank, ticket and lock checkers against brute force, and online against offline."""

from __future__ import annotations

from collections import Counter as Tally

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.operation import Completion
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.numeric import bank, counter
from capgame.checkers.numeric.ledger import ClaimQueue, SumLedger
from capgame.checkers.reservations import lock, tickets
from capgame.checkers.reservations.seats import SeatTracker
from capgame.checkers.sets import linearizable as sets
from capgame.checkers.sets.flags import SetFlags
from capgame.checkers.verdict import Verdict
from capgame.values.sequential import Bank, Cart, Counter, Tickets
from tests.checkers import definitions
from tests.checkers.brute import linearizable
from tests.checkers.random_service import Service
from tests.support.object_histories import (
    bank_question,
    counter_question,
    lock_run,
    member_question,
)
from tests.support.sampling import seeds

OPENING = 5
SEATS = 2
SPEC_WITH_LIMIT = {"bank": Bank(OPENING), "tickets": Tickets(SEATS)}
CHUNK = 500
PLAIN, ALL = 1, 40  # chunks


class Feed:
    """Wraps an online checker and collects its anomalies."""

    def __init__(self, referee):
        self.referee = referee
        self.charges = []

    def invoke(self, op):
        self.referee.invoke(op)

    def complete(self, op):
        anomaly = self.referee.complete(op)
        if anomaly:
            self.charges.append(anomaly)


def served(thing, question):
    def run(seed, referee=None):
        return Service(seed, thing, question).run(referee)

    return run


# model: how to make a history, its definition, its referee, its check, its parameters
MODELS = {
    "counter": (
        served(Counter(), counter_question),
        definitions.counter,
        counter.CounterChecker,
        counter.check_counter,
        {},
    ),
    "set": (
        served(Cart(), member_question("add", "remove", "view", [4, 3, 4])),
        definitions.cart,
        sets.SetChecker,
        sets.check_set,
        {},
    ),
    "bank": (
        served(Bank(OPENING), bank_question),
        lambda ops: definitions.bank(ops, OPENING),
        lambda: bank.BankChecker(OPENING),
        bank.check_bank,
        {"opening": OPENING},
    ),
    "tickets": (
        served(Tickets(SEATS), member_question("reserve", "cancel", "list", [5, 3, 2])),
        lambda ops: definitions.tickets(ops, SEATS),
        lambda: tickets.TicketsChecker(SEATS),
        tickets.check_tickets,
        {"seats": SEATS},
    ),
    "lock": (
        lock_run,
        definitions.mutex,
        lambda: lock.LockChecker(jobs=False),
        lock.check_lock,
        {"jobs": False},
    ),
    "jobs": (
        lambda seed, referee=None: lock_run(seed, referee, with_jobs=True),
        definitions.jobs,
        lock.LockChecker,
        lock.check_lock,
        {"jobs": True},
    ),
}


def judged(model, operations):
    _, _, _, check, parameters = MODELS[model]
    return check(RecordedHistory(operations, 0, parameters), CheckBudget())


def differences(model, seeds):
    run, definition = MODELS[model][:2]
    found = []
    for seed in seeds:
        operations = run(seed)
        right = definition(operations)
        if model == "jobs":
            operations = [op for op in operations if op.no != "held"]  # judged by the test of locks
        result = judged(model, operations)
        if result.explained:  # the answers prove that a limit was broken; see test_proven_limits.py
            right = right and linearizable(SPEC_WITH_LIMIT[model], operations)
        if result.verdict is not (Verdict.VALID if right else Verdict.INVALID):
            found.append(seed)
    return found


@pytest.mark.slow
@pytest.mark.parametrize("chunk", range(PLAIN))
@pytest.mark.parametrize("model", MODELS)
def test_checker_matches_brute_force(model, chunk):
    assert differences(model, range(chunk * CHUNK, (chunk + 1) * CHUNK)) == []


@pytest.mark.soak
@pytest.mark.parametrize("chunk", range(PLAIN, ALL))
@pytest.mark.parametrize("model", MODELS)
def test_checker_matches_brute_force_on_many_seeds(model, chunk):
    assert differences(model, range(chunk * CHUNK, (chunk + 1) * CHUNK)) == []


@pytest.mark.slow
@pytest.mark.parametrize("numbers", seeds(300, 5_000))
@pytest.mark.parametrize("model", MODELS)
def test_online_and_offline_checks_charge_the_same_operations(model, numbers):
    run, _, referee = MODELS[model][:3]
    for seed in numbers:
        feed = Feed(referee())
        operations = run(seed, feed)
        result = judged(model, operations)
        assert ([] if result.explained else list(result.anomalies)) == feed.charges, seed


@pytest.mark.sampled
@pytest.mark.parametrize("model", MODELS)
def test_random_histories_include_valid_invalid_and_indeterminate_cases(model):
    run = MODELS[model][0]
    histories = [run(seed) for seed in range(300)]
    verdicts = Tally(judged(model, operations).verdict for operations in histories)
    assert min(verdicts[Verdict.VALID], verdicts[Verdict.INVALID]) >= 30, verdicts
    assert any(op.completion is Completion.INFO for operations in histories for op in operations)


@pytest.mark.sampled
@pytest.mark.parametrize("numbers", seeds(80, 400))
@pytest.mark.parametrize("model", MODELS)
def test_a_small_budget_gives_unknown_but_never_a_wrong_verdict(model, numbers):
    run, _, _, check, parameters = MODELS[model]
    for seed in numbers:
        operations = run(seed)
        right = judged(model, operations).verdict
        for steps in (0, 1, 5, 12, 30):
            result = check(RecordedHistory(operations, 0, parameters), CheckBudget(steps))
            assert result.verdict in (right, Verdict.UNKNOWN), (seed, steps)
            assert result.why or result.verdict is not Verdict.UNKNOWN


# What is left out of the argument, in which model it must show, and how it is left out.
BROKEN_VARIANTS = {
    "a failed update is not looked into again": ("counter", ClaimQueue, "lower", lambda *_, **__: []),
    "a deposit that failed may have covered": ("bank", ClaimQueue, "lower", lambda *_, **__: []),
    "an unknown update counts as done": ("counter", SumLedger, "unsure", SumLedger.happened),
    "a withdrawal needs no more than was acknowledged": (
        "bank",
        SumLedger,
        "high",
        lambda ledger, mark: ledger.base + ledger.must.plus - mark.minus,
    ),
    "a view proves nothing for later ones": ("set", SetFlags, "_mark_present", lambda *_: None),
    "a view that lacks an element proves nothing": ("set", SetFlags, "_mark_absent", lambda *_: None),
    "an element may have gone before it was seen": ("set", SetFlags, "_mark_seen", lambda *_: None),
    "an acknowledged removal proves nothing": ("set", SetFlags, "confirm_remove", lambda *_, **__: None),
    "a seat is free only when that is certain": (
        "tickets",
        SeatTracker,
        "invoke_release",
        lambda seats, op, _: seats._begin(op),
    ),
    "a seat that was given back is held again": ("lock", SeatTracker, "_hold_on", lambda *_: []),
    "sold out is believed": ("tickets", SeatTracker, "possibly_held", lambda *_: 1_000),
}


@pytest.mark.sampled
@pytest.mark.parametrize("variant", BROKEN_VARIANTS)
def test_brute_force_catches_a_checker_with_one_rule_removed(variant, monkeypatch):
    model, owner, name, broken = BROKEN_VARIANTS[variant]
    monkeypatch.setattr(owner, name, broken)
    assert any(differences(model, [seed]) for seed in range(1_500))
