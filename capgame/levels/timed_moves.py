"""Which of a script's moves are made on a night, and when.

A move may be timed from a page and limited to some causes, as in `page 1 + 2s restart n1 if dead`.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable

from capgame.errors import BadInput, Problem, suggest_name
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.levels.paging import page_times
from capgame.levels.scenarios import nights_by_scenario
from capgame.levels.sections.causes import OR_KEYWORD, split_causes
from capgame.levels.sections.plays import moves_for_cause, split_cause_condition
from capgame.sim.moves import Move
from capgame.sim.moves.parser import parse_timed_move
from capgame.values.page_instants import resolve_page_instant
from capgame.values.units import format_duration


def moves_on_night(night: Level, lines: Iterable[str]) -> list[Move]:
    """Return the moves that a night has room for, with clock times, earliest first. Ties keep their order.

    It leaves out those for other causes, those whose page does not ring, and those that come after the shift.
    """
    moves = []
    for text in moves_for_cause(tuple(lines), night.cause):
        try:
            moves.append(_move_within_shift(night, text))
        except BadInput:
            continue
    return sorted(moves, key=lambda move: move.at or 0)


def parse_written_move(level: Level, line: str, thing: str = "move") -> Move:
    """Parse a move whatever the night, and check its `if`. A time from a page counts from 0. Raises BadInput."""
    text, condition = split_cause_condition(line)
    causes = [cause.name for cause in level.causes]
    for name in split_causes(condition) if condition else ():
        if not causes:
            raise BadInput(Problem(thing, name, tr("loader.no-causes"), tr("loader.causes-advice")))
        if name not in causes:
            advice = suggest_name(name, causes)
            if " " in name or "," in name:  # the closest name to `not east` is the opposite of what was meant
                advice = tr("drill.join-with-or", example=f" {OR_KEYWORD} ".join(causes[:2]))
            raise BadInput(Problem(thing, name, tr("drill.a-cause-of", level=level.id), advice))
    return parse_timed_move(resolve_page_instant(text, None, thing), thing)


def check_move_time(night: Level, seed: str, line: str, thing: str = "move") -> None:
    """Raise BadInput if a move for this night's cause lacks its page, or comes after the shift.

    In a drill, it is enough that one of the scenarios has room for the move.
    """
    if moves_on_night(night, [line]):
        return
    nights = list(nights_by_scenario(night, seed).values()) if night.drill else [night]
    check_move_on_any_night(nights, line, thing)


def check_move_on_any_night(nights: Collection[Level], line: str, thing: str = "move") -> None:
    """Raise BadInput if a move is for some of these nights, and none of them has room for it."""
    if any(moves_on_night(night, [line]) for night in nights):
        return
    for night in nights:
        for text in moves_for_cause((line,), night.cause):
            _move_within_shift(night, text, thing)


def _move_within_shift(night: Level, text: str, thing: str = "move") -> Move:
    move = parse_timed_move(resolve_page_instant(text, page_times(night), thing), thing)
    assert move.at is not None, "parse_timed_move requires a time"
    if move.at >= night.duration_us:
        advice = tr("console.shift-lasts", duration_us=format_duration(night.duration_us))
        raise BadInput(Problem(thing, text, tr("console.within-shift"), advice))
    return move
