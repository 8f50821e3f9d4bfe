"""All recordings in a text: a replay as it was saved, or codes with anything between them: a chat, a mail, a table."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from html import unescape
from pathlib import PurePath

from capgame.errors import CapgameError
from capgame.records.capreplay import Replay, is_replay, parse
from capgame.records.chat import with_what_was_said
from capgame.records.code import codes_in, decode, is_code
from capgame.records.links import without_address

_LINE = re.compile(r":\d+\Z")


@dataclass(frozen=True, slots=True)
class Recording:
    """`found` is what stands there, or why it is none."""

    name: str  # the file, or the line of a text: how messages call it
    found: Replay | CapgameError
    said: str = ""  # whose it is, by the text before it
    code: str = ""  # with all that stands behind it, where it is one: a week is read from that
    before: str = ""

    @property
    def who(self) -> str:
        return self.said or self.name

    @property
    def replay(self) -> Replay:
        """Raises what is wrong with it."""
        if isinstance(self.found, CapgameError):
            raise self.found
        return self.found


def recordings(text: str, name: str) -> list[Recording]:
    """At least one; `name` is how messages call the text. Of several codes each is named by its line."""
    codes = [] if is_replay(text) else codes_in(text)
    if not codes:
        return [_recording(name, lambda: parse(text, name))]
    found, end, line, author = [], 0, 1, ""
    for begin, code in codes:
        before = without_address(text[end:begin])
        author = last_author(before) or author
        line += before.count("\n")
        called = name if len(codes) == 1 else f"{name}:{line}"
        one = _recording(called, lambda: with_what_was_said(decode(code, called), before))  # noqa: B023 (called at once)
        found.append(replace(one, said=whose(before, author), code=code, before=before))
        end = begin
    return found


def told_apart(found: Sequence[Recording]) -> list[Recording]:
    """With a name for whoever has none but a file's: that without folder and ending, or as much as is no other's."""
    nameless = {one.name: list(dict.fromkeys(_names(one.name))) for one in found if not one.said}
    others = Counter(name for names in nameless.values() for name in names)
    others.update({one.said for one in found if one.said})
    called = {file: next((name for name in names if others[name] == 1), file) for file, names in nameless.items()}
    return [replace(one, said=one.said or called[one.name]) for one in found]


def _names(file: str) -> Iterator[str]:
    """From the shortest on: `anna`, `class/anna`, `anna.txt`, `class/anna.txt`; each with the line, if there is one."""
    bare = _LINE.sub("", file)
    whole, line = PurePath(bare), file[len(bare) :]
    for parts in ((*whole.parts[:-1], whole.stem), whole.parts):
        yield from (f"{PurePath(*parts[-count:])}{line}" for count in range(1, len(parts) + 1))


def _recording(name: str, read: Callable[[], Replay]) -> Recording:
    try:
        return Recording(name, read())
    except CapgameError as error:
        return Recording(name, error)


# ── Who sent a run, by the text around its code.
#
# Rules:
# 1. A row of a table that begins with a time says it itself; else it is whoever wrote the message, as chats note that.
# 2. Where nothing does, it is what stands in the line before the code, or before the text that came with it; or alone
#    in the line above.

WHO_MOST, LINE_MOST = 60, 200  # characters of a name, and of a line that are searched for one
BEFORE, BEHIND = " \t\r>\"'", " \t\r,;:|\"'`“‘(["  # a name: quotes of mails, and what joins it to a code

_TIME = r"\d{1,2}:\d\d(?::\d\d)?(?:\s?[ap]m\b)?"
_DATE = r"(?:\d{1,4}(?P<sep>[./-])\d{1,2}(?P=sep)\d{1,4},?[\sT]+)?"
_WHEN = rf"[\[(]?{_DATE}{_TIME}(?:[\])]|(?![\w:]))[\s,;|\"'–—-]*"
_NAME = r"(?P<name>[^\s:]+(?: [^\s:]+){0,2})"
_SAYS = re.compile(rf"{_WHEN}(?P<name>.*?):(?:\s|$)", re.IGNORECASE)  # `[20/12/2026, 16:05] Ben Miller: look`
_HEAD = re.compile(  # a line for `Mia  16:05`, `Mia — Today at 4:05 PM` or `Mia, [20.12.2026 16:05]`
    rf"{_NAME}(?:\s\s+|\s[–—-]\s|,\s(?=\[))(?:(?:yester|to)day at )?[\[(]?{_DATE}{_TIME}[\])]?", re.IGNORECASE
)
_OURS = re.compile("capgame replay|as a code:")  # the game's own words before a code
_EXPORTED = re.compile(r'(?:class="from_name">|"from": ")([^"<]+)')  # by Telegram, as HTML or JSON
_PLAIN = re.compile(rf"{_NAME}:(?:\s|$)")  # `Mia: look`


def last_author(text: str) -> str:
    """Who wrote the last message that begins in a text, as far as it says so."""
    if exported := _EXPORTED.findall(text):
        return unescape(exported[-1])
    return next(filter(None, map(_author_of, reversed(text.split("\n")))), "")


def _author_of(line: str) -> str:
    """By the line with which a chat begins a message."""
    line = line[:LINE_MOST].strip(BEFORE)
    found = _SAYS.match(line) or _HEAD.fullmatch(line)
    return found["name"] if found else ""


def whose(before: str, author: str) -> str:
    """Whose the code behind this text is; `author` wrote the message in which it stands, as far as that is known."""
    said, shared, _ = before.rpartition("#capgame ")
    above, _, line = (said if shared else before).rpartition("\n")
    line = _OURS.sub("", line).lstrip(BEFORE).rstrip(BEHIND)
    if row := _SAYS.match(f"{line} :"):
        name = row["name"]
    elif author or is_code(line):
        name = author
    elif line:
        name = found["name"] if (found := _PLAIN.match(line)) else line
    else:
        name = found["name"] if (found := _PLAIN.fullmatch(above.rpartition("\n")[2].strip(BEFORE))) else ""
    return " ".join(name.split())[:WHO_MOST]
