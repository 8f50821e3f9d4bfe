"""The debts that a night leaves, and their repayment."""

import pytest

from capgame.week import Desk, Week
from tests.week.nights import night, only, played


@pytest.mark.slow
def test_unpaid_debts_come_due_and_paid_ones_do_not(monkeypatch):
    only(monkeypatch, "cable", "near-door", calls=("n1", "n2", "n3", "n4"))
    week = Week("A")
    left = played(week)
    assert (len(left.debts) > 1, left.called_debt) == (True, None)
    by_day, by_night = week.copy(), week.copy()
    (named,) = filter(week.is_due, week.debts)
    due, paid = played(week), played(by_day, pick="pay")
    assert (due.called_debt.fix == named.fix, paid.called_debt, paid.debts) == (True, None, ())
    assert due.cost.uptime > paid.cost.uptime + 10
    assert night(by_night, *(debt.fix for debt in left.debts)).debts == ()


@pytest.mark.slow
def test_borrowing_gives_attention_now_and_two_clock_debts(monkeypatch):
    only(monkeypatch, "door")
    week = Week("A")
    week.begin_night()
    week.advance(week.tonight.first_page_us)
    assert [week.submit("borrow").accepted for _ in range(2)] == [True, False]
    assert Desk(week).attention == 5
    assert [debt.kind for debt in week.end_night().debts] == ["clock", "clock"]
    assert week.copy().debts == week.debts
