"""Handles a coordinator's reads and writes, as a home of the key or as a stand-in."""

from __future__ import annotations

from capgame.sim.handlers import NodeComponent, on
from capgame.strategies.quorum.conflict import visible_state
from capgame.strategies.quorum.handoff import HintedHandoff
from capgame.strategies.quorum.messages import HintedPut, ReplicaAck, ReplicaGet, ReplicaGetReply, ReplicaPut
from capgame.strategies.quorum.placement import RingPlacement
from capgame.strategies.quorum.store import VersionStore
from capgame.strategies.stored import record_version
from capgame.strategies.strategy import Strategy
from capgame.values.sequential import State
from capgame.values.siblings import EMPTY_VERSION_SET, VersionSet
from capgame.values.write_order import MergedVersion


class QuorumReplica(NodeComponent):
    def __init__(self, node: Strategy, placement: RingPlacement, store: VersionStore, handoff: HintedHandoff) -> None:
        self.node, self.placement, self.store, self.handoff = node, placement, store, handoff

    def shown(self, key: str) -> VersionSet:
        """Return the key's local versions, merged with any hints held for its homes."""
        cell, hints = self.store.cell(key), self.handoff.hints
        if not hints:
            return cell
        return self.store.merge(
            (cell, *(hints.get((home, key), EMPTY_VERSION_SET) for home in self.placement.homes(key)))
        )

    def take(self, key: str, cell: VersionSet, home: str = "") -> None:
        """Store a client's write, as a hint if `home` names the node that this one stands in for."""
        for sibling in cell.versions:
            record_version(self.node, key, sibling.value, MergedVersion(sibling.value, cell, self._merged_value))
        if home:
            self.handoff.keep(key, cell, home)
        else:
            self.store.take_write(key, cell)

    def _merged_value(self, cell: VersionSet, other: VersionSet) -> State:
        return visible_state(self.store.merge((cell, other)), self.node.sequential)

    @on(ReplicaGet)
    def get(self, source: str, ask: ReplicaGet) -> None:
        self.node.send(source, ReplicaGetReply(ask.poll, self.shown(ask.key)))

    @on(ReplicaPut)
    def put(self, source: str, put: ReplicaPut) -> None:
        self.take(put.key, put.cell)
        self.node.send(source, ReplicaAck(put.poll))

    @on(HintedPut)
    def take_hint(self, source: str, hint: HintedPut) -> None:
        """Store the write if this node is its home, and otherwise keep it as a hint."""
        if hint.home == self.node.name:
            self.store.learn(hint.key, hint.cell)
        else:
            self.take(hint.key, hint.cell, hint.home)
        self.node.send(source, ReplicaAck(hint.poll))
