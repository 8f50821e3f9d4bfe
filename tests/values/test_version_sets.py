"""Version sets converge, in whatever order and however often replicas receive writes."""

from __future__ import annotations

from random import Random

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from capgame.values.siblings import (
    EMPTY_VERSION_SET,
    VersionSet,
    collapse_versions,
    last_written,
    merge_versions,
    write_version,
)

BY_CLOCK = pytest.mark.parametrize("by_clock", [True, False], ids=("clock", "context"))
STEPS = st.lists(st.tuples(st.integers(0, 2), st.integers(0, 2), st.integers(1, 9)), max_size=12)


def write(cell: VersionSet, actor: str, at: int, value: int, by_clock: bool = False) -> VersionSet:
    """Apply a write that supersedes every version in the cell."""
    return write_version(cell, cell.context, actor, at, value, by_clock)


def values(cell: VersionSet) -> list[int]:
    return [version.value for version in cell.versions]


def histories(steps: list[tuple[int, int, int]], by_clock: bool) -> list[VersionSet]:
    """Return every state of three replicas that write (if a step names one twice) or merge each other's state."""
    now, seen = [EMPTY_VERSION_SET] * 3, [EMPTY_VERSION_SET]
    for number, (one, other, at) in enumerate(steps, 1):
        if one == other:
            now[one] = write(now[one], f"n{one}", at, number, by_clock)
        else:
            now[one] = merge_versions(now[one], now[other], by_clock)
        seen.append(now[one])
    return seen


# ── laws


@BY_CLOCK
@settings(max_examples=100, deadline=None)
@given(steps=STEPS, dice=st.randoms(use_true_random=False))
@pytest.mark.slow
def test_merge_does_not_depend_on_order_or_repetition(
    by_clock: bool, steps: list[tuple[int, int, int]], dice: Random
) -> None:
    cells = histories(steps, by_clock)
    again = [*cells, *cells]
    dice.shuffle(again)
    results = []
    for order in (cells, again):
        whole = EMPTY_VERSION_SET
        for cell in order:
            whole = merge_versions(whole, cell, by_clock)
        results.append(whole)
    assert results[0] == results[1]


@settings(max_examples=100, deadline=None)
@given(steps=STEPS)
@pytest.mark.slow
def test_write_is_dropped_only_if_a_later_write_has_seen_it(steps: list[tuple[int, int, int]]) -> None:
    whole = EMPTY_VERSION_SET
    replaced: set[int] = set()
    now: list[VersionSet] = [EMPTY_VERSION_SET] * 3
    for number, (one, other, at) in enumerate(steps, 1):
        if one == other:
            replaced |= set(values(now[one]))
            now[one] = write(now[one], f"n{one}", at, number)
        else:
            now[one] = merge_versions(now[one], now[other], False)
    for cell in now:
        whole = merge_versions(whole, cell, False)
    written = {number for number, (one, other, _) in enumerate(steps, 1) if one == other}
    assert set(values(whole)) == written - replaced


# ── by example


def test_concurrent_writes_become_siblings() -> None:
    base = write(EMPTY_VERSION_SET, "n1", 1, 7)
    one, other = write(base, "n1", 2, 8), write(base, "n2", 3, 9)
    both = merge_versions(one, other, False)
    assert sorted(values(both)) == [8, 9]
    assert values(write(both, "n3", 1, 10)) == [10], "whoever has seen both replaces both, whatever the clock says"


def test_by_clock_the_higher_timestamp_beats_a_causally_later_write() -> None:
    ahead = write(EMPTY_VERSION_SET, "n2", 45, 7, True)
    after = write(ahead, "n1", 2, 8, True)
    assert values(merge_versions(ahead, after, True)) == [7]


def test_writes_of_one_actor_with_the_same_context_become_siblings() -> None:
    """The second needs a higher counter than the first, or it would be treated as already seen."""
    base = write(EMPTY_VERSION_SET, "n1", 1, 7)
    first = write(base, "n1", 2, 8)
    second = write_version(first, base.context, "n1", 3, 9, False)
    assert sorted(values(merge_versions(first, second, False))) == [8, 9]


def test_collapsed_version_beats_older_versions_but_not_later_writes() -> None:
    ahead = write(EMPTY_VERSION_SET, "n2", 45, 7, True)
    settled = collapse_versions(ahead, "n1", 3, last_written(ahead.versions).value)
    later = write(settled, "n3", 4, 8, True)
    for cell in (merge_versions(settled, ahead, True), merge_versions(ahead, settled, True)):
        assert (values(cell), cell.versions[0].at) == ([7], 3)
    assert values(merge_versions(merge_versions(ahead, settled, True), later, True)) == [8]
    assert values(merge_versions(later, ahead, True)) == [8], "even where it meets the buried one after that"


def test_collapsing_siblings_leaves_one_version() -> None:
    base = write(EMPTY_VERSION_SET, "n1", 1, 7)
    both = merge_versions(write(base, "n1", 5, 8), write(base, "n2", 3, 9), False)
    one = collapse_versions(both, "n3", 6, last_written(both.versions).value)
    assert values(merge_versions(one, both, False)) == [8]


def test_version_set_repr_shows_versions_and_context() -> None:
    assert repr(write(EMPTY_VERSION_SET, "n1.2", 5, 7)) == "7@5/n1.2.1<n1.2.1>"
