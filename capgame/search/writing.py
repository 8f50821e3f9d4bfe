"""Puts a search's plays and stars into a level's text, around what the author wrote.

A play that the search wrote ends with `FOUND_MARK`, and the next search replaces it. Any other play is the author's.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from itertools import count
from typing import Any

from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.levels.editing.in_place import append_items, set_value
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.levels.reference_plays import REFERENCE_PLAY
from capgame.levels.spellings import read_level_tree
from capgame.levels.yaml.writer import format_flow
from capgame.lint.promises import PROMISE_NAMES, Promises
from capgame.search.targets import Targets
from capgame.search.tuning import written_choices

FOUND_MARK = "# found by --search"
PlayKeys = Mapping[str, Any]


def written_promises(level: Level) -> tuple[str, ...]:
    score = read_level_tree(level.source.encode(), level.path).get("score", ())
    return tuple(name for name in PROMISE_NAMES if name in score or (name == "correctness" and "truth" in score))


def own_play_names(level: Level) -> list[str]:
    found = "\n".join(filter(_is_found, level.source.splitlines()))
    return [play.name for play in level.plays if _opening(play.name) not in found]


def with_proposal(level: Level, targets: Targets, plays: Sequence[PlayKeys]) -> str:
    """Return the level's text with the targets, and these plays in place of those found earlier. Raises BadInput."""
    own = own_play_names(level)
    known = [written_choices(level, play) for play in level.plays if play.name in own and not play.seed]
    scripts = {(play.offer, frozenset(play.knobs), play.moves) for play in known}
    new = [
        play
        for play in plays
        if (play["name"] == REFERENCE_PLAY and REFERENCE_PLAY not in own) or _script(play) not in scripts
    ]
    current = Promises.of_level(level).texts
    values: dict[str, str | list[str]] = {
        name: text for name, text in targets.promises.texts.items() if text != current[name]
    }
    return _edited(level, values | {"stars": [*map(str, targets.stars)]}, new, own)


def with_play(level: Level, play: PlayKeys) -> str:
    """Return the level's text with one more play. Raises BadInput."""
    return _edited(level, {}, [play], [other.name for other in level.plays])


def require_editable(level: Level) -> None:
    """Raise BadInput now if the result of a search could not be written."""
    if level.products:
        raise BadInput(Problem("--write", "", tr("search.write-products"), missing=True))
    play = {"name": "trial", "strategy": level.offers[0].name}
    _edited(level, {"stars": [*map(str, level.score.stars)]}, [play], own_play_names(level))


def _edited(
    level: Level, score: Mapping[str, str | list[str]], plays: Sequence[PlayKeys], kept: Collection[str]
) -> str:
    lines = level.source.replace("\r\n", "\n").replace("\r", "\n").removeprefix("\ufeff").split("\n")
    text = "\n".join(line for line in lines if not _is_found(line) or any(_opening(name) in line for name in kept))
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


def _is_found(line: str) -> bool:
    return line.rstrip().endswith(FOUND_MARK) and line.lstrip(" -").startswith("{name: ")


def _opening(name: str) -> str:
    return f"{{name: {format_flow(name)},"


def _script(play: PlayKeys) -> tuple[object, ...]:
    return play["strategy"], frozenset(play.get("knobs", {}).items()), tuple(play.get("moves", ()))


def _unused_name(name: str, taken: Collection[str]) -> str:
    return next(new for new in (f"{name} {number}" for number in count(2)) if new not in taken)
