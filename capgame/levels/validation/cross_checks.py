"""Checks that involve several keys: unique names, a complete table of round trips, offers that suit the workload.

Most of them read the raw tree, so that their problems are reported together with those of individual keys.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace
from itertools import combinations

from capgame.errors import BadInput, Problem, list_choices, suggest_name
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.levels.schema.declared_names import DeclaredNames
from capgame.levels.schema.diagnostics import DiagnosticCollector, locate_problem, node_at
from capgame.levels.schema.vocabulary import FROM_FIRST_PAGE, SWITCH_SPELLINGS
from capgame.levels.sections.cluster import INSIDE_REGION, RTT_BETWEEN_DEFAULT_US
from capgame.levels.sections.display import VALUE_PLACEHOLDER
from capgame.levels.sections.workload import WorkloadSpec, try_read_workload
from capgame.levels.validation.relative_times import check_fault_relative_times
from capgame.levels.yaml.tree import FilePosition, YamlMapping, YamlNode, YamlScalar, YamlSequence
from capgame.sim.nemesis.partitions.parser import NAME_PATTERN
from capgame.sim.nemesis.partitions.topology import RESERVED_NAMES
from capgame.sim.workloads import WORKLOADS
from capgame.sim.workloads.base import WorkloadConfig
from capgame.sim.workloads.lock import LockWorkload
from capgame.strategies import STRATEGIES
from capgame.strategies.knob import parse_knob
from capgame.values.sequential import SequentialSpec
from capgame.values.units import format_duration

MarkedProblem = tuple[FilePosition, Problem]


def check_across_keys(tree: YamlMapping, names: DeclaredNames, name: str) -> list[MarkedProblem]:
    """Return the problems that involve several keys, with their positions in the file `name`."""
    cluster = tree.get("cluster")
    problems = [
        *_check_regions(cluster),
        *check_play_names(tree.get("plays")),
        *_check_offers_support_workload(tree),
        *check_fault_relative_times(tree, names),
        *_check_something_pages(tree),
        *_check_puzzle_has_no_causes(tree),
        *_check_locks_have_resource(tree, names),
        *_check_knob_settings(tree, names),
    ]
    if isinstance(cluster, YamlMapping):
        problems += [
            *_check_rtt_keys(cluster.get("rtt"), "rtt", names),
            *_check_rtt_keys(cluster.get("client-rtt"), "client-rtt", names),
        ]
        problems += _check_rtt_complete(cluster.get("rtt"), names)
        problems += [
            *_check_capacity_or_service(cluster),
            *_check_fog_has_monitor(cluster),
            *_check_has_replica(cluster, names),
            *_check_has_node(cluster),
            *_check_client_failover(cluster, names),
        ]
    return [locate_problem(mark, problem, name) for mark, problem in problems]


def _check_something_pages(tree: YamlMapping) -> Iterator[MarkedProblem]:
    """Require a fault or page with `from: page`; otherwise the console would never accept moves."""
    moves = tree.get("moves")
    if (
        isinstance(moves, YamlMapping)
        and moves.get("from") == FROM_FIRST_PAGE
        and not (tree.get("faults") or tree.get("pages"))
    ):
        problem = Problem("moves.from", FROM_FIRST_PAGE, tr("loader.nothing-pages"), tr("loader.add-fault"))
        yield moves["from"].mark, problem


def _check_knob_settings(tree: YamlMapping, names: DeclaredNames) -> Iterator[MarkedProblem]:
    """Require each of `show.settings` to have a place for the value, and values that every offer's knob accepts."""
    show = tree.get("show")
    settings = show.get("settings") if isinstance(show, YamlMapping) else None
    for name, setting in settings.items() if isinstance(settings, YamlMapping) else ():
        if not isinstance(setting, YamlMapping):
            continue
        path, say, values = f"show.settings.{name}", setting.get("say"), setting.get("values")
        if isinstance(say, YamlScalar) and say.count(VALUE_PLACEHOLDER) != 1:
            advice = tr("display.setting-say-advice", mark=VALUE_PLACEHOLDER)
            yield say.mark, Problem(f"{path}.say", say, tr("display.a-setting-sentence"), advice)
        for value in values if isinstance(values, YamlSequence) else ():
            if isinstance(value, YamlScalar) and (problem := _knob_problem(name.rpartition(".")[2], value, names)):
                yield value.mark, replace(problem, thing=f"{path}.values")


def _knob_problem(knob: str, text: str, names: DeclaredNames) -> Problem | None:
    for strategy in (STRATEGIES[offered] for offered in names.offers.values() if offered in STRATEGIES):
        if knob in strategy.knobs:
            try:
                parse_knob(strategy.knobs, knob, text, names.topology.homes)
            except BadInput as error:
                return error.problems[0]
    return None


def _check_puzzle_has_no_causes(tree: YamlMapping) -> Iterator[MarkedProblem]:
    """Reject `causes` in a puzzle: drawing a cause would replace the player's fault script with the level's."""
    if "chair" in tree and "causes" in tree:
        yield tree["causes"].mark, Problem("causes", "", tr("puzzles.no-causes"), tr("puzzles.no-causes-advice"))


