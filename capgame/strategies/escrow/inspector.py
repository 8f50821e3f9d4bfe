"""The figures that the screens show about escrow shares."""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterable, Sequence
from functools import reduce
from typing import ClassVar

from capgame.i18n import tr
from capgame.strategies.escrow.cancellations import CancelSale, CancelSaleReply
from capgame.strategies.escrow.holdings import RightsGrant, RightsHolder, RightsRequest
from capgame.strategies.gossip.inspector import GossipInspector
from capgame.strategies.gossip.log import first_actor
from capgame.strategies.progress import MessageKind, MessageKinds
from capgame.strategies.stored import Amounts, Stored, actor_node


class EscrowInspector(GossipInspector):
    message_kinds: ClassVar[MessageKinds] = {
        **GossipInspector.message_kinds,
        RightsRequest: MessageKind.ASK,
        RightsGrant: lambda grant: MessageKind.SHARE if grant.n else MessageKind.REJECT,
        CancelSale: MessageKind.FORWARD,
        CancelSaleReply: MessageKind.ANSWER,
    }

    def sum_versions(self, name: str, key: str) -> Iterable[Hashable] | None:
        holder = self.component(name, RightsHolder)
        return None if holder is None else holder.stocks.stock(key).rights.totals()

    def stored(self, name: str, keys: Sequence[str]) -> Iterable[Stored]:
        if (holder := self.component(name, RightsHolder)) is None or not self.cluster.stocks:
            return
        for key in keys:
            rights, shares = holder.stocks.stock(key).rights, {}
            for node, initial in holder.stocks.began.items():
                actors = (to for (_, to), _ in rights.granted if actor_node(to) == node)
                shares[node] = initial + sum(rights.held(own, 0) for own in dict.fromkeys((first_actor(node), *actors)))
            yield Amounts(tr("stores.shares", key=key), shares | {name: holder.held(key)})

    def shares(self, name: str) -> list[int] | None:
        holder = self.component(name, RightsHolder)
        return None if holder is None else holder.of_all()

    def share_of(self, name: str, key: str) -> int | None:
        holder = self.component(name, RightsHolder)
        return None if holder is None else holder.held(key)

    def unspread_updates(self, name: str) -> int:
        return 0  # the count would be mistaken for money or seats

    def stock_in_transit(self) -> int:
        holders = self.components(RightsHolder).values()
        total = 0
        for key in _known_keys(holders):
            known = {holder.log.actor: holder.stocks.stock(key).rights for holder in holders}
            merged_rights = reduce(lambda merged, other: merged.join(other), known.values())
            total += sum(merged_rights.held(actor, 0) - local.held(actor, 0) for actor, local in known.items())
        return total

    def stranded_stock(self) -> dict[str, int]:
        holders = list(self.components(RightsHolder).values()) if self.wiped_replicas() else []
        stranded = Counter[str]()
        for key in _known_keys(holders):
            merged_rights = reduce(
                lambda merged, other: merged.join(other), (holder.stocks.stock(key).rights for holder in holders)
            )
            initial_shares = {first_actor(name): share for name, share in holders[0].stocks.began.items()}
            for actor in dict.fromkeys((*initial_shares, *(to for (_, to), _ in merged_rights.granted))):
                name = actor.rpartition(".")[0]
                if not self.remembers(name, actor):
                    stranded[name] += merged_rights.held(actor, initial_shares.get(actor, 0))
        return +stranded


def _known_keys(holders: Iterable[RightsHolder]) -> list[str]:
    return list(dict.fromkeys(key for holder in holders for key in holder.keys()))  # noqa: SIM118 (no mapping)
