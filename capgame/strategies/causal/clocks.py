"""Protection against fast clocks, using the median of all machines' clocks as the reference time.

The later version wins a conflict, so a clock that is ahead would win every key. COPS avoids this by using only Lamport
clocks. Here versions are hybrid logical clocks (Kulkarni et al. 2014), so that the winner is the write that a person
would call the later one.
"""

from __future__ import annotations

from collections.abc import Sequence

from capgame.sim.handlers import NodeComponent, on
from capgame.strategies.causal.knobs import CLOCK_BOUND
from capgame.strategies.causal.messages import TimeReply, TimeRequest
from capgame.strategies.gossip.messages import Delta
from capgame.strategies.strategy import Strategy

CLOCK_POLL_US = 500_000


class ClockSkewGuard(NodeComponent):
    """Estimates the peers' clocks, and detects timestamps that are too far ahead."""

    def __init__(self, node: Strategy) -> None:
        self.node = node
        self.wall_offsets: dict[str, int] = {}  # peer -> its wall clock minus this machine's monotonic clock

    async def compare(self) -> None:
        """Ask all peers for their time periodically, forever."""
        while True:
            self.node.broadcast(TimeRequest(self.node.now))
            await self.node.sleep(CLOCK_POLL_US)

    @on(TimeRequest)
    def on_time_request(self, source: str, ask: TimeRequest) -> None:
        self.node.send(source, TimeReply(ask.now, self.node.wall))

    @on(TimeReply)
    def on_time_reply(self, source: str, reply: TimeReply) -> None:
        """Estimate a peer's clock offset (Cristian 1989). A reply slower than `clock-bound` is ignored."""
        round_trip_us = self.node.now - reply.asked
        if round_trip_us <= self.node.knob(CLOCK_BOUND):
            self.wall_offsets[source] = reply.wall + round_trip_us // 2 - self.node.now

    @property
    def own_is_wrong(self) -> bool:
        """Whether this machine's wall clock is more than `clock-bound` ahead of the reference time."""
        return self.node.wall - self.time_of_day() > self.node.knob(CLOCK_BOUND)

    def time_of_day(self) -> int:
        """Return the median of the known wall clocks; with an even number, the earlier of the middle two."""
        offsets = sorted((self.node.wall - self.node.now, *self.wall_offsets.values()))
        return self.node.now + offsets[(len(offsets) - 1) // 2]

    def is_within_bound(self, deltas: Sequence[Delta]) -> bool:
        """Return whether no version in `deltas` is more than `clock-bound` ahead of the reference time."""
        limit = self.time_of_day() + self.node.knob(CLOCK_BOUND)
        if all(delta.state.version.at <= limit for delta in deltas):
            return True
        self.node.reached("clock-refused")
        return False
