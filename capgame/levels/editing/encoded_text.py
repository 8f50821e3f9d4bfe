r"""Decode a file for editing, and encode it again without changing the bytes of unedited lines.

1. Any bytes can be opened: invalid Unicode is read as Latin-1. Validation works on the bytes that would be saved.
2. Lines end in `\n` while editing. On saving, each line keeps its original ending and new lines get the most common
   one.
3. Editors break lines at more characters than YAML does. Those characters are swapped for placeholders while editing,
   because saving would otherwise lose them.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from difflib import SequenceMatcher

from capgame.runtime.text_encoding import BYTE_ORDER_MARK, decode_text, encoding_of

FALLBACK_ENCODING = "latin-1"
_LINE_END = re.compile("\r\n|\n|\r")
_OTHER_LINE_BREAKS = "\v\f\x1c\x1d\x1e\x85\u2028\u2029"
# Code points from a private use area.
LINE_BREAK_PLACEHOLDERS = {ord(end): 0x10FF00 + index for index, end in enumerate(_OTHER_LINE_BREAKS)}
_RESTORE_LINE_BREAKS = {placeholder: end for end, placeholder in LINE_BREAK_PLACEHOLDERS.items()}


@dataclass(frozen=True, slots=True)
class EncodedText:
    """A file's text with its encoding, its byte order mark (`mark`) and the ending of each line (`ends`)."""

    text: str
    encoding: str = "utf-8"
    mark: bytes = b""
    ends: tuple[str, ...] = ()

    @classmethod
    def of(cls, data: bytes) -> EncodedText:
        """Decode a file's bytes."""
        try:
            decoded = decode_text(data)
            encoding = encoding_of(data)
        except UnicodeDecodeError:
            decoded = data.decode(FALLBACK_ENCODING)
            encoding = FALLBACK_ENCODING
        mark = BYTE_ORDER_MARK.encode(encoding, "ignore")  # Latin-1 has none
        return cls(
            _LINE_END.sub("\n", decoded).translate(LINE_BREAK_PLACEHOLDERS),
            encoding,
            mark if data.startswith(mark) else b"",
            tuple(_LINE_END.findall(decoded)),
        )

    def encode(self, text: str) -> bytes:
        """Return the bytes to save for an edited text."""
        restored = self._restore_line_ends(text).translate(_RESTORE_LINE_BREAKS)
        return self.mark + restored.encode(self.encoding_for(text), "replace")

    def encoding_for(self, text: str) -> str:
        """Return the file's encoding, or UTF-8 if the text has characters outside Latin-1 and the file is Latin-1."""
        if self.encoding == FALLBACK_ENCODING and any(
            ord(character) > 0xFF for character in text.translate(_RESTORE_LINE_BREAKS)
        ):
            return "utf-8"
        return self.encoding

    def _restore_line_ends(self, text: str) -> str:
        default_end = Counter(self.ends).most_common(1)[0][0] if self.ends else "\n"
        if len({*self.ends}) < 2:
            return text.replace("\n", default_end)
        lines, before = text.split("\n"), self.text.split("\n")
        ends = [default_end] * (len(lines) - 1) + [""]
        for old, new in _unchanged_lines(before, lines):
            if old < len(self.ends) and new < len(lines) - 1:
                ends[new] = self.ends[old]
        return "".join(line + end for line, end in zip(lines, ends, strict=True))


def _unchanged_lines(before: list[str], after: list[str]) -> Iterator[tuple[int, int]]:
    """Yield the old and new index of each unchanged line.

    Diffing is slow and runs on every keystroke, so only the lines between the first and the last edit are diffed.
    """
    shorter_length = min(len(before), len(after))
    head = next((index for index in range(shorter_length) if before[index] != after[index]), shorter_length)
    tail = next(
        (index for index in range(shorter_length - head) if before[-1 - index] != after[-1 - index]),
        shorter_length - head,
    )
    matcher = SequenceMatcher(None, before[head : len(before) - tail], after[head : len(after) - tail])
    blocks = [(head + old, head + new, size) for old, new, size in matcher.get_matching_blocks()]
    for old, new, size in ((0, 0, head), *blocks, (len(before) - tail, len(after) - tail, tail)):
        yield from zip(range(old, old + size), range(new, new + size), strict=True)