def check_third_stars(level: Level, tree: YamlMapping, name: str) -> None:
    """Raise BadInput if a cause has a lower threshold for the third star than the level."""
    minimum = max(part.score.stars[1] for part in level.products or (level,))
    for cause in (cause for cause in level.causes if 0 < cause.third_star < minimum):
        path = ("causes", cause.name, "third-star")
        expected, advice = tr("loader.cause-third-star", least=minimum), tr("loader.cause-third-star-advice")
        problem = Problem(".".join(path), str(cause.third_star), expected, advice)
        raise BadInput(locate_problem(node_at(tree, path).mark, problem, name)[1])


def _check_locks_have_resource(tree: YamlMapping, names: DeclaredNames) -> Iterator[MarkedProblem]:
    """Require a `resource` node for the lock workload, whose jobs run there."""
    workload = tree.get("workload")
    if isinstance(workload, YamlMapping) and workload.get("kind") == LockWorkload.id and not names.topology.resource:
        problem = Problem("cluster", "", tr("loader.resource-missing"), tr("loader.resource-advice"))
        yield workload["kind"].mark, problem


def _check_capacity_or_service(cluster: YamlMapping) -> Iterator[MarkedProblem]:
    """Reject `capacity` together with `service`. Both set the service time, so one would be ignored."""
    if "capacity" in cluster and "service" in cluster:
        mark = max(
            cluster.key_marks["capacity"], cluster.key_marks["service"], key=lambda mark: (mark.line, mark.column)
        )
        yield mark, Problem("cluster", "", tr("loader.one-speed"), tr("loader.remove-one"))


def _check_has_replica(cluster: YamlMapping, names: DeclaredNames) -> Iterator[MarkedProblem]:
    """Witnesses and the resource hold no data, so at least one node must be neither."""
    lists = {key: nodes for key in ("witness", "resource") if isinstance(nodes := cluster.get(key), YamlSequence)}
    without_data = [node for nodes in lists.values() for node in nodes]
    if names.nodes and all(node in without_data for node in names.nodes):
        problem = Problem("cluster", "", tr("loader.no-replica"), tr("loader.no-replica-advice"), missing=True)
        yield cluster.key_marks[next(iter(lists))], problem


def _check_has_node(cluster: YamlMapping) -> Iterator[MarkedProblem]:
    """Require a node in some region. A malformed region may be meant to have one, and has its own error."""
    regions = cluster.get("regions")
    if isinstance(regions, YamlMapping) and regions and all(map(_is_empty_region, regions.values())):
        advice = tr("loader.add", example="nodes: n1 n2")
        problem = Problem("cluster.regions", "", tr("placement.no-nodes"), advice, missing=True)
        yield cluster.key_marks["regions"], problem


def _is_empty_region(region: YamlNode) -> bool:
    if not isinstance(region, YamlMapping):
        return region == ""
    return region.keys() <= {"nodes", "clients"} and not str(region.get("nodes", "")).split()


def _check_client_failover(cluster: YamlMapping, names: DeclaredNames) -> Iterator[MarkedProblem]:
    """Reject `client-failover: off` where a region may have no replica of its own."""
    value = str(cluster.get("client-failover"))
    if SWITCH_SPELLINGS.get(value, value) == "off" and names.needs_client_failover:
        problem = Problem("cluster.client-failover", value, tr("placement.needs-failover"), tr("loader.remove-it"))
        yield cluster["client-failover"].mark, problem


def _check_fog_has_monitor(cluster: YamlMapping) -> Iterator[MarkedProblem]:
    """Require a monitor with `fog`, because the player then sees only what the monitor sees."""
    fog = str(cluster.get("fog"))
    if SWITCH_SPELLINGS.get(fog, fog) == "on" and "monitor" not in cluster:
        mark = cluster.key_marks["fog"]
        yield (
            mark,
            Problem("cluster.fog", "", tr("loader.no-monitor"), tr("loader.add", example="monitor: {sites: [cloud]}")),
        )


def _check_regions(cluster: YamlNode | None) -> Iterator[MarkedProblem]:
    """Check that region and node names are well formed, unique and not reserved by the cut language."""
    regions = cluster.get("regions") if isinstance(cluster, YamlMapping) else None
    if regions is not None and regions in ("", {}):  # a key whose items are all commented out has no value
        advice = tr("loader.write", example="{us: {nodes: n1 n2}}")
        yield regions.mark, Problem("cluster.regions", "", tr("loader.some-regions"), advice)
    if not isinstance(regions, YamlMapping):
        return
    taken = dict.fromkeys(regions, tr("loader.a-region"))
    for region, mark in regions.key_marks.items():
        yield from _check_name(region, mark, f"cluster.regions.{region}")
    for region, keys in regions.items():
        nodes = keys.get("nodes") if isinstance(keys, YamlMapping) else None
        if isinstance(nodes, YamlScalar):
            yield from _check_node_names(nodes, f"cluster.regions.{region}.nodes", taken)


