"""Playtests: `*.playtest.yaml` files with plays for a level that is elsewhere.

    level: first-cut            # an id, ID@EDITION, or a path from this file
    plays:
      - {name: too late, moves: [40s route eu n1], expect: [outcome is lost]}

The plays have the same keys as those in a level, and are validated against the level in the same way.
"""

from dataclasses import dataclass, replace
from pathlib import Path
from typing import Annotated

from capgame.errors import BadInput, Problem
from capgame.i18n import tr, tr_lazy
from capgame.levels.catalogue import find_level
from capgame.levels.discovery import LEVEL_SUFFIX
from capgame.levels.level import Level
from capgame.levels.loader import read_file_bytes
from capgame.levels.nights import resolve_play
from capgame.levels.schema.declared_names import collect_names
from capgame.levels.schema.json_schema import ANY_SCALAR_SCHEMA
from capgame.levels.schema.keys import FileKey, ValueType
from capgame.levels.sections.plays import Play
from capgame.levels.spellings import normalize_plays, read_level_tree
from capgame.levels.validation.plays import check_plays
from capgame.levels.validation.validator import duplicate_play_problems, locate_plays, validate_tree
from capgame.levels.yaml.reader import reject_no_break_spaces
from capgame.levels.yaml.tree import YamlMapping, YamlScalar, format_position
from capgame.values.wire import wire


@wire("Playtest", "level plays")
@dataclass(frozen=True, slots=True)
class Playtest:
    """A list of plays and the level that they run on."""

    level: Annotated[  # loaded separately, before the plays are validated
        Level,
        ValueType(lambda *_: None, ANY_SCALAR_SCHEMA),
        FileKey("level", tr_lazy("reference.its-id-or-a"), example="first-cut"),
    ]
    plays: Annotated[
        tuple[Play, ...],
        FileKey("plays", tr_lazy("reference.as-in-a-level"), example="[{name: idle, expect: [outcome is lost]}]"),
    ]


def load_playtest(path: Path) -> Playtest:
    """Load a playtest file. Raises BadInput with all of its problems."""
    name = str(path)
    data = read_file_bytes(path, "playtest")
    try:
        tree = read_level_tree(data, name)
        return _read_playtest(tree, name, _find_target_level(tree, path))
    except BadInput as error:
        reject_no_break_spaces(data, name, error)
        raise


def _read_playtest(tree: YamlMapping, name: str, level: Level) -> Playtest:
    level_tree = read_level_tree(level.source.encode(), level.path)
    tree, names = normalize_plays(tree, level_tree), collect_names(level_tree)
    if level.products:
        names = replace(names, offers={offer.name: offer.name for offer in level.offers})
    plays = locate_plays(
        validate_tree(Playtest, tree, names, name, duplicate_play_problems(tree, name)).plays, tree, name
    )
    check_plays(level, plays, tree, name)
    return Playtest(level, tuple(resolve_play(level, play) for play in plays))


def _find_target_level(tree: YamlMapping, path: Path) -> Level:
    """Load the level that the playtest names. A path is relative to the playtest's folder."""
    node = tree.get("level")
    if not isinstance(node, YamlScalar):
        where = format_position(str(path), node.mark if node is not None else tree.mark)
        advice = tr("loader.add", example="level: first-cut")
        raise BadInput(Problem("level", "", tr("loader.an-id-or-path"), advice, where))
    try:
        return find_level(str(path.parent / node) if node.lower().endswith(LEVEL_SUFFIX) else str(node))
    except BadInput as error:
        where = format_position(str(path), node.mark)
        # Problems inside the level file keep their own positions.
        raise BadInput(*(replace(problem, where=problem.where or where) for problem in error.problems)) from None
