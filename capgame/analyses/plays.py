"""Plays of one night as measured points.

With several products, a point has the figures of one `product`, and the score of the whole run.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace

from capgame.analyses.cap_labels import offer_label, run_label
from capgame.analyses.correctness import CorrectnessUsage, result_correctness
from capgame.analyses.reruns.outcome import TrialOutcome
from capgame.game.config import configure_run
from capgame.game.headless import RunChoices, build_move_script
from capgame.game.placement import Design
from capgame.game.results.schema import ProductResult, RunResult, strip_details
from capgame.game.runs import ScoredRun
from capgame.game.scoring.budgets import RunOutcome
from capgame.levels.level import Level
from capgame.levels.placement import Placement
from capgame.sim.moves import Move
from capgame.sim.moves.parser import parse_timed_move
from capgame.strategies.cap import CapLabel
from capgame.values.pareto import pareto_frontier
from capgame.values.units import WHOLE_PPM

CLOSE_POINTS = 15  # a smaller lead is within what a second's delay changes


@dataclass(frozen=True, kw_only=True)
class PlayPoint(TrialOutcome):
    """An outcome with what the charts and tables say about one product."""

    choices: RunChoices  # in canonical form
    name: str  # of the product's offer
    labels: tuple[CapLabel, ...]  # the offer's, and then the run's if its moves or its history contradict that
    uptime_ppm: int
    correctness_ppm: int
    harm: CorrectnessUsage
    penalty: float  # the price of all wrong answers
    broken: tuple[str, ...]  # names of contracts
    other_losers: tuple[str, ...]  # the other products that lost
    product: str = ""
    design: Design | None = None
    # The same play without its closing refund, if that was measured on the way. It only saves a run.
    without_refund: PlayPoint | None = field(default=None, compare=False, repr=False)

    @property
    def judged(self) -> RunResult | ProductResult:
        """The result that has the product's budgets."""
        return next((entry for entry in self.result.products if entry.name == self.product), self.result)

    @property
    def placement(self) -> Placement:
        return self.design.placement if self.design else ()

    @property
    def outcome(self) -> RunOutcome:
        return self.result.outcome

    @property
    def position(self) -> tuple[int, int]:
        return self.uptime_ppm, self.correctness_ppm

    def clearly_outscores(self, other: PlayPoint) -> bool:
        """Return whether this play wins with more stars, or with clearly more points."""
        return self.stars > other.stars or (self.stars > 0 and self.score >= other.score + CLOSE_POINTS)


Measurements = Mapping[RunChoices, PlayPoint | None]  # None for a play that could not be run


def canonical_choices(level: Level, choices: RunChoices) -> RunChoices:
    """Return the one spelling of a play: without preset knobs, and with moves at clock times. Raises BadInput."""
    config = choices.config(level)
    presets, values = configure_run(level, offer=choices.offer).knob_texts, config.knob_texts
    knobs = sorted((name, value) for name, value in values.items() if value != presets.get(name))
    moves = (move.line for _, move in build_move_script(config, choices.moves))
    return RunChoices(config.offer.name, choices.seed, tuple(knobs), tuple(moves))


def play_point(run: ScoredRun, product: str) -> PlayPoint:
    result = run.result
    choices = canonical_choices(run.loaded_level, run.choices)
    judged: RunResult | ProductResult = next((entry for entry in result.products if entry.name == product), result)
    config = next(part for part in choices.config(run.loaded_level).parts if part.product == product)
    losers = (entry.name for entry in result.products if entry.outcome is RunOutcome.LOST)
    return PlayPoint(
        replace(strip_details(result), digest="", events=0, virtual_s=0),  # these depend on whether it was traced
        choices=choices,
        name=judged.offer,
        labels=tuple(dict.fromkeys((offer_label(config), run_label(config, result)))),
        uptime_ppm=round(judged.uptime.value * WHOLE_PPM),
        correctness_ppm=round(judged.truth.value * WHOLE_PPM),
        harm=result_correctness(config.level, judged),
        penalty=judged.truth.spent,
        broken=tuple(name for name, state in judged.contracts.items() if state == "broken"),
        other_losers=tuple(name for name in losers if name != product),
        product=product,
        design=config.design,
    )


def unbeaten_plays(points: Iterable[PlayPoint]) -> list[PlayPoint]:
    """Return the frontier of the finished runs that keep their contracts."""
    counted = (point for point in points if not point.broken and point.outcome is not RunOutcome.PENDING)
    return pareto_frontier(counted, lambda point: point.position)


def best_of(plays: Iterable[RunChoices], measured: Measurements) -> PlayPoint | None:
    return max(filter(None, map(measured.get, plays)), key=lambda point: point.score, default=None)


def timed_moves(choices: RunChoices) -> tuple[Move, ...]:
    return tuple(map(parse_timed_move, choices.moves))


def ends_with_refund(choices: RunChoices) -> bool:
    return bool(choices.moves) and timed_moves(choices)[-1].row.compensates
