"""Whether a leader is still leader: check-quorum (dissertation 6.2) and reads that bypass the log (6.4).

A voter's reply shows that it followed this leader when the request was sent. Replies from a majority serve three ends:

- A leader that has had none for an election timeout steps down.
- A read can be answered if the requests were sent after it arrived.
- No other leader can be elected for a while after the requests were sent, which gives a lease (6.4.1).
"""

from __future__ import annotations

from collections.abc import Callable
from operator import attrgetter

from capgame.sim.waiting import Watermark
from capgame.strategies.raft.messages import ConfirmLeadership
from capgame.strategies.raft.replication import LogReplication, PeerProgress
from capgame.strategies.raft.server import RaftRole

CONFIRM_BATCH_US = 30_000  # minimum time between confirmation rounds while one is outstanding

LAST_REPLY_TIME: Callable[[PeerProgress], int] = attrgetter("replied_at")
LAST_ACKED_SEND_TIME: Callable[[PeerProgress], int] = attrgetter("acknowledged")


class LeaderAuthority:
    """Tracks the latest time at which a majority is known to have followed this leader."""

    def __init__(self, leader: RaftRole, replication: LogReplication) -> None:
        self.leader, self.replication, self.server, self.node = leader, replication, leader.server, leader.node
        self.clock = clock = leader.node.clock
        self.lease_allowed = True  # false once a transfer has voided the lease
        self.began = self.node.now  # start of this leadership, or the last knob change
        self.followed = -self.server.timeout  # latest send time that a majority has acknowledged
        self.following, self.time = Watermark(lambda: self.followed), Watermark(lambda: clock.time_source.now)
        self.reading = -self.server.timeout  # arrival time of the latest read that needs confirmation

    def has_lost_quorum(self) -> bool:
        """Return whether no majority has replied for an election timeout (6.2)."""
        now = self.node.now
        return now - max(self.began, self.replication.majority_value(LAST_REPLY_TIME, now)) >= self.server.timeout

    def record_reply(self, peer: PeerProgress, sent: int) -> None:
        """Record a peer's reply to a request sent at time `sent`."""
        before, followed = peer.acknowledged, self.followed
        peer.replied_at = self.clock.time_source.now
        if sent > before:
            peer.acknowledged = sent
            if before <= followed < sent and followed < self.reading:  # this reply may complete a majority
                self.count_followers(peer.replied_at)

    async def confirm_leadership(self) -> bool:
        """Wait for a majority to answer a request sent after this call. Return False after an election timeout.

        Reads that arrive during a round share the next one. If a reply is lost, the reply to the next heartbeat also
        counts.
        """
        node, arrived_at = self.node, self.clock.time_source.now
        opens_round = self.reading <= self.replication.asked
        self.reading = arrived_at
        self.count_followers(arrived_at)
        if opens_round and self.replication.asked < arrived_at and self.followed < arrived_at:
            node.after(self.replication.asked + CONFIRM_BATCH_US - arrived_at, self.start_round)
        await node.wait_for((self.following, arrived_at), (self.time, arrived_at + self.server.timeout))
        return self.followed >= arrived_at

    def count_followers(self, now: int) -> None:
        """Update `followed`, wake the confirmed reads, and start another round if one is needed."""
        if self.reading <= self.followed:
            return  # no read is waiting
        before = self.followed
        self.followed = self.replication.majority_value(LAST_ACKED_SEND_TIME, now)
        self.start_round()
        if self.followed > before:
            self.node.signal()

    def start_round(self, _: None = None) -> None:
        """Start a confirmation round if a read is waiting and the previous round is complete or old enough."""
        asked = self.replication.asked
        if self.reading <= asked or self.reading <= self.followed:
            return
        node, now = self.node, self.clock.time_source.now
        if (self.followed >= asked or now >= asked + CONFIRM_BATCH_US) and node.role is self.leader:
            self.replication.asked = now
            node.broadcast(ConfirmLeadership(self.server.term, now, self.leader.log.origin))

    def has_lease(self) -> bool:
        """Return whether recent replies from a majority guarantee that no other leader can be elected yet.

        A tenth of the timeout is reserved for clock drift. A transfer voids the lease for the rest of the term, because
        the successor may be paused and start its election much later.
        """
        now = self.node.now
        since = self.replication.majority_value(LAST_ACKED_SEND_TIME, now)
        return self.lease_allowed and self.began <= since and now < since + self.lease_us()

    def lease_us(self) -> int:
        """Return the length of a lease, counted from when the request was sent."""
        return self.server.timeout * 9 // 10
