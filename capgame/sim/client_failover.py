"""Client failover: which replicas a region's clients use, if they are not tied to their own region.

Rules:
1. Clients use the nearest region that has a replica which is neither drained nor suspected.
2. They suspect a replica that has sent them nothing by a request's deadline. A refusal is an answer.
3. They ping a suspected replica, and trust it again as soon as they hear from it. No request is spent on finding out.
4. If they suspect every replica, they use the nearest ones.

A region's clients share what they know, as they would behind a load balancer with health checks.
"""

from __future__ import annotations

from dataclasses import dataclass

from capgame.sim.cluster import Cluster, client_endpoint
from capgame.sim.geography import replicas_by_distance
from capgame.sim.requests import Ping
from capgame.sim.timeline import RANK_TIMER
from capgame.sim.timeouts import TimeoutQueue

PING_INTERVAL_US = 250_000


@dataclass(slots=True)
class _Silence:
    """A wait for any message from a replica."""

    node: str
    is_suspected: bool = False
    over: bool = False


class ClientFailover:
    """What one client group knows of the replicas' health."""

    def __init__(self, cluster: Cluster, group: str) -> None:
        self._timeline = cluster.timeline
        self._machines = cluster.machines
        self._links = cluster.links[client_endpoint(group)]
        self._by_distance = replicas_by_distance(cluster.geography, cluster.geography.groups[group])
        self._replicas = cluster.copies
        self._silences: dict[str, _Silence] = {}
        self._deadlines = TimeoutQueue(self._timeline, self._timeline.world, self._suspect)

    def choose_region(self) -> tuple[str, ...]:
        """Return all the replicas of the region to use now."""
        usable = self._usable_replicas()
        regions = (replicas for replicas in self._by_distance if any(node in usable for node in replicas))
        return next(regions, self._by_distance[0])

    def avoids(self, node: str) -> bool:
        """Return whether a replica is drained, or is suspected while another one is not."""
        return node not in self._usable_replicas()

    def note_request(self, node: str, deadline_us: int) -> None:
        """Expect a message from `node` within `deadline_us`."""
        if node in self._replicas:
            silence = self._silences.setdefault(node, _Silence(node))
            self._deadlines.add(deadline_us, silence)

    def note_reply(self, node: str) -> None:
        if silence := self._silences.pop(node, None):
            silence.over = True

    def _usable_replicas(self) -> list[str]:
        undrained = [node for node in self._replicas if not self._machines[node].drained]
        trusted = [node for node in undrained if not self._is_suspected(node)]
        return trusted or undrained

    def _is_suspected(self, node: str) -> bool:
        return node in self._silences and self._silences[node].is_suspected

    def _suspect(self, silence: _Silence) -> None:
        if not silence.is_suspected:
            silence.is_suspected = True
            self._ping(silence)

    def _ping(self, silence: _Silence) -> None:
        if silence.over:
            return
        timeline = self._timeline
        self._links[silence.node].carry(0, Ping(), timeline.trace.words(Ping()))
        timeline.at(timeline.now + PING_INTERVAL_US, RANK_TIMER, timeline.world, self._ping, silence)
