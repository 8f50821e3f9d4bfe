"""The price of a lost, doubled or diverged update covers the reads that showed it, and no more."""

from decimal import Decimal

import pytest

from capgame.game.headless import run_level
from capgame.game.recovery import estimate_recovery
from capgame.i18n import tr
from capgame.views.wording.correctness import describe_free_harm
from tests.game.ledger.fed_judge import BANK, COUNTER, charges, judged
from tests.support.ledger_cases import case_level, play
from tests.support.written_ledgers import settle

CART = "cart, carts: 1, add: 100%"
TICKETS = "tickets, seats: 2, reserve: 100%"


def read_prices(judge):
    return [charge.price for charge in judge.charges if charge.anomaly.kind == "stale-read"]


def one_add(offer, *moves):
    return run_level(case_level("one-add"), strategy=offer, moves=moves, traced=False).result


def test_wiping_an_add_that_many_reads_missed_scores_no_more_than_keeping_it():
    kept, wiped = one_add("crdt"), one_add("crdt", "16s replace n1")
    assert (kept.ledger.lost, wiped.ledger.lost) == (0, 1)
    assert (kept.score, wiped.score, wiped.waived) == (5, 5, {"stale-read": 1})


def test_replaying_an_add_scores_no_less_than_losing_it():
    lost = one_add("primary-backup", "1s promote n2")
    replayed = one_add("primary-backup", "1s promote n2", "28s reconcile all replay")
    assert (lost.ledger.lost, replayed.ledger.replayed) == (1, 1)
    assert (lost.score, replayed.score) == (8, 8)


def test_a_late_loss_excuses_no_earlier_read():
    idle, run = play("late-loss"), play("late-loss", "27.5s promote n3")
    operations = run.service.judge.history.operations
    first_lost = min(operations[op_id - 1].ended for op_id in run.service.judge.ledger.missing)
    waived = [operations[wrong.operations[0] - 1] for wrong in run.result.anomalies if wrong.refunded]
    assert (idle.result.outcome, run.result.outcome) == ("lost", "lost")
    assert len(waived) == run.result.ledger.lost == 6
    assert min(read.at for read in waived) > first_lost > 20_000_000


def test_a_cas_that_missed_a_lost_write_is_waived_like_a_read():
    changes = {
        "workload": ("kind: register", "kind: config"),
        "second": ("op: write, key: x, value: 2", "op: cas, key: x, value: [0, 2]"),
    }
    run = play("hidden-loss", "4s promote n2", **changes)
    assert charges(run.service.judge) == [("stale-read", 2, 0, True), ("lost-write", 1, 1, False)]


def test_a_read_before_the_lost_write_stands():
    steps = ("n1", "write", 1), ("n2", "read", 0), ("n1", "write", 2), ("n2", "read", 1)
    judge = judged("register", "prices: {stale-read: 2, lost-write: 7}", *steps)
    settle(judge, {"k": {"n2": 1}})
    assert charges(judge) == [("stale-read", 2, 2, False), ("stale-read", 4, 0, True), ("lost-write", 3, 7, False)]
    totals = judge.meters.totals()
    assert (judge.meters.tally.truth.spent, totals.wrong, totals.waived, len(judge.standing_charges)) == (9, 3, 1, 2)


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("price", "left"), [(0, [2, 2, 2]), (1, [1, 2, 2]), (2, [0, 2, 2]), (5, [0, 0, 1]), (6, [0, 0, 0]), (9, [0, 0, 0])]
)
@pytest.mark.parametrize(
    ("workload", "kind", "steps", "finals"),
    [
        ("register", "lost-write", [("n1", "write", 1), ("n2", "read", 0)], {"n2": 0}),
        ("register", "diverged-write", [("n1", "write", 1), ("n2", "read", 0)], {"n1": 1, "n2": 0}),
        (COUNTER, "lost-add", [("n1", "add", 1), ("n2", "read", 0)], {"n2": 0}),
        (BANK, "money-made", [("n1", "withdraw", 7), ("n2", "balance", 100)], {"n2": 100}),
        (CART, "lost-add", [("n1", "add", 1), ("n2", "view", ())], {"n2": ()}),
        (CART, "resurrected-item", [("n1", "add", 1), ("n1", "remove", 1), ("n2", "view", (1,))], {"n2": (1,)}),
    ],
)
def test_reads_are_waived_up_to_the_price_of_what_they_missed(workload, kind, steps, finals, price, left):
    judge = judged(workload, f"prices: {{stale-read: 2, {kind}: {price}}}", *steps, steps[-1], steps[-1])
    settle(judge, {"k": finals})
    assert read_prices(judge) == left
    assert [charge.refunded for charge in judge.charges] == [*(rest == 0 for rest in left), False]
    assert judge.meters.totals().waived == left.count(0)
    assert judge.meters.tally.truth.spent == max(price, 6)
    assert estimate_recovery(judge, judge.charges[3:], ()).charged == max(price, 6) - 6


def test_a_doubled_withdrawal_covers_the_reads_that_it_made_too_low():
    steps = ("n1", "deposit", 50), ("n1", "withdraw", 7), *[("n1", "balance", 136)] * 3
    judge = judged(BANK, "prices: {stale-read: 2, double-charge: 3, money-lost: 3}", *steps)
    judge.history.operations[1].attempts = 2
    settle(judge, {"k": {"n1": 136}})
    assert (read_prices(judge), judge.charges[-1].anomaly.kind) == ([0, 1, 2], "double-charge")


