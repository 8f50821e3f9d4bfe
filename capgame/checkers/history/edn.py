"""A streaming parser and a printer for EDN, Clojure's data notation (https://github.com/edn-format/edn).

1. All values are immutable. nil is None, and vectors and lists are tuples. A set is the sorted tuple of its elements,
   and a map the sorted tuple of its pairs. Keywords, booleans, symbols and characters are `EdnLiteral`s.
2. Tags such as `#jepsen.history.Op{...}` are ignored; only the tagged form is read.
3. Commas are whitespace, `;` starts a comment, and `#_` discards the next form.
4. The parser is not recursive, and rejects nesting deeper than `MAX_DEPTH`.
5. Numbers must be finite, and map keys and set elements unique.
"""

from __future__ import annotations

import json
import math
import re
from collections.abc import Callable, Sequence
from fractions import Fraction
from itertools import pairwise
from typing import Any

from capgame.checkers.history.operation import EdnLiteral
from capgame.checkers.history.source import HistorySource
from capgame.i18n import tr

MAX_DEPTH = 100
MAX_CACHED_VALUES = 10_000  # distinct tokens whose parsed values are cached
WHITESPACE = re.compile(r"(?:[\s,]++|;[^\n]*+)*+")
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
RADIX_INTEGER = re.compile(r"([+-]?)(?:0[xX]([0-9A-Fa-f]+)|([0-9]{1,2})[rR]([0-9A-Za-z]+)|0([0-7]+))N?")
KEYWORD_OR_SYMBOL = re.compile(r"(?![+-]?\d):?[^#^`~@\\:\s][^^`~@\\]*")  # including true and false
CLOSING_BRACKET = {"[": "]", "(": ")", "{": "}", "#{": "}"}
MAX_QUOTED_LENGTH = 40  # characters of a token quoted in an error


class OpenCollection:
    """A collection being parsed.

    `begin` is its opening bracket and `place` that bracket's offset. `discard` counts the pending `#_` markers.
    """

    __slots__ = ("begin", "discard", "items", "place", "places")

    def __init__(self, begin: str, place: int) -> None:
        self.begin, self.place = begin, place
        self.items: list[Any] = []
        self.places: list[int] = []  # the offset of each item
        self.discard = 0


