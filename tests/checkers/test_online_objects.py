"""The anomalies and messages of the online checkers for counters, sets, banks, tickets and locks."""

from __future__ import annotations

import pytest

from capgame.checkers.numeric.bank import BankChecker
from capgame.checkers.numeric.counter import CounterChecker
from capgame.checkers.reservations.lock import LockChecker
from capgame.checkers.reservations.tickets import TicketsChecker
from capgame.checkers.sets.linearizable import SetChecker
from capgame.errors import Undecided
from capgame.i18n import tr
from tests.checkers.recording import Recording
from tests.support.quotes import QuotableText, answer_time, quote

# ── counter


def test_a_counter_read_below_the_acknowledged_sum_is_stale():
    shift = Recording(CounterChecker())
    shift.did("add", 7)
    shift.did("read", 3, node="n3")
    assert shift.kinds == ["stale-read"]
    assert shift.charges[0].operations == (1, 0)
    assert shift.findings == quote(
        "judge.read", who="eu1", value="k2=3", when=answer_time("0.3 s", from_="n3")
    ) + ", " + quote("judge.sum-at-least", sum=7)


def test_a_counter_read_above_the_sum_of_all_adds_is_a_double_add():
    shift = Recording(CounterChecker())
    shift.did("add", 7)
    shift.did("read", 14)
    assert shift.kinds == ["double-add"]
    assert shift.findings == quote(
        "judge.read", who="eu1", value="k2=14", when=answer_time("0.3 s", from_="n1")
    ) + ", " + quote("judge.sum-at-most", sum=7)


def test_a_pending_add_may_or_may_not_count():
    shift = Recording(CounterChecker())
    shift.begin("add", 7)
    shift.did("read", 7)
    shift.did("read", 0)
    assert shift.kinds == []


def test_a_read_is_a_phantom_once_the_add_that_it_counted_has_failed():
    shift = Recording(CounterChecker())
    add = shift.begin("add", 7)
    read = shift.did("read", 7)
    anomaly = shift.fail(add, node="n2")
    assert shift.kinds == ["phantom-read"]
    assert anomaly.operations == (read.id, add.id)
    assert anomaly.at == add.ended
    assert shift.findings == quote(
        "judge.read", who="eu1", value="k2=7", when=answer_time("0.2 s", from_="n1")
    ) + ", " + quote("judge.add-then-refused", who="eu0", value=7, when=answer_time("0.3 s", by="n2"))


def test_a_negative_add_that_is_missing_is_stale_and_not_counted_twice():
    shift = Recording(CounterChecker())
    shift.did("add", 7)
    shift.did("add", -3)
    shift.did("read", 7)
    shift.did("read", 1)
    assert shift.kinds == ["stale-read", "stale-read"]
    shift.did("read", -6)
    assert shift.kinds[2:] == ["double-add"]


def test_a_nonzero_counter_without_adds_is_a_phantom_read():
    shift = Recording(CounterChecker())
    shift.did("read", 2)
    assert shift.kinds == ["phantom-read"]


def test_a_non_numeric_add_is_undecided():
    shift = Recording(CounterChecker())
    with pytest.raises(Undecided, match=quote("checkers.counter-foreign", f="add", value="x").pattern):
        shift.begin("add", "x")


def test_fault_context_is_appended_to_the_message():
    shift = Recording(CounterChecker(lambda node, _: f"{node} had been cut off since 0.0 s"))
    shift.did("add", 7)
    shift.did("read", 3, node="n3")
    assert shift.findings.endswith(tr("judge.sum-at-least", sum=7) + "; n3 had been cut off since 0.0 s")


# ── set


def viewed(who, at, node, shown, proof):
    """Return the message for a view that is wrongly `with` or `without` the element 7."""
    view = quote("judge.viewed", who=who, key="k2", when=answer_time(at, from_=node))
    return quote("judge.although", answer=quote(f"judge.{shown}", answer=view, element=7), proof=proof)


def its(update, fate, at, node):
    return quote(f"judge.its-{fate}", noun=tr(f"judge.noun.{update}"), when=answer_time(at, by=node))


def test_a_view_without_an_acknowledged_element_is_stale():
    shift = Recording(SetChecker())
    shift.did("add", 7, node="n2")
    shift.did("view", ())
    assert shift.kinds == ["stale-read"]
    assert shift.findings == viewed("eu1", "0.3 s", "n1", "without", its("add", "was-acknowledged", "0.1 s", "n2"))


