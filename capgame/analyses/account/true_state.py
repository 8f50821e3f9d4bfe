"""Reads a cluster as it really is, whatever the player can see of it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from capgame.analyses.account.obstacles import (
    LEADER_CHANGE_WINDOW_US,
    LONG_QUEUE_LENGTH,
    ClusterState,
    LinkFault,
    NodeCondition,
    Trouble,
)
from capgame.game.service import Service
from capgame.sim.machine import Machine
from capgame.sim.nemesis.runner import ActiveFault, Nemesis
from capgame.strategies.locks import longest_hold_us
from capgame.strategies.strategy import NodeStatus
from capgame.values.units import SECOND_US, WHOLE_PPM

LOCK_WAIT_GRACE_US = SECOND_US  # requests made while a lock was held may wait this much longer


def read_cluster(service: Service, nemesis: Nemesis) -> ClusterState:
    """Return a product's state now."""
    strategy = service.config.strategy
    statuses = service.statuses()
    cut_links = {link for active in nemesis.active for link in severed_links(active)}
    since = service.timeline.now - LEADER_CHANGE_WINDOW_US
    recent_leaderships = sum(leadership.at > since for leadership in service.cluster.leaderships[1:])
    has_leader = any(status.leads for status in statuses.values())
    return ClusterState(
        nodes={name: _read_node(service, name, statuses, cut_links) for name in service.cluster.machines},
        members=service.cluster.members,
        cut_links=cut_links,
        link_faults=list(_link_faults(nemesis)),
        is_chain=strategy.in_line,
        lacks_leader=bool(service.cluster.leaderships or strategy.by_majority)
        and not (strategy.leaderless or has_leader),
        elections=recent_leaderships if strategy.by_majority else 0,
        takes_locks=service.workload.takes_locks,
        absent_holder=find_absent_holder(service, reversed(nemesis.begun)),
    )


def severed_links(active: ActiveFault) -> tuple[tuple[str, str], ...]:
    """Return the links that a fault cuts, or on which it loses every message."""
    if active.fault.degrades_links and active.fault.amount("loss") >= WHOLE_PPM:
        return active.degraded_links
    return active.cut_links


def find_absent_holder(service: Service, newest_first: Iterable[ActiveFault]) -> tuple[str, Trouble] | None:
    """Return the most recently stopped lock worker that is still down or paused, and which of those it is.

    A fault can stop a worker only as the `holder` of a lock, and counts for as long as that lock could stay held.
    """
    workers = {
        worker.name: worker.owner for worker_group in service.worker_groups for worker in worker_group.by_name.values()
    }
    if not workers:
        return None
    hold_us = longest_hold_us(service.config.strategy.knobs, service.cluster.knobs)
    since = service.timeline.now - hold_us - LOCK_WAIT_GRACE_US
    stopped = (name for active in newest_first if active.began > since for name in active.stopped_nodes)
    for name in stopped:
        if name in workers and not workers[name].alive:
            return name, Trouble.DOWN
        if name in workers and workers[name].paused:
            return name, Trouble.PAUSED
    return None


def _link_faults(nemesis: Nemesis) -> Iterator[LinkFault]:
    """Yield the faults that delay or lose messages. Whether those matter is for the reruns to say."""
    for active in nemesis.active:
        fault = active.fault
        if active.degraded_links and (fault.amount("delay") or fault.amount("loss")):
            target = active.target or fault.target
            yield LinkFault(active.degraded_links, delays_writes=True, fault=fault, target=target)


def _read_node(
    service: Service, name: str, statuses: Mapping[str, NodeStatus], cut_links: set[tuple[str, str]]
) -> NodeCondition:
    """Return what is wrong with a node, and which others it depends on. A node without a status is down."""
    machines = service.cluster.machines
    status = statuses.get(name)
    if status is None:
        return NodeCondition(outage=Trouble.DOWN)
    voters: tuple[str, ...] = ()
    if service.config.strategy.by_majority and name in service.cluster.members:
        voters = status.voters or service.cluster.members
    leader = status.leader if status.leader in machines else name
    has_stepped_down = leader in statuses and not statuses[leader].leads
    return NodeCondition(
        outage=_outage(machines[name]),
        slowness=_slowness(machines[name], status),
        forwards_to="" if leader == name or has_stepped_down else leader,
        voters=voters,
        heard_voters=sum(machines[voter].up and (voter, name) not in cut_links for voter in voters),
        waits_for=status.waits_for,
        enough=status.enough,
    )


def _outage(machine: Machine) -> Trouble | None:
    """Return what makes a machine that is up ignore or refuse requests, if anything."""
    if machine.paused:
        return Trouble.PAUSED
    if machine.fenced:
        return Trouble.FENCED
    if machine.frozen:
        return Trouble.FROZEN
    return Trouble.DISK_FULL if machine.disk.full else None


def _slowness(machine: Machine, status: NodeStatus) -> Trouble | None:
    """Return what makes a node answer slowly, if anything."""
    queue = machine.queue
    if status.catching_up:
        return Trouble.CATCHING_UP
    if queue is not None and (queue.overloaded or queue.length >= LONG_QUEUE_LENGTH):
        return Trouble.BACKLOG
    return Trouble.SLOW if machine.slowness > 1 else None
