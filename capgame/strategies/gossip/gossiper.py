"""Who is told what: every interval each peer gets what it has not acknowledged."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple, Self

from capgame.sim.cluster import Cluster, Geography
from capgame.sim.machine import SYNC_US
from capgame.sim.node import Alarm, Part, on
from capgame.strategies.gossip.log import Delta, DeltaLog, Entry, Gossip, Heard, Pull, Whole
from capgame.strategies.knob import ANY, Duration, Risk, Sin
from capgame.strategies.strategy import GoodDay, Strategy, between_us
from capgame.words import later, say

BATCH = 200  # deltas in one message
AGAIN_US = 500_000  # at least so often is said again what is not acknowledged
ASK_AGAIN_US = 1_000_000  # a whole state takes its time
REMEMBERED = 4_000  # deltas that a peer may lack; beyond that it gets the whole state

INTERVAL = Duration(
    name="gossip",
    default="500ms",
    low_us=20_000,
    high_us=20_000_000,  # settling takes half a minute: who gossips more rarely does not converge in it
    help=later("strategies.gossip"),
    risks={ANY: Risk(later("strategies.gossip-risk"), Sin.WRONG)},
)
PROBES = {
    "heard-twice": later("strategies.gossip-probe-twice"),
    "whole-state-sent": later("strategies.gossip-probe-whole"),
}


class Known(NamedTuple):
    """What a peer has acknowledged: its name then, and how far."""

    name: str
    upto: int


class Sent(NamedTuple):
    """What is on its way to a peer: up to where, since when, and after how long it must be lost."""

    upto: int
    at: int
    patience_us: int


def boot_of(actor: str) -> int:
    """In which boot of its node an actor began; a later one has replaced it."""
    return int(actor.rpartition(".")[2] or 0)


class Gossiper(Part):
    def __init__(self, node: Strategy, log: DeltaLog, interval: Duration = INTERVAL) -> None:
        self.node, self.log, self.states, self.interval = node, log, log.states, interval
        # Of a new name nobody has heard.
        self.acknowledged = dict.fromkeys(node.peers, Known("", 0)) if log.is_new else {}
        self.sent: dict[str, Sent] = {}
        self.ask_again_at = 0
        self.told = len(log)  # how far it may have told its log to anybody
        self.urgent = 0  # how far its log went at the last repair: none of that waits for the next round
        self.beat = Alarm(node)

    # ── telling

    async def run(self) -> None:
        self.ask_for_everything()
        self.beat.set(self.node.random_us(0, max(1, self.node.knob(self.interval))))
        while True:
            await self.beat.ring()
            self.go_round()
            self.beat.set(self.node.knob(self.interval))

    def hurry(self) -> None:
        """Nobody waits longer than the interval is now."""
        if self.beat.left > self.node.knob(self.interval):
            self.beat.set(self.node.knob(self.interval))

    def go_round(self) -> None:
        """Tell everybody what is new; ask for what is lacking."""
        self.ask_for_everything()
        for peer in self.node.peers:
            self.tell(peer)

    def ask_for_everything(self) -> None:
        """After a wipe: of all who have not told it yet."""
        if self.log.lacks and self.node.now >= self.ask_again_at:
            self.ask_again_at = self.node.now + ASK_AGAIN_US
            self.node.broadcast(Pull(), self.log.lacks)

    def concerning(self, peer: str, entries: tuple[Entry, ...]) -> tuple[Delta, ...]:
        """The updates that a peer needs at all."""
        return tuple([delta for delta, source in entries if source != peer])

    def tell(self, peer: str) -> None:
        """Send a peer what it has not acknowledged, or ask it how far it is."""
        known, length = self.acknowledged.get(peer), len(self.log)
        if self.log.is_blank:
            return
        if known is None:
            self.node.send(peer, Gossip(self.log.actor, 0, 0, ()))
        elif self.states.passes_on and length - known.upto > REMEMBERED:
            self.tell_everything(peer)
        elif known.upto < length:
            self.tell_since(peer, known.upto)

    def tell_since(self, peer: str, acknowledged: int) -> None:
        """Send a peer the next piece of the log, behind what is on its way."""
        sent, now = self.sent.get(peer), self.node.now
        if sent is None or sent.upto <= acknowledged:
            sent = Sent(acknowledged, now, self.patience_us(peer))
        elif now - sent.at >= sent.patience_us:
            sent = Sent(acknowledged, now, min(AGAIN_US, 2 * sent.patience_us))
        entries = self.log.entries.slice(sent.upto, sent.upto + BATCH)
        if not entries:
            return
        upto = sent.upto + len(entries)
        self.sent[peer], self.told = sent._replace(upto=upto), max(self.told, upto)
        self.node.send(peer, Gossip(self.log.actor, sent.upto, upto, self.concerning(peer, entries)))

    def patience_us(self, peer: str) -> int:
        """By when an answer has come, unless something is lost."""
        return min(AGAIN_US, 5 * between_us(self.node.cluster.geography, self.node.name, peer) // 4)

    def tell_everything(self, peer: str) -> None:
        log, states = self.log, tuple(Delta(key, state) for key, state in self.states.all())
        self.told = len(log)
        self.node.reached("whole-state-sent")
        self.node.send(peer, Whole(log.actor, len(log), log.learned, states, log.disk["heard"]))

    @on(Heard)
    def learn(self, source: str, answer: Heard) -> None:
        """A peer says how far it has heard this replica. Under a new name it has forgotten all it said before."""
        known = self.acknowledged.get(source)
        if answer.actor != self.log.actor or (known and boot_of(answer.by) < boot_of(known.name)):
            return
        if answer.upto > self.told:
            self.begin_anew(source)
            return
        upto = max(answer.upto, known.upto) if known and known.name == answer.by else answer.upto
        self.acknowledged[source] = Known(answer.by, upto)
        moved_on = known is None or upto > known.upto
        sent = self.sent.pop(source, None)  # forgotten where nothing has moved on: something is missing there
        if sent and moved_on:
            self.sent[source] = Sent(sent.upto, self.node.now, self.patience_us(source))
        if moved_on and (known is None or len(self.log) - upto >= BATCH or upto < self.urgent):
            self.tell(source)

    def begin_anew(self, witness: str) -> None:
        """Go on under a new name, and be told what was forgotten: by all, or, where states cannot be joined, by one who
        has surely heard it."""
        self.node.note(f"has forgotten what {witness} has heard of it")
        self.log.begin_anew(self.told, self.node.peers if self.states.joins else (witness,))
        self.told, self.acknowledged = 0, dict.fromkeys(self.node.peers, Known("", 0))
        self.sent.clear()
        self.urgent = 0
        self.node.broadcast(Pull())  # whoever answers learns the new name, and that nothing is acknowledged under it

    @property
    def unheard(self) -> int:
        """How many updates in its log somebody has not acknowledged, as far as it knows."""
        return len(self.log) - min((known.upto for known in self.acknowledged.values()), default=0)

    @property
    def remark(self) -> str:
        """The same for humans; nothing, where there is none."""
        return say("strategies.gossip-unheard", count=self.unheard) if self.unheard else ""

    # ── hearing

    @on(Gossip)
    def hear(self, source: str, told: Gossip) -> None:
        """Take in what is new; say how far that is."""
        log, heard = self.log, self.log.heard(told.actor)
        if log.is_blank:
            return
        known = self.acknowledged.get(source)
        if not self.states.joins and known and boot_of(known.name) < boot_of(told.actor):
            del self.acknowledged[source]  # it has forgotten what it heard, and was told by one other only
        if told.since < min(heard, told.upto):
            self.node.reached("heard-twice")
        if told.since <= heard:  # else something before it is missing: it comes again
            self.take(self.new(told), source)
            log.hear(((told.actor, told.upto),))
            log.disk.sync()
        self.answer(source, told)

    def take(self, deltas: tuple[Delta, ...], source: str) -> None:
        self.log.take(deltas, source)

    def is_news(self, delta: Delta) -> bool:
        return self.states.is_news(delta)

    def answer(self, source: str, told: Gossip | Whole) -> None:
        self.node.send(source, Heard(self.log.actor, told.actor, self.log.heard(told.actor)))

    def new(self, told: Gossip) -> tuple[Delta, ...]:
        """Those of a piece of log that may say something new."""
        known = self.log.heard(told.actor) - told.since if self.states.counts_once else 0
        return told.deltas[max(0, known) :]

    def weighs(self, told: Gossip | Whole) -> int:
        return sum(map(self.is_news, told.states if isinstance(told, Whole) else self.new(told)))

    @on(Pull)
    def pulled(self, source: str, ask: Pull) -> None:
        """A replica without a memory asks for everything."""
        if not self.log.is_blank:
            self.tell_everything(source)

    @on(Whole)
    def hear_everything(self, source: str, told: Whole) -> None:
        """Take in all that another replica has."""
        log, joins = self.log, self.states.joins
        if joins or source in log.lacks:
            for delta in told.states:
                log.publish(delta, source)
            log.hear(told.heard)
            log.hear(((told.actor, told.upto),))
            log.disk["lacks"] = tuple(peer for peer in log.lacks if peer != source) if joins else ()
            log.learn_whole(told.learned)
            log.disk.sync()
            if not joins:
                self.acknowledged.clear()  # asks everybody, and so says its new name: the others may know more
        self.answer(source, told)

    # ── the operator

    def catch_up(self) -> None:
        """Tell everybody what is new, now. Its disk may have lost what it had acknowledged, so it asks for everything,
        where whole states can be taken in beside its own."""
        if self.states.passes_on:
            self.log.disk["lacks"] = self.node.peers  # it asks until each has told it, and there was room for it
            self.log.disk.sync()
        self.sent.clear()
        self.ask_again_at, self.urgent = 0, len(self.log)
        self.go_round()

    def help_up(self, peer: str) -> None:
        """Tell a peer that is being repaired; where nothing is passed on, ask first how far it has heard."""
        self.sent.pop(peer, None)
        if not self.states.passes_on:
            self.acknowledged.pop(peer, None)
        self.tell(peer)


# ── A node that gossips, whatever it keeps, and how an operator repairs it.


class GossipStrategy(Strategy):
    gossip: Gossiper

    async def main(self) -> None:
        await self.gossip.run()

    def turned(self, knob: str) -> None:
        self.gossip.hurry()

    def weighs(self, body: Any) -> int:
        return self.gossip.weighs(body) if type(body) in (Gossip, Whole) else super().weighs(body)

    @classmethod
    def serving(cls, cluster: Cluster) -> dict[str, Self]:
        """The nodes that answer the console now, by name."""
        return {name: node for name, node in cluster.answering(cls).items() if node.ready}

    @classmethod
    def repair(cls, cluster: Cluster, name: str) -> str | None:
        """Have a node tell everybody what is new, and everybody that node, now."""
        nodes = cls.serving(cluster)
        if name not in nodes:
            return say("strategies.no-answer", name=name)
        nodes.pop(name).gossip.catch_up()
        for other in nodes.values():
            other.gossip.help_up(name)
        return None

    # ── before any run: whoever is asked answers, from what it has heard

    @classmethod
    def asked(cls, geography: Geography, knobs: Mapping[str, Any], node: str, f: str) -> GoodDay:
        return GoodDay(0, SYNC_US if f == "write" else 0)

    @classmethod
    def when_cut(cls, geography: Geography, knobs: Mapping[str, Any], side: Sequence[str], f: str) -> Sin:
        return Sin.WRONG if f == "read" else Sin.NONE