def test_an_element_that_was_seen_must_stay_even_if_its_add_is_indeterminate():
    shift = Recording(SetChecker())
    shift.info(shift.begin("add", 7))
    shift.did("view", (7,), node="n2")  # recovered
    shift.did("view", ())
    assert shift.kinds == ["stale-read"]
    assert shift.findings == viewed(
        "eu2", "0.5 s", "n1", "without", quote("judge.seen-there", who="eu1", when=answer_time("0.3 s", from_="n2"))
    )


def test_a_view_with_a_removed_element_is_stale():
    shift = Recording(SetChecker())
    shift.did("add", 7)
    shift.did("remove", 7, node="n2")
    shift.did("view", (7,), node="n3")
    assert shift.kinds == ["stale-read"]
    assert shift.findings == viewed("eu2", "0.5 s", "n3", "with", its("remove", "was-acknowledged", "0.3 s", "n2"))


def test_an_element_that_was_seen_gone_does_not_come_back():
    shift = Recording(SetChecker())
    shift.did("add", 7)
    shift.begin("remove", 7)
    shift.did("view", (7,))
    shift.did("view", ())
    shift.did("view", (7,), node="n3")
    assert shift.kinds == ["stale-read"]
    assert shift.findings == viewed(
        "eu4", "0.8 s", "n3", "with", quote("judge.seen-gone", who="eu3", when=answer_time("0.6 s", from_="n1"))
    )


def test_an_element_that_nobody_added_is_a_phantom():
    shift = Recording(SetChecker())
    shift.did("view", (7,))
    assert shift.kinds == ["phantom-read"]
    assert shift.findings == viewed("eu0", "0.1 s", "n1", "with", quote("judge.never-added"))


def test_an_element_whose_add_fails_after_it_was_seen_was_a_phantom():
    shift = Recording(SetChecker())
    add = shift.begin("add", 7)
    view = shift.did("view", (7,))
    shift.fail(add, node="n2")
    assert shift.charges[0].operations == (view.id, add.id)
    assert shift.findings == viewed("eu1", "0.2 s", "n1", "with", its("add", "then-refused", "0.3 s", "n2"))


def test_a_view_that_relied_on_a_removal_is_charged_when_that_fails():
    shift = Recording(SetChecker())
    shift.did("add", 7)
    remove = shift.begin("remove", 7)
    view = shift.did("view", ())
    assert shift.kinds == []
    shift.fail(remove)
    assert shift.charges[0].operations[0] == view.id


def test_a_duplicate_element_is_a_double_add():
    shift = Recording(SetChecker())
    shift.did("add", 7)
    shift.did("view", (7, 7))
    assert shift.kinds == ["double-add"]
    assert shift.findings == quote(
        "judge.twice",
        answer=quote("judge.viewed", who="eu1", key="k2", when=answer_time("0.3 s", from_="n1")),
        element=7,
    )


def test_an_indeterminate_removal_allows_views_with_and_without_the_element():
    shift = Recording(SetChecker())
    shift.did("add", 7)
    shift.info(shift.begin("remove", 7))
    shift.did("view", (7,))
    shift.did("view", ())
    assert shift.kinds == []


def test_a_key_with_a_readded_element_is_skipped():
    shift = Recording(SetChecker())
    shift.did("add", 7)
    shift.did("add", 7)
    shift.did("view", ())
    assert shift.kinds == []
    assert shift.referee.unjudged == {"k2": tr("checkers.set-twice", value=7, key="k2")}


# ── bank


def test_withdrawing_more_than_the_balance_is_an_overdraft_with_its_amount():
    shift = Recording(BankChecker(200), key="a4")
    shift.did("withdraw", 150)
    shift.did("withdraw", 120, node="n2")
    shift.did("withdraw", 40)
    assert shift.kinds == ["overdraft", "overdraft"]
    assert [anomaly.amount for anomaly in shift.charges] == [70, 40]
    assert shift.charges[0].sentence == quote(
        "judge.acknowledged-but",
        who="eu1",
        act="…120…a4",
        when=answer_time("0.3 s", by="n2"),
        why=quote("judge.short", account="a4", amount=70),
    )


