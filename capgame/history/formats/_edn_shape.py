"""A shortcut for large files: nearly all maps of a history look like one that was there before.

The first map of its kind is read form by form; from the order of its keys a pattern is made, which takes the next one
in a single match if its values are simple, or collections nested no deeper than LEVELS. What does not fit is read form
by form again, and so is whatever seems to be wrong: a complaint is only ever made there.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Generator, Sequence
from operator import itemgetter
from typing import Any

from capgame.errors import shorten
from capgame.history.formats.edn import CLOSES, STEPS, StepReader, order, spell
from capgame.history.formats.json_lines import Clients
from capgame.history.formats.source import MISSING, NANOSECONDS, REMARK, TYPES, Entry, Source
from capgame.history.formats.steps import REBALANCES, with_what_stands_beside
from capgame.history.operation import Literal

SHAPES_MAX = 12
FIELDS_MAX = 16
LEVELS = 5
KNOWN_MAX = 100_000  # spellings whose values are remembered,
KNOWN_LENGTH = 200  # where they are short
NAME = re.compile(r"[A-Za-z][A-Za-z-]*")
INTEGER = r"-?(?:[1-9][0-9]{0,17}+|0)"
KEYWORD = r":[a-zA-Z][a-zA-Z-]*"
STRING = r"\"[^\"\\\n]*+\""
ATOM = rf"(?:nil|true|false|{INTEGER}|{STRING}|{KEYWORD})"
INNER = rf"(?:{ATOM}|\[{ATOM} {ATOM}\])"
SPLIT = re.compile(rf"\[({ATOM}) ({ATOM})\]")
WORD = r"[^\s,;\"()\[\]{}#\\]++"
NESTED = ""
for _ in range(LEVELS):
    NESTED = rf"#?[\[({{](?:[\s,]++|{STRING}|{WORD}{'|' if NESTED else ''}{NESTED})*+[\])}}]"
PIECES = re.compile(rf"#?[\[({{]|[\])}}]|{STRING}|{WORD}")
SIMPLE = re.compile(ATOM)
TAG = r"(?:#[A-Za-z][^\s,;\"()\[\]{}]*+[\s,]*+)?"
GAP = r"[\s,]++"
ANYHOW = (rf"[\s,]*+{TAG}", GAP, GAP, r"[\s,]*+")  # before a map, after a name, between fields, within the brackets
PRINTED = (r"\n?+", " ", ", ", "")  # the same as Clojure prints it, which is found a third quicker
# What is taken of a field; each name has as many groups as its pattern here, and the others are passed over.
FIELDS = {
    "process": rf"({INTEGER}|{KEYWORD})",
    "type": f":({'|'.join(TYPES)})",
    "f": r":([a-zA-Z][a-zA-Z-]*)",
    "time": rf"({INTEGER})",
    "index": rf"({INTEGER})",
    "key": rf"({STRING})",
    "group": rf"({STRING})",
    "node": rf"({STRING})",
    "error": rf"({STRING}|{KEYWORD}|{NESTED})",
    REBALANCES: rf"({NESTED})",
    "value": rf"(?:({ATOM})|\[({ATOM}) ({INNER})\]|({STEPS})|({NESTED}))",
}
# The same of maps that say no more than this.
LEAN = {
    "process": rf"({INTEGER})",
    "type": f":({'|'.join(TYPES)})",
    "f": r":([a-zA-Z][a-zA-Z-]*)",
    "value": rf"({ATOM}|\[{ATOM} {INNER}\])",
    "time": rf"({INTEGER})",
    "index": rf"({INTEGER})",
}
NOTHING = object()
PASSED = rf"(?:{INNER}|({NESTED}))"  # of a field that nobody needs: it is only looked whether it is a form
SLOW = frozenset({"no", "attempts", "anew"})  # too rare for a shortcut


def _groups(name: str) -> int:
    return 5 if name == "value" else 1


Groups = tuple[Any, ...]  # texts, None for what is missing
TAKEN = sum(map(_groups, FIELDS))  # the others are passed over
PLAIN = ("", None, "", "", False, 1, 0, False)  # what an entry ends with that has no more to say


class Odd(Exception):
    """What only reading it form by form can tell."""


class EdnShapes:
    """The shapes that one file has shown, each with its pattern, and where in its groups the fields are."""

    def __init__(self) -> None:
        self._seen: set[tuple[str, ...]] = set()
        self._patterns: list[tuple[re.Pattern[str], Sequence[int]]] = []
        self._lean: list[tuple[Callable[[str, int], re.Match[str] | None], Sequence[int]]] = []
        self._known: dict[str, Any] = {"nil": None}
        self._steps = StepReader()

    def learn(self, names: Sequence[str]) -> None:
        """A map had these keys, in this order."""
        shape = tuple(names)
        if len(self._seen) >= SHAPES_MAX or shape in self._seen:
            return
        self._seen.add(shape)
        plain = all(NAME.fullmatch(name) and name not in SLOW for name in shape)
        if plain and len(shape) <= FIELDS_MAX and {"process", "type", "f"} <= set(shape):
            self._patterns.append(_pattern(shape))
            if set(shape) <= LEAN.keys():
                self._lean += [_lean_pattern(shape, PRINTED), _lean_pattern(shape, ANYHOW)]

    def run(self, source: Source, number: int, clients: Clients) -> Generator[Entry, None, int]:
        """The next entries, as long as they say only what nearly all say, in a shape that was there before; and the
        number of the one after them."""
        text, at, counted = source.text, source.at, source.at
        line, column = source.locate(source.base + at)
        begin = at - column  # of the line, the place before it
        known, patterns, numbers, new = self._known, self._lean, clients.numbers, tuple.__new__
        while True:
            for lean in patterns:
                match = lean[0](text, at)
                if match is not None:
                    break
            else:
                return number
            process, type_, f, whole, time, index = match.group(*lean[1])
            value = known.get(whole, NOTHING) if whole else None
            if value is NOTHING:
                value = self._value(whole)
            mark = match.start(1) - 1
            newlines = text.count("\n", counted, mark)
            if newlines:
                line += newlines
                begin = text.rfind("\n", counted, mark)
            counted = mark
            instant = int(time) if time else MISSING
            moment = instant // NANOSECONDS if time else None
            who, place = int(process), int(index) if index else MISSING
            told = line, mark - begin, number, who, type_, f, None, value, moment, place, instant
            entry = new(Entry, told + PLAIN)
            source.mark, source.at = mark, match.end()
            yield entry if who in numbers else clients.apart(entry)
            number += 1
            at = source.at

    def entry(self, source: Source, number: int) -> Entry | None:
        """The next entry, if its map is like one before; then the source stands behind it."""
        for pattern, groups in self._patterns:
            match = pattern.match(source.text, source.at)
            if match:
                mark = match.start(1) - 1
                line, column = source.locate(source.base + mark)
                try:
                    entry = self._entry(line, column, number, match.group(*groups))
                except Odd:
                    return None
                source.at, source.mark = match.end(), mark
                return entry
        return None

    def _entry(self, line: int, column: int, number: int, groups: Groups) -> Entry:
        process, type_, f, time, index, key, group, node, error, moved, *found = groups[:TAKEN]
        atom, first, second, steps, nested = found
        for form in groups[TAKEN:]:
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
            value = self._nested(nested, moved)
        instant = int(time) if time else MISSING
        at = instant // NANOSECONDS if time else None
        place = int(index) if index else MISSING
        if process[0] == ":":
            if process != ":nemesis":
                raise Odd  # it may be a client's name
            said = None if value is None else shorten(value if isinstance(value, str) else spell(value))
            return Entry(line, column, number, 0, REMARK, f, None, said, at, place=place, instant=instant)
        plain = key[1:-1] if key else None
        told: tuple[Any, ...] = PLAIN
        if group or node or error:
            answered = (error or "")[:1] == ":"
            told = (group or "")[1:-1], (node or "")[1:-1] or None, self._error(error), "", answered, 1, 0, False
        return Entry._make((line, column, number, int(process), type_, f, plain, value, at, place, instant, *told))

    def _nested(self, text: str, moved: str | None) -> Any:
        value = self._value(text)
        return with_what_stands_beside(value, None, self._value(moved)) if moved else value

    def _transaction(self, text: str) -> Any:
        try:
            return self._steps.read(text)
        except ValueError:
            raise Odd from None

    def _error(self, text: str | None) -> str:
        if not text:
            return ""
        value = self._value(text)
        if isinstance(value, Literal):
            return value.keyword or value.text
        return value if isinstance(value, str) else "" if value is None else spell(value)

    def _value(self, text: str) -> Any:
        if text[0] in "-0123456789":
            return int(text)
        if text in self._known:
            return self._known[text]
        value: Any
        if text[0] in "[({#":
            value = self._collection(text)
        else:
            value = text[1:-1] if text[0] == '"' else Literal(text)
        if len(self._known) < KNOWN_MAX and len(text) <= KNOWN_LENGTH:
            self._known[text] = value
        return value

    def _collection(self, text: str) -> Any:
        split = SPLIT.fullmatch(text)
        if split is not None:
            return self._value(split[1]), self._value(split[2])
        outer: list[tuple[str, list[Any]]] = []
        begin, items = "", list[Any]()
        for piece in PIECES.findall(text):
            if piece in CLOSES:
                outer.append((begin, items))
                begin, items = piece, []
            elif piece in CLOSED:
                if CLOSES[begin] != piece:
                    raise Odd
                value = _closed(begin, items)
                begin, items = outer.pop()
                items.append(value)
            elif piece in self._known:
                items.append(self._known[piece])
            elif SIMPLE.fullmatch(piece):
                items.append(self._value(piece))
            else:
                raise Odd
        return items[0]


CLOSED = frozenset(CLOSES.values())


def _closed(begin: str, items: list[Any]) -> Any:
    """A collection as the value that it is; see `edn.py`."""
    if begin in ("[", "("):
        return tuple(items)
    if begin == "#{":
        return tuple(_sorted(items, items))
    if len(items) % 2:
        raise Odd
    keys = items[::2]
    return tuple(_sorted(list(zip(keys, items[1::2], strict=True)), keys))


def _sorted(items: list[Any], keys: list[Any]) -> list[Any]:
    """Elements, or pairs with unique keys, in EDN's order. Most are all whole numbers, or texts, which need no help."""
    if len(set(keys)) < len(keys):
        raise Odd
    if {*map(type, keys)} in ({int}, {str}):
        return sorted(items, key=None if items is keys else itemgetter(0))
    return sorted(items, key=order)