class EdnReader:
    """Reads forms from a source, one at a time. Malformed input raises BadInput."""

    def __init__(self, source: HistorySource) -> None:
        self.source = source
        self._cache: dict[str, Any] = {"nil": None}

    # Token-level methods, for callers that walk the outermost collection themselves.

    def blank(self) -> None:
        """Skip whitespace and comments."""
        source = self.source
        while True:
            match = WHITESPACE.match(source.text, source.at)
            assert match is not None  # it also matches the empty string
            source.at = match.end()
            if source.at < len(source.text):
                return
            comment = source.text.rfind(";", match.start(), match.end())  # a comment may continue in the next chunk
            unfinished = comment >= 0 and "\n" not in source.text[comment:]
            if unfinished:
                source.at = comment
            if not source.more():
                source.at = len(source.text)
                return

    def peek(self) -> str:
        """Return the first character of the next token, or "" at the end of the file."""
        self.blank()
        return self.source.text[self.source.at : self.source.at + 1]

    def take(self) -> tuple[str, str, int]:
        """Consume the next token and return its kind, text and offset. Raises BadInput at the end of the file."""
        source = self.source
        match = TOKEN.match(source.text, source.at)
        while (match is None or match.end() == len(source.text)) and source.more():
            match = TOKEN.match(source.text, source.at)
        if match is None or match.lastgroup is None:
            self.blank()
            offset = source.base + source.at
            source.refuse(offset, "EDN", "", tr("formats.whole"), tr("formats.ends-early"))
        kind = match.lastgroup
        offset = source.base + match.start(kind)
        if kind == "torn":
            source.refuse(
                offset,
                "EDN",
                match[kind][:MAX_QUOTED_LENGTH],
                tr("formats.a-closed-string"),
                tr("formats.quote-missing"),
            )
        source.at = match.end()
        return kind, match[kind], offset

    def skip_discarded(self) -> None:
        """Skip any `#_` markers and the forms that they discard."""
        while self.peek() == "#" and self._next_two() == "#_":
            self.source.at += 2
            self.form()

    def skip_tags(self) -> None:
        """Skip any tags, up to the form that they apply to."""
        while self.peek() == "#" and self._next_two() not in ("#{", "#_", "##"):
            self.take()

    def _next_two(self) -> str:
        source = self.source
        if source.at + 2 > len(source.text):
            source.more()
        return source.text[source.at : source.at + 2]

    def form(self) -> Any:
        """Read the next form and return its value."""
        read = self._read()
        return self._to_value(read) if isinstance(read, OpenCollection) else read

    def collection(self) -> OpenCollection:
        """Read the next form, which must be a map, and return it with the offsets of its items."""
        read = self._read()
        assert isinstance(read, OpenCollection)  # the caller has peeked at the opening bracket
        self._validate_map(read)
        return read

    def _read(self) -> Any:
        """Read the next form. A collection is returned as an `OpenCollection`, not yet converted to a tuple."""
        stack = [OpenCollection("", 0)]
        while True:
            kind, text, offset = self.take()
            if kind == "open":
                self._open(stack, text, offset)
            elif kind == "discard":
                stack[-1].discard += 1
            elif kind != "tag":
                closed = self._close(stack, text, offset) if kind == "close" else None
                top = stack[-1]
                if len(stack) == 1 and not top.discard:
                    return closed or self._atom(kind, text, offset)
                value = self._to_value(closed) if closed else self._atom(kind, text, offset)
                if top.discard:
                    top.discard -= 1
                else:
                    top.items.append(value)
                    top.places.append(closed.place if closed else offset)

    def _open(self, stack: list[OpenCollection], begin: str, offset: int) -> None:
        if len(stack) > MAX_DEPTH:
            self.source.refuse(offset, "EDN", begin, tr("formats.nested", depth=MAX_DEPTH), tr("formats.no-operation"))
        stack.append(OpenCollection(begin, offset))

    def _close(self, stack: list[OpenCollection], text: str, offset: int) -> OpenCollection:
        if len(stack) == 1:
            self.source.refuse(offset, "EDN", text, tr("formats.an-end"), tr("formats.nothing-open"))
        top = stack.pop()
        if CLOSING_BRACKET[top.begin] != text:
            opened = tr("formats.still-open", begin=top.begin, line=self.source.locate(top.place)[0])
            self.source.refuse(offset, "EDN", text, CLOSING_BRACKET[top.begin], opened)
        if top.discard:
            self.source.refuse(offset, "EDN", text, tr("formats.a-form"), tr("formats.discard-advice"))
        return top

    def _to_value(self, closed: OpenCollection) -> Any:
        if closed.begin in ("[", "("):
            return tuple(closed.items)
        if closed.begin == "#{":
            self._require_distinct(closed.items, closed.place, "formats.once-per-set")
            return tuple(sorted(closed.items, key=edn_sort_key))
        self._validate_map(closed)
        return tuple(sorted(zip(closed.items[::2], closed.items[1::2], strict=True), key=edn_sort_key))

    def _validate_map(self, closed: OpenCollection) -> None:
        """Check that a map has a value for every key, and no duplicate keys."""
        if len(closed.items) % 2:
            self.source.refuse(closed.place, "EDN", "{", tr("formats.a-whole-map"), tr("formats.pairs"))
        self._require_distinct(closed.items[::2], closed.place, "formats.once-per-map")

    def _require_distinct(self, items: Sequence[Any], offset: int, message_id: str) -> None:
        if len(set(items)) == len(items):
            return
        for left, right in pairwise(sorted(items, key=edn_sort_key)):
            if left == right:
                self.source.refuse(offset, "EDN", to_edn(left), tr(message_id), tr("formats.drop-one"))

    def _atom(self, kind: str, text: str, offset: int) -> Any:
        if text in self._cache:
            return self._cache[text]
        if kind == "text":
            return self._parse_string(text, offset)
        value = EdnLiteral(text) if kind == "character" else self._parse_atom(text, offset)
        if len(self._cache) < MAX_CACHED_VALUES:
            self._cache[text] = value
        return value

    def _parse_string(self, text: str, offset: int) -> str:
        if "\\" not in text:
            return text[1:-1]
        try:
            return str(json.loads(text, strict=False))  # EDN's escapes are JSON's
        except ValueError:
            return self.source.refuse(
                offset,
                "EDN",
                text[:MAX_QUOTED_LENGTH],
                tr("formats.escapes"),
                tr("formats.escapes-are", escapes=r"\t \r \n \\ \" \uXXXX"),
            )

    def _parse_atom(self, text: str, offset: int) -> Any:
        """Parse a number, keyword or symbol. Raises BadInput for anything else."""
        try:
            for pattern, value in NUMBER_PARSERS:
                if pattern.fullmatch(text):
                    return value(text)
        except ValueError, ZeroDivisionError, OverflowError:
            self.source.refuse(offset, "EDN", text[:MAX_QUOTED_LENGTH], tr("formats.a-short-number"))
        if text.startswith("##"):
            self.source.refuse(
                offset, "EDN", text[:MAX_QUOTED_LENGTH], tr("formats.a-finite-number"), tr("formats.impossible")
            )
        if KEYWORD_OR_SYMBOL.fullmatch(text):
            return EdnLiteral(text)
        return self.source.refuse(offset, "EDN", text[:MAX_QUOTED_LENGTH], tr("formats.a-value"))


