"""The game's verdict under `linearizable`, against a search through every order of small histories."""

from functools import cache

import pytest

from capgame.checkers.budget import unlimited_budget
from capgame.checkers.online import replay_anomalies
from capgame.checkers.reservations.lock import LockChecker
from capgame.history.events import History
from capgame.history.operation import INFO, OK, Operation
from capgame.values.sequential import SequentialSpec, StepResult
from tests.checkers import brute
from tests.checkers.random_service import Service, register_question
from tests.ledger.fed_judge import judged
from tests.ledger.scripted_requests import blamed
from tests.support.ledger_cases import play
from tests.support.object_histories import bank_question, lock_run, member_question
from tests.support.sampling import soak_size

COUNTER = "counter, add: 100%"
BANK = "bank, accounts: 2, opening: 5, deposit: 100%"
CART = "cart, carts: 1, add: 100%"
TICKETS = "tickets, seats: 2, reserve: 100%"
FEED = "feed, users: 1, post: 100%"
CONFIG = "config, cas: 100%"
SEEDS = [
    pytest.param(range(700), id="few"),
    pytest.param(range(1000, 1000 + soak_size(20_000, 700)), marks=pytest.mark.soak, id="many"),
]


def sum_question(update, read):
    return lambda rng, _: rng.choice([(read, "x", None), (update, "x", rng.randint(1, 3))])


def feed_question(rng, number):
    return rng.choice([("read", "x", None), ("post", "x", number + 1), ("set-acl", "x", number + 1)])


def config_question(rng, number):
    swap = rng.randint(0, number), number + 1
    return rng.choice([("read", "x", None), ("write", "x", number + 1), ("cas", "x", swap)])


QUESTIONS = {
    "register": register_question(),
    CONFIG: config_question,
    FEED: feed_question,
    COUNTER: sum_question("add", "read"),
    BANK: bank_question,
    CART: member_question("add", "remove", "view", [3, 2, 4]),
    TICKETS: member_question("reserve", "cancel", "list", [4, 2, 3]),
}


class InTurn(Service):
    """Clients take turns, so that no requests overlap. Only the first update that is applied goes unconfirmed."""

    def run(self):
        while len(self.history.operations) < self.length:
            index = self.rng.randrange(len(self.processes))
            self._replicate()
            self._invoke(index, None)
            self._take_effect(index)
            self._complete(index, None)
        return self.history.operations

    def _respond(self, op, answer):
        is_first = all(other.completion is not INFO for other in self.history.operations)
        return (INFO, StepResult(None)) if op.value is not None and is_first else (OK, answer)


@cache
def workload_of(text):
    return judged(text, "model: linearizable").workload


def charged(text, operations):
    checker = workload_of(text).referee("linearizable")
    return [anomaly.operations[0] for anomaly in replay_anomalies(checker, operations, unlimited_budget())]


def is_linearizable(text, operations):
    return brute.linearizable(workload_of(text).sequential, operations)


@pytest.mark.sampled
@pytest.mark.parametrize("seeds", SEEDS)
@pytest.mark.parametrize("workload", QUESTIONS)
def test_no_linearizable_history_is_charged_and_no_register_history_is_missed(workload, seeds):
    wrong, found = set(), set()
    for seed in seeds:
        service = Service(seed, workload_of(workload).sequential, QUESTIONS[workload], longest=7)
        service.losses = 0.3
        # The judge keeps a result of the wrong type from the checkers.
        operations = [op for op in service.run() if op.f != "balance" or not isinstance(op.value, tuple)]
        if not is_linearizable(workload, operations):
            wrong.add(seed)
        if charged(workload, operations):
            found.add(seed)
    assert set() < found <= wrong
    if workload in ("register", CONFIG):
        assert found == wrong


@pytest.mark.sampled
@pytest.mark.parametrize("seeds", SEEDS)
@pytest.mark.parametrize(
    ("workload", "question"),
    [
        *((workload, QUESTIONS[workload]) for workload in (FEED, COUNTER, CART)),
        (BANK, sum_question("deposit", "balance")),
        (BANK.replace("opening: 5", "opening: 50"), sum_question("withdraw", "balance")),
        (TICKETS.replace("seats: 2", "seats: 20"), QUESTIONS[TICKETS]),
    ],
    ids=["feed", "counter", "cart", "deposits", "withdrawals", "tickets"],
)
def test_the_verdict_is_exact_for_requests_in_turn_with_one_unconfirmed_update(workload, question, seeds):
    histories = {seed: InTurn(seed, workload_of(workload).sequential, question, longest=7).run() for seed in seeds}
    wrong = [seed for seed, operations in histories.items() if not is_linearizable(workload, operations)]
    assert [seed for seed, operations in histories.items() if charged(workload, operations)] == wrong != []


class FencedResource(SequentialSpec):
    """A lease may end at any time, so every acquire may succeed. No job may follow one of a later holder."""

    initial = ((), 0)  # the grants in order, and the position of the last one that ran a job

    def step(self, f, argument, *states):
        ((grants, newest),) = states
        if f == "acquire":
            return (((*grants, argument), newest),), StepResult(argument)
        if argument not in grants[newest:]:
            return states, StepResult(argument, "fenced")
        return ((grants, grants.index(argument)),), StepResult(argument)


def charged_jobs(operations):
    return [anomaly.operations[0] for anomaly in replay_anomalies(LockChecker(), operations, unlimited_budget())]


