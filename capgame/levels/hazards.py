"""What a level's offers, faults and moves can do to acknowledged updates, on any of its nights.

The parser works this out once, and the level keeps it. A night has only some of the faults, and a playground has every
move, but neither may change what the level's meter is called.
"""

from __future__ import annotations

from collections.abc import Iterator

from capgame.levels.level import Hazards, Level
from capgame.levels.nights import with_all_causes
from capgame.levels.sections.offers import Offer
from capgame.sim.nemesis.kinds import FaultKind
from capgame.sim.workloads import WORKLOADS
from capgame.sim.workloads.base import WorkloadConfig
from capgame.strategies import STRATEGIES
from capgame.strategies.knob import KnobValue
from capgame.strategies.user_strategies import is_users_class
from capgame.values.move_kind import MoveKind
from capgame.values.sequential import SequentialSpec

LOSSY_CLAIMS = ("", "convergent", "no-lost-adds")  # the values of `Strategy.claim` that allow an update to be lost
# These may void a claim, but lose nothing. Each setting that `tune` can reach is examined by itself.
LOSSLESS_MOVES = (MoveKind.READS, MoveKind.TUNE)


def find_hazards(level: Level) -> Hazards:
    """Return the level's hazards. One that any product has counts for all."""
    if level.puzzle_spec is not None:  # the player chooses the faults
        return Hazards()
    level = with_all_causes(level)
    has_retries = any(part.workload.retry for part in level.products or (level,))
    has_duplicates = any(fault.word == FaultKind.REPEAT or fault.amount("duplicate") for fault in level.faults)
    has_replays = MoveKind.RECONCILE in level.moves.allow
    has_own_strategy = any(is_users_class(STRATEGIES[offer.strategy]) for offer, _ in _offers(level))
    return Hazards(
        loses=has_own_strategy or has_retries or _can_lose_updates(level),
        repeats=has_own_strategy or has_retries or has_duplicates or has_replays,
        refunds=MoveKind.REFUND in level.moves.allow,
    )


def _can_lose_updates(level: Level) -> bool:
    """Return whether some offer doesn't claim to keep every update, or the level has something that voids the claim."""
    events = {fault.word for fault in level.faults}
    events.update(verb for verb in level.moves.allow if verb not in LOSSLESS_MOVES)
    if MoveKind.REPLACE in events or any(fault.wipes_disk for fault in level.faults):
        return True
    for offer, data_type in _offers(level):
        strategy = STRATEGIES[offer.strategy]
        for knobs in _settings(level, offer):
            if strategy.claim(knobs, data_type) in LOSSY_CLAIMS:
                return True
            if events.intersection(strategy.voids(knobs, data_type)):
                return True
    return False


def _offers(level: Level) -> Iterator[tuple[Offer, SequentialSpec]]:
    """Yield each product's offers, with the data type that they store."""
    for part in level.products or (level,):
        spec = part.workload
        workload = WORKLOADS[spec.kind](WorkloadConfig({**spec.parameters, "keys": spec.keys}))
        for offer in part.offers:
            yield offer, workload.sequential


def _settings(level: Level, offer: Offer) -> Iterator[dict[str, KnobValue]]:
    """Yield the offer's knobs, and then each step of each knob that the player may turn."""
    declared = STRATEGIES[offer.strategy].knobs
    knobs = {name: knob.parse(knob.default) for name, knob in declared.items()}
    if level.cluster.monitor and level.cluster.monitor.auto and "failover" in declared:
        knobs["failover"] = "auto"
    knobs |= {name: declared[name].parse(text) for name, text in offer.presets if name in declared}
    yield knobs
    for full_name in (*level.plan_knobs, *level.moves.knobs):
        name = full_name.rpartition(".")[2]  # without the product
        if name in declared:
            for text in declared[name].steps(level.cluster.nodes):
                yield knobs | {name: declared[name].parse(text)}
