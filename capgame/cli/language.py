"""Which language a command speaks.

Rules:
1. What a script reads is English: `--json`, `--junit`, `--csv`, completions, and a schema unless `--lang` asks for its
   hints in another language. So is a terminal without other letters.
2. Else the first that names a language decides: `--lang`, $CAPGAME_LANG, the player's setting, the locale.
"""

from __future__ import annotations

import json
import os
import sys
from collections.abc import Sequence
from itertools import pairwise

from capgame.errors import BadInput, Problem
from capgame.files import saves_folder
from capgame.words import ENGLISH, VARIABLE, language_named, language_of_locale, languages, listed, own_name, say

FLAG = "--lang"
SAVE_MAX = 4_000_000  # bytes


def chosen(words: Sequence[str]) -> tuple[str, list[str]]:
    """The language of a command line, and the line without `--lang`, which every command takes. Raises BadInput."""
    end = words.index("--") if "--" in words else len(words)  # what follows is another program's
    own = [part for word in words[:end] for part in (word.split("=", 1) if word.startswith(f"{FLAG}=") else [word])]
    named = None
    while FLAG in own:
        place = own.index(FLAG)
        named = "".join(own[place + 1 : place + 2])
        del own[place : place + 2]
    language = _asked_for(named) or _set(_value("--saves", own)) or language_of_locale()
    plain = (
        any(word.partition("=")[0] in {"--json", "--junit", "--csv"} for word in own)
        or _value("--ink", own) == "ascii"
        or ((own[:1] == ["completion"] or (own[:1] == ["schema"] and not named)) and "--help" not in own)
    )
    return ENGLISH if plain or not _can_print(language) else language, [*own, *words[end:]]


def _asked_for(named: str | None) -> str | None:
    by, named = (FLAG, named) if named is not None else (f"${VARIABLE}", os.environ.get(VARIABLE) or None)
    if named is None:
        return None
    language = language_named(named)
    if language is None:
        advice = say("words.name-one", languages=listed(languages(), "or"))
        raise BadInput(Problem(by, named, say("words.a-language"), advice))
    return language


def _set(folder: str | None) -> str | None:
    """What the player chose in the settings."""
    try:  # `Progress` would load the whole game; whoever needs the save tells what is wrong with it
        with (saves_folder(folder) / "progress.json").open("rb") as file:
            kept = json.loads(file.read(SAVE_MAX))["player"]["settings"]["language"]
    except (BadInput, OSError, ValueError, LookupError, TypeError, RuntimeError):
        return None
    return kept if kept in languages() else None


def _value(flag: str, words: Sequence[str]) -> str | None:
    for word, following in pairwise([*words, None]):
        if word == flag:
            return following
        if word and word.startswith(f"{flag}="):
            return word.partition("=")[2]
    return None


def _can_print(language: str) -> bool:
    try:
        own_name(language).encode(getattr(sys.stdout, "encoding", None) or "utf-8")
    except (UnicodeError, LookupError):
        return False
    return True
