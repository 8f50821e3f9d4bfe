"""A player's attempt at a puzzle: placing, moving and paying for faults."""

from __future__ import annotations

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from capgame.game.config import build_topology
from capgame.game.puzzles.attempt import (
    PuzzleAttempt,
    fault_budget,
    restore_attempt,
    serialize_attempt,
    stars_for_attack,
)
from capgame.game.puzzles.puzzle import build_puzzle
from capgame.levels.catalogue import load_all_puzzles
from capgame.levels.sections.puzzle import script_price
from capgame.values.units import SECOND_US
from tests.game.puzzles.clusters import LEASE, puzzle

PUZZLE = puzzle(f"{LEASE}  par: 5\n")
PAUSE, CUT, SLOW = 0, 1, 2  # its words
EMPTY = PuzzleAttempt(PUZZLE)


def test_fault_can_be_aimed_moved_and_shortened() -> None:
    """It lasts at most as long as the puzzle allows."""
    cut = EMPTY.add_fault(CUT).aim_at("n1").start_at(5 * SECOND_US)
    assert [(fault.target, fault.at, fault.for_us) for fault in cut.script] == [("n1 | *", 5 * SECOND_US, None)]
    assert cut.end_at(7 * SECOND_US).script[0].for_us == 2 * SECOND_US
    assert cut.end_at(7 * SECOND_US).end_at(14 * SECOND_US) == cut
    assert EMPTY.add_fault(PAUSE).end_at(14 * SECOND_US).script[0].for_us == 6 * SECOND_US


def test_cycling_the_target_visits_every_machine() -> None:
    cut = EMPTY.add_fault(CUT)
    assert {cut.cycle_target(by).script[0].target for by in range(3)} == {"n1 | *", "n2 | *", "n3 | *"}
    assert cut.cycle_target(3) == cut


def test_fault_budget_is_slightly_above_par() -> None:
    """An unaffordable fault isn't added, and a removed one is refunded."""
    spent = EMPTY.add_fault(SLOW).add_fault(CUT).add_fault(CUT)
    assert (spent.price, spent.budget_left) == (7, 0)
    assert spent.add_fault(PAUSE) is spent
    assert spent.remove_selected().add_fault(PAUSE).price == 6


def test_attack_stars_depend_on_price_and_on_seeds_broken() -> None:
    chair = EMPTY.spec
    assert [stars_for_attack(chair, *found) for found in ((6, 5), (5, 2), (5, 3), (4, 3))] == [1, 2, 3, 3]


VERBS = st.one_of(
    st.tuples(st.just("add_fault"), st.integers(0, 3)),
    st.tuples(st.sampled_from(["start_at", "end_at"]), st.integers(-SECOND_US, 20 * SECOND_US)),
    st.tuples(st.sampled_from(["cycle_target", "select"]), st.integers(-3, 3)),
    st.tuples(st.just("aim_at"), st.sampled_from(["n1", "n3", "nobody"])),
    st.tuples(st.just("remove_selected")),
)


@pytest.mark.slow
@settings(max_examples=60)
@given(st.lists(VERBS, max_size=25))
@example([("add_fault", CUT), ("end_at", 5 * SECOND_US), ("start_at", 12 * SECOND_US)])  # it ends with the night
@example([("add_fault", CUT), ("end_at", 5 * SECOND_US), ("start_at", 13 * SECOND_US)])
def test_any_edits_give_a_legal_affordable_script_that_round_trips(verbs: list[tuple[str, int]]) -> None:
    attempt = EMPTY
    for verb, *given_ in verbs:
        attempt = getattr(attempt, verb)(*given_)
    assert (
        script_price(attempt.script, PUZZLE.menu, build_topology(PUZZLE.level))
        == attempt.price
        <= fault_budget(attempt.spec)
    )
    assert restore_attempt(PUZZLE, serialize_attempt(attempt)).placed == attempt.placed


def test_invalid_saved_faults_are_skipped() -> None:
    """The puzzle may have changed, or the save may have been edited."""
    strange = [None, [9, "n1 | *", 0, 1], [CUT, "n9", 10**400, -1], ["1", 2], [-1, "", 0, 0], [PAUSE]]
    assert [one.menu_index for one in restore_attempt(PUZZLE, strange).placed] == [CUT]
    assert restore_attempt(PUZZLE, {"a": 1}) == restore_attempt(PUZZLE, None) == EMPTY


def test_par_script_of_every_puzzle_can_be_built_with_player_actions() -> None:
    for level in load_all_puzzles():
        attempt = PuzzleAttempt(build_puzzle(level))
        for fault in level.puzzle_spec.script if level.puzzle_spec else ():
            tries = (
                attempt.add_fault(word).aim_at(fault.target).start_at(fault.at)
                for word in range(len(attempt.puzzle.menu))
            )
            attempt = next(one for one in tries if one.placed and one.placed[-1].fault == fault)
        assert attempt.spec.holds or (attempt.script, attempt.price) == (attempt.spec.script, attempt.spec.par)
