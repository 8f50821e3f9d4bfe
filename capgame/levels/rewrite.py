"""Another value for a key of a level's file: the author's other lines, and what they remark, stay as they are."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any, NamedTuple

from capgame.files import encoding_of, replace
from capgame.levels.key import keys_of
from capgame.levels.level import Level
from capgame.levels.names import Mapping as NamesMapping
from capgame.levels.names import Mapping as Tree
from capgame.levels.names import Scalar, Sequence, place
from capgame.levels.yaml_reader import read_yaml
from capgame.words import say


def rewritten(text: str, keys: Mapping[str, Any]) -> str:
    """A level's text with these values, as `block` takes them, for keys at its top; None takes a key out."""
    for key, value in keys.items():
        text = _with(text, key, value)
    return text


def _with(text: str, key: str, value: Any) -> str:
    tree = read_yaml(text.encode(), "level")
    if not _has_lines(tree):
        whole = {**tree, key: value}
        return "\n".join([*block({name: each for name, each in whole.items() if each is not None}), ""])
    lines = text.replace("\r\n", "\n").replace("\r", "\n").split("\n")
    first, after = _span(tree, key, lines)
    return "\n".join([*lines[:first], *(block({key: value}) if value is not None else ()), *lines[after:]])


def _has_lines(tree: Tree) -> bool:
    """Whether each key begins a line of its own, at its very left."""
    marks = list(tree.key_marks.values())
    return all(mark.column == 1 for mark in marks) and len({mark.line for mark in marks}) == len(marks)


def _span(tree: Tree, key: str, lines: list[str]) -> tuple[int, int]:
    """The lines of a key, from the first to the one behind; of one that is not there, its place among the others."""
    begins = {name: mark.line - 1 for name, mark in tree.key_marks.items()}
    if key not in begins:
        order = [row.key.name for row in keys_of(Level).values()]
        before = [name for name in begins if name in order and order.index(name) < order.index(key)]
        if not before:
            return min(begins.values()), min(begins.values())
        _, after = _span(tree, max(before, key=begins.__getitem__), lines)
        return after, after
    first = begins[key]
    after = min((line for line in begins.values() if line > first), default=len(lines))
    while after > first + 1 and (not lines[after - 1].strip() or lines[after - 1].startswith("#")):
        after -= 1  # remarks and blank lines belong to what follows
    return first, after


# ── Writes figures into the claims of plays, where they stand: the rest of the file stays as it is, to the last blank.

_LINES = re.compile(r"(\r\n|\r|\n)")
_FIGURE = re.compile(r"[^\s<>=]+(?=\s*$)")


class Figure(NamedTuple):
    """What would make a claim of a play true."""

    play: str
    claim: str
    figure: str


def write_figures(path: Path, figures: Iterable[Figure]) -> list[str]:
    """Put each in the place of the one that its claim has, and say so. One that is written in an odd way (over several
    lines, or with escapes) is named, and left to its author."""
    data = path.read_bytes()
    parts = _LINES.split(data.decode(encoding_of(data)))  # lines, and between them their ends
    claims = list(_claims(read_yaml(data, str(path))))
    said, changes = [], []
    for figure in figures:
        for claim in (text for play, text in claims if play == figure.play and text == figure.claim):
            where = place(str(path), claim.mark)
            if claim.steady:
                changes.append((claim.mark.line, claim.mark.column, claim, figure.figure))
            says = (
                say("loader.figure-now", figure=figure.figure)
                if claim.steady
                else say("loader.figure-by-hand", figure=figure.figure)
            )
            said.append(f"{where}: {figure.play}: {claim.strip()}: {says}")
    for line, column, claim, text in sorted(changes, reverse=True):  # from the right, so that no column moves
        row = 2 * (line - 1)
        begin = column - 1 + (row == 0 and parts[0].startswith("\ufeff"))
        new = _FIGURE.sub(lambda _, text=text: text, claim)  # type: ignore[misc]  # bound now, not when it is called
        parts[row] = parts[row][:begin] + new + parts[row][begin + len(claim) :]
    if changes:
        replace(path, parts)
    return said


def _claims(tree: NamesMapping) -> Iterator[tuple[str, Scalar]]:
    """Every claim of a file, with the name of its play."""
    plays = tree.get("plays")
    for play in plays if isinstance(plays, Sequence) else ():
        expect = play.get("expect") if isinstance(play, NamesMapping) else None
        for claim in expect if isinstance(expect, Sequence) else ():
            if isinstance(play, NamesMapping) and isinstance(claim, Scalar):
                yield str(play["name"]), claim


# ── YAML as levels are written in, from texts, lists and mappings: as little of it as they need.

# What YAML takes for nothing but text, also inside of brackets.
PLAIN = re.compile(r"[A-Za-z0-9][A-Za-z0-9 ./%|*~<>-]*(?<! )")


@dataclass(frozen=True, slots=True)
class Line:
    """A mapping that is written on one line."""

    keys: Mapping[str, Any]


def block(keys: Mapping[str, Any], indent: int = 0) -> Iterator[str]:
    """The lines of a mapping, one key after the other; a list of mappings has one a line."""
    pad = "  " * indent
    for key, value in keys.items():
        if isinstance(value, Mapping):
            yield f"{pad}{key}:"
            yield from block(value, indent + 1)
        elif isinstance(value, list) and value and not isinstance(value[0], str):
            yield f"{pad}{key}:"
            for item in value:
                yield f"{pad}  - {flow(item)}"
        else:
            yield f"{pad}{key}: {flow(value)}"


def flow(value: Any) -> str:
    """The same on one line."""
    match value:
        case Line(keys):
            return flow(keys)
        case list():
            return f"[{', '.join(flow(item) for item in value)}]"
        case Mapping():
            return "{" + ", ".join(f"{key}: {flow(each)}" for key, each in value.items()) + "}"
        case _:
            return value if PLAIN.fullmatch(value) else json.dumps(value, ensure_ascii=False)