def _lean_pattern(
    shape: Sequence[str], blanks: tuple[str, str, str, str]
) -> tuple[Callable[[str, int], re.Match[str] | None], Sequence[int]]:
    """How such maps are matched, and its groups in the order of LEAN; the second one is what is missing."""
    before, after, between, within = blanks
    fields = between.join(rf":{name}{after}{LEAN[name]}" for name in shape)
    places = {name: place for place, name in enumerate(shape, 3)}
    pattern = re.compile(rf"{before}\{{()((?!))?{within}{fields}{within}\}}")
    return pattern.match, [places.get(name, 2) for name in LEAN]


def _pattern(shape: Sequence[str]) -> tuple[re.Pattern[str], Sequence[int]]:
    """The pattern of such maps, and its groups in the order of FIELDS."""
    fields, places, next_group = [], {}, 2  # the first group is empty, and stands for what is missing
    for name in shape:
        places[name] = next_group
        next_group += _groups(name)
        fields.append(rf":{name}{GAP}{FIELDS.get(name, PASSED)}")
    wanted = []
    for name in FIELDS:
        wanted += [places[name] + group if name in places else 1 for group in range(_groups(name))]
    wanted += [place for name, place in places.items() if name not in FIELDS]
    return re.compile(rf"[\s,]*+{TAG}\{{()[\s,]*+{GAP.join(fields)}[\s,]*+\}}"), wanted
