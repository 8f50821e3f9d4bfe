"""What a node stores besides its values, in shapes that fit every protocol. See `ReplicaInspector.stored`."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from capgame.values.log import LogEntry, TermLog


class Log(NamedTuple):
    """Entries are numbered from 1. A command is a `Write`, None for a no-op, or a short text."""

    entries: Sequence[LogEntry]
    committed: int | None = None  # the last index that it knows to be committed; None if it keeps no such index
    first: int = 1  # the index of `entries[0]`
    discarded: Sequence[tuple[int, LogEntry]] = ()  # what the latest truncation removed, with the indexes
    confirmer: str = ""  # whom uncommitted entries wait for: "the tail"

    @property
    def last(self) -> int:
        return self.first + len(self.entries) - 1


class Stamped(NamedTuple):
    """A value, and what orders it among other writes. Several for one key are siblings."""

    key: str
    value: object
    writer: str
    at_us: int | None = None  # on the writer's clock
    number: int | None = None  # a logical version, which breaks ties if there is a time as well


class Hint(NamedTuple):
    """A write that is kept for the node `home`."""

    key: str
    value: object
    home: str


class Waiting(NamedTuple):
    """An update that stays invisible until a write to the key `cause` is visible."""

    key: str
    value: object
    cause: str


class Amounts(NamedTuple):
    """A number for each node, as far as this one knows."""

    label: str  # "shares"
    by_node: Mapping[str, int]


Stored = Log | Stamped | Hint | Waiting | Amounts


def stored_log(log: TermLog, committed: int | None, confirmer: str = "") -> Log:
    return Log(log.after(log.start, log.last), committed, log.start + 1, log.discarded, confirmer)


def actor_node(actor: str) -> str:
    """Return `n1` for `n1.2`, the name under which one of its incarnations writes."""
    return actor.rpartition(".")[0] or actor
