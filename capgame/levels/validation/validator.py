"""Validate a YAML tree against the declared keys, reporting all problems at once."""

from collections.abc import Iterable
from dataclasses import replace

from capgame.errors import BadInput, Problem
from capgame.levels.level import Level
from capgame.levels.schema.declared_names import DeclaredNames, collect_names, misplaced_names
from capgame.levels.schema.diagnostics import locate_problem, translate_validation_error
from capgame.levels.schema.value_types import title_from_id
from capgame.levels.sections.plays import Play
from capgame.levels.validation.cross_checks import check_across_keys, check_play_names
from capgame.levels.yaml.tree import FilePosition, YamlMapping, YamlSequence, format_position
from capgame.sim.workloads import WORKLOADS

SECTIONS_USING_NAMES = ("faults", "strategies", "plays", "requests", "causes", "chair")


def validate_level(tree: YamlMapping, name: str, others: Iterable[YamlMapping] = ()) -> Level:
    """Build a single-product level from its tree. Raises BadInput with all problems, in file order.

    If `tree` is the view of one of several products, `others` holds the views of the rest.
    """
    names = collect_names(tree, others)
    level = validate_tree(Level, tree, names, name, check_across_keys(tree, names, name))
    has_failover = level.cluster.client_failover or names.needs_client_failover
    return replace(
        level,
        title=level.title or title_from_id(level.id),
        cluster=replace(level.cluster.with_default_rtts(), client_failover=has_failover),
        score=replace(level.score, model=level.score.model or WORKLOADS[level.workload.kind].models[0]),
        plays=locate_plays(level.plays, tree, name),
    )


def validate_tree[T](
    made: type[T], tree: YamlMapping, names: DeclaredNames, name: str, found: list[tuple[FilePosition, Problem]]
) -> T:
    """Build the dataclass `made` from a tree. Raises BadInput with its problems and those already `found`."""
    from pydantic import ValidationError  # both imported late: pydantic is slow to import

    from capgame.levels.schema.models import validate_mapping

    result = None
    try:
        result = validate_mapping(made, tree, names)
    except ValidationError as error:
        found = found + translate_validation_error(error, made, tree, name)
    if found or result is None:
        found = _without_echoes(found, tree, names)
        found.sort(key=lambda pair: (pair[0].line, pair[0].column))
        raise BadInput(*(problem for _, problem in found))
    return result


def _without_echoes(
    found: list[tuple[FilePosition, Problem]], tree: YamlMapping, names: DeclaredNames
) -> list[tuple[FilePosition, Problem]]:
    """Drop the problems about uses of a node or region that was declared, but under a wrong key."""
    misplaced = misplaced_names(tree, names)
    kept = [
        (mark, problem)
        for mark, problem in found
        if problem.value not in misplaced or not problem.thing.startswith(SECTIONS_USING_NAMES)
    ]
    return kept or found


def locate_plays(plays: tuple[Play, ...], tree: YamlMapping, name: str) -> tuple[Play, ...]:
    """Return the plays with `where` set to their positions in the file."""
    nodes = tree.get("plays")
    marks = [node.mark for node in nodes] if isinstance(nodes, YamlSequence) else []
    return tuple(replace(play, where=format_position(name, mark)) for play, mark in zip(plays, marks, strict=True))


def duplicate_play_problems(tree: YamlMapping, name: str) -> list[tuple[FilePosition, Problem]]:
    """Return a located problem for each duplicate play name in a file."""
    return [locate_problem(mark, problem, name) for mark, problem in check_play_names(tree.get("plays"))]
