"""The scheduler's cache of answers."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable
from typing import Any, NamedTuple

from capgame.analyses.reruns.jobs import Job
from capgame.i18n import Wording, current_wording
from capgame.strategies.registry import STRATEGIES

MAX_CACHED_ANSWERS = 80


class JobKey(NamedTuple):
    """All that an answer depends on."""

    job: Job[Any]
    wording: Wording
    strategies_revision: int

    @classmethod
    def of(cls, job: Job[Any]) -> JobKey:
        return cls(job, current_wording(), STRATEGIES.revision)


class AnswerCache:
    """The latest answers of each function. Keys are compared and not hashed, because a level has no hash value."""

    def __init__(self) -> None:
        self._entries = defaultdict[Callable[..., Any], list[tuple[JobKey, Any]]](list)  # least recently used first

    def find(self, key: JobKey) -> tuple[JobKey, Any] | None:
        entries = self._entries[key.job.function]
        for index in reversed(range(len(entries))):
            if entries[index][0] == key:
                entries.append(entries.pop(index))
                return entries[-1]
        return None

    def add(self, key: JobKey, answer: object) -> None:
        """In a full cache, the function with the most answers loses one. Many outlooks thus leave the result alone."""
        self._entries[key.job.function].append((key, answer))
        if sum(map(len, self._entries.values())) > MAX_CACHED_ANSWERS:
            del max(self._entries.values(), key=len)[0]
