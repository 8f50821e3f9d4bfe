"""Seeds: what sounds alike is alike, and nothing else is."""

from __future__ import annotations

from itertools import pairwise

import pytest
from hypothesis import given
from hypothesis import strategies as st

from capgame.errors import BadInput
from capgame.values import units


def test_letters_that_are_misheard_are_one() -> None:
    assert units.canonical("KIWI") == units.canonical("kiwi") == units.canonical("KlW1") == "K1W1"
    assert units.canonical("MOSS7") == "M0SS7"


@pytest.mark.parametrize("text", ["", "   ", "TOOLONG", "UUU", "a-b", "é", "kıwi", "ſ", "K\x1b"])
def test_what_is_no_seed_is_refused(text: str) -> None:
    with pytest.raises(BadInput, match="seed"):
        units.canonical(text)


def test_leading_zeros_are_part_of_the_name() -> None:
    assert units.canonical("07") != units.canonical("7")


@given(st.text(units.ALPHABET, min_size=1, max_size=units.LENGTH_MAX))
def test_a_canonical_seed_is_its_own_canonical_form(text: str) -> None:
    assert units.canonical(text) == text == units.canonical(text.lower())


@given(st.integers(0, units.SEEDS - 1), st.integers(0, units.SEEDS - 1))
def test_two_numbers_spell_two_seeds(one: int, other: int) -> None:
    assert units.canonical(units.spell(one)) == units.spell(one)
    assert (units.spell(one) == units.spell(other)) == (one == other)


def test_nights_are_told_apart_and_none_comes_twice() -> None:
    """Two syllables and a digit; from any number on, all of them go by before the first comes again."""
    nights = [units.sayable(number) for number in range(70_000, 70_000 + units.SAYABLE)]
    assert len({units.canonical(night) for night in nights}) == units.SAYABLE
    assert units.sayable(70_000 + units.SAYABLE) == nights[0]
    assert all(len(night) == units.LENGTH_MAX and night[:4].isalpha() and night[4].isdigit() for night in nights)
    assert all(one[:2] != other[:2] for one, other in pairwise(nights))
