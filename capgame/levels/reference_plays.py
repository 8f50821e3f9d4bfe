"""What a level's plays say about winning it: its par, and which offers are known to win."""

from __future__ import annotations

from capgame.levels.expectations import ClaimFailed, Expectation
from capgame.levels.level import Level
from capgame.levels.scenarios import nights_by_scenario
from capgame.levels.sections.plays import Play, moves_for_cause
from capgame.levels.timed_moves import moves_on_night

REFERENCE_PLAY = "reference"  # the play that proves that a level can be won


def par_moves(level: Level) -> int | None:
    """Return the number of moves in the reference play under the cause that needs most, or None without one.

    A drill plays every cause, so its par counts the moves of all.
    """
    play = next((play for play in level.plays if play.name == REFERENCE_PLAY), None)
    if play is None:
        return None
    moves = play.written or play.moves
    if level.drill:
        return sum(len(moves_on_night(night, moves)) for night in nights_by_scenario(level).values())
    return max((len(moves_for_cause(moves, cause.name)) for cause in level.causes), default=len(moves))


_BEST_LOSING_RESULT = {"outcome": "lost", "stars": 0, "score": 499}


def winning_offers(level: Level) -> list[str]:
    """Return the names of the offers for which some play claims a win."""
    winners = winning_plays(level)
    return [offer.name for offer in level.offers if any(offer_of_play(level, play) == offer.name for play in winners)]


def winning_plays(level: Level) -> list[Play]:
    """Return the plays that claim a win, except fallbacks: a win on a few nights says little about the level."""
    return [play for play in level.plays if _claims_a_win(play) and not is_fallback(level, play)]


def _claims_a_win(play: Play) -> bool:
    """Return whether the play has a claim that no losing result can satisfy."""
    claims = (Expectation.parse(text) for text in play.expect if text.split()[0] in _BEST_LOSING_RESULT)
    return any(isinstance(claim.judge(_BEST_LOSING_RESULT), ClaimFailed) for claim in claims)


def offer_of_play(level: Level, play: Play) -> str:
    return play.strategy or level.offers[0].name


def best_play_name(offer: str) -> str:
    return f"best {offer}"


def fallback_name(offer: str, seed: str) -> str:
    return f"fallback {offer} {seed}"


def is_fallback(level: Level, play: Play) -> bool:
    """Return whether a play is named `fallback OFFER SEED`: it is for the nights that the offer's best plays lose."""
    return play.name == fallback_name(offer_of_play(level, play), play.seed)


def named_best_plays(level: Level) -> list[Play]:
    """Return the reference, each `best OFFER`, and the plays whose names start with `best known`."""
    plays = []
    for play in level.plays:
        names = REFERENCE_PLAY, best_play_name(offer_of_play(level, play))
        if play.name in names or play.name.startswith(best_play_name("known")):
            plays.append(play)
    return plays
