"""Shrinks a failing case until nothing more can be removed.

This follows Zeller & Hildebrandt 2002 (Simplifying and Isolating Failure-Inducing Input): lists lose halves, then
quarters, down to single elements, and everything else is replaced by something simpler. A smaller case is accepted if
it has a violation of the same kind, and a retry is to blame for both or for neither.

1. What burdens a reader most goes first: duration, background traffic, requests, faults and moves, then the setup, then
   the remaining faults' details. Traffic is removed by writing its operations out as requests (`explicit`).
2. Changing the setup changes which operations arrive, which can hide the violation by chance, so a few other seeds are
   tried too while there is traffic.
3. Shrinking stops at its budget of runs, keeping the smallest case so far.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace

from capgame.errors import BadInput
from capgame.game.puzzles.claims import ClaimViolation
from capgame.levels.level import Level, has_traffic
from capgame.levels.loader import load_text
from capgame.levels.sections.requests import ManualRequest
from capgame.sim.nemesis.faults import Fault
from capgame.tools.soak.case import case_moves, with_moves
from capgame.tools.soak.explicit import explicit_cases
from capgame.tools.soak.level_file import to_level_file
from capgame.tools.soak.liveness import STUCK
from capgame.tools.soak.simplifications import SETUP_SIMPLIFIERS, fault_simplifiers, truncate_case
from capgame.tools.soak.trial import CaseOutcome, run_case
from capgame.values.seed import seed_from_number
from capgame.values.units import SECOND_US, TENTH_US

DEFAULT_RUNS = 400
SEEDS_TO_TRY = 3  # when the setup changes

ShrinkCallback = Callable[[int, int], None]  # runs made, runs allowed
CaseChecker = Callable[[Level], ClaimViolation | None]


def ignore_progress(done: int, total: int) -> None:
    """Do nothing; the default progress callback."""


def find_violation(case: Level, run: Callable[[Level], CaseOutcome] = run_case) -> ClaimViolation | None:
    """Run the case and return its violation, or None if it has none or is not a valid level."""
    try:
        violation = run(case).finding
        if violation is not None:
            load_text(to_level_file(case))  # rejects, for example, the removal of an item that is no longer added
    except BadInput:
        return None
    return violation


@dataclass(slots=True)
class Shrinker:
    """Shrinks one violation. `case` and `violation` always hold the smallest failure so far."""

    case: Level
    violation: ClaimViolation
    max_runs: int = DEFAULT_RUNS
    on_progress: ShrinkCallback = ignore_progress
    judge: CaseChecker = find_violation
    runs_used: int = field(init=False, default=0)

    def run(self) -> None:
        """Apply all passes until a whole round changes nothing, or the budget is spent."""
        before = None
        while before != self.case and self.runs_used < self.max_runs:
            before = self.case
            self._shorten()
            self._replace_traffic()
            self._remove_requests()
            self._remove_chunks(lambda case: case.faults, _with_faults)
            self._remove_chunks(case_moves, with_moves)
            self._simplify_setup()
            self._simplify_faults()

    def attempt(self, case: Level, seeds: int = 1) -> bool:
        """Run the case with up to `seeds` seeds. If it still has the violation, adopt it and return True."""
        if case == self.case:
            return False
        for seed in dict.fromkeys((case.seed, *map(seed_from_number, range(seeds - 1 if has_traffic(case) else 0)))):
            if self.runs_used >= self.max_runs:
                return False
            self.runs_used += 1
            self.on_progress(self.runs_used, self.max_runs)
            candidate = replace(case, seed=seed)
            violation = self.judge(candidate)
            if violation is not None and _is_same_violation(violation, self.violation):
                self.case, self.violation = candidate, violation
                return True
        return False

    def _shorten(self) -> None:
        """End the case soon after the violation, or else at a quarter, half or three quarters of its length."""
        if self.violation.kind == STUCK:
            return  # a liveness failure needs the whole recovery window
        quarters = (self.case.duration_us * part // 4 for part in (1, 2, 3))
        last_requests = (request.at + SECOND_US for request in self.case.requests[-1:])
        for end_us in (self.violation.at + SECOND_US // 2, *last_requests, *quarters):
            rounded = max(SECOND_US, -(-end_us // TENTH_US) * TENTH_US)
            if rounded < self.case.duration_us and self.attempt(truncate_case(self.case, rounded)):
                return

    def _replace_traffic(self) -> None:
        if self.violation.anomaly is not None and has_traffic(self.case):
            any(map(self.attempt, explicit_cases(self.case, self.violation.anomaly)))

    def _remove_requests(self) -> None:
        if anomaly := self.violation.anomaly:
            on_key = [request for request in self.case.requests if request.key == anomaly.key]
            self.attempt(_with_requests(self.case, on_key))
        self._remove_chunks(lambda case: case.requests, _with_requests)

    def _remove_chunks[T](
        self, get_items: Callable[[Level], Sequence[T]], with_items: Callable[[Level, Sequence[T]], Level]
    ) -> None:
        """Try removing a whole list, then ever smaller chunks of it."""
        if not get_items(self.case) or self.attempt(with_items(self.case, ()), SEEDS_TO_TRY):
            return
        size = len(get_items(self.case)) // 2
        while size:
            start = 0
            while start < len(get_items(self.case)):
                items = get_items(self.case)
                if not self.attempt(with_items(self.case, [*items[:start], *items[start + size :]])):
                    start += size
            size //= 2

    def _simplify_setup(self) -> None:
        """Try each simplification of the cluster, knobs, clients and workload in turn."""
        for simplifiers in SETUP_SIMPLIFIERS:
            for simplify in simplifiers(self.case):
                self.attempt(simplify(self.case), SEEDS_TO_TRY)

    def _simplify_faults(self) -> None:
        """Try making each fault shorter, steady and free of options."""
        for index in range(len(self.case.faults)):
            for simplify in fault_simplifiers(self.case.faults[index]):
                faults = [*self.case.faults]
                faults[index] = simplify(faults[index])
                self.attempt(_with_faults(self.case, faults))


def _with_faults(case: Level, faults: Sequence[Fault]) -> Level:
    return replace(case, faults=tuple(faults))


def _with_requests(case: Level, requests: Sequence[ManualRequest]) -> Level:
    return replace(case, requests=tuple(requests))


def _is_same_violation(left: ClaimViolation, right: ClaimViolation) -> bool:
    """Return whether both have the same kind and cause and, for crashes, raised the same exception."""
    if not {*left.assumptions} <= {*right.assumptions}:  # the smaller case, `left`, may need fewer excuses
        return False
    return left.kind == right.kind and left.raised == right.raised and bool(left.resent) == bool(right.resent)
