"""The debrief's first page: the player's run beside the level's other offers on the same night.

`run_rival` and `explain_trade_off` simulate, so the screen runs them in a worker. With several products the page is
about the one that did worst, and a rival replaces that product's offer.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from enum import Enum

from capgame.errors import BadInput
from capgame.game.config import build_workload, find_offer, product_level
from capgame.game.headless import HeadlessRun, RunChoices
from capgame.game.results.schema import ProductResult, RunResult
from capgame.game.scoring.budgets import RunOutcome
from capgame.levels.level import Level
from capgame.levels.nights import resolve_play
from capgame.levels.reference_plays import REFERENCE_PLAY, offer_of_play, winning_plays
from capgame.levels.sections.plays import Play
from capgame.strategies.cap import CapLabel
from capgame.values.units import WHOLE_PPM
from capgame.views.analysis.rerun import rerun_night
from capgame.views.briefing.cards import offer_label, offer_names_by_product
from capgame.views.debrief.cap_labels import STRICT_MODELS, run_label
from capgame.views.debrief.theorem import CustomerExample, failed_customer, theorem_sentence
from capgame.views.debrief.view import OfferView, weakest_product


class PlaySource(Enum):
    """Where the moves of a run on the chart came from."""

    BY_YOU = "you"
    BEST = "best"  # the play called `best OFFER`, or the reference
    WINNING = "winning"  # another play that the level claims a win for
    # No moves at all.
    ALONE = "alone"


@dataclass(frozen=True, slots=True)
class TradeOffPoint:
    name: str
    played: PlaySource
    label: CapLabel
    uptime_ppm: int
    correctness_ppm: int
    outcome: RunOutcome
    broken: tuple[str, ...]  # names of the broken contracts
    moves: tuple[str, ...] = ()  # only the verb of each: its targets would give the solution away
    knobs: Mapping[str, str] = field(default_factory=dict)  # as planned
    changed_label: CapLabel | None = None  # the run's label, if its moves or its history contradict the offer's


@dataclass(frozen=True, slots=True)
class ProductOutcome:
    name: str
    offer: str
    outcome: RunOutcome


@dataclass(frozen=True, slots=True)
class TradeOffExplanation:
    customer: CustomerExample
    theorem: str


@dataclass(frozen=True, slots=True)
class RivalOffer:
    """`point` is None while it is `pending`, and if it could not be run."""

    offer: OfferView
    point: TradeOffPoint | None = None
    pending: bool = True


@dataclass(frozen=True, slots=True)
class TradeOffView:
    product: str  # empty if the level has a single product
    promised_uptime_ppm: int
    promised_correctness_ppm: int
    yours: TradeOffPoint  # the player's run
    rivals: tuple[RivalOffer, ...]
    stale_allowed: bool  # correctness is then weaker than the consistency of CAP
    explanation: TradeOffExplanation | None = None
    explaining: bool = True  # the explanation is still being computed
    products: tuple[ProductOutcome, ...] = ()  # empty if the level has a single product

    @property
    def lost_by_response(self) -> bool:
        """Whether the player lost, and the same strategy with the same settings won this night with other moves."""
        same_offer = next((rival.point for rival in self.rivals if rival.offer.chosen), None)
        if same_offer is None or self.yours.outcome is not RunOutcome.LOST:
            return False
        return same_offer.outcome is RunOutcome.WON and same_offer.knobs == self.yours.knobs


def trade_off_view(level: Level, result: RunResult, offers: Sequence[OfferView]) -> TradeOffView:
    """Build the page from what is known without another run.

    After a loss the player's own offer is a rival too, if the level has a play for it. That shows whether the strategy
    or the moves were to blame.
    """
    product = weakest_product(result)
    own_play = result.outcome is RunOutcome.LOST and _has_other_moves(level, result)
    rivals = tuple(RivalOffer(offer) for offer in offers if own_play or not offer.chosen)
    yours = trade_off_point(level, result, product, PlaySource.BY_YOU)
    promised = (round(budget.slo * WHOLE_PPM) for budget in (result.uptime, result.truth))
    part = next((product_level(level, entry) for entry in level.products if entry.name == product), level)
    stale_allowed = build_workload(part).checked_as(part.score.model) not in STRICT_MODELS
    products = tuple(ProductOutcome(entry.name, entry.offer, entry.outcome) for entry in result.products)
    return TradeOffView(product, next(promised), next(promised), yours, rivals, stale_allowed, products=products)


def run_rival(level: Level, product: str, offer: str, seed: str) -> TradeOffPoint:
    run, played = play_rival(level, product, offer, seed)
    return trade_off_point(level, run.result, product, played)


def play_rival(level: Level, product: str, offer: str, seed: str) -> tuple[HeadlessRun, PlaySource]:
    """Run an offer on a night with the first of its known plays that fits the night, else with no moves."""
    for play, played in _known_plays(level, product, offer):
        try:
            choices = replace(RunChoices.of_play(resolve_play(level, play, seed)), seed=seed)
            return choices.run(level, traced=False), played
        except BadInput:  # the play responds to a page that this night does not have
            continue
    return RunChoices(offer, seed).run(level, traced=False), PlaySource.ALONE


def explain_trade_off(level: Level, result: RunResult) -> TradeOffExplanation:
    run = rerun_night(level, result)
    return TradeOffExplanation(failed_customer(run), theorem_sentence(run))


def _known_plays(level: Level, product: str, offer: str) -> list[tuple[Play, PlaySource]]:
    """Return the plays that use the product's offer, best first. Ties go to a play with exactly this level offer."""
    name = offer_names_by_product(find_offer(level, offer))[product]

    def matching_plays(plays: Sequence[Play]) -> list[Play]:
        matching = [
            play
            for play in plays
            if offer_names_by_product(find_offer(level, offer_of_play(level, play)))[product] == name
        ]
        return sorted(matching, key=lambda play: (play.name != REFERENCE_PLAY, offer_of_play(level, play) != offer))

    best = [
        play
        for play in level.plays
        if play.name == REFERENCE_PLAY or play.name.split() == ["best", offer_of_play(level, play)]
    ]
    return [
        *((play, PlaySource.BEST) for play in matching_plays(best)),
        *((play, PlaySource.WINNING) for play in matching_plays(winning_plays(level)) if play not in best),
    ]


def _has_other_moves(level: Level, result: RunResult) -> bool:
    """Return whether the best known play of the played offer differs from what the player did."""
    plays = _known_plays(level, weakest_product(result), result.offer)
    return any(play.moves or play.written or play.knobs or result.moves_done for play, _ in plays[:1])


def trade_off_point(level: Level, result: RunResult, product: str, played: PlaySource) -> TradeOffPoint:
    judged: RunResult | ProductResult = next((entry for entry in result.products if entry.name == product), result)
    config = next(part for part in RunChoices.of_result(result, level).config(level).parts if part.product == product)
    label = offer_label(config)
    final_label = run_label(config, result)
    broken = tuple(name for name, state in judged.contracts.items() if state == "broken")
    uptime, correctness = (round(budget.value * WHOLE_PPM) for budget in (judged.uptime, judged.truth))
    moves = tuple(played.move.verb for played in result.moves_done)
    point = TradeOffPoint(judged.offer, played, label, uptime, correctness, judged.outcome, broken, moves, judged.knobs)
    return point if final_label is label else replace(point, changed_label=final_label)