@pytest.mark.slow
@pytest.mark.parametrize("seeds", SEEDS)
def test_no_job_is_charged_that_some_order_of_the_grants_explains(seeds):
    wrong, found = set(), set()
    for seed in seeds:
        operations = [op for op in lock_run(seed, with_jobs=True) if not op.no]
        if not brute.linearizable(FencedResource(), [op for op in operations if op.f != "release"]):
            wrong.add(seed)
        if charged_jobs(operations):
            found.add(seed)
    assert set() < found <= wrong


def history_of(*steps):
    """Each step is `(operation, value)`, from a client of its own.

    A third item is "unconfirmed", "slow" for an answer that comes last of all, or a negative answer.
    """
    history, slow = History(), []
    for number, (f, value, *notes) in enumerate(steps, 1):
        f, _, key = f.partition(" ")
        op = Operation(number, number, "a", f, key or "x", value, number, -1)
        history.invoke(op)
        if notes == ["slow"]:
            slow.append(op)
        elif notes == ["unconfirmed"]:
            history.complete(op, INFO, number, value, None)
        else:
            history.complete(op, OK, number, value, "n1", no="".join(notes))
    for op in slow:
        history.complete(op, OK, len(steps), op.value, "n1")
    return history.operations


@pytest.mark.parametrize("model", ["linearizable", "invariant", "sessions"])
def test_a_balance_that_falls_without_a_withdrawal_is_one_wrong_answer(model):
    result = play("balance-falls", "8s promote n3", model=("linearizable", model)).result
    assert blamed(result) == [(3, "went-back", 1)]


def test_a_balance_may_not_fall_for_another_client_either():
    result = play("balance-falls", "8s promote n3", client=("at: 22s,", "at: 22s, client: zed,")).result
    assert blamed(result) == [(3, "stale-read", 1)]
    assert "read 140" in result.anomalies[0].sentence


DEPOSIT = ("deposit", 4, "unconfirmed")


@pytest.mark.parametrize(
    ("workload", "steps", "wrong"),
    [
        (BANK, [DEPOSIT, ("balance", 9), ("balance", 5), ("balance", 5)], [3]),
        (BANK, [DEPOSIT, ("balance", 9), ("withdraw", 4, "unconfirmed"), ("balance", 5)], []),
        (BANK, [("withdraw", 5), DEPOSIT, ("balance", 4), ("balance", 0)], [4]),
        (BANK, [DEPOSIT, ("balance", 9), ("deposit", 4), ("balance", 9)], [4]),
        (BANK, [DEPOSIT, ("balance", 9), ("withdraw", 9, "insufficient")], [3]),
        (BANK, [DEPOSIT, ("balance", 9), ("withdraw", 10, "insufficient")], []),
        (BANK, [("withdraw", 2, "unconfirmed"), ("withdraw", 5, "insufficient"), ("balance", 5)], [3]),
        (BANK, [DEPOSIT, ("balance", 7)], [2]),
        (TICKETS, [("reserve", 1), ("reserve", 2, "unconfirmed"), ("reserve", 3, "sold-out"), ("list", (1,))], [4]),
    ],
)
def test_an_answer_must_agree_with_earlier_answers_and_with_whole_updates(workload, steps, wrong):
    operations = history_of(*steps)
    assert charged(workload, operations) == wrong
    assert is_linearizable(workload, operations) == (not wrong)


def test_a_fall_is_charged_however_many_updates_are_unconfirmed():
    assert charged(BANK, history_of(*[DEPOSIT] * 40, ("balance", 85), ("balance", 81))) == [42]


@pytest.mark.parametrize(("count", "wrong"), [(8, [9]), (9, [])])
def test_whole_updates_are_checked_up_to_eight_unconfirmed_ones(count, wrong):
    assert charged(BANK, history_of(*[DEPOSIT] * count, ("balance", 7))) == wrong


@pytest.mark.parametrize(
    ("workload", "steps"),
    [
        (COUNTER, [("add", 1, "unconfirmed"), ("add", 2, "unconfirmed"), ("read", 1), ("read", 2)]),
        (CART, [("view", (2,), "slow"), ("add", 1), ("add", 2)]),
        (FEED, [("read", (2, 0), "slow"), ("set-acl", 1), ("post", 2)]),
        (CART, [("add", 1, "slow"), ("add", 2, "slow"), ("view", (1,), "slow"), ("view", (2,))]),
        (BANK, [("transfer", ("y", 2), "unconfirmed"), ("balance", 3), ("balance y", 5)]),
        (TICKETS, [("reserve", 1), ("reserve", 2, "unconfirmed"), ("list", (1, 2)), ("reserve", 3)]),
        (BANK, [("withdraw", 4, "unconfirmed"), ("balance", 1), ("withdraw", 3)]),
    ],
)
def test_the_gaps_that_the_manual_lists_are_real(workload, steps):
    operations = history_of(*steps)
    assert not is_linearizable(workload, operations)
    assert charged(workload, operations) == []


def test_jobs_of_overlapping_grants_may_alternate_uncharged():
    operations = history_of(("acquire", 1), ("acquire", 2), ("job", 1), ("job", 2), ("job", 1))
    for op in operations:
        op.process = op.value
    assert charged_jobs(operations) == [5]
    first, second = operations[:2]
    first.returned, second.called = second.called, first.returned
    assert not brute.linearizable(FencedResource(), operations)
    assert charged_jobs(operations) == []
