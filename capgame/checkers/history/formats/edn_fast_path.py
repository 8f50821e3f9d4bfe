"""A regex fast path for large EDN histories, in which nearly every map has the same keys as an earlier one.

The first map of each shape goes through `EdnReader`. Its key order gives a regex that reads later maps in one match, if
their values are atoms or collections no deeper than `MAX_NESTING`. Anything that doesn't match or looks wrong falls
back to `EdnReader`, which is the only place that reports syntax errors.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Generator, Sequence
from operator import itemgetter
from typing import Any

from capgame.checkers.history.edn import CLOSING_BRACKET, TRANSACTION_PATTERN, TransactionParser, edn_sort_key, to_edn
from capgame.checkers.history.entry import EVENT_TYPES, MISSING, NS_PER_US, REMARK, ClientNumbering, HistoryEntry
from capgame.checkers.history.formats.kafka import REBALANCE_FIELD, merge_log_fields
from capgame.checkers.history.operation import EdnLiteral
from capgame.checkers.history.skipped import SkippedKind, extra_keys, may_affect_verdict
from capgame.checkers.history.source import HistorySource
from capgame.errors import shorten

MAX_SHAPES = 12
MAX_FIELDS = 16
MAX_NESTING = 5
MAX_CACHED_VALUES = 100_000
MAX_CACHED_LENGTH = 200  # characters; longer values are not cached
KEY_NAME = re.compile(r"[A-Za-z][A-Za-z-]*")
INTEGER = r"-?(?:[1-9][0-9]{0,17}+|0)"
KEYWORD = r":[a-zA-Z][a-zA-Z-]*"
STRING = r"\"[^\"\\\n]*+\""
ATOM = rf"(?:nil|true|false|{INTEGER}|{STRING}|{KEYWORD})"
ATOM_OR_PAIR = rf"(?:{ATOM}|\[{ATOM} {ATOM}\])"
ATOM_PAIR = re.compile(rf"\[({ATOM}) ({ATOM})\]")
BARE_TOKEN = r"[^\s,;\"()\[\]{}#\\]++"
NESTED = ""  # becomes the pattern of a collection, nested up to `MAX_NESTING` deep
for _ in range(MAX_NESTING):
    NESTED = rf"#?[\[({{](?:[\s,]++|{STRING}|{BARE_TOKEN}{'|' if NESTED else ''}{NESTED})*+[\])}}]"
COLLECTION_TOKENS = re.compile(rf"#?[\[({{]|[\])}}]|{STRING}|{BARE_TOKEN}")
ATOM_PATTERN = re.compile(ATOM)
TAG = r"(?:#[A-Za-z][^\s,;\"()\[\]{}]*+[\s,]*+)?"
SEPARATOR = r"[\s,]++"
# The whitespace before a map, after a key, between fields, and just inside the braces.
ANY_SPACING = (rf"[\s,]*+{TAG}", SEPARATOR, SEPARATOR, r"[\s,]*+")
CLOJURE_SPACING = (r"\n?+", " ", ", ", "")  # exactly as Clojure prints it, which matches a third faster
# The pattern of each field that is used. `_group_count` must agree with their groups.
FIELD_PATTERNS = {
    "process": rf"({INTEGER}|{KEYWORD})",
    "type": f":({'|'.join(EVENT_TYPES)})",
    "f": r":([a-zA-Z][a-zA-Z-]*)",
    "time": rf"({INTEGER})",
    "index": rf"({INTEGER})",
    "key": rf"({STRING})",
    "group": rf"({STRING})",
    "node": rf"({STRING})",
    "error": rf"({STRING}|{KEYWORD}|{NESTED})",
    REBALANCE_FIELD: rf"({NESTED})",
    "value": rf"(?:({ATOM})|\[({ATOM}) ({ATOM_OR_PAIR})\]|({TRANSACTION_PATTERN})|({NESTED}))",
}
# Simpler patterns, for maps that have only these fields.
BASIC_FIELD_PATTERNS = {
    "process": rf"({INTEGER})",
    "type": f":({'|'.join(EVENT_TYPES)})",
    "f": r":([a-zA-Z][a-zA-Z-]*)",
    "value": rf"({ATOM}|\[{ATOM} {ATOM_OR_PAIR}\])",
    "time": rf"({INTEGER})",
    "index": rf"({INTEGER})",
}
NOT_CACHED = object()
IGNORED_VALUE = rf"(?:{ATOM_OR_PAIR}|({NESTED}))"  # an unused field's value, which is only validated
SLOW_PATH_KEYS = frozenset({"no", "attempts", "anew"})  # too rare to be worth a fast path


def _group_count(name: str) -> int:
    return 5 if name == "value" else 1


MatchGroups = tuple[Any, ...]  # strings, and None for missing fields
USED_GROUP_COUNT = sum(map(_group_count, FIELD_PATTERNS))  # later groups belong to ignored fields
_DEFAULT_ENTRY_TAIL = ("", None, "", "", False, 1, 0, False)  # `HistoryEntry`'s defaults from `group` on


class NeedsFullParse(Exception):
    """Raised when a map has to be read by `EdnReader` after all."""


class EdnFastPath:
    """The map shapes seen in one file, each with its regex and the groups that hold its fields."""

    def __init__(self) -> None:
        self._seen: set[tuple[str, ...]] = set()
        self._patterns: list[tuple[re.Pattern[str], Sequence[int], tuple[str, ...]]] = []
        self._basic_patterns: list[tuple[Callable[[str, int], re.Match[str] | None], Sequence[int]]] = []
        self._cache: dict[str, Any] = {"nil": None}
        self._transactions = TransactionParser()

    def learn(self, names: Sequence[str]) -> None:
        """Add the shape of a map with these keys, in this order."""
        shape = tuple(names)
        if len(self._seen) >= MAX_SHAPES or shape in self._seen:
            return
        self._seen.add(shape)
        plain = all(
            KEY_NAME.fullmatch(name) and name not in SLOW_PATH_KEYS and not may_affect_verdict(name) for name in shape
        )
        if plain and len(shape) <= MAX_FIELDS and {"process", "type", "f"} <= set(shape):
            self._patterns.append((*_full_pattern(shape), extra_keys(shape)))
            if set(shape) <= BASIC_FIELD_PATTERNS.keys():
                self._basic_patterns += [_basic_pattern(shape, CLOJURE_SPACING), _basic_pattern(shape, ANY_SPACING)]

    def run(self, source: HistorySource, number: int, clients: ClientNumbering) -> Generator[HistoryEntry, None, int]:
        """Yield entries for as long as the maps have a known shape with only basic fields. Return the next entry's
        number.
        """
        text, at, counted = source.text, source.at, source.at
        line, column = source.locate(source.base + at)
        begin = at - column  # the index just before the current line
        cache, patterns, numbers, new = self._cache, self._basic_patterns, clients.numbers, tuple.__new__
        while True:
            for basic in patterns:
                match = basic[0](text, at)
                if match is not None:
                    break
            else:
                return number
            process, type_, f, value_text, time, index = match.group(*basic[1])
            value = cache.get(value_text, NOT_CACHED) if value_text else None
            if value is NOT_CACHED:
                value = self._value(value_text)
            mark = match.start(1) - 1
            newlines = text.count("\n", counted, mark)
            if newlines:
                line += newlines
                begin = text.rfind("\n", counted, mark)
            counted = mark
            instant = int(time) if time else MISSING
            time_us = instant // NS_PER_US if time else None
            process_id, line_index = int(process), int(index) if index else MISSING
            fields = line, mark - begin, number, process_id, type_, f, None, value, time_us, line_index, instant
            entry = new(HistoryEntry, fields + _DEFAULT_ENTRY_TAIL)
            source.mark, source.at = mark, match.end()
            yield entry if process_id in numbers else clients.apart(entry)
            number += 1
            at = source.at

    def entry(self, source: HistorySource, number: int) -> HistoryEntry | None:
        """Consume and return the next entry if its map has a known shape; otherwise return None."""
        for pattern, groups, extra in self._patterns:
            match = pattern.match(source.text, source.at)
            if match:
                mark = match.start(1) - 1
                line, column = source.locate(source.base + mark)
                try:
                    entry = self._entry(line, column, number, match.group(*groups))
                except NeedsFullParse:
                    return None
                source.at, source.mark = match.end(), mark
                if extra and entry.type != REMARK:
                    for name in extra:
                        source.skips.add(SkippedKind.FIELD, name, line)
                return entry
        return None

    def _entry(self, line: int, column: int, number: int, groups: MatchGroups) -> HistoryEntry:
        process, type_, f, time, index, key, group, node, error, rebalances, *value_groups = groups[:USED_GROUP_COUNT]
        atom, first, second, steps, nested = value_groups
        for form in groups[USED_GROUP_COUNT:]:
            if form:
                self._value(form)
        value: Any = None
        if atom:
            value = self._value(atom)
        elif first:
            value = self._value(first), self._value(second)
        elif steps:
            value = self._transaction(steps)
        elif nested:
            value = self._nested(nested, rebalances)
        instant = int(time) if time else MISSING
        at = instant // NS_PER_US if time else None
        line_index = int(index) if index else MISSING
        if process[0] == ":":
            if process != ":nemesis":
                raise NeedsFullParse  # it may be a named client
            text = None if value is None else shorten(value if isinstance(value, str) else to_edn(value))
            return HistoryEntry(line, column, number, 0, REMARK, f, None, text, at, place=line_index, instant=instant)
        key_text = key[1:-1] if key else None
        tail: tuple[Any, ...] = _DEFAULT_ENTRY_TAIL
        if group or node or error:
            answered = (error or "")[:1] == ":"
            tail = (group or "")[1:-1], (node or "")[1:-1] or None, self._error(error), "", answered, 1, 0, False
        return HistoryEntry._make(
            (line, column, number, int(process), type_, f, key_text, value, at, line_index, instant, *tail)
        )

    def _nested(self, text: str, rebalances: str | None) -> Any:
        value = self._value(text)
        return merge_log_fields(value, None, self._value(rebalances)) if rebalances else value

    def _transaction(self, text: str) -> Any:
        try:
            return self._transactions.read(text)
        except ValueError:
            raise NeedsFullParse from None

    def _error(self, text: str | None) -> str:
        if not text:
            return ""
        value = self._value(text)
        if isinstance(value, EdnLiteral):
            return value.keyword or value.text
        if value is None:
            return ""
        return value if isinstance(value, str) else to_edn(value)

    def _value(self, text: str) -> Any:
        if text[0] in "-0123456789":
            return int(text)
        if text in self._cache:
            return self._cache[text]
        value: Any
        if text[0] in "[({#":
            value = self._collection(text)
        else:
            value = text[1:-1] if text[0] == '"' else EdnLiteral(text)
        if len(self._cache) < MAX_CACHED_VALUES and len(text) <= MAX_CACHED_LENGTH:
            self._cache[text] = value
        return value

    def _collection(self, text: str) -> Any:
        split = ATOM_PAIR.fullmatch(text)
        if split is not None:
            return self._value(split[1]), self._value(split[2])
        outer: list[tuple[str, list[Any]]] = []
        begin, items = "", list[Any]()
        for token in COLLECTION_TOKENS.findall(text):
            if token in CLOSING_BRACKET:
                outer.append((begin, items))
                begin, items = token, []
            elif token in CLOSING_BRACKETS:
                if CLOSING_BRACKET[begin] != token:
                    raise NeedsFullParse
                value = _build_collection(begin, items)
                begin, items = outer.pop()
                items.append(value)
            elif token in self._cache:
                items.append(self._cache[token])
            elif ATOM_PATTERN.fullmatch(token):
                items.append(self._value(token))
            else:
                raise NeedsFullParse
        return items[0]


CLOSING_BRACKETS = frozenset(CLOSING_BRACKET.values())


def _build_collection(begin: str, items: list[Any]) -> Any:
    """Convert a collection's items to its value, as `EdnReader` would."""
    if begin in ("[", "("):
        return tuple(items)
    if begin == "#{":
        return tuple(_sort_edn(items, items))
    if len(items) % 2:
        raise NeedsFullParse
    keys = items[::2]
    return tuple(_sort_edn(list(zip(keys, items[1::2], strict=True)), keys))


