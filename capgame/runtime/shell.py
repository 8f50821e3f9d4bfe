"""Quoting for the commands that capgame prints for a person to paste.

Double quotes mean the same to sh, fish, cmd.exe and PowerShell, so a command from a report or a CI log works wherever
it is pasted. Only a word that some shell would expand inside double quotes is quoted for this platform alone.
"""

from __future__ import annotations

import re
import shlex
import sys
from collections.abc import Iterable

_BARE = re.compile(r"[\w+:./-][\w+:./@=,-]*")
_EXPANDED = re.compile(r'["$`\\!\n]|%\w+%')
_BACKSLASHES_BEFORE_QUOTE = re.compile(r'(\\+)(?=["%]|\Z)')


def quote(word: str) -> str:
    if _BARE.fullmatch(word):
        return word
    if not _EXPANDED.search(word):
        return f'"{word}"'
    return _quote_for_cmd(word) if sys.platform == "win32" else shlex.quote(word)


def join(words: Iterable[str]) -> str:
    return " ".join(map(quote, words))


def as_operand(path: str) -> str:
    """Return a path that no command takes for an option. A lone `-` stays standard input."""
    return f"./{path}" if path.startswith("-") and path != "-" else path


def _quote_for_cmd(word: str) -> str:
    # A doubled quote keeps cmd.exe inside the quotes, where `\"` would expose a later `&` or `>` to it.
    escaped = _BACKSLASHES_BEFORE_QUOTE.sub(r"\1\1", word).replace('"', '""')
    # cmd.exe expands %NAME% inside quotes too, but knows no variable that has quotes in its name.
    return '"' + escaped.replace("%", '"%"') + '"'
