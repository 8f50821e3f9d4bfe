"""Chooses among the collected tests: the quick run's sample of a test's cases, and the short soaks."""

from __future__ import annotations

import os
from collections import defaultdict
from collections.abc import Iterable, Sequence
from random import Random

import pytest

SAMPLE_ONE_IN = 5  # a prime, so that the sample of a cross product varies on each of its shorter axes
SOAK_DRAW = os.environ.get("SOAK_DRAW", "")
SOAK_DRAW_S = float(os.environ.get("SOAK_DRAW_S", "100"))  # a worker starts no further soak after this long


def mark_unsampled_cases_slow(items: Iterable[pytest.Item]) -> None:
    """Leave one in `SAMPLE_ONE_IN` quick cases of each `sampled` test in the quick run, starting with the first."""
    sampled = [item for item in items if item.get_closest_marker("sampled")]
    quick = [item for item in sampled if not (item.get_closest_marker("slow") or item.get_closest_marker("soak"))]
    for cases in _cases_by_test(quick).values():
        for index, case in enumerate(cases):
            if index % SAMPLE_ONE_IN:
                case.add_marker("slow")


def soaks_left_out(items: Sequence[pytest.Item]) -> list[pytest.Item]:
    """Return the soak cases that a short run omits: all but the first of each test."""
    soaks = [item for item in items if item.get_closest_marker("soak")]
    kept = {cases[0] for cases in _cases_by_test(soaks).values()}
    return [item for item in soaks if item not in kept]


class SoakDraw:
    """A plugin that runs the tests in an order that `seed` decides, and skips the rest when the time is used up.

    Some soaks take a hundred times as long as others, so a fixed number of them has no predictable cost.
    """

    def __init__(self, seed: str, budget_s: float = SOAK_DRAW_S) -> None:
        self._seed = seed
        self._left_s = budget_s

    @pytest.hookimpl(trylast=True)
    def pytest_collection_modifyitems(self, items: list[pytest.Item]) -> None:
        Random(self._seed).shuffle(items)

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_setup(self) -> None:
        if self._left_s <= 0:
            pytest.skip("the draw's time is used up")

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        self._left_s -= report.duration


def _cases_by_test(items: Iterable[pytest.Item]) -> dict[str, list[pytest.Item]]:
    by_test = defaultdict(list)
    for item in items:
        by_test[item.nodeid.partition("[")[0]].append(item)
    return by_test
