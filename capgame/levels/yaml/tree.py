"""A YAML document as a tree of mappings, sequences and strings, each with its position in the file (`mark`).

The nodes subclass `dict`, `list` and `str`, so pydantic can validate the tree directly.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from capgame.errors import Notice


def double_quote(value: str) -> str:
    """Return the value as a double-quoted YAML string."""
    escaped = value.replace("\\", "\\\\").replace('"', '\\"')
    return f'"{escaped}"'


FILE_BYTES_MAX = 1_000_000


@dataclass(frozen=True, slots=True)
class FilePosition:
    """A line and a column, both counted from 1."""

    line: int
    column: int


class YamlScalar(str):
    """A string with its position."""

    mark: FilePosition
    steady: bool  # on one line without escapes, so that offsets in the string map to columns
    last_line = 0  # set only by the reader

    def mark_at(self, offset: int) -> FilePosition:
        """Return the position of the character at `offset`, or of the scalar's start if that cannot be determined."""
        return FilePosition(self.mark.line, self.mark.column + offset) if self.steady else self.mark


class JoinedScalar(YamlScalar):
    """The items of a list, joined into one string. An offset maps to the position of the item that it falls in."""

    parts: tuple[tuple[int, YamlScalar], ...]  # each item, after its offset

    def mark_at(self, offset: int) -> FilePosition:
        start, item = next(part for part in reversed(self.parts) if part[0] <= offset)
        return item.mark_at(min(offset - start, len(item)))


class YamlSequence(list["YamlNode"]):
    """A list with its position."""

    mark: FilePosition


class YamlMapping(dict[str, "YamlNode"]):
    """A dict with its position and those of its keys."""

    mark: FilePosition
    key_marks: dict[str, FilePosition]


class YamlDocument(YamlMapping):
    """A file's top-level mapping, which also records the keys under which anchors are defined."""

    keys_with_anchors: tuple[str, ...]
    node_count: int  # as the reader's limit counts them, with aliases expanded
    notices: tuple[Notice, ...] = ()  # about text that YAML reads otherwise than it was probably meant


type YamlNode = YamlScalar | YamlSequence | YamlMapping


def make_scalar(text: str, mark: FilePosition, steady: bool = False) -> YamlScalar:
    scalar = YamlScalar(text)
    scalar.mark, scalar.steady = mark, steady
    return scalar


def make_sequence(items: Iterable[YamlNode], mark: FilePosition) -> YamlSequence:
    sequence = YamlSequence(items)
    sequence.mark = mark
    return sequence


def make_mapping(values: Mapping[str, YamlNode], like: YamlMapping) -> YamlMapping:
    """Return a mapping with the positions of `like`, which must have all of its keys."""
    mapping = YamlMapping(values)
    mapping.mark, mapping.key_marks = like.mark, {key: like.key_marks[key] for key in values}
    return mapping


def join_scalars(items: Sequence[YamlScalar], separator: str, mark: FilePosition) -> JoinedScalar:
    """Join one or more scalars into one at `mark`."""
    parts, offset = [], 0
    for item in items:
        parts.append((offset, item))
        offset += len(item) + len(separator)
    joined = JoinedScalar(separator.join(items))
    joined.mark, joined.steady, joined.parts = mark, False, tuple(parts)
    return joined


def scalar_items(node: YamlNode) -> list[YamlScalar]:
    """Return the items of a list of scalars, or [] for any other node."""
    if not isinstance(node, YamlSequence):
        return []
    items = [item for item in node if isinstance(item, YamlScalar)]
    return items if len(items) == len(node) else []


def format_position(name: str, mark: FilePosition) -> str:
    """Format a position for messages: `file:line:column`."""
    return f"{name}:{mark.line}:{mark.column}"
