"""Compares a run with the plays that its level knows, and with variations of the best of those."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from capgame.analyses.anchors import with_prompt_recovery
from capgame.analyses.known_plays import fallback_plays, known_plays, plays_on_night
from capgame.analyses.measuring import PlayTable
from capgame.analyses.plays import Measurements, PlayPoint, best_of, canonical_choices, ends_with_refund, timed_moves
from capgame.analyses.space import Candidate, PlaySpace
from capgame.game.headless import RunChoices
from capgame.game.runs import PlannedRun
from capgame.levels.level import Level
from capgame.levels.placement import PLACE
from capgame.levels.reference_plays import winning_plays


@dataclass(frozen=True, slots=True)
class Comparison:
    known: tuple[RunChoices, ...]  # the plays that the run is compared with, which may include its own
    without_moves: PlayPoint | None  # None if the run made no move, or was stopped


async def compare_run(table: PlayTable, yours: PlayPoint, offers: Sequence[str]) -> Comparison:
    """Measure the plays that a run is compared with, of the `offers` that its player may see."""
    result = yours.result
    is_whole = result.stopped_us is None
    if is_whole:
        table.points[yours.choices] = yours
    idle = [replace(yours.choices, moves=())] if is_whole and result.moves_done else []
    known = await measure_known_plays(table, yours.choices, offers, result.score if result.won else 0, idle)
    return Comparison(known, table.points[idle[0]] if idle else None)


async def find_matched_score(table: PlayTable, yours: PlayPoint, known: Sequence[RunChoices]) -> int | None:
    """Return the best score of the `known` plays if the run has won with at least as much, or else None.

    The run's settings or moves must also have gained something.
    """
    best = best_of(known, table.points)
    is_comparable = yours.won and bool(winning_plays(table.level)) and all(table.points[play] for play in known)
    if best is None or not is_comparable or best.score > yours.score:
        return None
    presets = RunChoices(yours.result.offer, yours.result.seed)
    await table.measure([presets])
    untouched = table.points[presets]
    return best.score if untouched and untouched.score < yours.score else None


async def measure_known_plays(
    table: PlayTable, own: RunChoices, offers: Sequence[str], winning_score: int = 0, extra: Sequence[RunChoices] = ()
) -> tuple[RunChoices, ...]:
    """Measure the plays that the player's `own` is compared with, and return them. `extra` ones are only measured.

    The winning plays of other `offers` are worth the wait only if the player's `winning_score` is still unbeaten, or
    if no play has three stars yet. With several products, each of them belongs to some row.
    """
    level = table.level
    winners = list(plays_on_night(level, winning_plays(level), own.seed))
    plays = known_plays(level, own.seed, table.product, offers)
    plays += [play for play in winners if table.product or play.offer in offers]
    borrowers = _offers_without_design(level, offers, winners)
    plays += _on_own_placement(PlannedRun(level, own), borrowers)
    await table.measure([*extra, *plays], _only_refunding_plays(level, plays))
    known = list(plays)
    best = best_of(plays, table.points)
    if best is None:
        return tuple(dict.fromkeys(known))

    if best.score <= winning_score or best.stars < 3:
        await table.measure(winners)
        known += winners
        best = best_of(known, table.points) or best
    prompt = with_prompt_recovery(level, best.choices)
    await table.measure([prompt])
    best = best_of([best.choices, prompt], table.points) or best

    crashed = {play.offer for play in plays if table.points[play] is None}
    working = [offer for offer in borrowers if offer not in crashed]
    borrowed = list(_borrowed_plays(PlannedRun(level, best.choices), working))
    await table.measure(borrowed, _only_refunding_plays(level, [*plays, *borrowed]))
    known += [prompt, *borrowed]
    second_tries = list(_second_tries(level, known, table.points))
    await table.measure(second_tries)
    known += second_tries
    if not level.moves.refund_window:  # where refunds close early, a player can't know the amount either
        refunding = list(_best_refunding_plays([best.choices, *plays, *borrowed], table.points))
        known += await _measure_exact_refunds(table, refunding)
    return tuple(dict.fromkeys(known))


def _second_tries(level: Level, plays: Sequence[RunChoices], measured: Measurements) -> Iterator[RunChoices]:
    """For each offer whose plays all lose, yield the best of them without its moves, and the offer's fallbacks."""
    for offer in dict.fromkeys(play.offer for play in plays):
        best = best_of((play for play in plays if play.offer == offer), measured)
        if best is None or best.won:
            continue
        if best.choices.moves:  # they were written for another night
            yield replace(best.choices, moves=())
        yield from fallback_plays(level, best.choices.seed, offer)


