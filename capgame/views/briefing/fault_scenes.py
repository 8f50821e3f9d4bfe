"""The forecast's faults, one at a time, and what each would do to a layout. Nothing is simulated."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from capgame.game.config import build_topology
from capgame.levels.forecast import BEFORE_SHIFT, AnnouncedFault
from capgame.levels.level import Level
from capgame.levels.told import player_knowledge
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import FaultStyle, TargetKind
from capgame.sim.nemesis.partitions.parser import parse_machines
from capgame.sim.nemesis.partitions.resolution import DirectedLink, bind_placeholders, resolve_links, resolve_machines
from capgame.sim.nemesis.partitions.topology import ROLE_NAMES, Topology
from capgame.sim.nemesis.targets import link_target, target_names
from capgame.views.forecast.builder import coming_fault
from capgame.views.forecast.view import ComingFault


@dataclass(frozen=True, slots=True)
class FaultScene:
    """The start of an announced fault. One with several possible targets has a scene for each."""

    index: int  # among the forecast's faults
    coming: ComingFault
    faults: tuple[Fault, ...]  # it, and then the others that are sure to be under way
    is_certain: bool
    description: str = ""  # of all its faults together, if the level has one

    @property
    def follows_leader(self) -> bool:
        return _follows_leader(self.faults[0])


@dataclass(slots=True)
class Damage:
    """What some faults do to machines and links."""

    marks: dict[str, FaultStyle] = field(default_factory=dict)  # by node
    stopped: set[str] = field(default_factory=set)
    cut: set[DirectedLink] = field(default_factory=set)
    degraded: set[DirectedLink] = field(default_factory=set)
    is_complete: bool = True  # False if some fault's target is not known in advance

    def reaches(self, endpoint: str, node: str) -> bool:
        """Return whether a node is running, and connected to the endpoint in both directions."""
        return node not in self.stopped and self.cut.isdisjoint({(endpoint, node), (node, endpoint)})


def fault_scenes(tonight: Level) -> list[FaultScene]:
    """Return a scene for each fault and target that the player is told of before the shift."""
    announced = player_knowledge(tonight, BEFORE_SHIFT).faults.at(BEFORE_SHIFT)
    scenes = []
    for index, fault in enumerate(announced):
        ongoing = [other.variants[0] for other in announced if other is not fault and _is_under_way(other, fault)]
        is_certain = fault.certain and len(fault.variants) == 1
        for variant in fault.variants:
            alone = replace(fault, variants=(variant,), certain=True)
            scenes.append(
                FaultScene(index, coming_fault(alone, build_topology(tonight)), (variant, *ongoing), is_certain)
            )
    return scenes


def find_damage(faults: Sequence[Fault], topology: Topology, leader: str) -> Damage:
    """Return what the faults do together. `leader` is the node that a fault on the leader hits, or "" if unknown."""
    damage = Damage()
    for fault in faults:
        is_named = bool(fault.target and target_names(fault))  # `halves` names nothing
        if not is_named or (_follows_leader(fault) and not leader):
            damage.is_complete = False
        elif (cut := link_target(fault)) is not None:
            bound = bind_placeholders(cut, topology, lambda _role: leader, lambda: 0)
            links = damage.cut if fault.cuts_links else damage.degraded
            links.update(resolve_links(bound, topology))
        elif fault.spec.target is TargetKind.MACHINES:
            nodes = resolve_machines(parse_machines(fault.target, fault.word), topology, lambda _role: leader)
            damage.marks.update({node: fault.spec.drawn_as for node in nodes if node not in damage.stopped})
            if fault.spec.stops:
                damage.stopped.update(nodes)
    return damage


def _follows_leader(fault: Fault) -> bool:
    return bool(fault.target) and any(name in ROLE_NAMES for name in target_names(fault))


def _is_under_way(fault: AnnouncedFault, later: AnnouncedFault) -> bool:
    """Return whether a fault with a known target is sure to be active when `later` begins."""
    if not fault.certain or len(fault.variants) > 1 or fault.ends is None:
        return False
    return fault.begins.high <= later.begins.low and later.begins.high < fault.ends.low
