"""Changes a YAML text so that it holds other data, and touches only what differs.

Entries of a mapping are matched by key. Items of a list are matched by position if their number stays, and otherwise by
a diff. A removed entry takes the comments on its own lines with it. An alias or a merge key stays while it still gives
the wanted value, and is written out when it doesn't.

ruamel's round-trip mode is no substitute: it indents and wraps the whole file again.
"""

from __future__ import annotations

import json
import re
from collections.abc import Mapping, Sequence
from difflib import SequenceMatcher
from typing import Any, NamedTuple

from capgame.levels.yaml.layout import Entry, Layout, Node, inherited_keys, read_layout
from capgame.levels.yaml.reader import MERGE_KEY
from capgame.levels.yaml.writer import CommentedItem, InlineMapping, format_block, format_flow, format_key

_STAYS_PLAIN = re.compile(r"\w(?:[^#:,?\[\]{}]|:\w)*(?<! )")


class _Item(NamedTuple):
    """An entry that a collection should have."""

    key: str | None
    value: Any


def edit_yaml(text: str, data: Mapping[str, Any]) -> str:
    """Return the text with `data` as its content, and plain newlines. Raises BadInput if it is not a YAML mapping."""
    editor = _Editor(read_layout(text))
    if not editor.update_entries(editor.layout.root, data, in_flow=False):
        return "\n".join([*format_block(data), ""])
    return editor.finish()


class _Editor:
    """Copies the text from its start to its end, so the changes must come in that order."""

    def __init__(self, layout: Layout) -> None:
        self.layout = layout
        self._text = layout.text
        self._output: list[str] = []
        self._copied = 0
        self._anchors: dict[str, str] = {}  # those in the output so far, with their values in flow style

    def finish(self) -> str:
        return "".join(self._output) + self._text[self._copied :]

    def update_entries(self, node: Node, value: Any, *, in_flow: bool) -> bool:
        """Return False, and change nothing, if the collection has to be written anew."""
        items = self._items(node, value)
        matches = _match(node.entries, items)
        is_bare_pair = in_flow and not node.style  # as in `[key: value]`
        if not matches or (is_bare_pair and len(items) > 1):
            return False
        in_flow = in_flow or bool(node.style)
        needs_lines = any(item.key is None and not isinstance(item.value, str) for item in items[len(matches) :])
        if not in_flow:
            exchange = self._exchange_in_block
        elif needs_lines or "\n" in self._text[node.start : node.end]:
            exchange = self._exchange_in_wrapped_flow
        else:
            exchange = self._exchange_in_line
        previous, old_start, new_start = None, 0, 0
        for old, new in [*matches, (len(node.entries), len(items))]:
            removed, added = node.entries[old_start:old], items[new_start:new]
            if previous is None:
                self._exchange_first(removed, added, node.entries[old], in_flow=in_flow)
            elif removed or added:
                exchange(previous, removed, added)
            if new < len(items):
                previous, old_start, new_start = node.entries[old], old + 1, new + 1
                self._update(previous, items[new], in_flow=in_flow)
        return True

    def _items(self, node: Node, value: Any) -> list[_Item]:
        if isinstance(value, list) and isinstance(node.data, list):
            return [_Item(None, item) for item in value]
        if not (isinstance(value, Mapping) and isinstance(node.data, dict)):
            return []
        if merged := node.get(MERGE_KEY):
            inherited = inherited_keys(merged)
            own = {entry.key: value.get(entry.key, merged.data) for entry in node.entries}
            own = {key: item for key, item in own.items() if key in value or key == MERGE_KEY}
            own |= {key: item for key, item in value.items() if not _is_same(item, inherited.get(key))}
            if [key for key in inherited | own if key != MERGE_KEY] == list(value):
                value = own
        return [_Item(*pair) for pair in value.items()]

    def _update(self, entry: Entry, item: _Item, *, in_flow: bool) -> None:
        node, value = entry.value, _unwrap(item.value)
        if node.is_alias:
            is_kept = self._anchors.get(node.anchor) == format_flow(value)
        elif node.entries:
            is_kept = self.update_entries(node, value, in_flow=in_flow)
        else:
            is_kept = node.data == value
        if not is_kept:
            self._rewrite(entry, item if item.key else _Item(item.key, value), in_flow=in_flow)
        elif node.anchor:
            self._anchors[node.anchor] = format_flow(value)
        if isinstance(item.value, CommentedItem) and item.value.comment not in self.layout.comments(entry):
            self._end_line(entry, self.layout.after_comma(entry), f"  # {item.value.comment}")

    def _rewrite(self, entry: Entry, item: _Item, *, in_flow: bool) -> None:
        node = entry.value
        if isinstance(item.value, str) and isinstance(node.data, str) and node.data:
            self._put(node.start, node.end, _format_like(node, item.value))
        elif in_flow:
            self._put(entry.start, node.end, _flow_text(item).replace("\n", self._newline(entry)))
        else:  # a comment at the end of the old value stays beside the key
            first, *others = _block_lines([item])
            self._put(entry.start, node.end, first)
            self._insert(self._block_end(entry), "".join(self._newline(entry) + line for line in others))

    def _exchange_first(self, removed: Sequence[Entry], added: Sequence[_Item], kept: Entry, *, in_flow: bool) -> None:
        """The first entry may share its line with a dash or a bracket, so what follows it moves up."""
        for entry in removed:
            end = self._flow_end(entry) if in_flow else self._block_end(entry)
            self._put(entry.start, len(self._text) - len(self._text[end:].lstrip(" \n")), "")
        newline = self._newline(kept)
        if in_flow:
            texts = (_flow_line(item) + ("\n" if isinstance(item.value, CommentedItem) else " ") for item in added)
        else:
            texts = (f"{line}\n" for line in _block_lines(added))
        self._insert(kept.start, "".join(texts).replace("\n", newline))

    def _exchange_in_block(self, previous: Entry, removed: Sequence[Entry], added: Sequence[_Item]) -> None:
        self._insert(self._block_end(previous), "".join(self._newline(previous) + line for line in _block_lines(added)))
        for entry in removed:
            self._put(self._text.rindex("\n", 0, entry.start), self._block_end(entry), "")

    def _exchange_in_line(self, previous: Entry, removed: Sequence[Entry], added: Sequence[_Item]) -> None:
        last = removed[-1] if removed else previous
        text = "".join(f", {_flow_text(item)}" for item in added)
        self._put(previous.value.end, last.value.end, _space_before_comma(previous) + text)

    def _exchange_in_wrapped_flow(self, previous: Entry, removed: Sequence[Entry], added: Sequence[_Item]) -> None:
        if added:
            if self.layout.after_comma(previous) == previous.value.end:
                self._insert(previous.value.end, _space_before_comma(previous) + ",")
            lines = "".join(f"\n{_flow_line(item)}" for item in added)
            self._end_line(previous, self._flow_end(previous), lines.replace("\n", self._newline(previous)))
        for entry in removed:
            end = self._flow_end(entry)
            ends_line = self.layout.line_end(end) == end
            self._put(len(self._text[: entry.start].rstrip(" \n")) if ends_line else entry.start, end, "")

    def _block_end(self, entry: Entry) -> int:
        """Return the end of the entry's last line, or of the further indented comments below it."""
        lines = re.compile(rf".*(?:\n\s*^ {{{self.layout.column(entry.start) + 1},}}#.*)*", re.MULTILINE)
        return next(lines.finditer(self._text, entry.value.end)).end()

    def _flow_end(self, entry: Entry) -> int:
        """Return the offset after the entry's comma and comment."""
        end = self.layout.after_comma(entry)
        return self.layout.line_end(end) or end

    def _newline(self, entry: Entry) -> str:
        return "\n" + " " * self.layout.column(entry.start)

    def _end_line(self, entry: Entry, offset: int, text: str) -> None:
        """Insert text that may end in a comment, and move the rest of the line down."""
        self._insert(offset, text if self.layout.line_end(offset) == offset else text + self._newline(entry))

    def _insert(self, offset: int, text: str) -> None:
        if text:
            self._put(offset, offset, text)

    def _put(self, start: int, end: int, text: str) -> None:
        self._output += [self._text[self._copied : start], text]
        self._copied = max(self._copied, end)


