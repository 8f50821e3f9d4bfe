"""A replica's view of each key's stock, and the initial division of that stock."""

from __future__ import annotations

from bisect import bisect_left, insort
from collections.abc import Mapping
from typing import Any, NamedTuple

from capgame.sim.geography import Geography, home_replicas
from capgame.sim.requests import Write
from capgame.strategies.escrow.knobs import SHARES
from capgame.strategies.gossip.messages import Delta
from capgame.strategies.gossip.states import KeyStates
from capgame.strategies.strategy import Strategy
from capgame.values.crdt import DotStore, ORSet
from capgame.values.rights import EscrowRights, apportion
from capgame.values.sequential import SequentialSpec, Tickets
from capgame.values.vector import Dot
from capgame.values.wire import wire


@wire("Stock", "rights sold")
class Stock(NamedTuple):
    """The state of one key: the rights to what remains, and the tickets sold if it is a box office."""

    rights: EscrowRights = EscrowRights()
    sold: ORSet = ORSet()

    def join(self, other: Stock) -> Stock:
        rights, sold = self.rights.join(other.rights), self.sold.join(other.sold)
        return self if rights is self.rights and sold is self.sold else Stock(rights, sold)


class TicketIndex:
    """The sold tickets of one event, indexed by ticket number."""

    def __init__(self, store: DotStore) -> None:
        self._dots: dict[int, tuple[Dot, ...]] = {}
        for dot, ticket in store.entries:
            self._dots[ticket] = (*self._dots.get(ticket, ()), dot)
        self._sold = sorted(self._dots)  # kept sorted, because thousands are listed repeatedly

    @property
    def tickets(self) -> tuple[int, ...]:
        return tuple(self._sold)

    def of(self, ticket: int) -> tuple[Dot, ...]:
        """Return the dots of a ticket's sales: none if it is free, and several if more than one replica sold it."""
        return self._dots.get(ticket, ())

    def follow(self, dots: tuple[Dot, ...], before: DotStore, after: DotStore) -> None:
        """Update the index for these dots, given the store before and after a merge."""
        for dot in dots:
            old_ticket, new_ticket = before.payload(dot), after.payload(dot)
            if old_ticket is None and new_ticket is not None:
                if new_ticket not in self._dots:
                    insort(self._sold, new_ticket)
                self._dots[new_ticket] = tuple(sorted((*self.of(new_ticket), dot)))
            elif old_ticket is not None and new_ticket is None:
                remaining = tuple(other for other in self.of(old_ticket) if other != dot)
                if remaining:
                    self._dots[old_ticket] = remaining
                else:
                    del self._dots[old_ticket], self._sold[bisect_left(self._sold, old_ticket)]


class StockStates(KeyStates):
    """The `Stock` of each key. `began` holds each node's initial share, and `whole` is their sum."""

    def __init__(self, node: Strategy) -> None:
        super().__init__(node.disk, Stock())
        self._sales: dict[str, TicketIndex] = {}
        self.began = initial_shares(node)
        self.total = sum(self.began.values())

    def stock(self, key: str) -> Stock:
        stock: Stock = self.get(key)
        return stock

    def sales(self, key: str) -> TicketIndex:
        """Return the event's ticket index, building it on first use."""
        sales = self._sales.get(key)
        if sales is None:
            sales = self._sales[key] = TicketIndex(self.stock(key).sold.store)
        return sales

    def left(self, key: str) -> int:
        """Return the key's total remaining stock, as far as this replica knows."""
        return self.stock(key).rights.left(self.total)

    def changes(self, write: Write) -> tuple[tuple[str, int], ...]:
        """Return (key, change in stock) for a write. Only the first change, to the write's own key, can be negative."""
        key, value = write.key, write.value
        match write.f:
            case "reserve":
                return ((key, 0 if self.sales(key).of(value) else -1),)
            case "withdraw":
                return ((key, -value),)
            case "transfer":
                to, n = value
                return (key, -n), (to, n)
        return ((key, value),)  # a deposit or an add

    def merge(self, delta: Delta) -> bool:
        key, context = delta.key, delta.state.sold.store.context
        before = self.stock(key)
        changed = self.keep(key, before.join(delta.state))
        old, new = before.sold.store, self.stock(key).sold.store
        if new is not old and key in self._sales:
            is_full_state = bool(context.vector)
            self._sales[key].follow(_differing_dots(old, new) if is_full_state else context.beyond, old, new)
        return changed

    def merge_all(self, deltas: tuple[Delta, ...]) -> list[Delta]:
        """Merge deltas, first joining each event's new sales so that its thousands of entries are copied only once."""
        changed: list[Delta] = []
        batched: dict[str, Stock] = {}  # joined sales that are not merged yet
        for delta in deltas:
            key, state = delta
            if self.is_new_sale(delta, batched.get(key)):
                batched[key] = batched[key].join(state) if key in batched else state
                changed.append(delta)
                continue
            if key in batched:
                self.merge(Delta(key, batched.pop(key)))
            if self.merge(delta):
                changed.append(delta)
        for key, state in batched.items():
            self.merge(Delta(key, state))
        return changed

    def is_new_sale(self, delta: Delta, before: Stock | None) -> bool:
        """Return whether the delta is a single sale that neither this replica nor `before` has seen."""
        entries, (vector, beyond) = delta.state.sold.store
        stock = self.stock(delta.key)
        if vector or len(beyond) != 1 or not entries or stock is self.empty:
            return False
        (dot,) = beyond
        return not (stock.sold.store.context.covers(dot) or (before and before.sold.store.context.covers(dot)))

    def is_newer(self, delta: Delta) -> bool:
        stock = self.stock(delta.key)
        return stock.join(delta.state) != stock


def _differing_dots(first: DotStore, second: DotStore) -> tuple[Dot, ...]:
    """Return the dots of the entries that only one of the stores has."""
    return tuple(sorted(dict(first.entries).keys() ^ dict(second.entries).keys()))


def initial_shares(node: Strategy) -> dict[str, int]:
    """Return each node's initial share of every key's stock."""
    cluster = node.cluster
    return divide_stock(cluster.geography, cluster.sequential, cluster.knobs)


def divide_stock(geography: Geography, spec: SequentialSpec, knobs: Mapping[str, Any]) -> dict[str, int]:
    """Return each replica's initial share of a key's stock: by the weights in the `shares` knob, or else equal.

    A region's share is divided equally among its replicas or, if it has none, among those that its customers use.
    """
    weights = SHARES.of(knobs)
    stock = spec.seats if isinstance(spec, Tickets) else spec.initial
    nodes, regions = geography.copies, geography.nodes
    if not weights:
        return apportion(stock, dict.fromkeys(nodes, 1))
    shares = dict.fromkeys(nodes, 0)
    for name, piece in apportion(stock, dict(weights)).items():
        members = [member for member in nodes if name in (member, regions[member])]
        if not members:
            members = list(home_replicas(geography, name))
        for member, part in apportion(piece, dict.fromkeys(members, 1)).items():
            shares[member] += part
    return shares
