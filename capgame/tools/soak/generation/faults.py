"""Generates a case's temporary faults, and the permanent ones that follow them."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from capgame.game.config import build_topology, configure_run
from capgame.levels.level import Level
from capgame.sim.nemesis import swarm
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import WIPE, FaultKind
from capgame.sim.nemesis.swarm import FAULT_MAKERS, FaultMix, fault_keyword
from capgame.strategies.strategy import FuzzScenario
from capgame.tools.soak.claims import max_wipes, strategy_nodes, voiding_conditions
from capgame.tools.soak.generation.rng import CaseRng
from capgame.values.units import SECOND_US

LOCK_WORKLOAD = "lock"


def generate_faults(
    rng: CaseRng, level: Level, voiding: Sequence[str], until_us: int, wiped: int, scenario: FuzzScenario
) -> list[Fault]:  # fmt: skip
    """Return random faults that end by `until_us`, avoiding `voiding` ones. Moves already wipe `wiped` disks."""
    kinds = tuple(kind for kind in sorted(FAULT_MAKERS) if _is_allowed(kind, level, voiding))
    if not voiding:  # an unrestricted case: favour the faults that other cases avoid
        kinds = tuple(
            kind
            for kind in kinds
            if fault_keyword(kind) in (*voiding_conditions(level), FaultKind.CRASH, FaultKind.CUT)
        )
    kinds = tuple(kind for kind in kinds if fault_keyword(kind) in scenario.faults) or kinds
    together = rng.between(1, 5)
    disks = ("keep", "lose") if WIPE in voiding else ("keep", "lose", WIPE, WIPE)
    mix = FaultMix(SECOND_US, until_us, kinds, together=together, least=0, most=rng.choice((6, 16, 30)), disks=disks)
    drawn = swarm.generate_faults(build_topology(level), mix, rng.draw)
    wipes_left = max_wipes(level) - wiped
    faults = []
    for fault in drawn:
        if fault.wipes_disk:
            wipes_left -= 1
            fault = fault if wipes_left >= 0 else replace(fault, options=(("disk", "lose"),))  # over the limit of wipes
        duration_us = min(fault.for_us, until_us - fault.at) if fault.for_us is not None else None
        faults.append(replace(fault, for_us=duration_us))
    return faults


def _is_allowed(kind: str, level: Level, voiding: Sequence[str]) -> bool:
    """Return whether a kind of fault applies to this level and keeps its claim."""
    if kind == "holder":
        return level.workload.kind == LOCK_WORKLOAD
    return fault_keyword(kind) not in voiding


def generate_permanent_faults(rng: CaseRng, level: Level, at: int, earlier: Sequence[Fault], wiped: int) -> list[Fault]:
    """Crash or isolate some nodes for good, no more than the strategy can spare."""
    config = configure_run(level)
    nodes = strategy_nodes(level)
    wiped_by_faults = sum(fault.wipes_disk for fault in earlier) if config.strategy.rejoins else 0
    spare = len(nodes) - config.strategy.needs(config.knobs, len(nodes)) - wiped_by_faults - wiped
    count = rng.between(0, max(0, spare))
    lost_nodes = [(node, rng.choice((FaultKind.CRASH, FaultKind.CUT))) for node in rng.sample(nodes, count)]
    return [_permanent_fault(node, word, at) for node, word in lost_nodes]


def _permanent_fault(node: str, word: str, at: int) -> Fault:
    disk = (("disk", "keep"),) if word == FaultKind.CRASH else ()
    return Fault(at, word, node if word == FaultKind.CRASH else f"{node} | *", options=disk)
