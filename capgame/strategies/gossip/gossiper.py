"""Sends each peer the deltas that it has not acknowledged, and merges the deltas that peers send."""

from __future__ import annotations

from typing import NamedTuple

from capgame.i18n import tr, tr_lazy
from capgame.sim.alarm import Alarm
from capgame.sim.handlers import NodeComponent, on
from capgame.strategies.gossip.log import DeltaEntry, DeltaLog
from capgame.strategies.gossip.messages import Delta, DeltaBatch, FullState, FullStateRequest, GossipAck
from capgame.strategies.knob import ANY_VALUE, Duration, FailureMode, Risk
from capgame.strategies.latency import round_trip_us
from capgame.strategies.strategy import Strategy
from capgame.values.wire import wire

MAX_BATCH_DELTAS = 200
MAX_RESEND_US = 500_000  # upper limit of the resend back-off
FULL_STATE_RETRY_US = 1_000_000  # a full state can be slow to process
MAX_DELTA_BACKLOG = 4_000  # a peer that is further behind gets the full state

GOSSIP_INTERVAL = Duration(
    name="gossip",
    default="500ms",
    low_us=20_000,
    high_us=20_000_000,  # three rounds in a one-minute shift; the final reads wait for more (`round_us`)
    help=tr_lazy("strategies.gossip"),
    risks={ANY_VALUE: Risk(tr_lazy("strategies.gossip-risk"), FailureMode.WRONG)},
)
GOSSIP_PROBES = {
    "heard-twice": tr_lazy("strategies.gossip-probe-twice"),
    "whole-state-sent": tr_lazy("strategies.gossip-probe-whole"),
}


@wire("Known", "name upto")
class PeerAck(NamedTuple):
    """A peer's latest acknowledgement: its actor name, and how much of this replica's log it has."""

    name: str
    upto: int


@wire("Sent", "upto at patience_us")
class UnackedBatch(NamedTuple):
    """The deltas in flight to a peer: their end position, send time, and resend timeout."""

    upto: int
    at: int
    patience_us: int


def actor_boot(actor: str) -> int:
    """Return the boot number in an actor name. An actor with a higher one has replaced it."""
    return int(actor.rpartition(".")[2] or 0)


