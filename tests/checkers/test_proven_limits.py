"""`bank` and `tickets` hold a history to their limits with the updates that only its answers prove."""

from __future__ import annotations

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.models import MODELS
from capgame.checkers.verdict import Verdict
from capgame.cli.app import run
from capgame.values.sequential import READ_OPERATIONS, Bank, StepResult, Tickets
from tests.checkers import brute
from tests.checkers.random_service import Service
from tests.checkers.recording import Recording
from tests.support.object_histories import bank_question, member_question
from tests.support.sampling import seeds

OPENING = 5
SEATS = 2
UNSURE = "?"


def checked(model, steps, **parameters):
    """Check steps that don't overlap. Each is (f, value), then perhaps a decline or `UNSURE`; "f key" names a key."""
    shift = Recording(key="x")
    for name, value, *outcome in steps:
        f, _, key = name.partition(" ")
        if outcome == [UNSURE]:
            shift.info(shift.begin(f, value, key))
        else:
            shift.did(f, value, no="".join(outcome), key=key)
    return MODELS[model].check(shift.recorded(**parameters), CheckBudget())


def blamed(result):
    return [(anomaly.kind, anomaly.operations[0]) for anomaly in result.anomalies]


@pytest.mark.parametrize(
    "steps",
    [
        [("withdraw", 4, UNSURE), ("balance", 1), ("withdraw", 2)],
        [("withdraw", 4, UNSURE), ("balance", 1), ("transfer", ("y", 2))],
        [("withdraw", 4.5, UNSURE), ("balance", 0.5), ("withdraw", 0.6)],
        [("withdraw", 4, UNSURE), ("withdraw", 4, UNSURE), ("balance", 1), ("withdraw", 1), ("withdraw", 1)],
        [("withdraw", 4, UNSURE), ("withdraw", 3, "insufficient"), ("withdraw", 3)],
        [("transfer", ("y", 4), UNSURE), ("balance y", 9), ("withdraw", 2)],
        [("deposit", 2, UNSURE), ("withdraw", 4, UNSURE), ("balance", 3), ("withdraw", 4)],
        [("withdraw", 7, UNSURE), ("balance", -2)],
        [("deposit", 4, UNSURE), ("withdraw", 8), ("deposit", 10), ("balance", 7)],
    ],
)
def test_a_withdrawal_must_be_covered_by_what_the_answers_leave(steps, monkeypatch):
    monkeypatch.setattr("capgame.checkers.numeric.bank.MAX_SEARCHED_OPERATIONS", 0)  # no search is needed for these
    assert checked("bank", steps[:-1], opening=OPENING).verdict is Verdict.VALID
    assert blamed(checked("bank", steps, opening=OPENING)) == [("overdraft", len(steps) - 1)]


@pytest.mark.parametrize(
    "steps",
    [
        [("withdraw", 4, UNSURE), ("balance", 1), ("withdraw", 1)],
        [("withdraw", 4, UNSURE), ("balance", 5), ("withdraw", 5)],
        [("deposit", 2, UNSURE), ("withdraw", 4, UNSURE), ("balance", 1), ("withdraw", 3)],
        [("withdraw", 0.5, UNSURE), ("withdraw", 5, "insufficient"), ("withdraw", 4.5)],
        # These are not linearizable, but the model asks only that each balance is within its bounds.
        [("deposit", 4, UNSURE), ("balance", 9), ("balance", 5)],
        [("deposit", 4, UNSURE), ("balance", 7)],
        [("transfer", ("y", 2), UNSURE), ("balance", 3), ("balance y", 5)],
    ],
)
def test_a_bank_without_an_overdraft_stays_valid(steps):
    assert checked("bank", steps, opening=OPENING).verdict is Verdict.VALID


