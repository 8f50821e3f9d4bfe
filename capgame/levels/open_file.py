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
import json
import os
import re
import stat
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from difflib import SequenceMatcher
from pathlib import Path
from typing import Any, NamedTuple

from capgame.errors import BadInput, Problem, why_not
from capgame.files import encoding_of, free, replace, target
from capgame.levels.catalogue import read_file
from capgame.levels.key import keys_of
from capgame.levels.level import Level
from capgame.levels.names import BYTES_MAX, Scalar, Sequence, place
from capgame.levels.names import Mapping as Tree
from capgame.levels.yaml_reader import read_yaml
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
            raise self._refusal(why_not(error)) from None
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


# ── Another value for a key of a level's file: the author's other lines, and what they remark, stay as they are.


def rewritten(text: str, keys: Mapping[str, Any]) -> str:
    """A level's text with these values, as `block` takes them, for keys at its top; None takes a key out."""
    for key, value in keys.items():
        text = _with(text, key, value)
    return text


def _with(text: str, key: str, value: Any) -> str:
    tree = read_yaml(text.encode(), "level")
    if not _has_lines(tree):
        whole = {**tree, key: value}
        return "\n".join([*block({name: each for name, each in whole.items() if each is not None}), ""])
    lines = text.replace("\r\n", "\n").replace("\r", "\n").split("\n")
    first, after = _span(tree, key, lines)
    return "\n".join([*lines[:first], *(block({key: value}) if value is not None else ()), *lines[after:]])


def _has_lines(tree: Tree) -> bool:
    """Whether each key begins a line of its own, at its very left."""
    marks = list(tree.key_marks.values())
    return all(mark.column == 1 for mark in marks) and len({mark.line for mark in marks}) == len(marks)


def _span(tree: Tree, key: str, lines: list[str]) -> tuple[int, int]:
    """The lines of a key, from the first to the one behind; of one that is not there, its place among the others."""
    begins = {name: mark.line - 1 for name, mark in tree.key_marks.items()}
    if key not in begins:
        order = [row.key.name for row in keys_of(Level).values()]
        before = [name for name in begins if name in order and order.index(name) < order.index(key)]
        if not before:
            return min(begins.values()), min(begins.values())
        _, after = _span(tree, max(before, key=begins.__getitem__), lines)
        return after, after
    first = begins[key]
    after = min((line for line in begins.values() if line > first), default=len(lines))
    while after > first + 1 and (not lines[after - 1].strip() or lines[after - 1].startswith("#")):
        after -= 1  # remarks and blank lines belong to what follows
    return first, after


# ── Writes figures into the claims of plays, where they stand: the rest of the file stays as it is, to the last blank.

_LINES = re.compile(r"(\r\n|\r|\n)")
_FIGURE = re.compile(r"[^\s<>=]+(?=\s*$)")


class Figure(NamedTuple):
    """What would make a claim of a play true."""

    play: str
    claim: str
    figure: str


def write_figures(path: Path, figures: Iterable[Figure]) -> list[str]:
    """Put each in the place of the one that its claim has, and say so. One that is written in an odd way (over several
    lines, or with escapes) is named, and left to its author."""
    data = path.read_bytes()
    parts = _LINES.split(data.decode(encoding_of(data)))  # lines, and between them their ends
    claims = list(_claims(read_yaml(data, str(path))))
    said, changes = [], []
    for figure in figures:
        for claim in (text for play, text in claims if play == figure.play and text == figure.claim):
            where = place(str(path), claim.mark)
            if claim.steady:
                changes.append((claim.mark.line, claim.mark.column, claim, figure.figure))
            says = (
                say("loader.figure-now", figure=figure.figure)
                if claim.steady
                else say("loader.figure-by-hand", figure=figure.figure)
            )
            said.append(f"{where}: {figure.play}: {claim.strip()}: {says}")
    for line, column, claim, text in sorted(changes, reverse=True):  # from the right, so that no column moves
        row = 2 * (line - 1)
        begin = column - 1 + (row == 0 and parts[0].startswith("\ufeff"))
        new = _FIGURE.sub(lambda _, text=text: text, claim)  # type: ignore[misc]  # bound now, not when it is called
        parts[row] = parts[row][:begin] + new + parts[row][begin + len(claim) :]
    if changes:
        replace(path, parts)
    return said


def _claims(tree: Tree) -> Iterator[tuple[str, Scalar]]:
    """Every claim of a file, with the name of its play."""
    plays = tree.get("plays")
    for play in plays if isinstance(plays, Sequence) else ():
        expect = play.get("expect") if isinstance(play, Tree) else None
        for claim in expect if isinstance(expect, Sequence) else ():
            if isinstance(play, Tree) and isinstance(claim, Scalar):
                yield str(play["name"]), claim


# ── YAML as levels are written in, from texts, lists and mappings: as little of it as they need.

# What YAML takes for nothing but text, also inside of brackets.
PLAIN = re.compile(r"[A-Za-z0-9][A-Za-z0-9 ./%|*~<>-]*(?<! )")


@dataclass(frozen=True, slots=True)
class Line:
    """A mapping that is written on one line."""

    keys: Mapping[str, Any]


def block(keys: Mapping[str, Any], indent: int = 0) -> Iterator[str]:
    """The lines of a mapping, one key after the other; a list of mappings has one a line."""
    pad = "  " * indent
    for key, value in keys.items():
        if isinstance(value, Mapping):
            yield f"{pad}{key}:"
            yield from block(value, indent + 1)
        elif isinstance(value, list) and value and not isinstance(value[0], str):
            yield f"{pad}{key}:"
            for item in value:
                yield f"{pad}  - {flow(item)}"
        else:
            yield f"{pad}{key}: {flow(value)}"


def flow(value: Any) -> str:
    """The same on one line."""
    match value:
        case Line(keys):
            return flow(keys)
        case list():
            return f"[{', '.join(flow(item) for item in value)}]"
        case Mapping():
            return "{" + ", ".join(f"{key}: {flow(each)}" for key, each in value.items()) + "}"
        case _:
            return value if PLAIN.fullmatch(value) else json.dumps(value, ensure_ascii=False)
