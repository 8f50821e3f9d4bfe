"""The online linearizability checker for registers."""

from __future__ import annotations

import pytest

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.registers.linearizable import RegisterChecker, check_register
from capgame.checkers.verdict import Verdict
from capgame.errors import Undecided
from tests.checkers.scripted import Scripted
from tests.support.quotes import quote


def test_the_initial_value_is_zero():
    shift = Scripted()
    assert shift.saw(0) is None


def test_reading_the_last_acknowledged_write_is_valid():
    shift = Scripted()
    shift.wrote(1)
    shift.wrote(2)
    assert shift.saw(2) is None


def test_an_acknowledged_newer_write_makes_a_read_stale():
    shift = Scripted()
    shift.wrote(1)
    newer = shift.wrote(2, node="n2")
    anomaly = shift.saw(1, node="n3")
    assert (anomaly.kind, anomaly.nodes, anomaly.key) == (AnomalyKind.STALE_READ, ("n3", "n2"), "k3")
    assert anomaly.operations == (shift.history.operations[-1].id, newer.id)
    assert anomaly.at == shift.history.operations[-1].ended


def test_a_stale_read_is_charged_to_the_newest_acknowledged_write():
    shift = Scripted()
    shift.wrote(1)
    shift.wrote(2)
    newest = shift.wrote(3)
    assert shift.saw(1).operations[1] == newest.id


def test_a_charged_read_does_not_constrain_later_reads():
    shift = Scripted()
    shift.wrote(1)
    shift.wrote(2)
    assert shift.saw(1)
    assert shift.saw(2) is None
    assert len(shift.charges) == 1


def test_a_read_concurrent_with_a_write_may_return_either_value():
    shift = Scripted()
    shift.wrote(1)
    write = shift.write(2)
    early, late = shift.read(), shift.read()
    shift.ok(write)
    assert shift.ok(early, 1) is None
    assert shift.ok(late, 2) is None


def test_reading_the_old_value_after_a_pending_writes_value_is_an_inversion():
    shift = Scripted()
    shift.wrote(1)
    shift.write(2)
    assert shift.saw(2) is None
    assert shift.saw(1).kind is AnomalyKind.NEW_OLD_INVERSION


def test_all_reads_must_agree_on_the_order_of_concurrent_writes():
    shift = Scripted()
    first, second = shift.write(1), shift.write(2)
    shift.ok(first)
    shift.ok(second)
    assert shift.saw(1) is None
    assert shift.saw(2).kind is AnomalyKind.NEW_OLD_INVERSION
    assert shift.saw(1) is None


def test_a_value_that_nobody_wrote_is_a_phantom():
    shift = Scripted()
    shift.wrote(7, key="k1")
    assert shift.saw(7, key="k3").kind is AnomalyKind.PHANTOM_READ


def test_a_value_that_is_written_only_later_is_a_phantom():
    shift = Scripted()
    assert shift.saw(7).kind is AnomalyKind.PHANTOM_READ
    shift.wrote(7)
    assert shift.saw(7) is None


def test_reading_a_failed_write_is_a_phantom_read():
    shift = Scripted()
    shift.wrote(1)
    shift.fail(shift.write(2))
    assert shift.saw(1) is None
    assert shift.saw(2).kind is AnomalyKind.PHANTOM_READ


def test_a_write_that_fails_after_it_was_read_charges_its_first_read_once():
    shift = Scripted()
    write = shift.write(2)
    assert shift.saw(2, node="n2") is None
    assert shift.saw(2, node="n3") is None
    anomaly = shift.fail(write, node="n1")
    assert (anomaly.kind, anomaly.operations, anomaly.nodes) == (AnomalyKind.PHANTOM_READ, (1, 0), ("n2", "n1"))
    assert anomaly.at == write.ended
    assert shift.saw(0) is None  # the other read was set aside with it


def test_an_unread_indeterminate_write_forbids_nothing():
    shift = Scripted()
    shift.wrote(1)
    shift.info(shift.write(2))
    assert shift.saw(1) is None


def test_an_indeterminate_write_may_take_effect_at_any_later_time():
    shift = Scripted()
    shift.info(shift.write(2))
    shift.wrote(3)
    assert shift.saw(3) is None
    assert shift.saw(2) is None


def test_an_indeterminate_write_takes_effect_once():
    shift = Scripted()
    shift.info(shift.write(2))
    shift.saw(2)
    newer = shift.wrote(3)
    assert shift.saw(2).operations[1] == newer.id


def test_failed_and_indeterminate_reads_are_ignored():
    shift = Scripted()
    shift.wrote(1)
    assert shift.fail(shift.read()) is None
    assert shift.info(shift.read()) is None


def test_a_write_acknowledged_after_its_deadline_still_counts():
    shift = Scripted()
    write = shift.write(1)
    write.deadline_us = 1
    shift.ok(write)
    assert not write.in_time
    assert shift.saw(0).kind is AnomalyKind.STALE_READ


def test_keys_are_checked_independently():
    shift = Scripted()
    shift.wrote(1, key="k1")
    assert shift.saw(0, key="k2") is None


def test_a_stale_read_is_found_without_node_names():
    shift = Scripted()
    shift.wrote(1, node=None)
    anomaly = shift.saw(0, node=None)
    assert (anomaly.kind, anomaly.nodes) == (AnomalyKind.STALE_READ, ())


def test_online_and_offline_checks_charge_the_same_operations():
    shift = Scripted()
    shift.wrote(1)
    shift.history.note("nemesis", shift.now, "cut n3 | n1 n2")
    shift.write(2)
    shift.saw(2)
    shift.saw(1)
    shift.saw(9)
    result = check_register(RecordedHistory(shift.history.operations), CheckBudget())
    assert result.verdict is Verdict.INVALID
    assert list(result.anomalies) == shift.charges
    assert len(shift.charges) == 2


def test_a_history_without_anomalies_is_valid():
    shift = Scripted()
    shift.wrote(1)
    shift.saw(1)
    assert check_register(RecordedHistory(shift.history.operations), CheckBudget()).verdict is Verdict.VALID


def test_a_value_written_twice_is_undecided_online_and_searched_offline():
    shift = Scripted()
    shift.wrote(1)
    with pytest.raises(Undecided, match=quote("checkers.register-twice", value=1, key="k3").pattern):
        shift.write(1)
    result = check_register(RecordedHistory(shift.history.operations), CheckBudget())
    assert (result.verdict, result.anomalies, result.decided) == (Verdict.VALID, (), ("k3",))


def test_two_checkers_share_no_state():
    one, other = Scripted(), Scripted()
    one.wrote(1)
    assert other.saw(1).kind is AnomalyKind.PHANTOM_READ
    assert isinstance(one.referee, RegisterChecker)
