"""An answer costs its dearest harm, in every workload."""

import random

import pytest

from capgame.checkers.history.operation import OK, Operation
from capgame.sim.requests import Ok
from tests.game.ledger.fed_judge import judged
from tests.game.ledger.scripted_requests import blamed, scripted
from tests.support.ledger_cases import play

WORKLOADS = [  # each with an update and a read
    ("register", "write", "read"),
    ("config, write: 100%", "write", "read"),
    ("feed, users: 1, post: 100%", "post", "read"),
    ("counter, add: 100%", "add", "read"),
    ("bank, accounts: 1, deposit: 100%", "deposit", "balance"),
    ("cart, carts: 1, add: 100%", "add", "view"),
    ("tickets, seats: 3, reserve: 100%", "reserve", "list"),
]
FEED = "feed, users: 1, post: 100%"


def judge_steps(workload, score, steps):
    """Each step is a client, an operation, and its argument or result."""
    judge = judged(workload, score)
    for number, (client, f, value) in enumerate(steps, 1):
        op = Operation(number, client, "a", f, "k0", value, 0, -1)
        judge.invoke(op)
        judge.complete(op, OK, Ok(value, "n1"), "")
    return judge


def priced(judge):
    return [(charge.anomaly.kind, charge.price) for charge in judge.charges]


def test_a_read_that_misses_its_own_write_costs_no_less_than_one_that_only_goes_back():
    worse, milder = play("dearest").result, play("dearest-control").result
    assert blamed(worse) == blamed(milder) == [(3, "went-back", 9)]
    assert worse.score == milder.score == 181


@pytest.mark.sampled
@pytest.mark.parametrize("model", ["sessions", "linearizable"])
@pytest.mark.parametrize(("workload", "update", "read"), WORKLOADS)
def test_each_old_read_costs_the_dearest_guarantee_that_it_breaks(workload, update, read, model):
    """After one update, two clients read the new or the old state at random."""
    spec = judged(workload, f"model: {model}").workload.sequential
    states = [spec.initial] * len(spec.keys(read, "k0", None))
    old = spec.step(read, None, *states)[1].value
    states[:1] = spec.step(update, 5, states[0])[0]
    new = spec.step(read, None, *states)[1].value
    for seed in range(12):
        rng = random.Random(seed)
        prices = dict(zip(("lost-own-write", "went-back", "stale-read"), rng.sample([2, 3, 7], 3), strict=True))
        steps, expected, has_seen = [(1, update, 5)], [], set()
        for _ in range(6):
            client, value = rng.choice([1, 2]), rng.choice([old, new])
            steps.append((client, read, value))
            if value == new:
                has_seen.add(client)
                continue
            broken = {"lost-own-write": client == 1, "went-back": client in has_seen, "stale-read": model != "sessions"}
            if kinds := [kind for kind in broken if broken[kind]]:
                dearest = max(kinds, key=prices.get)
                expected.append((dearest, prices[dearest]))
        assert priced(judge_steps(workload, f"model: {model}, prices: {prices}", steps)) == expected, steps


def test_a_guarantee_of_the_model_counts_at_its_default_price():
    result = scripted(
        "register", ["n1 write 5", "n1 read", "n2 read"], "model: sessions, prices: {lost-own-write: 0.5}"
    )
    assert blamed(result) == [(3, "went-back", 1)]


@pytest.mark.parametrize("kind", ["lost-own-write", "went-back", "leak"])
@pytest.mark.parametrize("model", ["causal", "sequential", "transactional-causal", "linearizable"])
def test_a_feed_read_can_break_three_guarantees_at_once(model, kind):
    steps = [(1, "set-acl", 1), (1, "post", 2), (1, "read", (2, 1)), (1, "read", (2, 0))]
    assert priced(judge_steps(FEED, f"model: {model}, prices: {{{kind}: 9}}", steps)) == [(kind, 9)]


def test_a_feed_read_costs_the_dearer_of_its_post_and_its_list():
    steps = [(2, "post", 1), (1, "read", (1, 0)), (1, "set-acl", 2), (1, "read", (0, 0))]
    judge = judge_steps(FEED, "model: sessions, prices: {lost-own-write: 9}", steps)
    assert priced(judge) == [("lost-own-write", 9)]


@pytest.mark.parametrize("model", ["sessions", "causal"])
def test_a_leak_breaks_its_contract_although_the_read_is_charged_for_a_dearer_harm(model):
    steps = [(1, "set-acl", 1), (1, "post", 2), (2, "read", (0, 1)), (2, "read", (2, 0))]
    judge = judge_steps(FEED, f"model: {model}, contracts: [no-leaks], prices: {{went-back: 9}}", steps)
    assert priced(judge) == [("went-back", 9)]
    assert judge.contracts_against(judge.charges[0].anomaly) == ["no-leaks"]


def test_an_old_read_without_a_cause_on_another_key_is_no_leak():
    steps = [(1, "post", 1), (1, "set-acl", 2), (2, "read", (1, 2)), (2, "read", (1, 0))]
    assert priced(judge_steps(FEED, "model: causal, prices: {leak: 9}", steps)) == [("went-back", 1)]


@pytest.mark.parametrize(("model", "kind"), [("linearizable", "stale-read"), ("sessions", "lost-own-write")])
def test_a_list_with_too_many_tickets_can_also_be_out_of_date(model, kind):
    steps = [(1, "reserve", 1), (1, "cancel", 1), (1, "reserve", 2), (1, "list", (1, 2))]
    judge = judge_steps("tickets, seats: 1, reserve: 100%", f"model: {model}, prices: {{{kind}: 9}}", steps)
    assert priced(judge) == [(kind, 9)]


def test_a_whole_feed_that_goes_back_is_no_leak():
    steps = [(1, "set-acl", 1), (1, "post", 2), (2, "read", (2, 1)), (2, "read", (0, 0))]
    assert priced(judge_steps(FEED, "model: causal, prices: {leak: 9}", steps)) == [("went-back", 1)]


@pytest.mark.parametrize(
    ("order", "charge"), [(("read", "add"), ("lost-own-write", 9)), (("add", "read"), ("went-back", 1))]
)
def test_a_count_that_goes_back_misses_an_own_add_only_if_that_came_after_the_higher_read(order, charge):
    own = [(1, f, {"read": 7, "add": 1}[f]) for f in order]
    steps = [(2, "add", 7), *own, (1, "read", 5)]
    assert priced(judge_steps("counter, add: 100%", "model: sessions, prices: {lost-own-write: 9}", steps)) == [charge]


@pytest.mark.parametrize(("amount", "kinds"), [(500, ["went-back"]), (40, [])], ids=["declined", "paid"])
def test_only_a_withdrawal_that_may_have_been_paid_explains_a_lower_balance(amount, kinds):
    request = f"requests:\n  - {{at: 1s, to: n1, op: withdraw, key: k0, value: {amount}}}"
    run = play("balance-falls", "8s promote n3", model=("linearizable", "sessions"), request=("requests:", request))
    assert list(run.result.counts) == kinds
