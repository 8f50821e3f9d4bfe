"""Tells the plays that a search wrote from the author's: one of their lines has the comment `FOUND_MARK`."""

from __future__ import annotations

from capgame.errors import BadInput
from capgame.levels.editing.rewrite import replace_keys
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.levels.yaml.layout import read_layout
from capgame.levels.yaml.writer import CommentedItem

FOUND_MARK = "found by --search"


def found_play_names(level: Level, *, commented: bool = False) -> list[str]:
    """With `commented`, return only those above or in which the author has written a comment."""
    layout = read_layout(level.source)
    plays = layout.root.get("plays")
    names = []
    for entry, play in zip(plays.entries if plays else (), level.plays, strict=False):
        comments = layout.comments(entry)
        if FOUND_MARK in comments and (not commented or len(comments) > 1 or layout.has_comment_above(entry)):
            names.append(play.name)
    return names


def load_without_found_scripts(text: str, name: str = "level") -> Level | None:
    """Load a level whose found plays no longer fit it, as after a node was renamed; None if it has other errors.

    Those plays keep only their names, so that the next search replaces them where they stand.
    """
    try:
        layout = read_layout(text)
        plays = layout.root.get("plays")
        if plays is None or not isinstance(plays.data, list) or plays.is_alias:
            return None
        items = list(plays.data)
        for index, entry in enumerate(plays.entries):
            if FOUND_MARK in layout.comments(entry) and (play_name := entry.value.get("name")):
                items[index] = CommentedItem({"name": play_name.data}, FOUND_MARK, index)
        return load_text(replace_keys(text, {"plays": items}, keeps_comment=is_authors_comment), name)
    except BadInput:
        return None


def is_authors_comment(comment: str) -> bool:
    return comment != FOUND_MARK
