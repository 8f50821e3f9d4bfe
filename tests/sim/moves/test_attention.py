"""Attention pays for moves, and refills over time."""

from __future__ import annotations

from hypothesis import given
from hypothesis import strategies as st

from capgame.sim.moves import Attention

SECOND = 1_000_000
REFILL = 20 * SECOND


def test_attention_refills_one_point_per_interval() -> None:
    purse = Attention.full(3, REFILL).spend(2, 5 * SECOND)
    assert purse.at(24 * SECOND).have == 1
    assert purse.refill_in(24 * SECOND) == SECOND
    assert purse.at(25 * SECOND).have == 2
    assert purse.at(45 * SECOND).have == 3
    assert purse.refill_in(45 * SECOND) is None


def test_full_attention_does_not_accumulate_refill_time() -> None:
    purse = Attention.full(3, REFILL).spend(1, 100 * SECOND)
    assert purse.at(119 * SECOND).have == 2
    assert purse.at(120 * SECOND).have == 3


def test_a_second_payment_does_not_restart_the_refill() -> None:
    purse = Attention.full(3, REFILL).spend(1, 0).spend(1, 10 * SECOND)
    assert purse.at(20 * SECOND).have == 2


def test_refund_never_exceeds_the_attention_budget() -> None:
    purse = Attention.full(3, REFILL).spend(2, 0)
    assert purse.refunded(2, 2 * SECOND).have == 3
    assert purse.refunded(2, 25 * SECOND).have == 3


def test_affords_at_gives_the_time_when_a_move_becomes_affordable() -> None:
    purse = Attention.full(3, REFILL).spend(3, 0)
    assert not purse.affords(2, 39 * SECOND)
    assert purse.affords_at(2, 5 * SECOND) == 40 * SECOND
    assert purse.affords(2, 40 * SECOND)
    assert purse.affords_at(4, 5 * SECOND) is None


def test_attention_without_a_refill_stays_spent() -> None:
    purse = Attention.full(2, 0).spend(1, 0)
    assert purse.at(1_000 * SECOND).have == 1
    assert purse.refill_in(0) is None
    assert purse.affords_at(2, 0) is None


STEPS = st.lists(st.tuples(st.integers(0, 50 * SECOND), st.integers(0, 3), st.booleans()), max_size=20)


@given(st.integers(0, 6), st.integers(1, 30 * SECOND), STEPS)
def test_attention_stays_between_zero_and_the_budget(
    budget: int, refill: int, steps: list[tuple[int, int, bool]]
) -> None:
    purse, now = Attention.full(budget, refill), 0
    for wait, cost, back in steps:
        now += wait
        if back:
            purse = purse.refunded(cost, now)
        elif purse.affords(cost, now):
            purse = purse.spend(cost, now)
        assert 0 <= purse.at(now).have <= budget


@given(st.integers(1, 6), st.integers(1, REFILL), st.integers(0, 9 * REFILL), st.integers(0, 9 * REFILL))
def test_refill_does_not_depend_on_intermediate_reads(budget: int, refill: int, first: int, second: int) -> None:
    purse = Attention.full(budget, refill).spend(budget, 0)
    early, late = sorted((first, second))
    assert purse.at(early).at(late) == purse.at(late)
