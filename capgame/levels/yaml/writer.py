"""Write strings, lists and mappings as the subset of YAML that levels use."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from capgame.levels.yaml.reader import FORBIDDEN_CHARACTER

# Strings that need no quotes, even inside brackets.
PLAIN_SCALAR = re.compile(r"[A-Za-z0-9][A-Za-z0-9 ./%|*~<>-]*(?<! )")
_PLAIN_KEY = re.compile(r"[\w<][^\n#:,?\[\]{}]*(?<! )")


@dataclass(frozen=True, slots=True)
class InlineMapping:
    """Marks a mapping to be written on one line, in braces."""

    keys: Mapping[str, Any]


@dataclass(frozen=True, slots=True)
class CommentedItem:
    """An item of a list, to be written with a comment at the end of its line."""

    value: Any
    comment: str  # without the `#`
    replaces: int | None = None  # for the editor: the index of the item whose place it takes


def format_key(key: str) -> str:
    return key if _PLAIN_KEY.fullmatch(str(key)) and not FORBIDDEN_CHARACTER.search(str(key)) else _quote(key)


def format_block(keys: Mapping[str, Any], indent: int = 0) -> Iterator[str]:
    """Yield the lines of a mapping in block style. A list of mappings gets one line per item."""
    pad = "  " * indent
    for name, value in keys.items():
        key = format_key(name)
        if isinstance(value, Mapping) and value:
            yield f"{pad}{key}:"
            yield from format_block(value, indent + 1)
        elif isinstance(value, list) and value and not isinstance(value[0], str):
            yield f"{pad}{key}:"
            for item in value:
                yield f"{pad}  - {format_flow(item)}"
        else:
            yield f"{pad}{key}: {format_flow(value)}"


def format_flow(value: Any) -> str:
    """Format a value on one line, in flow style."""
    match value:
        case InlineMapping(keys):
            return format_flow(keys)
        case CommentedItem(item, comment):
            return f"{format_flow(item)}  # {comment}"
        case list():
            return f"[{', '.join(format_flow(item) for item in value)}]"
        case Mapping():
            return "{" + ", ".join(f"{format_key(key)}: {format_flow(item)}" for key, item in value.items()) + "}"
        case _:
            return value if PLAIN_SCALAR.fullmatch(value) else _quote(value)


def _quote(text: str) -> str:
    """Return a string in double quotes, with an escape for each character that a file may not hold."""
    quoted = json.dumps(text, ensure_ascii=False)
    return FORBIDDEN_CHARACTER.sub(lambda match: f"\\u{ord(match[0]):04x}", quoted)
