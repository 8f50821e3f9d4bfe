"""Recognizes a syntax error that comes from one line's indentation, by trying that of the lines around it."""

from __future__ import annotations

import re
from collections.abc import Sequence

from ruamel.yaml import YAML

NEIGHBOURS = 6  # lines on each side
REPARSED_MAX = 20_000  # characters; each attempt parses the file again
_KEY_OR_ITEM = re.compile(r" *(- |[^\s:]+:( |$))")


def indentation(line: str) -> int:
    return len(line) - len(line.lstrip(" "))


def find_misaligned_line(lines: Sequence[str], error_line: int) -> tuple[int, int] | None:
    """Return a line's number and an indentation with which the file parses, or None.

    The parser notices a wrong first line of a block only at the second, so the line before the error is tried too.
    """
    filled = [index for index, line in enumerate(lines) if line.strip() and not line.lstrip().startswith("#")]
    if error_line - 1 not in filled or sum(map(len, lines)) > REPARSED_MAX:
        return None
    if not _KEY_OR_ITEM.match(lines[error_line - 1]):  # indenting other text would only join it to the value above
        return None
    position = filled.index(error_line - 1)
    nearby = filled[max(0, position - NEIGHBOURS) : position + NEIGHBOURS + 1]
    suspects = reversed(filled[max(0, position - 1) : position + 1])
    for index in sorted(suspects, key=lambda index: indentation(lines[index]) % 2 == 0):
        own = indentation(lines[index])
        widths = dict.fromkeys(indentation(lines[other]) for other in sorted(nearby, key=lambda at: abs(at - index)))
        for width in sorted(widths, key=lambda width: abs(width - own))[1:3]:
            if _parses([*lines[:index], " " * width + lines[index][own:], *lines[index + 1 :]]):
                return index + 1, width
    return None


def _parses(lines: Sequence[str]) -> bool:
    try:
        list(YAML(typ="safe", pure=True).parse("\n".join(lines)))
    except Exception:  # the scanner raises more than YAMLError
        return False
    return True
