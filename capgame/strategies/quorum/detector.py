"""A local failure detector based on heartbeats (Dynamo, section 4.8.3).

A peer is healthy if it recently reported hearing this node, so a one-way link failure counts as a failure. Nodes need
not agree, and detection is delayed: requests sent to a dead node in the meantime time out.
"""

from __future__ import annotations

from capgame.sim.handlers import NodeComponent, on
from capgame.strategies.quorum.messages import QuorumHeartbeat
from capgame.strategies.strategy import Strategy

HEARTBEAT_US = 200_000
SUSPECT_AFTER_US = 700_000


class QuorumFailureDetector(NodeComponent):
    def __init__(self, node: Strategy) -> None:
        self.node = node
        self.heard_at = dict.fromkeys(node.peers, node.now)  # when each peer's last heartbeat arrived
        self.echoed_at = dict.fromkeys(node.peers, node.now)  # when each peer last reported hearing this node
        self.last_heartbeats: dict[str, QuorumHeartbeat] = {}
        self.last_healthy = node.members  # the healthy nodes, as of the last heartbeat
        self.changes = 0  # number of times that `last_healthy` has changed

    def send_heartbeats(self, hints: int) -> bool:
        """Send a heartbeat to all peers, update `healthy`, and return whether it changed."""
        node = self.node
        since = node.now - SUSPECT_AFTER_US
        hears = tuple([peer for peer, at in self.heard_at.items() if at >= since])
        node.broadcast(QuorumHeartbeat(node.boot, hears, hints))
        healthy = tuple([name for name in node.members if name == node.name or self.echoed_at[name] >= since])
        changed = healthy != self.last_healthy
        self.last_healthy = healthy
        self.changes += changed
        return changed

    @on(QuorumHeartbeat)
    def on_heartbeat(self, source: str, beat: QuorumHeartbeat) -> None:
        """Handle a peer's heartbeat."""
        now = self.heard_at[source] = self.node.now
        if self.node.name in beat.hears:
            self.echoed_at[source] = now
        last = self.last_heartbeats.get(source, beat)
        if beat.boot > last.boot and last.hints and not beat.hints:
            self.node.reached("hint-lost")
            self.node.note(f"sees that {source} came back without the hints it kept: {last.hints}")
        self.last_heartbeats[source] = beat
