"""What each replica holds, and which replicas are judged."""

import pytest

from capgame.game.headless import run_level
from capgame.game.ledger.sides import find_sides
from capgame.sim.workloads.copies import UpdateReport
from capgame.values.sequential import Cart, Tickets
from tests.support.ledger_cases import TICKETS, WORKLOADS, case_level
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


def records(spec, text, *values, applied=(), **copies):
    return records_of(spec, history(text), by_node(*values), by_node(*applied), **copies)


@pytest.mark.sampled
@pytest.mark.parametrize("workload", [*WORKLOADS, TICKETS])
def test_in_a_fork_each_replica_holds_the_common_past_and_its_own_side_s_updates(workload):
    def check(session):
        done = [op for op in session.judge.offered if op.completion == "ok" and not op.no]
        done = [op for op in done if op.f not in ("read", "view", "list", "balance")]
        for node, side in (("n1", "n1"), ("n2", "n2"), ("n3", "n2")):
            expected = {op.id for op in done if op.ended < 4_000_000 or op.node == side}
            checked.append(session.service.records().replicas[node].held == expected < {op.id for op in done})

    checked = []
    clients = ("10/s", "{0s: 5/s, 3s: 0/s, 5s: 5/s}")
    level = case_level("force", workload=(TICKETS, workload), cut=("at: 1s", "at: 4s"), clients=clients)
    run_level(level, moves=["5s force n1"], hooks=[(12_000_000, check)])
    assert checked == [True] * 3


def test_a_record_tells_a_missing_write_from_one_that_was_skipped():
    text = "n1 write 1, n1 write 2, n2 write 3, n1 write 4, n1 write 5 !"
    record = records(REGISTER, text, 4, 3, applied=[{1, 2, 4}, {1, 3}]).replicas["n2"]
    assert (record.held, record.superseded, record.missing) == ({1, 3}, {"k": {2}}, {"k": {4}})


def test_copies_that_reached_the_same_value_hold_the_same_writes():
    assert records(REGISTER, "n1 write 1, n2 write 2", 2, 2, applied=[{1, 2}, {2}]).replicas["n2"].held == {1, 2}


def test_a_key_that_a_replica_does_not_show_is_neither_held_nor_missing():
    found = records_of(COUNTER, history("n1 add 1"), {"k": {"n1": 1}, "other": {"n2": 0}}).replicas
    assert (found["n1"].held, found["n2"].held, found["n2"].missing) == ({1}, set(), {})


@pytest.mark.parametrize(
    ("spec", "text", "value", "report", "is_contradicted"),
    [
        (COUNTER, "n1 add 1, n1 add 2", 3, {1}, True),
        (COUNTER, "n1 add 1, n1 add 2", 1, {1, 2}, True),
        (COUNTER, "n1 add 1, n1 add 2 ?", 3, {1}, True),
        (COUNTER, "n1 add 1, n1 add 2 ?", 3, {1, 2}, False),
        (COUNTER, "n1 add 1, n1 add 2 ?", 4, {1, 2}, True),
        (COUNTER, "n1 add 1, n1 add 2", 1, UpdateReport({1}, {2}), False),
        (BANK, "n1 withdraw 5 ?", 95, {1}, False),
        (BANK, "n1 withdraw 5 ?", 94, {1}, True),
        (BANK, "n1 withdraw 5 ?", 101, {1}, True),
        (REGISTER, "n1 write 1", 0, {1}, True),
        (REGISTER, "n1 write 1", 1, set(), True),
        (REGISTER, "n1 write 1, n2 write 2", 1, {1, 2}, False),
        (Cart(), "n1 add 1", (), {1}, True),
        (Cart(), "n1 add 1", (1,), set(), True),
        (Cart(), "n1 add 1, n1 remove 1 ?", (), {1}, True),
        (Cart(), "n1 add 1, n1 remove 1 ?", (), {1, 2}, False),
        (Cart(), "n1 add 1", (1,), UpdateReport(set(), {1}), False),
    ],
)
def test_a_report_is_ignored_only_if_the_value_cannot_come_from_it(spec, text, value, report, is_contradicted):
    found = records(spec, text, value, applied=[report])
    assert (found.contradicted == "k", not found.copies.reports) == (is_contradicted, is_contradicted)


@pytest.mark.parametrize(("value", "contradicted"), [(10, ""), (15, "k")])
def test_each_attempt_of_a_reported_update_may_be_in_the_sum(value, contradicted):
    operations = history("n1 add 5")
    operations[0].attempts = 2
    assert records_of(COUNTER, operations, by_node(value), by_node({1})).contradicted == contradicted


