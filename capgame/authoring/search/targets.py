"""Proposes the promises and star thresholds that best separate good play from idling.

Promises separate them if every idle run loses, while some play wins on every seed. `_Rating` orders such promises.
The level's own stay if they are only short of room for luck, so that a search after each edit doesn't move them about.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from enum import StrEnum
from itertools import product
from typing import NamedTuple

from capgame.analyses.reruns.outcome import TrialOutcome
from capgame.authoring.lint.promises import LOWEST_THRESHOLD, PROMISE_NAMES, SHARES, STAR_STEP, Promises, weak_promises
from capgame.authoring.lint.rules import GOOD_NIGHTS_MIN
from capgame.authoring.lint.variations import OTHER_NIGHTS
from capgame.game.headless import RunChoices

THIRD_STAR_WANTED = 700  # leaves a hundred points each for wins with one star and with two
ENOUGH_MARGIN = 0.25  # of a budget; more room for luck is no reason to move further from the author's promises


@dataclass(frozen=True, slots=True)
class Vetting:
    """The runs by which the lint judges a reference play."""

    starred: tuple[TrialOutcome, ...] = ()  # on the level's seed, and with each other cause
    late: tuple[TrialOutcome, ...] = ()  # with a slow player's timing
    other_nights: tuple[TrialOutcome, ...] = ()
    without_lesson: tuple[TrialOutcome, ...] = ()
    is_playable: bool = True  # False if one of those runs crashes, or has no time for a move


@dataclass(frozen=True, slots=True)
class ConfirmedPlay:
    """A play with its results on several seeds. Until it is vetted, it is assumed to pass as a reference."""

    choices: RunChoices  # without a seed
    nights: tuple[TrialOutcome, ...]
    vetting: Vetting = Vetting()


@dataclass(frozen=True, slots=True)
class Targets:
    promises: Promises
    stars: tuple[int, int]
    winning_offers: tuple[str, ...]
    reference: RunChoices  # earns the third star on every seed

    def stars_for(self, night: TrialOutcome) -> int:
        if self.promises.load(night) > 1:
            return 0
        return 1 + sum(self.promises.score(night) >= threshold for threshold in self.stars)


class SearchObstacle(StrEnum):
    """Why no promises separate good play from idling."""

    SEVERAL_PRODUCTS = "several-products"
    NOTHING_TO_VARY = "nothing-to-vary"
    CONTRACT_BROKEN = "contract-broken"
    IDLE_AS_GOOD = "idle-as-good"
    PROMISE_UNMET = "promise-unmet"
    REFERENCE_LOSES = "reference-loses"  # only when writing


class _Rating(NamedTuple):
    """Less is better, and earlier fields count first."""

    lint_findings: int
    weakened_promises: int  # lowered until they mean little; that lets more offers win, by allowing nearly any harm
    losing_offers: int
    third_star_lacking: int  # points below `THIRD_STAR_WANTED`
    reference_is_beaten: bool
    lost_nights: int  # by the reference; the lint notes these
    is_changed: bool
    margin_lacking: float
    distance: float  # from the level's promises


def propose_targets(
    plays: Sequence[ConfirmedPlay],
    current: Promises,
    idle: Sequence[TrialOutcome],
    tricks: Sequence[TrialOutcome] = (),
    kept: Collection[str] = (),
    lowest: float = 0,
) -> Targets | SearchObstacle:
    """Return targets with which one of the plays wins, and `idle` lose. So do `tricks`, if possible.

    The promises that `kept` names stay as they are. The others don't change to a value below `lowest`.
    """
    if plays and not any(all(night.keeps_contracts for night in play.nights) for play in plays):
        return SearchObstacle.CONTRACT_BROKEN
    allowed = [share for share in SHARES if share >= lowest]
    shares = ((getattr(current, name), *(() if name in kept else allowed)) for name in PROMISE_NAMES)
    grid = (Promises(*pair) for pair in product(*shares))
    rated = [rated for promises in grid if (rated := _rate(promises, current, plays, idle, tricks))]
    if not rated:
        return SearchObstacle.IDLE_AS_GOOD if idle else SearchObstacle.PROMISE_UNMET
    _, promises, reference = min(rated, key=lambda entry: entry[0])
    stars = _stars(promises, reference)
    return Targets(promises, stars, winning_offers(promises, plays), reference.choices)


def winning_offers(promises: Promises, plays: Sequence[ConfirmedPlay]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(play.choices.offer for play in _winners(promises, plays)))


def best_play(scores: Mapping[RunChoices, int]) -> RunChoices:
    """Return the simplest of the plays that end like the best one and score about as much."""
    top = max(scores.values())
    enough = max(top - STAR_STEP, LOWEST_THRESHOLD if top >= LOWEST_THRESHOLD else 0)
    equals = (play for play in scores if scores[play] >= enough)
    return min(equals, key=lambda play: (len(play.moves), len(play.knobs), -scores[play]))


def _typical_score(promises: Promises, play: ConfirmedPlay) -> int:
    """Return the harmonic mean: a bad night weighs more than a good one, but doesn't decide alone."""
    return round(len(play.nights) / sum(1 / promises.score(night) for night in play.nights))


