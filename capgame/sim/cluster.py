"""The cluster: machines and clients placed in regions, and the links between them.

It is built once per run. Nodes read the member list and the knob values from it, and both may change while they run.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any, NamedTuple, Protocol

from capgame.sim.evidence import Evidence
from capgame.sim.geography import Geography, MonitorConfig, dedicated_sites, one_way_delay_us, site_endpoint
from capgame.sim.incarnation import Incarnation
from capgame.sim.machine import Machine
from capgame.sim.network import Endpoint, Link, Network
from capgame.sim.requests import CLIENT_PREFIX
from capgame.sim.timeline import Timeline
from capgame.values.rejection import Rejection
from capgame.values.sequential import Register, SequentialSpec
from capgame.values.write_order import WriteOrder


@dataclass(frozen=True, slots=True)
class Leadership:
    """A record that `node` began to act as leader of `epoch` at time `at`."""

    at: int
    node: str
    epoch: int


class NodeObserver(Protocol):
    """Is told of each message that a node handles, which the links cannot know. It must not affect the run."""

    collects_evidence: bool  # whether strategies should record what explains their answers

    def on_receive(self, node: str, source: str, body: Any, *, is_late: bool) -> None:
        """`is_late` means that it replies to a call that has already ended."""

    def on_local_call(self, node: str, body: Any, reply: Any) -> None: ...

    def on_hold(self, source: str, target: str, body: Any) -> None:
        """The message will leave when the node's disk has synced."""

    def tap_links(self) -> None:
        """Links were added."""


class RecoveryRecord(NamedTuple):
    """What the operator's console remembers about discarded updates."""

    replayed: set[int]  # the identities that a replay has tried
    withdrawn: set[int]  # the ids of the refunded operations, which must not be replayed


