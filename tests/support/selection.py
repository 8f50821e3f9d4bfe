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


def short_run(items: Sequence[pytest.Item], draw: str = "") -> list[pytest.Item]:
    """Return the items with only the first case of each soak test. A `draw` seeds another order for them."""
    soaks = [item for item in items if item.get_closest_marker("soak")]
    left_out = {case for cases in _cases_by_test(soaks).values() for case in cases[1:]}
    kept = [item for item in items if item not in left_out]
    if draw:
        Random(draw).shuffle(kept)
    return kept


class TimeBudget:
    """A plugin that skips the remaining tests once the earlier ones have used up the time.

    Some soaks take a hundred times as long as others, so a fixed number of them has no predictable cost.
    """

    def __init__(self, budget_s: float) -> None:
        self._left_s = budget_s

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
