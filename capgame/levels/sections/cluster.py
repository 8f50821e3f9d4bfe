"""The `cluster` key: regions, nodes, clients, round-trip times and the monitor."""

import re
from dataclasses import dataclass, field, replace
from itertools import product
from typing import TYPE_CHECKING, Annotated, Self

from capgame.errors import BadInput, Problem
from capgame.i18n import join_names, tr, tr_lazy
from capgame.levels.schema.declared_names import DeclaredNames
from capgame.levels.schema.diagnostics import DiagnosticCollector, validation_error
from capgame.levels.schema.json_schema import (
    ANY_SCALAR_SCHEMA,
    POSITIVE_RATE_SCHEMA,
    RATE_SCHEMA,
    or_list_schema,
    stepped_schema,
)
from capgame.levels.schema.keys import CheckedBy, ConvertedFrom, FileKey, ValueType
from capgame.levels.schema.value_types import (
    DISTINCT_ITEMS,
    NODES_MAX,
    POSITIVE_DURATION,
    DurationField,
    ShareField,
    SwitchField,
    declared_names_in,
    integer_type,
    read_choice,
    scalar_type,
    scalar_type_with_names,
)
from capgame.levels.yaml.tree import YamlMapping, YamlNode
from capgame.sim.capacity import DEFAULT_QUEUE_US
from capgame.sim.geography import MonitorConfig
from capgame.sim.nemesis.partitions.parser import NAME_PATTERN
from capgame.sim.nemesis.partitions.topology import OPS, RESERVED_NAMES, Topology
from capgame.strategies import STRATEGIES
from capgame.values.units import PER_SECOND_MILLI, SECOND_US, format_rate, parse_instant, parse_rate
from capgame.values.wire import wire

if TYPE_CHECKING:
    from pydantic import ValidationInfo


def read_site(text: str, names: DeclaredNames) -> str:
    """Parse a monitor site: a region, a node, or any other name that is not reserved."""
    if text in (*names.regions, *names.nodes):
        return text
    if not re.fullmatch(NAME_PATTERN, text) or (text in RESERVED_NAMES and text != OPS):
        raise BadInput(Problem("", text, tr("loader.a-site"), tr("loader.example", example="cloud")))
    return text


def read_viewing_site(text: str, names: DeclaredNames) -> str:
    """Parse the site from which the player sees the cluster."""
    return read_choice(text, names.topology.sites, tr("loader.a-monitor-site"))


@wire("MonitorKeys", "sites quorum at auto detect_us")
@dataclass(frozen=True, slots=True)
class MonitorSpec:
    """The `monitor` key, which `make_monitor` converts to the simulator's `MonitorConfig`."""

    sites: Annotated[
        tuple[Annotated[str, scalar_type_with_names(read_site)], ...],
        *DISTINCT_ITEMS,
        FileKey(
            "sites",
            tr_lazy("reference.where-it-sits-regions"),
            takes="`[east, west, cloud]`",
            unset=tr_lazy("reference.the-copies"),
        ),
    ] = ()
    quorum: Annotated[
        int,
        integer_type(1, NODES_MAX),
        FileKey("quorum", tr_lazy("reference.how-many-sites-must"), unset=tr_lazy("reference.more-than-half")),
    ] = 0
    at: Annotated[
        str,
        scalar_type_with_names(read_viewing_site),
        FileKey(
            "at",
            tr_lazy("reference.through-whose-eyes-the"),
            takes=tr_lazy("reference.a-site"),
            unset=tr_lazy("reference.the-first"),
        ),
    ] = ""
    auto: Annotated[SwitchField, FileKey("auto", tr_lazy("reference.it-promotes-by-itself"))] = False
    detect_us: Annotated[DurationField, FileKey("detect", tr_lazy("reference.for-how-long-they"))] = 3 * SECOND_US


def make_monitor(keys: MonitorSpec) -> MonitorConfig:
    """Build the monitor's configuration, rejecting a quorum above the number of sites. `at` alone defines one site."""
    if keys.sites and keys.quorum > len(keys.sites):
        advice = tr("loader.quorum-advice")
        raise validation_error(Problem("", str(keys.quorum), tr("loader.a-quorum", count=len(keys.sites)), advice))
    sites = keys.sites or ((keys.at,) if keys.at else ())
    return MonitorConfig(sites, keys.quorum, keys.at, keys.auto, keys.detect_us)


