"""Warnings about keys that are valid but have no effect in their level.

They are not errors, because levels with such keys have always loaded.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from decimal import Decimal

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.contracts import CONTRACTS
from capgame.errors import Notice, Problem, list_choices
from capgame.i18n import join_names, tr
from capgame.levels.forecast import covers_a_fault
from capgame.levels.level import Level, Product
from capgame.levels.nights import as_written
from capgame.levels.paging import page_times
from capgame.levels.placement import declared_knobs
from capgame.levels.scenarios import nights_by_scenario
from capgame.levels.schema.diagnostics import KeyPath, format_key_path
from capgame.levels.schema.vocabulary import TOLD_KEYS
from capgame.levels.sections.display import WORKLOADS_BY_VALUE_LABEL
from capgame.levels.yaml.tree import FilePosition, YamlMapping, YamlNode, YamlSequence, format_position
from capgame.sim.moves import VERBS, MoveKind
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import FaultKind
from capgame.sim.nemesis.partitions.syntax import WILDCARD
from capgame.sim.nemesis.partitions.topology import ROLE_NAMES
from capgame.sim.nemesis.targets import hits_nothing, target_names
from capgame.sim.workloads import WORKLOADS
from capgame.sim.workloads.base import BROKEN_GUARANTEE_KINDS, REAL_TIME_READ_KINDS
from capgame.sim.workloads.lock import LockWorkload
from capgame.strategies import STRATEGIES
from capgame.strategies.knob import find_capped_counts
from capgame.strategies.strategy import Strategy
from capgame.values.sequential import CANCEL
from capgame.values.units import WHOLE_PPM, format_duration, parse_instant


@dataclass(frozen=True, slots=True)
class UnusedKey:
    path: KeyPath
    reason: str
    kind: type[Problem] = Problem  # `Notice` for every new rule
    advice: str = ""


def find_unused_keys(level: Level, tree: YamlMapping, name: str) -> tuple[Problem, ...]:
    """Return a warning for each key of `tree` that has no effect in `level`, in the order of the file."""
    in_forecast = list(_unused_in_forecast(level))
    level = as_written(level)
    candidates = [
        *in_forecast,
        *_unused_in_cluster(level),
        *_unused_in_faults(level),
        *_unused_in_requests(level),
        *_unused_in_moves(level),
        *_rates_after_shift(level, tree),
    ]
    candidates += _unused_in_show(level)
    for product in _products_of(level):
        prefix = ("products", product.name) if level.products else ()
        in_score = _unused_in_score(product, has_refunds=MoveKind.REFUND in level.moves.allow)
        in_product = (*in_score, *_unused_in_workload(product), *_unused_in_offers(level, product))
        candidates += [replace(unused, path=(*prefix, *unused.path)) for unused in in_product]
    located = [(mark, unused) for unused in candidates if (mark := _position_of(tree, unused.path)) is not None]
    located.sort(key=lambda pair: (pair[0].line, pair[0].column))
    return tuple(
        unused.kind(
            format_key_path(unused.path),
            "",
            unused.reason,
            unused.advice,
            where=format_position(name, mark),
            missing=True,
        )
        for mark, unused in located
    )


def _position_of(tree: YamlNode, path: KeyPath) -> FilePosition | None:
    """Return the position of the key or item at `path`, or None if the file does not have it."""
    node, mark = tree, None
    for step in path:
        if isinstance(node, YamlMapping) and isinstance(step, str) and step in node:
            mark = node.key_marks[step]
            node = node[step]
        elif isinstance(node, YamlSequence) and isinstance(step, int) and step < len(node):
            node = node[step]
            mark = node.mark
        else:
            return None
    return mark


def _unused_in_forecast(level: Level) -> Iterator[UnusedKey]:
    told = {
        ("faults", index, key): page
        for index, fault in enumerate(as_written(level).faults)
        for key, page in zip(TOLD_KEYS, (fault.told, fault.told_start), strict=True)
        if page
    }
    if not (level.forecast or told):
        return
    nights = nights_by_scenario(level).values()
    page_count = max(len(page_times(night)) for night in nights)
    for path, page in told.items():
        if page > page_count:
            yield UnusedKey(path, tr("forecast.no-such-page", page=page), Notice)
    for index, announcement in enumerate(level.forecast):
        if announcement.page > page_count:
            yield UnusedKey(("forecast", index, "from"), tr("forecast.no-such-page", page=announcement.page), Notice)
        if announcement.since_us >= level.duration_us:
            yield UnusedKey(("forecast", index, "since"), tr("forecast.after-shift"), Notice)
        elif announcement.faults and not covers_a_fault(level, announcement):
            yield UnusedKey(("forecast", index, "faults"), tr("forecast.no-fault"), Notice)


def _products_of(level: Level) -> tuple[Product, ...]:
    return level.products or (Product("", WHOLE_PPM, level.workload, level.offers, level.deadline_us, level.score),)


def _offered_strategies(level: Level) -> list[type[Strategy]]:
    return [STRATEGIES[offer.strategy] for product in _products_of(level) for offer in product.offers]


def _has_locks(level: Level) -> bool:
    return any(product.workload.kind == LockWorkload.id for product in _products_of(level))


def possible_anomalies(product: Product | Level) -> frozenset[AnomalyKind]:
    """Return the kinds of wrong answer that a run of the product can have, with any offer."""
    prices = {kind: Decimal(price) for kind, price in product.score.prices}
    possible = WORKLOADS[product.workload.kind].charged_anomalies(product.score.model, prices)
    if any(not STRATEGIES[offer.strategy].leaderless for offer in product.offers):
        possible |= {AnomalyKind.SPLIT_BRAIN}
    if product.workload.kind == VERBS[MoveKind.REFUND].workload:
        possible |= {AnomalyKind.REFUND, AnomalyKind.NO_SEAT}
    if "no-leaks" in product.score.contracts:  # checked under every model
        possible |= WORKLOADS[product.workload.kind].anomalies & {AnomalyKind.LEAK}
    return possible


def _unused_in_score(product: Product, *, has_refunds: bool) -> Iterator[UnusedKey]:
    """Yield the model, prices, contracts and weights under `score` that have no effect on the product's workload."""
    score, workload = product.score, WORKLOADS[product.workload.kind]
    model = workload.checked_as(score.model)
    if model != score.model:
        models = join_names(workload.models, "or")
        reason = tr("unused.model", model=score.model, kind=workload.id, checked=model, models=models)
        yield UnusedKey(("score", "model"), reason)
    possible = possible_anomalies(product)
    unpriced = (possible & BROKEN_GUARANTEE_KINDS).difference(dict(score.prices))
    for kind, price in score.prices:
        lowers_default = kind in REAL_TIME_READ_KINDS and Decimal(price) < 1 and unpriced
        if kind not in possible and not lowers_default:
            reason = tr("unused.price", anomaly=kind, kind=workload.id, model=model)
            advice = tr("unused.price-advice", kinds=join_names(sorted(possible)))
            yield UnusedKey(("score", "prices", kind), reason, advice=advice)
    fitting = [name for name, kinds in CONTRACTS.items() if possible.intersection(kinds)]
    has_money = AnomalyKind.MONEY_LOST in possible
    if has_money:
        fitting = [name for name in fitting if name != "no-lost-writes"]
    for index, contract in enumerate(score.contracts):
        if contract == "no-lost-writes" and has_money:
            yield UnusedKey(("score", "contracts", index), tr("unused.lost-money"))
        elif contract not in fitting:
            reason = tr("unused.contract", contract=contract, kind=workload.id, model=model)
            yield UnusedKey(("score", "contracts", index), reason, advice=list_choices(fitting) if fitting else "")
    shares = dict(product.workload.shares)
    for operation, _ in score.weights:
        if not shares.get(operation) and not (has_refunds and operation == CANCEL):
            yield UnusedKey(("score", "weights", operation), tr("unused.weight", operation=operation))


