"""Chooses the indexes at which all logs are drawn, and words their entries."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Collection, Mapping
from itertools import combinations

from capgame.i18n import tr
from capgame.sim.requests import Write
from capgame.strategies.stored import Log
from capgame.values.log import LogEntry
from capgame.values.quorum import Membership
from capgame.values.sequential import WRITE
from capgame.views.store_picture import EntryView, LogIndexes, LogView
from capgame.views.wording.operation_labels import operation_label

NEARBY_DISTANCE = 40  # more entries than a wide table has room for
ENTRIES_AFTER_OVERWRITE = 4  # an overwrite is shown at least until the log has grown past it by this many


def log_views(logs: Mapping[str, Log], just_truncated: Collection[str], *, is_busy: bool) -> dict[str, LogView]:
    """Return a view of each node's log, all of the same indexes.

    `just_truncated` names the nodes that discarded entries a moment ago. Under traffic, commands change too fast to
    read and would crowd out a fork, so an entry shows only its term.
    """
    overwritten = {name: _overwritten_entries(log, is_recent=name in just_truncated) for name, log in logs.items()}
    indexes = _choose_indexes(logs.values(), overwritten.values())
    views = {}
    for name, log in logs.items():
        entries = {}
        for index in (*indexes.essential, *indexes.nearby):
            if (entry := log.entry_at(index)) is not None:
                entries[index] = _entry_view(entry, is_busy)
        discarded = {index: _entry_view(entry, is_busy) for index, entry in overwritten[name].items()}
        committed = None if log.committed is None else int(log.committed)
        views[name] = LogView(indexes, entries, discarded, log.last, committed)
    return views


def describe_waiting_entries(log: Log) -> tuple[str, ...]:
    """Return a note on whom the log's uncommitted updates wait for, or () if there is none or it doesn't say."""
    if log.committed is None or not log.confirmer:
        return ()
    uncommitted = log.entries[max(0, log.committed - log.first + 1) :]
    if all(command is None for _, command in uncommitted):  # no client waits for a no-op
        return ()
    return (tr("stores.waiting-for", whom=log.confirmer),)


def describe_no_op(log: Log) -> tuple[str, ...]:
    """Return a note if an elected leader's log ends with the entry that opened its term, or else ()."""
    if not log.confirmer or log.last <= 1 or (entry := log.entry_at(log.last)) is None:
        return ()
    _, command = entry
    if command is not None:
        return ()
    return tr("stores.no-op"), tr("stores.no-op-brief"), tr("stores.no-op-briefest")


def _choose_indexes(logs: Collection[Log], overwritten: Collection[Mapping[int, LogEntry]]) -> LogIndexes:
    ends = sorted((log.last for log in logs), reverse=True)
    differences = sorted(filter(None, (_first_difference(log, other) for log, other in combinations(logs, 2))))
    candidates = [*differences[:1], *ends[:1]]
    candidates += [index - 1 for index in differences[:1]]  # the last entry that all have in common
    candidates += [min(entries) for entries in overwritten if entries]
    candidates += [*differences, *ends]
    candidates += [log.committed or 0 for log in logs]
    valid = range(1, max(ends, default=0) + 1)
    # An overwritten entry may lie beyond the end of every log.
    essential = dict.fromkeys(int(index) for index in candidates if index > 0)
    nearby: dict[int, None] = {}
    for distance in range(1, NEARBY_DISTANCE):
        for anchor in essential:
            for index in (anchor + distance, anchor - distance):
                if index in valid and index not in essential:
                    nearby[index] = None
        if len(nearby) >= NEARBY_DISTANCE:
            break
    return LogIndexes(tuple(essential), tuple(nearby))


def _first_difference(log: Log, other: Log) -> int:
    """Return the first index at which the logs have different terms or only one has an entry; 0 if there is none.

    Once the terms differ, all later entries differ too (Log Matching), which allows a binary search.
    """
    shorter_end = min(log.last, other.last)
    common = range(max(log.first, other.first), shorter_end + 1)

    def terms_differ(index: int) -> bool:
        return log.entries[index - log.first][0] != other.entries[index - other.first][0]

    position = bisect_left(common, True, key=terms_differ)
    if position < len(common):
        return common[position]
    return 0 if log.last == other.last else shorter_end + 1


def _overwritten_entries(log: Log, *, is_recent: bool) -> dict[int, LogEntry]:
    """Return what a log has just discarded, by index. An entry that has since come back is left out."""
    if not log.discarded:
        return {}
    last_discarded, _ = log.discarded[-1]
    if not is_recent and log.last > last_discarded + ENTRIES_AFTER_OVERWRITE:
        return {}
    return {int(index): entry for index, entry in log.discarded if entry != log.entry_at(index)}


def _entry_view(entry: LogEntry, is_busy: bool) -> EntryView:
    term, command = entry
    return EntryView(int(term), "" if is_busy else _describe_command(command))


def _describe_command(command: object) -> str:
    if command is None:
        return ""
    if isinstance(command, Membership):
        return tr("stores.members", number=len(command.voters))
    if not isinstance(command, Write):
        return str(command)
    if command.f == WRITE:
        return f"{command.key}={command.value}"
    is_brief = not isinstance(command.value, tuple) or len(command.value) <= 2  # the terms of a lease are not
    return operation_label(command.f, command.value if is_brief else None)
