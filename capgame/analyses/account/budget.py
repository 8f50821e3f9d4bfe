"""Pays for reruns in simulator events rather than seconds, so that the same run always gets the same account.

A rerun costs the events from its first change on. What comes before is free, because a snapshot has it. Where there
are no snapshots that takes time, but is still not counted.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence, Set

from capgame.analyses.account.causes import Cause, Causes
from capgame.analyses.account.comparison import Comparison
from capgame.analyses.account.harms import Harm

EVENT_BUDGET = 250_000  # 20 to 40 nights of most main levels, and a few seconds of waiting after the longest
PROMOTIONS_PART = 0.25  # of that, on top, to try the promotion that nobody made
MAX_RERUNS = 40  # each costs at least `EVENT_BUDGET` divided by this

# Plays the night without some causes, up to a time. It returns None if that run crashes.
Measure = Callable[[Causes, int], Comparison | None]
PlannedReruns = Sequence[tuple[Causes, int]]  # the arguments of coming calls of a `Measure`


class RerunBudget:
    """Makes the reruns of one account until `events` are spent.

    `events_by(time)` says how many events the original run had processed by that time. `start_reruns` receives
    reruns that don't depend on each other, so that it can start them together.
    """

    def __init__(
        self,
        measure: Measure,
        events_by: Callable[[int], int],
        events: int = EVENT_BUDGET,
        start_reruns: Callable[[PlannedReruns], None] = lambda _: None,
    ) -> None:
        self.left = events
        self.start_reruns = start_reruns
        self._measure = measure
        self._events_by = events_by
        self._known: dict[frozenset[Cause], Comparison] = {}
        self._steady: Set[Harm] = frozenset()

    def require_in_place(self, steady: Set[Harm]) -> None:
        """From now on, let these harms recur only at about their own time, because they are no matter of chance."""
        self._steady = steady

    def estimate(self, causes: Causes, until_us: int) -> int:
        """Return the price of a rerun if it is as busy as the run itself."""
        return self._price(causes, self._events_by(until_us))

    def without(self, causes: Causes, until_us: int) -> Comparison | None:
        """Compare the run with a rerun without these causes, played at least to `until_us`, and pay for it.

        A fault or a move is left out. For an `Omission`, the rerun adds the omitted move.

        A rerun that was made before is free. Return None if the budget can't afford it, or if it crashes.
        """
        known = self._known.get(frozenset(causes))
        if known and known.until_us >= until_us:
            return known.requiring_in_place(self._steady)
        if self.estimate(causes, until_us) > self.left:
            return None
        comparison = self._measure(causes, until_us)
        if comparison is None:
            self.left -= self.estimate(causes, until_us)
            return None
        self.left -= self._price(causes, comparison.events)
        self._known[frozenset(causes)] = comparison
        return comparison.requiring_in_place(self._steady)

    def _price(self, causes: Causes, events_at_end: int) -> int:
        """Return what a rerun costs: its events since the earliest of `causes`, but at least a minimum price."""
        shared = self._events_by(min(cause.at_us for cause in causes))
        return max(events_at_end - shared, EVENT_BUDGET // MAX_RERUNS)
