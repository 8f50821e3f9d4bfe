"""Groups a sweep's runs by design, and ranks the designs by their worst run."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace

from capgame.game.results.schema import RunResult, product_results, standing_counts
from capgame.game.scenarios import severity
from capgame.game.sweep.plan import SweepPlan, SweepPoint
from capgame.game.sweep.running import SweepResult


@dataclass(frozen=True, slots=True)
class DesignRuns:
    """An offer with its knob values, and how it did."""

    points: tuple[SweepPoint, ...]  # all that were planned
    runs: tuple[SweepResult, ...]  # those that were tried
    rank: int | None = None  # 1 for the best; None if a run has no result, since that one may be the worst

    @property
    def offers(self) -> list[str]:
        """Its offer, or those of a play whose offer depends on the night."""
        return list(dict.fromkeys(point.offer for point in self.points))

    @property
    def results(self) -> list[RunResult]:
        return [run.result for run in self.runs if run.result is not None]

    @property
    def is_complete(self) -> bool:
        return len(self.results) == len(self.points)

    @property
    def wins(self) -> int:
        return sum(result.won for result in self.results)

    @property
    def worst(self) -> RunResult:
        """The worst result. The design must have one."""
        return max(self.results, key=severity)

    @property
    def worst_point(self) -> SweepPoint:
        worst = self.worst
        return next(run.point for run in self.runs if run.result is worst)

    def under(self, scenario: str) -> DesignRuns:
        """Return the part of it that is in one scenario."""
        return self._select(lambda point: point.cause == scenario)

    def with_offer(self, offer: str) -> DesignRuns:
        """Return the nights on which a play uses this offer."""
        return self._select(lambda point: point.offer == offer)

    def _select(self, keeps: Callable[[SweepPoint], bool]) -> DesignRuns:
        return DesignRuns(tuple(filter(keeps, self.points)), tuple(run for run in self.runs if keeps(run.point)))


def rank_designs(plan: SweepPlan, runs: Sequence[SweepResult]) -> list[DesignRuns]:
    """Return the designs that were tried: best first if the plan seeks the best, and otherwise in the plan's order.

    `runs` has the results of the plan's first points, which are all of them unless the sweep was interrupted.
    """
    designs = _group_by_design(plan, runs)
    complete = [index for index, design in enumerate(designs) if design.is_complete]
    complete.sort(key=lambda index: _badness(designs[index]))
    for rank, index in enumerate(complete, 1):
        designs[index] = replace(designs[index], rank=rank)
    if plan.seeks_best:
        designs.sort(key=lambda design: design.rank or len(complete) + 1)
    return designs


def count_failed(result: RunResult) -> int:
    """Return the number of requests that were late, refused or not answered, in all products."""
    return sum(part.uptime.offered - part.uptime.in_time for part in product_results(result).values())


def count_wrong(result: RunResult) -> int:
    return sum(sum(standing_counts(part).values()) for part in product_results(result).values())


def _group_by_design(plan: SweepPlan, runs: Sequence[SweepResult]) -> list[DesignRuns]:
    size = plan.runs_per_design
    starts = range(0, len(runs), size)
    return [DesignRuns(plan.points[start : start + size], tuple(runs[start : start + size])) for start in starts]


def _badness(design: DesignRuns) -> tuple[int, ...]:
    """Order by the worst run, then by the total score, and then by the answer times."""
    total_score = sum(result.score for result in design.results)
    total_latency_us = sum(result.latency.mean_us or 0 for result in design.results)
    return (*severity(design.worst), -total_score, total_latency_us)
