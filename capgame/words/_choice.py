"""Which language a name means, and which one the terminal's locale asks for."""

from __future__ import annotations

import locale
import os
import sys
from collections.abc import Mapping

from capgame.words._catalogues import ENGLISH, MADE_UP, languages
from capgame.words._speech import say, speaking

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
    """What a language calls itself."""
    with speaking(language):
        return say("words.own-name")
