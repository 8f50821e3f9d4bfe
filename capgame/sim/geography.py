"""The layout of a cluster: the regions of its nodes, clients, operator console and monitor sites."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field

from capgame.sim.capacity import UNLIMITED_CAPACITY, Capacity
from capgame.sim.requests import MONITOR_PREFIX
from capgame.values.quorum import majority
from capgame.values.wire import wire


@wire("Monitor", "sites quorum at auto detect_us")
@dataclass(frozen=True, slots=True)
class MonitorConfig:
    """Where the monitor runs, and when it declares a machine missing."""

    sites: tuple[str, ...] = ()  # if empty, the replicas monitor each other
    quorum: int = 0  # sites that must agree; 0 means a majority of those that can miss a machine
    at: str = ""  # the site whose view the console shows; empty means the first
    auto: bool = False  # default for automatic failover; a knob can override it
    detect_us: int = 3_000_000


@dataclass(frozen=True, slots=True)
class Geography:
    """The placement of nodes and clients. Round-trip times are keyed by ordered pairs of regions."""

    nodes: Mapping[str, str]  # node -> region, in the level's order
    groups: Mapping[str, str]  # client group -> region
    rtt_us: Mapping[tuple[str, str], int]
    client_rtt_us: Mapping[tuple[str, str], int]
    jitter_ppm: int = 100_000
    ops: str | None = None  # region of the operator console; None means that it reaches every machine
    shards: Mapping[str, tuple[str, ...]] = field(default_factory=dict)  # key prefix -> nodes that store it
    prefer: tuple[str, ...] = ()  # preference list shared by all keys; if empty, each key has its own
    chain: tuple[str, ...] = ()  # chain order, head first; if empty, the level's order
    capacity: Capacity = UNLIMITED_CAPACITY  # the same for every machine
    lag_us: Mapping[str, int] = field(default_factory=dict)  # node -> delay of asynchronous replication to it
    resource: tuple[str, ...] = ()  # the server that locks protect; it has a machine but is not a member
    witnesses: tuple[str, ...] = ()  # nodes that vote but store no data
    monitor: MonitorConfig | None = None
    client_failover: bool = False  # see `client_failover.py`

    @property
    def copies(self) -> tuple[str, ...]:
        """The nodes that store data."""
        return tuple(node for node in self.nodes if node not in (*self.witnesses, *self.resource))


def replicas_by_distance(geography: Geography, region: str) -> list[tuple[str, ...]]:
    """Return the replicas of each region that has any, nearest first for the clients in `region`.

    Of equally near regions, the clients' own comes first, and the others keep the level's order.
    """
    replicas: dict[str, list[str]] = {}
    for node in geography.copies:
        replicas.setdefault(geography.nodes[node], []).append(node)
    order = sorted(replicas, key=lambda other: (geography.client_rtt_us[region, other], other != region))
    return [tuple(replicas[other]) for other in order]


def home_replicas(geography: Geography, region: str) -> tuple[str, ...]:
    """Return the replicas that the clients in `region` use while all is well."""
    if geography.client_failover:
        return replicas_by_distance(geography, region)[0]
    local = tuple(node for node in geography.copies if geography.nodes[node] == region)
    return local or geography.copies


def monitor_endpoints(geography: Geography) -> tuple[str, ...]:
    """Return the network names of all monitor sites. Without configured sites, these are the replicas."""
    monitor = geography.monitor
    if monitor is None or not monitor.sites:
        return geography.copies
    return tuple(site_endpoint(site, geography) for site in monitor.sites)


def site_endpoint(site: str, geography: Geography) -> str:
    """Return a site's network name: the node's name if it runs on a node, otherwise its prefixed name."""
    return site if site in geography.nodes else MONITOR_PREFIX + site


def monitor_quorum(geography: Geography) -> int:
    """Return how many sites must miss a machine. A site on that machine never does, so it is not counted."""
    monitor = geography.monitor
    if monitor is not None and monitor.quorum:
        return monitor.quorum
    endpoints = monitor_endpoints(geography)
    if all(endpoint in geography.nodes for endpoint in endpoints):
        return majority(max(1, len(endpoints) - 1))
    return majority(len(endpoints))


def dedicated_sites(geography: Geography) -> dict[str, str]:
    """Return the region of each site that has its own machine, by network name; "" if it is in no region."""
    monitor = geography.monitor
    sites = monitor.sites if monitor is not None else ()
    regions = {*geography.nodes.values(), *(region for region, _ in geography.rtt_us)}  # some may have no nodes
    site_regions = {
        site_endpoint(site, geography): site if site in regions else "" for site in sites if site not in geography.nodes
    }
    return {
        endpoint: str(geography.ops or "") if endpoint == f"{MONITOR_PREFIX}ops" else region
        for endpoint, region in site_regions.items()
    }


def one_way_delay_us(geography: Geography, here: str, there: str) -> int:
    """Return the one-way delay between two regions. If either is "", use the longest delay in the level."""
    if here and there:
        return geography.rtt_us[here, there] // 2
    return max(geography.rtt_us.values()) // 2
