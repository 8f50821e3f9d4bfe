"""The periods in which a semi-synchronous primary had fallen back to asynchronous replication."""

from __future__ import annotations

from typing import NamedTuple

from capgame.sim.cluster import Cluster
from capgame.strategies.mechanisms import RareState


class Fallback(NamedTuple):
    node: str
    began: int
    ended: int | None  # when it waited for its backups again, or another node took over

    def covers(self, node: object, at: int) -> bool:
        return node == self.node and self.began <= at and (self.ended is None or at <= self.ended)


def find_fallbacks(cluster: Cluster) -> list[Fallback]:
    """Return the fallbacks so far, earliest first."""
    changes = [sighting for sighting in cluster.evidence.sightings if sighting.state == RareState.FALLBACK_CHANGED]
    fallbacks: list[Fallback] = []
    for index, change in enumerate(changes):
        # A primary that restarts reports its fallback again.
        if change.details["alone"] and not any(fallback.covers(change.node, change.at) for fallback in fallbacks):
            ends = [other.at for other in changes[index:] if other.node == change.node and not other.details["alone"]]
            ends += [other.at for other in cluster.takeovers if other.node != change.node and other.at > change.at]
            fallbacks.append(Fallback(change.node, change.at, min(ends, default=None)))
    return fallbacks
