"""Puts a search's plays and stars into a level's text, around what the author wrote.

A play that the search wrote ends with `FOUND_MARK`, and the next search replaces it. Any other play is the author's.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping, Sequence
from itertools import count
from typing import Any

from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.levels.editing.in_place import append_items, set_value
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.levels.reference_plays import REFERENCE_PLAY, best_play_name
from capgame.levels.spellings import read_level_tree
from capgame.levels.yaml.tree import YamlMapping
from capgame.lint.promises import PROMISE_NAMES, Promises
from capgame.search.targets import Targets
from capgame.search.tuning import written_choices

FOUND_MARK = "# found by --search"
_FOUND_LINE = re.compile(rf" *(?:- )?\{{[^#]*\}},? +{FOUND_MARK} *")
PlayKeys = Mapping[str, Any]


def written_promises(level: Level) -> tuple[str, ...]:
    score = read_level_tree(level.source.encode(), level.path).get("score", ())
    return tuple(name for name in PROMISE_NAMES if name in score or (name == "correctness" and "truth" in score))


def own_play_names(level: Level) -> list[str]:
    found = _found_lines(level)
    return [play.name for play in level.plays if play.name not in found]


def with_proposal(level: Level, targets: Targets, plays: Sequence[PlayKeys]) -> str:
    """Return the level's text with the targets, and these plays in place of those found earlier. Raises BadInput."""
    own = own_play_names(level)
    scripts = _scripts(level, own)
    best_names = [best_play_name(offer.name) for offer in level.offers if level.lesson.choice]
    missing = {REFERENCE_PLAY, *best_names}.difference(own)  # the lint looks for these names
    new = [play for play in plays if play["name"] in missing or _script(play) not in scripts]
    current = Promises.of_level(level).texts
    values: dict[str, str | list[str]] = {
        name: text for name, text in targets.promises.texts.items() if text != current[name]
    }
    return _edited(level, values | {"stars": [*map(str, targets.stars)]}, new, own)


def with_play(level: Level, play: PlayKeys) -> str:
    """Return the level's text with one more play, unless it has that one. Raises BadInput."""
    names = [other.name for other in level.plays]
    return _edited(level, {}, [] if _script(play) in _scripts(level, names) else [play], names)


def require_editable(level: Level) -> None:
    """Raise BadInput now if the result of a search could not be written."""
    if level.products:
        raise BadInput(Problem("--write", "", tr("search.write-products"), missing=True))
    play = {"name": "trial", "strategy": level.offers[0].name}
    _edited(level, {"stars": [*map(str, level.score.stars)]}, [play], own_play_names(level))


def _edited(
    level: Level, score: Mapping[str, str | list[str]], plays: Sequence[PlayKeys], kept: Collection[str]
) -> str:
    replaced = {index for name, index in _found_lines(level).items() if name not in kept}
    text = "\n".join(line for index, line in enumerate(_lines(level)) if index not in replaced)
    taken = [*kept, *(play["name"] for play in plays)]
    named = [{**play, "name": _unused_name(play["name"], taken)} if play["name"] in kept else play for play in plays]
    try:
        for key, value in score.items():
            text = set_value(text, "score", key, value)
        text = append_items(text, "plays", named, FOUND_MARK) if named else text
        load_text(text, level.path)
    except (LookupError, BadInput) as error:
        raise BadInput(Problem("--write", "", tr("search.cannot-edit", why=error), missing=True)) from None
    return text


def _lines(level: Level) -> list[str]:
    return re.split("\r\n?|\n", level.source.removeprefix("\ufeff"))


def _found_lines(level: Level) -> dict[str, int]:
    """Return the index of each marked play's line, by the play's name."""
    lines, plays = _lines(level), read_level_tree(level.source.encode(), level.path).get("plays", ())
    indexes = {str(play["name"]): play.mark.line - 1 for play in plays if isinstance(play, YamlMapping)}
    return {name: index for name, index in indexes.items() if _FOUND_LINE.fullmatch(lines[index])}


def _scripts(level: Level, names: Collection[str]) -> set[tuple[object, ...]]:
    plays = (written_choices(level, play) for play in level.plays if play.name in names and not play.seed)
    return {(play.offer, frozenset(play.knobs), play.moves) for play in plays}


def _script(play: PlayKeys) -> tuple[object, ...]:
    return play["strategy"], frozenset(play.get("knobs", {}).items()), tuple(play.get("moves", ()))


def _unused_name(name: str, taken: Collection[str]) -> str:
    return next(new for new in (f"{name} {number}" for number in count(2)) if new not in taken)
