"""Tells the plays that a search may replace from the author's.

Those that a search wrote have the comment `FOUND_MARK` on one of their lines. The others are still the template's.
"""

from __future__ import annotations

import re
from dataclasses import replace
from difflib import SequenceMatcher

from capgame.errors import BadInput, Problem
from capgame.levels.editing.found_targets import FOUND_MARK
from capgame.levels.editing.inherited import inherited_play_indexes
from capgame.levels.editing.rewrite import replace_keys
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.levels.yaml.layout import read_layout
from capgame.levels.yaml.writer import CommentedItem


def replaceable_play_indexes(text: str) -> list[int]:
    """Return the positions of the plays that are not the author's. Raises BadInput if the text is not YAML."""
    layout = read_layout(text)
    plays = layout.root.get("plays")
    if plays is None or not isinstance(plays.data, list) or plays.is_alias:
        return []
    marked = [index for index, entry in enumerate(plays.entries) if FOUND_MARK in layout.comments(entry)]
    return sorted({*marked, *inherited_play_indexes(layout)})


def found_play_names(level: Level, *, commented: bool = False) -> list[str]:
    """Name the plays that a search may replace. With `commented`, only those that have a comment above or in them."""
    layout = read_layout(level.source)
    plays = layout.root.get("plays")
    if plays is None:
        return []
    replaceable = replaceable_play_indexes(level.source)
    names = []
    for index, (entry, play) in enumerate(zip(plays.entries, level.plays, strict=False)):
        has_comment = any(map(is_authors_comment, layout.comments(entry))) or layout.has_comment_above(entry)
        if index in replaceable and (has_comment or not commented):
            names.append(play.name)
    return names


def load_without_found_scripts(text: str, name: str = "level") -> Level | None:
    """Load a level whose replaceable plays no longer fit it, as after a node was renamed; None if it has none.

    Those plays keep only their names, so that the next search replaces them where they stand. Raises BadInput with the
    level's other errors, which those of the plays may have hidden, at their lines in `text`.
    """
    try:
        stripped = _without_found_scripts(text)
    except BadInput:
        return None
    if stripped is None:
        return None
    try:
        return load_text(stripped, name)
    except BadInput as error:
        raise BadInput(*(_relocated(problem, stripped, text) for problem in error.problems)) from None


def is_authors_comment(comment: str) -> bool:
    return comment != FOUND_MARK


def _without_found_scripts(text: str) -> str | None:
    """Return the level's text with each replaceable play reduced to its name, or None if it has no such play."""
    replaceable = replaceable_play_indexes(text)
    if not replaceable:
        return None
    items = list(read_layout(text).root.data["plays"])
    for index in replaceable:
        if isinstance(items[index], dict) and "name" in items[index]:
            items[index] = CommentedItem({"name": items[index]["name"]}, FOUND_MARK, index)
    return replace_keys(text, {"plays": items}, keeps_comment=is_authors_comment)


def _relocated(problem: Problem, edited: str, original: str) -> Problem:
    """Move a problem from its line in the edited text to the same line in the original."""
    position = re.fullmatch(r"(.*):(\d+):(\d+)", problem.where)
    if position is None:
        return problem
    file, line, column = position.groups()
    matcher = SequenceMatcher(None, edited.splitlines(), original.splitlines(), autojunk=False)
    for edited_start, original_start, size in matcher.get_matching_blocks():
        if edited_start < int(line) <= edited_start + size:
            return replace(problem, where=f"{file}:{int(line) - edited_start + original_start}:{column}")
    return problem