RATE_MAX_MILLI = 2_000 * PER_SECOND_MILLI
INSIDE_REGION = "inside"
RTT_INSIDE_DEFAULT_US, RTT_BETWEEN_DEFAULT_US = 2_000, 80_000


@wire("RateStep", "at milli")
@dataclass(frozen=True, slots=True)
class RateStep:
    """A request rate of `milli` operations per 1,000 seconds, starting at `at` microseconds."""

    at: int
    milli: int


def read_nodes(text: str) -> tuple[str, ...]:
    nodes = tuple(text.split())
    if len(nodes) > NODES_MAX:
        expected = tr("loader.some-nodes", nodes_max=NODES_MAX)
        raise BadInput(Problem("", text, expected, tr("loader.example", example="n1 n2")))
    return nodes


def read_client_rates(node: YamlNode, _: ValidationInfo) -> tuple[RateStep, ...]:
    """Parse a constant rate or a mapping from times to rates. The rate before the first step is 0."""
    notes = DiagnosticCollector()
    if isinstance(node, YamlMapping):
        steps = [_read_rate_step(at, node, notes.within(f".{at}")) for at in node]
    else:
        steps = [RateStep(0, notes.attempt(node, _read_rate) or 0)]
    notes.close()
    steps.sort(key=lambda step: step.at)
    return tuple(steps) if steps and steps[0].at == 0 else (RateStep(0, 0), *steps)


def _read_rate_step(at: str, steps: YamlMapping, notes: DiagnosticCollector) -> RateStep:
    milli = notes.attempt(steps[at], _read_rate)
    try:
        return RateStep(parse_instant(at), milli or 0)
    except BadInput as error:
        notes.note(steps.key_marks[at], error.problems[0])
        return RateStep(0, 0)


def _read_rate(text: str) -> int:
    milli = parse_rate(text)
    if milli > RATE_MAX_MILLI:
        expected = tr("loader.a-rate-up-to", most=format_rate(RATE_MAX_MILLI))
        raise BadInput(Problem("", text, expected, tr("loader.rate-advice")))
    return milli


def read_capacity(text: str) -> int:
    milli = _read_rate(text)
    if not milli:
        raise BadInput(Problem("", text, tr("loader.a-positive-rate"), tr("loader.capacity-advice")))
    return milli


def read_region(text: str, names: DeclaredNames) -> str:
    return read_choice(text, names.regions, tr("loader.a-region-here"))


def read_node(text: str, names: DeclaredNames) -> str:
    return read_choice(text, names.nodes, tr("loader.a-node-here"))


def read_witness(text: str, names: DeclaredNames) -> str:
    """Parse the name of a witness, a node that votes but stores no data. Every offer must support witnesses."""
    read_node(text, names)
    for strategy in names.offers.values():
        if strategy in STRATEGIES and not STRATEGIES[strategy].witnesses:
            raise BadInput(Problem("", text, tr("loader.no-witness", strategy=strategy), tr("loader.offer-another")))
    return text


def read_shard(nodes: tuple[str, ...], info: ValidationInfo) -> tuple[str, ...]:
    """Check a shard's nodes: if an offer stores every key in every region, the shard needs a node in each."""
    names = declared_names_in(info)
    fully_replicated = [
        strategy for strategy in names.offers.values() if strategy in STRATEGIES and STRATEGIES[strategy].everywhere
    ]
    for region, region_nodes in names.topology.regions.items():
        holders = [node for node in region_nodes if node not in info.data.get("resource", ())]
        if fully_replicated and nodes and holders and not set(holders) & set(nodes):
            expected = tr("loader.in-every-region", whole=fully_replicated[0], region=region)
            raise validation_error(
                Problem("", " ".join(nodes), expected, tr("loader.add-nodes", holders=join_names(list(holders), "or")))
            )
    return nodes


