"""Chooses the two sides of a case's picture. A side is a replica, or a region if its nodes share the keys out."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from capgame.checkers.history.operation import Operation
from capgame.game.service import Service
from capgame.i18n import as_reason
from capgame.sim.geography import home_replicas
from capgame.sim.nemesis.runner import Nemesis
from capgame.sim.workloads.lock import WORK
from capgame.values.sequential import ACQUIRE


@dataclass(frozen=True, slots=True)
class Side:
    node: str  # identifies the side
    region: str
    holders: Mapping[str, str]  # the node that stores each key of the case

    @property
    def nodes(self) -> tuple[str, ...]:
        return tuple(sorted(dict.fromkeys(self.holders.values())))


class ClusterLayout:
    """Where the nodes of one finished run were, and which could reach each other."""

    def __init__(self, service: Service, nemesis: Nemesis) -> None:
        self._service, self._nemesis = service, nemesis
        self._geography = service.cluster.geography
        self._shards = self._geography.shards if "shards" in service.config.strategy.cluster_keys else {}

    def node_of(self, op: Operation) -> str:
        """Return the node that the customer talked to, or one nearby if the request was sent to none.

        A job talks to the resource too; its node is the one that it last asked for the lock.
        """
        if op.f == WORK:
            steps = reversed(self._service.judge.history.operations[op.id :])
            op = next((step for step in steps if step.part_of == op.id and step.f == ACQUIRE), op)
        if node := op.asked or op.node:
            return node
        region = self._geography.groups.get(op.group)
        return (home_replicas(self._geography, region) if region else self._geography.copies)[0]

    def place_of(self, node: str) -> str:
        """Return a name that is equal for the nodes of one side."""
        return self._geography.nodes[node] if self._shards else node

    def places(self, ops: Sequence[Operation]) -> list[str]:
        return list(dict.fromkeys(self.place_of(self.node_of(op)) for op in ops))

    def separated(self, node: str, other: str, at: int) -> bool:
        """Return whether a link between two nodes was down, or one of them was stopped."""
        change = next(change for change in reversed(self._nemesis.changes) if change.at <= at)
        is_cut = (node, other) in change.down or (other, node) in change.down
        return is_cut or node in change.stopped or other in change.stopped

    def peer_of(self, op: Operation) -> str | None:
        """Return the other replica that best explains an operation's outcome, or None if there is no other."""
        node, regions = self.node_of(op), self._geography.nodes
        reason = as_reason(op.why)
        blamed = () if reason is None else tuple(reason.params.values())
        ended = op.ended or op.at
        leaders = [leadership.node for leadership in self._service.cluster.takeovers if leadership.at <= ended][-1:]

        def relevance(other: str) -> tuple[bool, ...]:
            separated = self.separated(node, other, ended)
            return other in blamed, other == op.node, separated, other in leaders, regions[other] != regions[node]

        others = (other for other in self._geography.copies if self.place_of(other) != self.place_of(node))
        return max(others, key=relevance, default=None)

    def sides(self, ops: Sequence[Operation], focus: Operation) -> tuple[Side, ...]:
        """Return the sides from left to right. The operations must have at most two `places`."""
        nodes = list({self.place_of(node): node for node in map(self.node_of, ops)}.values())
        if len(nodes) == 1 and (peer := self.peer_of(focus)):
            nodes.append(peer)
        keys = self._service.workload.sequential.keys("", focus.key, None)
        return tuple(
            Side(node, region, {key: self._holder(node, key) for key in keys})
            for node, region in self._geography.nodes.items()
            if node in nodes
        )

    def side_of(self, node: str, sides: Sequence[Side]) -> Side | None:
        """Return the side that a node is drawn on, or None if it is not in the picture."""
        return next((side for side in sides if node in (side.node, *side.nodes)), None)

    def _holder(self, node: str, key: str) -> str:
        regions = self._geography.nodes
        owners = next((nodes for prefix, nodes in self._shards.items() if key.startswith(prefix)), (node,))
        return next((owner for owner in owners if regions[owner] == regions[node]), node)