def test_a_pending_deposit_may_cover_a_withdrawal():
    shift = Recording(BankChecker(0))
    shift.begin("deposit", 10)
    shift.did("withdraw", 10)
    assert shift.kinds == []


def test_a_withdrawal_is_an_overdraft_once_the_deposit_that_covered_it_has_failed():
    shift = Recording(BankChecker(0), key="a4")
    deposit = shift.begin("deposit", 10)
    shift.did("withdraw", 10)
    shift.fail(deposit)
    assert shift.kinds == ["overdraft"]
    assert shift.charges[0].amount == 10
    assert shift.findings == quote(
        "judge.acknowledged-but",
        who="eu1",
        act="…10…a4",
        when=answer_time("0.2 s", by="n1"),
        why=quote("judge.although-refused", who="eu0", act="…10…a4", when=answer_time("0.3 s", by="n1")),
    )


def test_a_balance_without_an_acknowledged_deposit_is_stale():
    shift = Recording(BankChecker(100), key="a4")
    shift.did("deposit", 30)
    shift.did("balance", 100, node="n3")
    assert shift.kinds == ["stale-read"]
    assert shift.charges[0].operations == (1, 0)
    assert shift.findings == quote(
        "judge.found", who="eu1", value=100, account="a4", when=answer_time("0.3 s", from_="n3")
    ) + ", " + quote("judge.balance-at-least", sum=130)


def test_a_balance_above_the_upper_bound_is_money_made():
    shift = Recording(BankChecker(100), key="a4")
    shift.did("deposit", 30)
    shift.did("balance", 160)
    assert shift.kinds == ["money-made"]
    assert shift.findings == quote(
        "judge.found", who="eu1", value=160, account="a4", when=answer_time("0.3 s", from_="n1")
    ) + ", " + quote("judge.balance-at-most", sum=130)


def test_a_balance_below_the_lower_bound_is_money_lost():
    shift = Recording(BankChecker(100))
    shift.did("withdraw", 30)
    shift.did("balance", 40)
    assert shift.kinds == ["money-lost"]


def test_a_low_balance_after_a_retried_withdrawal_is_a_double_charge():
    shift = Recording(BankChecker(100), key="a4")
    shift.did("withdraw", 30, attempts=2)
    shift.did("balance", 40)
    assert shift.kinds == ["double-charge"]
    assert shift.findings == quote(
        "judge.found", who="eu1", value=40, account="a4", when=answer_time("0.3 s", from_="n1")
    ) + ", " + quote("judge.balance-at-least", sum=70)


def test_a_transfer_debits_one_account_and_credits_the_other():
    shift = Recording(BankChecker(100), key="a1")
    shift.did("transfer", ("a2", 100))
    shift.did("withdraw", 200, key="a2")
    assert shift.kinds == []
    shift.did("withdraw", 1, key="a1")
    shift.did("balance", 100, key="a2")
    assert shift.kinds == ["overdraft", "money-made"] or shift.kinds == ["overdraft", "stale-read"]


def test_a_false_insufficient_funds_is_stale_if_once_true_and_otherwise_a_phantom():
    shift = Recording(BankChecker(10), key="a4")
    shift.did("deposit", 50)
    shift.did("withdraw", 20, no="insufficient")
    shift.did("withdraw", 5, no="insufficient")
    shift.did("withdraw", 61, no="insufficient")
    assert shift.kinds == ["stale-read", "phantom-read"]
    assert shift.charges[0].sentence == (
        quote("judge.declined", who="eu1", act="…20…a4", no="insufficient", when=answer_time("0.3 s", from_="n1"))
        + ", "
        + quote("judge.balance-at-least", sum=60)
    )


AT_MOST = quote("judge.balance-at-most", sum=70)
AT_LEAST = quote("judge.balance-at-least", sum=130)
FOUND = quote("judge.found", value=100, account="a4", when=answer_time("0.4 s", from_="n2")) + ", "
DECLINED = quote("judge.declined", no="insufficient", when=answer_time("0.4 s", from_="n2")) + ", "


