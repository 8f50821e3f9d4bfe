"""The names that a level declares (nodes, offers, verbs and so on), collected before validation.

Values in one part of a file refer to names declared in another. To report errors in both parts at once, the names are
collected from the raw tree first, skipping anything malformed; validation reports that later. If a list of verbs or
knobs has an invalid entry, all verbs or knobs count as declared, so that one typo yields one error.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, replace

from capgame.errors import BadInput
from capgame.levels.placement import PLACE, PlacementRules, declared_knobs
from capgame.levels.schema.suggestions import suggest_known_key
from capgame.levels.schema.vocabulary import DURATION_DEFAULT_US, SWITCH_SPELLINGS
from capgame.levels.yaml.tree import YamlMapping, YamlNode, YamlScalar, YamlSequence
from capgame.sim.moves import VERBS
from capgame.sim.nemesis.kinds import FAULTS
from capgame.sim.nemesis.partitions.topology import Topology
from capgame.sim.nemesis.variation import ALTERNATIVE_SEPARATOR
from capgame.sim.workloads import WORKLOADS
from capgame.strategies import STRATEGIES
from capgame.strategies.knob import Knob
from capgame.values.sequential import CAS
from capgame.values.units import parse_duration


@dataclass(frozen=True, slots=True)
class DeclaredNames:
    """The names that the rest of the level may refer to."""

    topology: Topology
    offers: dict[str, str]  # strategy id by offer name
    verbs: tuple[str, ...]  # from `moves.allow`
    tunable: tuple[str, ...]  # knobs that `tune` may turn
    planned: tuple[str, ...]  # knobs that a plan, and a play, may set
    duration_us: int | None  # None if the duration is invalid
    directory: bool  # whether another product can store leases, with any of its offers
    causes: tuple[str, ...] = ()
    workload: str = ""  # its kind, as written
    placement: PlacementRules | None = None  # without its limits, which `validation/placement.py` checks

    def knobs_of(self, strategy: str) -> dict[str, Knob]:
        """Return the knobs that a strategy has in this level."""
        return declared_knobs(STRATEGIES[strategy], self.placement)

    @property
    def needs_client_failover(self) -> bool:
        """Whether a region has no nodes, or may have none."""
        return self.placement is not None or bool(self.topology.empty_regions)

    @property
    def nodes(self) -> tuple[str, ...]:
        """All nodes, in the order of their regions."""
        return self.topology.nodes

    @property
    def regions(self) -> tuple[str, ...]:
        return tuple(self.topology.regions)

    @property
    def groups(self) -> tuple[str, ...]:
        return self.topology.groups


def collect_names(tree: YamlMapping, others: Iterable[YamlMapping] = ()) -> DeclaredNames:
    """Collect the declared names, skipping malformed parts. `others` are the views of the level's other products."""
    topology = _collect_topology(_as_mapping(tree.get("cluster")))
    topology = replace(topology, has_placement=has_placement(tree))
    layout = tuple((str(region), len(nodes)) for region, nodes in topology.regions.items())
    return DeclaredNames(
        topology=topology,
        offers=_collect_offers(tree),
        verbs=_collect_verbs(tree.get("moves")),
        tunable=_collect_knobs(tree, "moves"),
        planned=_collect_knobs(tree, "plan"),
        duration_us=_duration_or_none(_as_string(tree["duration"])) if "duration" in tree else DURATION_DEFAULT_US,
        directory=any(map(_can_store_leases, others)),
        causes=_collect_causes(tree),
        workload=_as_string(_as_mapping(tree.get("workload")).get("kind")),
        placement=PlacementRules(layout) if has_placement(tree) else None,
    )


def has_placement(tree: YamlMapping) -> bool:
    """Return whether a level has `plan.place`, with any value but `off`."""
    plan = _as_mapping(tree.get("plan"))
    value = _as_string(plan.get(PLACE))
    return PLACE in plan and SWITCH_SPELLINGS.get(value, value) != "off"


def misplaced_names(tree: YamlMapping, names: DeclaredNames) -> set[str]:
    """Return the words that may be meant as nodes or regions, if the cluster is too malformed to declare them all."""
    regions = _as_mapping(_as_mapping(tree.get("cluster")).get("regions"))
    if names.nodes and all(set(_as_mapping(region)) <= {"nodes", "clients"} for region in regions.values()):
        return set()
    sections = ("cluster", *(key for key in tree if suggest_known_key(key, ("cluster", "regions", "nodes"))))
    return {word for key in sections for word in _words(tree.get(key))} - {*names.nodes, *names.regions}


