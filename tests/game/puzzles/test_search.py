"""The search for the cheapest script that breaks a claim."""

from __future__ import annotations

from functools import cache
from itertools import pairwise

import pytest

from capgame.game.puzzles.search import AttackSearch, AttackSearchResult, candidate_faults, enumerate_scripts
from capgame.runtime.pools.processes import ProcessPool
from tests.game.puzzles.clusters import LEASE, puzzle

SMALL = LEASE.replace("    pause: {price: 1, is: {pause: X, for: 6s}}\n", "").replace("clock: X", "clock: n1")


@cache
def cheapest() -> AttackSearchResult:
    return AttackSearch(puzzle(SMALL), 6).run()


def test_every_script_of_a_price_is_enumerated_once() -> None:
    """Each fault starts together with the previous one, or 1 s or 4 s later."""
    offered = candidate_faults(puzzle(LEASE))
    assert [one.price for one in offered] == [1, 1, 1, 2, 2, 2, 3, 3, 3]
    assert list(enumerate_scripts(offered, 0, 14_000_000)) == [()]
    found = list(enumerate_scripts(offered, 2, 14_000_000))
    assert len(found) == len(set(found)) == 3 + 3 + 2 * 6  # a cut; two pauses at once; one after the other
    for row in found:
        assert all(later - at in (0, 1_000_000, 4_000_000) for (_, at), (_, later) in pairwise(row))
    assert all(at < 5_000_000 for row in enumerate_scripts(offered, 3, 5_000_000) for _, at in row)


@pytest.mark.slow
def test_search_finds_the_cheapest_breaking_script() -> None:
    """Breaking the lease needs a slow clock and a cut."""
    found = cheapest()
    assert (found.price, found.safe_up_to) == (5, 4)
    assert sorted(fault.word for fault in found.script) == ["clock", "cut"]
    assert found.violation is not None


def test_search_tries_the_par_script_first() -> None:
    known = "  par: 5\n  script: [{at: 3s, clock: n1, drift: -80%}, {at: 4s, cut: n1 | *}]\n"
    found = AttackSearch(puzzle(SMALL + known), 5, runs_max=1).run()
    assert (found.price, found.tried) == (5, 1)
    assert found.violation is not None


@pytest.mark.parametrize(("runs", "safe_up_to"), [(1, -1), (2, 1)])
def test_search_that_runs_out_after_the_par_script_is_undecided(runs: int, safe_up_to: int) -> None:
    """The second run is the one without faults."""
    known = "  par: 5\n  script: [{at: 3s, clock: n1, drift: -80%}, {at: 4s, cut: n1 | *}]\n"
    holds = puzzle(SMALL.replace("reads: lease", "reads: log") + known)
    result = AttackSearch(holds, 5, runs_max=runs).run()
    assert (result.violation, result.tried) == (None, runs)
    assert result.safe_up_to == safe_up_to


@pytest.mark.slow
def test_search_certifies_a_safe_claim_up_to_a_price() -> None:
    found = AttackSearch(puzzle(SMALL.replace("reads: lease", "reads: log")), 4).run()
    assert (found.violation, found.safe_up_to) == (None, 4)


@pytest.mark.slow
def test_search_result_does_not_depend_on_the_number_of_processes() -> None:
    with ProcessPool(2) as pool:
        assert AttackSearch(puzzle(SMALL), 6, pool).run() == cheapest()


@pytest.mark.slow
def test_interrupted_search_resumes_from_its_position() -> None:
    """A price that wasn't finished isn't certified: here pairs of cuts, which cost 4."""
    holds = puzzle(SMALL.replace("reads: lease", "reads: log"))
    broken_off = AttackSearch(holds, 4, runs_max=12).run()
    assert (broken_off.violation, broken_off.tried, broken_off.safe_up_to) == (None, 12, 3)
    whole = AttackSearch(holds, 3).run()
    rest = AttackSearch(holds, 3, start_position=whole.position - 3).run()
    assert (rest.tried, rest.safe_up_to, rest.position) == (3, 3, whole.position)


@pytest.mark.soak
def test_lease_puzzle_is_certified_with_the_full_fault_menu() -> None:
    """This takes over 500 scripts."""
    found: AttackSearchResult = AttackSearch(puzzle(LEASE), 5).run()
    assert (found.price, found.safe_up_to) == (5, 4)
