"""The game's verdict under `linearizable`, against a search through every order of small histories."""

from dataclasses import replace
from functools import cache

import pytest

from capgame.checkers.budget import unlimited_budget
from capgame.checkers.events import iter_events, took_effect
from capgame.checkers.history.events import History
from capgame.checkers.history.operation import INFO, OK, Operation
from capgame.checkers.online import replay_anomalies
from capgame.checkers.reservations.lock import LockChecker
from capgame.checkers.search.unexplained import ObjectRules, find_unexplained_answers
from capgame.game.config import configure_run
from capgame.game.headless import run_level
from capgame.game.session import Session
from capgame.sim.requests import Ok
from capgame.values.sequential import SequentialSpec, StepResult, Tickets, apply_operation
from tests.checkers import brute
from tests.checkers.random_service import Service, register_question
from tests.game.ledger.fed_judge import charges, judged
from tests.game.ledger.scripted_requests import blamed
from tests.recount.recount_runs import TRAFFIC, make_level
from tests.support.ledger_cases import play
from tests.support.object_histories import bank_question, lock_run, member_question
from tests.support.sampling import soak_size
from tests.support.written_ledgers import settle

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
    checker = workload_of(text).online_checker("linearizable")
    return [anomaly.operations[0] for anomaly in replay_anomalies(checker, operations, unlimited_budget())]


def random_history(workload, seed):
    service = Service(seed, workload_of(workload).sequential, QUESTIONS[workload], longest=7)
    service.losses = 0.3
    # The judge keeps a result of the wrong type from the checkers.
    return [op for op in service.run() if op.f != "balance" or not isinstance(op.value, tuple)]


def is_linearizable(text, operations):
    return brute.linearizable(workload_of(text).sequential, operations)


def wrong_and_found_seeds(workload, seeds, find_wrong_answers):
    """Return the seeds whose history no order explains, and those in whose history a wrong answer is found."""
    wrong, found = set(), set()
    for seed in seeds:
        operations = random_history(workload, seed)
        if not is_linearizable(workload, operations):
            wrong.add(seed)
        if find_wrong_answers(workload, operations):
            found.add(seed)
    return wrong, found


@pytest.mark.sampled
@pytest.mark.parametrize("seeds", SEEDS)
@pytest.mark.parametrize("workload", QUESTIONS)
def test_no_linearizable_history_is_charged_and_no_register_history_is_missed(workload, seeds):
    wrong, found = wrong_and_found_seeds(workload, seeds, charged)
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
def test_the_online_checker_tries_the_sums_of_up_to_eight_unconfirmed_updates(count, wrong):
    assert charged(BANK, history_of(*[DEPOSIT] * count, ("balance", 7))) == wrong


def closed(workload, operations, score="model: linearizable"):
    """Feed a history to a judge, and make the final check on one replica that has applied the acknowledged updates."""
    judge = judged(workload, score)
    copies = {op.id: replace(op, completion=None, returned=None, ended=None, no="") for op in operations}
    for is_invocation, op in iter_events(operations):
        judge.timeline.now += 1_000
        if is_invocation:
            copies[op.id].at = judge.timeline.now
            judge.invoke(copies[op.id])
        else:
            judge.complete(copies[op.id], op.completion, Ok(op.value, "n1", op.no), "")
    spec = Tickets(seats=100) if workload == TICKETS else judge.workload.sequential  # it keeps every sale
    states = {}
    for op in filter(took_effect, operations):
        apply_operation(spec, states, op.f, op.key, op.value)
    finals = {
        op.key: {"n1": apply_operation(spec, states, judge.workload.final, op.key, None).value} for op in operations
    }
    settle(judge, finals)
    return judge


def searched(workload, operations, **departures):
    rules = ObjectRules(workload_of(workload).sequential, **departures)
    return [anomaly.operations[0] for anomaly in find_unexplained_answers(operations, rules)]


def on_key(key, steps):
    return [(f"{f} {key}", *rest) for f, *rest in steps]


TWO_SUMS = [("add", 1, "unconfirmed"), ("add", 2, "unconfirmed"), ("read", 1), ("read", 2)]
HALF_A_TRANSFER = [("transfer", ("y", 2), "unconfirmed"), ("balance", 3), ("balance y", 5)]
THIRD_TICKET = [("reserve", 1), ("reserve", 2, "unconfirmed"), ("list", (1, 2)), ("reserve", 3)]
UNCOVERED = [("withdraw", 4, "unconfirmed"), ("balance", 1), ("withdraw", 3)]
SKIPPED_ADD = [("view", (2,), "slow"), ("add", 1), ("add", 2)]


