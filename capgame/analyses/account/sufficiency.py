"""Finds the sets of causes that are each enough for some harm, where leaving out any single cause changes nothing.

1. Find a *circle*: some suspects, such that the harm is gone when they are all left out.
2. Shrink the circle to a minimal set that still brings the harm about.
3. Break every known set, by leaving out one cause of each. If the harm still recurs, there is another set among the
   rest, so go back to step 2 with those.

Sets may overlap. If any two of the crashes A, B and C end a majority, step 2 finds {A, B}. The harm recurs without A,
which leads to {B, C}, and without B, which leads to {A, C}. Every way to break all three sets cures it, so that is all.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import product

from capgame.analyses.account.budget import RerunBudget
from capgame.analyses.account.causes import Causes, in_time_order
from capgame.analyses.account.comparison import Comparison
from capgame.analyses.account.harms import Harm, decided_by

MAX_SETS = 6


@dataclass(frozen=True, slots=True)
class SufficientSets:
    sets: tuple[Causes, ...]
    is_exhaustive: bool  # False if there may be others


class _Inconclusive(Exception):
    """The budget has ended, or a rerun could not tell."""


class SufficiencySearch:
    def __init__(self, harms: Sequence[Harm], budget: RerunBudget) -> None:
        self._harms = harms
        self._budget = budget

    def run(self, circles: Sequence[Causes]) -> SufficientSets:
        """Return the sets of causes that are each enough for the harms, as far as the budget and the reruns can tell.

        Only the first of `circles` without which the harms are gone is searched. All other suspects stay in the night.
        """
        sets: list[Causes] = []
        try:
            circle = self._choose_circle(circles)
            while circle and (left_out := self._find_gap(sets)) is not None:
                if len(sets) == MAX_SETS:
                    raise _Inconclusive
                sets.append(self._minimal_set(circle, left_out))
        except _Inconclusive:
            return SufficientSets(tuple(sets), is_exhaustive=False)
        return SufficientSets(tuple(sets), is_exhaustive=True)

    def _choose_circle(self, circles: Sequence[Causes]) -> Causes:
        """Return the first set of suspects without which the harms are gone, or an empty one."""
        for circle in circles:
            if circle and self._are_gone(self._without(circle)):
                return circle
        return ()

    def _find_gap(self, sets: Sequence[Causes]) -> Causes | None:
        """Return one cause of each set, without which the harms still recur, or None if there is no such choice."""
        choices = [tuple(dict.fromkeys(choice)) for choice in product(*sets)]
        cures: list[Causes] = []
        for choice in sorted(choices, key=len):
            if any(set(cure) <= set(choice) for cure in cures):
                continue
            if self._recur_without(choice):
                return choice
            cures.append(choice)
        return None

    def _minimal_set(self, circle: Causes, left_out: Causes) -> Causes:
        """Return a minimal part of `circle`, with none of `left_out`, that still brings the harms about.

        It drops one suspect after another, latest first, and keeps those without which the harms would be gone.
        """
        kept = []
        for suspect in reversed(circle):
            if suspect in left_out:
                continue
            if self._recur_without((*left_out, suspect)):
                left_out += (suspect,)
            else:
                kept.append(suspect)
        return in_time_order(reversed(kept))

    def _recur_without(self, causes: Causes) -> bool:
        """Return whether most of the harms recur without these causes. Raise `_Inconclusive` if a rerun can't tell."""
        if not causes:
            return True
        comparison = self._without(causes)
        if comparison.repeats_most(self._harms):
            return True
        if self._are_gone(comparison):
            return False
        raise _Inconclusive  # many are absent, but that may be chance

    def _are_gone(self, comparison: Comparison) -> bool:
        """Return whether at least half of the harms are gone in a rerun."""
        return 2 * sum(harm in comparison.gone for harm in self._harms) >= len(self._harms)

    def _without(self, causes: Causes) -> Comparison:
        comparison = self._budget.without(causes, decided_by(self._harms))
        if comparison is None:
            raise _Inconclusive
        return comparison
