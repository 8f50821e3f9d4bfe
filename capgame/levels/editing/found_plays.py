"""Tells the plays that a search wrote from the author's: one of their lines has the comment `FOUND_MARK`."""

from __future__ import annotations

from capgame.levels.level import Level
from capgame.levels.yaml.layout import read_layout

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
