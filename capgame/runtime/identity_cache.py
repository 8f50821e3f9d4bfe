"""A cache for functions of an immutable object that is slow or impossible to hash, such as a level."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Hashable
from functools import wraps
from typing import Any, cast

MAX_ENTRIES = 16


def cached_by_identity[F: Callable[..., Any]](function: F) -> F:
    """Keep the latest results. The first argument must be the very same object, and the others equal."""
    entries: deque[tuple[object, tuple[Hashable, ...], object]] = deque(maxlen=MAX_ENTRIES)

    @wraps(function)
    def cached(subject: object, *args: Hashable) -> object:
        for other, other_args, result in tuple(entries):  # a copy, because another thread may add one
            if other is subject and other_args == args:
                return result
        result = function(subject, *args)
        entries.appendleft((subject, args, result))
        return result

    return cast("F", cached)
