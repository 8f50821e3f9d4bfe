"""Tells a lucky win from an earned one, by making the same choices on other nights."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace

from capgame.analyses.measuring import play_to_end
from capgame.analyses.reruns.crashes import RerunCrashed
from capgame.analyses.reruns.steps import Steps
from capgame.errors import BadInput
from capgame.game.headless import RunChoices
from capgame.game.runs import PlannedRun, ScoredRun
from capgame.levels.level import Level
from capgame.levels.nights import NIGHT_SEEDS, cause_for_seed, seeds_with_cause
from capgame.levels.paging import page_times
from capgame.levels.reference_plays import REFERENCE_PLAY, offer_of_play, winning_plays
from capgame.levels.sections.plays import Play, moves_for_cause
from capgame.sim.moves.parser import parse_timed_move
from capgame.values.page_instants import format_page_instant, resolve_page_instant

MAX_NIGHTS = 5


def play_other_nights(run: ScoredRun) -> Steps[dict[RunChoices, bool]]:
    """Return whether the choices of an unexpected win also win on each of some other nights; empty for other runs.

    In a level with a frontier no win is unexpected, because it invites plays of the player's own.
    """
    level = run.loaded_level
    if not run.result.won or level.debrief.frontier or not _is_unexpected(run):
        return {}
    night = run.level
    pages = page_times(night)
    moves = tuple(f"{format_page_instant(move.at_us, pages)} {move.text}" for move in run.result.moves_done)
    seeds = list(seeds_with_cause(level, night.cause) if level.causes else NIGHT_SEEDS)
    won: dict[RunChoices, bool] = {}
    for seed in [seed for seed in seeds if seed != run.result.seed][:MAX_NIGHTS]:
        choices = replace(run.choices, seed=seed, moves=moves)
        with suppress(BadInput, RerunCrashed):  # that night may lack the page that a move responds to
            other = yield from play_to_end(PlannedRun(level, choices))
            won[choices] = other.won
    return won


def _is_unexpected(run: ScoredRun) -> bool:
    """Return whether the level has winning plays, and the run is like none of them."""
    made = {played.move.verb for played in run.result.moves_done}  # membership tests only
    night = run.level
    needed = [_lesson_verbs(night, play) for play in _winning_plays_tonight(night, run.result.offer)]
    is_like_one = any(not verbs or any(verb in made for verb in verbs) for verbs in needed)
    return bool(winning_plays(run.loaded_level)) and not is_like_one


def _winning_plays_tonight(night: Level, offer: str) -> Iterator[Play]:
    """Yield the plays that win with this offer under the night's cause."""
    for play in winning_plays(night):
        fits_any_cause = not night.causes or play.name == REFERENCE_PLAY
        if offer_of_play(night, play) == offer and (
            fits_any_cause or cause_for_seed(night, play.seed).name == night.cause
        ):
            yield play


def _lesson_verbs(night: Level, play: Play) -> list[str]:
    """Return the verbs of the play's moves; only those of `lesson.without` if the level has that key."""
    lines = moves_for_cause(play.written or play.moves, night.cause)
    verbs = [parse_timed_move(resolve_page_instant(line, None)).verb for line in lines]
    return [verb for verb in verbs if verb in night.lesson.without or not night.lesson.without]
