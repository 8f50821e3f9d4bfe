"""Wrap messages for the command line.

A command stays on one line even if that overflows, because a shell would run each pasted line as a command of its own.
"""

from __future__ import annotations

import re

from capgame.render.text import break_lines, text_width

PAGE_WIDTH = 80
CONTINUATION = "  "

_FULL_WIDTH_STOPS = r"\u3001\u3002\uff08\uff09\uff0c\uff1a\uff1b\uff1f"
_QUOTED = r"""(?:"[^"]*"|(?<!\w)'[^']*')"""
_KEEP_WHOLE = (
    re.compile(r"`[^`]*`"),
    # A command without backticks lasts to the end of its clause.
    re.compile(rf"(?<![`\w])(?:capgame|pipx?|uv) (?=[a-z-])(?:{_QUOTED}|(?![.,:;] | —)[^{_FULL_WIDTH_STOPS}])+"),
    # Editors look for a position and the start of its message on the same line.
    re.compile(r"^(?:[A-Z]:)?[^:,;\uff1a]+\.\w+:\d+(?::\d+)?: \S"),
)
_VERBATIM_STARTS = ("    ", '  File "', "  capgame ")


def wrap_message(text: str, continuation: str = CONTINUATION) -> list[str]:
    """Wrap each line of a sanitized message, and indent what continues it.

    Indented commands, source code and the frames of a traceback stay as they are.
    """
    lines: list[str] = []
    for line in str(text).split("\n"):
        if line.startswith(_VERBATIM_STARTS) or text_width(line) <= PAGE_WIDTH:
            lines.append(line)
            continue
        margin = line.removesuffix(line.lstrip(" "))
        parts = break_lines(
            line, PAGE_WIDTH - len(margin), break_words=False, indent=continuation, keep_whole=_KEEP_WHOLE
        )
        lines += [margin + part for part in parts]
    return lines
