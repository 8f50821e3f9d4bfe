"""Advice for a value that YAML misreads because it lacks quotes.

Cuts start with `*` or `[` or contain `|` or `~`, and prose may contain `: `. YAML gives these its own meanings, and its
errors do not mention missing quotes.
"""

from __future__ import annotations

import re

from capgame.i18n import tr
from capgame.levels.yaml.tree import double_quote

# These patterns find the value that the author meant: alone on its line, inside braces up to the next key or closing
# brace, or as a list item.
_BLOCK_VALUE = re.compile(r"^ *(?:- +)*(?P<key>[\w.~-]+): +(?P<value>[^\s'\"{].*?) *(?: #.*)?$")
_FLOW_VALUE = re.compile(r"(?P<key>[\w.~-]+): +(?P<value>[^\s'\"{].*?)(?= *(?:, *[\w.~-]+: |\}|$))")
_LIST_ITEM = re.compile(r"^ *(?:- +)+(?P<value>[^\s'\"{-].*?) *$")
_NEEDS_QUOTES = re.compile(r"^[*&!\[\]{}%@`|>?]|[|~\[]|-/|->|: ")
_CUT_OPERATOR = re.compile(r"[|~]|-/|->")
_WITH_APOSTROPHE = re.compile(r"(?:: |- |[\[,] ?)'((?:[^']|'')*+(?<=\w)'(?! *(?:[,}\]#:]|$)).*?)'(?= *(?:[,}\]#]|$))")
_APOSTROPHES_MAX = 100  # the search takes quadratic time
_CUT_KEYS = ("cut", "partition", "link")


def quoting_advice(line: str, column: int) -> str:
    """Return advice such as `put it in quotes: cut: "* -/> n1"` for the value at or before `column` (from 1), or ""."""
    braced = [candidate for candidate in _FLOW_VALUE.finditer(line) if candidate.start() < column]
    if match := _BLOCK_VALUE.match(line) or (braced[-1] if braced else None):
        key, value = match["key"], match["value"]
        if key in _CUT_KEYS:
            value = re.sub(r" *, *", " ", value)  # the cut language has no commas
        return _advice_if_misread(f"{key}: ", value)
    item = _LIST_ITEM.match(line)
    return _advice_if_misread("- ", item["value"]) if item else ""


def apostrophe_advice(line: str) -> str:
    """Return advice for a text in single quotes that an apostrophe ends early, or ""."""
    match = _WITH_APOSTROPHE.search(line) if line.count("'") <= _APOSTROPHES_MAX else None
    return tr("loader.use-double-quotes", text=double_quote(match[1].replace("''", "'"))) if match else ""


def _advice_if_misread(head: str, value: str) -> str:
    if value.startswith("[") and not _CUT_OPERATOR.search(value) and value.count("[") != value.count("]"):
        return ""  # a list that lacks a bracket
    return tr("loader.quote-this", text=head + double_quote(value)) if _NEEDS_QUOTES.search(value) else ""
