"""Work that can be interrupted: a generator that yields between its steps, and returns its result."""

from __future__ import annotations

from collections.abc import Generator
from typing import TypeAlias, TypeVar

T = TypeVar("T")

# A step yields None, or a preliminary result that is worth showing.
Steps: TypeAlias = Generator[object, None, T]


def finish(steps: Steps[T]) -> T:
    """Take all the remaining steps, and return the result."""
    while True:
        try:
            next(steps)
        except StopIteration as end:
            result: T = end.value
            return result
