"""The regions, nodes and other endpoints that the names in a cut refer to.

1. A region stands for its nodes, its clients, and the console or monitor site located there. A node's name stands for
   that node alone. `c:us` is only the clients of `us`. `ops` is the console, and a monitor site of that name. A site
   outside all regions, such as `cloud`, stands for itself.
2. Every node is linked to every other node, client group and monitor site, and to the console. Sites are also linked to
   each other. Clients never relay, so there are no links between client groups.
"""

from __future__ import annotations

from dataclasses import dataclass, replace

OPS = "ops"  # the operator's console, as an endpoint of a cut
CLIENT_PREFIX = "c:"
SITE_PREFIX = "m:"

# Names with a meaning in the cut language, which no region or node may have.
ROLE_NAMES = ("leader", "primary")
HOLDER = "holder"  # the lock worker that currently holds a lock, if any; not a node
RESERVED_NAMES = (*ROLE_NAMES, HOLDER, "halves", "majority", "ring", OPS)


@dataclass(frozen=True, slots=True)
class Topology:
    """The regions with their nodes, in the level's order.

    `groups` are the regions that have clients, and `ops` is the console's region, if any. `sites` are the monitor's
    locations: regions, nodes or separate names.
    """

    regions: dict[str, tuple[str, ...]]
    groups: tuple[str, ...] = ()
    ops: str | None = None
    sites: tuple[str, ...] = ()
    resource: tuple[str, ...] = ()  # nodes that store only the resource that locks protect
    has_placement: bool = False  # the player decides which region each node is in

    @property
    def homes(self) -> dict[str, tuple[str, ...]]:
        """The data nodes of each region, except one that has only the resource."""
        data_nodes = {
            name: tuple(node for node in nodes if node not in self.resource) for name, nodes in self.regions.items()
        }
        return {name: nodes for name, nodes in data_nodes.items() if nodes or not self.regions[name]}

    @property
    def empty_regions(self) -> tuple[str, ...]:
        """The regions without nodes."""
        return tuple(name for name, nodes in self.regions.items() if not nodes)

    @property
    def nodes(self) -> tuple[str, ...]:
        return tuple(node for nodes in self.regions.values() for node in nodes)

    @property
    def names(self) -> tuple[str, ...]:
        """Every name that a cut may use, apart from placeholders and `*`."""
        console = (OPS,) if self.ops else ()
        fixed = (*self.regions, *self.nodes, *console)
        sites = (site for site in self.sites if site not in fixed)
        return (*self.regions, *self.nodes, *(CLIENT_PREFIX + group for group in self.groups), *console, *sites)

    def without_empty_regions(self) -> Topology:
        """Return the topology with a made-up node in each region that has none."""
        regions = {name: nodes or (f"node in {name}",) for name, nodes in self.regions.items()}
        return replace(self, regions=regions)

    def endpoints(self, name: str) -> tuple[str, ...]:
        """Return the link endpoints that a known name stands for."""
        site = (SITE_PREFIX + name,) if name in self.sites and name not in self.nodes else ()
        if name not in self.regions:
            assert name in self.names, name
            itself = (name,) if not site or (name == OPS and self.ops) else ()
            return (*itself, *site)
        clients = (CLIENT_PREFIX + name,) if name in self.groups else ()
        console = (OPS,) if self.ops == name else ()
        return (*self.regions[name], *clients, *console, *site)

    def linked(self, one: str, other: str) -> bool:
        """Return whether two endpoints have a link: at least one is a node, or both are monitor sites."""
        nodes = self.nodes
        sites = one.startswith(SITE_PREFIX) and other.startswith(SITE_PREFIX)
        return one != other and (one in nodes or other in nodes or sites)
