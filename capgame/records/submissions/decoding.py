"""Decodes files and file names that are not Unicode, as Excel and Windows still save them."""

from __future__ import annotations

import codecs
import re
from dataclasses import dataclass, field
from itertools import islice

from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.records.submissions.path_owners import tokenize
from capgame.runtime.named_files import ZIP_MAGIC, decode_named_file

# The first of each list is the Western one, which is assumed unless another is much more likely.
_EAST_ASIAN = ("gb18030", "cp950", "big5hkscs", "cp932", "cp949", "cp874")
TEXT_ENCODINGS = ("cp1252", "cp1250", "cp1251", "cp1253", "cp1254", "cp1255", "cp1256", "mac-roman", *_EAST_ASIAN)
ZIP_NAME_ENCODINGS = ("cp437", "cp850", "cp852", "cp866", *_EAST_ASIAN)

_SAMPLE_WORDS = 500
# A word ends between characters, because chardet rules out an encoding at its first invalid byte. So bytes are taken
# in pairs, or in fours for the rare characters of GB18030, whose second and fourth bytes are digits.
_CHARACTER = rb"(?:[\x81-\xfe][0-9][\x81-\xfe][0-9]|[\x80-\xff][@-\xff]?|[@-\x7f])"
_NON_ASCII_WORD = re.compile(rb"(?<![@-\xff])[@-\x7f]{0,30}+(?=[\x80-\xff])" + _CHARACTER + rb"{1,60}")


@dataclass(frozen=True, slots=True)
class Decoder:
    """Uses `encoding` for whatever is not Unicode. Without one it guesses, and lists each guess by file."""

    encoding: str = ""
    guesses: dict[str, str] = field(default_factory=dict)
    known_words: frozenset[str] = frozenset()  # of a class list; the guess is an encoding that finds the most of them

    def decode(self, data: bytes, name: str, argument: str) -> str:
        """Raises BadInput, naming `argument`, if the data is not text."""
        if not has_code_page(data):
            return decode_named_file(data, name, argument)
        return data.decode(self.choose_encoding(data, name, TEXT_ENCODINGS), "replace")

    def choose_encoding(self, data: bytes, name: str, candidates: tuple[str, ...]) -> str:
        if self.encoding:
            return self.encoding
        guess, fitting = _detect(data, candidates), self.best_fitting(data, candidates)
        self.guesses[name] = guess if guess in fitting else fitting[0]
        return self.guesses[name]

    def best_fitting(self, data: bytes, candidates: tuple[str, ...]) -> tuple[str, ...]:
        """Return the encodings in which the data has the most known words: all of them, if it has none."""
        if not self.known_words:
            return candidates
        sample = b"\n".join(_non_ascii_words(data))
        counts = {encoding: self._count_known(sample.decode(encoding, "replace")) for encoding in candidates}
        most = max(counts.values())
        return tuple(encoding for encoding in candidates if counts[encoding] == most)

    def _count_known(self, text: str) -> int:
        """A wrong encoding may yield a single character, or cut a word down to its ASCII part, by chance."""
        return sum(len(word) > 1 and not word.isascii() for word in self.known_words.intersection(tokenize(text)))


def has_code_page(data: bytes) -> bool:
    """Return whether the data is text, but not Unicode."""
    try:
        decode_named_file(data, "", "")
    except BadInput:
        return b"\0" not in data and not data.startswith(ZIP_MAGIC)
    return False


def check_encoding(encoding: str, argument: str) -> str:
    """Return the name of an encoding that extends ASCII, or raise BadInput. UTF-16 is known by its byte order mark."""
    try:
        is_usable = b"cap1:\xff".decode(encoding, "replace").startswith("cap1:")
    except LookupError, ValueError:
        is_usable = False
    if not is_usable:
        raise BadInput(Problem(argument, encoding, tr("records.an-encoding"), tr("records.encoding-advice")))
    return encoding


def _non_ascii_words(data: bytes) -> list[bytes]:
    return list(dict.fromkeys(match[0] for match in islice(_NON_ASCII_WORD.finditer(data), _SAMPLE_WORDS)))


def _detect(data: bytes, candidates: tuple[str, ...]) -> str:
    """Ask chardet about the words that are not ASCII; codes and addresses would drown them.

    Its models are of prose, and take a few French names for Czech, or Chinese ones for Korean. So the encodings of the
    game's two languages get more weight, the more so the less there is to go by.
    """
    import chardet  # slow to import, and not part of the static site

    words = _non_ascii_words(data)
    sample, western = b"\n".join(words) + b"\n", candidates[0]
    if sum(byte > 0x7F for byte in sample) < 3:
        return western
    weights = {western: 1.5 + 12 / len(words), "gb18030": 2}
    scores = {western: 0.0}
    for guess in chardet.detect_all(
        sample, ignore_threshold=True, include_encodings=candidates, no_match_encoding=western
    ):
        encoding = _candidate_for(guess["encoding"] or western, sample)
        scores[encoding] = max(scores.get(encoding, 0), guess["confidence"] * weights.get(encoding, 1))
    return max(scores, key=scores.__getitem__)


def _candidate_for(answer: str, sample: bytes) -> str:
    """Return our name for an encoding that chardet has named.

    It has one model for all kinds of Big5, and names it by the rarest character. We prefer that of Windows.
    """
    encoding = codecs.lookup(answer).name
    if encoding not in ("big5", "big5hkscs"):
        return encoding
    return "big5hkscs" if "\ufffd" in sample.decode("cp950", "replace") else "cp950"
