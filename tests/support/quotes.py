"""Lets tests expect a message by its id, so that rewording it fails no test.

    assert quote("moves.no-such-node", node="n9") in QuotableText(text)

To compare a whole text whose parameters are all known, `capgame.i18n.tr` works too.
"""

from __future__ import annotations

import re
from contextlib import AbstractContextManager
from dataclasses import dataclass
from string import Formatter

import pytest

from capgame.errors import BadInput
from capgame.i18n import catalogue, placeholders_in, tr

# What may separate two words: spaces, or a line break with the text of neighbouring columns and their borders.
_COLUMN_BREAK = r"(?:  |[│┃║|▌▐▏▕█])"
_BLANK = rf"(?:\s+|(?: ?{_COLUMN_BREAK}.*)?\n(?:.*?{_COLUMN_BREAK})?? *)"


@dataclass(frozen=True, eq=False)
class Quote:
    """A pattern that equals the texts it matches, and can be searched for in a `QuotableText`. `+` concatenates."""

    pattern: str  # for `pytest.raises(match=...)`
    shown: str

    def __eq__(self, text: object) -> bool:
        return isinstance(text, str) and bool(re.fullmatch(self.pattern, text))

    def __hash__(self) -> int:
        return hash(self.pattern)

    def __add__(self, more: Quote | str) -> Quote:
        return Quote(self.pattern + verbatim(more).pattern, self.shown + verbatim(more).shown)

    def __radd__(self, before: str) -> Quote:
        return verbatim(before) + self

    def __repr__(self) -> str:
        return repr(self.shown)


def verbatim(text: Quote | str) -> Quote:
    """Match a text however it is wrapped. `…` matches anything."""
    if isinstance(text, Quote):
        return text
    pieces = (_BLANK.join(map(re.escape, re.split(r"\s+", piece))) for piece in text.split("…"))
    return Quote("(?s:.*?)".join(pieces), text)


def quote(id_: str, /, **named: object) -> Quote:
    """Match a message. Omitted parameters match anything, and a parameter may itself be a quote."""
    forms = catalogue(id_.partition(".")[0])[id_]
    assert set(named) <= {"count"}.union(*map(placeholders_in, forms)), forms
    if len(forms) > 1 and "count" in named:
        forms = [forms[named["count"] != 1]]
    either = [_fill_template(form, named) for form in forms]
    return Quote(f"(?:{'|'.join(option.pattern for option in either)})", either[-1].shown)


def is_not(value: object, id_: str, /, **named: object) -> Quote:
    """Match the usual error for bad input: the value, and the id of what was expected."""
    return quote("errors.is-not", value=repr(value), expected=quote(id_, **named))


def answer_time(instant: str, *, by: str = "", from_: str = "") -> str:
    """Return a checker's phrase for when, and by which node, a request was answered."""
    at = tr("judge.at", instant=instant)
    return tr("judge.by", when=at, node=by) if by else tr("judge.from", when=at, node=from_) if from_ else at


def refusal(what: Quote | str, /, **named: object) -> AbstractContextManager[pytest.ExceptionInfo[BadInput]]:
    """`with refusal(id):` expects BadInput that contains the message."""
    return pytest.raises(BadInput, match=(what if isinstance(what, Quote) else quote(what, **named)).pattern)


def _fill_template(form: str, named: dict[str, object]) -> Quote:
    result = verbatim("")
    for before, name, spec, conversion in Formatter().parse(form):
        if before[:1].islower() and not result.shown:  # a clause may begin a sentence
            result, before = Quote(f"(?i:{before[0]})", before[0]), before[1:]
        result += before
        if name is not None:
            value = named.get(name, verbatim("…"))
            result += (
                value
                if isinstance(value, Quote)
                else _whole_word(format(Formatter().convert_field(value, conversion), spec))
            )
    return result


def _whole_word(name: str) -> Quote:
    """Match a value so that 3 isn't found in 13, nor n1 in n12."""
    pieces = (
        r"(?<![\d.])" * piece[:1].isdigit() + verbatim(piece).pattern + r"(?!\.?\d)" * piece[-1:].isdigit()
        for piece in name.split("…")
    )
    return Quote("(?s:.*?)".join(pieces), name)


class QuotableText(str):
    """A string whose search methods also accept quotes."""

    __slots__ = ()

    def __contains__(self, part: Quote | str) -> bool:
        # A leading wildcard changes no result, and makes a failing search of a screen take seconds.
        return bool(re.search(re.sub("^" + re.escape("(?:(?s:.*?)"), "(?:", _pattern(part)), self))

    def startswith(self, part: Quote | str | tuple[Quote | str, ...]) -> bool:
        return any(re.match(_pattern(option), self) for option in (part if isinstance(part, tuple) else [part]))

    def endswith(self, part: Quote | str | tuple[Quote | str, ...]) -> bool:
        return any(
            re.search(rf"{_pattern(option)}\Z", self) for option in (part if isinstance(part, tuple) else [part])
        )

    def count(self, part: Quote | str) -> int:
        return len(re.findall(_pattern(part), self))

    def index(self, part: Quote | str, start: int = 0) -> int:
        result = re.compile(_pattern(part)).search(self, start)
        assert result, f"{part!r} is not in\n{self}"
        return result.start()


def _pattern(part: Quote | str) -> str:
    return part.pattern if isinstance(part, Quote) else re.escape(part)