def _only_refunding_plays(level: Level, plays: Sequence[RunChoices]) -> list[RunChoices]:
    """Return the plays that are their offer's only one to end with a refund, and so will be tried without it too."""
    if level.moves.refund_window:
        return []
    refunding = [play for play in dict.fromkeys(plays) if ends_with_refund(play)]
    counts = Counter(play.offer for play in refunding)
    return [play for play in refunding if counts[play.offer] == 1]


async def _measure_exact_refunds(table: PlayTable, plays: Sequence[RunChoices]) -> list[RunChoices]:
    """Measure each play without its closing refund, and with one for just the tickets that this left unhonoured.

    A written play has one amount for all nights, whereas a player sees tonight's.
    """
    without_refund = {play: replace(play, moves=play.moves[:-1]) for play in plays}
    for play, without in without_refund.items():
        point = table.points[play]
        if point and point.without_refund:
            table.points.setdefault(without, point.without_refund)
    await table.measure(without_refund.values())
    variations = []
    for play, without in without_refund.items():
        variations.append(without)
        point = table.points[without]
        if point and point.refundable:
            written = timed_moves(play)[-1]
            refund = replace(written, args=(*written.args[:-1], str(point.refundable)))
            variations.append(replace(play, moves=(*without.moves, refund.line)))
    await table.measure(variations)
    return variations


def _offers_without_design(level: Level, offers: Sequence[str], winners: Sequence[RunChoices]) -> list[str]:
    """Return the offers that may borrow another's play. With placement, their own winning design suits them better."""
    if level.placement is None:
        return list(offers)
    return [offer for offer in offers if all(play.offer != offer for play in winners)]


def _on_own_placement(own: PlannedRun, offers: Sequence[str]) -> list[RunChoices]:
    """Return each offer with the player's placement and no moves; nothing if the level has no placement."""
    if own.loaded_level.placement is None:
        return []
    placement = tuple((name, text) for name, text in own.choices.knobs if name == PLACE)
    return [canonical_choices(own.loaded_level, RunChoices(offer, own.choices.seed, placement)) for offer in offers]


def _best_refunding_plays(plays: Sequence[RunChoices], measured: Measurements) -> Iterator[RunChoices]:
    """Yield each offer's best play among those that end with a refund."""
    refunding = [play for play in plays if ends_with_refund(play)]
    for offer in dict.fromkeys(play.offer for play in refunding):
        if best := best_of((play for play in refunding if play.offer == offer), measured):
            yield best.choices


def _borrowed_plays(run: PlannedRun, offers: Sequence[str]) -> Iterator[RunChoices]:
    """Yield each other offer with the play's placement and the moves that it has, then also with its settings."""
    choices = run.choices
    space = PlaySpace(run.loaded_level, choices.seed)
    model = Candidate(choices.offer, choices.knobs, timed_moves(choices))
    for offer in offers:
        if offer == choices.offer:
            continue
        candidate = space.with_offer(model, offer)
        borrowed = RunChoices(offer, choices.seed, candidate.knobs, tuple(move.line for move in candidate.moves))
        yield canonical_choices(run.loaded_level, borrowed)
        settable = space.planned_values(candidate)
        knobs = tuple((name, value) for name, value in choices.knobs if name in settable)
        if knobs and space.is_legal(Candidate(offer, knobs, candidate.moves)):
            yield canonical_choices(run.loaded_level, replace(borrowed, knobs=knobs))
