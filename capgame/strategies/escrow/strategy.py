"""The escrow node: its declarations, its request handlers and the operator's moves."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, ClassVar

from capgame.i18n import Reason, ReasonCode, tr, tr_lazy
from capgame.sim.cluster import Cluster
from capgame.sim.geography import Geography
from capgame.sim.handlers import on
from capgame.sim.machine import Machine
from capgame.sim.node import MessageWeights
from capgame.sim.requests import Ok, Read, Refused, Reply, Vitals, Write
from capgame.strategies.escrow.cancellations import Cancellations, CancelSale
from capgame.strategies.escrow.holdings import RightsGrant, RightsHolder, RightsRequest
from capgame.strategies.escrow.inspector import EscrowInspector
from capgame.strategies.escrow.knobs import KNOBS, STAND_IN_LIMIT
from capgame.strategies.escrow.stocks import Stock, StockStates
from capgame.strategies.gossip import GossipStrategy
from capgame.strategies.gossip.gossiper import GOSSIP_PROBES, Gossiper
from capgame.strategies.gossip.log import DeltaLog
from capgame.strategies.gossip.messages import Delta, GossipAck
from capgame.strategies.gossip.states import ReplyCache
from capgame.strategies.inspector import note_increment
from capgame.strategies.mechanisms import LOST_DISK, OVERDRAWN_SHARE, OWN_COPY, REPEATED_RETRY, RareState, sight
from capgame.strategies.strategy import NodeStatus
from capgame.values.crdt import DotStore, ORSet
from capgame.values.move_kind import MoveKind
from capgame.values.sequential import (
    CANCEL,
    INSUFFICIENT,
    RESERVE,
    SOLD_OUT,
    Bank,
    Counter,
    SequentialSpec,
    State,
    StepResult,
    Tickets,
)


def _why_disconnected(cluster: Cluster, source: str, to: str) -> str:
    """Return the refusal for a transfer between two nodes if a link between them is down, or ""."""
    links = cluster.network.links
    down = any(links[pair].down for pair in ((source, to), (to, source)))
    return tr("strategies.no-contact", source=source, to=to) if down else ""


class Escrow(GossipStrategy):
    """A replica that serves requests from its own share of each stock."""

    id = "escrow"
    title = "Escrow"
    paper = "O’Neil 1986; Balegas et al. 2015"
    promises = tr_lazy("strategies.escrow-promises")
    fails = tr_lazy("strategies.escrow-fails")
    epoch_letter = "v"
    leaderless = True
    divides = True
    inspector_class = EscrowInspector
    verbs = (MoveKind.REBALANCE, MoveKind.REPAIR)
    message_styles: ClassVar[Mapping[type, str]] = {GossipAck: "ack", RightsRequest: "vote", RightsGrant: "vote"}
    weights: ClassVar[MessageWeights] = {CancelSale: lambda _: 1}
    probes: ClassVar[Mapping[str, str]] = {
        "share-ran-out": tr_lazy("strategies.escrow-probe-short"),
        "rights-moved": tr_lazy("strategies.escrow-probe-gave"),
        "refused-with-stock-left": tr_lazy("strategies.escrow-probe-refused"),
        "stood-in": tr_lazy("strategies.escrow-probe-over"),
        **GOSSIP_PROBES,
    }
    knobs = KNOBS
    acknowledges_alone = True
    mechanisms = (
        OVERDRAWN_SHARE,
        OWN_COPY,
        REPEATED_RETRY,
        LOST_DISK,
    )

    def __init__(self, machine: Machine, cluster: Cluster, boot: int) -> None:
        super().__init__(machine, cluster, boot)
        self.stocks = StockStates(self)
        self.log = DeltaLog(self, self.stocks)
        self.answers = ReplyCache(self.disk)
        self.gossip = self.hold(Gossiper(self, self.log))
        self.holdings = self.hold(RightsHolder(self, self.stocks, self.log))
        self.cancellations = self.hold(Cancellations(self, self.stocks, self.log, self.answers))

    def receive(self, envelope: tuple[str, int, Any]) -> None:
        self.holdings.silent.pop(envelope[0], None)
        super().receive(envelope)

    @on(Read)
    def read(self, source: str, read: Read) -> Reply:
        return Ok(self.copy_of(read.key), self.name)

    def copy_of(self, key: str) -> State:
        stocks = self.stocks
        return stocks.sales(key).tickets if isinstance(self.sequential, Tickets) else stocks.left(key)

    @on(Write)
    async def write(self, source: str, write: Write) -> Reply:
        """Apply a write using local rights, first requesting more from peers if needed."""
        answer = self.answers.get(write.identity)
        if answer is None and write.f == CANCEL:
            return await self.cancellations.cancel(write)
        if answer is None:
            shortage = await self.ensure(write)
            if isinstance(shortage, Refused):
                return shortage
            # A retry may have completed during the await.
            answer = self.answers.get(write.identity) or shortage or self.perform(write)
        return Ok(answer.value, self.name, answer.no)

    def vitals(self) -> Vitals:
        return super().vitals()._replace(share=sum(self.holdings.of_all()))

    async def ensure(self, write: Write) -> StepResult | Refused | None:
        """Obtain enough rights for the write. Return None on success, and otherwise a negative result or a refusal."""
        key = write.key
        need = -self.stocks.changes(write)[0][1]
        if self.holdings.has_rights(key, need):
            return None
        self.reached("share-ran-out")
        silent = await self.holdings.gather(key, need)
        if self.disk.full:  # it filled during the await, so the grants were not stored
            return Refused(Reason(ReasonCode.DISK_FULL, node=self.name))
        if self.holdings.has_rights(key, need):
            return None
        if not silent and self.stocks.left(key) < need:
            return StepResult(write.value, SOLD_OUT if write.f == RESERVE else INSUFFICIENT)
        if self.holdings.held(key) - need >= -self.knob(STAND_IN_LIMIT):
            self.reached("stood-in")
            sight(self, RareState.SHARE_OVERDRAWN, key)
            return None
        if self.stocks.left(key) >= need:
            self.reached("refused-with-stock-left")
        reason = Reason(ReasonCode.CANNOT_REACH, node=silent[0]) if silent else Reason(ReasonCode.NO_DONOR)
        return Refused(Reason(ReasonCode.NO_SHARE, node=self.name, why=reason))

    def perform(self, write: Write) -> StepResult:
        """Apply a write whose rights are available, and store its result."""
        for key, n in self.stocks.changes(write):
            if not n:  # already sold; only the original seller may record or cancel it
                self._note_repeated_sale(write)
                continue
            stock, actor = self.stocks.stock(key), self.log.actor
            rights = stock.rights.use(actor, -n) if n < 0 else stock.rights.grant(actor, actor, n)
            note_increment(self.cluster, key, rights.totals()[0], n, write.identity)
            sold = ORSet()
            if write.f == RESERVE:
                sold = ORSet(stock.sold.store.put(self.log.author, write.value, self.stocks.sales(key).of(write.value)))
                self.cluster.evidence.note_delta(key, write.identity, sold)
            self.log.publish(Delta(key, Stock(rights, sold)))
        return self.answers.keep(write.identity, StepResult(write.value))

    def _note_repeated_sale(self, write: Write) -> None:
        """Record, for the ledger, that a reservation of a sold ticket is wherever the earlier sale is."""
        for dot in self.stocks.sales(write.key).of(write.value):
            sale = ORSet(DotStore(entries=((dot, write.value),)))
            self.cluster.evidence.note_delta(write.key, write.identity, sale)

    def view(self) -> NodeStatus:
        keys, held = self.holdings.keys(), sum(self.holdings.of_all())
        notes = (
            tr("strategies.escrow-holds", held=held, left=sum(map(self.stocks.left, keys))) if keys else "",
            self.gossip.remark,
        )
        return NodeStatus(
            role="holder",
            leads=False,
            epoch=len(self.log),
            newest=self.log.learned,
            own_count=True,
            meter=tr("strategies.escrow-held", held=held) if keys else "",
            notes=tuple(filter(None, notes)),
        )

    @classmethod
    def why_no_effect(cls, cluster: Cluster, verb: str, args: tuple[str, ...]) -> str | None:
        if verb != MoveKind.REBALANCE:
            return None
        if reason := _why_disconnected(cluster, args[0], args[1]):
            return reason
        giver = cls.serving(cluster).get(args[0])
        shares = giver.holdings.of_all() if giver is not None else []
        return tr("strategies.nothing-to-give", node=args[0]) if shares and max(shares) <= 0 else None

    @classmethod
    def operate(cls, cluster: Cluster, verb: str, args: tuple[str, ...], epoch: int) -> str | None:
        if verb == MoveKind.REPAIR:
            return cls.repair(cluster, *args)
        source, to, n = args
        nodes = cls.serving(cluster)
        for name in (source, to):
            if name not in nodes:
                return tr("strategies.no-answer", name=name)
        return _why_disconnected(cluster, source, to) or nodes[source].rebalance(nodes[to], int(n))

    def rebalance(self, to: Escrow, n: int) -> str | None:
        """Transfer up to `n` rights of every key to another replica. Return None on success, or a refusal."""
        if self.disk.full:
            return tr("strategies.escrow-disk-full", name=self.name)
        keys = sorted({*self.holdings.keys(), *to.stocks.keys})  # includes keys that no client has used yet
        moved = sum(self.holdings.give(to.name, RightsRequest(key, to.log.actor, n)).n for key in keys)
        self.gossip.send_deltas(to.name)
        return None if moved else tr("strategies.nothing-to-give", node=self.name)

    @classmethod
    def refuses(cls, sequential: SequentialSpec) -> str:
        supported = isinstance(sequential, Tickets | Bank | Counter)
        return "" if supported else tr("strategies.escrow-no-stock")

    @classmethod
    def model(cls, knobs: Mapping[str, Any]) -> str:
        return "invariant" if not STAND_IN_LIMIT.of(knobs) else "eventual"

    @classmethod
    def voids(cls, knobs: Mapping[str, Any], sequential: SequentialSpec) -> tuple[str, ...]:
        # See the known limitations; withdrawals have no id to deduplicate by.
        return ("lose-sync", "replace", "retry", "wipe")

    @classmethod
    def needs(cls, knobs: Mapping[str, Any], nodes: int) -> int:
        return nodes  # a replica that runs out of rights needs all its peers

    @classmethod
    def always_answers(cls, geography: Geography, knobs: Mapping[str, Any], sequential: SequentialSpec) -> bool:
        return isinstance(sequential, Counter)  # a growing counter never runs out of rights