def test_followers_that_are_each_ahead_on_another_key_have_forked():
    operations = history("n1 add 1, n2 add 2")
    operations[1].key = "other"
    values = {"k": {"n1": 1, "n2": 0}, "other": {"n1": 0, "n2": 2}}
    applied = {key: {"n1": {1}, "n2": {2}} for key in values}
    assert fates(close_keys(COUNTER, operations, values, applied, followers={"n1", "n2"})) == "diverged diverged"


@pytest.mark.parametrize(
    ("fenced", "heads"),
    [("", "n1 n2"), ("n1", "n2"), ("n2", "n1 n2"), ("n2 n3", "n1"), ("n1 n2", "n2"), ("n1 n2 n3 n4", "n1 n2")],
)
def test_a_side_is_judged_while_any_of_its_replicas_is_unfenced(fenced, heads):
    """n3 lags behind n2, and n4 stopped before the fork."""
    roles = {"followers": {"n3", "n4"}, "fenced": set(fenced.split())}
    found = records(COUNTER, "n1 add 1, n2 add 2, n2 add 4", 1, 6, 2, 0, applied=[{1}, {2, 3}, {2}, set()], **roles)
    assert find_sides(found).heads == heads.split()


def test_without_a_report_a_fence_still_costs_the_replaced_writes_as_an_estimate():
    ledger = close(REGISTER, "n2 write 1, n2 write 2, n1 write 3", 3, 2, fenced={"n2"})
    assert (fates(ledger), ledger.exact) == ("diverged diverged kept", False)


def test_without_a_report_a_fenced_side_s_payments_do_not_cancel_out():
    ledger = close(BANK, "n2 deposit 9, n2 withdraw 7, n1 deposit 20", 120, 102, fenced={"n2"})
    assert (fates(ledger), len(ledger.anomalies), ledger.exact) == ("lost lost kept", 2, False)


def test_without_a_report_a_silent_follower_s_old_value_proves_nothing():
    ledger = close(REGISTER, "n2 write 1, n1 write 2", 2, 1, outside={"n2"}, may_lag={"k": ["n2"]})
    assert fates(ledger) == "kept kept"


def test_without_a_leader_or_a_report_every_disk_counts_even_if_it_is_fenced():
    ledger = close(REGISTER, "n2 write 1", 0, 1, fenced={"n2"}, may_lag={"k": ["n1", "n2"]})
    assert (fates(ledger), ledger.exact) == ("kept", False)


@pytest.mark.parametrize(
    ("text", "values", "copies", "exact"),
    [
        ("n1 write 1", (1, 0), {}, True),
        ("n1 write 1", (1,), {"unreadable": {"k": ["n2"]}}, False),
        ("n1 write 1, n1 write 2", (2,), {"outside": {"n2"}}, False),
        ("n1 write 1", (0,), {"forked": {"n1": None}}, True),
        ("n1 write 1, n2 write 2", (2,), {"forked": {"n1": None}}, False),
        ("n1 write 1, n2 write 2", (2,), {"forked": {"n1": {1}}}, False),
        ("n1 write 1, n2 write 2", (2,), {"forked": {"n1": {1}}, "applied": [{2}]}, True),
    ],
)
def test_a_count_is_exact_only_if_nothing_was_guessed_or_unread(text, values, copies, exact):
    assert close(REGISTER, text, *values, **copies).exact == exact


def test_a_wiped_side_s_sale_is_lost_although_an_unanswered_cancellation_could_explain_its_absence():
    arguments = Tickets(9), "n2 reserve 1, n1 cancel 1 ?", ()
    assert fates(close(*arguments, applied=[set()], forked={"n2": {1}})) == "lost"
    assert fates(close(*arguments, applied=[{1, 2}], forked={"n2": {1}})) == "kept"


@pytest.mark.parametrize(("attempts", "contradicted"), [(1, "k"), (2, "")])
def test_two_values_cannot_each_have_replaced_the_other_unless_one_was_resent(attempts, contradicted):
    operations = history("n1 write 1, n2 write 2")
    operations[0].attempts = attempts
    assert records_of(REGISTER, operations, by_node(1, 2), by_node({1, 2}, {1, 2})).contradicted == contradicted


def test_a_doubled_add_does_not_hide_behind_one_that_is_reported_lost():
    operations = history("n1 add 5, n1 add 5")
    operations[1].attempts = 2
    ledger = close_keys(COUNTER, operations, by_node(10), by_node({2}))
    assert charges(ledger) == [("lost-add", 1), ("double-add", 2)]


def test_a_stranded_write_is_charged_under_its_own_key():
    operations = history("n1 write 1, n2 write 2, n1 write 3")
    operations[0].key = "other"
    ledger = close_keys(REGISTER, operations, by_node(3, 2), fenced={"n2"})
    assert [(anomaly.key, anomaly.operations) for anomaly in ledger.anomalies] == [("k", (2,))]
