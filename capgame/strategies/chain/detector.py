"""Failure detection by heartbeats, and the leases that the heartbeats carry.

Rules:
1. Every node sends every other a heartbeat ten times a second, listing the peers that it does not hear. Heartbeats have
   no weight, so an overloaded machine looks healthy (a gray failure). A fenced node reports that it hears nobody, so
   the chain continues without it, but it still votes.
2. A node has a lease for its epoch when a majority has echoed one of its heartbeats without having accepted a newer
   epoch. The lease lasts nine tenths of `LEASE_US` from when that heartbeat was sent; the rest allows for clock drift.
"""

from __future__ import annotations

from capgame.sim.handlers import NodeComponent, on
from capgame.strategies.chain.knobs import DETECT
from capgame.strategies.chain.messages import ChainHeartbeat
from capgame.strategies.chain.register import ConfigurationRegister
from capgame.strategies.strategy import Strategy
from capgame.values.quorum import majority_position

HEARTBEAT_US = 100_000
LEASE_US = 1_000_000
DEFAULT_SILENCE_US = 3_000_000  # used when `detect` is off: silent nodes are displayed but not removed


class ChainFailureDetector(NodeComponent):
    """Tracks which peers this node hears, and whether it has a lease."""

    def __init__(self, node: Strategy, register: ConfigurationRegister) -> None:
        self.node, self.register = node, register
        self.peers = node.peers
        self.beats: dict[str, ChainHeartbeat] = {}  # latest heartbeat from each peer
        self.heard_at = dict.fromkeys(self.peers, node.now)  # when it arrived; initially the boot time
        # Latest echoed send time per voter. On the first boot all nodes share a configuration, which counts as a grant.
        self.granted = dict.fromkeys(node.members, node.now if node.boot == 1 else node.now - LEASE_US)

    def send_heartbeats(self, is_caught_up: bool) -> None:
        """Send a heartbeat to all peers, including whether this node has caught up."""
        node, register = self.node, self.register
        accepted = register.accepted.configuration.epoch
        echoes = [(name, beat.sent) for name, beat in self.beats.items() if beat.epoch == accepted]
        silent = self.peers if node.machine.fenced else self.silent()
        deaf = self.deaf(self.present())
        granted = tuple(echoes) if register.votes else ()
        beat = ChainHeartbeat(
            register.epoch, node.now, granted, silent, deaf, register.incarnation, register.is_open, is_caught_up
        )
        node.broadcast(beat, self.peers)

    @on(ChainHeartbeat)
    def on_heartbeat(self, source: str, beat: ChainHeartbeat) -> None:
        last = self.beats.get(source)
        if last is not None and beat.sent <= last.sent:
            return  # reordered or duplicated
        self.beats[source], self.heard_at[source] = beat, self.node.now
        echo = dict(beat.echoes).get(self.node.name)
        if echo is not None and echo > self.granted[source]:
            self.granted[source] = echo
        if beat.epoch < self.register.epoch:
            self.node.send(source, self.register.decided)

    def silent(self) -> tuple[str, ...]:
        """Return the peers that have not been heard for the `detect` time."""
        since = self.node.now - (self.node.knob(DETECT) or DEFAULT_SILENCE_US)
        if min(self.heard_at.values(), default=since) > since:
            return ()  # fast path
        return tuple([name for name, at in self.heard_at.items() if at <= since])

    def deaf(self, present: dict[str, ChainHeartbeat]) -> tuple[str, ...]:
        """Return the peers that report not hearing this node."""
        me = self.node.name
        return tuple([name for name, beat in present.items() if me in beat.silent])

    def present(self) -> dict[str, ChainHeartbeat]:
        """Return the latest heartbeats of the peers that are not silent."""
        silent = self.silent()
        return {name: beat for name, beat in self.beats.items() if name not in silent} if silent else self.beats

    def trouble(self, present: dict[str, ChainHeartbeat]) -> dict[str, tuple[str, ...]]:
        """Return, for this node and each present peer, the nodes that it cannot communicate with."""
        reported = {name: beat.silent + beat.deaf for name, beat in present.items()}
        return {self.node.name: self.silent() + self.deaf(present), **reported}

    def hears_majority(self, present: dict[str, ChainHeartbeat]) -> bool:
        """Return whether this node and the present peers include a majority of the voters."""
        reachable = (self.node.name, *present)
        return len([name for name in self.register.voters if name in reachable]) >= self.register.majority

    def has_lease(self) -> bool:
        """Return whether this node may serve clients in its epoch now."""
        now, register = self.node.now, self.register
        grants_itself = register.votes and register.accepted.configuration.epoch == register.epoch
        self.granted[self.node.name] = now if grants_itself else now - LEASE_US
        return now < majority_position([self.granted[name] for name in register.voters]) + LEASE_US * 9 // 10
