"""Finds what input methods, word processors and chats add: fences, invisible characters, and odd punctuation.

They are fine in prose, so they are looked for only in an invalid file.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Collection, Iterator

from capgame.errors import MARKDOWN_FENCE, Problem, fence_problem
from capgame.i18n import tr

_SPACES = "\u00a0\u2000-\u200a\u202f\u3000"
_KEY = "[a-z][a-z0-9_~-]*"
LOOKALIKE_BESIDE_KEY = re.compile(
    f"(?:^[ -]*|[{{,] *)({_KEY}:?)[：{_SPACES}](?:(?<=：)|(?<=:.)|(?=:))"  # at its colon
    f"|^[ -]*[－{_SPACES}](?=[-{{ {_SPACES}]*{_KEY}[:：]| *- )"  # in the indentation
)
# A key whose value is prose or a block of text, with the lines that continue it.
_PROSE = re.compile(
    rf"^( *)(- )?(?:(?:title|story|teaches|hints|say|aha|ask):(?= |$)|{_KEY}: +[|>]).*(?:\n+\1(?(2)  )[ -].*)*",
    re.MULTILINE,
)
# Joiners and direction marks are part of the text after an emoji or a letter of another script.
_INVISIBLE = re.compile("[\u00ad\u200b\u2060-\u2064]|(?<![^ -~])[\u200c-\u200f\u202a-\u202e\u2066-\u2069]")
_BULLET = re.compile(r"^ *[\u2010-\u2015\u2212\u2022](?= )")
_ANYWHERE = re.compile(f"[\uff01-\uff5e、{_SPACES}]")


def find_lookalikes(text: str, name: str, faulty_lines: Collection[int]) -> Iterator[Problem]:
    """Yield the first one of each line: beside a key, or in a line with another problem before any Chinese prose."""
    without_prose = _PROSE.sub(lambda prose: "\n" * prose[0].count("\n"), text).split("\n")
    for number, line in enumerate(text.split("\n"), 1):
        suspect = line if number in faulty_lines else without_prose[number - 1]
        if MARKDOWN_FENCE.match(without_prose[number - 1]):
            yield fence_problem(f"{name}:{number}:1")
        elif match := _INVISIBLE.search(suspect.partition("#")[0]):
            yield describe_invisible(match[0], f"{name}:{number}:{match.end()}")
        elif match := LOOKALIKE_BESIDE_KEY.search(suspect.partition("#")[0]):
            yield describe_lookalike(match[0][-1], match[1] or "", f"{name}:{number}:{match.end()}")
        elif match := _BULLET.match(suspect):
            yield describe_lookalike(match[0][-1], "", f"{name}:{number}:{match.end()}")
        elif number in faulty_lines and (match := _ANYWHERE.search(line)) and line[: match.start()].isascii():
            yield describe_lookalike(match[0], line[: match.start()].strip(), f"{name}:{number}:{match.end()}")


def describe_invisible(character: str, where: str) -> Problem:
    complaint = tr("loader.invisible", code=f"U+{ord(character):04X}", name=unicodedata.name(character).lower())
    return Problem("character", "", complaint, tr("loader.take-out"), where, missing=True)


def describe_lookalike(character: str, before: str, where: str) -> Problem:
    if character in "\u00a0\u202f":
        expected = tr("loader.plain-space") if before else tr("loader.indent")
        return Problem(tr("loader.no-break-space"), before, expected, tr("loader.retype"), where)
    plain = unicodedata.normalize("NFKC", character).replace("、", ",").replace(":", ": ")
    plain = "-" if _BULLET.match(f"{character} ") else plain
    complaint = tr("loader.lookalike", code=f"U+{ord(character):04X}", name=unicodedata.name(character).lower())
    return Problem("character", "", complaint, tr("loader.type-instead", plain=repr(plain)), where, missing=True)
