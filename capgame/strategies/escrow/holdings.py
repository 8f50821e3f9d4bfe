"""The rights that a replica holds, and their transfer between replicas."""

from __future__ import annotations

from typing import NamedTuple

from capgame.sim.call import NoQuorum
from capgame.sim.handlers import NodeComponent, on
from capgame.strategies.escrow.knobs import ASK_FOR
from capgame.strategies.escrow.stocks import Stock, StockStates
from capgame.strategies.gossip.gossiper import actor_boot
from capgame.strategies.gossip.log import DeltaLog
from capgame.strategies.gossip.messages import Delta
from capgame.strategies.strategy import Strategy
from capgame.values.wire import wire

SKIP_SILENT_PEER_US = 5_000_000


@wire("Ask", "key actor n")
class RightsRequest(NamedTuple):
    """Asks a peer to grant `n` rights to `key` to `actor`."""

    key: str
    actor: str
    n: int


@wire("Given", "stock n")
class RightsGrant(NamedTuple):
    """The granting replica's state of the key, and the number of rights that it granted."""

    stock: Stock
    n: int


class RightsHolder(NodeComponent):
    """Tracks this replica's rights, requests more from peers, and grants their requests."""

    def __init__(self, node: Strategy, stocks: StockStates, log: DeltaLog) -> None:
        self.node, self.stocks, self.log = node, stocks, log
        self.silent: dict[str, int] = {}  # unresponsive peer -> time until which it is skipped

    def held(self, key: str) -> int:
        """Return this replica's rights to `key`. The initial share belongs only to the actor of its first boot."""
        actor = self.log.actor
        return self.stocks.stock(key).rights.held(
            actor, self.stocks.began[self.node.name] if actor_boot(actor) == 1 else 0
        )

    def keys(self) -> list[str]:
        """Return all keys that have a stock, including those that no client has used yet."""
        return sorted({*self.node.cluster.stocks, *self.stocks.keys})

    def of_all(self) -> list[int]:
        """Return this replica's rights to each key, in the order of `keys`."""
        return list(map(self.held, self.keys()))

    def has_rights(self, key: str, need: int) -> bool:
        """Return whether this replica holds at least `need` rights."""
        return need <= 0 or self.held(key) >= need

    async def gather(self, key: str, need: int) -> list[str]:
        """Ask the responsive peers for rights until there are enough. Return the peers that have not replied."""
        node = self.node
        outstanding = [peer for peer in node.peers if self.silent.get(peer, 0) <= node.now]
        silent = [peer for peer in node.peers if peer not in outstanding]
        request = RightsRequest(key, self.log.actor, need - self.held(key))
        for peer in tuple(outstanding):
            node.spawn(self.ask, peer, request, outstanding, silent)
        await node.wait_until(lambda: self.has_rights(key, need) or not outstanding)
        return outstanding + silent

    async def ask(self, peer: str, ask: RightsRequest, under_way: list[str], silent: list[str]) -> None:
        """Request rights from one peer, and update the shared lists of outstanding and silent peers."""
        node = self.node
        try:
            grant = await node.call(peer, ask, node.knob(ASK_FOR))
            if grant.n:
                node.reached("rights-moved")
            if not node.disk.full:  # otherwise gossip delivers the grant once there is space
                self.log.publish(Delta(ask.key, grant.stock), peer)
                node.disk.sync()
        except NoQuorum:
            silent.append(peer)
            self.silent[peer] = node.now + SKIP_SILENT_PEER_US
        under_way.remove(peer)
        node.signal()

    @on(RightsRequest)
    def give(self, source: str, ask: RightsRequest) -> RightsGrant:
        """Grant as many of the requested rights as this replica holds, or none if its disk is full."""
        disk, stock = self.node.disk, self.stocks.stock(ask.key)
        n = 0 if disk.full else max(0, min(ask.n, self.held(ask.key)))
        if n:
            self.log.publish(Delta(ask.key, Stock(stock.rights.grant(self.log.actor, ask.actor, n))))
            disk.sync()
        return RightsGrant(self.stocks.stock(ask.key), n)
