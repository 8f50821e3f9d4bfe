"""EDN, Clojure's notation of data, read form by form from a file of any size.

Rules:
1. nil is None, numbers are numbers, strings are texts, vectors and lists are tuples; a set is the sorted tuple of its
   elements, a map that of its pairs; keywords, booleans, symbols and characters are `Literal`s. All are immutable.
2. A tag says how Clojure would dress the form after it, `#jepsen.history.Op{...}`; the form itself is what counts.
3. Commas are blanks, `;` comments to the end of the line, `#_` takes the next form away.
4. Nothing recurses: a form that is nested deeper than DEPTH is refused, not survived by luck.
5. Numbers are finite; a key stands once in a map and an element once in a set, as EDN demands.

The grammar is that of https://github.com/edn-format/edn.
"""

from __future__ import annotations

import json
import math
import re
from collections.abc import Callable, Sequence
from fractions import Fraction
from itertools import pairwise
from typing import Any

from capgame.history.operation import Literal
from capgame.history.source import Source
from capgame.words import say

DEPTH = 100
KNOWN_MAX = 10_000  # spellings whose values are remembered
BLANK = re.compile(r"(?:[\s,]++|;[^\n]*+)*+")
TOKEN = re.compile(
    r"""
    (?:[\s,]++|;[^\n]*+)*+
    (?:
    (?P<open>[\[({]|\#\{) | (?P<close>[\])}]) | (?P<discard>\#_)
  | (?P<text>"(?:[^"\\]++|\\.)*+") | (?P<torn>".*)
  | (?P<character>\\[^\s]\w*+) | (?P<tag>\#[A-Za-z][^\s,;"()\[\]{}]*+)
  | (?P<atom>[^\s,;"()\[\]{}]++)
    )
    """,
    re.DOTALL | re.VERBOSE,
)
INTEGER = re.compile(r"[+-]?(?:0|[1-9][0-9]*)N?")
FLOAT = re.compile(r"[+-]?(?:0|[1-9][0-9]*)(?:\.[0-9]*)?(?:[eE][+-]?[0-9]+)?M?")
RATIO = re.compile(r"[+-]?[0-9]+/[0-9]+")
BASED = re.compile(r"([+-]?)(?:0[xX]([0-9A-Fa-f]+)|([0-9]{1,2})[rR]([0-9A-Za-z]+)|0([0-7]+))N?")
ODD = re.compile(r"(?![+-]?\d):?[^#^`~@\\:\s][^^`~@\\]*")  # a keyword or a symbol, true and false among them
CLOSES = {"[": "]", "(": ")", "{": "}", "#{": "}"}
SHOWN = 40  # characters of a token in a complaint


class Open:
    """A collection that has begun: what is in it so far, and how many of the next forms `#_` takes away."""

    __slots__ = ("begin", "discard", "items", "place", "places")

    def __init__(self, begin: str, place: int) -> None:
        self.begin, self.place = begin, place
        self.items: list[Any] = []
        self.places: list[int] = []  # where each of them begins
        self.discard = 0


