"""The periods in which a semi-synchronous primary had fallen back to asynchronous replication."""

from __future__ import annotations

from typing import NamedTuple

from capgame.sim.cluster import Cluster
from capgame.strategies.mechanisms import RareState


class Fallback(NamedTuple):
    """A period in which the primary `node` acknowledged writes without waiting for its backups."""

    node: str
    began: int
    ended: int | None  # when it waited for its backups again, or another node took over

    def covers(self, node: object, at: int) -> bool:
        return node == self.node and self.began <= at and (self.ended is None or at <= self.ended)


def find_fallbacks(cluster: Cluster) -> list[Fallback]:
    """Return the periods so far in which a primary had stopped waiting for its backups, earliest first."""
    changes = [sighting for sighting in cluster.evidence.sightings if sighting.state == RareState.FALLBACK_CHANGED]
    fallbacks: list[Fallback] = []
    for index, change in enumerate(changes):
        if not change.details["alone"]:
            continue  # this is the end of a fallback
        if any(fallback.covers(change.node, change.at) for fallback in fallbacks):
            continue  # a primary that restarts reports its fallback again
        ends = [other.at for other in changes[index:] if other.node == change.node and not other.details["alone"]]
        ends += [other.at for other in cluster.takeovers if other.node != change.node and other.at > change.at]
        fallbacks.append(Fallback(change.node, change.at, min(ends, default=None)))
    return fallbacks
