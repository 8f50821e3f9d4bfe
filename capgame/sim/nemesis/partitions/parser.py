"""The tokenizer and recursive-descent parser for the cut language (see `syntax.py`).

Errors carry the 1-based column of the offending token. A `thing` parameter is what error messages call the input.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from functools import lru_cache
from typing import NoReturn

from capgame.errors import BadInput, Problem
from capgame.i18n import punctuate, tr
from capgame.sim.nemesis.partitions.syntax import (
    MIN_RING_NODES,
    BridgeCut,
    Cut,
    CutName,
    CutSide,
    OneWayCut,
    RandomHalvesCut,
    RandomMajorityCut,
    RingCut,
    SymmetricCut,
)


@lru_cache(maxsize=256)  # the screen describes each fault several times a second
def parse_cut(text: str, thing: str = "cut") -> Cut:
    """Parse a cut. Raises BadInput."""
    reader = CutTokenReader(text, thing, tr("faults.a-cut"))
    cut = _parse_keyword_cut(reader) or _parse_sided_cut(reader)
    reader.end()
    return cut


@lru_cache(maxsize=256)
def parse_link(text: str, thing: str = "link") -> SymmetricCut | OneWayCut:
    """Parse `A <-> B` or `A -> B`, the target of a link fault. Raises BadInput."""
    reader = CutTokenReader(text, thing, tr("faults.a-link"))
    source = _parse_side(reader)
    arrow = reader.take("<->", "->", "-/-", "-/>", "|")
    if arrow is None or arrow.text not in ("<->", "->"):
        column = (arrow or reader.peek()).column
        reader.refuse(column, tr("faults.link-mark"), tr("faults.link-advice"))
    target = _parse_side(reader)
    reader.end()
    return SymmetricCut((source, target)) if arrow.text == "<->" else OneWayCut(source, target)


@lru_cache(maxsize=256)
def parse_machines(text: str, thing: str) -> CutSide:
    """Parse the target of a machine fault: `n1`, `[n1 n2]`, `us` or `leader`. Raises BadInput."""
    reader = CutTokenReader(text, thing, tr("faults.nodes"))
    side = _parse_side(reader)
    reader.end()
    return side


def _parse_keyword_cut(reader: CutTokenReader) -> Cut | None:
    if reader.take("halves"):
        return RandomHalvesCut()
    if reader.take("majority"):
        return RandomMajorityCut()
    return _parse_ring(reader) if reader.take("ring") else None


def _parse_ring(reader: CutTokenReader) -> RingCut:
    opening = reader.take("(", "[")
    if opening is None:
        reader.refuse(reader.peek().column, tr("faults.ring-bracket"), tr("faults.ring-advice"))
    nodes = _parse_names(reader)
    if not reader.take(")" if opening.text == "(" else "]"):
        reader.refuse(opening.column, tr("faults.never-closed", text=opening.text), tr("faults.ring-advice"))
    if len(nodes) < MIN_RING_NODES:
        reader.refuse(
            opening.column,
            tr("faults.ring-small", count=len(nodes)),
            tr("faults.ring-least", ring_least=MIN_RING_NODES),
        )
    return RingCut(tuple(nodes))


def _parse_sided_cut(reader: CutTokenReader) -> Cut:
    first = _parse_side(reader)
    operator = reader.take("|", "-/-", "-/>", "~")
    if operator is None:
        _reject_missing_operator(reader)
    if operator.text == "~":
        return _parse_bridge(reader, first, operator)
    sides = [first, _parse_side(reader)]
    if operator.text == "-/>":
        return OneWayCut(*sides)
    while operator.text == "|" and reader.take("|"):
        sides.append(_parse_side(reader))
    return SymmetricCut(tuple(sides))


def _reject_missing_operator(reader: CutTokenReader) -> NoReturn:
    token = reader.peek()
    if token.text in ("->", "<->"):
        intended = "-/>" if token.text == "->" else "-/-"
        reader.refuse(token.column, tr("faults.for-links", text=token.text), tr("faults.cut-written", meant=intended))
    reader.refuse(token.column, tr("faults.second-side"), tr("faults.cut-advice"))


def _parse_bridge(reader: CutTokenReader, left: CutSide, operator: CutToken) -> BridgeCut:
    middle = _parse_side(reader)
    if not reader.take("~"):
        reader.refuse(operator.column, tr("faults.tilde"), tr("faults.bridge-advice"))
    return BridgeCut(left, middle, _parse_side(reader))


def _parse_side(reader: CutTokenReader) -> CutSide:
    names: list[CutName] = []
    start = reader.peek()
    while True:
        names += _parse_names(reader)
        bracket = reader.take("[")
        if bracket is None:
            break
        names += _parse_bracketed(reader, bracket)
    if reader.peek().text in ("]", ")"):
        reader.refuse(
            reader.peek().column, tr("faults.never-opened", text=reader.peek().text), tr("faults.brackets-advice")
        )
    if not names:
        reader.refuse(start.column, tr("faults.side-empty"), tr("faults.side-advice"))
    return tuple(names)


def _parse_bracketed(reader: CutTokenReader, bracket: CutToken) -> list[CutName]:
    names = _parse_names(reader)
    if not reader.take("]"):
        reader.refuse(bracket.column, tr("faults.never-closed", text="["), tr("faults.brackets-advice"))
    if not names:
        reader.refuse(bracket.column, tr("faults.brackets-empty"), tr("faults.brackets-advice"))
    return names


def _parse_names(reader: CutTokenReader) -> list[CutName]:
    names = []
    while token := reader.name():
        names.append(CutName(token.text, token.column))
    return names


# Letters of any script, plus the combining accents and vowel signs that `\w` does not match.
# A hyphen is part of a name only between two letters, so that `n4-/-n1` is three tokens.
LETTER_PATTERN = r"[\w\u0300-\u036f\u0591-\u0eff\u3099\u309a]"
NAME_PATTERN = rf"{LETTER_PATTERN}+(?:-{LETTER_PATTERN}+)*"
_TOKEN = re.compile(rf"\s*(?:(?P<name>(?:c:)?{NAME_PATTERN})|(?P<mark>-/-|-/>|<->|->|[|~\[\]()*]))")


@dataclass(frozen=True, slots=True)
class CutToken:
    """A name or an operator. The end of the input is a token with empty text."""

    text: str
    column: int
    is_name: bool = False


class CutTokenReader:
    """A cursor over the tokens of one text. `kind` says what the text should be, for error messages."""

    def __init__(self, text: str, thing: str, kind: str) -> None:
        self.text, self.thing, self.kind = text, thing, kind
        self._tokens = list(self._tokenize())
        self._next = 0

    def peek(self) -> CutToken:
        return self._tokens[self._next]

    def take(self, *texts: str) -> CutToken | None:
        """Consume and return the next token if it is one of `texts`, else return None."""
        token = self.peek()
        if token.text not in texts:
            return None
        self._next += 1
        return token

    def name(self) -> CutToken | None:
        """Consume and return the next token if it is a name or `*`, else return None."""
        token = self.peek()
        if not (token.is_name or token.text == "*"):
            return None
        self._next += 1
        return token

    def end(self) -> None:
        """Raise BadInput if any token is left."""
        token = self.peek()
        if token.text:
            self.refuse(token.column, tr("faults.too-much", text=token.text), tr("faults.end-before", text=token.text))

    def refuse(self, column: int, complaint: str, advice: str) -> NoReturn:
        raise BadInput(Problem(self.thing, self.text, punctuate("{}: {}", self.kind, complaint), advice, column=column))

    def _tokenize(self) -> list[CutToken]:
        tokens, at, end = [], 0, len(self.text.rstrip())
        while at < end:
            match = _TOKEN.match(self.text, at)
            if match is None:
                self._reject_character(at)
            group = "name" if match["name"] else "mark"
            tokens.append(CutToken(match[group], match.start(group) + 1, is_name=group == "name"))
            at = match.end()
        return [*tokens, CutToken("", end + 1)]

    def _reject_character(self, at: int) -> NoReturn:
        while self.text[at].isspace():
            at += 1
        character = self.text[at]
        advice = tr("faults.blanks") if character in ",;" else tr("faults.one-way-advice")
        self.refuse(at + 1, tr("faults.no-meaning", mark=character), advice)
