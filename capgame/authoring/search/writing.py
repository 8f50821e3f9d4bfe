"""Puts a search's plays and stars into a level's text, around what the author wrote.

A play that an earlier search wrote is replaced where it stands, so that the author's comments stay with it.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from itertools import count
from typing import Any

from capgame.authoring.lint.promises import Promises
from capgame.authoring.search.by_cause import written_choices
from capgame.authoring.search.edits import edit_of_targets
from capgame.authoring.search.ownership import TargetOwners
from capgame.authoring.search.targets import Targets
from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.levels.editing.found_plays import found_play_names, is_authors_comment
from capgame.levels.editing.found_targets import FOUND_MARK, STARS, with_targets_marked
from capgame.levels.editing.rewrite import replace_keys
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.levels.reference_plays import REFERENCE_PLAY, best_play_name
from capgame.levels.yaml.layout import read_layout
from capgame.levels.yaml.reader import MERGE_KEY
from capgame.levels.yaml.writer import CommentedItem

NUMBERED_PLAY = "frontier"
PlayKeys = Mapping[str, Any]


def own_play_names(level: Level) -> list[str]:
    found = found_play_names(level)
    return [play.name for play in level.plays if play.name not in found]


def with_proposal(level: Level, targets: Targets, plays: Sequence[PlayKeys]) -> str:
    """Return the level's text with the targets, and these plays in place of those found earlier. Raises BadInput.

    What it writes is marked as found.
    """
    own = own_play_names(level)
    scripts = _scripts(level, own).values()
    best_names = [best_play_name(offer.name) for offer in level.offers if level.lesson.choice]
    missing = {REFERENCE_PLAY, *best_names}.difference(own)  # the lint looks for these names
    new = [play for play in plays if play["name"] in missing or _script(play) not in scripts]
    owners = TargetOwners.of_level(level)
    values: dict[str, str | list[str]] = {**targets.promises.texts_that_differ(Promises.of_level(level))}
    if STARS not in owners.author or targets.stars != level.score.stars:
        values[STARS] = [*map(str, targets.stars)]
    text = _edited(level, edit_of_targets(level, values).keys, new, own)
    return with_targets_marked(text, [*owners.search, *values])


def with_play(level: Level, play: PlayKeys) -> str:
    """Return the level's text with one more play, unless it has that one. Raises BadInput."""
    names = [other.name for other in level.plays]
    return _edited(level, {}, [] if _script(play) in _scripts(level, names).values() else [play], names)


def require_editable(level: Level) -> None:
    """Raise BadInput now if the result of a search could not be written."""
    if level.products:
        raise BadInput(Problem("--write", "", tr("search.write-products"), missing=True))
    root = read_layout(level.source).root
    for key in ("score", "plays"):
        node = root.get(key) or (root.get(MERGE_KEY) if key in root.data else None)
        if node and node.is_alias:
            raise BadInput(Problem("--write", "", tr("search.alias", key=key, alias=node.anchor), missing=True))


def _edited(
    level: Level, score: Mapping[str, str | list[str]], plays: Sequence[PlayKeys], kept: Collection[str]
) -> str:
    taken = [*kept, *(play["name"] for play in plays)]
    named = [{**play, "name": _unused_name(play["name"], taken)} if play["name"] in kept else play for play in plays]
    successors = _successors(level, named, kept)
    data = read_layout(level.source).root.data
    items = []
    for index, (old, written) in enumerate(zip(level.plays, data.get("plays") or (), strict=True)):
        if old.name in kept:
            items.append(written)
        elif new := successors.get(old.name):
            items.append(CommentedItem({key: new[key] for key in [*written, *new] if key in new}, FOUND_MARK, index))
    items += [CommentedItem(play, FOUND_MARK) for play in named if play not in successors.values()]
    keys: dict[str, Any] = {"plays": items} if items or level.plays else {}
    if score:
        keys["score"] = {**(data.get("score") or {}), **score}
    try:
        text = replace_keys(level.source, keys, keeps_comment=is_authors_comment)
        load_text(text, level.path)
    except BadInput as error:  # its position is in a text that the author has never seen
        why = f"{error.problems[0].thing}: {error.problems[0].complaint}"
        raise BadInput(Problem("--write", "", tr("search.cannot-edit", why=why), missing=True)) from None
    return text


def _successors(level: Level, plays: Sequence[PlayKeys], kept: Collection[str]) -> dict[str, PlayKeys]:
    """Return what replaces each earlier play: the one with its role, such as `reference`, or else with its script."""
    earlier = [play.name for play in level.plays if play.name not in kept]
    roles = [name for name in earlier if not name.startswith(NUMBERED_PLAY)]
    successors = {play["name"]: play for play in plays if play["name"] in roles}
    others = {_script(play): play for play in plays if play["name"] not in roles}
    by_script, commented = {_script(play): play for play in plays}, found_play_names(level, commented=True)
    for name, script in _scripts(level, [name for name in earlier if name not in successors]).items():
        if script in others:
            successors[name] = others.pop(script)
        elif script in by_script and name in commented:  # it has taken a role, but the comment needs its play
            taken = [*kept, *(play["name"] for play in (*plays, *successors.values()))]
            successors[name] = {**by_script[script], "name": _unused_name(NUMBERED_PLAY, taken)}
    return successors


def _scripts(level: Level, names: Collection[str]) -> dict[str, tuple[object, ...]]:
    """A play with a seed of its own is another run than any that the search writes."""
    plays = {play.name: written_choices(level, play) for play in level.plays if play.name in names and not play.seed}
    return {name: (play.offer, frozenset(play.knobs), play.moves) for name, play in plays.items()}


def _script(play: PlayKeys) -> tuple[object, ...]:
    return play["strategy"], frozenset(play.get("knobs", {}).items()), tuple(play.get("moves", ()))


def _unused_name(name: str, taken: Collection[str]) -> str:
    return next(new for new in (f"{name} {number}" for number in count(2)) if new not in taken)
