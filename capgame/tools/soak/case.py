"""A soak case is a level with one offer, its strategy, and one play, which holds its moves."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace

from capgame.game.config import configure_run
from capgame.game.headless import build_move_script
from capgame.levels.level import Level
from capgame.levels.sections.cluster import RateStep
from capgame.levels.sections.plays import Play
from capgame.sim.moves import Move
from capgame.sim.moves.parser import parse_timed_move

PLAY_NAME = "soak"


def case_moves(level: Level) -> tuple[Move, ...]:
    return tuple(parse_timed_move(text) for play in level.plays[:1] for text in play.moves)


def case_script(level: Level) -> list[tuple[int, Move]]:
    """Return the moves with their times. Raises BadInput if the level does not allow one."""
    return build_move_script(configure_run(level), [move.line for move in case_moves(level)])


def with_moves(level: Level, moves: Sequence[Move]) -> Level:
    """Return the case with these moves instead, and with move rules that allow them."""
    timed = sorted(moves, key=lambda move: move.at or 0)
    play = Play(PLAY_NAME, moves=tuple(move.line for move in timed))
    verbs = tuple(dict.fromkeys(move.verb for move in timed))
    knobs = tuple(dict.fromkeys(move.args[0] for move in timed if move.knob_change))
    return replace(level, plays=(play,), moves=replace(level.moves, allow=verbs, knobs=knobs))


def without_traffic(level: Level, groups: Collection[str]) -> Level:
    """Return the case with idle clients in the regions `groups`, for its explicit requests, and none elsewhere."""
    regions = tuple(
        replace(region, clients=(RateStep(0, 0),) if region.name in groups else ()) for region in level.cluster.regions
    )
    return replace(level, cluster=replace(level.cluster, regions=regions))


def without_retries(level: Level) -> Level:
    requests = tuple(replace(request, retry=False) for request in level.requests)
    return replace(level, workload=replace(level.workload, retry=0, identity=True), requests=requests)
