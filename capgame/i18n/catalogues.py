"""Reads the message catalogues: `NAME.po` for English, and `LANGUAGE/NAME.po` for translations.

Importing a full PO parser would delay the first frame, so this one reads only what our files use. A test checks that it
agrees with polib.
"""

from __future__ import annotations

import gettext
import re
from collections.abc import Callable, Iterator
from functools import cache
from pathlib import Path
from string import Formatter

CATALOGUE_FOLDER = Path(__file__).parent
ENGLISH = "en"
PSEUDO_LANGUAGE = "xx"  # accented English, a third longer: it reveals clipped and untranslated text
PROSE = "prose"  # the catalogue of level texts; their English is in the level files

Forms = tuple[str, ...]  # one text, or one per plural form

_TEXT = r'(?:".*"[ \t]*\n)+'
_ENTRY = re.compile(
    rf'^(#,.*fuzzy.*\n(?:#.*\n)*)?msgctxt "(.*)"[ \t]*\nmsgid ({_TEXT})(?:msgid_plural ({_TEXT}))?'
    rf"((?:msgstr(?:\[\d\])? {_TEXT})*)",
    re.MULTILINE,
)
_ESCAPED = {"n": "\n", "t": "\t", "r": "\r"}
_UNIT_CHOICE = re.compile(r"\[(any|add|remove|tickets|bank|register|counter|cart|feed|lock):([^|\]]*)\|([^\]]*)\]")
_FORM = re.compile(rf"msgstr(?:\[\d\])? ({_TEXT})")


@cache
def languages() -> tuple[str, ...]:
    """Return the codes of English and of every language that has a folder here."""
    return (ENGLISH, *sorted(path.parent.name for path in CATALOGUE_FOLDER.glob("*/words.po")))


@cache
def catalogue(room: str) -> dict[str, Forms]:
    """Return the English messages of the catalogue named `room`, by id."""
    text = (CATALOGUE_FOLDER / f"{room}.po").read_text(encoding="utf-8")
    return {id_: english for id_, english, _ in _entries(without_unit(text))}


@cache
def translation(language: str, room: str) -> dict[str, Forms]:
    """Return the translated messages of the catalogue named `room`: by id, or for level texts by their English.

    A message whose English has changed since it was translated is left out, because it may no longer be true.
    """
    if language == PSEUDO_LANGUAGE:
        return {id_: tuple(map(pseudo_translate, forms)) for id_, forms in catalogue(room).items()}
    entries = _translated_entries(language, room)
    if room == PROSE:
        return {english[0]: translated for _, english, translated in entries}
    current = catalogue(room)
    return {
        id_: tuple(map(without_unit, translated))
        for id_, english, translated in entries
        if current.get(id_) == tuple(map(without_unit, english))
    }


@cache
def unit_messages(language: str, room: str) -> dict[str, tuple[str, Forms]]:
    """Return the messages that read differently if a level names its unit, by id: the workload and the forms."""
    if language == ENGLISH:
        written = {id_: english for id_, english, _ in _entries(_read(CATALOGUE_FOLDER / f"{room}.po"))}
    else:
        written = {id_: translated for id_, _, translated in _translated_entries(language, room)}
    messages = {}
    for id_, forms in written.items():
        if choice := _UNIT_CHOICE.search("".join(forms)):
            messages[id_] = choice[1], tuple(map(with_unit, forms))
    return messages


def without_unit(text: str) -> str:
    """Reduce each `[tickets:a seat|{a_unit}]` to its first wording."""
    return _UNIT_CHOICE.sub(r"\2", text) if "[" in text else text


def with_unit(text: str) -> str:
    """Reduce each `[tickets:a seat|{a_unit}]` to its second wording."""
    return _UNIT_CHOICE.sub(r"\3", text)


@cache
def plural_rule(language: str) -> Callable[[int], int]:
    """Return the function that maps a count to the index of its plural form. Raise ValueError for an invalid rule."""
    header = _read(CATALOGUE_FOLDER / language / "words.po").replace('"\n"', "")  # editors wrap it
    rule = re.search(r"\bplural=([^;\\]+)", header)
    return gettext.c2py(rule[1] if rule else "n != 1")


def placeholders_in(text: str) -> set[str]:
    """Return the names of a message's parameters. Raise ValueError for an unclosed brace."""
    return {name for _, name, _, _ in Formatter().parse(text) if name is not None}


def _read(path: Path) -> str:
    """Return a translation file's text, or nothing if it is unreadable; `capgame words` reports that."""
    try:
        return path.read_text(encoding="utf-8")
    except OSError, UnicodeError:
        return ""


def _translated_entries(language: str, room: str) -> Iterator[tuple[str, Forms, Forms]]:
    """Yield the id, the English forms and the translated forms of each entry that is fully translated."""
    for id_, english, msgstr in _entries(_read(CATALOGUE_FOLDER / language / f"{room}.po")):
        translated = tuple(map(_unquote, _FORM.findall(msgstr)))
        if translated and all(translated):
            yield id_, english, translated


def _entries(text: str) -> Iterator[tuple[str, Forms, str]]:
    """Yield each entry's id, English forms and raw `msgstr` lines. A fuzzy entry counts as untranslated."""
    for fuzzy, id_, singular, plural, msgstr in _ENTRY.findall(text + "\n"):
        yield id_, (_unquote(singular), _unquote(plural)) if plural else (_unquote(singular),), "" if fuzzy else msgstr


def _unquote(quoted: str) -> str:
    text = quoted.rstrip()[1:-1]
    if "\n" in text:  # an editor has wrapped it
        text = re.sub(r'"[ \t]*\n"', "", text)
    return re.sub(r"\\(.)", lambda match: _ESCAPED.get(match[1], match[1]), text) if "\\" in text else text


_ACCENTS = str.maketrans("aeiouyAEIOUY", "áéîõüýÁÉÎÕÜÝ")
_UNTRANSLATED = re.compile(r"(\{[^{}]*\}|`[^`]*`)")  # parameters, and commands that the player types


def pseudo_translate(text: str) -> str:
    """Accent every vowel, and double some of them."""
    parts = _UNTRANSLATED.split(text)
    for index in range(0, len(parts), 2):
        letters = parts[index].translate(_ACCENTS)
        extra = (len(letters) + 1) // 3
        parts[index] = re.sub("[áéîõüýÁÉÎÕÜÝ]", r"\g<0>\g<0>", letters, count=extra) if extra else letters
    return "".join(parts)
