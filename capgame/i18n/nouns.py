"""The words of the level that is being shown: its units, and its nouns for places, people and things.

Like the language, they are state of the process, and a pool task takes them along. A screen sets them with
`set_level_words`, and a function that words a level outside the game has `@in_level_words`. Headless runs and their
JSON are made without them.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass
from functools import wraps
from typing import Any, Protocol, cast


@dataclass(frozen=True, slots=True)
class Unit:
    """What one kind of workload counts."""

    workload: str  # "tickets"; or "add" or "remove", for messages that two workloads share
    one: str  # "room"
    many: str  # "rooms"
    article: str  # "a", "an", or empty for a word that takes none
    measure: str  # the Chinese measure word


@dataclass(frozen=True, slots=True)
class OwnTerm:
    """A level's noun for something that many messages mention. It replaces the message `words.DEFAULT` in them."""

    default: str  # "customer"
    one: str  # "voter"
    many: str  # "voters"
    article: str


@dataclass(frozen=True, slots=True)
class LevelWords:
    units: tuple[Unit, ...] = ()
    places: tuple[tuple[str, str], ...] = ()  # (region, name)
    people: tuple[tuple[str, str], ...] = ()  # (operation, who sends it)
    things: tuple[tuple[str, str], ...] = ()  # (operation, what it is about)
    terms: tuple[OwnTerm, ...] = ()

    def unit_of(self, workload: str) -> Unit | None:
        """Return the unit of a kind of workload, or the first one for "any"."""
        return next((unit for unit in self.units if workload in (unit.workload, "any")), None)


class HasWords(Protocol):
    @property
    def words(self) -> LevelWords: ...


NO_WORDS = LevelWords()

_process_words = NO_WORDS
_block_words: ContextVar[LevelWords | None] = ContextVar("block_words", default=None)  # other threads don't see them


def level_words() -> LevelWords:
    """Return the words in use: those of the enclosing `using_level_words`, or else the process's."""
    return _block_words.get() or _process_words


def set_level_words(words: LevelWords) -> None:
    global _process_words
    _process_words = words


@contextmanager
def using_level_words(words: LevelWords) -> Iterator[None]:
    token = _block_words.set(words)
    try:
        yield
    finally:
        _block_words.reset(token)


def in_level_words[Function: Callable[..., Any]](function: Function) -> Function:
    """Run a function with the words of its first argument, a level or a run. It must not be a generator."""

    @wraps(function)
    def worded(owner: HasWords, /, *args: object, **named: object) -> object:
        with using_level_words(owner.words):
            return function(owner, *args, **named)

    return cast("Function", worded)