@pytest.mark.parametrize(
    ("workload", "steps", "wrong"),
    [
        (COUNTER, TWO_SUMS, 4),
        (BANK, [*[DEPOSIT] * 9, ("balance", 7)], 10),
        (COUNTER, [("read", 2, "slow"), ("add", 1), ("add", 2)], 1),
        (CART, SKIPPED_ADD, 1),
        (FEED, [("read", (2, 0), "slow"), ("set-acl", 1), ("post", 2)], 1),
        (CART, [("add", 1, "slow"), ("add", 2, "slow"), ("view", (1,), "slow"), ("view", (2,))], 3),
        (BANK, HALF_A_TRANSFER, 3),
        (TICKETS, THIRD_TICKET, 4),
        (BANK, UNCOVERED, 3),
    ],
)
def test_a_history_that_only_the_search_refutes_costs_one_wrong_answer(workload, steps, wrong):
    operations = history_of(*steps)
    assert charged(workload, operations) == []
    assert charges(closed(workload, operations)) == [("stale-read", wrong, 1, False)]


def test_the_search_names_the_answer_that_it_blames():
    (charge,) = closed(BANK, history_of(*UNCOVERED)).charges
    assert charge.anomaly.sentence.startswith("a3's withdrawal of 3 from x was acknowledged by n1 at ")
    assert charge.anomaly.sentence.endswith("no ordering of the operations explains both this answer and the others")


def test_a_weaker_model_is_not_searched():
    assert charges(closed(COUNTER, history_of(*TWO_SUMS), "model: invariant")) == []


def test_the_search_charges_each_key_once_and_no_key_that_has_a_charge():
    steps = [*TWO_SUMS, ("read", 2), *on_key("y", [*TWO_SUMS, ("add", 9), ("read", 3)]), *on_key("z", TWO_SUMS)]
    assert [op_id for _, op_id, *_ in charges(closed(COUNTER, history_of(*steps)))] == [11, 4, 15]


@pytest.mark.parametrize(
    ("steps", "wrong"),
    [
        ([("transfer z", ("x", 1)), ("balance z", 5), ("withdraw", 1), *HALF_A_TRANSFER], [2, 6]),
        (
            [*UNCOVERED, *on_key("y", UNCOVERED), ("deposit z", 1), ("transfer z", ("x", 1)), ("transfer z", ("y", 1))],
            [3, 6],
        ),
        ([("transfer", ("y", 2)), ("balance", 5), ("balance y", 7)], [2]),
    ],
)
def test_a_wrong_account_neither_hides_nor_implicates_those_that_it_trades_with(steps, wrong):
    assert [op_id for _, op_id, *_ in charges(closed(BANK, history_of(*steps)))] == wrong


def test_a_decline_that_only_the_search_refutes_has_the_price_of_a_false_decline():
    steps = [("transfer y", ("x", 2), "unconfirmed"), ("balance y", 3), ("withdraw", 7, "insufficient")]
    judge = closed(BANK, history_of(*steps), "model: linearizable, prices: {false-decline: 3}")
    assert charges(judge) == [("false-decline", 3, 3, False)]


def test_a_level_that_allows_overbooking_is_not_charged_for_it_by_the_search():
    score = "model: linearizable, prices: {no-seat: 3}"
    assert charges(closed(TICKETS, history_of(*THIRD_TICKET), score)) == []
    steps = [("list", (2,), "slow"), ("reserve", 1), ("reserve", 2), ("reserve", 3)]
    assert [kind for kind, *_ in charges(closed(TICKETS, history_of(*steps), score))] == ["no-seat", "stale-read"]


def test_a_refund_may_succeed_although_its_sale_is_gone():
    operations = history_of(("reserve", 1), ("cancel", 1, "unconfirmed"), ("list", ()), ("cancel", 1))
    assert searched(TICKETS, operations) == [4]
    assert searched(TICKETS, operations, refunds={4}) == []


@pytest.mark.parametrize(("anew", "wrong"), [(1, [2]), (2, [])])
@pytest.mark.parametrize("outcome", [(), ("unconfirmed",)])
def test_each_retry_without_an_identity_may_be_applied(outcome, anew, wrong):
    operations = history_of(("deposit", 4, *outcome), ("balance", 17))
    operations[0].anew = anew
    assert searched(BANK, operations) == wrong


