"""Chooses the indexes at which all logs are drawn, and words their entries."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Collection, Iterator, Mapping
from itertools import combinations

from capgame.i18n import tr
from capgame.sim.requests import Write
from capgame.strategies.stored import Log
from capgame.values.log import LogEntry
from capgame.values.quorum import Membership
from capgame.values.sequential import WRITE
from capgame.views.store_picture import EntryView, LogView
from capgame.views.wording.operation_labels import operation_label

UNNAMED_ENTRY = "■"
RECENT_ENTRIES = 20  # more than the widest chip has room for
DISCARDED_ENTRIES = 4  # this many are drawn, until the log has grown past them by as many


def log_views(logs: Mapping[str, Log], *, is_busy: bool) -> dict[str, LogView]:
    """Return a view of each node's log, all of the same indexes.

    Under traffic, words change too fast to read and would crowd out a fork, so an entry shows only its term.
    """
    indexes = tuple(dict.fromkeys(int(index) for index in _indexes_by_importance(logs.values()) if index > 0))
    return {
        name: LogView(
            indexes,
            {index: _entry_view(entry, is_busy) for index in indexes if (entry := log.entry_at(index))},
            {index: _entry_view(entry, is_busy) for index, entry in _recently_discarded(log).items()},
            log.last,
            log.committed,
            () if is_busy else _captions(log),
            log.term,
        )
        for name, log in logs.items()
    }


def _indexes_by_importance(logs: Collection[Log]) -> Iterator[int]:
    ends = sorted((log.last for log in logs), reverse=True)
    yield from ends
    for log in logs:
        yield from _recently_discarded(log)
    for log, other in combinations(logs, 2):
        yield _fork_index(log, other)
    yield from (log.committed or 0 for log in logs)
    for distance in range(1, RECENT_ENTRIES):
        yield from (end - distance for end in ends)


def _fork_index(log: Log, other: Log) -> int:
    """Return the first index at which the terms differ, or 0. All later ones differ too (Log Matching)."""
    common = range(max(log.first, other.first), min(log.last, other.last) + 1)
    position = bisect_left(
        common, True, key=lambda index: log.entries[index - log.first][0] != other.entries[index - other.first][0]
    )
    return common[position] if position < len(common) else 0


def _recently_discarded(log: Log) -> dict[int, LogEntry]:
    """Return the first entries that a log has just discarded, by index.

    An entry that has since come back is left out.
    """
    if not log.discarded or log.last > log.discarded[-1][0] + DISCARDED_ENTRIES:
        return {}
    return {index: entry for index, entry in log.discarded[:DISCARDED_ENTRIES] if entry != log.entry_at(index)}


def _entry_view(entry: LogEntry, is_busy: bool) -> EntryView:
    term, command = entry
    return EntryView(int(term), UNNAMED_ENTRY if is_busy else _describe_command(command))


def _describe_command(command: object) -> str:
    if command is None:
        return "·"
    if isinstance(command, Membership):
        return tr("stores.members", number=len(command.voters))
    if not isinstance(command, Write):
        return str(command)
    if command.f == WRITE:
        return f"{command.key}={command.value}"
    is_brief = not isinstance(command.value, tuple) or len(command.value) <= 2  # the terms of a lease are not
    return operation_label(command.f, command.value if is_brief else None)


def _captions(log: Log) -> tuple[str, ...]:
    if log.committed is None or not log.last:
        return ()
    if (waiting := log.last - log.committed) <= 0:
        return (tr("stores.committed-here"),)
    brief = tr("stores.unconfirmed", number=waiting)
    return (tr("stores.waiting-for", number=waiting, whom=log.confirmer), brief) if log.confirmer else (brief,)
