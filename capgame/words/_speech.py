"""Sentences as they are said, in the one language that this process speaks."""

from __future__ import annotations

import locale
import os
import re
import sys
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from functools import cache, lru_cache, reduce
from string import Formatter
from typing import Any

from capgame.words._catalogues import ENGLISH, MADE_UP, PROSE, catalogue, languages, made_up, plural, translation

_language = ENGLISH


def spoken() -> str:
    """The language of this process."""
    return _language


def speak(language: str) -> None:
    """From now on."""
    global _language
    _language = language


@contextmanager
def speaking(language: str) -> Iterator[None]:
    """For a while; then as before, whatever was spoken meanwhile."""
    before = _language
    speak(language)
    try:
        yield
    finally:
        speak(before)


def say(id_: str, /, **named: Any) -> str:
    """A sentence with what it tells of; in English where the language lacks it."""
    if _language != ENGLISH and (own := translation(_language, id_.partition(".")[0]).get(id_)):
        try:
            return _filled(own[plural(_language)(named["count"]) if len(own) > 1 else 0], named)
        except (LookupError, ValueError):
            pass  # a translator's slip ends no game: `capgame words` tells of it
    return _english(id_, named)


def _english(id_: str, named: dict[str, Any]) -> str:
    forms = catalogue(id_.partition(".")[0])[id_]
    return forms[len(forms) > 1 and named["count"] != 1].format_map(named)


def _entry(id_: str, named: dict[str, Any]) -> str:
    """The text of the catalogue that `say` fills in."""
    room = id_.partition(".")[0]
    if _language != ENGLISH and (own := translation(_language, room).get(id_)):
        with suppress(LookupError, ValueError):
            _filled(form := own[plural(_language)(named["count"]) if len(own) > 1 else 0], named)
            return form
    forms = catalogue(room)[id_]
    return forms[len(forms) > 1 and named["count"] != 1]


def begun(id_: str, /, **named: Any) -> str:
    """As `say`, with a capital, unless a name comes first: `n3` is never `N3`."""
    said = say(id_, **named)
    return said if _entry(id_, named).startswith("{") else capital(said)


def around(id_: str, name: str, /, **named: Any) -> tuple[str, str]:
    """What a sentence says before and behind one of its names, for a painter who sets that off."""
    before, place, _ = _entry(id_, named).partition(f"{{{name}}}")
    said, end = say(id_, **named), len(_filled(before + place, named))
    return said[: end - len(named[name])], said[end:]


class _Later(str):
    """Its English, but for `str()` and formatting."""

    _id: str
    _named: dict[str, Any]

    def __str__(self) -> str:
        return say(self._id, **self._named)

    def __format__(self, spec: str) -> str:
        return format(str(self), spec)


def later(id_: str, /, **named: Any) -> str:
    """A sentence for a table that is made at import. It is said when `str()` or a format asks, also that of another
    sentence; to all else (`==`, `+`, `join`, JSON) it is its English."""
    with speaking(ENGLISH):  # what it tells of may be one of these as well
        text = _Later(_english(id_, named))
    text._id, text._named = id_, named
    return text


def prose(text: str) -> str:
    """What a level says, for a reader. It is looked up by its English, so a level stays what its file has: its hash,
    its recordings and what is saved of it know of no language."""
    if _language == ENGLISH:
        return text
    if _language == MADE_UP:
        return made_up(text)
    return translation(_language, PROSE).get(" ".join(text.split()), (text,))[0]


def term(word: str) -> str:
    """A word that is an id in code and is shown as well: a role, a state, a kind of operation. Somebody's own strategy
    may bring others, and those stay as they are."""
    return say(f"terms.{word}") if f"terms.{word}" in catalogue("terms") else word


def reason(text: str) -> str:
    """Why a node has refused, for a reader. One that reads badly is shown as `refusals.shown-ID`; those of somebody's
    own strategy stay as they are."""
    id_, named = known_reason(text)
    if not id_:
        return text
    shown = f"refusals.shown-{id_.partition('.')[2]}"
    if "why" in named:  # `shown-ID-ID`, where it reads badly with that reason in it
        both = f"{shown}-{known_reason(named['why'])[0].partition('.')[2]}"
        shown = both if both in catalogue("refusals") else shown
    told = {name: reason(it) if name == "why" else it for name, it in named.items()}
    return say(shown if shown in catalogue("refusals") else id_, **told)


_NAMED = dict.fromkeys(("target", "name"), r"\S+")  # "my backend is down" is not about one of our nodes


@lru_cache(maxsize=1024)
def known_reason(text: str) -> tuple[str, Mapping[str, str]]:
    """Its id in the room `reasons` and what it names; no id, where it is none of ours. Histories and digests hold a
    reason as a frozen text, so that is all there is to know it by."""
    for id_, parts in _reasons():
        if all(own in text for own, _ in parts):  # patterns take long to make, and a run needs few of them
            pattern = "".join(
                re.escape(own) + (f"(?P<{name}>{_NAMED.get(name, '.+?')})" if name else "") for own, name in parts
            )
            if found := re.fullmatch(pattern, text):
                return id_, found.groupdict()
    return "", {}


@cache
def _reasons() -> list[tuple[str, list[tuple[str, str | None]]]]:
    """Those with more words of their own first: `{node} is not the tail` before `{node} is not the {place}`."""
    found = [(id_, [part[:2] for part in Formatter().parse(text)]) for id_, (text,) in catalogue("reasons").items()]
    return sorted(found, key=lambda one: -sum(len(own) for own, _ in one[1]))


