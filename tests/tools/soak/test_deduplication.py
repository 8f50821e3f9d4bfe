"""Which violations the fuzzer keeps, and which crashes count as the same."""

from __future__ import annotations

from capgame.errors import SimulationError
from capgame.game.puzzles.claims import ClaimViolation, violation_from_crash
from capgame.tools.soak.generation.case import generate_case
from capgame.tools.soak.runner import SoakPlan, SoakTotals
from capgame.tools.soak.shrink import Shrinker
from capgame.tools.soak.trial import CaseOutcome

CASE, OTHER = (generate_case("crdt", seed) for seed in ("TESTS", "OTHER"))


def test_the_first_violation_of_a_kind_is_kept_and_the_others_are_counted() -> None:
    tally = SoakTotals(SoakPlan(("crdt",), "TESTS"))
    for kind in ("lost-add", "lost-add", "double-add"):
        tally.add("crdt", CASE, CaseOutcome("eventual", False, ClaimViolation(kind, "", 0), 1))
    assert [found.violation.kind for found in tally.failures] == ["lost-add", "double-add"]
    assert sorted(tally.violations.values()) == [1, 2]


def test_shrinker_accepts_only_a_crash_with_the_same_error() -> None:
    """It may come from another node. A different error is a different bug."""

    def crash(why: str, node: str) -> ClaimViolation:
        error = SimulationError(f"{node}: KeyError: {why} — event 3, 1000000 us, seed 7")
        error.__cause__ = KeyError(why)
        return violation_from_crash(error, 0)

    for why, same in (("k0", True), ("k1", False)):
        shrinker = Shrinker(CASE, crash("k0", "n1"), judge=lambda _, why=why: crash(why, "n2"))
        assert shrinker.attempt(OTHER) is same
