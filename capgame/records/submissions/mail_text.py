"""Decodes the text of a mail as mail programs do: character sets, encoded words (RFC 2047) and flowed lines (RFC 3676).

`email` takes the name of a character set literally, while senders write `gb2312` and mean all of GBK.
"""

from __future__ import annotations

import codecs
import re
from contextlib import suppress
from email.errors import HeaderParseError
from email.header import decode_header

_ALIASES = {  # names that Python doesn't know
    "gb_2312-80": "gbk",
    "iso-8859-6-i": "iso8859-6",
    "iso-8859-8-i": "iso8859-8",
    "windows-31j": "cp932",
    **{f"windows-{page}": f"cp{page}" for page in (874, 932, 936, 949, 950)},
}
_MEANT_ENCODINGS = {  # by Python's name for the declared one
    "big5": ("cp950", "big5hkscs"),
    "euc_kr": ("cp949",),
    "gb2312": ("gb18030",),
    "gbk": ("gb18030",),
    "iso2022_jp": ("iso2022_jp_ext",),
    "iso8859-1": ("cp1252",),
    "iso8859-9": ("cp1254",),
    "iso8859-11": ("cp874",),
    "shift_jis": ("shift_jis", "cp932"),
    "tis-620": ("cp874",),
}
_ENCODED_WORD = r"=\?[^?\s]*\?[bBqQ]\?[ -~]*?\?="
_ENCODED_WORDS = re.compile(rf"{_ENCODED_WORD}(?: ?{_ENCODED_WORD})*")  # a character may be split between two
_SIGNATURE_SEPARATOR = "-- "


def encodings_for(charset: str) -> tuple[str, ...]:
    """Return the encodings to try for a declared character set, in order; none if it is unknown."""
    label = re.split(r"[\s(*]", charset.strip().lower())[0].removeprefix("x-")  # a comment or a language may follow
    try:
        name = codecs.lookup(_ALIASES.get(label, label)).name
    except LookupError, ValueError:
        return ()
    return *_MEANT_ENCODINGS.get(name, ()), name  # cp1252 lacks five bytes of Latin-1


def decode_exactly(data: bytes, charset: str) -> str | None:
    """Return None if the character set is unknown, or the data is not valid in it."""
    for encoding in encodings_for(charset):
        with suppress(LookupError, ValueError):
            return data.decode(encoding)
    return None


def decode_leniently(data: bytes, charset: str) -> str:
    """Fall back on UTF-8, and then on replacing what is not valid."""
    if text := decode_exactly(data, charset) or decode_exactly(data, "utf-8"):
        return text
    with suppress(LookupError, ValueError):
        if extends_ascii(charset):
            return data.decode(encodings_for(charset)[0], "replace")
    return data.decode("utf-8", "replace")


def extends_ascii(charset: str) -> bool:
    return decode_exactly(b"cap1", charset) == "cap1"


def header_text(value: str) -> str:
    """Return a header's value on one line, with its encoded words decoded. A malformed one stays as it is."""
    text = _ENCODED_WORDS.sub(_decode_words, " ".join(value.split()))
    return " ".join(text.encode(errors="replace").decode().split())  # an encoded word may hold half a surrogate pair


def join_flowed_lines(text: str, *, deletes_space: bool) -> str:
    """Join each line that ends in a space to the next, unless that has another depth of quotation."""
    pieces: list[str] = []
    open_depth = None  # of the paragraph that the last line left open
    for line in re.split(r"\r?\n", text):
        depth = len(line) - len(line.lstrip(">"))
        content = line[depth:].removeprefix(" ")
        is_separator = content == _SIGNATURE_SEPARATOR
        if depth == open_depth and not is_separator:
            if deletes_space:
                pieces[-1] = pieces[-1].removesuffix(" ")
            pieces.append(content)
        else:
            pieces += "\n", line
        open_depth = depth if content.endswith(" ") and not is_separator else None
    return "".join(pieces[1:])


def _decode_words(words: re.Match[str]) -> str:
    try:
        return "".join(decode_leniently(data, charset or "") for data, charset in decode_header(words[0]))
    except HeaderParseError, ValueError:
        return words[0]
