"""Decides whether the ledger's numbers of lost and diverged updates are certain, or only estimates."""

from __future__ import annotations

from capgame.checkers.events import took_effect
from capgame.game.ledger.counted_sums import has_same_updates
from capgame.game.ledger.records import ClusterRecords
from capgame.sim.workloads.copies import CopyReader


def is_exact(reader: CopyReader, records: ClusterRecords) -> bool:
    if not records.updates:
        return True
    if records.copies.unreadable or _has_unread_key(records):
        return False
    if reader.overwrites and _has_unknown_copy(records) and _has_undone_updates(reader, records):
        return False
    if records.copies.reports:
        return _is_exact_by_reports(reader, records)
    return _is_exact_by_values(reader, records)


def _is_exact_by_reports(reader: CopyReader, records: ClusterRecords) -> bool:
    if not reader.is_sum:
        return reader.shows_updates
    if records.counted:
        return True
    # If copies with the same updates differ, and no report says why, one of those updates is blamed on a guess.
    differing = [key for key, values in records.copies.values.items() if reader.differ(values.values())]
    return not any(has_same_updates(reader, records, key) for key in differing)


def _is_exact_by_values(reader: CopyReader, records: ClusterRecords) -> bool:
    copies = records.copies
    if not reader.shows_updates or records.estimated or copies.earlier.removals:
        return False
    if copies.may_have_discarded and _has_undone_updates(reader, records):
        return False
    # Without reports, a replica that lags looks like one that has forked.
    return not any(reader.differ(copies.values[key].values()) for key in copies.may_lag)


def _has_unread_key(records: ClusterRecords) -> bool:
    """Return whether an acknowledged update changed a key of which no copy was read."""
    unread = (updates for key, updates in records.updates.items() if key not in records.copies.values)
    return any(took_effect(op) for updates in unread for op in updates)


def _has_undone_updates(reader: CopyReader, records: ClusterRecords) -> bool:
    """Return whether any update may have been overwritten or removed, so that the values don't show it."""
    if reader.overwrites:
        return any(len(updates) > 1 for updates in records.updates.values())
    return any(reader.removes(op) for updates in records.updates.values() for op in updates)


def _has_unknown_copy(records: ClusterRecords) -> bool:
    """Return whether it is unknown which updates a forked or excluded node had."""
    copies = records.copies
    has_unknown_side = any(ids is None or not copies.reports for ids in copies.forked.values())
    return has_unknown_side or any(node not in records.replicas for node in copies.outside)
