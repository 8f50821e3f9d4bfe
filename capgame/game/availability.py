"""Applies the bounds of `scoring/bounds.py` to a session's faults."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.checkers.history.operation import Operation
from capgame.game.scoring.bounds import AvailabilityBounds, OfferedOperation, compute_bounds
from capgame.game.scoring.reachability import NetworkSegment
from capgame.game.service import Service
from capgame.game.session import Session


def availability_bounds(
    session: Session, service: Service, offered: Sequence[OfferedOperation | Operation]
) -> AvailabilityBounds:
    """Return how many of these operations of a product could have been served, given only the faults."""
    if job_us := service.workload.hold_us:  # the time spent on the job itself is not available for the network
        offered = [OfferedOperation(op.at, op.group, op.f, op.deadline_us - job_us) for op in offered]
    geography = service.cluster.geography
    resource = geography.resource[:1] if service.worker_groups else ()  # only lock workers use the resource
    return compute_bounds(
        _network_segments(session, service), offered, service.cluster.members, geography.witnesses, resource
    )


def _network_segments(session: Session, service: Service) -> list[NetworkSegment]:
    """Split the shift at every change of reachability."""
    links, members = service.cluster.network.links, service.cluster.members
    changes = [change for change in session.nemesis.changes if change.at < session.duration]
    segments = []
    for index, change in enumerate(changes):
        ends = changes[index + 1].at if index + 1 < len(changes) else session.duration
        live = tuple(name for name in members if name not in change.stopped)
        stopped = frozenset(change.stopped)
        up = {pair: link.fastest_us for pair, link in links.items() if not (pair in change.down or stopped & {*pair})}
        segments.append(NetworkSegment(change.at, ends, live, up, change.wiped))
    return segments
