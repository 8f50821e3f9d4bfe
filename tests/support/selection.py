"""Chooses among the collected tests: the quick run's sample of a test's cases, and the short soaks."""

from __future__ import annotations

import os
from collections import defaultdict
from collections.abc import Iterable, Sequence
from random import Random

import pytest

SAMPLE_ONE_IN = 5  # a prime, so that the sample of a cross product varies on each of its shorter axes
SOAK_DRAW = os.environ.get("SOAK_DRAW", "")
SOAK_DRAW_ONE_IN = 12  # that takes a few minutes


def mark_unsampled_cases_slow(items: Iterable[pytest.Item]) -> None:
    """Leave one in `SAMPLE_ONE_IN` quick cases of each `sampled` test in the quick run, starting with the first."""
    sampled = [item for item in items if item.get_closest_marker("sampled")]
    quick = [item for item in sampled if not (item.get_closest_marker("slow") or item.get_closest_marker("soak"))]
    for cases in _cases_by_test(quick).values():
        for index, case in enumerate(cases):
            if index % SAMPLE_ONE_IN:
                case.add_marker("slow")


def soaks_left_out(items: Sequence[pytest.Item], draw: str = "") -> list[pytest.Item]:
    """Return the soak cases that a short run omits: all but the first of each test.

    With a `draw`, which seeds the choice, only one in `SOAK_DRAW_ONE_IN` tests keeps even that.
    """
    soaks = [item for item in items if item.get_closest_marker("soak")]
    by_test = _cases_by_test(soaks)
    tests = sorted(by_test)
    if draw and tests:
        tests = Random(draw).sample(tests, max(1, len(tests) // SOAK_DRAW_ONE_IN))
    kept = {by_test[test][0] for test in tests}
    return [item for item in soaks if item not in kept]


def _cases_by_test(items: Iterable[pytest.Item]) -> dict[str, list[pytest.Item]]:
    by_test = defaultdict(list)
    for item in items:
        by_test[item.nodeid.partition("[")[0]].append(item)
    return by_test
