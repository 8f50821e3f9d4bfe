"""Checks of a level with `plan.place`. A node's region depends on the placement, so no fault or preset may name one."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace

from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.levels.nights import with_all_causes
from capgame.levels.placement import (
    MACHINES_MAX,
    PLACE,
    REGIONS_MAX,
    Placement,
    PlacementRules,
    empty_region_problem,
    number_nodes,
    placement_knobs,
    role_knob_names,
)
from capgame.levels.reference_plays import offer_of_play
from capgame.levels.schema.declared_names import has_placement
from capgame.levels.schema.diagnostics import KeyPath, node_at, raise_at_keys
from capgame.levels.sections.offers import Offer
from capgame.levels.sections.plays import Play
from capgame.levels.yaml.tree import YamlMapping
from capgame.sim.nemesis.kinds import TargetKind
from capgame.sim.nemesis.targets import target_names
from capgame.strategies import STRATEGIES
from capgame.strategies.knob import Shares

EXCLUDED_KEYS = ("products", "chair")
EXCLUDED_CLUSTER_KEYS = ("lag", "resource", "witness", "shards", "prefer", "chain")

_Finding = tuple[KeyPath, Problem]


def check_excluded_keys(tree: YamlMapping, name: str) -> None:
    """Raise BadInput if a level with placement has a key that can't be combined with it."""
    if not has_placement(tree):
        return
    paths: list[KeyPath] = [(key,) for key in EXCLUDED_KEYS if tree.get(key)]
    cluster = tree.get("cluster")
    if isinstance(cluster, YamlMapping):
        paths += [("cluster", key) for key in EXCLUDED_CLUSTER_KEYS if cluster.get(key)]
    raise_at_keys([(path, _excluded()) for path in paths], tree, name)


def check_placement(level: Level, tree: YamlMapping, name: str) -> None:
    """Raise BadInput with everything in a parsed level that would not hold under every placement."""
    if level.placement is None:
        return
    findings = [*_check_cluster(level, level.placement), *_check_faults(level)]
    for offer in level.offers:
        findings += _check_offer(level, level.placement, offer)
    raise_at_keys(findings, tree, name)


def check_play_placements(level: Level, plays: tuple[Play, ...], tree: YamlMapping, name: str) -> None:
    """Raise BadInput if a play exceeds a region's limit, or gives a role to an empty region."""
    rules = level.placement
    if rules is None:
        return
    findings: list[_Finding] = []
    for index, play in enumerate(plays):
        written = node_at(tree, ("plays", index))
        listed = written.get("knobs-by-cause") if isinstance(written, YamlMapping) else None
        offer_names = dict(play.offers_by_cause)
        default_offer = offer_of_play(level, play)
        for cause, knobs in play.knobs_by_cause or (("", play.knobs),):
            is_listed = isinstance(listed, YamlMapping) and cause in listed
            path = ("plays", index, "knobs-by-cause", cause) if is_listed else ("plays", index, "knobs")
            offer = next(offer for offer in level.offers if offer.name == (offer_names.get(cause) or default_offer))
            findings += _check_design(rules, offer, dict(knobs), path)
    raise_at_keys(list(dict.fromkeys(findings)), tree, name)


def _check_design(rules: PlacementRules, offer: Offer, knobs: Mapping[str, str], path: KeyPath) -> Iterator[_Finding]:
    try:
        placement = rules.placement_in(knobs)
    except BadInput as error:
        yield (*path, PLACE), error.problems[0]
    else:
        yield from _check_roles(offer, knobs, placement, path)


def _check_cluster(level: Level, rules: PlacementRules) -> Iterator[_Finding]:
    if not 2 <= len(rules.regions) <= REGIONS_MAX or rules.machines > MACHINES_MAX:
        complaint = tr("placement.size", regions=REGIONS_MAX, machines=MACHINES_MAX)
        found = tr("placement.size-found", regions=len(rules.regions), machines=rules.machines)
        yield ("plan", PLACE), Problem("", "", complaint, found, missing=True)
    numbered = number_nodes(rules.start)
    for region in level.cluster.regions:
        if region.nodes != numbered[region.name]:
            advice = tr("loader.write", example=" ".join(numbered[region.name]))
            problem = Problem("", " ".join(region.nodes), tr("placement.numbered"), advice)
            yield ("cluster", "regions", region.name, "nodes"), problem
    for site in level.cluster.topology.sites:
        if site in level.cluster.nodes:
            yield ("cluster", "monitor"), _named_node(level, site)


def _check_faults(level: Level) -> Iterator[_Finding]:
    for index, fault in enumerate(with_all_causes(level).faults):
        path = ("faults", index, fault.word)
        if fault.spec.target in (TargetKind.NODE, TargetKind.MESSAGE):
            yield path, _excluded()
            continue
        targets = fault.chance.targets if fault.chance and fault.chance.targets else (fault.target,)
        names = [name for target in targets for name in target_names(replace(fault, target=target))]
        if node := next((name for name in names if name in level.cluster.nodes), ""):
            yield path, _named_node(level, node)


def _check_offer(level: Level, rules: PlacementRules, offer: Offer) -> Iterator[_Finding]:
    strategy = STRATEGIES[offer.strategy]
    path = ("strategies", offer.name)
    presets = dict(offer.presets)
    if PLACE in strategy.knobs:
        yield path, Problem("", "", tr("placement.own-knob"), tr("placement.own-knob-advice"), missing=True)
    elif PLACE in presets:
        yield (*path, PLACE), Problem("", "", tr("placement.no-preset"), tr("loader.remove-it"), missing=True)
    yield from _check_roles(offer, presets, rules.start, path)
    for name, text in presets.items():
        knob = strategy.knobs.get(name)
        owners = dict(knob.parse(text)) if isinstance(knob, Shares) and name != PLACE else {}
        if node := next((owner for owner in owners if owner in level.cluster.nodes), ""):
            yield (*path, name), _named_node(level, node)
    for name in placement_knobs(strategy, rules):
        if level.show and level.show.setting(name):
            problem = Problem("", "", tr("placement.set-on-map"), tr("loader.remove-it"), missing=True)
            yield ("show", "settings", name), problem


def _check_roles(offer: Offer, knobs: Mapping[str, str], placement: Placement, path: KeyPath) -> Iterator[_Finding]:
    for name in role_knob_names(STRATEGIES[offer.strategy]):
        region = knobs.get(name)
        if region and not dict(placement).get(region):
            yield (*path, name), empty_region_problem(name, region, placement)


def _excluded() -> Problem:
    return Problem("", "", tr("placement.excluded"), tr("loader.remove-one"), missing=True)


def _named_node(level: Level, node: str) -> Problem:
    advice = tr("placement.name-region", region=level.cluster.region_of(node))
    return Problem("", node, tr("placement.not-a-node"), advice)
