"""The figures that the screens show about escrow shares."""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterable
from functools import reduce
from typing import ClassVar

from capgame.strategies.escrow.cancellations import CancelSale, CancelSaleReply
from capgame.strategies.escrow.holdings import RightsGrant, RightsHolder, RightsRequest
from capgame.strategies.gossip.inspector import GossipInspector
from capgame.strategies.gossip.log import first_actor
from capgame.strategies.progress import MessageKind, MessageKinds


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
