"""Loads a level from whatever a caller has, and derives levels with other strategies."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import replace
from os import PathLike
from pathlib import Path
from typing import Any

from capgame.api.argument_types import require_type
from capgame.errors import BadInput, Problem, suggest_name
from capgame.i18n import tr
from capgame.levels.catalogue import find_level, pinned_name
from capgame.levels.discovery import is_shipped
from capgame.levels.level import Level
from capgame.levels.loader import load_file, load_text
from capgame.levels.nights import resolve_play
from capgame.levels.sections.plays import Play

type LevelSource = str | PathLike[str] | Mapping[str, Any] | Level


def load_level(level: LevelSource) -> Level:
    """Load a level from its id, a path, YAML text, or a dict with the keys of a level file. Raises BadInput."""
    if isinstance(level, Level):
        return level
    if isinstance(level, PathLike):
        return load_file(Path(level), is_shipped(Path(level)))
    if isinstance(level, Mapping):
        return _load_generated(_to_yaml(level), "level")
    require_type(level, str, "level", '"first-cut"')
    if "\n" in level or level.startswith("{"):
        return load_text(level)
    return find_level(level)


def find_play(level: Level, name: str, conflicting: Mapping[str, object], argument: str = "--play") -> Play:
    """Return the named play. `conflicting` has the values of the options that it excludes. Raises BadInput."""
    for option, value in conflicting.items():
        if value:
            raise BadInput(Problem(option, "", tr("cli.with", other=argument), tr("cli.play-advice")))
    plays = {play.name: play for play in level.plays}
    if name not in plays:
        raise BadInput(Problem(argument, name, tr("cli.a-play", id=pinned_name(level)), suggest_name(name, plays)))
    return plays[name]


def play_on_night(level: Level, play: Play, seed: str) -> Play:
    """Return a play for another seed, or for the level's forced cause, which replaces the play's own."""
    return resolve_play(level, replace(play, cause="") if level.forced else play, seed)


def with_user_strategies(level: Level, user_strategies: Sequence[str]) -> Level:
    """Return the level with the user's strategies as its first offers.

    The copy has another id, so wins with it don't count in the campaign. A level that has products, or already offers
    one of the strategies, is returned unchanged.
    """
    if not user_strategies or level.products or any(offer.strategy in user_strategies for offer in level.offers):
        return level
    from capgame.levels.editing.rewrite import replace_keys
    from capgame.levels.spellings import read_level_tree

    name = f"my-{level.id}"
    tree: Mapping[str, Any] = read_level_tree(level.source.encode(), level.path)
    offers = {**{strategy: {} for strategy in user_strategies}, **tree["strategies"]}
    text = replace_keys(level.source, {"id": name, "strategies": offers})
    try:
        return _load_generated(text, f"{name}.yaml")
    except BadInput:
        if not level.plays:
            raise
    # A play that names no strategy runs on the first offer, and may tune a knob that the user's strategy lacks.
    plays = [{**play, "strategy": play.get("strategy", level.offers[0].name)} for play in tree["plays"]]
    return _load_generated(replace_keys(text, {"plays": plays}), f"{name}.yaml")


def _load_generated(text: str, name: str) -> Level:
    try:
        return load_text(text, name)
    except BadInput as error:  # the positions refer to text that the caller has never seen
        raise BadInput(*(replace(problem, where="") for problem in error.problems)) from None


def _to_yaml(keys: Mapping[str, Any]) -> str:
    """Format a dict as block YAML, because the loader limits the length of a line."""
    try:
        lines = [
            f"{key}: {json.dumps(value, ensure_ascii=False, indent=2, default=dict)}" for key, value in keys.items()
        ]
    except (TypeError, ValueError) as error:
        raise BadInput(Problem("level", "", tr("api.plain-values"), str(error))) from None
    return "".join(line.replace("\n", "\n  ") + "\n" for line in lines)
