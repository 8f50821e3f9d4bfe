"""Writes a shape into a level's keys. Whatever the shape does not affect stays as it was written."""

from __future__ import annotations

from collections.abc import Container, Mapping, Sequence
from dataclasses import replace
from itertools import combinations
from typing import Any, NamedTuple, cast

from capgame.game.config import RunConfig
from capgame.levels.placement import role_knob_names
from capgame.levels.sections.cluster import INSIDE_REGION, ClusterSpec
from capgame.levels.spellings import read_level_tree
from capgame.levels.yaml.writer import InlineMapping
from capgame.playground.cluster_form import inline_cluster, written_regions
from capgame.playground.shape import Shape
from capgame.strategies import STRATEGIES
from capgame.strategies.knob import Knob, NodeName, Shares
from capgame.values.units import format_duration, format_rate

NODE_LISTS = ("witness", "prefer", "chain")  # keys of `cluster`


class KnobChange(NamedTuple):
    """A preset that named something that is gone."""

    offer: str
    knob: str
    before: str
    after: str


class ShapeKeys(NamedTuple):
    keys: dict[str, Any]  # the level's top-level keys that change
    adjusted: list[str]  # the other keys of `cluster` that had to change
    knobs: list[KnobChange]


def keys_for_shape(config: RunConfig, shape: Shape) -> ShapeKeys:
    tree = cast("dict[str, Any]", read_level_tree(config.level.source.encode(), "level"))
    original = config.level.cluster
    gone = missing_names(original, shape.cluster)
    written = tree["cluster"]
    cluster = _without_names(written, gone)
    if "shards" in cluster and any(STRATEGIES[offer.strategy].everywhere for offer in config.level.offers):
        cluster["shards"] = {prefix: _in_every_region(nodes, shape) for prefix, nodes in cluster["shards"].items()}
    adjusted = [str(key) for key in written if cluster.get(key) != written[key]]
    cluster = _with_regions(cluster, original, shape.cluster)
    if "chain" in cluster:  # it leaves out the nodes that it does not list
        cluster["chain"] = [*cluster["chain"], *(node for node in shape.cluster.nodes if node not in original.nodes)]

    keys, changes = _repaired_offers(tree, gone, shape)
    if shape.leader:
        _set_leader(config, shape, cluster, keys["strategies"][config.offer.name])
    keys["cluster"] = cluster
    if "debrief" in tree:
        keys["debrief"] = _without_place_names(tree["debrief"], gone)
    changed = {name: _inline(name, value) for name, value in keys.items() if value != tree[name]}
    return ShapeKeys(changed, adjusted, changes)


def missing_names(before: ClusterSpec, after: ClusterSpec) -> list[str]:
    """Return the regions and the machines that only `before` has."""
    remaining = (*after.topology.regions, *after.nodes)
    return [name for name in (*before.topology.regions, *before.nodes) if name not in remaining]


def _inline(key: str, value: Mapping[str, Any]) -> Mapping[str, Any]:
    if key == "cluster":
        return inline_cluster(value)
    if key == "strategies":
        return {name: InlineMapping(presets) for name, presets in value.items()}
    return value


def _with_regions(written: Mapping[str, Any], original: ClusterSpec, shaped: ClusterSpec) -> dict[str, Any]:
    earlier = written_regions(written)
    regions = {}
    for region in shaped.regions:
        keys = earlier.get(region.name, {})
        if region.nodes != original.topology.regions.get(region.name):
            keys.pop("nodes", None)
            keys = {"nodes": " ".join(region.nodes), **keys} if region.nodes else keys
        if region.name not in earlier and region.clients:
            keys["clients"] = format_rate(region.clients[0].milli)
        regions[region.name] = keys
    cluster = {**written, "regions": regions}
    for key in ("rtt", "client-rtt"):
        if key in written:
            cluster[key] = {pair: time for pair, time in written[key].items() if _is_among(pair, regions)}
    if any(pair != INSIDE_REGION for pair in written.get("rtt", ())):  # a table with any pair must have all
        for first, second in combinations(regions, 2):
            if f"{second}~{first}" not in cluster["rtt"]:
                cluster["rtt"].setdefault(f"{first}~{second}", format_duration(shaped.rtt_us[first, second]))
    return cluster


def _is_among(pair: str, regions: Container[str]) -> bool:
    return pair == INSIDE_REGION or all(region in regions for region in pair.split("~"))