def test_an_earlier_attempt_of_a_declined_withdrawal_may_have_been_applied():
    operations = history_of(("withdraw", 4, "insufficient"), ("balance", 1))
    assert searched(BANK, operations) == [1]
    operations[0].anew = 1
    assert searched(BANK, operations) == []


def test_a_set_may_be_shown_in_any_order():
    assert searched(CART, history_of(("add", 1), ("add", 2), ("view", (2, 1)))) == []


def test_timeouts_that_no_view_shows_do_not_exhaust_the_search():
    timeouts = [("add", element, "unconfirmed") for element in range(10, 210)]
    assert searched(CART, history_of(*timeouts, *SKIPPED_ADD)) == [201]


@pytest.mark.parametrize(("count", "is_refuted"), [(5, True), (40, False)])
def test_a_search_that_runs_out_of_steps_charges_nothing(count, is_refuted):
    even_deposits = [("deposit", 2 * number, "unconfirmed") for number in range(1, count + 1)]
    assert bool(searched(BANK, history_of(*even_deposits, ("balance", 12)))) == is_refuted


def test_an_account_is_searched_alone_if_the_joined_accounts_take_too_many_steps():
    timeouts = [("deposit y", number, "unconfirmed") for number in range(1, 40)]
    operations = history_of(*timeouts, *UNCOVERED, ("transfer y", ("x", 1)))
    assert searched(BANK, operations) == [42]


@pytest.mark.sampled
@pytest.mark.parametrize("seeds", SEEDS)
@pytest.mark.parametrize("workload", [FEED, COUNTER, BANK, CART, TICKETS])
def test_the_search_refutes_exactly_the_histories_that_no_order_explains(workload, seeds):
    wrong, found = wrong_and_found_seeds(workload, seeds, searched)
    assert found == wrong != set()


@pytest.mark.slow
@pytest.mark.parametrize("retry", ["retry: 0", "retry: 2", "retry: 2, identity: off"])
@pytest.mark.parametrize("kind", ["feed", "counter", "bank", "cart", "tickets"])
def test_the_search_refutes_no_run_of_raft(kind, retry):
    faults = ["{at: 1s, for: 2s, cut: a | b}", "{at: 4s, for: 1s, link: a <-> b, loss: 30%}", "{at: 5s, crash: n1}"]
    level = make_level(f"{kind}, {TRAFFIC[kind]}, {retry}", "raft, leader: n1", faults=faults, rate=3)
    judge = run_level(level, traced=False).service.judge
    assert any(op.completion is INFO or op.attempts > 1 for op in judge.history.operations)
    assert find_unexplained_answers(judge.history.operations, ObjectRules(judge.workload.sequential)) == []


def first_job_of_each_grant(operations):
    """Return the history that the game's workers would make: they send one job for a grant, and never repeat it."""
    kept, has_run = [], set()
    for op in operations:
        if op.f == "job" and op.value in has_run:
            continue
        if op.f == "job":
            has_run.add(op.value)
        kept.append(op)
    return kept


@pytest.mark.slow
@pytest.mark.parametrize("seeds", SEEDS)
def test_the_order_of_jobs_is_checked_exactly_if_each_grant_has_one_job(seeds):
    wrong, found = [], []
    for seed in seeds:
        operations = first_job_of_each_grant(op for op in lock_run(seed, with_jobs=True) if not op.no)
        if not brute.linearizable(FencedResource(), [op for op in operations if op.f != "release"]):
            wrong.append(seed)
        if charged_jobs(operations):
            found.append(seed)
    assert found == wrong != []


@pytest.mark.parametrize(("last_ms", "expected"), [(190, [("double-execution", 3, 1, False)]), (210, [])])
def test_three_grants_that_fit_only_two_at_a_time_cost_one_double_execution(last_ms, expected):
    level = make_level("lock, locks: 1", "raft, ttl: 100ms", score="model: linearizable", rate=0)
    judge = Session(configure_run(level)).judge
    acquires = [Operation(number, number, "a", "acquire", "l0", number, 0, -1) for number in (1, 2, 3)]
    for op in acquires:
        judge.invoke(op)
    for op, at_ms in zip(acquires, (150, 160, last_ms), strict=True):
        judge.timeline.now = at_ms * 1_000
        judge.complete(op, OK, Ok(op.id, "n1"), "")
    assert charges(judge) == []
    settle(judge, {})
    assert charges(judge) == expected
