"""A stronger model charges whatever a weaker one does."""

import pytest

from capgame.checkers.history.operation import INFO, OK, Operation
from capgame.sim.requests import Ok
from capgame.views.wording.correctness import describe_free_harm
from tests.game.ledger.fed_judge import charges, judged
from tests.game.ledger.scripted_requests import blamed, scripted
from tests.recount.recount_runs import make_level
from tests.support.ledger_cases import play
from tests.support.written_ledgers import settle


@pytest.mark.parametrize("model", ["linearizable", "invariant", "sessions"])
def test_a_counter_that_goes_back_after_an_unconfirmed_add_is_charged(model):
    result = play("counter-goes-back", "11s promote n3", model=("linearizable", model)).result
    assert (result.outcome, result.counts) == ("lost", {"went-back": 2})


def test_a_counter_may_gain_an_unconfirmed_add_late():
    faults = ["{at: 500ms, for: 3s, cut: n1 | n2 n3}", '{at: 1s, for: 500ms, cut: "[n1] -/> c:a"}']
    steps = ["n1 add 5", "n2 read", "n2 read", "n2 read", "n2 read", "n2 read", "n1 read"]
    assert blamed(scripted("counter, add: 100%", steps, "model: linearizable", faults)) == []


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("workload", "update", "read"),
    [
        ("register", "write 5", "read"),
        ("counter, add: 100%", "add 5", "read"),
        ("bank, accounts: 1, deposit: 100%", "deposit 5", "balance"),
        ("cart, carts: 1, add: 100%", "add 5", "view"),
        ("tickets, seats: 3, reserve: 100%", "reserve 5", "list"),
        ("feed, users: 1, post: 100%", "post 5", "read"),
    ],
)
@pytest.mark.parametrize(
    ("prices", "charge"),
    [
        ("stale-read: 2, lost-own-write: 7", ("lost-own-write", 7)),
        ("stale-read: 7, lost-own-write: 2", ("stale-read", 7)),
        ("stale-read: 2, lost-own-write: 2, went-back: 3", ("stale-read", 2)),
        ("stale-read: 0.5", ("stale-read", 0.5)),
    ],
)
def test_a_stale_read_costs_the_dearest_of_its_names_that_has_a_price(workload, update, read, prices, charge):
    result = scripted(workload, [f"n1 {update}", f"n2 {read}"], f"model: linearizable, prices: {{{prices}}}")
    assert blamed(result) == [(2, *charge)]


@pytest.mark.parametrize("model", ["linearizable", "sequential", "causal", "sessions"])
def test_a_low_price_for_stale_reads_is_also_that_of_an_unpriced_session_guarantee(model):
    run = play("cheap-own-write", model=("model: linearizable", f"model: {model}"))
    assert [wrong.price for wrong in run.result.anomalies] == [0.1]
    assert run.service.level.warnings == ()
    assert describe_free_harm(run.service.level, run.result) == ""  # the low price is no waiver


@pytest.mark.parametrize("model", ["linearizable", "sequential", "causal", "sessions"])
def test_a_session_guarantee_with_a_price_of_its_own_costs_that_under_every_model(model):
    changes = {"model": ("model: linearizable", f"model: {model}"), "price": ("0.1}", "0.1, lost-own-write: 1}")}
    assert blamed(play("cheap-own-write", **changes).result) == [(2, "lost-own-write", 1)]


@pytest.mark.parametrize(("price", "is_used"), [(3, True), (1, False)])
def test_a_price_for_a_session_guarantee_has_an_effect_on_registers_if_it_is_the_higher_one(price, is_used):
    level = make_level("register", "crdt", score=f"prices: {{stale-read: 2, went-back: {price}}}")
    assert any("went-back" in str(warning) for warning in level.warnings) != is_used


@pytest.mark.parametrize(
    ("order", "shown", "weaker"),
    [(("set-acl", "post"), (2, 0), "causal"), (("post", "set-acl"), (0, 2), "transactional-causal")],
)
def test_a_slow_feed_read_that_leaks_is_charged_although_both_registers_are_linearizable(order, shown, weaker):
    def kinds(model):
        judge = judged("feed, users: 1, post: 100%", f"model: {model}")
        read = Operation(1, 1, "a", "read", "u0", None, 0, -1)
        updates = Operation(2, 2, "a", order[0], "u0", 1, 0, -1), Operation(3, 2, "a", order[1], "u0", 2, 0, -1)
        judge.invoke(read)
        for update in updates:
            judge.invoke(update)
            judge.complete(update, OK, Ok(update.value, "n1"), "")
        judge.complete(read, OK, Ok(shown, "n2"), "")
        return [charge.anomaly.kind for charge in judge.charges]

    assert kinds("linearizable") == kinds(weaker) == ["leak"]
    assert kinds("sessions") == []


@pytest.mark.parametrize(("outcome", "kinds"), [(INFO, []), (OK, ["false-decline"])])
def test_a_weak_model_objects_to_an_unknown_ticket_only_if_its_sale_was_confirmed(outcome, kinds):
    judge = judged("tickets, seats: 3, reserve: 100%", "model: eventual, prices: {false-decline: 2}")
    steps = [("reserve", 7, outcome, Ok(7, "n1")), ("list", None, OK, Ok((7,), "n1"))]
    for number, (f, value, completion, answer) in enumerate([*steps, ("cancel", 7, OK, Ok(7, "n2", no="absent"))], 1):
        op = Operation(number, number, "a", f, "e0", value, 0, -1)
        judge.invoke(op)
        judge.complete(op, completion, answer, "")
    assert [charge.anomaly.kind for charge in judge.charges] == kinds


@pytest.mark.parametrize("model", ["linearizable", "sequential"])
def test_an_inversion_has_one_price_under_both_total_orders(model):
    """Two writes are unconfirmed. Each of two readers sees a different one of them, and then misses the other."""
    judge = judged("register", f"model: {model}, prices: {{stale-read: 5, new-old-inversion: 0.5}}")
    steps = [(1, "write", "x", 1), (2, "write", "y", 2)]
    steps += [(3, "read", "x", 1), (3, "read", "y", 0), (4, "read", "y", 2), (4, "read", "x", 0)]
    for number, (client, f, key, value) in enumerate(steps, 1):
        op = Operation(number, client, "a", f, key, value if f == "write" else None, 0, -1)
        judge.invoke(op)
        judge.complete(op, INFO if f == "write" else OK, Ok(value, "n1"), "")
    settle(judge, {"x": {"n1": 1}, "y": {"n1": 2}})
    assert charges(judge) == [("new-old-inversion", 6, 0.5, False)]
