"""Proposes the promises and star thresholds that best separate good play from idling.

Promises separate them if every offer that is left alone loses on every seed, while some play wins on every seed. Among
such promises in whole percent, the proposal lets the most offers win, and then leaves the most room for luck on both
sides. The level's own promises stay if they do as well, so that a search after each edit doesn't move them about.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from decimal import Decimal
from enum import StrEnum
from itertools import product

from capgame.game.scoring.budgets import MAX_LOSING_SCORE, compute_score
from capgame.search.measurements import Measurement
from capgame.search.space import Candidate

PERCENTS = range(1, 100)
STAR_STEP = 10  # thresholds are rounded down to a multiple of this
LOWEST_THRESHOLD = MAX_LOSING_SCORE + 1


@dataclass(frozen=True, slots=True)
class ConfirmedPlay:
    """A candidate with its results on several seeds."""

    candidate: Candidate
    nights: tuple[Measurement, ...]


@dataclass(frozen=True, slots=True)
class Promises:
    """Shares from 0 to 1."""

    uptime: float
    correctness: float

    def spent(self, night: Measurement) -> tuple[float, float]:
        """Return the shares of the uptime and the correctness budget that a run would spend."""
        return (1 - night.uptime) / (1 - self.uptime), (1 - night.correctness) / (1 - self.correctness)

    def load(self, night: Measurement) -> float:
        """Return the share of the fuller budget. Above 1, the run is lost."""
        return max(self.spent(night)) if night.keeps_contracts else float("inf")

    def score(self, night: Measurement) -> int:
        uptime, correctness = self.spent(night)
        score = compute_score(Decimal(uptime), Decimal(1), Decimal(correctness), Decimal(1))
        return score if self.load(night) <= 1 else min(score, MAX_LOSING_SCORE)


@dataclass(frozen=True, slots=True)
class Targets:
    promises: Promises
    stars: tuple[int, int]
    winning_offers: tuple[str, ...]
    reference: Candidate  # earns the third star on every seed

    def stars_for(self, night: Measurement) -> int:
        if self.promises.load(night) > 1:
            return 0
        return 1 + sum(self.promises.score(night) >= threshold for threshold in self.stars)


class Obstacle(StrEnum):
    """Why no promises separate good play from idling."""

    SEVERAL_PRODUCTS = "several-products"
    NOTHING_TO_VARY = "nothing-to-vary"
    CONTRACT_BROKEN = "contract-broken"
    IDLE_AS_GOOD = "idle-as-good"


def propose_targets(plays: Sequence[ConfirmedPlay], current: Promises) -> Targets | Obstacle:
    idle = [night for play in plays if play.candidate.is_idle for night in play.nights]
    active = [play for play in plays if not play.candidate.is_idle]
    if not any(all(night.keeps_contracts for night in play.nights) for play in active):
        return Obstacle.CONTRACT_BROKEN if active else Obstacle.IDLE_AS_GOOD
    grid = (Promises(uptime / 100, correctness / 100) for uptime, correctness in product(PERCENTS, PERCENTS))
    rated = {promises: _rate(promises, idle, active) for promises in (current, *grid)}
    best = max(rated, key=rated.__getitem__)
    if not rated[best][0]:
        return Obstacle.IDLE_AS_GOOD
    return _with_stars(current if rated[current][0] == rated[best][0] else best, active)


def _rate(promises: Promises, idle: Sequence[Measurement], active: Sequence[ConfirmedPlay]) -> tuple[int, float]:
    """Return how many offers can win, and the narrowest margin of a win or an idle loss; zeros if idling can win."""
    idle_margin = min(map(promises.load, idle), default=float("inf")) - 1
    if idle_margin <= 0:
        return 0, 0
    margins = _winning_margins(promises, active)
    return len(margins), min(idle_margin, *margins.values(), 1)


def _winning_margins(promises: Promises, active: Sequence[ConfirmedPlay]) -> dict[str, float]:
    """Return, for each offer that can win on every seed, the most budget that it has left on its worst seed."""
    margins: dict[str, float] = {}
    for play in active:
        if (margin := 1 - max(map(promises.load, play.nights))) >= 0:
            margins[play.candidate.offer] = max(margin, margins.get(play.candidate.offer, 0))
    return margins


def _with_stars(promises: Promises, active: Sequence[ConfirmedPlay]) -> Targets:
    """Put the third star just below the best play's worst night, and the second halfway there from a bare win."""
    worst_night = {play.candidate: min(map(promises.score, play.nights)) for play in active}
    reference = max(worst_night, key=worst_night.__getitem__)
    third = max(LOWEST_THRESHOLD + 1, worst_night[reference] // STAR_STEP * STAR_STEP)
    second = (LOWEST_THRESHOLD + third) // 2 // STAR_STEP * STAR_STEP
    return Targets(promises, (second, third), tuple(_winning_margins(promises, active)), reference)