def expand_rtt_table(pairs: dict[str, int], info: ValidationInfo) -> dict[tuple[str, str], int]:
    """Return round-trip times by ordered pair of regions. `us~eu` applies in both directions."""
    table = {}
    for pair, us in pairs.items():
        if pair == INSIDE_REGION:
            table.update({(region, region): us for region in map(str, declared_names_in(info).regions)})
        else:
            first, _, second = pair.partition("~")
            table[first, second] = table[second, first] = us
    return table


NodeField = Annotated[str, scalar_type_with_names(read_node)]
NodeListField = Annotated[tuple[NodeField, ...], *DISTINCT_ITEMS]
RttTableField = Annotated[dict[tuple[str, str], int], ConvertedFrom(dict[str, DurationField], expand_rtt_table)]

NODES_SCHEMA = or_list_schema(
    {**ANY_SCALAR_SCHEMA, "pattern": rf"^\s*(\S+(\s+\S+){{0,{NODES_MAX - 1}}}\s*)?$"}, minItems=0, maxItems=NODES_MAX
)


@wire("Region", "name nodes clients")
@dataclass(frozen=True, slots=True)
class RegionSpec:
    """A region: its nodes, and the request rate of the client group that has its name."""

    name: str
    nodes: Annotated[
        tuple[str, ...],
        scalar_type(read_nodes, NODES_SCHEMA),
        FileKey("nodes", tr_lazy("reference.its-machines-words-with"), takes="`[n1, n2]`, `n1 n2`", default=()),
    ]
    clients: Annotated[
        tuple[RateStep, ...],  # empty if the region has no clients
        ValueType(read_client_rates, stepped_schema(RATE_SCHEMA)),
        FileKey(
            "clients",
            tr_lazy("reference.how-often-its-customers"),
            takes="`20/s`, `{0s: 1/s, 30s: 5/s}`",
            unset=tr_lazy("reference.nobody"),
            default=(),
        ),
    ]

    @classmethod
    def of_file(cls, nodes: tuple[str, ...], clients: tuple[RateStep, ...]) -> Self:
        """Build a region without a name; `ClusterSpec` fills that in from the region's key."""
        return cls("", nodes, clients)