class Gossiper(NodeComponent):
    """Runs the gossip protocol for one replica, with a round every `interval`."""

    def __init__(self, node: Strategy, log: DeltaLog, interval: Duration = GOSSIP_INTERVAL) -> None:
        self.node, self.log, self.states, self.interval = node, log, log.states, interval
        # No peer has anything from a new actor. After a restart, positions are unknown until peers reply.
        self.acknowledged = dict.fromkeys(node.peers, PeerAck("", 0)) if log.is_new else {}
        self.sent: dict[str, UnackedBatch] = {}
        self.ask_again_at = 0
        self.sent_upto = len(log)  # highest log position that may have been sent
        self.urgent = 0  # log length at the last repair; up to here, batches do not wait for a round
        self.round_timer = Alarm(node)

    async def run(self) -> None:
        self.request_full_states()
        self.round_timer.set(self.node.random_us(0, max(1, self.node.knob(self.interval))))
        while True:
            await self.round_timer.ring()
            self.run_round()
            self.round_timer.set(self.node.knob(self.interval))

    def reschedule(self) -> None:
        """Bring the next round forward if the interval has been shortened."""
        if self.round_timer.left > self.node.knob(self.interval):
            self.round_timer.set(self.node.knob(self.interval))

    def run_round(self) -> None:
        """Run one round: request any missing full states, and send each peer its new deltas."""
        self.request_full_states()
        for peer in self.node.peers:
            self.send_deltas(peer)

    def request_full_states(self) -> None:
        """Request the full states that are still missing, at a limited rate."""
        if self.log.lacks and self.node.now >= self.ask_again_at:
            self.ask_again_at = self.node.now + FULL_STATE_RETRY_US
            self.node.broadcast(FullStateRequest(), self.log.lacks)

    def deltas_for(self, peer: str, entries: tuple[DeltaEntry, ...]) -> tuple[Delta, ...]:
        """Return the deltas to send to `peer`, which excludes those that came from it."""
        return tuple([delta for delta, source in entries if source != peer])

    def send_deltas(self, peer: str) -> None:
        """Send a peer what it has not acknowledged, or an empty batch if its position is unknown."""
        ack = self.acknowledged.get(peer)
        length = len(self.log.entries)
        if (ack is not None and ack.upto >= length) or self.log.is_blank:
            return
        if ack is None:
            self.node.send(peer, DeltaBatch(self.log.actor, 0, 0, ()))
        elif self.states.passes_on and length - ack.upto > MAX_DELTA_BACKLOG:
            self.send_full_state(peer)
        else:
            self.send_next_batch(peer, ack.upto)

    def send_next_batch(self, peer: str, acknowledged: int) -> None:
        """Send the batch after those in flight, or restart from `acknowledged` if they have timed out."""
        sent, now = self.sent.get(peer), self.node.now
        if sent is None or sent.upto <= acknowledged:
            sent = UnackedBatch(acknowledged, now, self.patience_us(peer))
        elif now - sent.at >= sent.patience_us:
            sent = UnackedBatch(acknowledged, now, min(MAX_RESEND_US, 2 * sent.patience_us))
        entries = self.log.entries.slice(sent.upto, sent.upto + MAX_BATCH_DELTAS)
        if not entries:
            return
        upto = sent.upto + len(entries)
        self.sent[peer] = UnackedBatch(upto, sent.at, sent.patience_us)
        self.sent_upto = max(self.sent_upto, upto)
        self.node.send(peer, DeltaBatch(self.log.actor, sent.upto, upto, self.deltas_for(peer, entries)))

    def patience_us(self, peer: str) -> int:
        """Return the initial resend timeout for a peer: a little more than a round trip."""
        return min(MAX_RESEND_US, 5 * round_trip_us(self.node.cluster.geography, self.node.name, peer) // 4)

    def send_full_state(self, peer: str) -> None:
        """Send the full state to `peer`."""
        log, states = self.log, self.states.full_state()
        self.sent_upto = len(log)
        self.node.reached("whole-state-sent")
        self.node.send(peer, FullState(log.actor, len(log), log.learned, states, log.disk["heard"]))

    @on(GossipAck)
    def learn(self, source: str, answer: GossipAck) -> None:
        """Record a peer's acknowledgement. A peer with a new actor name has lost what it acknowledged before."""
        ack = self.acknowledged.get(source)
        if answer.actor != self.log.actor or (ack and actor_boot(answer.by) < actor_boot(ack.name)):
            return
        if answer.upto > self.sent_upto:
            self.renew_actor(source)
            return
        upto = max(answer.upto, ack.upto) if ack and ack.name == answer.by else answer.upto
        self.acknowledged[source] = PeerAck(answer.by, upto)
        progressed = ack is None or upto > ack.upto
        sent = self.sent.pop(source, None)  # without progress there is a gap, so resend from the acknowledged position
        if sent and progressed:
            self.sent[source] = UnackedBatch(sent.upto, self.node.now, self.patience_us(source))
        if progressed and (ack is None or len(self.log) - upto >= MAX_BATCH_DELTAS or upto < self.urgent):
            self.send_deltas(source)

    def renew_actor(self, witness: str) -> None:
        """Restart under a new actor name after the peer `witness` has revealed that the disk lied.

        Full states are needed from all peers, or only from `witness` if states cannot be joined.
        """
        self.node.note(f"has forgotten what {witness} has heard of it")
        self.log.renew_actor(self.sent_upto, self.node.peers if self.states.joins else (witness,))
        self.sent_upto = 0
        self.acknowledged = dict.fromkeys(self.node.peers, PeerAck("", 0))
        self.sent.clear()
        self.urgent = 0
        self.node.broadcast(FullStateRequest())  # announces the restart to every peer

    @property
    def unacknowledged(self) -> int:
        """The number of log entries that at least one peer has not acknowledged."""
        return len(self.log) - min((ack.upto for ack in self.acknowledged.values()), default=0)

    @property
    def remark(self) -> str:
        """`unacknowledged` as a line for the inspector, or "" if it is zero."""
        return tr("strategies.gossip-unheard", count=self.unacknowledged) if self.unacknowledged else ""

    @on(DeltaBatch)
    def on_batch(self, source: str, batch: DeltaBatch) -> None:
        """Merge a batch if it leaves no gap, and acknowledge the position reached."""
        log, position = self.log, self.log.heard(batch.actor)
        if log.is_blank:
            return
        ack = self.acknowledged.get(source)
        if not self.states.joins and ack and actor_boot(ack.name) < actor_boot(batch.actor):
            del self.acknowledged[source]  # the peer was wiped and restored from just one other replica
        if batch.since < min(position, batch.upto):
            self.node.reached("heard-twice")
        if batch.since <= position:  # otherwise there is a gap, and the batch will be resent
            self.take(self.unseen_deltas(batch), source)
            log.advance_received(((batch.actor, batch.upto),))
            log.disk.sync()
        self.acknowledge(source, batch)

    def take(self, deltas: tuple[Delta, ...], source: str) -> None:
        self.log.take(deltas, source)

    def is_newer(self, delta: Delta) -> bool:
        return self.states.is_newer(delta)

    def acknowledge(self, source: str, message: DeltaBatch | FullState) -> None:
        self.node.send(source, GossipAck(self.log.actor, message.actor, self.log.heard(message.actor)))

    def unseen_deltas(self, batch: DeltaBatch) -> tuple[Delta, ...]:
        """Return the batch's deltas, without those already received if each must count only once."""
        already_received = self.log.heard(batch.actor) - batch.since if self.states.counts_once else 0
        return batch.deltas[max(0, already_received) :]

    def count_news(self, message: DeltaBatch | FullState) -> int:
        """Return the cost of a message: the number of its deltas that are new to this replica."""
        return sum(
            map(self.is_newer, message.states if isinstance(message, FullState) else self.unseen_deltas(message))
        )

    @on(FullStateRequest)
    def pulled(self, source: str, ask: FullStateRequest) -> None:
        """Answer a request for the full state, unless this replica is waiting for one itself."""
        if not self.log.is_blank:
            self.send_full_state(source)

    @on(FullState)
    def on_full_state(self, source: str, message: FullState) -> None:
        """Merge a peer's full state. If states cannot be joined, only a requested one is accepted."""
        log, joins = self.log, self.states.joins
        if joins or source in log.lacks:
            for delta in message.states:
                log.publish(delta, source)
            log.advance_received(message.heard)
            log.advance_received(((message.actor, message.upto),))
            log.disk["lacks"] = tuple(peer for peer in log.lacks if peer != source) if joins else ()
            log.record_full_state(message.learned)
            log.disk.sync()
            if not joins:
                self.acknowledged.clear()  # contact every peer under the new name; some may know more
        self.acknowledge(source, message)

    def catch_up(self) -> None:
        """Start a repair: send all new deltas now, and request full states if they can be merged.

        The full states restore anything that this replica acknowledged and its disk then lost.
        """
        if self.states.passes_on:
            self.log.disk["lacks"] = self.node.peers  # repeated until each peer's state has been stored
            self.log.disk.sync()
        self.sent.clear()
        self.ask_again_at, self.urgent = 0, len(self.log)
        self.run_round()

    def resend_for_repair(self, peer: str) -> None:
        """Resend to a peer under repair. Without relaying, first ask it for its position."""
        self.sent.pop(peer, None)
        if not self.states.passes_on:
            self.acknowledged.pop(peer, None)
        self.send_deltas(peer)