class Cluster:
    """The machines of one product and what they share: members, knobs and the network.

    `make(machine, cluster, boot)` creates the node for a machine. If several products share machines, the first one's
    cluster is the `host` of the others.
    """

    def __init__(
        self,
        timeline: Timeline,
        geography: Geography,
        make: Callable[[Machine, Cluster, int], Incarnation],
        knobs: Mapping[str, Any],
        sequential: SequentialSpec | None = None,
        *,
        product: str = "",
        host: Cluster | None = None,
        monitor_class: Callable[[Machine, Cluster, int], Incarnation] | None = None,  # like `make`, for monitor sites
    ) -> None:
        self.timeline = timeline
        self.product = product  # empty unless several products share the machines
        self.geography = geography
        self.members = tuple(node for node in geography.nodes if node not in geography.resource)
        self.copies = geography.copies
        self.directory: Any = None  # the lease directory, if the strategy uses one
        self.stocks: tuple[str, ...] = ()  # keys that have an initial stock
        self.clients_retry = True  # if not, no node needs to keep what it would answer a retry with
        self.scripted = False  # true while a script, rather than the operator, makes a move
        self._last_epoch = 1
        self.knobs: dict[str, Any] = dict(knobs)
        self.sequential = sequential or Register()  # the data type that the cluster replicates

        # What the run records, and the hooks of those who watch it.
        self.reached: Counter[str] = Counter()  # coverage probe counts for fuzzing; never affects a run
        self.evidence = Evidence()  # for debriefs and the ledger
        self.write_order: WriteOrder | None = None  # for the checkers, if the keys are registers
        self.recovery = RecoveryRecord(set(), set())
        self.observer: NodeObserver | None = None
        # A tracer calls it with the node, the sender and the message, just before the node handles that message.
        self.explain_rejection: Callable[[str, str, Any], Rejection | None] = lambda *_: None
        self.knob_changes: list[tuple[int, str, Any]] = []  # (time, knob, value)
        self.leaderships: list[Leadership] = []  # every time that a node began to lead
        self.before_takeover: Callable[[], None] | None = None  # must not affect the run
        self.takeovers: list[Leadership] = []  # the first of those, and each later change of leader or epoch
        self.move_reports: list[tuple[int, str]] = []  # (time, text) of moves that finished later
        self.aborts: list[tuple[int, str]] = []  # (time, node) for each node that stopped on a corrupt log

        self.network = _build_network(timeline, geography, product)
        sites = dedicated_sites(geography)
        if host is not None:
            host.network.tenants.append(self.network)
        self.links: dict[str, dict[str, Link]] = {
            name: self.network.leaving(name)
            for name in (*geography.nodes, *map(client_endpoint, geography.groups), *sites)
        }
        self.machines: dict[str, Machine] = self._create_machines(make, host)
        self.monitor_machines: dict[str, Machine] = self._create_monitor_machines(sites, monitor_class or make, host)
        for name, machine in (*self.machines.items(), *self.monitor_machines.items()):
            self.network.attach(name, machine)

    def _create_machines(
        self, make: Callable[[Machine, Cluster, int], Incarnation], host: Cluster | None
    ) -> dict[str, Machine]:
        """Return a machine for each node, by name."""
        return {
            name: Machine(
                self.timeline,
                name,
                region,
                lambda machine, boot: make(machine, self, boot),
                self.geography.capacity,
                host.machines[name] if host is not None else None,
            )
            for name, region in self.geography.nodes.items()
        }

    def _create_monitor_machines(
        self, sites: Mapping[str, str], make: Callable[[Machine, Cluster, int], Incarnation], host: Cluster | None
    ) -> dict[str, Machine]:
        """Return a machine for each monitor site that is not on a node, by name. `sites` gives their regions."""
        return {
            name: Machine(
                self.timeline,
                name,
                region,
                lambda machine, boot: make(machine, self, boot),
                host=host.monitor_machines[name] if host is not None else None,
            )
            for name, region in sites.items()
        }

    @property
    def collects_evidence(self) -> bool:
        """Whether somebody will ask for the parts of `evidence` that are kept only on request."""
        return self.observer is not None and self.observer.collects_evidence

    @property
    def address(self) -> str:
        """The prefix that distinguishes this product's names from other products': "product:" or ""."""
        return f"{self.product}:" if self.product else ""

    def record_leadership(self, leadership: Leadership) -> None:
        """Record that a node began to lead, and also a takeover if the epoch is newer or has changed hands.

        A primary that restarts in its old epoch does not count as a takeover.
        """
        self.leaderships.append(leadership)
        self.evidence.note_epoch(leadership.epoch)
        last = self.takeovers[-1] if self.takeovers else None
        if (
            last is None
            or leadership.epoch > last.epoch
            or (leadership.epoch == last.epoch and leadership.node != last.node)
        ):
            if self.before_takeover is not None:
                self.before_takeover()
            self.takeovers.append(leadership)

    def attach_clients(self, group: str, clients: Endpoint) -> None:
        self.network.attach(client_endpoint(group), clients)

    def boot(self) -> None:
        """Boot all machines in the level's order, then the monitor sites."""
        for machine in (*self.machines.values(), *self.monitor_machines.values()):
            machine.boot()

    def connect(self, client: str, node: str, one_way_us: int) -> None:
        """Add links in both directions between a node and a new endpoint."""
        for source, target in ((client, node), (node, client)):
            self.network.connect(source, target, one_way_us)
            self.links.setdefault(source, {})[target] = self.network.links[source, target]
            if target in self.machines:
                self.network.attach(target, self.machines[target])
        if self.observer is not None:
            self.observer.tap_links()

    def turn(self, knob: str, value: Any) -> None:
        """Set a knob and notify the running nodes."""
        self.knobs[knob] = value
        self.knob_changes.append((self.timeline.now, knob, value))
        for node in self.nodes:
            node.turned(knob)

    def console_reaches(self, node: str) -> bool:
        """Return whether the operator console's links to `node` are up. Scripted moves ignore partitions."""
        if self.scripted:
            return True
        links = [self.network.links.get(pair) for pair in ((CONSOLE_ENDPOINT, node), (node, CONSOLE_ENDPOINT))]
        return not any(link.down for link in links if link is not None)

    def answering[T](self, kind: type[T]) -> dict[str, T]:
        """Return the component of type `kind` of each member that is up and reachable from the console, by name."""
        nodes = {name: self.machines[name].node for name in self.members if self.machines[name].up}
        parts = {name: node.part(kind) for name, node in nodes.items() if node is not None}
        return {name: part for name, part in parts.items() if part is not None and self.console_reaches(name)}

    def new_epoch(self) -> int:
        """Allocate an epoch for a new primary. Operator and monitor share the counter, so epochs are unique."""
        self._last_epoch += 1
        return self._last_epoch

    def monitor_node(self, site: str = "") -> Incarnation | None:
        """Return the node at a monitor site (default: the one that the console uses), or None if it is down."""
        monitor = self.geography.monitor or MonitorConfig()
        site = site or monitor.at or (*monitor.sites, *self.copies)[0]
        return {**self.machines, **self.monitor_machines}[site_endpoint(site, self.geography)].node

    @property
    def nodes(self) -> list[Incarnation]:
        """The running nodes, including paused ones."""
        return [machine.node for machine in self.machines.values() if machine.node is not None]


def client_endpoint(group: str) -> str:
    """Return the network name of a client group."""
    return CLIENT_PREFIX + group


CONSOLE_ENDPOINT = "ops"


def _build_network(timeline: Timeline, geography: Geography, product: str) -> Network:
    network = Network(timeline, geography.jitter_ppm, product)
    for source, source_region in geography.nodes.items():
        for target, target_region in geography.nodes.items():
            if source != target:
                network.connect(source, target, geography.rtt_us[source_region, target_region] // 2)
    for group, source_region in geography.groups.items():
        for node, target_region in geography.nodes.items():
            one_way_us = geography.client_rtt_us[source_region, target_region] // 2
            network.connect(client_endpoint(group), node, one_way_us)
            network.connect(node, client_endpoint(group), one_way_us)
    if geography.ops:
        for node, target_region in geography.nodes.items():
            one_way_us = geography.rtt_us[geography.ops, target_region] // 2
            network.connect(CONSOLE_ENDPOINT, node, one_way_us)
            network.connect(node, CONSOLE_ENDPOINT, one_way_us)
    _connect_monitor_sites(network, geography)
    return network


def _connect_monitor_sites(network: Network, geography: Geography) -> None:
    regions = {**geography.nodes, **dedicated_sites(geography)}
    for site, source_region in dedicated_sites(geography).items():
        for other, target_region in regions.items():
            if site == other:
                continue
            delay_us = one_way_delay_us(geography, source_region, target_region)
            network.connect(site, other, delay_us)
            if other in geography.nodes:
                network.connect(other, site, delay_us)
