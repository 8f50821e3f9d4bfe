"""The ledger's rules, on histories that are written out."""

import pytest

from capgame.checkers.anomaly import AnomalyKind, make_anomaly
from capgame.game.ledger.entries import LedgerTotals, LiveTotals, StrategyReport
from capgame.game.ledger.live import RunningReplicas, live_ledger
from capgame.sim.workloads.copies import UpdateReport, reader_for
from capgame.values.sequential import Cart, Feed, Tickets
from tests.support.written_ledgers import (
    BANK,
    COUNTER,
    REGISTER,
    by_node,
    charges,
    close,
    close_keys,
    fates,
    history,
    records_of,
)


def live(spec, text, *values, contenders=(("n1",),), is_complete=True, applied=(), discarded=(), **options):
    records = records_of(spec, history(text), by_node(*values), by_node(*applied))
    replicas = RunningReplicas(records, contenders, is_complete)
    return live_ledger(reader_for(spec), history(text), replicas, report=StrategyReport(discarded), **options)


def states(ledger):
    return " ".join(ledger.states.values())


def test_a_replaced_write_is_kept_even_if_it_was_discarded():
    ledger = close(REGISTER, "n1 write 1, n2 write 2, n1 write 3, n1 read 3", 2, 2, discarded=(1, 3))
    assert (fates(ledger), charges(ledger)) == ("kept kept lost", [("lost-write", 3)])
    assert ledger.totals == LedgerTotals(acknowledged=3, kept=2, lost=1, replayable=1, exact=True)


def test_an_update_of_unknown_outcome_is_never_lost():
    ledger = close(COUNTER, "n1 add 1, n1 add 2 ?, n1 add 4 !", 1, applied=[{1}], discarded=(2,))
    assert (ledger.totals, ledger.anomalies) == (LedgerTotals(acknowledged=1, kept=1), ())


def test_a_report_names_the_payments_that_cancel_out():
    text = "n1 deposit 7, n1 withdraw 7, n2 deposit 3"
    assert close(BANK, text, 103).totals == LedgerTotals(acknowledged=3, kept=3, exact=False)
    ledger = close(BANK, text, 103, applied=[{3}])
    assert (fates(ledger), ledger.exact, ledger.missing) == ("lost lost kept", True, (1, 2))
    assert [(item.kind, item.amount, item.at) for item in ledger.anomalies] == [
        ("money-lost", 7, 999),
        ("money-made", 7, 999),
    ]


def test_a_report_replaces_the_guess_at_which_update_is_lost():
    assert charges(close(COUNTER, "n1 add 1, n1 add 1, n1 add 1", 2, applied=[{2, 3}])) == [("lost-add", 1)]


@pytest.mark.parametrize("claimed", [{1, 2, 3}, {1, 3}])
def test_a_report_cannot_remove_a_loss_that_the_sum_proves(claimed):
    assert fates(close(COUNTER, "n1 add 1, n1 add 2, n1 add 4", 1, applied=[claimed])) == "kept lost lost"


@pytest.mark.parametrize(
    ("spec", "text", "values"),
    [(COUNTER, "n1 add 1, n1 add 2", (3, 1)), (BANK, "n1 deposit 1, n1 withdraw 2", (99, 101))],
)
def test_a_report_cannot_remove_a_fork_that_the_sums_prove(spec, text, values):
    assert fates(close(spec, text, *values, applied=[{1, 2}, {1, 2}])) == "kept diverged"


def test_a_doubled_deposit_is_charged_but_not_lost():
    ledger = close(BANK, "n1 deposit 7", 114)
    assert (fates(ledger), charges(ledger)) == ("kept", [("money-made", 1)])


@pytest.mark.parametrize(
    ("source", "target", "expected"),
    [(set(), set(), ("money-made", "k")), ({1}, set(), ("money-lost", "other")), (set(), {1}, ("money-made", "k"))],
)
def test_a_transfer_that_is_missing_from_either_account_is_lost_once(source, target, expected):
    finals = {"k": {"n1": 100 - 7 * len(source)}, "other": {"n1": 100 + 7 * len(target)}}
    ledger = close_keys(BANK, history("n1 transfer 7"), finals, {"k": {"n1": source}, "other": {"n1": target}})
    assert (fates(ledger), [(item.kind, item.key) for item in ledger.anomalies]) == ("lost", [expected])


