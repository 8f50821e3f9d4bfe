"""Writes a case as a level file that loads back to the same level, so that it can be rerun, played and shared."""

from __future__ import annotations

from itertools import combinations
from typing import Any

from capgame.levels.level import Level
from capgame.levels.sections.cluster import ClusterSpec, RegionSpec
from capgame.levels.yaml.writer import InlineMapping, format_block
from capgame.sim.nemesis.serialization import fault_to_mapping
from capgame.sim.workloads import WORKLOADS
from capgame.tools.soak.case import PLAY_NAME
from capgame.values.units import format_duration, format_rate, format_share


def to_level_file(level: Level, header: tuple[str, ...] = ()) -> str:
    """Return the file's text, with the `header` lines as comments at the top."""
    return "\n".join([*(f"# {line}" for line in header), *format_block(_level_mapping(level)), ""])


def _level_mapping(level: Level) -> dict[str, Any]:
    offer = level.offers[0]
    keys: dict[str, Any] = {
        "capgame": "1",
        "id": level.id,
        "title": level.title,
        "act": str(level.act),
        "cluster": _cluster_mapping(level.cluster),
        "strategies": {offer.name: InlineMapping({"is": offer.strategy, **dict(offer.presets)})},
        "workload": InlineMapping(_workload_mapping(level)),
        "deadline": InlineMapping({f: format_duration(us) for f, us in level.deadline_us.items()}),
        "duration": format_duration(level.duration_us),
        "seed": level.seed,
    }
    if level.faults:
        keys["faults"] = [fault_to_mapping(fault) for fault in level.faults]
    if level.requests:
        keys["requests"] = [request.as_keys() for request in level.requests]
    rules = level.moves
    keys["moves"] = InlineMapping(
        {
            "budget": str(rules.budget),
            "refill": format_duration(rules.refill_us),
            "allow": list(rules.allow),
            "knobs": list(rules.knobs),
        }
    )
    promises = {"uptime": format_share(level.score.uptime_ppm), "correctness": format_share(level.score.truth_ppm)}
    keys["score"] = InlineMapping({"model": level.score.model, **promises})
    keys["plays"] = [{"name": PLAY_NAME, "moves": list(play.moves)} for play in level.plays[:1]]
    return keys


def _cluster_mapping(cluster: ClusterSpec) -> dict[str, Any]:
    names = [region.name for region in cluster.regions]
    distances = {"inside": cluster.rtt_us[names[0], names[0]]}
    distances |= {f"{left}~{right}": cluster.rtt_us[left, right] for left, right in combinations(names, 2)}
    keys: dict[str, Any] = {
        "regions": {region.name: InlineMapping(_region_mapping(region)) for region in cluster.regions},
        "rtt": InlineMapping({pair: format_duration(us) for pair, us in distances.items()}),
        "jitter": format_share(cluster.jitter_ppm),
    }
    if cluster.service_us is not None:
        keys["service"] = format_duration(cluster.service_us)
    if cluster.lag_us:
        keys["lag"] = InlineMapping({node: format_duration(us) for node, us in cluster.lag_us.items()})
    for key, nodes in (("witness", cluster.witnesses), ("resource", cluster.resource)):
        if nodes:
            keys[key] = list(nodes)
    if cluster.monitor is not None:
        monitor = cluster.monitor
        sites = {"sites": list(monitor.sites)} if monitor.sites else {}
        quorum = {"quorum": str(monitor.quorum)} if monitor.quorum else {}
        keys["monitor"] = InlineMapping({**sites, **quorum, "detect": format_duration(monitor.detect_us)})
    return keys


def _region_mapping(region: RegionSpec) -> dict[str, str]:
    clients = {"clients": format_rate(region.clients[0].milli)} if region.clients else {}
    return {"nodes": " ".join(region.nodes), **clients}


def _workload_mapping(level: Level) -> dict[str, str]:
    spec = level.workload
    keys = {"kind": spec.kind}
    for parameter in WORKLOADS[spec.kind].parameters:
        if parameter.name in spec.parameters:
            keys[parameter.name] = _format_parameter(parameter.takes, spec.parameters[parameter.name])
    if spec.parameters.get("roaming") is not None:
        keys["roaming"] = format_share(spec.parameters["roaming"])
    if "retry" in WORKLOADS[spec.kind].client_settings:
        keys |= {"retry": str(spec.retry), "identity": "on" if spec.identity else "off"}
    return keys | {f: format_share(ppm) for f, ppm in spec.shares}


def _format_parameter(value_type: str, value: Any) -> str:
    match value_type:
        case "fresh" if value is None:
            return "fresh"
        case "span":
            return f"{value[0]}..{value[1]}"
        case "duration":
            return format_duration(value)
        case "rate":
            return format_rate(value)
        case "share":
            return format_share(value)
        case "switch":
            return "on" if value else "off"
        case _:
            return str(value)