def _parse_integer(text: str) -> int:
    return int(text.removesuffix("N"))


def _parse_float(text: str) -> float:
    value = float(text.removesuffix("M"))
    if not math.isfinite(value):
        raise OverflowError(text)
    return value


def _parse_ratio(text: str) -> Any:
    value = Fraction(text)
    return value.numerator if value.denominator == 1 else value


def _parse_radix_integer(text: str) -> int:
    match = RADIX_INTEGER.fullmatch(text)
    assert match is not None
    sign, hexadecimal, radix, digits, octal = match.groups()
    if hexadecimal:
        value = int(hexadecimal, 16)
    elif octal:
        value = int(octal, 8)
    else:
        value = int(digits, int(radix))
    return -value if sign == "-" else value


NUMBER_PARSERS: Sequence[tuple[re.Pattern[str], Callable[[str], Any]]] = (
    (INTEGER, _parse_integer),
    (RADIX_INTEGER, _parse_radix_integer),
    (FLOAT, _parse_float),
    (RATIO, _parse_ratio),
)


def edn_sort_key(value: Any) -> tuple[Any, ...]:
    """Return a key that orders any EDN values. It sorts by type first, so different types are never compared."""
    kind = type(value)
    if kind is int or kind is float or kind is Fraction:
        return 2, value
    if kind is str:
        return 3, value
    if kind is EdnLiteral:
        return 1, value.text
    return (0,) if value is None else (4, tuple(map(edn_sort_key, value)))


def to_edn(value: Any) -> str:
    """Format a value as EDN. Sets and maps were read as tuples, so they are printed as vectors."""
    if value is None:
        return "nil"
    if isinstance(value, tuple):
        return f"[{' '.join(to_edn(item) for item in value)}]"
    return json.dumps(value) if isinstance(value, str) else str(value)


# A fast path for transactions as Jepsen generates them: `[[:append 3 1] [:r 3 [1 2]]]`. It accepts only integers,
# single spaces and Elle's three micro-operations; anything else goes through `EdnReader`.

NUMBER = r"(?:0|[1-9][0-9]*+)"
TRANSACTION_PATTERN = rf"\[(?:\[:(?:append|r|w) {NUMBER} (?:nil|{NUMBER}|\[[0-9 ]*+\])\](?: (?=\[)|(?=\])))++\]"
MICRO_OPERATION = re.compile(r"\[:(append|r|w) ([0-9]++) (?:nil|([0-9]++)|(\[[0-9 ]*+\]))\]")
OCTAL = re.compile(r"\b0[0-9]")  # 010 is 8
MICRO_OPERATION_KEYWORDS = {name: EdnLiteral(f":{name}") for name in ("append", "r", "w")}
MAX_CACHED_LISTS = 200_000


class TransactionParser:
    """Parses one file's transactions. Equal lists share a tuple, which saves most of a long history's memory."""

    def __init__(self) -> None:
        self._lists: dict[str, tuple[int, ...]] = {}

    def read(self, text: str) -> tuple[Any, ...]:
        """Parse text that matches `TRANSACTION_PATTERN`. Raises ValueError for an octal number."""
        lists, steps = self._lists, []
        for name, key, number, elements in MICRO_OPERATION.findall(text):
            value: Any = None
            if elements:
                value = lists.get(elements)
                if value is None:
                    value = self._parse_list(elements)
            elif number:
                value = int(number)
            steps.append((MICRO_OPERATION_KEYWORDS[name], int(key), value))
        return tuple(steps)

    def _parse_list(self, text: str) -> tuple[int, ...]:
        if len(self._lists) >= MAX_CACHED_LISTS:
            self._lists.clear()  # keys come and go, so old lists are not read again
        if OCTAL.search(text):
            raise ValueError(text)
        value = self._lists[text] = tuple(map(int, text[1:-1].split()))
        return value
