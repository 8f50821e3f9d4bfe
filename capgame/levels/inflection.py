"""The plural and the article of a noun that a level's author wrote, as far as its spelling gives them."""

from __future__ import annotations

import re
import unicodedata

from capgame.i18n import has_han

# Of a phrase's head, by its last word.
IRREGULAR_PLURALS = {
    "child": "children",
    "foot": "feet",
    "half": "halves",
    "hero": "heroes",
    "knife": "knives",
    "leaf": "leaves",
    "life": "lives",
    "loaf": "loaves",
    "man": "men",
    "mouse": "mice",
    "passer-by": "passers-by",
    "person": "people",
    "potato": "potatoes",
    "quiz": "quizzes",
    "shelf": "shelves",
    "tomato": "tomatoes",
    "tooth": "teeth",
    "woman": "women",
}

_PREPOSITION = re.compile(r" (?:of|for|in|on|at|to|with|from|per) ")
_DETERMINER = re.compile(r"(?:an?|the) |一[位个名]", re.IGNORECASE)
_VOWEL_SOUND = re.compile(r"(?!eu|one\b|uni|u[rst][aeiou])[aeiou]|hour|hono|heir", re.IGNORECASE)
# Endings that several plurals share, and common nouns that have no plural of their own.
_DOUBTFUL_ENDING = re.compile(
    r"(?:[^eiou]o|[^f]f|fe|[^sz]z|[^s]s|ix|[dt]ex|man|person|child|fish|[^a-z]"
    r"|\b(?:sheep|deer|goose|ox|die|data|money|cash|staff|aircraft|luggage|equipment|criterion))$"
)
_REGULAR_ANYWAY = ("photo", "kilo", "euro", "memo", "demo", "promo", "logo", "bus", "bonus", "status", "roof", "proof")


def plural_of(noun: str) -> str:
    """Return the likely plural. A noun in another script stays as it is."""
    if not _is_latin(noun):
        return noun
    head, rest = _split_head(noun)
    before, space, word = head.rpartition(" ")
    if word in IRREGULAR_PLURALS:
        return before + space + IRREGULAR_PLURALS[word] + rest
    if head.endswith(("s", "x", "z", "ch", "sh")):
        return f"{head}es{rest}"
    if re.search(r"[^aeiou]y$", head):
        return f"{head[:-1]}ies{rest}"
    return f"{head}s{rest}"


def article_of(noun: str) -> str:
    """Return "a" or "an", or "" for a noun in another script."""
    if not _is_latin(noun):
        return ""
    return "an" if _VOWEL_SOUND.match(noun) else "a"


def is_regular(noun: str) -> bool:
    """Return whether a noun's forms follow from the plainest rules, so that its author needn't check them."""
    if has_han(noun):
        return True
    head, rest = _split_head(noun)
    word = head.rpartition(" ")[2]
    if not noun.isascii() or word in IRREGULAR_PLURALS or (rest and not rest.startswith(" of ")):
        return False
    return word in _REGULAR_ANYWAY or not _DOUBTFUL_ENDING.search(word)


def looks_plural(noun: str) -> bool:
    """Return whether a noun ends as a plural does. So do a few singulars, such as `lens`."""
    return bool(re.search(r"[^su]s$", noun.partition(" of ")[0]))


def head_of(phrase: str) -> str:
    """Return `the nurse` for `the nurse on nights`."""
    return _split_head(phrase)[0]


def without_determiner(phrase: str) -> str:
    """Return `voter` for `a voter`. A name such as `Dad` stays as it is."""
    determiner = _DETERMINER.match(phrase)
    return phrase[determiner.end() :] if determiner and phrase != determiner[0] else phrase


def is_name(phrase: str) -> bool:
    """Return whether a phrase is somebody's name, like `Dad`, and not a kind of person."""
    return phrase[:1].isupper() and without_determiner(phrase) == phrase


def _split_head(noun: str) -> tuple[str, str]:
    """Split `room for two` into `room` and ` for two`."""
    preposition = _PREPOSITION.search(noun)
    end = preposition.start() if preposition else len(noun)
    return noun[:end], noun[end:]


def _is_latin(noun: str) -> bool:
    return all(unicodedata.name(letter, "").startswith("LATIN") for letter in noun if letter.isalpha())