def _sort_edn(items: list[Any], keys: list[Any]) -> list[Any]:
    """Sort elements or pairs by their unique keys. All-integer and all-string keys skip the slower `edn_sort_key`."""
    if len(set(keys)) < len(keys):
        raise NeedsFullParse
    if {*map(type, keys)} in ({int}, {str}):
        return sorted(items, key=None if items is keys else itemgetter(0))
    return sorted(items, key=edn_sort_key)


def _basic_pattern(
    shape: Sequence[str], spacing: tuple[str, str, str, str]
) -> tuple[Callable[[str, int], re.Match[str] | None], Sequence[int]]:
    """Return the matcher for a shape, and its groups in the order of `BASIC_FIELD_PATTERNS`.

    Group 2 never matches, and stands for missing fields.
    """
    before, after, between, within = spacing
    fields = between.join(rf":{name}{after}{BASIC_FIELD_PATTERNS[name]}" for name in shape)
    groups = {name: group for group, name in enumerate(shape, 3)}
    pattern = re.compile(rf"{before}\{{()((?!))?{within}{fields}{within}\}}")
    return pattern.match, [groups.get(name, 2) for name in BASIC_FIELD_PATTERNS]


def _full_pattern(shape: Sequence[str]) -> tuple[re.Pattern[str], Sequence[int]]:
    """Return the regex for a shape, and its groups in the order of `FIELD_PATTERNS`, followed by ignored fields."""
    fields, first_groups, next_group = [], {}, 2  # the first group is empty, and stands for what is missing
    for name in shape:
        first_groups[name] = next_group
        next_group += _group_count(name)
        fields.append(rf":{name}{SEPARATOR}{FIELD_PATTERNS.get(name, IGNORED_VALUE)}")
    wanted = []
    for name in FIELD_PATTERNS:
        wanted += [first_groups[name] + group if name in first_groups else 1 for group in range(_group_count(name))]
    wanted += [first for name, first in first_groups.items() if name not in FIELD_PATTERNS]
    return re.compile(rf"[\s,]*+{TAG}\{{()[\s,]*+{SEPARATOR.join(fields)}[\s,]*+\}}"), wanted
