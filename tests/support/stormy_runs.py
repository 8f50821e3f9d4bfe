"""A run of each strategy with several faults and moves, and its digest, which a subprocess can compute too."""

from __future__ import annotations

import json
from functools import cache

from capgame.game.headless import run_level
from capgame.game.results.schema import RunResult
from capgame.levels.level import Level
from capgame.strategies import STRATEGIES
from tests.support.every_verb import level

FAULTS = (
    "at: 3s, for: 3s, cut: us | eu, flap: {down: 1s, every: 2s}",
    "at: 4s, for: 2s, pause: n2",
    "at: 5s, for: 2s, crash: n5, disk: wipe",
)
MOVES = (("4.2s", "shed eu 30"), ("5.000001s", "drain n3"), ("7s", "route eu n1"), ("7s", "restart n2"))
SCRIPT = tuple(f"{at} {move}" for at, move in MOVES)


def stormy(strategy: str) -> Level:
    return level(strategy, "tickets" if strategy == "escrow" else "register", faults=FAULTS, duration="10s")


@cache
def whole(strategy: str) -> RunResult:
    return run_level(stormy(strategy), moves=SCRIPT).result


def digests() -> str:
    return json.dumps({strategy: whole(strategy).digest for strategy in STRATEGIES})