class Reader:
    """Forms from a source, one after the other."""

    def __init__(self, source: Source) -> None:
        self.source = source
        self._known: dict[str, Any] = {"nil": None}

    # ── single steps, for those who read the outermost collection themselves

    def blank(self) -> None:
        source = self.source
        while True:
            match = BLANK.match(source.text, source.at)
            assert match is not None  # it matches nothing at all, too
            source.at = match.end()
            if source.at < len(source.text):
                return
            comment = source.text.rfind(";", match.start(), match.end())  # it may go on in the next piece
            torn = comment >= 0 and "\n" not in source.text[comment:]
            if torn:
                source.at = comment
            if not source.more():
                source.at = len(source.text)
                return

    def peek(self) -> str:
        """The character that the next token begins with; "" at the end."""
        self.blank()
        return self.source.text[self.source.at : self.source.at + 1]

    def take(self) -> tuple[str, str, int]:
        """The next token: its kind, its text and its place. Refuses the end of the file."""
        source = self.source
        match = TOKEN.match(source.text, source.at)
        while (match is None or match.end() == len(source.text)) and source.more():
            match = TOKEN.match(source.text, source.at)
        if match is None or match.lastgroup is None:
            self.blank()
            place = source.base + source.at
            source.refuse(place, "EDN", "", say("formats.whole"), say("formats.ends-early"))
        kind = match.lastgroup
        place = source.base + match.start(kind)
        if kind == "torn":
            source.refuse(
                place, "EDN", match[kind][:SHOWN], say("formats.a-closed-string"), say("formats.quote-missing")
            )
        source.at = match.end()
        return kind, match[kind], place

    def skip_discarded(self) -> None:
        """Go over `#_` and the form that it takes away, however many there are."""
        while self.peek() == "#" and self._next_two() == "#_":
            self.source.at += 2
            self.form()

    def skip_tags(self) -> None:
        """Go over tags, up to the form that they dress."""
        while self.peek() == "#" and self._next_two() not in ("#{", "#_", "##"):
            self.take()

    def _next_two(self) -> str:
        source = self.source
        if source.at + 2 > len(source.text):
            source.more()
        return source.text[source.at : source.at + 2]

    # ── a whole form

    def form(self) -> Any:
        read = self._read()
        return self._collection(read) if isinstance(read, Open) else read

    def collection(self) -> Open:
        """The next form, a collection, with the places of what is in it."""
        read = self._read()
        assert isinstance(read, Open)  # the caller has seen that it begins
        self._complete(read)
        return read

    def _read(self) -> Any:
        """The next form; a collection is what was open."""
        stack = [Open("", 0)]
        while True:
            kind, text, place = self.take()
            if kind == "open":
                self._deeper(stack, text, place)
            elif kind == "discard":
                stack[-1].discard += 1
            elif kind != "tag":
                done = self._close(stack, text, place) if kind == "close" else None
                top = stack[-1]
                if len(stack) == 1 and not top.discard:
                    return done or self._atom(kind, text, place)
                value = self._collection(done) if done else self._atom(kind, text, place)
                if top.discard:
                    top.discard -= 1
                else:
                    top.items.append(value)
                    top.places.append(done.place if done else place)

    def _deeper(self, stack: list[Open], begin: str, place: int) -> None:
        if len(stack) > DEPTH:
            self.source.refuse(place, "EDN", begin, say("formats.nested", depth=DEPTH), say("formats.no-operation"))
        stack.append(Open(begin, place))

    def _close(self, stack: list[Open], text: str, place: int) -> Open:
        if len(stack) == 1:
            self.source.refuse(place, "EDN", text, say("formats.an-end"), say("formats.nothing-open"))
        top = stack.pop()
        if CLOSES[top.begin] != text:
            opened = say("formats.still-open", begin=top.begin, line=self.source.locate(top.place)[0])
            self.source.refuse(place, "EDN", text, CLOSES[top.begin], opened)
        if top.discard:
            self.source.refuse(place, "EDN", text, say("formats.a-form"), say("formats.discard-advice"))
        return top

    def _collection(self, done: Open) -> Any:
        if done.begin in ("[", "("):
            return tuple(done.items)
        if done.begin == "#{":
            self._distinct(done.items, done.place, "formats.once-per-set")
            return tuple(sorted(done.items, key=order))
        self._complete(done)
        return tuple(sorted(zip(done.items[::2], done.items[1::2], strict=True), key=order))

    def _complete(self, done: Open) -> None:
        """A map has a value for every key, and every key once."""
        if len(done.items) % 2:
            self.source.refuse(done.place, "EDN", "{", say("formats.a-whole-map"), say("formats.pairs"))
        self._distinct(done.items[::2], done.place, "formats.once-per-map")

    def _distinct(self, items: Sequence[Any], place: int, rule: str) -> None:
        if len(set(items)) == len(items):
            return
        for one, two in pairwise(sorted(items, key=order)):
            if one == two:
                self.source.refuse(place, "EDN", spell(one), say(rule), say("formats.drop-one"))

    def _atom(self, kind: str, text: str, place: int) -> Any:
        if text in self._known:
            return self._known[text]
        if kind == "text":
            return self._text(text, place)
        value = Literal(text) if kind == "character" else self._parse(text, place)
        if len(self._known) < KNOWN_MAX:
            self._known[text] = value
        return value

    def _text(self, text: str, place: int) -> str:
        if "\\" not in text:
            return text[1:-1]
        try:
            return str(json.loads(text, strict=False))  # EDN's escapes are JSON's
        except ValueError:
            return self.source.refuse(
                place,
                "EDN",
                text[:SHOWN],
                say("formats.escapes"),
                say("formats.escapes-are", escapes=r"\t \r \n \\ \" \uXXXX"),
            )

    def _parse(self, text: str, place: int) -> Any:
        """A number, a keyword, a symbol; it is refused where it is none."""
        try:
            for pattern, value in NUMBERS:
                if pattern.fullmatch(text):
                    return value(text)
        except (ValueError, ZeroDivisionError, OverflowError):
            self.source.refuse(place, "EDN", text[:SHOWN], say("formats.a-short-number"))
        if text.startswith("##"):
            self.source.refuse(place, "EDN", text[:SHOWN], say("formats.a-finite-number"), say("formats.impossible"))
        if ODD.fullmatch(text):
            return Literal(text)
        return self.source.refuse(place, "EDN", text[:SHOWN], say("formats.a-value"))


