"""Finds what a level still has from the text that `capgame new` gave it: plays, promises and stars.

They are recognised by their content, so a play becomes the author's as soon as it is edited.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from contextlib import suppress
from typing import Any

from capgame.errors import BadInput
from capgame.levels.catalogue import find_level
from capgame.levels.template_files import FAILOVER_TEMPLATE_NAME, TEMPLATE_NAME, load_template
from capgame.levels.yaml.layout import Layout, read_layout

COPY_MARK = "copied from"  # in a comment, before the id of a shipped level
TARGET_KEYS = ("uptime", "availability", "correctness", "truth", "stars")  # in either spelling

_COPIED_LEVEL = re.compile(rf"^# {COPY_MARK} ([a-z][a-z0-9-]*(?:@\d+)?)\s*$", re.MULTILINE)
_TEMPLATE_HEAD = "`capgame schema "  # in its first comment, in every language
_NAME = re.compile(r"[\w-]+")


def inherited_play_indexes(layout: Layout) -> list[int]:
    """Return the positions of the plays that are as `new` wrote them, apart from renamed nodes and regions."""
    copied = _copied_level(layout)
    origin = copied or _template(TEMPLATE_NAME)
    renamed = _cluster_words(origin) - _cluster_words(layout)
    originals = _plays_with_comments(origin)
    indexes = []
    for index, play in enumerate(_plays_with_comments(layout)):
        if any(_is_same(play, original, renamed) for original in originals):
            indexes.append(index)
    if copied or _TEMPLATE_HEAD in layout.text:
        return indexes
    # An author who starts from a blank file may well write one or two of the same plays.
    return indexes if 2 * len(indexes) > len(originals) else []


def has_inherited_targets(layout: Layout) -> bool:
    """Return whether both promises and the stars are as `new` wrote them."""
    if copied := _copied_level(layout):
        return _targets(copied) == _targets(layout)
    if _TEMPLATE_HEAD not in layout.text and not inherited_play_indexes(layout):
        return False  # an author may choose the same figures
    return any(_targets(_template(name)) == _targets(layout) for name in (TEMPLATE_NAME, FAILOVER_TEMPLATE_NAME))


def _template(name: str) -> Layout:
    return read_layout(load_template(name, name))


def _copied_level(layout: Layout) -> Layout | None:
    if mark := _COPIED_LEVEL.search(layout.text):
        with suppress(BadInput):
            level = find_level(mark[1])
            return read_layout(level.source) if level.shipped else None
    return None


def _targets(layout: Layout) -> list[object]:
    score = layout.root.data.get("score") or {}
    return [score.get(key) for key in TARGET_KEYS]


def _cluster_words(layout: Layout) -> set[str]:
    cluster = layout.root.get("cluster")
    words = _NAME.findall(str(cluster.data)) if cluster else []
    return {word for word in words if word[0].isalpha()}


def _plays_with_comments(layout: Layout) -> list[list[Any]]:
    plays = layout.root.get("plays")
    if plays is None:
        return []
    return [[entry.value.data, layout.comments(entry)] for entry in plays.entries]


def _is_same(value: object, original: object, renamed: Collection[str]) -> bool:
    """Compare two YAML values. Any word may stand where the original has one of `renamed`."""
    if isinstance(value, Mapping) and isinstance(original, Mapping):
        return value.keys() == original.keys() and all(_is_same(value[key], original[key], renamed) for key in value)
    if isinstance(value, list) and isinstance(original, list):
        pairs = zip(value, original, strict=False)
        return len(value) == len(original) and all(_is_same(new, old, renamed) for new, old in pairs)
    if isinstance(value, str) and isinstance(original, str):
        words = [r"\S+" if word in renamed else re.escape(word) for word in original.split()]
        return re.fullmatch(r"\s+".join(words), value) is not None
    return value == original