def _unused_in_workload(product: Product) -> Iterator[UnusedKey]:
    if not product.workload.retry and not product.workload.identity:
        yield UnusedKey(("workload", "identity"), tr("unused.without", key="retry"))
    hold_us, deadline_us = product.workload.parameters.get("hold", 0), max(product.deadline_us.values())
    if hold_us and hold_us >= deadline_us:
        reason = tr("unused.overlong-job", hold=format_duration(hold_us), deadline=format_duration(deadline_us))
        yield UnusedKey(("workload", "hold"), reason, Notice)
        yield UnusedKey(("deadline",), reason, Notice)


def _unused_in_offers(level: Level, product: Product) -> Iterator[UnusedKey]:
    cluster = level.cluster
    # A monitor and a directory are not listed: without a `monitor` key the replicas watch each other, and a missing
    # directory is an error.
    lacking = {
        "locks": "" if product.workload.kind == LockWorkload.id else "workload.kind: lock",
        "witness": "" if cluster.witnesses else "cluster.witness",
        "capacity": "" if _has_queues(level) else "cluster.capacity",
    }
    for offer in product.offers:
        for knob, _ in offer.presets:
            if key := lacking.get(declared_knobs(STRATEGIES[offer.strategy], level.placement)[knob].needs):
                yield UnusedKey(("strategies", offer.name, knob), tr("unused.without", key=key))
        for problem in find_capped_counts(STRATEGIES[offer.strategy].knobs, dict(offer.presets)):
            yield UnusedKey(("strategies", offer.name, problem.thing), problem.expected, Notice)


