"""Which tests the quick run and the short soaks select. No case may fall between the quick and the slow run."""

from dataclasses import dataclass, field

from tests.support.selection import mark_unsampled_cases_slow, soaks_left_out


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
    left_out = soaks_left_out(items, draw)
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


def test_a_draw_is_repeatable_and_different_draws_reach_every_soak():
    items = [case for number in range(24) for case in cases(f"test{number}", 2, "soak")]
    draws = [kept_soaks(items, f"commit {number}") for number in range(90)]
    assert draws[0] == kept_soaks(items, "commit 0")
    assert {len(draw) for draw in draws} == {2}
    assert {name for draw in draws for name in draw} == {f"test{number}[0]" for number in range(24)}