def _stars(promises: Promises, reference: ConfirmedPlay) -> tuple[int, int]:
    """Return the highest thresholds that the lint accepts. It forgives the reference its worst other nights."""
    others = sorted(reference.vetting.other_nights, key=promises.score, reverse=True)[:GOOD_NIGHTS_MIN]
    nights = (*reference.nights, *reference.vetting.starred, *others)
    return promises.star_thresholds(night for night in nights if promises.load(night) <= 1)


def _winners(promises: Promises, plays: Sequence[ConfirmedPlay]) -> list[ConfirmedPlay]:
    return [play for play in plays if all(promises.load(night) <= 1 for night in play.nights)]


def _rate(
    promises: Promises,
    current: Promises,
    plays: Sequence[ConfirmedPlay],
    idle: Sequence[TrialOutcome],
    tricks: Sequence[TrialOutcome],
) -> tuple[_Rating, Promises, ConfirmedPlay] | None:
    """Return the promises with their rating and reference play, or None if they don't separate the plays."""
    load = promises.load
    if any(load(night) <= 1 for night in idle) or not (winners := _winners(promises, plays)):
        return None
    scores = {play.choices: _typical_score(promises, play) for play in winners}
    flaws = {play.choices: _flaws(promises, play.vetting) for play in winners}
    findings = min(count for count, _ in flaws.values())
    chosen = best_play({play: score for play, score in scores.items() if flaws[play][0] == findings})
    reference = next(play for play in winners if play.choices == chosen)
    wins = (*reference.nights, *reference.vetting.other_nights)
    margin = min(ENOUGH_MARGIN, *(load(night) - 1 for night in idle), *(1 - load(night) for night in wins))
    losing_offers = {play.choices.offer for play in plays} - {play.offer for play in scores}
    rating = _Rating(
        findings + sum(load(night) <= 1 for night in tricks),
        sum(name not in weak_promises(current) for name in weak_promises(promises)),
        len(losing_offers) if idle else 0,  # with nothing that must lose, promises would sink until every offer won
        max(0, THIRD_STAR_WANTED - _stars(promises, reference)[1]),
        chosen != best_play(scores),
        flaws[chosen][1],
        promises != current,
        round(ENOUGH_MARGIN - max(margin, 0), 2),
        abs(promises.uptime - current.uptime) + abs(promises.correctness - current.correctness),
    )
    return rating, promises, reference


def _flaws(promises: Promises, vetting: Vetting) -> tuple[int, int]:
    """Return how many findings the lint would have with this reference, and how many other nights it loses."""
    lost_nights = sum(promises.load(night) > 1 for night in vetting.other_nights)
    findings = (
        not vetting.is_playable,
        lost_nights > OTHER_NIGHTS - GOOD_NIGHTS_MIN,
        *(promises.load(night) > 1 for night in (*vetting.starred, *vetting.late)),
        *(promises.load(night) <= 1 for night in vetting.without_lesson),
    )
    return sum(findings), lost_nights
