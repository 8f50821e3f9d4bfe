"""Plays of one night as measured points, and the plays that a level knows.

With several products, a point has the figures of one `product`, and the score of the whole run.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace

from capgame.analyses.anchors import with_prompt_recovery
from capgame.analyses.space import Candidate, PlaySpace
from capgame.errors import BadInput
from capgame.game.config import configure_run, find_offer
from capgame.game.crashes import RunCrash
from capgame.game.decisions import describe_knob, describe_timed_move
from capgame.game.headless import RunChoices, build_move_script
from capgame.game.placement import Design
from capgame.game.results.schema import ProductResult, RunResult
from capgame.game.scoring.budgets import RunOutcome
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.levels.nights import cause_for_seed, resolve_play
from capgame.levels.placement import PLACE, Placement, format_placement
from capgame.levels.reference_plays import (
    REFERENCE_PLAY,
    best_play_name,
    named_best_plays,
    offer_of_play,
    winning_plays,
)
from capgame.levels.sections.plays import Play
from capgame.moves import Move
from capgame.moves.parser import parse_timed_move
from capgame.reruns.outcome import TrialOutcome, summarize
from capgame.reruns.runner import run_trial
from capgame.strategies.cap import CapLabel
from capgame.values.pareto import pareto_frontier
from capgame.values.units import WHOLE_PPM
from capgame.views.briefing.cards import offer_label, offer_names_by_product
from capgame.views.debrief.cap_labels import run_label
from capgame.views.wording.correctness import CorrectnessUsage, result_correctness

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


def measure_play(level: Level, choices: RunChoices, product: str) -> PlayPoint | RunCrash:
    outcome = run_trial(level, choices)
    return outcome.crash or play_point(level, outcome.result, product)


def play_point(level: Level, result: RunResult, product: str) -> PlayPoint:
    choices = canonical_choices(level, RunChoices.of_result(result, level))
    judged: RunResult | ProductResult = next((entry for entry in result.products if entry.name == product), result)
    config = next(part for part in choices.config(level).parts if part.product == product)
    losers = (entry.name for entry in result.products if entry.outcome is RunOutcome.LOST)
    return PlayPoint(
        replace(summarize(result), digest="", events=0, virtual_s=0),  # these depend on whether it was traced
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


def known_plays(level: Level, seed: str, product: str, offers: Sequence[str]) -> list[RunChoices]:
    """Return each offer's best play, the level's best known ones and, if its debrief has a frontier, all others."""
    best = [best_known_play(level, seed, product, offer) for offer in offers]
    plays = named_best_plays(level)
    if level.debrief.frontier:
        plays += [play for play in level.plays if not _is_guess(level, play, seed)]
    others = plays_on_night(level, plays, seed)
    return list(dict.fromkeys([*best, *(choices for choices in others if choices.offer in offers)]))


def compared_plays(
    level: Level, own: RunChoices, product: str, offers: Sequence[str], measured: Measurements, winning_score: int = 0
) -> Iterator[RunChoices]:
    """Yield the plays that the player's `own` is compared with. The caller adds each to `measured` before the next.

    The winning plays of other `offers` are worth the wait only if the player's `winning_score` is still unbeaten, or
    if no play has three stars yet. With several products, each of them belongs to some row.
    """
    winners = list(plays_on_night(level, winning_plays(level), own.seed))
    plays = known_plays(level, own.seed, product, offers)
    plays += [play for play in winners if product or play.offer in offers]
    borrowers = _offers_without_design(level, offers, winners)
    plays += _on_own_placement(level, own, borrowers)
    yield from plays
    if (best := best_of(plays, measured)) is None:
        return
    if best.score <= winning_score or best.stars < 3:
        yield from winners
        best = best_of([*plays, *winners], measured) or best
    prompt = with_prompt_recovery(level, best.choices)
    yield prompt
    best = best_of([best.choices, prompt], measured) or best
    crashed = {play.offer for play in plays if measured.get(play) is None}
    borrowers = [offer for offer in borrowers if offer not in crashed]
    borrowed = list(_borrowed_plays(level, best.choices, borrowers))
    yield from borrowed
    if not level.moves.refund_window:  # where refunds close early, a player can't know the amount either
        for play in _best_refunding_plays([best.choices, *plays, *borrowed], measured):
            yield from _with_exact_refund(play, measured)


def _offers_without_design(level: Level, offers: Sequence[str], winners: Sequence[RunChoices]) -> list[str]:
    """Return the offers that may borrow another's play. With placement, their own winning design suits them better."""
    if level.placement is None:
        return list(offers)
    return [offer for offer in offers if all(play.offer != offer for play in winners)]


