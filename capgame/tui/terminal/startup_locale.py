"""The locale variables as the user set them.

In the C locale Python sets LC_CTYPE to a UTF-8 locale by itself (PEP 538), which says nothing about the terminal.
"""

from __future__ import annotations

import os
from functools import cache
from pathlib import Path

COERCED_LOCALES = ("C.UTF-8", "C.utf8", "UTF-8")


def startup_environment() -> dict[str, str]:
    """Return the environment with Python's change to LC_CTYPE undone, on Linux."""
    environment = dict(os.environ)
    if environment.get("LC_CTYPE") in COERCED_LOCALES:
        environment["LC_CTYPE"] = _original_ctype(environment["LC_CTYPE"])
    return environment


@cache
def _original_ctype(current: str) -> str:
    try:
        variables = Path("/proc/self/environ").read_bytes().split(b"\0")  # as they were when the process started
    except OSError:  # only Linux has that file
        return current
    values = dict(os.fsdecode(variable).partition("=")[::2] for variable in variables)
    return values.get("LC_CTYPE", "")
