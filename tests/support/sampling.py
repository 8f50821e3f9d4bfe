"""Splits seeds and cases into a sample for the plain test run and the rest for `pytest -m soak`."""

from __future__ import annotations

import os
from collections.abc import Iterable
from functools import cache
from typing import Any

import pytest

from capgame.levels.catalogue import find_level
from capgame.levels.discovery import shipped_ids
from capgame.levels.level import Level

SHORT_SOAKS = os.environ.get("SHORT_SOAKS") == "1"


def soak_size(full: int, short: int) -> int:
    """Return `full`, or `short` with `SHORT_SOAKS=1`."""
    return short if SHORT_SOAKS else full


def seeds(plain: int, soak: int) -> list[Any]:
    """Two ranges for `parametrize`: [0, plain), and [plain, soak) for the soak.

    A short soak runs [0, 3 * plain), because tests that count how often each case occurs need more than `plain` seeds.
    """
    extra = range(soak_size(plain, 0), soak_size(soak, min(soak, 3 * plain)))
    return [
        pytest.param(range(plain), id=f"{plain} seeds"),
        pytest.param(extra, id=f"{extra.stop} seeds", marks=pytest.mark.soak),
    ]


def sample_cases(cases: Iterable[Any], plain: int) -> list[Any]:
    """Return cases for `parametrize`: about `plain` evenly spaced ones unmarked, and the others marked `soak`."""
    names = list(cases)
    stride = len(names) // plain
    return [
        name if index % stride == 0 else pytest.param(name, marks=pytest.mark.soak) for index, name in enumerate(names)
    ]


def soak_except(cases: Iterable[Any], *plain: Any) -> list[Any]:
    """Return cases for `parametrize`: those in `plain` unmarked, and the others marked `soak`."""
    names = list(cases)
    unknown = [name for name in plain if name not in names]
    assert not unknown, f"not among the cases: {unknown}"
    return [name if name in plain else pytest.param(name, marks=pytest.mark.soak) for name in names]


def level_names() -> list[str]:
    """Return the ids of all shipped levels without loading them."""
    return sorted(shipped_ids())


@cache
def few_levels() -> tuple[Level, ...]:
    """Return a few small levels, for properties that hold for any level and need a run of each offer."""
    return tuple(map(find_level, ("first-cut", "two-rooms", "odd-one-out")))


def samples(few, many, *, plain=None):
    """Return ranges of case numbers. With `plain`, CI gets only that many of the few, and the soak gets them all.

    A short soak repeats the few, since another sample of that size may have too few of the rare cases.
    """
    ranges = [
        pytest.param(range(few), marks=pytest.mark.soak if plain else pytest.mark.slow, id="few"),
        pytest.param(range(soak_size(1000, 0), soak_size(1000 + many, few)), marks=pytest.mark.soak, id="many"),
    ]
    if plain:
        ranges.append(pytest.param(range(plain), marks=pytest.mark.slow, id="plain"))
    return ranges
