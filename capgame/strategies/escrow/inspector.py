"""What the screens and the ledger read from escrow replicas."""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterable, Sequence, Set
from functools import reduce
from typing import ClassVar

from capgame.checkers.history.operation import Operation
from capgame.i18n import Reason, ReasonCode, reason_code, tr, tr_reason
from capgame.sim.requests import Write
from capgame.strategies.escrow.cancellations import CancelSale, CancelSaleReply
from capgame.strategies.escrow.holdings import RightsGrant, RightsHolder, RightsRequest
from capgame.strategies.escrow.stocks import Stock, divide_stock
from capgame.strategies.gossip.inspector import GossipInspector
from capgame.strategies.gossip.log import first_actor, stored_actor
from capgame.strategies.gossip.states import stored_state
from capgame.strategies.inspector import is_sum
from capgame.strategies.progress import MessageKind, MessageKinds
from capgame.strategies.stored import Amounts, Stored, actor_node
from capgame.values.rejection import Rejection


class EscrowInspector(GossipInspector):
    message_kinds: ClassVar[MessageKinds] = {
        **GossipInspector.message_kinds,
        RightsRequest: MessageKind.ASK,
        RightsGrant: lambda grant: MessageKind.SHARE if grant.n else MessageKind.REJECT,
        CancelSale: MessageKind.FORWARD,
        CancelSaleReply: MessageKind.ANSWER,
    }

    def copy_versions(self, name: str, key: str) -> Iterable[Hashable] | None:
        holder = self.component(name, RightsHolder)
        return None if holder is None else holder.stocks.stock(key).rights.totals()

    def applied_updates(self, name: str, key: str) -> Set[int] | None:
        holder = self.component(name, RightsHolder)
        if holder is None or is_sum(self.cluster):
            return super().applied_updates(name, key)
        return self.set_updates(key, holder.stocks.stock(key).sold)

    def on_disk(self, name: str, keys: Sequence[str]) -> Iterable[Stored]:
        """Yield every node's share of each key's stock, as this node's disk records it."""
        disk = self.cluster.machines[name].disk
        actor = stored_actor(disk)
        if actor is None or not self.cluster.stocks:
            return
        initial_shares = divide_stock(self.cluster.geography, self.cluster.sequential, self.cluster.knobs)
        for key in keys:
            rights = stored_state(disk, key, Stock()).rights
            shares = {}
            for node, initial in initial_shares.items():
                grantees = (to for (_, to), _ in rights.granted if actor_node(to) == node)
                node_actors = dict.fromkeys((first_actor(node), *grantees))
                shares[node] = initial + sum(rights.held(node_actor, 0) for node_actor in node_actors)
            shares[name] = rights.held(actor, initial_shares[name] if actor == first_actor(name) else 0)
            yield Amounts(tr("stores.shares", key=key), shares)

    def rejection(self, name: str, source: str, body: object) -> Rejection | None:
        """Return why the node will turn down a message, or None. Granting rights takes a share and space on disk."""
        holder = self.component(name, RightsHolder)
        if holder is None or not isinstance(body, RightsRequest):
            return super().rejection(name, source, body)
        if holder.node.disk.full:
            return Rejection(tr("rejections.label-disk-full"), tr_reason(Reason(ReasonCode.DISK_FULL, node=name)))
        if holder.held(body.key) <= 0:
            return Rejection(tr("rejections.label-no-share"), tr("rejections.no-share", key=body.key))
        return None

    def change_since_refusal(self, op: Operation) -> str:
        """Return a sentence if `op` was refused for lack of a share and its node now has enough, else "".

        That can happen because a grant whose reply was lost still arrives by gossip.
        """
        if op.node is None or reason_code(op.why) is not ReasonCode.NO_SHARE:
            return ""
        if (holder := self.component(op.node, RightsHolder)) is None:
            return ""
        _, change = holder.stocks.changes(Write(op.key, op.value, op.id, op.f))[0]
        if not 0 < -change <= holder.held(op.key):
            return ""
        return tr("rejections.share-came-later", node=op.node, number=holder.held(op.key))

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
