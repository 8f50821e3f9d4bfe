"""The size of the terminal that the game takes over."""

from __future__ import annotations

import os
import sys
from contextlib import suppress


def forget_stale_size() -> None:
    """Remove `COLUMNS` and `LINES` from the environment if the terminal knows its own size.

    Python, Rich and Textual all prefer the variables, which keep their old values when the window is resized. They stay
    where they are the only source, as on a serial line.
    """
    with suppress(AttributeError, ValueError, OSError):  # no standard output, or no terminal
        if all(os.get_terminal_size(sys.__stdout__.fileno())):  # type: ignore[union-attr]
            for name in ("COLUMNS", "LINES"):
                os.environ.pop(name, None)
