"""A seed from a name."""

from __future__ import annotations

import pytest

from capgame.values.seed import seed_from_name
from tests.support.quotes import refusal


@pytest.mark.parametrize(
    "typed", ["josé díaz", " José  Díaz\n", "JOSÉ\u00a0DÍAZ", "Jose\u0301 Di\u0301az", "\u200bJosé Díaz\ufeff"]
)
def test_one_name_is_one_seed_however_it_is_typed(typed: str) -> None:
    """Case, whitespace, Unicode normalization and invisible characters don't matter."""
    assert seed_from_name(typed) == seed_from_name("José Díaz")


def test_different_names_give_different_seeds() -> None:
    """Accents and inner spaces are significant."""
    assert len({seed_from_name(name) for name in ("José", "Jose", "Jo sé", "Josefa", "何", "1")}) == 6


def test_seed_of_a_name_is_stable_across_releases() -> None:
    """Shared runs must replay in every release."""
    assert seed_from_name("Ada") == "BTNYY"


@pytest.mark.parametrize("name", ["", "  ", "\u200b"])
def test_blank_name_is_rejected(name: str) -> None:
    with refusal("values.a-name"):
        seed_from_name(name)
