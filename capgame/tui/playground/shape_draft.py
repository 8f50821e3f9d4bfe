"""The playground's cluster while the player shapes it on the map. It does not use Textual."""

from __future__ import annotations

from dataclasses import replace

from capgame.game.config import RunConfig
from capgame.i18n import region_name, tr
from capgame.levels.placement import REGIONS_MAX, Placement
from capgame.levels.schema.value_types import NODES_MAX
from capgame.playground.cluster_form import REGION_NAMES
from capgame.playground.shape import can_choose_leader, shape_of, unused_node_name
from capgame.render.briefing.design_map import LEAD
from capgame.tui.widgets.map_draft import MapDraft


class ShapeDraft(MapDraft):
    """A machine that is picked up and not put down again is removed. With none in hand, `add` makes a new one."""

    def __init__(self, config: RunConfig) -> None:
        self._original = config.level.cluster
        super().__init__(self._original.regions[0].name)
        self.shape = shape_of(config)
        self.has_leader = can_choose_leader(config)
        self.held: list[str] = []  # the machines that are off the map; the last is put down first
        self._chosen_machine = ""

    @property
    def placement(self) -> Placement:
        return tuple((region, len(nodes)) for region, nodes in self.shape.nodes.items())

    @property
    def unplaced(self) -> int:
        return len(self.held)

    @property
    def machine(self) -> str:
        """The selected region's machine that `remove` picks up: the chosen one, or else its last replica."""
        if self._chosen_machine in self._nodes:
            return self._chosen_machine
        candidates = self._replicas or self._nodes
        return candidates[-1] if candidates else ""

    @property
    def next_machine(self) -> str:
        """The machine that `add` puts down."""
        if self.held:
            return self.held[-1]
        return unused_node_name({*self._original.topology.names, *self.shape.cluster.nodes})

    @property
    def _nodes(self) -> tuple[str, ...]:
        return self.shape.nodes[self.region]

    @property
    def _replicas(self) -> tuple[str, ...]:
        return tuple(node for node in self._nodes if node in self.shape.replicas)

    def edit(self, action: str, place: str = "") -> None:
        super().edit(action, place)
        if action == LEAD:
            self._move_leader()

    def select_next_machine(self, delta: int) -> None:
        if self.check_has_machine():
            self._chosen_machine = self._nodes[(self._nodes.index(self.machine) + delta) % len(self._nodes)]

    def add(self) -> None:
        if len(self._nodes) >= NODES_MAX:
            self.problem = tr("placement.is-full", region=region_name(self.region), limit=NODES_MAX)
            return
        node = self._chosen_machine = self.next_machine
        if self.held:
            self.held.pop()
        self.shape = self.shape.with_nodes(self.region, self._in_order([*self._nodes, node]))

    def remove(self, index: int | None = None) -> None:
        if not self.check_has_machine():
            return
        node = self.machine
        if index is not None and index < len(self._nodes):  # a click may be on an earlier picture
            node = self._nodes[index]
        self.held.append(node)
        self.shape = self.shape.with_nodes(self.region, tuple(other for other in self._nodes if other != node))

    def add_region(self) -> None:
        """Add a region with one machine, and select it."""
        if len(self.shape.nodes) >= REGIONS_MAX:
            self.problem = tr("shape.too-many-regions", limit=REGIONS_MAX)
            return
        removed = [name for name in self._original.topology.regions if name not in self.shape.nodes]
        taken = {*self._original.topology.names, *self.shape.nodes}
        names = [*removed, *(name for name in REGION_NAMES if name not in taken)]
        if not names:
            self.problem = tr("shape.no-region-name")
            return
        self.shape = self.shape.with_region(names[0], self._original)
        self.select(names[0])
        self.add()

    def remove_region(self) -> None:
        """Remove the selected region, and pick up its machines."""
        if len(self.shape.nodes) == 1:
            self.problem = tr("shape.last-region")
            return
        name = self.region
        self.held += reversed(self._nodes)
        self.select_next(1 if name == self.placement[0][0] else -1)
        self.shape = self.shape.without_region(name)

    def _move_leader(self) -> None:
        """Give the crown to the selected machine or, if that stores no data, to its region's first replica."""
        if not self.has_leader:
            self.problem = tr("shape.no-leader")
        elif not self._replicas:
            self.problem = tr("shape.no-replica", region=region_name(self.region))
        else:
            leader = self.machine if self.machine in self._replicas else self._replicas[0]
            self.shape = replace(self.shape, chosen_leader=leader)

    def _in_order(self, nodes: list[str]) -> tuple[str, ...]:
        """Keep the level's order, with new machines last, so that putting one back changes nothing."""
        ranks = {node: rank for rank, node in enumerate(self._original.nodes)}
        return tuple(sorted(nodes, key=lambda node: ranks.get(node, len(ranks))))