@pytest.mark.parametrize(
    ("known", "refused", "answer", "expected"),
    [
        ("withdraw", "deposit", ("balance", 100), FOUND + AT_MOST),
        ("deposit", "withdraw", ("balance", 100), FOUND + AT_LEAST),
        ("deposit", "withdraw", ("withdraw", 101), DECLINED + AT_LEAST),
    ],
)
def test_a_result_explained_by_a_pending_update_becomes_stale_when_that_update_fails(known, refused, answer, expected):
    shift = Recording(BankChecker(100), key="a4")
    shift.did(known, 30)
    excuse = shift.begin(refused, 31)
    shift.did(*answer, node="n2", no="insufficient" if answer[0] == "withdraw" else "")
    assert shift.kinds == []
    shift.fail(excuse)
    assert shift.kinds == ["stale-read"]
    assert expected in QuotableText(shift.findings)


def test_insufficient_funds_explained_only_by_a_failed_withdrawal_is_a_phantom():
    shift = Recording(BankChecker(100))
    withdrawal = shift.begin("withdraw", 90)
    shift.did("withdraw", 20, no="insufficient")
    shift.fail(withdrawal)
    shift.did("withdraw", 60, no="insufficient")
    assert shift.kinds == ["phantom-read", "phantom-read"]


def test_snapshots_sum_to_one_total():
    shift = Recording(BankChecker(), key="")
    shift.did("read", (("a", 5), ("b", 5)))
    shift.did("read", (("a", 2), ("b", 8)))
    shift.did("read", (("a", 5), ("b", 8)))
    shift.did("read", (("a", 5), ("b", 2)))
    shift.did("read", (("a", 12), ("b", -2)))
    assert shift.kinds == ["money-made", "money-lost", "overdraft"]
    assert [anomaly.amount for anomaly in shift.charges] == [3, 3, 2]
    assert shift.charges[0].sentence == quote(
        "judge.read-balances",
        who="eu2",
        when=answer_time("0.5 s", from_="n1"),
        why=quote("judge.total-changed", total=13, who="eu0", expected=10),
    )
    assert shift.findings == quote(
        "judge.read-balances",
        who="eu4",
        when=answer_time("0.9 s", from_="n1"),
        why=quote("judge.balance-negative", account="b", balance=-2),
    )


def test_a_given_total_applies_to_the_first_snapshot_too():
    shift = Recording(BankChecker(total=20, negative=True), key="")
    shift.did("read", (("a", 5), ("b", 5)))
    shift.did("read", (("a", 25), ("b", -5)))
    assert shift.kinds == ["money-lost"]
    assert shift.findings == quote(
        "judge.read-balances",
        who="eu0",
        when=answer_time("0.1 s", from_="n1"),
        why=quote("judge.total-wrong", total=10, expected=20),
    )


# ── tickets


def test_one_reservation_too_many_is_oversold():
    shift = Recording(TicketsChecker(1), key="e1")
    shift.did("reserve", 1)
    shift.did("reserve", 2, node="n3")
    assert shift.kinds == ["oversold"]
    assert shift.charges[0].operations == (1, 0)
    assert shift.findings == (
        tr("judge.reserved", who="customer eu1", ticket=2, key="event e1", when=answer_time("0.3 s", by="n3"))
        + ", "
        + tr("judge.no-seat", count=1)
        + ": "
        + tr("judge.last-seat", who="eu0", when=answer_time("0.1 s", by="n1"))
    )


def test_listing_an_already_charged_oversale_is_not_charged_again():
    """A further excess reservation that a list reveals is a new anomaly."""
    shift = Recording(TicketsChecker(1))
    shift.did("reserve", 1)
    shift.did("reserve", 2)
    shift.did("list", (1, 2))
    shift.did("list", (1, 2))
    assert shift.kinds == ["oversold"]
    shift.begin("reserve", 3)
    shift.did("list", (1, 2, 3))
    shift.did("list", (1, 2, 3))
    assert shift.kinds == ["oversold", "oversold"]


def test_a_refused_retry_sent_as_a_new_request_does_not_rule_out_the_first_attempt():
    """The first attempt of two may have paid out 30; the second found too little."""
    shift = Recording(BankChecker(opening=50))
    withdrawal = shift.begin("withdraw", 30, attempts=2, anew=1)
    shift.end(withdrawal, no="insufficient")
    shift.did("balance", 20)
    assert shift.kinds == []


def test_a_cancelled_seat_may_be_sold_again():
    shift = Recording(TicketsChecker(1))
    shift.did("reserve", 1)
    shift.info(shift.begin("cancel", 1))
    shift.did("reserve", 2)
    assert shift.kinds == []


