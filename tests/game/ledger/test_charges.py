"""From answers and the ledger to charges, on a judge that is fed by hand."""

from collections import Counter

import pytest

from capgame.game.events import AnomalyCharged, RequestFailed
from capgame.game.recovery import estimate_recovery
from tests.game.ledger.fed_judge import BANK, COUNTER, charges, judged
from tests.support.written_ledgers import settle

TICKETS = "tickets, seats: 2, reserve: 100%"


def test_the_disks_of_a_silent_key_need_not_agree():
    judge = judged("register", "", ("n1", "write", 1))
    settle(judge, {"k": {"n1": 1, "n2": 0}}, silent={"k"})
    assert judge.charges == []


def test_an_audit_charges_a_loss_once():
    judge = judged("register", "", ("n1", "write", 1), ("n1", "write", 2))
    for _ in range(2):
        judge.audit({"k": {"n1": 1}}, ())
    assert charges(judge) == [("lost-write", 2, 1, False)]


def test_a_doubled_add_that_a_read_revealed_is_not_charged_again():
    judge = judged(COUNTER, "", ("n1", "add", 1), ("n1", "read", 2), *[("n1", "add", 1)] * 3)
    settle(judge, {"k": {"n1": 7}})
    assert Counter(item.anomaly.kind for item in judge.standing_charges) == {"double-add": 3}
    assert judge.meters.tally.truth.spent == 3


@pytest.mark.parametrize(("short", "price"), [(1, 3), (100, 3), (101, 6), (301, 12)])
def test_an_overdraft_costs_its_price_for_each_hundred_begun(short, price):
    judge = judged(BANK, "prices: {overdraft: 3}", ("n1", "withdraw", 100), ("n2", "withdraw", short))
    assert charges(judge) == [("overdraft", 2, price, False)]


def test_only_a_lost_seat_takes_the_price_of_a_missing_one():
    judge = judged(TICKETS, "prices: {no-seat: 6}", ("n1", "reserve", 1), ("n1", "reserve", 2), ("n1", "cancel", 2))
    settle(judge, {"k": {"n1": (2,)}})
    assert charges(judge) == [("lost-seat", 1, 6, False), ("resurrected-item", 3, 1, False)]


@pytest.mark.parametrize(
    ("f", "final", "kept"), [("deposit", 114, True), ("withdraw", 100, False), ("withdraw", 86, True)]
)
def test_only_a_missing_payment_breaks_no_lost_writes(f, final, kept):
    judge = judged(BANK, "contracts: [no-lost-writes, money-conserved, no-split-brain]", ("n1", f, 7))
    settle(judge, {"k": {"n1": final}})
    assert judge.meters.tally.contracts == {"no-lost-writes": kept, "money-conserved": False, "no-split-brain": True}


def test_nothing_reads_as_zero_and_a_value_of_the_wrong_type_is_a_phantom():
    judge = judged(COUNTER, "", ("n1", "read", None), ("n1", "read", "many"))
    assert [op.value for op in judge.history.operations] == [0, None]
    assert charges(judge) == [("phantom-read", 2, 1, False)]


def test_answers_are_counted_by_node_and_second():
    judge = judged(COUNTER, "", *[("n1", "add", 1)] * 3, ("n2", "add", 1, "busy"), ("n2", "add", 1))
    assert (judge.answered, judge.served_by) == (4, {("n1", 0): 2, ("n1", 1): 1, ("n2", 2): 1})


def test_each_reason_and_each_kind_of_wrong_answer_is_logged_once():
    failures = (("n1", "add", 1, why) for why in ("busy", "busy", "full"))
    judge = judged(COUNTER, "", *failures, ("n1", "add", 1), *[("n2", "read", 0)] * 2)
    assert [type(event) for event in judge.log.events] == [RequestFailed, RequestFailed, AnomalyCharged]


@pytest.mark.parametrize(("oversold", "prices"), [(2, [0, 5]), (5, [0, 5]), (7, [7, 0])])
def test_an_update_costs_its_dearest_harm_and_its_loss_is_always_listed(oversold, prices):
    sales = (("n1", "reserve", ticket) for ticket in (1, 2, 3))
    judge = judged(TICKETS, f"prices: {{oversold: {oversold}, lost-seat: 5}}", *sales)
    settle(judge, {"k": {"n1": (1, 2)}})
    assert charges(judge) == [("oversold", 3, prices[0], False), ("lost-seat", 3, prices[1], False)]
    assert judge.meters.tally.truth.spent == max(prices)
    assert estimate_recovery(judge, judge.charges[1:], ()).charged == max(prices) - oversold


@pytest.mark.parametrize(("twice", "spent"), [(2, 3), (8, 8)])
def test_an_overdraft_that_was_also_applied_twice_costs_the_dearer_of_the_two(twice, spent):
    steps = ("n1", "withdraw", 70), ("n2", "withdraw", 40)
    judge = judged(BANK, f"prices: {{overdraft: 3, double-charge: {twice}}}", *steps)
    settle(judge, {"k": {"n1": -50}})
    assert judge.meters.tally.truth.spent == spent


@pytest.mark.parametrize(("f", "ahead", "price"), [("deposit", 107, 3), ("withdraw", 93, 8)])
def test_a_diverged_payment_costs_and_breaks_what_its_loss_would(f, ahead, price):
    judge = judged(BANK, "contracts: [money-conserved], prices: {money-lost: 3, money-made: 8}", ("n1", f, 7))
    settle(judge, {"k": {"n1": ahead, "n2": 100}})
    assert charges(judge) == [("diverged-write", 1, price, False)]
    assert judge.meters.tally.contracts == {"money-conserved": False}
