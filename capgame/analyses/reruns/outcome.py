"""What a trial came to, and the figures by which trials are compared."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property

from capgame.game.crashes import RunCrash
from capgame.game.headless import RunChoices
from capgame.game.results.schema import ProductResult, RunResult, SloResult
from capgame.game.scoring.budgets import MAX_LOSING_SCORE
from capgame.levels.expectations import ClaimFailed
from capgame.values.pareto import pareto_frontier


@dataclass(frozen=True)  # without slots, for the figures that a proposal of promises reads a million times
class TrialOutcome:
    """The result of a trial, and the claims that failed in it. The figures after `score` need a result.

    If the result has several scenarios, each figure is the worst among them. Two figures may so be of different ones.
    """

    summary: RunResult | None = field(hash=False)  # None if it stopped early as lost, or crashed
    failed: tuple[ClaimFailed, ...] = ()
    crash: RunCrash | None = None

    @property
    def ended_early(self) -> bool:
        return self.summary is None and self.crash is None

    @property
    def result(self) -> RunResult:
        assert self.summary is not None, "the trial ended early or crashed"
        return self.summary

    @property
    def won(self) -> bool:
        return self.summary is not None and self.summary.won

    @property
    def stars(self) -> int:
        return 0 if self.summary is None else self.summary.stars

    @property
    def score(self) -> int:
        return 0 if self.summary is None else self.summary.score

    @property
    def scenarios(self) -> tuple[TrialOutcome, ...]:
        """The outcome of each scenario, or else only this one."""
        return tuple(map(TrialOutcome, self.result.scenarios)) or (self,)

    @cached_property
    def uptime(self) -> float:
        """A share from 0 to 1."""
        return min(uptime for uptime, _ in self.worst_shares)

    @cached_property
    def correctness(self) -> float:
        """A share from 0 to 1."""
        return min(correctness for _, correctness in self.worst_shares)

    @cached_property
    def worst_shares(self) -> list[tuple[float, float]]:
        """The uptime and correctness of each scenario that is the worst under some promises."""
        shares = [(scenario.result.uptime.value, scenario.result.truth.value) for scenario in self.scenarios]
        return pareto_frontier(shares, lambda pair: (-pair[0], -pair[1]))

    @cached_property
    def keeps_contracts(self) -> bool:
        return not self.broken_count

    @property
    def broken_count(self) -> int:
        return max(_count_broken(scenario.products) for scenario in self.scenarios)

    @property
    def refundable(self) -> int:
        """How much more a refund could have covered."""
        return sum(product.ledger.refundable for product in self.products)

    @property
    def refused_moves(self) -> tuple[tuple[str, str], ...]:
        """Each move that was refused, with the reason."""
        moves = (move for scenario in self.scenarios for move in scenario.result.moves)
        return tuple((move.text, move.why) for move in moves if move.refused)

    @property
    def overspent(self) -> float:
        """By what share the budgets were exceeded, added up over all of them."""
        return max(_overspent_share(scenario.products) for scenario in self.scenarios)

    @property
    def merit(self) -> float:
        """The score of a win. A loss gets less the further it is from one, which its capped score doesn't show."""
        if self.stars:
            return self.score
        return MAX_LOSING_SCORE / (1 + self.overspent + self.broken_count)

    @cached_property
    def balance(self) -> float:
        """The score without the cap on losses. Unlike `merit`, it has no step where a budget runs out."""
        parts = (part for scenario in self.scenarios for part in scenario.products)
        return min(uncapped_score(spent_share(part.uptime), spent_share(part.truth)) for part in parts)

    @property
    def products(self) -> Sequence[RunResult | ProductResult]:
        return self.result.products or (self.result,)


LOST_EARLY = TrialOutcome(None)  # for a run that was stopped as soon as it could not win
type TrialOutcomes = Mapping[RunChoices, TrialOutcome]
type OutcomeDict = dict[RunChoices, TrialOutcome]


def uncapped_score(uptime_spent: float, correctness_spent: float) -> float:
    """Return `compute_score` in floating point, from the share of each budget that was spent."""
    return 2000 / (2 ** min(uptime_spent, 99) + 2 ** min(correctness_spent, 99))


def spent_share(slo: SloResult) -> float:
    return slo.spent / (slo.budget or 1)


def _count_broken(products: Sequence[RunResult | ProductResult]) -> int:
    return sum(state == "broken" for product in products for state in product.contracts.values())


def _overspent_share(products: Sequence[RunResult | ProductResult]) -> float:
    slos = (slo for product in products for slo in (product.uptime, product.truth))
    return sum(max(0, slo.spent - slo.budget) / (slo.budget or 1) for slo in slos)