@pytest.mark.parametrize(
    "steps",
    [
        [("reserve", 1), ("reserve", 2, UNSURE), ("list", (1, 2)), ("reserve", 3)],
        [("reserve", 1, UNSURE), ("reserve", 2, UNSURE), ("list", (1, 2)), ("reserve", 3)],
        [("reserve", 1), ("reserve", 2), ("cancel", 2, UNSURE), ("reserve", 3), ("cancel", 3), ("list", (1, 2))],
        [("reserve", 1), ("reserve", 2, UNSURE), ("reserve", 3, "sold-out"), ("reserve", 4)],
        [
            ("reserve", 1),
            ("reserve", 2, UNSURE),
            ("reserve", 9, UNSURE),
            ("cancel", 9, UNSURE),
            ("list", (1, 2)),
            ("reserve", 3),
        ],
    ],
)
def test_a_reservation_needs_a_seat_that_the_answers_leave_free(steps):
    assert checked("tickets", steps[:-1], seats=SEATS).verdict is Verdict.VALID
    assert [kind for kind, _ in blamed(checked("tickets", steps, seats=SEATS))] == ["oversold"]


def test_a_cancellation_that_timed_out_may_free_its_seat_after_a_list():
    steps = [("reserve", 1), ("reserve", 2, UNSURE), ("cancel", 2, UNSURE), ("list", (1, 2)), ("reserve", 3)]
    assert checked("tickets", steps, seats=SEATS).verdict is Verdict.VALID


class LaxBank(Bank):
    """Accepts a debit that is not covered."""

    def step(self, f, argument, *states):
        if f in READ_OPERATIONS or f == "deposit":
            return super().step(f, argument, *states)
        amount = argument[1] if f == "transfer" else argument
        return (states[0] - amount, *(other + amount for other in states[1:])), StepResult(argument)


class OneCopy(Service):
    """A single replica that never lies, but whose answers often get lost."""

    def __init__(self, seed, spec, question, longest):
        super().__init__(seed, spec, question, longest)
        self.copies, self.late = [{}], [[]]
        self.faults = 0
        self.losses = 0.3


TICKET_QUESTION = member_question("reserve", "cancel", "list", [5, 2, 3])
LIMITS = {
    "bank": (Bank(OPENING), LaxBank(OPENING), bank_question, {"opening": OPENING}),
    "tickets": (Tickets(SEATS), Tickets(100), TICKET_QUESTION, {"seats": SEATS}),
}


def verdict_of(model, operations):
    return MODELS[model].judge(RecordedHistory(operations, 0, LIMITS[model][3]), CheckBudget()).verdict


@pytest.mark.slow
@pytest.mark.parametrize("numbers", seeds(300, 10_000))
@pytest.mark.parametrize("model", LIMITS)
def test_a_service_that_keeps_its_limit_is_valid(model, numbers):
    spec, _, question, _ = LIMITS[model]
    for seed in numbers:
        assert verdict_of(model, OneCopy(seed, spec, question, longest=30).run()) is Verdict.VALID, seed


@pytest.mark.slow
@pytest.mark.parametrize("numbers", seeds(600, 20_000))
@pytest.mark.parametrize("model", LIMITS)
def test_a_service_that_ignores_its_limit_is_caught_when_no_order_excuses_it(model, numbers):
    spec, lax_spec, question, _ = LIMITS[model]
    wrong, found = set(), set()
    for seed in numbers:
        operations = OneCopy(seed, lax_spec, question, longest=7).run()
        if not brute.linearizable(spec, operations):
            wrong.add(seed)
        if verdict_of(model, operations) is Verdict.INVALID:
            found.add(seed)
    assert found == wrong != set()


@pytest.mark.parametrize("decline", [":sold-out", '"sold-out"'])
def test_an_edn_decline_may_be_a_keyword_or_a_string(decline, tmp_path):
    path = tmp_path / "history.edn"
    path.write_text(
        "{:process 0 :type :invoke :f :reserve :value 1}\n"
        f"{{:process 0 :type :fail :f :reserve :value 1 :no {decline}}}\n"
        "{:process 0 :type :invoke :f :reserve :value 2}\n"
        "{:process 0 :type :ok :f :reserve :value 2}\n",
        encoding="ascii",
    )
    assert run(["check", str(path), "--model", "tickets", "--parameter", "seats=2"]) == 1
