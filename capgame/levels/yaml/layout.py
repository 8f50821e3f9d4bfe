"""Where each value of a YAML document stands in its text, and which comments belong to it."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from functools import lru_cache
from itertools import takewhile
from typing import Any

from ruamel.yaml.events import AliasEvent, CollectionEndEvent, MappingStartEvent, NodeEvent, ScalarEvent

from capgame.levels.yaml.reader import MERGE_KEY, read_events

_GAP = re.compile(r"(?:[ \n]|#.*)*+")
_COMMENT = re.compile(r"#.*")
_REST_OF_LINE = re.compile(r" *(?:#.*)?$", re.MULTILINE)
_KEEPS_BLANK_LINES = re.compile(r"(?:&\S+\s+)?[|>]\d?\+")


@dataclass(frozen=True, slots=True)
class Node:
    start: int  # of its anchor, if it has one
    end: int
    data: Any  # a string, list or dict, with aliases and merge keys expanded
    style: str = ""  # its opening bracket or quote, `|`, `>`, or `*` for an alias
    anchor: str = ""  # that it defines, or that an alias uses
    entries: tuple[Entry, ...] = ()

    @property
    def is_alias(self) -> bool:
        return self.style == "*"

    def get(self, key: str) -> Node | None:
        """Return the value that is written for a key; None if it is absent, or comes from a merge key."""
        return next((entry.value for entry in self.entries if entry.key == key), None)

    def walk(self) -> Iterator[Node]:
        yield self
        for entry in self.entries:
            yield from entry.value.walk()


@dataclass(frozen=True, slots=True)
class Entry:
    start: int  # of its key, `?` or dash
    key: str | None  # None in a list, and for a key that is an alias
    value: Node


@dataclass(frozen=True, slots=True)
class Layout:
    text: str  # without a byte order mark, and with plain newlines
    root: Node

    def column(self, offset: int) -> int:
        return offset - self.text.rfind("\n", 0, offset) - 1

    def after_comma(self, entry: Entry) -> int:
        """Return the offset after the comma that follows an entry, or the entry's end if none does."""
        return _after(self.text, entry.value.end, ",")

    def line_end(self, offset: int) -> int | None:
        """Return the end of the line, unless more than a comment comes before it."""
        rest = _REST_OF_LINE.match(self.text, offset)
        return rest.end() if rest else None

    def comments(self, entry: Entry) -> list[str]:
        """Return the comments inside an entry and at the end of its last line, without their `#`."""
        last = self.line_end(entry.value.end) or self.line_end(self.after_comma(entry)) or entry.value.end
        return self.comments_between(entry.start, last)

    def comments_between(self, start: int, end: int) -> list[str]:
        if "#" not in self.text[start:end]:
            return []
        scalars = [node for node in self.root.walk() if isinstance(node.data, str) and start <= node.start < end]
        gaps = zip([start, *(node.end for node in scalars)], [*(node.start for node in scalars), end], strict=True)
        return [comment[1:].strip() for gap in gaps for comment in _COMMENT.findall(self.text, *gap)]

    def start_with_comments(self, entry: Entry) -> int:
        """Return the start of the equally indented comments directly above an entry, or else the entry's."""
        *above, indent = self.text[: entry.start].split("\n")
        comments = takewhile(lambda line: not indent.strip() and line.startswith(f"{indent}#"), reversed(above))
        return entry.start - sum(len(line) + 1 for line in comments)

    def has_comment_above(self, entry: Entry) -> bool:
        return self.text[: entry.start].rstrip().rpartition("\n")[2].lstrip().startswith("#")


@lru_cache(maxsize=8)
def read_layout(text: str) -> Layout:
    """Raises BadInput. The result is shared, so don't change its data."""
    text, events = read_events(text)
    builder = _Builder(text, (event for event in events if isinstance(event, NodeEvent | CollectionEndEvent)))
    return Layout(text, builder.node(next(builder.events), 0))


def inherited_keys(merged: Node | None) -> dict[str, Any]:
    """Return what the value of a merge key adds to its mapping."""
    keys: dict[str, Any] = {}
    if merged:
        for source in merged.data if isinstance(merged.data, list) else [merged.data]:
            keys |= {key: source[key] for key in source if key not in keys} if isinstance(source, dict) else {}
    return keys


class _Builder:
    def __init__(self, text: str, events: Iterator[Any]) -> None:
        self._text = text
        self._anchors: dict[str, Any] = {}
        self.events = events

    def node(self, event: Any, offset: int) -> Node:
        """An empty value stands at `offset`; the parser would put it at the next token."""
        start, end = event.start_mark.index, event.end_mark.index
        if isinstance(event, AliasEvent):
            return Node(start, end, self._anchors[event.anchor], "*", event.anchor)
        if not isinstance(event, ScalarEvent):
            node = self._collection(event)
        elif not (event.value or event.style or event.anchor):
            node = Node(offset, offset, "")
        else:  # a block of text ends after its line breaks
            written = self._text[start:end]
            written = written.removesuffix("\n") if _KEEPS_BLANK_LINES.match(written) else written.rstrip("\n")
            node = Node(start, start + len(written), event.value, event.style or "")
        if not event.anchor:
            return node
        self._anchors[event.anchor] = node.data
        return replace(node, anchor=event.anchor)

    def _collection(self, opening: Any) -> Node:
        text, is_mapping = self._text, isinstance(opening, MappingStartEvent)
        start = offset = opening.start_mark.index
        if opening.anchor:
            offset = _skip_gap(text, start + 1 + len(opening.anchor))
        bracket = text[offset] if text[offset] in "[{" else ""
        offset += len(bracket)
        entries = []
        while not isinstance(event := next(self.events), CollectionEndEvent):
            first = _skip_gap(text, _after(text, offset, ","))
            node = self.node(event, first + 1)
            if is_mapping:
                value = self.node(next(self.events), _after(text, node.end, ":"))
                entries.append((node.data, Entry(first, None if node.is_alias else node.data, value)))
            else:
                entries.append(("", Entry(first, None, node)))
            offset = entries[-1][1].value.end
        end = event.end_mark.index if bracket else offset
        written = tuple(entry for _, entry in entries)
        node = Node(start, end, [entry.value.data for entry in written], bracket, entries=written)
        if not is_mapping:
            return node
        own = {key: entry.value.data for key, entry in entries if key != MERGE_KEY}
        return replace(node, data=inherited_keys(node.get(MERGE_KEY)) | own)


def _skip_gap(text: str, offset: int) -> int:
    gap = _GAP.match(text, offset)
    return gap.end() if gap else offset


def _after(text: str, offset: int, sign: str) -> int:
    """Return the offset after `sign` if that is the next token, or else `offset`."""
    token = _skip_gap(text, offset)
    return token + 1 if text.startswith(sign, token) else offset
