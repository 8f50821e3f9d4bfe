"""Changes single values of a level's text, and adds items to its lists. Every other character stays."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from ruamel.yaml import YAML
from ruamel.yaml.events import CollectionEndEvent, CollectionStartEvent, NodeEvent

from capgame.levels.yaml.writer import format_flow


class _Node(NamedTuple):
    start: int
    end: int  # of its last value or closing bracket
    column: int
    value: str = ""
    is_flow: bool = False
    children: tuple[_Node, ...] = ()  # in a mapping, keys and values in turn

    def get(self, key: str) -> _Node | None:
        pairs = zip(self.children[::2], self.children[1::2], strict=False)
        return next((value for name, value in pairs if name.value == key), None)


def set_value(text: str, section: str, key: str, value: str | list[str]) -> str:
    """Set a key of a top-level mapping. Raises LookupError if that mapping is not written out, as with an alias."""
    parent = _parse(text).get(section)
    if parent is None or not parent.children:
        raise LookupError(section)
    if (old := parent.get(key)) is None:
        return _add_entry(text, parent, f"{key}: {format_flow(value)}")
    is_itemwise = isinstance(value, list) and len(value) == len(old.children)  # comments may stand between the items
    changes: list[tuple[_Node, object]] = [*zip(old.children, value, strict=True)] if is_itemwise else [(old, value)]
    for node, new in reversed(changes):
        text = text[: node.start] + format_flow(new) + text[node.end :]
    return text


def append_items(text: str, key: str, items: Sequence[Any], comment: str) -> str:
    """Add items to a top-level list. Each gets a line that ends with `comment`, and that can be deleted again."""
    root = _parse(text)
    if (target := root.get(key)) is None:
        return append_items(_add_entry(text, root, f"{key}: []" if root.is_flow else f"{key}:"), key, items, comment)
    name = root.children[root.children.index(target) - 1]
    indent = " " * (name.column + 2)
    if target.is_flow:
        last = target.children[-1].end if target.children else target.start + 1
        gap = text[last : target.end - 1].rstrip()
        has_comma = any("," in line.partition("#")[0] for line in gap.split("\n"))
        comma = "," if target.children and not has_comma else ""
        lines = "".join(f"\n{indent}{format_flow(item)},  {comment}" for item in items)
        return f"{text[:last]}{comma}{gap}{lines}\n{indent}{text[target.end - 1 :]}"
    if target.children:
        indent = _indent_of_items(text[name.end :])
    lines = "".join(f"\n{indent}- {format_flow(item)}  {comment}" for item in items)
    return _after_line(text, target.end if target.children else name.end, lines)


def _indent_of_items(text: str) -> str:
    return next(line.partition("-")[0] for line in text.split("\n") if line.lstrip().startswith("-"))


def _add_entry(text: str, mapping: _Node, entry: str) -> str:
    end = mapping.children[-1].end
    if mapping.is_flow:
        return f"{text[:end]}, {entry}{text[end:]}"
    return _after_line(text, end, f"\n{' ' * mapping.children[0].column}{entry}")


def _after_line(text: str, offset: int, lines: str) -> str:
    end = f"{text}\n".index("\n", len(text[:offset].rstrip()))  # a block of text ends after its line break
    return text[:end] + lines + text[end:]


def _parse(text: str) -> _Node:
    return next(_read_nodes(iter(YAML(typ="safe", pure=True).parse(text))))


def _read_nodes(events: Iterator[Any]) -> Iterator[_Node]:
    """Yield the nodes of the present collection, and last its end."""
    for event in events:
        node = _Node(event.start_mark.index, event.end_mark.index, event.start_mark.column, getattr(event, "value", ""))
        if isinstance(event, CollectionStartEvent):
            *children, closing = _read_nodes(events)
            last = closing if event.flow_style else children[-1]
            yield node._replace(end=last.end, is_flow=bool(event.flow_style), children=tuple(children))
        elif isinstance(event, NodeEvent | CollectionEndEvent):
            yield node
        if isinstance(event, CollectionEndEvent):
            return
