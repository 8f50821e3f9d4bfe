"""Key events as the bindings name them, whatever the keyboard layout, input method or terminal protocol.

A key of a non-Latin layout acts as the US key in the same position, and a full-width character as its ASCII form. Only
the name of the key changes: text fields still receive the character that was typed.
"""

from __future__ import annotations

import unicodedata
from collections.abc import Collection

from textual import events

from capgame.tui.textual_internals.common import KITTY_MODIFIER_KEYS, character_to_key

# The kitty keyboard protocol reports these when they are pressed alone, before the key that they modify.
MODIFIER_KEYS = frozenset((*KITTY_MODIFIER_KEYS, "caps_lock", "num_lock", "scroll_lock"))
# It also has names of its own for the keypad.
KEYPAD_KEYS = {
    "add": "+",
    "subtract": "-",
    "multiply": "*",
    "divide": "/",
    "decimal": ".",
    "separator": ",",
    "equal": "=",
}

# Pairs of strings: a layout's characters, and those of the US keys in the same positions.
LAYOUTS = {
    "Russian": ("ёйцукенгшщзхъфывапролджэячсмитьбю", "`qwertyuiop[]asdfghjkl;'zxcvbnm,."),
    "Russian, shifted": ("ЁЙЦУКЕНГШЩЗХЪФЫВАПРОЛДЖЭЯЧСМИТЬБЮ", '~QWERTYUIOP{}ASDFGHJKL:"ZXCVBNM<>'),
    "Ukrainian": ("їієЇІЄ", "]s'}S\""),
    "Greek": ("ςερτυθιοπασδφγηξκλζχψωβνμ", "wertyuiopasdfghjklzxcvbnm"),
    "Greek, shifted": ("ΕΡΤΥΘΙΟΠΑΣΔΦΓΗΞΚΛΖΧΨΩΒΝΜ", "ERTYUIOPASDFGHJKLZXCVBNM"),
    "Hebrew": ("קראטוןםפשדגכעיחלךףזסבהנמצתץ", "ertyuiopasdfghjkl;zxcvbnm,."),
    "Arabic": ("ضصثقفغعهخحجدشسيبلاتنمكطئءؤرىةوزظ؟", "qwertyuiop[]asdfghjkl;'zxcvnm,./?"),
    "Korean": ("ㅂㅈㄷㄱㅅㅛㅕㅑㅐㅔㅁㄴㅇㄹㅎㅗㅓㅏㅣㅋㅌㅊㅍㅠㅜㅡ", "qwertyuiopasdfghjklzxcvbnm"),
    "Korean, shifted": ("ㅃㅉㄸㄲㅆㅒㅖ", "QWERTOP"),
    "Chinese and Japanese punctuation": ("。、【】「」『』《》・ー", ".\\[][]{}<>/-"),
}
# What the digit keys type without a modifier. These can't act as the digits: `é` is on 2 in France and on 0 in Czechia,
# where `+`, a key of the game, is on 1.
DIGIT_ROWS = {
    "French": "&é\"'(-è_çà",
    "Belgian": "&é\"'(§è!çà",
    "Czech": "+ěščřžýáíé",
    "Slovak": "+ľščťžýáíé",
    "Lithuanian": "ąčęėįšųū",
}
_DIGIT_ROW_CHARACTERS = frozenset("".join(DIGIT_ROWS.values())) - frozenset("+-!")  # the game's keys on some screens
_US_KEYS = {character: us for pair in LAYOUTS.values() for character, us in zip(*pair, strict=True)}


def normalize_key(event: events.Key, rebound: Collection[str] = ()) -> events.Key | None:
    """Return the event under the name that bindings use, or None for a modifier alone.

    `rebound` are the keys that the player has bound, which keep their names.
    """
    *modifiers, name = event.key.split("+")
    if name in MODIFIER_KEYS:
        return None
    if event.key in rebound:
        return event
    character = " " if event.character in ("\u3000", "\xa0") else event.character  # text fields drop other spaces
    if character == " ":
        name = "space"
    if name in KEYPAD_KEYS:
        character = None if modifiers else character or KEYPAD_KEYS[name]
        name = character_to_key(character or KEYPAD_KEYS[name])
    elif modifiers == ["shift"] and len(name) == 1 and name.islower():  # a terminal that sends no text with the key
        modifiers, name, character = [], name.upper(), name.upper()
    typed = character if character and not modifiers else name
    if to_us_key(typed) != typed:
        name = character_to_key(to_us_key(typed))
    key = "+".join((*modifiers, name))
    return event if (key, character) == (event.key, event.character) else events.Key(key, character)


def to_us_key(character: str) -> str:
    """Return what the same key types on a US keyboard; the character itself if that is not known."""
    if len(character) != 1 or character.isascii():
        return character
    if character in _US_KEYS:
        return _US_KEYS[character]
    if unicodedata.east_asian_width(character) == "F" and (plain := unicodedata.normalize("NFKC", character)).isascii():
        return plain
    return str(unicodedata.decimal(character, character))


def shares_key_with_digit(event: events.Key) -> bool:
    """Return whether some layout has the typed character on a digit's key, also with Caps Lock."""
    return (event.character or "").lower() in _DIGIT_ROW_CHARACTERS


def is_unmapped(event: events.Key) -> bool:
    """Return whether the event typed a character that no Latin layout has, and for which no US key is known."""
    character = to_us_key(event.character or "")[:1]
    if not event.is_printable or character <= "\xff":
        return False
    return unicodedata.category(character) != "Sc" and not unicodedata.name(character, "").startswith("LATIN")
