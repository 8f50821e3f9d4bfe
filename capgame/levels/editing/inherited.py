"""Finds what a level still has from the text that `capgame new` gave it: plays, promises and stars.

They are recognised by their content, so a play becomes the author's as soon as it is edited.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from typing import Any

from capgame.errors import BadInput
from capgame.levels.catalogue import find_level
from capgame.levels.editing.found_targets import STARS, TARGET_SPELLINGS, written_target_keys
from capgame.levels.template_files import FAILOVER_TEMPLATE_NAME, TEMPLATE_NAME, load_template
from capgame.levels.yaml.layout import Layout, read_layout

COPY_MARK = "copied from"  # in a comment, before the id of a shipped level

_COPIED_LEVEL = re.compile(rf"^# {COPY_MARK} ([a-z][a-z0-9-]*(?:@\d+)?)\s*$", re.MULTILINE)
_TEMPLATE_HEAD = "`capgame schema "  # in its first comment, in every language
_NAME = re.compile(r"[\w-]+")

_WordPair = tuple[str, str]  # a word of the original, and what stands in its place


def inherited_play_indexes(layout: Layout) -> list[int]:
    """Return the positions of the plays that are as `new` wrote them, apart from renamed nodes and regions."""
    copied = _copied_level(layout)
    origin = copied or _template(TEMPLATE_NAME)
    renamed = _cluster_words(origin) - _cluster_words(layout)
    originals = _plays_with_comments(origin)
    matches = {}
    for index, play in enumerate(_plays_with_comments(layout)):
        for original in originals:
            pairs = list(_word_pairs(original, play))
            if all(old == new or old in renamed for old, new in pairs):
                matches[index] = pairs
    indexes = _consistent_plays(matches)
    if copied or _TEMPLATE_HEAD in layout.text:
        return indexes
    # An author who starts from a blank file may well write one or two of the same plays.
    return indexes if 2 * len(indexes) > len(originals) else []


def inherited_target_names(layout: Layout, found: Collection[str] = ()) -> list[str]:
    """Name the targets that are as `new` wrote them, apart from those that a search has `found` since.

    An author who has edited any target has looked at the promises, so only the stars can then be inherited.
    """
    if copied := _copied_level(layout):
        origins = [copied]
    elif _TEMPLATE_HEAD in layout.text or inherited_play_indexes(layout):
        origins = [_template(TEMPLATE_NAME), _template(FAILOVER_TEMPLATE_NAME)]
    else:  # an author may choose the same figures
        return []
    written = _targets(layout)
    unmarked = [name for name in written if name not in found]
    originals = [_targets(origin) for origin in origins]
    for original in originals:
        if all(written.get(name) == original.get(name) for name in TARGET_SPELLINGS if name not in found):
            return unmarked
    has_same_stars = STARS in unmarked and any(written[STARS] == original.get(STARS) for original in originals)
    return [STARS] if has_same_stars else []


def _template(name: str) -> Layout:
    return read_layout(load_template(name, name))


def _copied_level(layout: Layout) -> Layout | None:
    """Return the layout of the shipped level that this text says it is a copy of, or None."""
    if mark := _COPIED_LEVEL.search(layout.text):
        with suppress(BadInput):
            level = find_level(mark[1])
            return read_layout(level.source) if level.shipped else None
    return None


def _targets(layout: Layout) -> dict[str, object]:
    return {name: layout.root.data["score"][key] for name, key in written_target_keys(layout).items()}


def _cluster_words(layout: Layout) -> set[str]:
    cluster = layout.root.get("cluster")
    words = _NAME.findall(str(cluster.data)) if cluster else []
    return {word for word in words if word[0].isalpha()}


def _plays_with_comments(layout: Layout) -> list[list[Any]]:
    plays = layout.root.get("plays")
    if plays is None:
        return []
    return [[entry.value.data, layout.comments(entry)] for entry in plays.entries]


def _consistent_plays(matches: Mapping[int, list[_WordPair]]) -> list[int]:
    """Return the plays in which each word is the original, or is renamed as it is in all the plays."""
    spellings: dict[str, set[str]] = defaultdict(set)
    for pairs in matches.values():
        for old, new in pairs:
            spellings[old].add(new)
    indexes = []
    for index, pairs in matches.items():
        if all(old == new or spellings[old] == {new} for old, new in pairs):
            indexes.append(index)
    return indexes


def _word_pairs(original: object, value: object) -> Iterator[_WordPair]:
    """Pair the words of two YAML values. Parts of different shapes are paired whole."""
    if isinstance(original, Mapping) and isinstance(value, Mapping) and original.keys() == value.keys():
        for key in original:
            yield from _word_pairs(original[key], value[key])
    elif isinstance(original, list) and isinstance(value, list) and len(original) == len(value):
        for old, new in zip(original, value, strict=True):
            yield from _word_pairs(old, new)
    elif isinstance(original, str) and isinstance(value, str) and len(_words(original)) == len(_words(value)):
        yield from zip(_words(original), _words(value), strict=True)
    else:
        yield repr(original), repr(value)


def _words(text: str) -> list[str]:
    """Split at spaces and colons, so that the region in `west:2` is a word."""
    return text.replace(":", " : ").split()
