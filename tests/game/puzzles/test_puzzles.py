"""Shipped puzzles: par breaks the claim, the obvious ideas don't, and the remedy works."""

from __future__ import annotations

from dataclasses import replace

import pytest

from capgame.game.puzzles.claims import ClaimViolation
from capgame.game.puzzles.puzzle import FaultScript, Puzzle, build_puzzle
from capgame.game.puzzles.runner import run_attack
from capgame.game.puzzles.search import AttackSearch
from capgame.levels.catalogue import find_level, load_all_levels, load_all_puzzles
from capgame.levels.sections.puzzle import PuzzleSpec

PUZZLES = [level.id for level in load_all_puzzles()]


def chair_of(name: str) -> tuple[Puzzle, PuzzleSpec]:
    level = find_level(name)
    assert level.puzzle_spec is not None
    return build_puzzle(level), level.puzzle_spec


def broken(puzzle: Puzzle, script: FaultScript) -> ClaimViolation | None:
    return run_attack(puzzle, script).violation


@pytest.mark.slow
def test_puzzles_are_no_part_of_the_campaign() -> None:
    assert len(PUZZLES) == 16
    assert not set(PUZZLES) & {level.id for level in load_all_levels()}
    assert [level.number for level in load_all_puzzles()] == list(range(1, 17))


@pytest.mark.parametrize("name", PUZZLES)
@pytest.mark.slow
def test_par_script_breaks_the_claim_and_obvious_scripts_do_not(name: str) -> None:
    """A puzzle whose claim holds has no par."""
    puzzle, chair = chair_of(name)
    assert bool(chair.par) != bool(chair.holds)
    assert bool(broken(puzzle, chair.script)) == bool(chair.par)
    assert chair.obvious
    assert [idea for idea, script in chair.obvious if broken(puzzle, script)] == []


def set_right(puzzle: Puzzle, chair: PuzzleSpec) -> tuple[Puzzle, FaultScript]:
    """Apply the remedy offer. Without one, give retries an identity and remove lying disks."""
    level = puzzle.level
    if chair.remedy:
        offers = tuple(offer for offer in level.offers if offer.name == chair.remedy)
        return replace(puzzle, level=replace(level, offers=offers)), chair.script
    honest = tuple(fault for fault in chair.script if fault.word != "lose-sync")
    return replace(puzzle, level=replace(level, workload=replace(level.workload, identity=True))), honest


@pytest.mark.sampled
@pytest.mark.parametrize("name", [name for name in PUZZLES if chair_of(name)[1].par])
def test_remedy_survives_the_par_script(name: str) -> None:
    puzzle, chair = chair_of(name)
    assert chair.afterwards
    right, script = set_right(puzzle, chair)
    assert (right, script) != (puzzle, chair.script)
    assert broken(right, script) is None


LONG = ("ask-first", "one-weak-link", "the-kind-stranger", "the-slow-watch", "the-word-of-a-disk", "two-hands",
        "everybodys-share", "confirmed", "a-second-of-patience")  # fmt: skip


@pytest.mark.slow
@pytest.mark.parametrize("name", [pytest.param(name, marks=[pytest.mark.soak] * (name in LONG)) for name in PUZZLES])
def test_no_script_cheaper_than_par_breaks_the_puzzle(name: str) -> None:
    """If the claim holds, all scripts up to the stated price are tried."""
    puzzle, chair = chair_of(name)
    found = AttackSearch(puzzle, chair.holds or chair.par - 1).run()
    assert (found.violation, found.safe_up_to) == (None, chair.holds or chair.par - 1)
