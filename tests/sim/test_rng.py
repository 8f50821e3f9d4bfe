"""Random streams: one per purpose, and the same on every machine."""

from __future__ import annotations

import math
from decimal import Context, Decimal

import pytest

from capgame.sim.rng import _BUCKETS, _QUANTILES, RandomStreams, chance, exponential_us, random_below


def test_quantile_table_matches_correctly_rounded_logarithms() -> None:
    exact = [-Context(prec=30).ln(Decimal(_BUCKETS - k) / _BUCKETS) * 1_000_000 for k in range(_BUCKETS)]
    assert [int(value.to_integral_value()) for value in exact] == _QUANTILES
    assert min(abs(value % 1 - Decimal("0.5")) for value in exact) > Decimal("1e-7")  # no library is so wrong


def test_random_streams_are_independent() -> None:
    first, second = RandomStreams("KIWI").draw("net/a-b"), RandomStreams("KIWI").draw("net/b-a")
    alone = [second() for _ in range(5)]
    first_again, second_again = RandomStreams("KIWI").draw("net/a-b"), RandomStreams("KIWI").draw("net/b-a")
    mixed = [(first_again(), second_again())[1] for _ in range(5)]
    assert alone == mixed
    assert first() != alone[0]


def test_exponential_gaps_have_the_expected_mean_and_tail() -> None:
    draw = RandomStreams("KIWI").draw("gaps")
    gaps = [exponential_us(draw, 50_000) for _ in range(50_000)]
    assert sum(gaps) / len(gaps) == pytest.approx(50_000, rel=0.02)
    assert max(gaps) > 400_000  # eight means: one in three thousand


def test_chance_and_random_below_respect_their_parameters() -> None:
    draw = RandomStreams("KIWI").draw("chances")
    assert sum(chance(draw, 250_000) for _ in range(20_000)) == pytest.approx(5_000, rel=0.05)
    assert {random_below(draw, 3) for _ in range(100)} == {0, 1, 2}
    assert not any(chance(draw, 0) for _ in range(100))


@pytest.mark.parametrize("quantile", [0.0, 0.0003, 0.25, 0.50049, 0.9])
def test_an_exponential_gap_is_the_inverse_of_the_distribution_at_its_draw(quantile: float) -> None:
    assert exponential_us(lambda: quantile, 1_000_000) == pytest.approx(-math.log(1 - quantile) * 1e6, abs=20)


def test_a_draw_in_the_last_bucket_adds_a_second_gap_to_the_start_of_the_tail() -> None:
    draw = iter([1023 / 1024, 0.5]).__next__
    assert exponential_us(draw, 1_000_000) == pytest.approx((math.log(1024) + math.log(2)) * 1e6, abs=1)


def test_a_chance_excludes_the_draw_that_equals_it() -> None:
    assert [chance(lambda: 0.5, ppm) for ppm in (499_999, 500_000, 500_001)] == [False, False, True]