def _check_node_names(nodes: YamlScalar, key_path: str, taken: dict[str, str]) -> Iterator[MarkedProblem]:
    offset = 0
    for node in nodes.split():
        offset = nodes.index(node, offset)
        mark = nodes.mark_at(offset)
        offset += len(node)
        yield from _check_name(node, mark, key_path)
        if node in taken:
            yield mark, Problem(key_path, node, tr("loader.name-taken", taken=taken[node]), tr("loader.names-advice"))
        taken[node] = tr("loader.a-node")


def _check_name(name: str, mark: FilePosition, key_path: str) -> Iterator[MarkedProblem]:
    if name in RESERVED_NAMES or name == INSIDE_REGION:
        yield mark, Problem(key_path, name, tr("loader.name-reserved"), tr("loader.choose-another"))
    elif not re.fullmatch(NAME_PATTERN, name):
        yield mark, Problem(key_path, name, tr("loader.a-name"), tr("loader.name-advice"))


def _check_rtt_keys(table: YamlNode | None, key: str, names: DeclaredNames) -> Iterator[MarkedProblem]:
    """Check that each key of a round-trip table is `inside` or a pair of regions, and that no pair appears twice."""
    if not isinstance(table, YamlMapping):
        return
    known = dict.fromkeys((INSIDE_REGION, *(f"{first}~{second}" for first, second in combinations(names.regions, 2))))
    seen = set()
    for pair, mark in table.key_marks.items():
        sorted_pair = "~".join(sorted(pair.split("~")))
        if pair not in known and "~".join(reversed(pair.split("~"))) not in known:
            yield mark, Problem(f"cluster.{key}", pair, tr("loader.a-pair"), suggest_name(pair, known))
        elif sorted_pair in seen:
            yield mark, Problem(f"cluster.{key}", pair, tr("loader.pair-twice"), tr("loader.keep-one"))
        seen.add(sorted_pair)


def _check_rtt_complete(table: YamlNode | None, names: DeclaredNames) -> Iterator[MarkedProblem]:
    """Require every pair of regions in a table that has any, because a missing pair is then probably an oversight."""
    if not isinstance(table, YamlMapping) or all(key == INSIDE_REGION for key in table):
        return
    for first, second in combinations(names.regions, 2):
        pair = f"{first}~{second}"
        if pair not in table and f"{second}~{first}" not in table:
            advice = tr("loader.add", example=f"{pair}: {format_duration(RTT_BETWEEN_DEFAULT_US)}")
            yield table.mark, Problem("cluster.rtt", "", tr("loader.missing", key=pair), advice)


def check_play_names(plays: YamlNode | None) -> Iterator[MarkedProblem]:
    """Yield a problem for each duplicate play name. Names must be unique because tests are named after them."""
    first_lines: dict[str, int] = {}
    for play in plays if isinstance(plays, YamlSequence) else ():
        name = play.get("name") if isinstance(play, YamlMapping) else None
        if not isinstance(name, YamlScalar):
            continue
        if str(name) in first_lines:
            problem = Problem(
                "plays", name, tr("loader.play-twice", line=first_lines[str(name)]), tr("loader.rename-one")
            )
            yield name.mark, problem
        first_lines.setdefault(str(name), name.mark.line)


def _check_offers_support_workload(tree: YamlMapping) -> Iterator[tuple[FilePosition, Problem]]:
    """Yield a problem for each offer whose strategy cannot run the workload. An invalid workload is skipped."""
    offers, notes = tree.get("strategies"), DiagnosticCollector()
    workload = try_read_workload(tree["workload"], notes) if "workload" in tree else None
    if workload is None or notes.found or not isinstance(offers, YamlMapping):
        return
    model = sequential_model_of(workload)
    for name, keys in offers.items():
        strategy = _strategy_of_offer(name, keys)
        if reason := STRATEGIES[strategy].refuses(model) if strategy in STRATEGIES else "":
            expected = tr("loader.for-workload", kind=workload.kind, reason=reason)
            usable = [other for other in STRATEGIES if other not in offers and not STRATEGIES[other].refuses(model)]
            advice = tr("spelling.remove-or", choices=list_choices(usable)) if usable else tr("loader.remove-it")
            if len(offers) == 1:
                advice = list_choices(usable)
            yield offers.key_marks[name], Problem(f"strategies.{name}", strategy, expected, advice)


def _strategy_of_offer(name: str, keys: YamlNode) -> str:
    return str(keys.get("is", name)) if isinstance(keys, YamlMapping) else str(name)


def sequential_model_of(workload: WorkloadSpec) -> SequentialSpec:
    """Return the sequential specification of the data type that a workload uses."""
    config = WorkloadConfig({**workload.parameters, "keys": workload.keys}, shares=dict(workload.shares))
    return WORKLOADS[workload.kind](config).sequential
