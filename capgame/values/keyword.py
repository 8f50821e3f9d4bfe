"""The base class of enums whose members are words in level files, commands and stored data."""

from __future__ import annotations

from enum import StrEnum


class Keyword(StrEnum):
    """A string enum that cannot be told from its value in any output: `str`, `repr`, `format` and JSON all agree.

    A program may pass the plain string wherever a member is expected, so compare with `==` and never with `is`.
    """

    def __repr__(self) -> str:
        return repr(self.value)  # traces and error messages print tuples and dataclasses that contain keywords
