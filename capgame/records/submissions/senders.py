"""Guess who sent a share code from the text around it.

1. A table row that starts with a time names its own sender. Otherwise the sender is the author of the chat message.
2. Failing that, it is the text before the code (or before its share text) on the same line, or a name alone on the line
   above.

A guess only labels a run. `copies.py` never removes one because of it.
"""

from __future__ import annotations

import re
from functools import cache
from html import unescape

from capgame.i18n import catalogue, languages, translation
from capgame.records.share_code import contains_code

NAME_LENGTH_MAX, SEARCHED_LINE_MAX = 60, 200  # in characters
NAME_WORDS_MAX = 5
# Stripped from around a name: e-mail quoting, and the punctuation that joins it to a code.
LEADING_JUNK, TRAILING_JUNK = " \t\r>\"'", " \t\r,;:|\"'`“‘([<"

_TIME = r"\d{1,2}:\d\d(?::\d\d)?(?:\s?[ap]m\b)?"
_DATE = r"(?:\d{1,4}(?P<sep>[./-])\d{1,2}(?P=sep)\d{1,4},?[\sT]+)?"
_TIMESTAMP = rf"[\[(]?{_DATE}{_TIME}(?:[\])]|(?![\w:]))[\s,;|\"'–—-]*"
_NAME = r"(?P<name>[^\s:]+(?: [^\s:]+){0,2})"
# `[20/12/2026, 16:05] Ben Miller: look`
_TIMESTAMPED_MESSAGE = re.compile(rf"{_TIMESTAMP}(?P<name>.*?):(?:\s|$)", re.IGNORECASE)
_MESSAGE_HEADER = re.compile(  # a line for `Mia  16:05`, `Mia — Today at 4:05 PM` or `Mia, [20.12.2026 16:05]`
    rf"{_NAME}(?:\s\s+|\s[–—-]\s|,\s(?=\[))(?:(?:yester|to)day at )?[\[(]?{_DATE}{_TIME}[\])]?", re.IGNORECASE
)
_DATED_HEADER = re.compile(rf"(?=\[\d+[./-]){_TIMESTAMP}{_NAME}", re.IGNORECASE)  # `[12/20/2026 4:05 PM] Mia`
_FORWARDED_HEADER = re.compile(r"^[> \t]{0,20}From:(.{1,200})$", re.MULTILINE)
_ADDRESS = re.compile(r"(?:mailto:)?([^\s<>()\[\]\",;:@]+@[^\s<>()\[\]\",;:@]+)")
_QUOTED_NAME = re.compile(r'"((?:[^"\\]|\\.)*+)"|\(((?:[^()\\]|\\.)*+)\)')  # a quoted string, or a comment
_CODE_LABELS = ("capgame replay", "capgame try", "as a code:")  # all that the game has ever printed before a code
_TELEGRAM_SENDER = re.compile(r'(?:class="from_name">|"from": ")([^"<]+)')  # by Telegram, as HTML or JSON
_NAME_PREFIX = re.compile(rf"{_NAME}:(?:\s|$)")  # `Mia: look`


@cache
def _code_label_pattern() -> re.Pattern[str]:
    """Return a pattern for the game's labels before a code, in all languages, since a chat may mix them."""
    translated = (
        forms[0] for language in languages()[1:] if (forms := translation(language, "cli").get("cli.as-code"))
    )
    labels = (text.partition("{")[0].strip() for text in (*catalogue("cli")["cli.as-code"], *translated))
    return re.compile("|".join(map(re.escape, filter(None, (*_CODE_LABELS, *labels)))))


def last_author(text: str) -> str:
    """Return the author of the last chat message that starts in a text, or ""."""
    if exported := _TELEGRAM_SENDER.findall(text):
        return unescape(exported[-1])
    return next(filter(None, map(_author_of_line, reversed(text.split("\n")))), "")


def _author_of_line(line: str) -> str:
    """Return the author if the line is the header of a chat message, otherwise ""."""
    line = line[:SEARCHED_LINE_MAX].strip(LEADING_JUNK)
    match = _TIMESTAMPED_MESSAGE.match(line) or _MESSAGE_HEADER.fullmatch(line) or _DATED_HEADER.fullmatch(line)
    return match["name"] if match else ""


def guess_sender(before: str, author: str) -> str:
    """Return the sender of the code that follows `before`, or "". `author` wrote the enclosing message, if known."""
    before_share_text, has_share_text, _ = before.rpartition("#capgame ")
    above, _, line = (before_share_text if has_share_text else before).rpartition("\n")
    line = _code_label_pattern().sub("", line).lstrip(LEADING_JUNK).rstrip(TRAILING_JUNK)
    if row := _TIMESTAMPED_MESSAGE.match(f"{line} :"):
        name = row["name"]
    elif author or contains_code(line):
        name = author
    elif line:
        name = match["name"] if (match := _NAME_PREFIX.match(line)) else line
    else:
        name = match["name"] if (match := _NAME_PREFIX.fullmatch(above.rpartition("\n")[2].strip(LEADING_JUNK))) else ""
    return tidy_name(name)


def forwarded_author(text: str) -> str:
    """Return the name in a text's last `From:` line, as a forwarded or pasted mail has, or ""."""
    headers = _FORWARDED_HEADER.findall(text)
    return tidy_name(next(filter(None, split_address(headers[-1])), "")) if headers else ""


def split_address(header: str) -> tuple[str, str]:
    """Return the name and the address in a `From:` header. Unlike `parseaddr`, this keeps `Wang, Anna` whole."""
    matches = list(_ADDRESS.finditer(header))
    if not matches:
        return _unquote(header, '"'), ""
    before, after = header[: matches[-1].start()].rstrip(" \t\r\n<[("), header[matches[-1].end() :].lstrip(" >]")
    return _unquote(before, "\"'<[(") or _unquote(after, ">])("), matches[-1][1].lower()


def _unquote(name: str, punctuation: str) -> str:
    """Remove the punctuation around a name and, inside quotes or a comment, the backslashes (RFC 5322, 3.2.1)."""
    name = name.strip()
    if "\\" in name and (quoted := _QUOTED_NAME.match(name)):
        return re.sub(r"\\(.)", r"\1", quoted[1] or quoted[2] or "") + name[quoted.end() :]
    return name.strip(f" \t\r\n{punctuation}")


def looks_like_name(text: str) -> bool:
    """Return whether a text could be a name, as opposed to `Here is my run`."""
    words = text.split()
    return any(map(str.isalnum, text)) and len(words) <= NAME_WORDS_MAX and not (words[1:] and words[-1].islower())


def credit(label: str, sender: str) -> str:
    """Return `Ada (Tutor)` for a run that its sender labels with another name."""
    return f"{label} ({sender})" if label and sender and label != sender else sender or label


def tidy_name(name: str) -> str:
    return " ".join(name.split())[:NAME_LENGTH_MAX]