def phrase(marks: str, *clauses: object) -> str:
    """Clauses with nothing but punctuation around them, as the language sets it: `phrase("{}: {}.", who, why)`."""
    if _language == ENGLISH:
        return marks.format(*clauses)
    place = iter(range(len(clauses)))
    own = re.sub(r"\{\}|[:;,] | \(|\)|\. ?", lambda it: _mark(it[0]) or f"{{{next(place)}}}", marks)
    return _filled(own, {str(number): it for number, it in enumerate(clauses)}) if _parts(own) else own.format(*clauses)


_MARKS = {
    ": ": "words.colon", "; ": "words.semicolon", ", ": "words.pause", " (": "words.opening", ")": "words.closing",
    ".": "words.stop",
}  # fmt: skip


def _mark(english: str) -> str:
    if english == ". ":
        return say("words.stop") + " "
    return say(_MARKS[english]) if english in _MARKS else ""


def as_sentence(clause: str) -> str:
    """A clause that stands alone: with a capital and a full stop."""
    return phrase("{}.", capital(clause))


def capital(text: str) -> str:
    """A clause at the head of a sentence."""
    text = str(text)
    return text[:1].upper() + text[1:]


def joined(*sentences: str) -> str:
    """Sentences one after the other; empty ones are left out."""
    found = [str(sentence) for sentence in sentences if sentence]
    if _language == ENGLISH:
        return " ".join(found)
    return reduce(lambda told, more: _seam(f"{told} ", more), found) if found else ""


def listed(names: Sequence[str], last: str = "and") -> str:
    """Names as a sentence lists them: "n1, n2 and n3". `last` is "and" or "or"; without one there are only commas."""
    if len(names) < 2:
        return "".join(map(str, names))
    others = say("words.comma").join(map(str, names[:-1]))
    if last == "or":
        return say("words.or", others=others, last=names[-1])
    return say("words.and", others=others, last=names[-1]) if last else f"{others}{say('words.comma')}{names[-1]}"


def clauses(told: Sequence[str]) -> str:
    """Whole clauses as one sentence: not every language joins them as it joins names."""
    if len(told) < 2:
        return "".join(told)
    return say("words.and-also", others=say("words.pause").join(told[:-1]), last=told[-1])


def together(names: Sequence[str]) -> str:
    """Names as one item of a list: "n2, n3 and (n1, n4)"."""
    return say("words.together", names=listed(names, "")) if len(names) > 1 else listed(names)


def each(names: Sequence[str]) -> str:
    """The same without commas, where they would be taken for those around it: "n1 and n2 and n3"."""
    return reduce(lambda others, last: listed((others, last)), map(str, names)) if names else ""


# ── Blanks in Chinese: one between its letters and Latin ones or digits, none between two of its own or beside its
# punctuation. A translator cannot know which a name will be, so it is settled where the name is put in.

_WITHOUT_BLANKS = ("zh", "ja")
_HAN = re.compile(r"[\u3040-\u30ff\u3400-\u9fff]")
_MARK = re.compile(r"[\u3001-\u3011\uff01-\uff1f“”]")


def _filled(text: str, named: dict[str, Any]) -> str:
    parts = _parts(text)
    if parts is None:
        return text.format_map(named)
    told = ""
    for before, name, spec, conversion in parts:
        told = _seam(told, before)
        if name is not None:
            told = _seam(told, format(Formatter().convert_field(named[name], conversion), spec or ""))
    return told


@cache
def _parts(text: str) -> list[tuple[str, str | None, str | None, str | None]] | None:
    """None where no blank is in question."""
    if "{" not in text or not (_HAN.search(text) or _MARK.search(text)):
        return None
    return list(Formatter().parse(text))


def _seam(left: str, right: str) -> str:
    if not _language.startswith(_WITHOUT_BLANKS):  # others have “these” as well, and a blank before them
        return left + right
    before, after = left.rstrip(" "), right.lstrip(" ")
    if not before or not after or len(left) + len(right) - len(before) - len(after) > 1:  # several set columns apart
        return left + right
    ends = before[-1] + after[0]
    han = len(_HAN.findall(ends))
    if han == 2 or _MARK.search(ends):
        return before + after
    if han and any(end.isascii() and (end.isalnum() or end in "%`") for end in ends):
        return f"{before} {after}"
    return left + right


# ── Which language a name means, and which one the terminal's locale asks for.

VARIABLE = "CAPGAME_LANG"
TRADITIONAL = frozenset(("tw", "hk", "mo", "hant"))  # another script: its readers choose zh_CN themselves, if they like


def language_named(name: str) -> str | None:
    """Ours that is meant by `zh`, `zh-CN` or `zh_SG.UTF-8`."""
    wanted = name.partition(".")[0].partition("@")[0].replace("-", "_").lower()
    known = {language.lower(): language for language in (*languages(), MADE_UP)}
    first, *rest = wanted.split("_")
    if wanted in known or TRADITIONAL.intersection(rest):
        return known.get(wanted)
    return next((language for own, language in known.items() if own.partition("_")[0] == first), None)


def language_of_locale(environment: Mapping[str, str] = os.environ) -> str:
    """As gettext chooses: the first of $LANGUAGE that there is, else that of the locale, else English."""
    named = next((environment[name] for name in ("LC_ALL", "LC_MESSAGES", "LANG") if environment.get(name)), "")
    if not named and sys.platform == "win32":
        import ctypes

        named = locale.windows_locale.get(ctypes.windll.kernel32.GetUserDefaultUILanguage(), "")
    if named in {"C", "POSIX"}:
        return ENGLISH
    wishes = (*environment.get("LANGUAGE", "").split(":"), named)
    return next(filter(None, map(language_named, wishes)), ENGLISH)


def own_name(language: str) -> str:
    """What a language calls itself; its code, until it says."""
    if language == ENGLISH:
        return _english("words.own-name", {})
    return translation(language, "words").get("words.own-name", (language,))[0]
