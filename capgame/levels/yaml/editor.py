"""Changes a YAML text so that it holds other data, and touches only what differs.

Entries of a mapping are matched by key, and items of a list by their `name` or else by their content. A removed entry
takes the comments on its lines with it, and a removed item also those above it. An alias or a merge key stays while it
still gives the wanted value, and is written out when it doesn't.

ruamel's round-trip mode is no substitute: it indents and wraps the whole file again.
"""

from __future__ import annotations

import json
import operator
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from difflib import SequenceMatcher
from typing import Any, NamedTuple

from capgame.levels.yaml.layout import Entry, Layout, Node, inherited_keys, read_layout
from capgame.levels.yaml.reader import LINE_MAX, MERGE_KEY
from capgame.levels.yaml.writer import CommentedItem, InlineMapping, format_block, format_flow, format_key

CommentFilter = Callable[[str], bool]
SIMILARITY_MIN = 0.8  # of an item and its changed form, as `SequenceMatcher.ratio` measures it
_STAYS_PLAIN = re.compile(r"\w(?:[^#:,?\[\]{}]|:\w)*(?<! )")


class _Item(NamedTuple):
    """An entry that a collection should have."""

    key: str | None
    value: Any


class _Identity(NamedTuple):
    """An entry with a key or a name matches no other, whereas content may have been changed."""

    name: str | None = None
    content: str = ""


def edit_yaml(text: str, data: Mapping[str, Any], keeps_comment: CommentFilter | None = None) -> str:
    """Return the text with `data` as its content, and plain newlines. Raises BadInput if it is not a YAML mapping.

    A comment that `keeps_comment` accepts is never deleted. It moves above its `CommentedItem`, or its top-level key.
    """
    layout = read_layout(text)
    editor = _Editor(layout, keeps_comment)
    if editor.update_entries(layout.root, data, in_flow=False):
        text = editor.finish()
        if not layout.root.style or max(map(len, text.split("\n"))) <= LINE_MAX:  # JSON may be all on one line
            return text
    return "\n".join([*format_block(data), ""])


class _Editor:
    """Copies the text from its start to its end, so the changes must come in that order."""

    def __init__(self, layout: Layout, keeps_comment: CommentFilter | None) -> None:
        self.layout = layout
        self._text = layout.text
        self._output: list[str] = []
        self._copied = 0
        self._keeps_comment = keeps_comment
        self._displaced: list[str] = []  # comments that wait for a new place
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
                self._put(previous.start, previous.start, "")
                place, waiting = len(self._output) - 1, len(self._displaced)
                self._update(previous, items[new], in_flow=in_flow)
                if node is self.layout.root or isinstance(items[new].value, CommentedItem):
                    self._output[place] = self._take_displaced(previous, waiting)
        return True

    def _take_displaced(self, entry: Entry, first: int) -> str:
        """Return the waiting comments from index `first` on, as lines to put before an entry."""
        comments = [*filter(self._keeps_comment, self._displaced[first:])] if self._keeps_comment else []
        del self._displaced[first:]
        space = " " if comments and self._text[: entry.start].endswith(("[", "{", ",")) else ""
        return space + "".join(f"# {comment}{self._newline(entry)}" for comment in comments)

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
        node, value, waiting = entry.value, _unwrap(item.value), len(self._displaced)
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
        if isinstance(item.value, CommentedItem):
            comment = item.value.comment
            if comment not in self.layout.comments(entry) or comment in self._displaced[waiting:]:
                self._end_line(entry, max(self._copied, self.layout.after_comma(entry)), f"  # {comment}")

    def _rewrite(self, entry: Entry, item: _Item, *, in_flow: bool) -> None:
        node = entry.value
        if isinstance(item.value, str) and isinstance(node.data, str) and node.data:
            self._put(node.start, node.end, _format_like(node, item.value))
        elif in_flow:
            self._put(entry.start, node.end, _flow_text(item).replace("\n", self._newline(entry)))
        else:  # a comment after the old value stays beside the key, unless it is that of a block's last entry
            first, *others = _block_lines([item])
            self._put(entry.start, self._block_end(entry) if node.entries and not node.style else node.end, first)
            self._insert(self._block_end(entry), "".join(self._newline(entry) + line for line in others))

    def _exchange_first(self, removed: Sequence[Entry], added: Sequence[_Item], kept: Entry, *, in_flow: bool) -> None:
        """The first entry may share its line with a dash or a bracket, so what follows it moves up."""
        for entry in removed:
            end = self._flow_end(entry) if in_flow else self._block_end(entry)
            self._put(self._start(entry), len(self._text) - len(self._text[end:].lstrip(" \n")), "")
        newline = self._newline(kept)
        if in_flow:
            texts = (_flow_line(item) + ("\n" if isinstance(item.value, CommentedItem) else " ") for item in added)
        else:
            texts = (f"{line}\n" for line in _block_lines(added))
        self._insert(self._start(kept), "".join(texts).replace("\n", newline))

    def _exchange_in_block(self, previous: Entry, removed: Sequence[Entry], added: Sequence[_Item]) -> None:
        self._insert(self._block_end(previous), "".join(self._newline(previous) + line for line in _block_lines(added)))
        for entry in removed:
            self._put(self._text.rindex("\n", 0, self._start(entry)), self._block_end(entry), "")

    def _exchange_in_line(self, previous: Entry, removed: Sequence[Entry], added: Sequence[_Item]) -> None:
        last = removed[-1] if removed else previous
        text = "".join(f", {_flow_text(item)}" for item in added).replace("\n", self._newline(previous))
        self._put(previous.value.end, last.value.end, _space_before_comma(previous) + text)

    def _exchange_in_wrapped_flow(self, previous: Entry, removed: Sequence[Entry], added: Sequence[_Item]) -> None:
        if added:
            if self.layout.after_comma(previous) == previous.value.end:
                self._insert(previous.value.end, _space_before_comma(previous) + ",")
            lines = "".join(f"\n{_flow_line(item)}" for item in added)
            self._end_line(previous, self._flow_end(previous), lines.replace("\n", self._newline(previous)))
        for entry in removed:
            start, end = self._start(entry), self._flow_end(entry)
            ends_line = self.layout.line_end(end) == end
            self._put(len(self._text[:start].rstrip(" \n")) if ends_line else start, end, "")

    def _start(self, entry: Entry) -> int:
        return self.layout.start_with_comments(entry) if entry.key is None else entry.start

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
        self._displaced += self.layout.comments_between(start, end)
        self._output += [self._text[self._copied : start], text]
        self._copied = max(self._copied, end)


