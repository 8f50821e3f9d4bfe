"""Which tests the quick run and the short soaks select. No case may fall between the quick and the slow run."""

from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from types import SimpleNamespace

import pytest

from capgame.runtime.cache import user_folder
from tests.support.selection import TimeBudget, mark_unsampled_cases_slow, short_run


@dataclass(eq=False)
class Case:
    nodeid: str
    markers: set = field(default_factory=set)

    def get_closest_marker(self, name):
        return name in self.markers

    def add_marker(self, name):
        self.markers.add(name)


def cases(test, count, *markers):
    return [Case(f"{test}[{index}]", set(markers)) for index in range(count)]


def kept_soaks(items, draw=""):
    return [item.nodeid for item in short_run(items, draw)]


def test_a_sampled_test_keeps_every_fifth_quick_case_and_the_others_become_slow():
    items = [Case("a[long]", {"sampled", "soak"}), *cases("a", 7, "sampled"), *cases("b", 2, "sampled"), *cases("c", 2)]
    mark_unsampled_cases_slow(items)
    quick = [item.nodeid for item in items if not item.markers & {"slow", "soak"}]
    assert quick == ["a[0]", "a[5]", "b[0]", "c[0]", "c[1]"]
    assert "slow" not in items[0].markers


def test_short_soaks_keep_the_first_case_of_each_test_and_all_other_tests():
    items = [*cases("a", 3, "soak"), *cases("b", 2), Case("c", {"soak"})]
    assert kept_soaks(items) == ["a[0]", "b[0]", "b[1]", "c"]


def test_a_draw_is_a_repeatable_order_of_the_first_cases_in_which_any_may_lead():
    items = [case for number in range(8) for case in cases(f"test{number}", number + 1, "soak")]
    first_cases = [f"test{number}[0]" for number in range(8)]
    draws = [kept_soaks(items, f"commit {number}") for number in range(90)]
    assert draws[0] == kept_soaks(items, "commit 0")
    assert all(sorted(draw) == first_cases for draw in draws)
    assert {draw[0] for draw in draws} == set(first_cases)


@pytest.mark.parametrize(("cost_s", "budget_s", "started"), [(10, 30, 3), (10, 31, 4), (1, 30, 8), (500, 30, 1)])
def test_no_soak_starts_once_the_time_is_used_up(cost_s, budget_s, started):
    budget = TimeBudget(budget_s)
    count = 0
    for _ in range(8):
        with suppress(pytest.skip.Exception):
            budget.pytest_runtest_setup()
            budget.pytest_runtest_logreport(SimpleNamespace(duration=cost_s))
            count += 1
    assert count == started


def test_the_game_caches_nothing_in_the_users_folder():
    assert user_folder("levels").is_relative_to(Path(__file__).parents[2] / ".pytest_cache")