def _words(node: YamlNode | None) -> list[str]:
    if isinstance(node, YamlMapping):
        return [*map(str, node), *(word for value in node.values() for word in _words(value))]
    if isinstance(node, YamlSequence):
        return [word for item in node for word in _words(item)]
    return _as_string(node).replace(",", " ").split()


def _collect_causes(tree: YamlMapping) -> tuple[str, ...]:
    """Return the names of the causes. In a drill without any, they are the alternatives of a fault."""
    drill = _as_string(tree.get("drill"))
    faults = tree.get("faults")
    if "causes" in tree or SWITCH_SPELLINGS.get(drill, drill) != "on" or not isinstance(faults, YamlSequence):
        return tuple(map(str, _as_mapping(tree.get("causes"))))
    targets = (_as_string(node) for fault in faults for key, node in _as_mapping(fault).items() if key in FAULTS)
    return next((tuple(parts) for parts in map(ALTERNATIVE_SEPARATOR.split, targets) if len(parts) > 1), ())


def _collect_offers(tree: YamlMapping) -> dict[str, str]:
    return {
        name: _as_string(_as_mapping(offer).get("is")) or name
        for name, offer in _as_mapping(tree.get("strategies")).items()
    }


def _can_store_leases(product: YamlMapping) -> bool:
    """Return whether the product's workload has compare-and-set and all of its offers use consensus."""
    kind = _as_string(_as_mapping(product.get("workload")).get("kind"))
    strategies = [STRATEGIES[strategy] for strategy in _collect_offers(product).values() if strategy in STRATEGIES]
    return (kind not in WORKLOADS or CAS in WORKLOADS[kind].operations) and all(
        strategy.agrees for strategy in strategies
    )


def _collect_topology(cluster: dict[str, YamlNode]) -> Topology:
    regions = _as_mapping(cluster.get("regions"))
    return Topology(
        regions={name: tuple(_as_string(_as_mapping(region).get("nodes")).split()) for name, region in regions.items()},
        groups=tuple(name for name, region in regions.items() if "clients" in _as_mapping(region)),
        ops=_as_string(cluster.get("ops")) or None,
        sites=_collect_sites(_as_mapping(cluster.get("monitor"))),
        resource=_as_strings(cluster.get("resource")),
    )


def _collect_sites(monitor: dict[str, YamlNode]) -> tuple[str, ...]:
    at = _as_string(monitor.get("at"))
    return _as_strings(monitor.get("sites")) or ((at,) if at else ())


def _collect_verbs(moves: YamlNode | None) -> tuple[str, ...]:
    allow = _as_mapping(moves).get("allow")
    if moves is not None and not isinstance(allow, YamlSequence):
        return tuple(VERBS)
    return _valid_or_all(_as_strings(allow), tuple(VERBS))


def _collect_knobs(tree: YamlMapping, section: str) -> tuple[str, ...]:
    """Return the knobs listed under the key `section`. With several products, each is prefixed with its product."""
    names = _as_strings(_as_mapping(tree.get(section)).get("knobs"))
    offered = [STRATEGIES[strategy].knobs for strategy in _collect_offers(tree).values() if strategy in STRATEGIES]
    if all(any(name in knobs for knobs in offered) for name in names):
        return names  # avoids importing the strategies that this level does not offer
    prefixes = [f"{product}." for product in _as_mapping(tree.get("products"))] or [""]
    all_knobs = dict.fromkeys(
        prefix + knob for prefix in prefixes for strategy_class in STRATEGIES.values() for knob in strategy_class.knobs
    )
    return _valid_or_all(names, tuple(all_knobs))


def _valid_or_all(names: tuple[str, ...], valid: tuple[str, ...]) -> tuple[str, ...]:
    """Return `names` if they are all in `valid`, otherwise all of `valid`."""
    return names if all(name in valid for name in names) else valid


def _duration_or_none(text: str) -> int | None:
    try:
        return parse_duration(text)
    except BadInput:
        return None


def _as_mapping(node: YamlNode | None) -> dict[str, YamlNode]:
    return node if isinstance(node, YamlMapping) else {}


def _as_strings(node: YamlNode | None) -> tuple[str, ...]:
    return tuple(map(_as_string, node)) if isinstance(node, YamlSequence) else ()


def _as_string(node: YamlNode | None) -> str:
    return str(node) if isinstance(node, YamlScalar) else ""
