"""The faults of a run as they happened, which its script doesn't tell: whom `leader` meant, and when each one ended."""

from __future__ import annotations

from capgame.game.results.schema import PlayedFault
from capgame.game.session import Session
from capgame.sim.nemesis.runner import ActiveFault


def played_fault(session: Session, active: ActiveFault) -> PlayedFault:
    ended = session.clock_reset_at(active, active.machines) or active.ended  # resetting a clock ends its fault
    target = active.target or active.fault.target
    return PlayedFault(active.fault, target, leader_at(session, active.began), active.began, ended)


def leader_at(session: Session, at: int) -> str:
    """Return the node that had last taken over by then, or else the first."""
    cluster = session.cluster
    return next((takeover.node for takeover in reversed(cluster.takeovers) if takeover.at <= at), cluster.members[0])
