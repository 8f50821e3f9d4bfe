"""Variants of the CRDT, escrow and causal strategies, each with one safety rule removed."""

from __future__ import annotations

from typing import Any

from capgame.checkers.anomaly import AnomalyKind
from capgame.strategies.causal import Causal
from capgame.strategies.causal.messages import Dependencies
from capgame.strategies.crdt import Crdt
from capgame.strategies.escrow.stocks import Stock
from capgame.strategies.escrow.strategy import Escrow
from capgame.strategies.gossip.messages import Delta
from capgame.values.crdt import DotContext, DotStore, ORSet
from capgame.values.rights import EscrowRights
from tests.broken_variants.variant import Twin, cut, link
from tests.support.fault_runs import FIVE, SECOND, Scenario, default_fault_mix


class CountsAgain(Crdt):
    """Treats operations as idempotent deltas, so duplicates count twice."""

    def __init__(self, *args: Any) -> None:
        super().__init__(*args)
        self.states.joins, self.states.counts_once = True, False


class ForgetsContext(Crdt):
    """Joins sets without their causal contexts, so a replica that missed a removal restores the element."""

    def __init__(self, *args: Any) -> None:
        super().__init__(*args)
        self.states.merge = self.merge

    def merge(self, delta: Delta) -> bool:
        local, remote = self.states.get(delta.key).store, delta.state.store
        # A removal deletes local entries but is not remembered.
        removed = DotContext() if remote.entries else remote.context
        both = dict(local.entries) | dict(remote.entries)
        kept = {dot: element for dot, element in both.items() if not removed.covers(dot)}
        entries = tuple(sorted(kept.items(), key=lambda entry: entry[0]))
        return self.states.keep(delta.key, ORSet(DotStore(entries, local.context.join(remote.context))))


class ShowsAtOnce(Causal):
    """Makes remote writes visible without checking their dependencies."""

    def __init__(self, *args: Any) -> None:
        super().__init__(*args)
        self.checks.wait_for = self.wait_for_nothing

    async def wait_for_nothing(self, needs: Dependencies) -> None:
        return


class CountsTransfers(Escrow):
    """Adds up received transfers instead of joining them, so a duplicated transfer can be spent twice."""

    def __init__(self, *args: Any) -> None:
        super().__init__(*args)
        self.stocks.merge = self.merge

    def merge(self, delta: Delta) -> bool:
        stock = self.stocks.stock(delta.key)
        joined, known = stock.join(delta.state), dict(stock.rights.granted)
        granted = dict(joined.rights.granted)
        for (giver, taker), n in delta.state.rights.granted:
            if taker == self.log.actor != giver:
                granted[giver, taker] = known.get((giver, taker), 0) + n
        rights = EscrowRights(tuple(sorted(granted.items())), joined.rights.used)
        return self.stocks.keep(delta.key, Stock(rights, joined.sold))


# No retries: a retry on another replica would be a separate update.
LIKES = Scenario(
    duration_us=6 * SECOND,
    retry=0,
    kind="counter",
    shares=(("add", 800_000), ("read", 200_000)),
    parameters={"keys": 3},
    model="invariant",
)
CARTS = Scenario(
    duration_us=10 * SECOND,
    retry=0,
    kind="cart",
    keys=None,
    shares=(("add", 400_000), ("remove", 300_000), ("view", 300_000)),
    parameters={"carts": 10},
    model="invariant",
)
SEATS = Scenario(
    duration_us=10 * SECOND,
    retry=0,
    milli=4_000,
    kind="tickets",
    keys=None,
    shares=(("reserve", 1_000_000), ("cancel", 0), ("list", 0)),
    parameters={"seats": 40, "events": 1},
    model="invariant",
)
FEEDS = Scenario(
    duration_us=10 * SECOND,
    regions=FIVE,
    retry=0,
    kind="feed",
    keys=None,
    shares=(("read", 600_000), ("post", 250_000), ("set-acl", 150_000)),
    parameters={"users": 4},
    model="causal",
)

TWINS = {
    "a counter's delta applied twice": Twin(
        CountsAgain,
        AnomalyKind.DOUBLE_ADD,
        LIKES,
        (link(2, "n1 <-> n2", 2, duplicate=0.5),),
        default_fault_mix(LIKES, kinds=("link",)),
        {"type": "op"},
        late=True,
    ),
    "an OR-set joined without its context": Twin(
        ForgetsContext,
        AnomalyKind.RESURRECTED_ITEM,
        CARTS,
        (cut(3, "n3 | n1 n2", 3),),
        default_fault_mix(CARTS),
        late=True,
    ),
    "a dependency check skipped": Twin(
        ShowsAtOnce,
        AnomalyKind.LEAK,
        FEEDS,
        (cut(3, "n1 | n3 n4", 3),),
        default_fault_mix(FEEDS),
        {"replication": "1s"},
    ),
    "an escrow transfer counted twice": Twin(
        CountsTransfers,
        AnomalyKind.OVERSOLD,
        SEATS,
        (link(1, "us <-> eu", 8, duplicate=0.5),),
        default_fault_mix(SEATS),
        {"shares": "us:1"},
    ),
}