def test_equal_sums_of_different_updates_are_a_fork():
    ledger = close(COUNTER, "n1 add 1, n1 add 2, n1 add 3, n2 add 5", 6, 6, applied=[{1, 2, 3}, {1, 4}])
    assert fates(ledger) == "kept diverged diverged diverged"


@pytest.mark.parametrize(("followers", "expected"), [({"n2"}, "kept kept"), ({"n1"}, "kept diverged")])
def test_a_follower_that_lags_is_no_fork_but_a_second_leader_is(followers, expected):
    ledger = close(REGISTER, "n1 write 1, n1 write 2", 2, 1, applied=[{1, 2}, {1}], followers=followers)
    assert fates(ledger) == expected


@pytest.mark.parametrize("followers", [{"n1"}, {"n2"}, {"n1", "n2"}, set()])
def test_only_leaders_must_agree_on_an_update_of_unknown_outcome(followers):
    ledger = close(REGISTER, "n1 write 1, n1 write 2 ?", 2, 1, applied=[{1, 2}, {1}], followers=followers)
    assert (fates(ledger), charges(ledger)) == ("kept", [] if followers else [("diverged-write", 2)])


def test_a_copy_that_lags_by_a_net_zero_is_no_fork():
    assert fates(close(BANK, "n1 deposit 7, n1 withdraw 7", 100, 100, applied=[{1, 2}, set()])) == "kept kept"


def test_followers_with_updates_of_their_own_are_a_fork():
    text = "n1 write 1, n1 write 2, n1 write 3, n1 write 4, n2 write 5"
    ledger = close(REGISTER, text, 4, 5, applied=[{1, 3, 4}, {1, 5}], followers={"n1", "n2"})
    assert (fates(ledger), ledger.exact) == ("kept kept diverged diverged diverged", True)


def test_without_a_report_a_read_shows_since_when_registers_are_apart():
    ledger = close(REGISTER, "n1 write 1, n1 write 2, n2 read 2, n1 write 3, n1 write 4, n2 write 5", 4, 5)
    assert (fates(ledger), ledger.exact) == ("kept kept diverged diverged diverged", False)


def test_without_a_report_a_counter_lacks_the_latest_adds_of_the_other_side():
    ledger = close(COUNTER, "n1 add 1, n1 add 1, n1 add 1, n1 add 1 ?, n2 add 1", 5, 2)
    assert fates(ledger) == "kept diverged diverged kept"


def test_without_a_report_accounts_parted_when_that_best_explains_the_gap():
    ledger = close(BANK, "n1 deposit 9, n2 withdraw 2, n1 deposit 20, n2 deposit 5, n1 withdraw 1", 126, 112)
    assert [op_id for op_id, fate in ledger.fates.items() if fate == "kept"] == [1, 2]


@pytest.mark.parametrize(("values", "expected"), [((), "lost lost lost"), ((3,), "kept diverged kept")])
def test_updates_that_cannot_be_read_back_are_charged(values, expected):
    ledger = close(REGISTER, "n1 write 1, n2 write 2, n1 write 3", *values, unreadable={"k": ("n2",)})
    assert fates(ledger) == expected
    assert all("can't be read back" in anomaly.sentence for anomaly in ledger.anomalies)


def test_an_unreadable_update_that_is_known_to_be_lost_is_charged_once():
    ledger = close(REGISTER, "n1 write 1, n2 write 2", 1, unreadable={"k": ("n2",)})
    assert charges(ledger) == [("lost-write", 2)]


def test_waiting_sales_are_replayable_as_far_as_seats_are_free():
    text = "n1 reserve 1, n1 reserve 2, n1 reserve 3, n2 reserve 4, n1 reserve 5"
    ledger = close(Tickets(3), text, (4, 5), discarded=(1, 2, 3), replayed={5})
    assert (fates(ledger), ledger.replayable, ledger.refundable) == ("lost lost lost kept replayed", {1}, {2, 3})


