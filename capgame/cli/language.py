"""Chooses the language of a command's output.

1. Output for scripts is English: `--json`, `--junit`, `--csv`, completions, and the schema unless `--lang` is given. So
   is output with `--ink ascii`, or to a stream that cannot encode the language.
2. Otherwise the first of these that is set wins: `--lang`, $CAPGAME_LANG, the player's setting, the locale.
"""

from __future__ import annotations

import json
import os
import sys
from collections.abc import Sequence
from itertools import pairwise

from capgame.errors import BadInput, Problem
from capgame.i18n import (
    ENGLISH,
    LANGUAGE_VARIABLE,
    find_language,
    join_names,
    languages,
    locale_language,
    native_name,
    tr,
)
from capgame.runtime.saves_folder import saves_folder

LANGUAGE_FLAG = "--lang"


def choose_language(argv: Sequence[str]) -> tuple[str, list[str]]:
    """Return the language to use, and the command line without `--lang`. Raises BadInput."""
    end = argv.index("--") if "--" in argv else len(argv)  # arguments after `--` belong to another program
    args = [
        part for word in argv[:end] for part in (word.split("=", 1) if word.startswith(f"{LANGUAGE_FLAG}=") else [word])
    ]
    requested = None
    while LANGUAGE_FLAG in args:
        index = args.index(LANGUAGE_FLAG)
        requested = "".join(args[index + 1 : index + 2])
        del args[index : index + 2]
    language = _requested_language(requested) or _saved_language(_option_value("--saves", args)) or locale_language()
    needs_english = (
        any(word.partition("=")[0] in {"--json", "--junit", "--csv"} for word in args)
        or _option_value("--ink", args) == "ascii"
        or ((args[:1] == ["completion"] or (args[:1] == ["schema"] and not requested)) and "--help" not in args)
    )
    if needs_english or not _stdout_can_encode(language):
        language = ENGLISH
    return language, [*args, *argv[end:]]


def _requested_language(requested: str | None) -> str | None:
    source = LANGUAGE_FLAG
    if requested is None:
        source = f"${LANGUAGE_VARIABLE}"
        requested = os.environ.get(LANGUAGE_VARIABLE) or None
    if requested is None:
        return None
    language = find_language(requested)
    if language is None:
        advice = tr("words.name-one", languages=join_names(languages(), "or"))
        raise BadInput(Problem(source, requested, tr("words.a-language"), advice))
    return language


def _saved_language(folder: str | None) -> str | None:
    """Return the language in the player's settings, or None."""
    try:  # `Progress` would import the whole game. A damaged save is reported by the commands that need it.
        save = (saves_folder(folder) / "progress.json").read_bytes()
        language = json.loads(save)["player"]["settings"]["language"]
    except BadInput, OSError, ValueError, LookupError, TypeError, RuntimeError:
        return None
    return language if language in languages() else None


def _option_value(flag: str, argv: Sequence[str]) -> str | None:
    for word, following in pairwise([*argv, None]):
        if word == flag:
            return following
        if word and word.startswith(f"{flag}="):
            return word.partition("=")[2]
    return None


def _stdout_can_encode(language: str) -> bool:
    try:
        native_name(language).encode(getattr(sys.stdout, "encoding", None) or "utf-8")
    except UnicodeError, LookupError:
        return False
    return True