def _on_own_placement(level: Level, own: RunChoices, offers: Sequence[str]) -> list[RunChoices]:
    """Return each offer with the player's placement and no moves; nothing if the level has no placement."""
    if level.placement is None:
        return []
    placement = tuple((name, text) for name, text in own.knobs if name == PLACE)
    return [canonical_choices(level, RunChoices(offer, own.seed, placement)) for offer in offers]


def _best_refunding_plays(plays: Sequence[RunChoices], measured: Measurements) -> Iterator[RunChoices]:
    """Yield each offer's best play among those that end with a refund."""
    refunding = [play for play in plays if play.moves and timed_moves(play)[-1].row.compensates]
    for offer in dict.fromkeys(play.offer for play in refunding):
        if best := best_of((play for play in refunding if play.offer == offer), measured):
            yield best.choices


def _with_exact_refund(play: RunChoices, measured: Measurements) -> Iterator[RunChoices]:
    """Yield the play without its closing refund, and then with one for just the tickets that this left unhonoured.

    A written play has one amount for all nights, whereas a player sees tonight's.
    """
    without = replace(play, moves=play.moves[:-1])
    yield without
    point = measured[without]
    if point and point.refundable:
        written = timed_moves(play)[-1]
        refund = replace(written, args=(*written.args[:-1], str(point.refundable)))
        yield replace(play, moves=(*without.moves, refund.line))


def _borrowed_plays(level: Level, play: RunChoices, offers: Sequence[str]) -> Iterator[RunChoices]:
    """Yield each other offer with the play's placement and the moves that it has, then also with its settings."""
    space = PlaySpace(level, play.seed)
    model = Candidate(play.offer, play.knobs, timed_moves(play))
    for offer in offers:
        if offer == play.offer:
            continue
        candidate = space.with_offer(model, offer)
        borrowed = RunChoices(offer, play.seed, candidate.knobs, tuple(move.line for move in candidate.moves))
        yield canonical_choices(level, borrowed)
        settable = space.planned_values(candidate)
        knobs = tuple((name, value) for name, value in play.knobs if name in settable)
        if knobs and space.is_legal(Candidate(offer, knobs, candidate.moves)):
            yield canonical_choices(level, replace(borrowed, knobs=knobs))


def best_of(plays: Iterable[RunChoices], measured: Measurements) -> PlayPoint | None:
    return max(filter(None, map(measured.get, plays)), key=lambda point: point.score, default=None)


def _is_guess(level: Level, play: Play, seed: str) -> bool:
    """Return whether a play shows how moves go wrong under another cause. If it does well tonight, that is luck."""
    if not level.causes or not play.moves or play in winning_plays(level):
        return False
    return cause_for_seed(level, play.seed) != cause_for_seed(level, seed)


def best_known_play(level: Level, seed: str, product: str, offer: str) -> RunChoices:
    """Return the reference, `best OFFER` or a winning play that uses the product's offer; else the offer alone."""

    def pick(name: str) -> str:
        return offer_names_by_product(find_offer(level, name))[product]

    named = [play for play in level.plays if play.name in (REFERENCE_PLAY, best_play_name(offer_of_play(level, play)))]
    plays = [play for play in (*named, *winning_plays(level)) if pick(offer_of_play(level, play)) == pick(offer)]
    plays.sort(key=lambda play: (play.name != REFERENCE_PLAY, play not in named, offer_of_play(level, play) != offer))
    for choices in plays_on_night(level, plays, seed):
        if pick(choices.offer) == pick(offer):  # the reference may take another offer under tonight's cause
            return choices
    return RunChoices(offer, seed)


def plays_on_night(level: Level, plays: Iterable[Play], seed: str) -> Iterator[RunChoices]:
    for play in plays:
        with suppress(BadInput):  # the play responds to a page that this night does not have
            yield canonical_choices(level, replace(RunChoices.of_play(resolve_play(level, play, seed)), seed=seed))


def describe_play(level: Level, choices: RunChoices) -> list[str]:
    """Return a play's placement, its changed settings and its moves."""
    start = {PLACE: format_placement(level.placement.start)} if level.placement else {}
    settings = [describe_knob(level, name, value) for name, value in (start | dict(choices.knobs)).items()]
    moves = [describe_timed_move(move.text, move.at or 0) for move in timed_moves(choices)]
    return [*settings, *moves] or [tr("screens.no-moves")]


def timed_moves(choices: RunChoices) -> tuple[Move, ...]:
    return tuple(map(parse_timed_move, choices.moves))
