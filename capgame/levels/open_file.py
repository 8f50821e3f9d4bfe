"""The file that an author has open: what it held when it was last read or saved, and what others do to it meanwhile.

Rules:
1. Nothing is written before the author saves, but the draft: the text as it stands, in a folder of the game's own. It
   outlives a crash and a terminal that hangs up, and goes when the file holds the same.
2. What somebody else has written meanwhile is never overwritten unseen; it is kept beside the file.
3. An editor may write a file in two goes, or take it away and put another in its place. So what has changed is believed
   once it stands still between two looks.
"""

from __future__ import annotations

import codecs
import hashlib
import os
import re
import stat
from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from difflib import SequenceMatcher
from pathlib import Path

from capgame.errors import BadInput, Problem
from capgame.files import free, replace, target
from capgame.levels.load import read_file
from capgame.levels.names import BYTES_MAX
from capgame.words import say

DRAFTS = "drafts"  # in the folder of saves
THEIRS = ".theirs"  # what a file held that was overwritten
Stamp = tuple[int, int, int]


class OpenFile:
    """`begins` is the text of a file that is not there yet. Raises BadInput where there is something else."""

    def __init__(self, path: Path, drafts: Path, begins: str = "") -> None:
        self.path = path
        self._stamp = self._seen = _stamp(path)
        self.known = _content(path) if self._stamp is not None else None  # None: there is no such file
        self.manuscript = Manuscript.of(begins.encode() if self.known is None else self.known)
        name = hashlib.sha256(str(target(path)).encode("utf-8", "surrogateescape")).hexdigest()[:12]
        self._draft = drafts / f"{path.stem[:60]}.{name}.yaml"

    def changed(self, text: str) -> bool:
        """Whether it is another text than that which was read, saved or begun with last."""
        return text != self.manuscript.text

    # ── saving

    @property
    def why_not(self) -> str:
        """Why it cannot be written, as far as that can be told without trying."""
        try:
            mode = self.path.stat().st_mode
        except OSError:
            return ""
        return (
            "" if mode & (stat.S_IWUSR | stat.S_IWGRP | stat.S_IWOTH) and os.access(self.path, os.W_OK) else "read-only"
        )

    @property
    def foreign(self) -> bytes | None:
        """What is there now, if somebody else wrote it."""
        found = _content(self.path) if self.path.exists() else None
        return None if found == self.known else found

    def save(self, text: str) -> Path | None:
        """Write it; where what is overwritten was kept, if somebody else wrote that. Raises BadInput, and then the file
        is as it was."""
        if why := self.why_not:
            raise self._refusal(why)
        data, theirs = self.manuscript.spelled(text), self.foreign
        kept = None
        try:
            if theirs is not None:
                kept = free(self.path.with_name(self.path.name + THEIRS))
                replace(kept, theirs)
            replace(self.path, data)
        except OSError as error:
            raise self._refusal((error.strerror or str(error)).lower()) from None
        self.take(data)
        self.drop_draft()
        return kept

    def _refusal(self, why: str) -> BadInput:
        return BadInput(Problem("file", str(self.path), say("loader.writable", why=why), say("loader.text-kept")))

    # ── others

    def look(self) -> bytes | None:
        """What somebody else has written since it was last read, once that stands still."""
        stamp = _stamp(self.path)
        steady, self._seen = stamp == self._seen, stamp
        if stamp is None or not steady or stamp == self._stamp:
            return None
        self._stamp = stamp
        with suppress(BadInput):
            return self.foreign
        return None

    def take(self, data: bytes) -> str:
        """This is what the file holds from now on; its text."""
        self.known, self.manuscript = data, Manuscript.of(data)
        self._stamp = self._seen = _stamp(self.path)
        return self.manuscript.text

    # ── the draft

    def draft(self) -> str | None:
        """Text that was never saved, if there is any that the file does not hold."""
        try:
            data = self._draft.read_bytes()
        except OSError:
            return None
        return None if data == self.known else Manuscript.of(data).text

    def keep_draft(self, text: str) -> None:
        """Raises OSError."""
        if self.changed(text):
            self._draft.parent.mkdir(parents=True, exist_ok=True)
            replace(self._draft, self.manuscript.spelled(text))
        else:
            self.drop_draft()

    def drop_draft(self) -> None:
        with suppress(OSError):
            self._draft.unlink(missing_ok=True)