def _match(entries: Sequence[Entry], items: Sequence[_Item]) -> list[tuple[int, int]]:
    """Return the index of each entry that stays, with that of the item that it becomes."""
    old = [_identity(entry.key, entry.value.data) for entry in entries]
    new = [_identity(key, _unwrap(value)) for key, value in items]
    for index, (_, value) in enumerate(items):
        if isinstance(value, CommentedItem):
            new[index] = _Identity() if value.replaces is None else old[value.replaces]
    is_comparable = len(old) == len(new) and all(identity.content for identity in old + new)
    if is_comparable and sum(map(operator.ne, old, new, strict=True)) <= 1:
        return [(index, index) for index in range(len(old))]  # among equal items, a diff might see a shift
    matches: list[tuple[int, int]] = []
    for tag, *ends in SequenceMatcher(None, old, new, autojunk=False).get_opcodes():
        olds = {index: old[index].content for index in range(*ends[:2]) if tag == "equal" or old[index].content}
        news = {index: new[index].content for index in range(*ends[2:]) if tag == "equal" or new[index].content}
        matches += zip(olds, news, strict=True) if len(olds) == len(news) else _similar_pairs(olds, news)
    return matches


def _identity(key: str | None, value: Any) -> _Identity:
    if key is None and isinstance(value, Mapping) and isinstance(value.get("name"), str):
        key = value["name"]
    return _Identity(content=format_flow(value)) if key is None else _Identity(name=key)


def _similar_pairs(old: Mapping[int, str], new: Mapping[int, str]) -> Iterator[tuple[int, int]]:
    """Pair each old item with the most similar of the next few new ones."""
    waiting = list(new)
    for index, text in old.items():
        ratios = [SequenceMatcher(None, text, new[other]).ratio() for other in waiting[:4]]
        if max(ratios, default=0) >= SIMILARITY_MIN:
            partner, *waiting = waiting[ratios.index(max(ratios)) :]
            yield index, partner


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
    """As in block style, a list of collections gets a line for each."""
    value = _unwrap(item.value)
    if isinstance(value, list) and not all(isinstance(each, str) for each in value):
        text = "[" + "".join(f"\n  {_flow_line(_Item(None, each))}" for each in value) + "\n  ]"
    else:
        text = format_flow(value)
    return text if item.key is None else f"{format_key(item.key)}: {text}"


def _flow_line(item: _Item) -> str:
    return _flow_text(item) + (f",  # {item.value.comment}" if isinstance(item.value, CommentedItem) else ",")


def _block_lines(items: Sequence[_Item]) -> list[str]:
    groups = ([f"- {format_flow(value)}"] if key is None else format_block({key: value}) for key, value in items)
    return [line for group in groups for line in group]