def test_a_seat_that_was_sold_before_its_cancellation_failed_is_oversold():
    shift = Recording(TicketsChecker(1), key="e1")
    shift.did("reserve", 1)
    cancel = shift.begin("cancel", 1)
    shift.did("reserve", 2)
    shift.fail(cancel)
    assert shift.kinds == ["oversold"]
    assert shift.findings == (
        tr("judge.reserved", who="customer eu2", ticket=2, key="event e1", when=answer_time("0.4 s", by="n1"))
        + ", "
        + tr("judge.cancellation-refused", ticket=1, when=answer_time("0.5 s", by="n1"))
    )


def test_reserving_one_ticket_twice_is_oversold():
    shift = Recording(TicketsChecker(), key="e1")
    shift.did("reserve", 12)
    shift.did("reserve", 12, node="n2")
    assert shift.kinds == ["oversold"]
    assert shift.findings == tr(
        "judge.reserved", who="customer eu1", ticket=12, key="event e1", when=answer_time("0.3 s", by="n2")
    ) + ", " + tr("judge.ticket-given", who="eu0", when=answer_time("0.1 s", by="n1"))


def test_a_list_without_an_acknowledged_reservation_is_stale():
    shift = Recording(TicketsChecker(5), key="e1")
    shift.did("reserve", 1)
    shift.did("list", (), node="n2")
    assert shift.kinds == ["stale-read"]
    assert shift.findings == quote(
        "judge.although",
        answer=quote(
            "judge.without",
            answer=quote("judge.listed", who="eu1", key="e1", when=answer_time("0.3 s", from_="n2")),
            element=1,
        ),
        proof=its("reserve", "was-acknowledged", "0.1 s", "n1"),
    )


def test_a_cancel_that_misses_an_acknowledged_reservation_is_stale():
    shift = Recording(TicketsChecker(5), key="e1")
    shift.did("reserve", 1)
    shift.did("cancel", 1, no="absent", node="n2")
    assert shift.kinds == ["stale-read"]
    assert shift.findings == quote(
        "judge.although",
        answer=quote("judge.told-absent", who="eu1", ticket=1, key="e1", when=answer_time("0.3 s", from_="n2")),
        proof=its("reserve", "was-acknowledged", "0.1 s", "n1"),
    )


def test_a_list_with_more_tickets_than_seats_is_oversold():
    shift = Recording(TicketsChecker(1), key="e1")
    shift.begin("reserve", 1)
    shift.begin("reserve", 2)
    shift.did("list", (1, 2))
    assert shift.kinds == ["oversold"]
    assert shift.findings == quote(
        "judge.too-many-listed",
        answer=quote("judge.listed", who="eu2", key="e1", when=answer_time("0.3 s", from_="n1")),
        count=2,
        seats=quote("judge.seats", count=1),
    )


def test_a_false_sold_out_is_stale_if_once_true_and_otherwise_a_phantom():
    shift = Recording(TicketsChecker(1), key="e1")
    shift.did("reserve", 1, no="sold-out")
    shift.did("reserve", 2)
    shift.did("reserve", 3, no="sold-out")
    shift.did("cancel", 2)
    shift.did("reserve", 4, no="sold-out")
    assert shift.kinds == ["phantom-read", "stale-read"]
    assert shift.charges[0].sentence == quote(
        "judge.was-told",
        who="eu0",
        no="sold-out",
        key="e1",
        when=answer_time("0.1 s", from_="n1"),
        why=quote("judge.seats-free", taken=0, seats=quote("judge.seats", count=1)),
    )


def test_a_list_with_a_cancelled_ticket_is_stale():
    shift = Recording(TicketsChecker(5))
    shift.did("reserve", 1)
    shift.did("cancel", 1)
    shift.did("list", (1,))
    shift.did("cancel", 1)
    assert shift.kinds == ["stale-read", "stale-read"]


# ── lock


def job_of(shift, process, **more):
    return shift.did("job", 1, process=process, **more)


def test_a_job_after_a_newer_holders_job_is_a_double_execution():
    shift = Recording(LockChecker(), key="l1", group="dc")
    shift.did("acquire", process=3, node="n1")
    shift.did("acquire", process=5, node="n2")
    job_of(shift, 5, node="r1")
    job_of(shift, 3, node="r1")
    assert shift.kinds == ["double-execution"]
    assert shift.charges[0].operations == (3, 1, 2, 0)
    assert shift.findings == (
        tr("judge.job-done", who="dc3", key="l1", when=answer_time("0.7 s", by="r1"))
        + ", "
        + tr("judge.newer-job", who="dc5", when=answer_time("0.3 s", by="n2"), done=answer_time("0.5 s"))
    )