def _without_names(written: Mapping[str, Any], gone: Sequence[str]) -> dict[str, Any]:
    """Return a `cluster` section whose other keys no longer name the regions and machines that are gone."""

    def remaining(names: Sequence[str]) -> list[str]:
        return [name for name in names if name not in gone]

    edited: dict[str, Any] = {key: remaining(written[key]) for key in NODE_LISTS if key in written}
    if "lag" in written:
        edited["lag"] = {node: lag for node, lag in written["lag"].items() if node not in gone}
    if "shards" in written:
        edited["shards"] = {prefix: remaining(nodes) for prefix, nodes in written["shards"].items() if remaining(nodes)}
    if written.get("ops") in gone:
        edited["ops"] = None
    emptied = [key for key, value in edited.items() if not value and written[key]]
    cluster = {key: value for key, value in {**written, **edited}.items() if key not in emptied}
    if written.get("monitor"):
        cluster["monitor"] = _monitor_without(written["monitor"], gone)
    return cluster


def _in_every_region(shard: Sequence[str], shape: Shape) -> list[str]:
    """Return a shard's nodes, and the first replica of each region that has none of them."""
    nodes = list(shard)
    for region in shape.cluster.regions:
        replicas = [node for node in region.nodes if node in shape.replicas]
        if replicas and not any(node in shard for node in replicas):
            nodes.append(replicas[0])
    return nodes


def _without_place_names(debrief: Mapping[str, Any], gone: Sequence[str]) -> Mapping[str, Any]:
    """Return the `debrief` section without what it calls the regions that are gone."""
    nouns = dict(debrief.get("nouns") or {})
    places = nouns.pop("places", {})
    kept = {region: name for region, name in places.items() if region not in gone}
    if kept == places:
        return debrief
    if kept:
        nouns = {**debrief["nouns"], "places": kept}
    return {**debrief, "nouns": nouns}


def _monitor_without(written: Mapping[str, Any], gone: Sequence[str]) -> dict[str, Any]:
    """A site that is gone would otherwise live on, as a site outside all regions."""
    monitor = dict(written)
    if monitor.get("at") in gone:
        del monitor["at"]
    if any(site in gone for site in monitor.get("sites", ())):
        monitor["sites"] = [site for site in monitor["sites"] if site not in gone]
        if int(monitor.get("quorum", 0)) > len(monitor["sites"]):
            del monitor["quorum"]
        if not monitor["sites"]:
            del monitor["sites"]
    return monitor


def _repaired_offers(
    tree: Mapping[str, Any], gone: Sequence[str], shape: Shape
) -> tuple[dict[str, Any], list[KnobChange]]:
    """Return the level's `strategies` or `products` with presets that fit the shape, and what had to change."""
    changes: list[KnobChange] = []

    def repair(offers: Mapping[str, Any]) -> dict[str, Any]:
        copies = {name: dict(presets or {}) for name, presets in offers.items()}
        for name, presets in copies.items():
            changes.extend(_repair_presets(name, presets, gone, shape))
        return copies

    if "products" not in tree:
        return {"strategies": repair(tree["strategies"])}, changes
    products = {name: {**keys, "strategies": repair(keys["strategies"])} for name, keys in tree["products"].items()}
    return {"products": products}, changes


def _repair_presets(offer: str, presets: dict[str, Any], gone: Sequence[str], shape: Shape) -> list[KnobChange]:
    """Change the presets that name something that is gone, and return those changes."""
    changes = []
    for name, knob in STRATEGIES[presets.get("is", offer)].knobs.items():
        if name not in presets:
            continue
        before = presets[name]
        presets[name] = _repaired_value(knob, before, gone, shape)
        if presets[name] != before:
            changes.append(KnobChange(offer, name, before, presets[name]))
    return changes


def _repaired_value(knob: Knob, text: str, gone: Sequence[str], shape: Shape) -> str:
    if isinstance(knob, NodeName) and text in gone:
        return shape.leader or shape.replicas[0]
    if isinstance(knob, Shares):
        shares = knob.parse(text)
        kept = {owner: weight for owner, weight in shares if owner not in gone}
        if len(kept) < len(shares):
            return " ".join(f"{owner}:{weight}" for owner, weight in kept.items()) if any(kept.values()) else "even"
    return text


def _set_leader(config: RunConfig, shape: Shape, cluster: dict[str, Any], presets: dict[str, Any]) -> None:
    """Name the leader in the offer's `presets`, or in the order of the `cluster`'s chain, unless it leads anyway."""
    chain = tuple(cluster.get("chain", ()))
    shaped = replace(config, level=replace(config.level, cluster=replace(shape.cluster, chain=chain)))
    if shaped.first_leader == shape.leader:
        return
    role = role_knob_names(config.strategy)[0]
    if role in config.strategy.knobs:
        presets[role] = shape.leader
        return
    order = list(chain or shape.replicas)
    if shape.leader not in order:
        order.append(shape.leader)
    head = order.index(shape.leader)
    cluster["chain"] = order[head:] + order[:head]
