"""Numbered runs: every level and some weeks, with reference, idle and random moves."""

from __future__ import annotations

from dataclasses import replace
from functools import cache
from random import Random

from capgame.errors import BadInput
from capgame.game.headless import RunChoices, build_move_script
from capgame.game.operator.rules import offered_moves
from capgame.levels.catalogue import load_all_levels
from capgame.levels.nights import NIGHT_SEEDS, resolve_play
from capgame.levels.paging import page_times
from capgame.sim.moves.validation import enumerate_moves
from capgame.values.units import format_duration

STYLES = ("random", "reference", "idle", "random")
TICK_US = 100_000


@cache
def levels():
    return load_all_levels()


def scenario(number):
    """Return a run's level (None for a week), its style, and the generator for its other choices.

    Each round plays every level once and then a week. Four rounds play each of them in every style.
    """
    round_, index = divmod(number, len(levels()) + 1)
    level = levels()[index] if index < len(levels()) else None
    return level, STYLES[(round_ + index) % len(STYLES)], Random(number)


def level_choices(level, style, rng):
    seed = rng.choice(NIGHT_SEEDS)
    play = next((play for play in level.plays if play.name == "reference"), None)
    if style == "reference" and play is not None:
        choices = RunChoices.of_play(resolve_play(level, play, seed))
        try:
            build_move_script(choices.config(level), choices.moves)
        except BadInput:  # the play responds to a page that this night does not have
            return RunChoices.of_play(resolve_play(level, play))
        return choices
    choices = RunChoices(rng.choice(level.offers).name, seed)
    if style == "idle":
        return choices
    setting = choices.config(level)
    moves = random_moves(offered_moves(setting), min(page_times(setting.level), default=0), level.duration_us, rng)
    return replace(choices, moves=tuple(f"{format_duration(at)} {text}" for at, text in moves))


def night_moves(week, style, rng):
    """Return the moves for the night that has just begun, as (time since dusk, text)."""
    if style == "idle":
        return []
    if style == "reference":
        return sorted(rng.choice(week.tonight.runbook_scripts), key=lambda timed: timed[0])
    return random_moves(
        week.session.legal_moves, week.tonight.first_page_us, week.session.duration - week.session.now, rng
    )


def random_moves(board, since, until, rng):
    times = sorted(rng.randrange(since, until, TICK_US) for _ in range(rng.randint(1, 6)))
    return [(at, move.text) for at in times if (move := random_move(board, rng))]


def random_move(board, rng):
    """Return a legal move, or None if there is none. Each verb is equally likely."""
    by_verb = {}
    for move in enumerate_moves(board):
        by_verb.setdefault(move.verb, []).append(move)
    return rng.choice(rng.choice(list(by_verb.values()))) if by_verb else None