def test_an_old_holders_job_before_the_new_holders_first_job_is_valid():
    shift = Recording(LockChecker(), key="l1")
    shift.did("acquire", 1, process=3)
    shift.did("acquire", 2, process=5)
    job_of(shift, 3)
    job_of(shift, 5)
    assert not shift.kinds


def test_a_job_that_the_resource_refused_is_not_charged():
    shift = Recording(LockChecker())
    shift.did("acquire", process=3)
    shift.did("acquire", process=5)
    shift.fail(shift.begin("job", 1, process=3))
    assert shift.kinds == []


def test_a_job_invoked_before_the_next_acquire_is_not_charged():
    shift = Recording(LockChecker())
    shift.did("acquire", process=3)
    job = shift.begin("job", 1, process=3)
    shift.did("acquire", process=5)
    shift.end(job)
    assert shift.kinds == []


def test_two_holders_of_a_mutex_are_a_double_execution():
    shift = Recording(LockChecker(jobs=False), key="l1")
    shift.did("acquire", process=1)
    shift.did("acquire", process=2, node="n2")
    assert shift.kinds == ["double-execution"]
    assert shift.findings == (
        tr("judge.acquired", who="eu2", key="l1", when=answer_time("0.3 s", by="n2"))
        + ", "
        + tr("judge.lock-held", who="eu1", when=answer_time("0.1 s", by="n1"))
    )


def test_a_mutex_may_be_free_once_its_release_is_invoked():
    shift = Recording(LockChecker(jobs=False))
    shift.did("acquire", process=1)
    release = shift.begin("release", process=1)
    shift.did("acquire", process=2)
    assert shift.kinds == []
    shift.fail(release)
    assert shift.kinds == ["double-execution"]


def test_a_held_response_for_a_free_lock_is_stale():
    shift = Recording(LockChecker(), key="l1")
    shift.did("acquire", process=1)
    shift.did("acquire", process=2, no="held")
    shift.did("release", process=1)
    shift.did("acquire", process=2, no="held")
    assert shift.kinds == ["stale-read"]
    assert shift.findings == quote(
        "judge.was-told",
        who="eu2",
        no="held",
        key="l1",
        when=answer_time("0.7 s", from_="n1"),
        why=quote("judge.lock-free"),
    )


def test_a_failed_second_acquire_does_not_release_the_lock():
    """This holds whether it fails before or after another process acquires the lock."""
    shift = Recording(LockChecker(jobs=False), key="l1")
    shift.did("acquire", process=1)
    shift.fail(shift.begin("acquire", process=1))
    shift.did("acquire", process=2)
    assert shift.kinds == ["double-execution"]
    late = Recording(LockChecker(jobs=False), key="l1")
    late.did("acquire", process=1)
    again = late.begin("acquire", process=1)
    late.did("acquire", process=2)
    assert not late.kinds
    late.fail(again)
    assert late.kinds == ["double-execution"]


def test_a_mutex_released_by_a_non_holder_is_skipped():
    """After such a release the holder is unknown."""
    shift = Recording(LockChecker(jobs=False), key="l1")
    shift.did("acquire", process=1)
    shift.did("release", process=2)
    shift.did("acquire", process=3)
    assert shift.kinds == []
    assert shift.referee.unjudged == {
        "l1": tr(
            "checkers.unjudged",
            key="l1",
            why=tr("checkers.released-unheld", who="eu2", when=answer_time("0.3 s", by="n1")),
        )
    }


def test_fencing_tokens_must_increase():
    shift = Recording(LockChecker(tokens=True), key="l1")
    shift.did("acquire", 7, process=1)
    shift.did("acquire", 7, process=2)
    assert shift.kinds == ["stale-read"]
    assert shift.findings == (
        tr(
            "judge.with-token",
            answer=tr("judge.acquired", who="eu2", key="l1", when=answer_time("0.3 s", by="n1")),
            token=7,
            why=tr("judge.token-given", who="eu1", token=7, when=answer_time("0.1 s", by="n1")),
        )
    )
