"""Decides which safety claim a case must satisfy, given its strategy, knobs, workload, faults and moves.

1. `Strategy.voids` lists the conditions that void a claim. A case that has one is only required not to crash.
2. A strategy that `rejoins` keeps its claim while fewer than half of its disks are wiped, and no majority of any
   membership that it is reconfigured to.
3. Retries without a request identity look like new updates, so they void every claim.
4. The author may never have thought of the conditions in the default `Strategy.void`. A case that has only such
   inherited ones is still checked. Its failure is shown, but is no violation.

`capgame.game.puzzles.claims` defines which anomalies violate a claim.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import replace

from capgame.game.config import RunConfig, build_workload, configure_run
from capgame.game.puzzles.claims import SafetyClaim, claim_of_model
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.sim.moves import Move, MoveKind
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import WIPE
from capgame.sim.workloads.base import Workload
from capgame.strategies import STRATEGIES
from capgame.strategies.strategy import Strategy
from capgame.strategies.user_strategies import is_users_class
from capgame.tools.soak.case import case_moves, with_moves

RETRY = "retry"  # in `Strategy.void`: a client resends an update


def claim_for(config: RunConfig, despite: Collection[str] = ()) -> SafetyClaim:
    """Return the claim for this case, as if the conditions `despite` did not void it."""
    workload = build_workload(config.level)
    why = _void_reason(config, workload, despite)
    model = "" if why else config.strategy.claim(config.knobs, workload.sequential)
    return replace(claim_of_model(model, workload), why=why)


def broken_assumptions(config: RunConfig) -> tuple[str, ...]:
    """Return the conditions in the case that void its claim, in order of occurrence."""
    level = config.level
    voiding = config.strategy.voids(config.knobs, build_workload(level).sequential)
    return tuple(dict.fromkeys(word for word in voiding_candidates(level, case_moves(level)) if word in voiding))


def inherited_assumptions(config: RunConfig) -> tuple[str, ...]:
    """Return the default `void` if a user's strategy has all of it, as with `void = (*Strategy.void, "retry")`."""
    voiding = config.strategy.voids(config.knobs, build_workload(config.level).sequential)
    return Strategy.void if is_users_class(config.strategy) and {*Strategy.void} <= {*voiding} else ()


def without_condition(case: Level, condition: str) -> Level:
    """Return the case without the faults and moves that `Strategy.void` calls `condition`."""
    faults = tuple(fault for fault in case.faults if condition not in _conditions_of(fault))
    return with_moves(replace(case, faults=faults), [move for move in case_moves(case) if move.verb != condition])


def _conditions_of(fault: Fault) -> tuple[str, ...]:
    return (fault.word, WIPE) if fault.wipes_disk else (fault.word,)


def _void_reason(config: RunConfig, workload: Workload, despite: Collection[str]) -> str:
    level, strategy = config.level, config.strategy
    if level.workload.retry and not level.workload.identity:
        return tr("soak.no-identity")
    moves = case_moves(level)
    condition = next((word for word in broken_assumptions(config) if word not in despite), "")
    if condition:
        return tr("soak.voided", title=strategy.title, spoiled=condition)
    wiped = len(wiped_disks(level, moves))
    majority_wiped = any(2 * wiped > len(move.args) for move in moves if move.verb == MoveKind.RECONFIGURE)
    if strategy.rejoins and (2 * wiped >= len(strategy_nodes(level)) or majority_wiped):
        return tr("soak.wiped")
    models = {strategy.claim(knobs, workload.sequential) for knobs in _knob_settings(config, moves)}
    return tr("soak.turned") if len(models) > 1 else ""


def voiding_candidates(level: Level, moves: tuple[Move, ...]) -> Iterator[str]:
    """Yield everything in the case that could void a claim, named as in `Strategy.voids`."""
    if level.workload.retry:
        yield RETRY
    for fault in level.faults:
        yield from _conditions_of(fault)
    for move in moves:
        yield move.verb


def wiped_disks(level: Level, moves: tuple[Move, ...]) -> list[str]:
    """Return the target of each disk wipe, with repeats. A target may be `leader`, which is resolved at run time."""
    by_fault = [fault.target for fault in level.faults if fault.wipes_disk]
    return by_fault + [move.args[0] for move in moves if move.row.wipes]


def strategy_nodes(level: Level) -> tuple[str, ...]:
    """Return the nodes that run the strategy, which excludes resource nodes."""
    return tuple(node for node in level.cluster.nodes if node not in level.cluster.resource)


def _knob_settings(config: RunConfig, moves: tuple[Move, ...]) -> Iterator[dict[str, object]]:
    knobs: dict[str, object] = dict(config.knobs)
    yield knobs
    for name, text in filter(None, (move.knob_change for move in moves)):
        knobs = {**knobs, name: config.strategy.knobs[name].parse(text)}
        yield knobs


def voiding_conditions(level: Level) -> tuple[str, ...]:
    """Return the conditions that void the claim of this level's strategy."""
    config = configure_run(level)
    return config.strategy.voids(config.knobs, build_workload(level).sequential)


def max_wipes(level: Level) -> int:
    """Return how many disks may be wiped: fewer than half if the strategy `rejoins`, otherwise all."""
    strategy = STRATEGIES[level.offers[0].strategy]
    count = len(strategy_nodes(level))
    return (count - 1) // 2 if strategy.rejoins else count