def _match(entries: Sequence[Entry], items: Sequence[_Item]) -> list[tuple[int, int]]:
    """Return the index of each entry that stays, with that of the item that it becomes."""
    is_list = all(item.key is None for item in items)
    if is_list and len(entries) == len(items):
        return [(index, index) for index in range(len(items))]
    old = [format_flow(entry.value.data) if is_list else entry.key for entry in entries]
    new = [format_flow(_unwrap(item.value)) if is_list else item.key for item in items]
    return [
        pair
        for tag, *spans in SequenceMatcher(None, old, new, autojunk=False).get_opcodes()
        if tag == "equal" or is_list
        for pair in zip(range(*spans[:2]), range(*spans[2:]), strict=False)
    ]


def _unwrap(value: Any) -> Any:
    value = value.value if isinstance(value, CommentedItem) else value
    return value.keys if isinstance(value, InlineMapping) else value


def _is_same(value: Any, other: Any) -> bool:
    """Unlike `==`, this heeds the order of keys: a level's first offer is its default."""
    return other is not None and format_flow(value) == format_flow(other)


def _format_like(old: Node, text: str) -> str:
    if old.style == '"':
        return json.dumps(text, ensure_ascii=False)
    if old.style == "'" and text.isprintable():
        return "'" + text.replace("'", "''") + "'"
    return text if _STAYS_PLAIN.fullmatch(text) and text.isprintable() else format_flow(text)


def _space_before_comma(entry: Entry) -> str:
    """In `{key:, other: 1}` the colon would be part of the key."""
    return " " if entry.value.start == entry.value.end else ""


def _flow_text(item: _Item) -> str:
    text = format_flow(_unwrap(item.value))
    return text if item.key is None else f"{format_key(item.key)}: {text}"


def _flow_line(item: _Item) -> str:
    return _flow_text(item) + (f",  # {item.value.comment}" if isinstance(item.value, CommentedItem) else ",")


def _block_lines(items: Sequence[_Item]) -> list[str]:
    groups = ([f"- {format_flow(value)}"] if key is None else format_block({key: value}) for key, value in items)
    return [line for group in groups for line in group]
