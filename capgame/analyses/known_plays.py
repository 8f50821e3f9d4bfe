"""The plays that a level knows, as they would be played on one night."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace

from capgame.analyses.plays import canonical_choices
from capgame.errors import BadInput
from capgame.game.config import find_offer
from capgame.game.headless import RunChoices
from capgame.levels.level import Level
from capgame.levels.nights import cause_for_seed, night_cause, resolve_play
from capgame.levels.offer_names import offer_names_by_product
from capgame.levels.reference_plays import (
    REFERENCE_PLAY,
    best_play_name,
    is_fallback,
    named_best_plays,
    offer_of_play,
    winning_plays,
)
from capgame.levels.sections.plays import Play


def known_plays(level: Level, seed: str, product: str, offers: Sequence[str]) -> list[RunChoices]:
    """Return each offer's best play, the level's best known ones and, if its debrief has a frontier, all others."""
    best = [best_known_play(level, seed, product, offer) for offer in offers]
    plays = named_best_plays(level)
    if level.debrief.frontier:
        plays += [play for play in level.plays if not (is_fallback(level, play) or _is_guess(level, play, seed))]
    others = plays_on_night(level, plays, seed)
    return list(dict.fromkeys([*best, *(choices for choices in others if choices.offer in offers)]))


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


def fallback_plays(level: Level, seed: str, offer: str) -> list[RunChoices]:
    """Return the offer's fallbacks that were found on a night with tonight's cause."""
    plays = [play for play in level.plays if is_fallback(level, play) and offer_of_play(level, play) == offer]
    if level.causes:
        plays = [play for play in plays if cause_for_seed(level, play.seed) == night_cause(level, seed)]
    return list(plays_on_night(level, plays, seed))


def plays_on_night(level: Level, plays: Iterable[Play], seed: str) -> Iterator[RunChoices]:
    for play in plays:
        with suppress(BadInput):  # the play responds to a page that this night does not have
            yield canonical_choices(level, replace(RunChoices.of_play(resolve_play(level, play, seed)), seed=seed))


def _is_guess(level: Level, play: Play, seed: str) -> bool:
    """Return whether a play shows how moves go wrong under another cause. If it does well tonight, that is luck."""
    if not level.causes or not play.moves or play in winning_plays(level):
        return False
    return cause_for_seed(level, play.seed) != night_cause(level, seed)
