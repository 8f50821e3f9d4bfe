"""A regex fast path for large JSON-lines histories, in which nearly every object has the same keys as an earlier one.

The first object of each shape gives a regex that reads later ones in one match. Anything that doesn't match (escaped
strings, nested objects) or looks wrong falls back to the JSON decoder, which is the only place that reports errors.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from typing import Any

from capgame.checkers.history.entry import EVENT_TYPES, MISSING, NS_PER_US, HistoryEntry
from capgame.checkers.history.skipped import SkipLog, SkippedKind, extra_keys, may_affect_verdict

MAX_SHAPES = 12
MAX_CACHED_VALUES = 100_000
MAX_CACHED_LENGTH = 200  # characters; longer values are not cached
MAX_NESTING = 3  # of arrays in arrays: a transaction has steps, and a step may have read a list
INTEGER = r"(-?(?:0|[1-9][0-9]{0,17}))"
STRING = r'"([^"\\\x00-\x1f]*+)"'
ARRAY = r'\[(?:[^"\\\[\]{}]++|"[^"\\]*+")*+\]'  # of atoms
for _ in range(MAX_NESTING - 1):
    ARRAY = rf'\[(?:[^"\\\[\]{{}}]++|"[^"\\]*+"|{ARRAY})*+\]'  # and of arrays
VALUE = rf'(?:{INTEGER}(?=[,}}\s])|([^\s,;"\\\[\]{{}}]++|"[^"\\]*+"|{ARRAY}))'
UNMATCHED_GROUP = r"((?!))?"  # never matches; stands for the fields that a shape lacks
# In the order in which `JsonFastPath.entry` unpacks them. `VALUE` has two groups: an integer, or anything else.
FIELD_PATTERNS = {
    "process": INTEGER,
    "type": f'"({"|".join(EVENT_TYPES)})"',
    "f": r'"([^"\\\x00-\x1f]++)"',
    "key": STRING,
    "at_us": INTEGER,
    "time": INTEGER,
    "index": INTEGER,
    "group": STRING,
    "node": STRING,
    "error": STRING,
    "no": STRING,
    "value": VALUE,
}
IGNORED_VALUE = rf"(?:{INTEGER}|{STRING})"  # an unused field's value
# too rare to be worth a fast path; `anew` only comes with `attempts`
SLOW_PATH_KEYS = frozenset({"attempts", "final?"})
GroupIndices = Sequence[int]


class JsonFastPath:
    """The object shapes seen in one file. `decode` parses a value's text, or raises ValueError."""

    def __init__(self, decode: Callable[[str], Any], skips: SkipLog | None = None) -> None:
        self._seen: set[tuple[str, ...]] = set()
        self._patterns: list[tuple[re.Pattern[str], GroupIndices, tuple[str, ...]]] = []
        self._cache: dict[str, Any] = {}
        self._decode = decode
        self._skips = skips or SkipLog()

    def learn(self, names: Sequence[str]) -> None:
        """Add the shape of an object with these keys, in this order."""
        shape = tuple(names)
        if len(self._seen) < MAX_SHAPES and shape not in self._seen:
            self._seen.add(shape)
            if (
                {"process", "type", "f"} <= set(shape)
                and SLOW_PATH_KEYS.isdisjoint(shape)
                and not any(map(may_affect_verdict, shape))
            ):
                self._patterns.append((*_shape_pattern(shape), extra_keys(shape)))

    def entry(self, line: str, number: int, index: int) -> HistoryEntry | None:
        """Return the line's entry if its object has a known shape; otherwise None."""
        for pattern, groups, extra in self._patterns:
            match = pattern.fullmatch(line)
            if match is not None:
                process, type_, f, key, at, time, line_index, group, node, error, no, integer, other = match.group(
                    *groups
                )
                value: Any = None
                if integer:
                    value = int(integer)
                elif other:
                    try:
                        value = self._cache[other] if other in self._cache else self._value(other)
                    except ValueError:
                        return None
                for name in extra:
                    self._skips.add(SkippedKind.FIELD, name, number)
                instant = int(at or time or MISSING)
                if at:
                    at = instant
                else:
                    at = instant // NS_PER_US if time else None
                tail = (
                    int(line_index or MISSING),
                    instant,
                    group or "",
                    node or None,
                    error or "",
                    no or "",
                    type_ == "ok",
                )
                return HistoryEntry(number, 1, index, int(process), type_, f, key, value, at, *tail)
        return None

    def _value(self, text: str) -> Any:
        value = self._decode(text)
        if len(self._cache) < MAX_CACHED_VALUES and len(text) <= MAX_CACHED_LENGTH:
            self._cache[text] = value
        return value


def _shape_pattern(shape: Sequence[str]) -> tuple[re.Pattern[str], GroupIndices]:
    """Return the regex for a shape, and its groups in the order of `FIELD_PATTERNS`."""
    fields, first_groups, group = [], {}, 2
    for name in shape:
        field = FIELD_PATTERNS.get(name, IGNORED_VALUE)
        first_groups[name] = group
        group += re.compile(field).groups
        fields.append(f'"{re.escape(name)}": ?{field}')
    wanted = [first_groups.get(name, 1) for name in FIELD_PATTERNS]
    wanted.append(first_groups["value"] + 1 if "value" in first_groups else 1)
    return re.compile(rf"\{{{UNMATCHED_GROUP}{', ?'.join(fields)}\}}"), wanted
