"""Work that can be interrupted: a generator that yields between its steps, and returns its result."""

from __future__ import annotations

from collections.abc import Generator

# A step yields None, or a preliminary result that is worth showing.
type Steps[T] = Generator[object, None, T]


def finish[T](steps: Steps[T]) -> T:
    """Take all the remaining steps, and return the result."""
    while True:
        try:
            next(steps)
        except StopIteration as end:
            result: T = end.value
            return result
