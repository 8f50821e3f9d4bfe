"""Seeds: case and look-alike characters are normalized, and nothing else is."""

from __future__ import annotations

from itertools import pairwise

import pytest
from hypothesis import given
from hypothesis import strategies as st

from capgame.errors import BadInput
from capgame.values import seed


def test_case_and_look_alike_characters_give_the_same_seed() -> None:
    assert seed.canonical_seed("KIWI") == seed.canonical_seed("kiwi") == seed.canonical_seed("KlW1") == "K1W1"
    assert seed.canonical_seed("MOSS7") == "M0SS7"


@pytest.mark.parametrize("text", ["", "   ", "TOOLONG", "UUU", "a-b", "é", "kıwi", "ſ", "K\x1b"])
def test_invalid_seed_is_rejected(text: str) -> None:
    with pytest.raises(BadInput, match="seed"):
        seed.canonical_seed(text)


def test_leading_zeros_are_significant_in_a_seed() -> None:
    assert seed.canonical_seed("07") != seed.canonical_seed("7")


@given(st.text(seed.SEED_ALPHABET, min_size=1, max_size=seed.MAX_SEED_LENGTH))
def test_a_canonical_seed_is_its_own_canonical_form(text: str) -> None:
    assert seed.canonical_seed(text) == text == seed.canonical_seed(text.lower())


@given(st.integers(0, seed.SEED_COUNT - 1), st.integers(0, seed.SEED_COUNT - 1))
def test_distinct_numbers_give_distinct_seeds(one: int, other: int) -> None:
    assert seed.canonical_seed(seed.seed_from_number(one)) == seed.seed_from_number(one)
    assert (seed.seed_from_number(one) == seed.seed_from_number(other)) == (one == other)


def test_pronounceable_seeds_do_not_repeat_within_a_cycle() -> None:
    """Each has two syllables and a digit, and consecutive ones start differently."""
    nights = [seed.pronounceable_seed(number) for number in range(70_000, 70_000 + seed.PRONOUNCEABLE_SEED_COUNT)]
    assert len({seed.canonical_seed(night) for night in nights}) == seed.PRONOUNCEABLE_SEED_COUNT
    assert seed.pronounceable_seed(70_000 + seed.PRONOUNCEABLE_SEED_COUNT) == nights[0]
    assert all(len(night) == seed.MAX_SEED_LENGTH and night[:4].isalpha() and night[4].isdigit() for night in nights)
    assert all(one[:2] != other[:2] for one, other in pairwise(nights))