def _has_queues(level: Level) -> bool:
    cluster = level.cluster
    return bool(cluster.capacity_milli or cluster.service_us) or any(fault.spec.slows for fault in level.faults)


def _unused_in_cluster(level: Level) -> Iterator[UnusedKey]:
    for region in level.cluster.regions:
        if len(region.nodes) == 1 and region.nodes[0].isdigit():
            yield UnusedKey(("cluster", "regions", region.name, "nodes"), tr("unused.node-count", name=region.nodes[0]))
    offered = _offered_strategies(level)
    for key in ("lag", "shards", "prefer", "chain"):
        if not any(key in strategy.cluster_keys for strategy in offered):
            users = [name for name, strategy in STRATEGIES.items() if key in strategy.cluster_keys]
            yield UnusedKey(("cluster", key), tr("unused.strategy-key", strategies=join_names(users, "or")))
    if not _has_queues(level) and level.puzzle_spec is None:
        yield UnusedKey(("cluster", "queue"), tr("unused.without", key="cluster.capacity"))
    if not _has_locks(level):
        yield UnusedKey(("cluster", "resource"), tr("unused.resource"))
    yield UnusedKey(("cluster", "resource", 1), tr("unused.second-resource"))
    if not any(strategy.has_use_for("monitor") for strategy in offered):
        keys = ["auto"] if level.cluster.fog else ["auto", "quorum"]
        if not level.cluster.fog and not any("detect" in strategy.knobs for strategy in offered):
            keys.append("detect")  # it presets the `detect` knob, which chain replication also has
        yield from (UnusedKey(("cluster", "monitor", key), tr("unused.no-failover")) for key in keys)


def names_leader(target: str) -> bool:
    """Return whether a fault's target has the word `leader` or `primary`."""
    return any(word in ROLE_NAMES for word in re.findall(r"\w+(?:-\w+)*", target))


def _unused_in_faults(level: Level) -> Iterator[UnusedKey]:
    verbs = {verb for strategy in _offered_strategies(level) for verb in strategy.verbs}
    leaderless = all(strategy.leaderless for strategy in _offered_strategies(level))
    for index, fault in enumerate(level.faults):
        if leaderless and names_leader(fault.target):
            yield UnusedKey(
                ("faults", index, fault.word), tr("authoring.no-leader", node=level.cluster.nodes[0]), Notice
            )
        if level.placement is None and not fault.chance and hits_nothing(fault, level.cluster.topology):
            yield UnusedKey(("faults", index, fault.word), tr("placement.hits-nothing"), Notice)
        elif level.cluster.client_failover and _cuts_region_from_nodes(fault, level):
            yield UnusedKey(("faults", index, fault.word), tr("placement.wildcard"), Notice)
        if fault.spec.loads and not _has_queues(level):
            yield UnusedKey(("faults", index, fault.word), tr("unused.without", key="cluster.capacity"))
        if fault.word == FaultKind.STALE_PLAN and MoveKind.PROMOTE not in verbs:
            yield UnusedKey(("faults", index, fault.word), tr("unused.no-failover"))
        if fault.word == FaultKind.TRANSFER and MoveKind.TRANSFER not in verbs:
            yield UnusedKey(("faults", index, fault.word), tr("unused.verb", verb=MoveKind.TRANSFER))


