"""Which moves could prepare for an announced fault, as the cluster stands now. It runs nothing, and gives nothing away.

Moving the leader prepares only for a fault that hits the leader, or parts it from another node. A route prepares only
for one that takes a node from its customers, or leaves them a node beyond it. Any other move may prepare for any fault
that hits something, unless it is a clean-up.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from capgame.game.service import Service
from capgame.game.session import Session
from capgame.i18n import join_names, join_sentences, tr
from capgame.levels.forecast import AnnouncedFault
from capgame.sim.cluster import client_endpoint
from capgame.sim.moves import MoveKind, Verb
from capgame.sim.moves.verbs import MoveTrait
from capgame.sim.nemesis.targets import FaultReach, fault_reach, hits_nothing


@dataclass(frozen=True, slots=True)
class Preparation:
    verbs: tuple[str, ...]
    leader: str  # empty unless the fault is sure to hit the leader's machine

    @property
    def sentence(self) -> str:
        threat = tr("forecast.hits-leader", node=self.leader) if self.leader else ""
        return join_sentences(threat, tr("forecast.time-for", verbs=join_names(list(self.verbs), "or")))


def find_preparation(session: Session, faults: Iterable[AnnouncedFault], usable: Iterable[Verb]) -> Preparation | None:
    """Return those of the `usable` verbs that could prepare for any of the faults; None if none could."""
    topology = session.nemesis.topology
    service = session.service_for_role("leader")
    leader = service.leader_name()
    variants = [variant for fault in faults for variant in fault.variants]
    verbs = [verb for verb in usable if not verb.recovers]
    if not all(variant.target for variant in variants):  # it may hit anything
        return Preparation(tuple(verb.name for verb in verbs), "") if verbs else None

    reaches = [fault_reach(variant, topology, leader) for variant in variants if not hits_nothing(variant, topology)]
    names = tuple(verb.name for verb in verbs if any(_may_prepare(session, verb, reach) for reach in reaches))
    if not names:
        return None
    is_leader_hit = len(reaches) == len(variants) and all(leader in reach.machines for reach in reaches)
    return Preparation(names, leader if is_leader_hit and not service.config.strategy.leaderless else "")


def _may_prepare(session: Session, verb: Verb, reach: FaultReach) -> bool:
    if verb.has_trait(MoveTrait.PICKS_LEADER):
        return any(_threatens_leader(service, reach) for service in session.services)
    if verb.name == MoveKind.ROUTE:
        return any(_may_need_route(session, group, reach) for group in session.clients)
    return True


def _threatens_leader(service: Service, reach: FaultReach) -> bool:
    leader = service.leader_name()
    if service.lacks_leader or not service.cluster.machines[leader].up:  # any node may be the next
        return True
    return leader in reach.machines or any(leader in link for link in reach.links)


def _may_need_route(session: Session, group: str, reach: FaultReach) -> bool:
    client = client_endpoint(group)
    used = session.clients[group].current_nodes
    if any(reach.comes_between(client, node) for node in used):
        return True
    reachable = [node for node in session.nemesis.topology.nodes if not reach.comes_between(client, node)]
    return any(reach.comes_between(node, other) for node in used for other in reachable)