def _content(path: Path) -> bytes:
    data = read_file(path, "level")
    if len(data) > BYTES_MAX:  # the rest was not read, and would be gone when it is saved
        expected = say("records.within-bytes", bytes_max=BYTES_MAX)
        raise BadInput(Problem("level", str(path), expected, say("loader.usual-size")))
    return data


def _stamp(path: Path) -> Stamp | None:
    try:
        found = path.stat()
    except OSError:
        return None
    return found.st_mtime_ns, found.st_size, found.st_ino


# ── A level's file as its author edits it: the text, and all else it takes to save the rest of it to the byte.
#
# Rules:
# 1. Whatever the bytes, there is a text: what is not Unicode is taken byte by byte. Whether it is a level is said
#    elsewhere, and of the bytes that would be saved.
# 2. Lines end in `\n` here. In the file each keeps its own end; a new one has the end that most have.
# 3. Editors end lines at more characters than YAML does. Those go about as `STAND_INS`, or saving would lose them.

MARKS = ((codecs.BOM_UTF8, "utf-8"), (codecs.BOM_UTF16_LE, "utf-16-le"), (codecs.BOM_UTF16_BE, "utf-16-be"))
NO_UNICODE = "latin-1"
_END = re.compile("\r\n|\n|\r")
_ENDS_FOR_OTHERS = "\v\f\x1c\x1d\x1e\x85\u2028\u2029"
STAND_INS = {ord(end): 0x10FF00 + place for place, end in enumerate(_ENDS_FOR_OTHERS)}  # nobody's characters
_BACK = {stand_in: end for end, stand_in in STAND_INS.items()}


@dataclass(frozen=True, slots=True)
class Manuscript:
    """A text, and how its file spells it. `ends` are those of its lines, in order."""

    text: str
    encoding: str = "utf-8"
    mark: bytes = b""
    ends: tuple[str, ...] = ()

    @classmethod
    def of(cls, data: bytes) -> Manuscript:
        mark, encoding = next((known for known in MARKS if data.startswith(known[0])), (b"", "utf-8"))
        try:
            whole = data[len(mark) :].decode(encoding)
        except UnicodeDecodeError:
            mark, encoding, whole = b"", NO_UNICODE, data.decode(NO_UNICODE)
        return cls(_END.sub("\n", whole).translate(STAND_INS), encoding, mark, tuple(_END.findall(whole)))

    def spelled(self, text: str) -> bytes:
        """The file with this text in it."""
        whole = self._with_ends(text).translate(_BACK)
        return self.mark + whole.encode(self.encoding_for(text), "replace")

    def encoding_for(self, text: str) -> str:
        """That of the file, unless the text has characters that it lacks."""
        if self.encoding == NO_UNICODE and any(ord(character) > 0xFF for character in text.translate(_BACK)):
            return "utf-8"
        return self.encoding

    def _with_ends(self, text: str) -> str:
        usual = Counter(self.ends).most_common(1)[0][0] if self.ends else "\n"
        if len({*self.ends}) < 2:
            return text.replace("\n", usual)
        lines, before = text.split("\n"), self.text.split("\n")
        ends = [usual] * (len(lines) - 1) + [""]
        for old, new in _kept(before, lines):
            if old < len(self.ends) and new < len(lines) - 1:
                ends[new] = self.ends[old]
        return "".join(line + end for line, end in zip(lines, ends, strict=True))


def _kept(before: list[str], now: list[str]) -> Iterator[tuple[int, int]]:
    """Where lines stood that are still there, and where they stand. Only what lies between the first edit and the last
    is searched: that takes long, and is done at every key."""
    most = min(len(before), len(now))
    head = next((place for place in range(most) if before[place] != now[place]), most)
    tail = next((place for place in range(most - head) if before[-1 - place] != now[-1 - place]), most - head)
    between = SequenceMatcher(None, before[head : len(before) - tail], now[head : len(now) - tail])
    blocks = [(head + old, head + new, size) for old, new, size in between.get_matching_blocks()]
    for old, new, size in ((0, 0, head), *blocks, (len(before) - tail, len(now) - tail, tail)):
        yield from zip(range(old, old + size), range(new, new + size), strict=True)
