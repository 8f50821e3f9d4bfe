"""Fits a command's text to an output whose encoding lacks some of our glyphs, such as a Latin-1 terminal.

1. A drawing that can't be encoded becomes ASCII as a whole, so that a meter is not half blocks and half substitutes.
2. Anything else stays if the encoding has it, since it may be part of a name.
3. Any other character becomes the closest ASCII, or a question mark. Nothing raises.
"""

from __future__ import annotations

import codecs
import locale
import os
import re
import sys
from contextlib import suppress
from typing import TextIO

from capgame.render.glyphs import ASCII_SUBSTITUTES, to_ascii

_ERROR_HANDLER = "capgame-ascii"
_FIRST_SYMBOL = "←"  # the glyphs before it in Unicode are punctuation and digits
_SYMBOLS = "".join(glyph for glyph in ASCII_SUBSTITUTES if glyph >= _FIRST_SYMBOL)
_DRAWING = re.compile(f"[{_SYMBOLS}·]{{2,}}|[{_SYMBOLS}]")  # a single dot is punctuation
_SPELLED_OUT = str.maketrans({"≤": "<=", "≥": ">="})  # in a sentence, their one-cell substitutes would be false


def use_locale_encoding(stream: TextIO | None) -> None:
    """Undo Python's UTF-8 mode, which is on by default, on a stream whose reader expects the locale's encoding.

    An encoding that the environment asks for stays. So does UTF-8 in the C locale, which says nothing about the reader.
    """
    if not sys.flags.utf8_mode or sys.platform == "win32":
        return
    if os.environ.get("PYTHONUTF8") or os.environ.get("PYTHONIOENCODING", "").partition(":")[0]:
        return
    if locale.setlocale(locale.LC_CTYPE) in ("C", "POSIX"):
        return
    # Any other encoding is the choice of whoever redirected the stream.
    if stream is not None and hasattr(stream, "reconfigure") and stream.encoding == "utf-8":
        with suppress(LookupError):  # Python has no codec for this locale
            stream.reconfigure(encoding=locale.getencoding(), errors=stream.errors)


def replace_unencodable(stream: TextIO | None) -> None:
    """Make the stream write a substitute for each character that its encoding lacks."""
    codecs.register_error(_ERROR_HANDLER, _substitute)
    if stream is not None and hasattr(stream, "reconfigure"):
        stream.reconfigure(errors=_ERROR_HANDLER)


def fit_drawings(text: str, encoding: str | None) -> str:
    """Return the text with ASCII for each drawing that the encoding can't hold. None means any text will do."""
    if encoding is None or _can_encode(text, encoding):
        return text

    def fit(drawing: re.Match[str]) -> str:
        return drawing[0] if _can_encode(drawing[0], encoding) else to_ascii(drawing[0].translate(_SPELLED_OUT))

    return _DRAWING.sub(fit, text)


def _can_encode(text: str, encoding: str) -> bool:
    try:
        text.encode(encoding)
    except UnicodeError:
        return False
    return True


def _substitute(error: UnicodeError) -> tuple[str, int]:
    if not isinstance(error, UnicodeEncodeError):
        raise error
    return to_ascii(error.object[error.start : error.end]), error.end