def test_a_loss_covers_no_read_that_is_off_in_the_other_direction():
    steps = ("n1", "withdraw", 30), ("n1", "deposit", 4), ("n2", "balance", 100)
    judge = judged(BANK, "prices: {money-lost: 9}", *steps)
    settle(judge, {"k": {"n1": 70}})
    assert charges(judge) == [("stale-read", 3, 1, False), ("money-lost", 2, 9, False)]


def test_a_loss_covers_no_read_of_another_key():
    steps = ("n1", "write", 1), ("n1", "write j", 2), ("n2", "read j", 0), ("n2", "read", 0)
    judge = judged("register", "prices: {lost-write: 9}", *steps)
    settle(judge, {"k": {"n2": 0}, "j": {"n2": 2}})
    assert read_prices(judge) == [1, 0]


@pytest.mark.parametrize(
    ("workload", "update", "read", "values"),
    [("register", "write", "read", (0, 1)), (COUNTER, "add", "read", (0, 1)), (CART, "add", "view", ((), (1,)))],
)
def test_a_read_stands_if_its_replica_later_showed_something_that_it_missed(workload, update, read, values):
    before, after = values
    steps = ("n1", update, 1), ("n1", update, 2), ("n2", read, before), ("n3", read, before), ("n2", read, after)
    judge = judged(workload, "prices: {lost-write: 9, lost-add: 9}", *steps)
    settle(judge, {"k": {"n2": after}})
    assert read_prices(judge) == [1, 0, 0]


def test_a_removal_that_arrives_later_shows_that_the_replica_lagged():
    updates = ("n1", "add", 1), ("n1", "remove", 1), ("n1", "add", 2)
    judge = judged(CART, "prices: {lost-add: 9}", *updates, ("n2", "view", (1,)), ("n2", "view", ()))
    settle(judge, {"k": {"n2": ()}})
    assert read_prices(judge) == [1, 0]


def test_a_later_write_of_the_other_side_does_not_show_that_a_replica_lagged():
    steps = ("n2", "write", 1), ("n1", "write", 2), ("n2", "read", 1), ("n2", "write", 3), ("n2", "read", 3)
    judge = judged("register", "prices: {diverged-write: 9}", *steps)
    settle(judge, {"k": {"n1": 2, "n2": 3}})
    assert read_prices(judge) == [0]


@pytest.mark.parametrize(("first", "second", "read"), [("100", "1", "1"), ("1", "1", "2"), ("0.3", "0.3", "0.5")])
def test_losing_a_second_update_unlocks_nothing_of_the_first_one_s_price(first, second, read):
    """The reads missed both updates. The add is lost anyway, and the player may also destroy the removal."""

    def cost(final):
        steps = ("n1", "add", 1), ("n1", "remove", 1), ("n1", "add", 2), *[("n2", "view", (1,))] * 5
        judge = judged(CART, f"prices: {{lost-add: {first}, resurrected-item: {second}, stale-read: {read}}}", *steps)
        settle(judge, {"k": {"n2": final}})
        return judge.meters.tally.truth.spent

    assert cost((1,)) >= cost(()) == max(Decimal(first), 5 * Decimal(read))


@pytest.mark.parametrize("prices", ["no-seat: 6", "no-seat: 6, lost-seat: 8"])
def test_discarding_a_sale_that_has_no_seat_buys_no_stale_reads(prices):
    def cost(final):
        sales = [(node, "reserve", ticket) for ticket, node in enumerate(("n2", "n2", "n1"), 1)]
        judge = judged(TICKETS, f"prices: {{{prices}}}", *sales, *[("n2", "list", (1, 2))] * 9)
        settle(judge, {"k": {"n2": final}})
        return judge.meters.tally.truth.spent

    assert cost((1, 2)) == cost((1, 2, 3)) == 9 + 6


def test_an_update_that_was_charged_already_covers_only_what_its_loss_adds():
    sales = [(node, "reserve", ticket) for ticket, node in enumerate(("n2", "n2", "n1"), 1)]
    judge = judged(TICKETS, "prices: {oversold: 3, lost-seat: 5}", *sales, *[("n2", "list", (1, 2))] * 4)
    settle(judge, {"k": {"n2": (1, 2)}})
    assert (read_prices(judge), judge.meters.tally.truth.spent) == ([0, 0, 1, 1], 7)


def test_a_second_audit_waives_nothing_for_a_loss_that_the_first_one_charged():
    judge = judged("register", "", ("n1", "write", 1), *[("n2", "read", 0)] * 3)
    for _ in range(3):
        judge.audit({"k": {"n2": 0}}, ())
    assert read_prices(judge) == [0, 1, 1]


@pytest.mark.parametrize(("price", "whole", "partly"), [(5, 2, 1), (4, 2, 0)])
def test_the_debrief_says_which_reads_were_covered_in_part(price, whole, partly):
    level = case_level("one-add", prices=("90%}", f"90%, prices: {{stale-read: 2, lost-add: {price}}}}}"))
    text = describe_free_harm(level, run_level(level, moves=["16s replace n1"], traced=False).result)
    assert text == " ".join([tr("harm.refunded", count=whole), *[tr("harm.partly-refunded", count=1)] * partly])
