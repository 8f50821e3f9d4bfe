"""Generates a case's cluster and its strategy's knob settings, from what the strategy declares.

Timeouts are chosen so that replies can arrive in time: roughly, at least a fifth of the default and longer than any
generated round trip.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import combinations

from capgame.levels.sections.cluster import ClusterSpec, RegionSpec
from capgame.levels.sections.offers import Offer
from capgame.sim.geography import MonitorConfig
from capgame.strategies.knob import Choice, Count, Duration, Interval, Knob, NodeName, Switch
from capgame.strategies.locks import token_knob_name
from capgame.strategies.strategy import Strategy
from capgame.tools.soak.generation.rng import CaseRng
from capgame.values.units import parse_duration

REGION_NAMES = ("us", "eu", "ap")
LOCAL_RTT_RANGE_US = (1_000, 10_000)  # within a region
REMOTE_RTT_RANGE_US = (10_000, 120_000)  # between regions
RESOURCE_NODE = "shop"
ROUND_TRIP_BOUND_US = REMOTE_RTT_RANGE_US[1] * 5 // 4  # more than the longest round trip
MAX_WAIT_US = 10_000_000  # a longer wait might not end within a case


def generate_cluster(rng: CaseRng, strategy: type[Strategy], sizes: Sequence[int], *, resource: bool) -> ClusterSpec:
    count = rng.choice(sizes)
    names = REGION_NAMES[: rng.between(1, 3)]
    homes = [*names, *(rng.choice(names) for _ in range(count - len(names)))]
    homes.sort(key=names.index)
    nodes = {name: [f"n{n}" for n, home in enumerate(homes, start=1) if home == name] for name in names}
    if resource:
        nodes[rng.choice(names)].append(RESOURCE_NODE)
    return ClusterSpec(
        regions=tuple(RegionSpec(name, tuple(nodes[name]), ()) for name in names),
        rtt_us=(table := _generate_rtts(rng, names)),
        client_rtt_us=table,
        jitter_ppm=rng.choice((0, 100_000, 300_000)),
        service_us=rng.choice((None, None, 1_000)),
        lag_us=_generate_lags(rng, nodes[names[-1]]),
        witnesses=_generate_witnesses(rng, strategy, max(nodes.values(), key=len)),
        monitor=_generate_monitor(rng, names) if strategy.has_use_for("monitor") and rng.chance(75) else None,
        resource=(RESOURCE_NODE,) if resource else (),
    )


def _generate_rtts(rng: CaseRng, names: tuple[str, ...]) -> dict[tuple[str, str], int]:
    near_us = _round_to_ms(rng.between(*LOCAL_RTT_RANGE_US))
    table = {(name, name): near_us for name in names}
    for left, right in combinations(names, 2):
        table[left, right] = table[right, left] = _round_to_ms(rng.between(*REMOTE_RTT_RANGE_US))
    return table


def _round_to_ms(us: int) -> int:
    return us // 1_000 * 1_000


def _generate_lags(rng: CaseRng, nodes: list[str]) -> dict[str, int]:
    return {nodes[-1]: rng.choice((200_000, 1_000_000))} if rng.chance(20) and nodes[-1] != RESOURCE_NODE else {}


def _generate_witnesses(rng: CaseRng, strategy: type[Strategy], nodes: list[str]) -> tuple[str, ...]:
    """Sometimes pick a witness (a node that votes but stores nothing), if the strategy supports them."""
    drawn = strategy.witnesses and rng.chance(40)
    return (nodes[0],) if drawn and len(nodes) > 1 else ()


def _generate_monitor(rng: CaseRng, names: tuple[str, ...]) -> MonitorConfig:
    """Return a monitor that runs either on the replicas, or in every region plus a cloud site."""
    return MonitorConfig(rng.choice(((), (*names, "cloud"))))


def generate_offer(rng: CaseRng, strategy: type[Strategy], cluster: ClusterSpec, fixed: Mapping[str, str]) -> Offer:
    """Return an offer with the `fixed` knob values and random values for some other knobs.

    Each knob consumes the same draws whether or not it changes. Knobs that enable a feature of this cluster, such as
    its witness, are set half of the time, since the feature would otherwise rarely be exercised.
    """
    ineligible = (*cluster.resource, *cluster.witnesses)  # these cannot be chosen as a leader
    nodes = tuple(node for node in cluster.nodes if node not in ineligible)
    presets = {}
    percent = rng.choice((20, 50, 90))
    useful = _cluster_specific_knobs(strategy, cluster)
    for name, knob in strategy.knobs.items():
        text, changed, enabled = knob.default, False, False
        # No case has a capacity, and an extra draw would change every seed's case.
        if knob.needs != "capacity" and not knob.opt_in:
            text = rng.choice(candidate_values(knob, nodes) or (knob.default,))
            changed, enabled = rng.chance(percent), rng.chance(50)
        if fixed.get(name):
            text = fixed[name]
        elif enabled and name in useful:
            text = useful[name]
        elif not changed:
            text = knob.default
        if text != knob.default:
            presets[name] = text
    return Offer(strategy.id, strategy.id, tuple(sorted(presets.items())))


def _cluster_specific_knobs(strategy: type[Strategy], cluster: ClusterSpec) -> dict[str, str]:
    """Return the knob settings that use this cluster's monitor, witness or resource."""
    for_monitor = {"failover": "auto"} if cluster.monitor is not None else {}
    for_witness = {"witness-vote": "on", "fallback": "witness"} if cluster.witnesses else {}
    return for_monitor | for_witness | ({token_knob_name(strategy.knobs): "on"} if cluster.resource else {})


def candidate_values(knob: Knob, nodes: tuple[str, ...]) -> tuple[str, ...]:
    """Return the values worth trying, as text; none for a knob that needs a directory, which cases lack."""
    if knob.needs == "directory":
        return ()
    match knob:
        case Interval() | Duration():
            default_us = 0 if knob.default == "off" else parse_duration(knob.default)
            return tuple(
                text
                for text in knob.steps(nodes)
                if text in ("off", knob.default) or _is_reasonable_wait(parse_duration(text), default_us)
            )
        case Count():
            near = {knob.low, int(knob.default) - 1, int(knob.default), int(knob.default) + 1, 5}
            return tuple(str(number) for number in sorted(near) if knob.low <= number <= knob.high)
        case Choice() | Switch() | NodeName():
            return knob.steps(nodes)
        case _:
            return (knob.default,)


def _is_reasonable_wait(us: int, default_us: int) -> bool:
    """Return whether a wait is long enough for replies to arrive, and short enough to expire within a case."""
    min_us = max(min(default_us // 5, MAX_WAIT_US // 10), min(default_us, ROUND_TRIP_BOUND_US))
    return min_us <= us <= min(max(5 * default_us, MAX_WAIT_US // 10), MAX_WAIT_US)