def _integer(text: str) -> int:
    return int(text.removesuffix("N"))


def _float(text: str) -> float:
    value = float(text.removesuffix("M"))
    if not math.isfinite(value):
        raise OverflowError(text)
    return value


def _ratio(text: str) -> Any:
    value = Fraction(text)
    return value.numerator if value.denominator == 1 else value


def _based(text: str) -> int:
    match = BASED.fullmatch(text)
    assert match is not None
    sign, hexadecimal, radix, digits, octal = match.groups()
    value = int(hexadecimal, 16) if hexadecimal else int(octal, 8) if octal else int(digits, int(radix))
    return -value if sign == "-" else value


NUMBERS: Sequence[tuple[re.Pattern[str], Callable[[str], Any]]] = (
    (INTEGER, _integer),
    (BASED, _based),
    (FLOAT, _float),
    (RATIO, _ratio),
)


def order(value: Any) -> tuple[Any, ...]:
    """A key to sort any values by: their kind first, so that two kinds never meet."""
    kind = type(value)
    if kind is int or kind is float or kind is Fraction:
        return 2, value
    if kind is str:
        return 3, value
    if kind is Literal:
        return 1, value.text
    return (0,) if value is None else (4, tuple(map(order, value)))


def spell(value: Any) -> str:
    """A value as EDN; what was read as a set or a map is spelt as a vector."""
    if value is None:
        return "nil"
    if isinstance(value, tuple):
        return f"[{' '.join(spell(item) for item in value)}]"
    return json.dumps(value) if isinstance(value, str) else str(value)


# ── A shortcut for transactions as Jepsen's generators make them, `[[:append 3 1] [:r 3 [1 2]]]`.
#
# Only whole numbers, single blanks and the three names that Elle knows are taken here; all else is read form by form.
# A list that was read before comes as the same tuple, which saves most of the memory of a long history.

NUMBER = r"(?:0|[1-9][0-9]*+)"
STEPS = rf"\[(?:\[:(?:append|r|w) {NUMBER} (?:nil|{NUMBER}|\[[0-9 ]*+\])\](?: (?=\[)|(?=\])))++\]"
STEP = re.compile(r"\[:(append|r|w) ([0-9]++) (?:nil|([0-9]++)|(\[[0-9 ]*+\]))\]")
OCTAL = re.compile(r"\b0[0-9]")  # 010 is 8
NAMES = {name: Literal(f":{name}") for name in ("append", "r", "w")}
LISTS_MAX = 200_000  # that are remembered


class StepReader:
    """The transactions of one file."""

    def __init__(self) -> None:
        self._lists: dict[str, tuple[int, ...]] = {}

    def read(self, text: str) -> tuple[Any, ...]:
        """What a text that fits STEPS says. Raises ValueError where a number is not a plain one."""
        lists, steps = self._lists, []
        for name, key, number, elements in STEP.findall(text):
            value: Any = None
            if elements:
                value = lists.get(elements)
                if value is None:
                    value = self._list(elements)
            elif number:
                value = int(number)
            steps.append((NAMES[name], int(key), value))
        return tuple(steps)

    def _list(self, text: str) -> tuple[int, ...]:
        if len(self._lists) >= LISTS_MAX:
            self._lists.clear()  # keys come and go, so old lists are not read again
        if OCTAL.search(text):
            raise ValueError(text)
        value = self._lists[text] = tuple(map(int, text[1:-1].split()))
        return value