def test_a_withdrawal_without_funds_is_neither_replayable_nor_refundable():
    ledger = close(BANK, "n1 withdraw 5, n1 withdraw 60, n2 withdraw 70", 30, applied=[{3}], discarded=(1, 2))
    assert (ledger.replayable, ledger.refundable) == ({1}, set())


@pytest.mark.parametrize(
    ("refund", "lists", "expected"),
    [("", [(2,)], "compensated"), ("", [(1, 2)], "lost"), ("", [(1, 2), (2,)], "diverged"), (" !", [(1, 2)], "kept")],
)
def test_a_sale_shares_the_fate_of_its_refund(refund, lists, expected):
    ledger = close(Tickets(5), f"n1 reserve 1, n1 reserve 2, n1 cancel 1{refund}", *lists, refunds={3: 1})
    assert fates(ledger) == f"{expected} kept"


@pytest.mark.parametrize(("seats", "expected"), [(4, "kept kept kept"), (3, "kept kept lost"), (2, "kept lost lost")])
def test_the_newest_acknowledged_sales_beyond_the_seats_are_lost(seats, expected):
    text = "n1 reserve 1, n1 reserve 2, n1 reserve 3, n1 reserve 4 ?"
    ledger = close(Tickets(seats), text, (1, 2, 3, 4), counts_seats=True)
    assert (fates(ledger), ledger.totals.refundable, ledger.missing) == (expected, 4 - seats, ())
    assert all(f"4 tickets for {seats} seats" in anomaly.sentence for anomaly in ledger.anomalies)
    assert fates(close(Tickets(seats), text, (1, 2, 3, 4))) == "kept kept kept"


@pytest.mark.parametrize(
    ("mark", "final", "sales"),
    [
        ("", (2, 3), {"kept": 2, "cancelled": 1}),
        ("", (1, 2, 3), {"kept": 2, "lost": 1}),
        (" ?", (2, 3), {"kept": 2, "cancelled": 1}),
        (" ?", (1, 2, 3), {"kept": 3}),
    ],
)
def test_a_sale_and_its_cancellation_count_as_one_sale(mark, final, sales):
    text = f"n1 reserve 1, n1 reserve 2, n1 reserve 3, n1 cancel 1{mark}"
    assert close(Tickets(5), text, final).totals.sales == sales


def test_unacknowledged_tickets_of_different_copies_do_not_add_up():
    text = "n1 reserve 1, n1 reserve 2 ?, n2 reserve 3"
    ledger = close(Tickets(2), text, (1, 2), (1, 3), applied=[{1, 2}, {1, 3}], followers={"n1"}, counts_seats=True)
    assert ledger.anomalies == ()


@pytest.mark.parametrize(("final", "expected"), [(3, "kept diverged kept"), (1, "kept lost lost")])
def test_a_write_that_only_a_silent_node_ever_had_has_diverged_unless_it_is_lost(final, expected):
    ledger = close(
        REGISTER, "n1 write 1, n2 write 2, n1 write 3", final, 2, applied=[{1, final}, {1, 2}], outside={"n2"}
    )
    assert (fates(ledger), len(ledger.anomalies)) == (expected, 3 - expected.count("kept"))


def test_both_sides_of_a_fork_need_seats_except_for_cancelled_tickets():
    text = "n1 reserve 1, n1 reserve 2, n2 reserve 3, n2 reserve 4, n2 cancel 1"
    ledger = close(Tickets(2), text, (1, 2), (3, 4), counts_seats=True)
    assert [op_id for kind, op_id in charges(ledger) if kind == "no-seat"] == [4]
    assert fates(ledger) == "kept diverged diverged diverged diverged"


@pytest.mark.parametrize(
    ("spec", "f", "values"),
    [
        (COUNTER, "add", (1, 3)),
        (Cart(), "add", ((1,), (1, 2))),
        (Tickets(9), "reserve", ((1,), (1, 2))),
        (REGISTER, "write", (1, 2)),
        (Feed(), "post", ((1, 0), (2, 0))),
    ],
)
def test_live_states_follow_where_an_update_is(spec, f, values):
    text = f"n1 {f} 1, n2 {f} 2, n2 {f} 4, n2 {f} 8, n2 {f} 16 ?"
    ledger = live(spec, text, *values, applied=[{1}, {1, 2}], discarded=(3, 5))
    assert states(ledger) == "safe at_risk waiting lost"
    assert ledger.totals == LiveTotals(acknowledged=4, safe=1, at_risk=1, waiting=1, lost=1)
    assert states(live(spec, text, *values, is_complete=False)) == "safe at_risk at_risk at_risk"