def _cuts_region_from_nodes(fault: Fault, level: Level) -> bool:
    """Return whether a cut is like `eu | *`, which leaves the other regions' customers connected to `eu`."""
    names = target_names(fault) if fault.cuts_links else []
    topology = level.cluster.topology
    names_region = any(name in topology.regions for name in names)
    return WILDCARD in names and names_region and any(group not in names for group in topology.groups)


def _unused_in_moves(level: Level) -> Iterator[UnusedKey]:
    verbs = {verb for strategy in _offered_strategies(level) for verb in strategy.verbs}
    for index, verb in enumerate(level.moves.allow):
        if VERBS[verb].protocol and verb not in verbs:
            yield UnusedKey(("moves", "allow", index), tr("unused.verb", verb=verb), advice=tr("loader.remove-it"))
        if not any(VERBS[verb].fits_workload(product.workload.kind) for product in _products_of(level)):
            reason = tr("unused.without", key=f"workload.kind: {VERBS[verb].workload}")
            yield UnusedKey(("moves", "allow", index), reason, Notice)
    if MoveKind.REFUND not in level.moves.allow:
        reason = tr("unused.without", key="allow: [refund]")
        yield UnusedKey(("moves", "refund-window"), reason, Notice)
        yield UnusedKey(("score", "prices", AnomalyKind.REFUND), reason, Notice)
    elif (window := level.moves.refund_window) and window.from_us >= level.duration_us:
        reason = tr("unused.after-shift", duration=format_duration(level.duration_us))
        yield UnusedKey(("moves", "refund-window", "from"), reason, Notice)
    if level.moves.knobs and MoveKind.TUNE not in level.moves.allow:
        yield UnusedKey(("moves", "knobs"), tr("unused.without", key="allow: [tune]"))


def _unused_in_requests(level: Level) -> Iterator[UnusedKey]:
    retrying = [product.name for product in _products_of(level) if product.workload.retry]
    for index, request in enumerate(level.requests):
        if request.retry and request.product not in retrying:
            yield UnusedKey(("requests", index, "retry"), tr("unused.without", key="workload.retry"))


def _unused_in_show(level: Level) -> Iterator[UnusedKey]:
    if level.show is None:
        return
    if not level.cluster.ops:
        yield UnusedKey(("show", "far-side"), tr("unused.without", key="cluster.ops"), Notice)
    used = {level.show.value_for(product.workload.kind) for product in _products_of(level)}
    for index, value in enumerate(level.show.values):
        if value not in used:
            yield UnusedKey(
                ("show", "values", index),
                tr("display.unused-value", kinds=join_names(WORKLOADS_BY_VALUE_LABEL[value], "or")),
                advice=tr("loader.remove-it"),
            )
    for setting in level.show.settings:
        if setting.name not in (*level.plan_knobs, *level.moves.knobs):
            yield UnusedKey(("show", "settings", setting.name), tr("display.unused-setting"))


def _rates_after_shift(level: Level, tree: YamlMapping) -> Iterator[UnusedKey]:
    paths: list[KeyPath] = [("cluster", "regions", region.name, "clients") for region in level.cluster.regions]
    paths += [("causes", cause.name, "clients", group) for cause in level.causes for group, _ in cause.clients]
    for path in paths:
        steps: YamlNode | None = tree
        for key in path:
            steps = steps.get(str(key)) if isinstance(steps, YamlMapping) else None
        for at in steps if isinstance(steps, YamlMapping) else ():
            if parse_instant(at) >= level.duration_us:
                yield UnusedKey((*path, str(at)), tr("unused.after-shift", duration=format_duration(level.duration_us)))
