"""Which violations a hunt keeps, and which runs count as the same one."""

from __future__ import annotations

from capgame.chair.puzzle import CRASH, Violation
from capgame.soak.dice import draw_case
from capgame.soak.hunt import Plan, Tally
from capgame.soak.shrink import Shrinker
from capgame.soak.trial import CaseOutcome

CASE, OTHER = (draw_case("crdt", seed) for seed in ("TESTS", "OTHER"))


def test_the_first_violation_of_a_kind_is_kept_and_the_others_are_counted() -> None:
    tally = Tally(Plan(("crdt",), "TESTS"))
    for kind in ("lost-add", "lost-add", "double-add"):
        tally.add("crdt", CASE, CaseOutcome("eventual", False, Violation(kind, "", 0), 1))
    assert [found.violation.kind for found in tally.found] == ["lost-add", "double-add"]
    assert sorted(tally.violations.values()) == [1, 2]


def test_a_smaller_case_crashes_by_the_same_error() -> None:
    """Wherever that is raised; another error is another bug."""

    def crash(why: str, node: str) -> Violation:
        return Violation(CRASH, f"{node} at 1.0 s: {why} — capgame run", 0)

    for why, same in (("KeyError 'k0'", True), ("ValueError", False)):
        shrinker = Shrinker(CASE, crash("KeyError 'k0'", "n1"), judge=lambda _, why=why: crash(why, "n2"))
        assert shrinker.attempt(OTHER) is same
