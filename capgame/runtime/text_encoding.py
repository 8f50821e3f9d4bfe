"""Turns the bytes of a file that a user brings into text.

A file is UTF-8, unless its first bytes show that it is UTF-16. Nothing here guesses: a byte that is not valid is an
error, which the caller reports with the file's name.
"""

from __future__ import annotations

BYTE_ORDER_MARK = "\ufeff"
START_BYTES = 4  # enough for `encoding_of`


def decode_text(data: bytes, encoding: str = "utf-8", errors: str = "strict") -> str:
    """Return the text without its byte order mark. Raises UnicodeDecodeError.

    `encoding` applies unless the first bytes show another.
    """
    return data.decode(encoding_of(data, encoding), errors).removeprefix(BYTE_ORDER_MARK)


def encoding_of(start: bytes, default: str = "utf-8") -> str:
    """Return the encoding that a file's first bytes show, or `default`. Decoding with it keeps the byte order mark."""
    for encoding in ("utf-8", "utf-16-le", "utf-16-be"):
        if start.startswith(BYTE_ORDER_MARK.encode(encoding)):
            return encoding
    zeros = [byte == 0 for byte in start[:START_BYTES]]  # in UTF-16, each ASCII character has a zero byte
    if zeros == [False, True, False, True]:
        return "utf-16-le"
    if zeros == [True, False, True, False]:
        return "utf-16-be"
    return default
