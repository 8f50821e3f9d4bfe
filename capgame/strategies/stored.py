"""What a node stores besides its values, in shapes that fit every protocol. See `ReplicaInspector.stored`."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from capgame.sim.disk import Disk
from capgame.sim.node import Node
from capgame.sim.requests import Write
from capgame.strategies.state_machine import StateMachine
from capgame.values.log import LogEntry, TermLog
from capgame.values.vector import Dot, VersionVector


class Log(NamedTuple):
    """Entries are numbered from 1. A command is a `Write`, None for a no-op, or a short text."""

    entries: Sequence[LogEntry]
    committed: int | None = None  # the last index that it knows to be committed; None if it keeps no such index
    first: int = 1  # the index of `entries[0]`
    discarded: Sequence[tuple[int, LogEntry]] = ()  # what the latest truncation removed, with the indexes
    confirmer: str = ""  # whom uncommitted entries wait for: "the tail"
    term: int | None = None  # the term or epoch that is stored with it; a running node has that in its status

    @property
    def last(self) -> int:
        return self.first + len(self.entries) - 1

    def entry_at(self, index: int) -> LogEntry | None:
        return self.entries[index - self.first] if self.first <= index <= self.last else None


class Stamped(NamedTuple):
    """A value, and what orders it among other writes. Several for one key are siblings."""

    key: str
    value: object
    writer: str
    at_us: int | None = None  # on the writer's clock
    number: int | None = None  # a logical version, which breaks ties if there is a time as well
    dot: Dot | None = None  # with `seen`, its dotted version vector
    seen: VersionVector | None = None  # the writes that it replaces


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


class ReadVersions(NamedTuple):
    """The distinct versions that a read chose its answer from."""

    versions: Sequence[Stamped]
    are_siblings: bool = False  # none of them replaces another


def open_log(node: Node) -> TermLog:
    """Return the log on a node's disk, laid out as for `log_on_disk`. The screens learn when it is truncated."""

    def note_truncation() -> None:
        node.cluster.evidence.truncated_at[node.name] = node.cluster.timeline.now

    start, start_term = node.disk.get("start", (0, 0))
    return TermLog(node.disk.log("log"), start, start_term, on_cut=note_truncation)


def record_applied(node: Node, log: TermLog, machine: StateMachine, after: int, upto: int) -> None:
    """Record, for the checkers, that the node has given `machine` the entries from `after` + 1 to `upto`."""
    order = node.cluster.write_order
    evidence = node.cluster.evidence
    if order is None and not evidence.attempts:
        return
    for index, entry in enumerate(log.after(after, upto - after), after + 1):
        if type(entry.command) is not Write:
            continue
        identity = entry.command.identity
        if identity in evidence.attempts and not machine.answers[identity].no:
            evidence.note_applied(identity)
        if order is not None:
            order.record(log, index, entry.command, node.cluster.timeline.now)


def record_version(node: Node, key: str, value: object, version: object) -> None:
    """Record, for the checkers, that the node stores a write under a version by which the protocol orders writes."""
    order = node.cluster.write_order
    if order is not None:
        order.record_version(key, value, version, node.cluster.timeline.now)


def stored_log(log: TermLog, committed: int | None, confirmer: str = "") -> Log:
    return Log(log.after(log.start, log.last), committed, log.start + 1, log.discarded, confirmer)


def log_on_disk(disk: Disk, *, term: int | None, committed: int | None = None) -> Log:
    """Return the disk's log "log", whose compacted prefix is recorded in the cell "start"."""
    start, _ = disk.get("start", (0, 0))
    return Log(tuple(disk.log("log")), committed, start + 1, term=term)


def actor_node(actor: str) -> str:
    """Return `n1` for `n1.2`, the name under which one of its incarnations writes."""
    return actor.rpartition(".")[0] or actor
