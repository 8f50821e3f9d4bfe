"""Ticket cancellations. Only the replica that sold a seat cancels it, or two replicas could each restore its right."""

from __future__ import annotations

from typing import NamedTuple

from capgame.i18n import Reason, ReasonCode
from capgame.sim.call import NoQuorum
from capgame.sim.handlers import NodeComponent, on
from capgame.sim.requests import Ok, Reply, Unsure, Write
from capgame.strategies.escrow.knobs import ASK_FOR
from capgame.strategies.escrow.stocks import Stock, StockStates
from capgame.strategies.gossip.log import DeltaLog
from capgame.strategies.gossip.messages import Delta
from capgame.strategies.gossip.states import ReplyCache
from capgame.strategies.strategy import Strategy
from capgame.values.crdt import ORSet
from capgame.values.sequential import ABSENT, StepResult
from capgame.values.wire import wire


@wire("TakeBack", "key ticket identity")
class CancelSale(NamedTuple):
    """Asks the selling replica to cancel a ticket. Requests with the same identity are applied once."""

    key: str
    ticket: int
    identity: int


@wire("Taken", "no")
class CancelSaleReply(NamedTuple):
    """`no` is "" on success, or "absent" if the ticket was not reserved."""

    no: str


class Cancellations(NodeComponent):
    def __init__(self, node: Strategy, stocks: StockStates, log: DeltaLog, answers: ReplyCache) -> None:
        self.node, self.stocks, self.log, self.answers = node, stocks, log, answers

    async def cancel(self, write: Write) -> Reply:
        """Cancel a ticket at the replica that sold it, and return the client's reply."""
        request = CancelSale(write.key, write.value, write.identity)
        seller = self.seller(write.key, write.value)
        if seller == self.node.name:
            reply = self.cancel_local_sale(seller, request)
        else:
            try:
                reply = (
                    await self.node.call(seller, request, self.node.knob(ASK_FOR))
                    if seller
                    else CancelSaleReply(ABSENT)
                )
            except NoQuorum:
                return Unsure(Reason(ReasonCode.SELLER_UNREACHABLE, node=seller))
        return Ok(write.value, self.node.name, reply.no)

    def seller(self, key: str, ticket: int) -> str:
        """Return the node that sold the ticket, or "" if no sale is known here."""
        sales = self.stocks.sales(key).of(ticket)
        return sales[0].actor.rpartition(".")[0] if sales else ""

    @on(CancelSale)
    def cancel_local_sale(self, source: str, ask: CancelSale) -> CancelSaleReply:
        """Cancel a ticket that was sold here, and restore its right."""
        answer = self.answers.get(ask.identity)
        if answer is None:
            stock, actor = self.stocks.stock(ask.key), self.log.actor
            sales = self.stocks.sales(ask.key).of(ask.ticket)
            if sales:
                freed = stock.rights.grant(actor, actor, 1)
                removal = ORSet(stock.sold.store.drop(sales))
                self.node.cluster.evidence.note_delta(ask.key, ask.identity, removal)
                self.log.publish(Delta(ask.key, Stock(freed, removal)))
            answer = self.answers.keep(ask.identity, StepResult(ask.ticket, "" if sales else ABSENT))
        return CancelSaleReply(answer.no)
