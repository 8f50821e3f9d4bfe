"""Achievements (called "deeds" in saves and catalogues) and their conditions.

A condition looks only at `RunEvidence`, never at what a screen showed, so it gives the same answer for a replay. Some
achievements are for memorable failures. A new one needs a row in `ACHIEVEMENTS`, and in
`tests/records/test_achievements.py` one run that earns it and one that just misses.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING

from capgame.game.results.schema import ProductResult, RunResult, product_results
from capgame.i18n import catalogue, tr
from capgame.levels.level import Level
from capgame.levels.paging import page_times
from capgame.levels.reference_plays import par_moves, winning_offers
from capgame.records.save_entries import ALL_STARS, RecentRun
from capgame.sim.moves import MoveKind
from capgame.strategies import STRATEGIES
from capgame.strategies.knob import FailureMode
from capgame.values.units import SECOND_US

if TYPE_CHECKING:  # it imports the simulator
    from capgame.game.runs import ScoredRun


@dataclass(frozen=True)
class RunEvidence:
    """A finished run and the player's history. The history includes this run."""

    run: ScoredRun
    tries: tuple[RecentRun, ...] = ()  # this level's recent runs, ending with this one
    played: int = 1  # runs of this level
    won: int = 0
    won_with: frozenset[str] = frozenset()  # the offers that have won this level
    acts: Mapping[int, tuple[int, ...]] | None = None  # by act, the best star count of each of its levels

    @property
    def level(self) -> Level:
        return self.run.level

    @property
    def result(self) -> RunResult:
        return self.run.result

    @property
    def is_won(self) -> bool:
        return self.result.won

    @property
    def all_stars(self) -> bool:
        return bool(self.result.stars == ALL_STARS)

    @property
    def count(self) -> int:
        """The number of moves that were carried out."""
        return len(self.result.moves_done)

    @cached_property
    def moves(self) -> list[tuple[int, list[str]]]:
        """The moves that were carried out, as (time in microseconds, words)."""
        return [(played.at_us, [played.move.verb, *played.move.args]) for played in self.result.moves_done]

    def verbs(self, *names: str) -> list[tuple[int, list[str]]]:
        """Return the entries of `moves` that have one of these verbs."""
        return [(at, words) for at, words in self.moves if words[0] in names]

    @property
    def products(self) -> list[RunResult | ProductResult]:
        return list(product_results(self.result).values())

    @property
    def served(self) -> float:
        """The share of all products' requests that were answered in time, each counted once."""
        offered = sum(product.uptime.offered for product in self.products)
        return sum(product.uptime.in_time for product in self.products) / offered if offered else 1.0

    @property
    def has_wrong_answers(self) -> bool:
        return any(product.anomalies for product in self.products)

    @property
    def was_charged(self) -> bool:
        return any(product.truth.charged for product in self.products)

    @property
    def left(self) -> float:
        """The smallest unspent share of any error budget."""
        slos = [slo for product in self.products for slo in (product.uptime, product.truth)]
        return min((slo.budget - slo.spent) / slo.budget if slo.budget else 0.0 for slo in slos)

    @property
    def let_be(self) -> int:
        """The number of pages that the player ignored before responding to one; 0 without moves."""
        return sum(page_us <= self.moves[0][0] for page_us in page_times(self.level)) - 1 if self.moves else 0

    @property
    def waited_us(self) -> int:
        """The time from the last page before the first move to that move; 0 without moves."""
        if not self.moves:
            return 0
        at = self.moves[0][0]
        return at - max((page_us for page_us in page_times(self.level) if page_us <= at), default=at)

    @property
    def all_acts(self) -> list[tuple[int, ...]]:
        """The best star count of every level, grouped by act."""
        return list((self.acts or {}).values())


LONG_WAIT_US = 15 * SECOND_US  # from a page to the first move
NARROW_BUDGET_SHARE = 0.05  # of an error budget, left unspent
STREAK_NIGHTS = 3
MANY_VERBS_MIN = 3  # verbs that the level allows


@dataclass(frozen=True, slots=True)
class Achievement:
    """An achievement and its condition, `done`. Its texts are in the `deeds` catalogue under its id."""

    id: str
    done: Callable[[RunEvidence], bool]

    @property
    def name(self) -> str:
        return tr(f"deeds.{self.id}.name")

    @property
    def description(self) -> str:
        """The description. It follows the word "You", and must fit on one row of a small terminal with the name."""
        return tr(f"deeds.{self.id}.description")

    @property
    def hint(self) -> str:
        """A partial description to show before it is earned, or "" if it is meant as a surprise."""
        hint = f"deeds.{self.id}.hint"
        return tr(hint) if hint in catalogue("deeds") else ""