@wire(
    "Cluster",
    "regions rtt_us client_rtt_us jitter_ppm ops capacity_milli queue_us service_us lag_us resource witnesses "
    "monitor fog shards prefer chain client_failover",
)
@dataclass(frozen=True, slots=True)
class ClusterSpec:
    """The machines and the network between them."""

    regions: Annotated[
        tuple[RegionSpec, ...],
        ConvertedFrom(
            dict[str, RegionSpec], lambda regions: tuple(replace(region, name=name) for name, region in regions.items())
        ),
        FileKey(
            "regions",
            tr_lazy("reference.the-regions-each-is"),
            takes="`{us: ..., eu: ...}`",
            example="{us: {nodes: n1 n2, clients: 20/s}}",
        ),
    ]
    rtt_us: Annotated[  # by ordered pair of regions; (us, us) is within a region
        RttTableField,
        FileKey(
            "rtt",
            tr_lazy("reference.round-trips-between-machines"),
            takes="`{inside: 2ms, us~eu: 80ms}`",
            unset=tr_lazy("spelling.rtt-default"),
            default={},
        ),
    ]
    client_rtt_us: Annotated[  # from a region's clients to a region's nodes
        RttTableField,
        FileKey(
            "client-rtt",
            tr_lazy("reference.round-trips-of-customers"),
            takes=tr_lazy("reference.like-rtt"),
            unset=tr_lazy("reference.as-rtt"),
            default={},
        ),
    ]
    jitter_ppm: Annotated[ShareField, FileKey("jitter", tr_lazy("reference.how-much-a-message"))] = 100_000
    ops: Annotated[
        str | None,
        scalar_type_with_names(read_region),
        FileKey(
            "ops",
            tr_lazy("reference.where-the-console-lives"),
            takes=tr_lazy("reference.a-region"),
            unset=tr_lazy("reference.out-of-band"),
        ),
    ] = None
    capacity_milli: Annotated[  # operations per 1,000 seconds
        int | None,
        scalar_type(read_capacity, POSITIVE_RATE_SCHEMA, tr_lazy("reference.a-rate")),
        FileKey("capacity", tr_lazy("reference.operations-that-a-machine"), unset=tr_lazy("reference.any")),
    ] = None
    queue_us: Annotated[DurationField, FileKey("queue", tr_lazy("reference.the-work-that-waits"))] = DEFAULT_QUEUE_US
    service_us: Annotated[
        int | None,
        POSITIVE_DURATION,
        FileKey(
            "service",
            tr_lazy("reference.what-an-operation-takes"),
            takes=tr_lazy("reference.a-time"),
            unset=tr_lazy("reference.none-1ms-where-it"),
        ),
    ] = None
    lag_us: Annotated[
        dict[NodeField, DurationField],
        FileKey("lag", tr_lazy("reference.how-old-what-reaches"), takes="`{n2: 800ms}`", unset="0"),
    ] = field(default_factory=dict)
    resource: Annotated[
        NodeListField,
        FileKey("resource", tr_lazy("reference.the-server-that-locks"), takes=tr_lazy("reference.a-list-of-one")),
    ] = ()
    witnesses: Annotated[
        tuple[Annotated[str, scalar_type_with_names(read_witness)], ...],
        *DISTINCT_ITEMS,
        FileKey("witness", tr_lazy("reference.nodes-that-vote-and"), takes=tr_lazy("reference.a-list-of-nodes")),
    ] = ()
    monitor: Annotated[
        MonitorConfig | None,
        ConvertedFrom(MonitorSpec, make_monitor),
        FileKey("monitor", tr_lazy("reference.what-looks-at-the"), takes=tr_lazy("reference.keys")),
    ] = None
    fog: Annotated[SwitchField, FileKey("fog", tr_lazy("reference.nodes-are-seen-as"))] = False
    shards: Annotated[
        tuple[tuple[str, tuple[str, ...]], ...],
        ConvertedFrom(
            dict[str, Annotated[tuple[NodeField, ...], CheckedBy(read_shard)]], lambda shards: tuple(shards.items())
        ),
        FileKey(
            "shards",
            tr_lazy("reference.which-nodes-hold-the"),
            takes="`{acl: [n1, n3], posts: [n2, n4]}`",
        ),
    ] = ()
    prefer: Annotated[
        NodeListField,
        FileKey(
            "prefer",
            tr_lazy("reference.who-is-to-hold"),
            takes=tr_lazy("reference.a-list-of-nodes"),
            unset=tr_lazy("reference.each-key-has-choices"),
        ),
    ] = ()
    chain: Annotated[
        NodeListField,
        FileKey(
            "chain",
            tr_lazy("reference.the-order-of-a"),
            takes=tr_lazy("reference.a-list-of-nodes"),
            unset=tr_lazy("reference.that-of-the-nodes"),
        ),
    ] = ()
    client_failover: Annotated[
        SwitchField,
        FileKey("client-failover", tr_lazy("placement.failover-key"), unset=tr_lazy("placement.failover-unset")),
    ] = False

    @property
    def topology(self) -> Topology:
        regions = {region.name: region.nodes for region in self.regions}
        groups = tuple(region.name for region in self.regions if region.clients)
        sites = self.monitor.sites if self.monitor is not None else ()
        return Topology(regions, groups, self.ops, sites, self.resource)

    @property
    def nodes(self) -> tuple[str, ...]:
        """All nodes, in the order of their regions."""
        return tuple(node for region in self.regions for node in region.nodes)

    def with_default_rtts(self) -> Self:
        """Fill in the round-trip times that the file omits. Clients have the machines' unless it says otherwise."""
        names = [str(region.name) for region in self.regions]
        rtt_us = dict(self.rtt_us)
        for first, second in product(names, repeat=2):
            rtt_us.setdefault((first, second), RTT_INSIDE_DEFAULT_US if first == second else RTT_BETWEEN_DEFAULT_US)
        return replace(self, rtt_us=rtt_us, client_rtt_us={**rtt_us, **self.client_rtt_us})

    def region_of(self, node: str) -> str:
        return next(region.name for region in self.regions if node in region.nodes)
