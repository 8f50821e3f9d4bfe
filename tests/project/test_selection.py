"""Which tests the quick run and the short soaks select. No case may fall between the quick and the slow run."""

from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from types import SimpleNamespace

import pytest

from capgame.runtime.cache import user_folder
from tests.support.selection import SoakDraw, mark_unsampled_cases_slow, soaks_left_out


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


def kept_soaks(items):
    left_out = soaks_left_out(items)
    return [item.nodeid for item in items if item not in left_out]


def test_a_sampled_test_keeps_every_fifth_quick_case_and_the_others_become_slow():
    items = [Case("a[long]", {"sampled", "soak"}), *cases("a", 7, "sampled"), *cases("b", 2, "sampled"), *cases("c", 2)]
    mark_unsampled_cases_slow(items)
    quick = [item.nodeid for item in items if not item.markers & {"slow", "soak"}]
    assert quick == ["a[0]", "a[5]", "b[0]", "c[0]", "c[1]"]
    assert "slow" not in items[0].markers


def test_short_soaks_keep_the_first_case_of_each_test_and_all_other_tests():
    items = [*cases("a", 3, "soak"), *cases("b", 2), Case("c", {"soak"})]
    assert kept_soaks(items) == ["a[0]", "b[0]", "b[1]", "c"]


def drawn(seed, costs_s, budget_s):
    """Return the names of the tests that a draw runs, if each takes the given time."""
    draw = SoakDraw(seed, budget_s)
    names = list(costs_s)
    draw.pytest_collection_modifyitems(names)
    run = []
    for name in names:
        with suppress(pytest.skip.Exception):
            draw.pytest_runtest_setup()
            draw.pytest_runtest_logreport(SimpleNamespace(duration=costs_s[name]))
            run.append(name)
    return run


def test_a_draw_starts_no_soak_once_its_time_is_used_up():
    assert len(drawn("commit", dict.fromkeys("abcdefgh", 10), budget_s=30)) == 3
    assert len(drawn("commit", dict.fromkeys("abcdefgh", 10), budget_s=31)) == 4
    assert len(drawn("commit", dict.fromkeys("abcdefgh", 1), budget_s=30)) == 8


def test_a_draw_is_repeatable_and_different_draws_reach_every_soak():
    costs_s = dict.fromkeys("abcdefgh", 10) | {"dearer than the budget": 500}
    draws = [drawn(f"commit {number}", costs_s, budget_s=20) for number in range(40)]
    assert draws[0] == drawn("commit 0", costs_s, budget_s=20)
    assert {name for draw in draws for name in draw} == set(costs_s)


def test_the_game_caches_nothing_in_the_users_folder():
    assert user_folder("levels").is_relative_to(Path(__file__).parents[2] / ".pytest_cache")
