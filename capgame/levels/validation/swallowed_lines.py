"""Notices keys and list items that are indented so far that YAML reads them as part of the text above."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from functools import cache, lru_cache
from typing import NamedTuple

from capgame.errors import Notice, shorten
from capgame.i18n import ENGLISH, tr, using_language
from capgame.levels.level import PRODUCTS_KEY, Level
from capgame.levels.schema.keys import key_rows
from capgame.levels.schema.vocabulary import DISPLAY_KEYS, FAULT_SYNONYMS, SCORE_SYNONYMS
from capgame.levels.sections.causes import IF_KEY
from capgame.levels.sections.faults import FLAP_KEY
from capgame.levels.yaml.tree import FilePosition, YamlMapping, YamlNode, YamlScalar, YamlSequence, format_position
from capgame.sim.nemesis.kinds import COMMON_KEYS, FAULTS

_STRUCTURE = re.compile(r" *(?P<item>- +\{?)?(?:(?P<key>[a-z][a-z-]*):(?: |$))?")


class _Container(NamedTuple):
    """A mapping or list around a text. A list's path is that of its items."""

    path: str
    node: YamlNode


def find_swallowed_lines(document: YamlMapping, text: str, name: str) -> Iterator[Notice]:
    """Yield a notice for the first such line of each text."""
    lines = re.split(r"\r\n?|\n", text)
    seen: set[FilePosition] = set()  # aliases share their nodes
    for scalar, owner, containers in _scalars(document, "", "", ()):
        if scalar.mark in seen:
            continue
        seen.add(scalar.mark)
        for number, line in enumerate(lines[scalar.mark.line : scalar.last_line], scalar.mark.line + 1):
            if _is_structure(line, containers):
                where = format_position(name, FilePosition(number, len(line) - len(line.lstrip()) + 1))
                complaint = tr("loader.swallowed", line=repr(shorten(line.strip(), 40)))
                yield Notice(owner, "", complaint, where=where, missing=True)
                break


def _scalars(
    node: YamlNode, path: str, owner: str, containers: tuple[_Container, ...]
) -> Iterator[tuple[YamlScalar, str, tuple[_Container, ...]]]:
    """Yield each scalar with its nearest key, and its containers from the outermost."""
    if isinstance(node, YamlScalar):
        yield node, owner, containers
    elif isinstance(node, YamlMapping):
        for key, child in node.items():
            yield from _scalars(child, f"{path}.{key}".lstrip("."), str(key), (*containers, _Container(path, node)))
    else:
        for child in node:
            yield from _scalars(child, f"{path}[]", owner, (*containers, _Container(f"{path}[]", node)))


def _is_structure(line: str, containers: Sequence[_Container]) -> bool:
    """Return whether the line would be a key that a container lacks, or a further item of one, if indented less."""
    match = _STRUCTURE.match(line)
    assert match, "every part of the pattern is optional"
    key = match["key"]
    if match["item"]:
        lists = [path for path, node in containers if isinstance(node, YamlSequence)]
        return isinstance(containers[-1].node, YamlSequence) or any(key in _keys_at(path) for path in lists)
    return any(isinstance(node, YamlMapping) and key in _keys_at(path) and key not in node for path, node in containers)


@lru_cache(maxsize=256)
def _keys_at(path: str) -> frozenset[str]:
    path = re.sub(rf"^{PRODUCTS_KEY}\.[^.]+\.?", "", path)
    return frozenset().union(*(keys for pattern, keys in _keys_by_path() if pattern.fullmatch(path)))


@cache
def _keys_by_path() -> list[tuple[re.Pattern[str], set[str]]]:
    options = (option.name for spec in FAULTS.values() for option in spec.options)
    keys = {
        "faults[]": {*COMMON_KEYS, *DISPLAY_KEYS, IF_KEY, FLAP_KEY, *FAULTS, *FAULT_SYNONYMS, *options},
        "score": {*SCORE_SYNONYMS},
    }
    with using_language(ENGLISH):  # only the paths are used, so no translation needs to be loaded
        for row in key_rows(Level):
            parent, _, key = row.path.rpartition(".")
            keys.setdefault(parent, set()).add(key)
    return [(re.compile(re.escape(path).replace(r"\*", "[^.]+")), names) for path, names in keys.items()]