ACHIEVEMENTS: tuple[Achievement, ...] = (
    Achievement(
        "no-move",  # the id no longer fits the condition, but saves store it
        lambda run: run.is_won and run.let_be >= 2,
    ),
    Achievement(
        "one-move", lambda run: run.all_stars and run.count == 1 and len(run.level.moves.allow) >= MANY_VERBS_MIN
    ),
    Achievement("under-par", lambda run: run.all_stars and run.count < (par_moves(run.level) or 0)),
    Achievement("minority", lambda run: run.is_won and _served_minority(run)),
    Achievement("three-nights", lambda run: _has_three_star_streak(run)),
    Achievement(
        "hidden-offer",
        lambda run: run.is_won and any(offer.unlock for offer in run.level.offers if offer.name == run.result.offer),
    ),
    Achievement("two-ways", lambda run: run.is_won and len(run.won_with) > 1),
    Achievement("by-a-hair", lambda run: run.is_won and run.left < NARROW_BUDGET_SHARE),
    Achievement("everybody", lambda run: run.is_won and bool(run.level.effective_faults) and run.served == 1.0),
    Achievement("honest", lambda run: run.all_stars and not run.has_wrong_answers and _chose_risky_strategy(run)),
    Achievement(
        "same-night",
        lambda run: (
            run.is_won and any(not recent.stars and recent.night == run.result.seed for recent in run.tries[:-1])
        ),
    ),
    Achievement("stubborn", lambda run: run.is_won and run.won == 1 and run.played > 5),
    Achievement("triage", lambda run: run.is_won and any(words[-1] != "0" for _, words in run.verbs(MoveKind.SHED))),
    Achievement("fence-first", lambda run: run.is_won and _fenced_before_promoting(run)),
    Achievement(
        "brave-button",
        lambda run: run.is_won and _could_force(run) and not run.verbs(MoveKind.FORCE),
    ),
    Achievement("coffee", lambda run: run.is_won and run.waited_us >= LONG_WAIT_US),
    Achievement(
        "both-products",
        lambda run: bool(run.result.products) and all(product.stars > 2 for product in run.result.products),
    ),
    Achievement("at-your-service", lambda run: not run.is_won and run.served >= 0.99 and run.was_charged),
    Achievement("no-comment", lambda run: not run.is_won and run.served < 0.5 and not run.has_wrong_answers),
    Achievement("five-acts", lambda run: len(run.all_acts) > 1 and all(any(act) for act in run.all_acts)),
    Achievement("whole-act", lambda run: any(len(act) > 1 and min(act) > 2 for act in run.all_acts)),
    Achievement("every-level", lambda run: len(run.all_acts) > 1 and all(all(act) for act in run.all_acts)),
)


def new_achievements(run: RunEvidence, known: Iterable[str] = ()) -> tuple[Achievement, ...]:
    """Return the achievements that a run earns, except those whose ids are in `known`."""
    before = set(known)
    return tuple(achievement for achievement in ACHIEVEMENTS if achievement.id not in before and achievement.done(run))


def _served_minority(run: RunEvidence) -> bool:
    """Return whether a product in a run with a cut beat the availability bound of majority protocols.

    The cut is required because that bound can also be low just from slowness or distance.
    """
    cut = any(fault.cuts_links for fault in run.level.effective_faults)
    uptimes = [product.uptime for product in run.products if product.uptime.offered]
    return cut and any(uptime.in_time / uptime.offered > (uptime.ceilings.majority or 1.0) for uptime in uptimes)


def _has_three_star_streak(run: RunEvidence) -> bool:
    last = run.tries[-STREAK_NIGHTS:]
    return len({recent.night for recent in last}) == STREAK_NIGHTS and all(recent.stars > 2 for recent in last)


def _chose_risky_strategy(run: RunEvidence) -> bool:
    """Return whether a strategy of the run can give wrong answers, in a level that another offer can win."""
    strategies = [STRATEGIES[product.strategy] for product in run.products if product.strategy in STRATEGIES]
    had_alternative = any(offer != run.result.offer for offer in winning_offers(run.level))
    return had_alternative and any(strategy.failure_mode is FailureMode.WRONG for strategy in strategies)


def _could_force(run: RunEvidence) -> bool:
    """Return whether the level allows `force` and a strategy of the run supports it."""
    names = [product.strategy for product in run.products]
    supported = any(name in STRATEGIES and MoveKind.FORCE in STRATEGIES[name].verbs for name in names)
    return supported and MoveKind.FORCE in run.level.moves.allow


def _fenced_before_promoting(run: RunEvidence) -> bool:
    """Return whether one node was fenced and a different one was promoted afterwards."""
    return any(
        fenced_at < promoted_at and fenced_node != promoted_node
        for fenced_at, (_, fenced_node, *_rest) in run.verbs(MoveKind.FENCE)
        for promoted_at, (_, promoted_node, *_more) in run.verbs(MoveKind.PROMOTE)
    )
