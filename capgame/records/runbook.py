"""Converts between the moves of a shift and those that are kept with a design."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from capgame.errors import BadInput
from capgame.game.config import RunConfig
from capgame.game.headless import build_move_script
from capgame.game.operator.rules import supports_verb
from capgame.game.runs import ScoredRun
from capgame.game.script import TimedMoves
from capgame.levels.paging import page_times
from capgame.records.designs import KeptMove, Runbook, SavedDesign
from capgame.sim.moves import Move
from capgame.values.page_instants import format_page_instant


def keep_moves(config: RunConfig, moves: TimedMoves) -> Runbook:
    """Return the moves of a shift, each timed from the latest page before it."""
    level = config.level
    scenario = level.cause if level.drill else ""
    pages = page_times(level)
    return tuple(
        KeptMove(f"{format_page_instant(at, pages)} {move.text}", scenario, config.placement) for at, move in moves
    )


def schedule_move(config: RunConfig, kept: KeptMove) -> tuple[int, Move] | None:
    """Return a move with its time on this night. None if it is another scenario's, or the design doesn't allow it."""
    try:
        script = build_move_script(config, [kept.written])
    except BadInput:
        return None
    for at, move in script:
        if supports_verb(config, move.verb):
            return at, replace(move, at=None)
    return None


def schedule_moves(config: RunConfig, runbook: Iterable[KeptMove]) -> list[tuple[KeptMove, int, Move]]:
    """Return the moves that can be submitted on this night, with their times, earliest first."""
    scheduled = []
    for kept in runbook:
        timed = schedule_move(config, kept)
        if timed is not None:
            scheduled.append((kept, *timed))
    return sorted(scheduled, key=lambda entry: entry[1])


def design_of(run: ScoredRun, runbook: Runbook) -> SavedDesign:
    """Return what the save keeps of a finished run's design."""
    result = run.result
    knobs = tuple(sorted((name, value) for name, value in run.plan_knobs.items() if value))
    points = result.uptime.points + result.truth.points
    return SavedDesign(result.offer, knobs, result.seed, runbook, result.stars, result.score, points)


def design_of_shift(run: ScoredRun) -> SavedDesign:
    """Return a shift's design, with the moves that took effect."""
    moves = tuple((move.at_us, move.move) for move in run.result.moves_done)
    return design_of(run, keep_moves(run.planned.config(), moves))