def test_an_update_is_at_risk_if_any_copy_that_may_prevail_lacks_it():
    arguments = Cart(), "n1 add 1, n1 add 2, n2 remove 1", (1, 2), ()
    assert states(live(*arguments, contenders=[["n1"], ["n2"]])) == "safe at_risk at_risk"
    assert states(live(*arguments, contenders=[["n1", "n2"]])) == "safe safe safe"


def test_an_entry_in_a_new_leader_s_log_is_safe_before_it_is_applied():
    assert states(live(REGISTER, "n2 write 1", 0, 1, applied=[UpdateReport(set(), {1}), {1}])) == "safe"


def test_a_live_count_of_sums_without_a_report_is_a_bound():
    assert not live(COUNTER, "n1 add 1", 1).exact
    assert live(REGISTER, "n1 write 1", 1).exact


def test_tickets_beyond_the_seats_wait_as_far_as_one_replica_knows_of_them():
    text = ", ".join(f"n1 reserve {ticket}" for ticket in range(1, 6))
    ledger = live(Tickets(2), text, (1, 2, 3), (4, 5), contenders=[["n1", "n2"]], counts_seats=True)
    assert states(ledger) == "safe safe at_risk at_risk waiting"


@pytest.mark.parametrize(("f", "ahead"), [("deposit", 107), ("withdraw", 93)])
def test_a_second_leader_that_lacks_a_payment_is_a_fork_whichever_balance_is_higher(f, ahead):
    assert fates(close(BANK, f"n1 {f} 7", ahead, 100, applied=[{1}, set()])) == "diverged"


def test_followers_that_agree_are_still_one_side_of_a_fork():
    ledger = close(COUNTER, "n1 add 1, n3 add 2", 1, 1, 2, applied=[{1}, {1}, {2}], followers={"n1", "n2"})
    assert fates(ledger) == "diverged diverged"


@pytest.mark.parametrize(
    ("spec", "text", "values", "blamed"),
    [
        (BANK, "n1 deposit 1 ?, n1 deposit 20, n1 deposit 30", (151, 150), 1),
        (COUNTER, "n1 add 1 ?, n1 add 2, n1 add 4 !", (3, 2), 1),
        (COUNTER, "n1 add 1, n1 add 2, n1 add 4 !", (5, 3), 2),
        (COUNTER, "n1 add 4 !", (4, 0), 1),
    ],
)
@pytest.mark.parametrize("other_key", ["a", "z"])
def test_a_gap_that_no_missing_update_explains_is_charged_once(spec, text, values, blamed, other_key):
    operations = history(f"{text}, {' '.join(text.split()[:2])} 9 ?")
    operations[-1].key = other_key
    ledger = close_keys(spec, operations, by_node(*values))
    assert charges(ledger) == [("diverged-write", blamed)]


def test_a_stranded_write_names_the_node_that_has_it():
    (anomaly,) = close(REGISTER, "n2 write 1, n1 write 2", 2, 2, 1, applied=[{2}, {2}, {1}], fenced={"n3"}).anomalies
    assert (anomaly.nodes, anomaly.at) == (("n3", "n1", "n2"), 999)


def test_a_ticket_without_a_seat_is_one_that_is_still_held():
    text = "n1 reserve 1, n1 reserve 2, n1 reserve 3, n1 cancel 3, n1 cancel 2 !"
    assert charges(close(Tickets(1), text, (1, 2), counts_seats=True))[-1:] == [("no-seat", 2)]
    assert states(live(Tickets(1), text, (1, 2))) == "safe safe safe safe"


@pytest.mark.parametrize(("step", "expected"), [("n1 write 1", True), ("n1 write 1 ?", False), ("n1 read 1", False)])
def test_only_an_acknowledged_update_can_be_missing(step, expected):
    (op,) = history(step)
    assert reader_for(REGISTER).is_missing(make_anomaly(AnomalyKind.DIVERGED_WRITE, "", op), op) == expected
