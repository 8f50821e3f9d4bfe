"""Says whether each replica holds one update, by the workload's reader and the strategy's report, as the ledger does.

The ledger follows only acknowledged updates. Any other is shown to the reader as if it had been acknowledged.
"""

from __future__ import annotations

from dataclasses import replace
from enum import Enum, auto
from typing import TYPE_CHECKING

from capgame.checkers.events import NEVER, had_no_effect
from capgame.checkers.history.operation import OK, Operation
from capgame.game.replica_reports import ReplicaProbe
from capgame.sim.workloads.copies.index import UpdateIndex
from capgame.sim.workloads.copies.reader import NO_GAPS
from capgame.values.sequential import State

if TYPE_CHECKING:
    from capgame.game.service import Service


class Holding(Enum):
    """Of an update with several keys, such as a transfer, a replica has the first of these that fits any key."""

    MISSING = auto()
    DOWN = auto()  # its disk may have the update
    UNKNOWN = auto()  # a sum without a report, a copy that can't be read, or a node with hints
    SUPERSEDED = auto()  # it isn't known to have had the update, and has something that may have replaced it
    LOGGED = auto()  # stored, and not yet applied
    REPLACED = auto()  # applied, and since overwritten or undone by another update
    SHOWN = auto()

    @property
    def is_applied(self) -> bool:
        return self in (Holding.REPLACED, Holding.SHOWN)


def find_holdings(service: Service, update: Operation) -> dict[str, Holding]:
    """Return how each replica stands with an update now. The update may come from a longer run of the same play.

    Without a report, a removal is `SHOWN` wherever its element is absent, even if the element never arrived there.
    """
    cluster, reader, probe = service.cluster, service.workload.reader, ReplicaProbe(service)
    if not reader.updates([update]) or (probe.nodes and not probe.shows_copies):
        return dict.fromkeys(cluster.copies, Holding.UNKNOWN)
    if update.no and had_no_effect(update):
        return dict.fromkeys(cluster.copies, Holding.MISSING)
    names = list(probe.nodes)
    service.holdings.catch_up(probe, names)
    acknowledged = replace(update, completion=OK, no="", returned=update.returned or NEVER)
    parts: dict[str, list[Holding]] = {}
    for key in reader.spec.keys(update.f, update.key, update.value):
        index = service.holdings.index_of(key)
        for name, value in probe.stored_values(names, key).items():
            parts.setdefault(name, []).append(_read_copy(probe, name, index, value, acknowledged))
    holdings = {name: min(own, key=lambda part: part.value) for name, own in parts.items()}
    return {name: holdings.get(name) or _without_copy(service, probe, name) for name in cluster.copies}


def _without_copy(service: Service, probe: ReplicaProbe, name: str) -> Holding:
    """Return the holding of a replica that is down, or that doesn't store the update's keys."""
    if name in probe.nodes:
        return Holding.UNKNOWN if service.statuses()[name].hinted else Holding.MISSING
    return Holding.DOWN if any(True for _ in service.cluster.machines[name].disk) else Holding.MISSING


def _read_copy(probe: ReplicaProbe, name: str, index: UpdateIndex, value: State, update: Operation) -> Holding:
    if value is None:
        return Holding.UNKNOWN
    read = _read_value if index.reader.shows_updates else _read_report
    holding = read(probe, name, index, value, update)
    if holding in (Holding.MISSING, Holding.SUPERSEDED) and update.id in probe.inspector.logged_updates(name):
        return Holding.LOGGED
    return holding


def _read_value(probe: ReplicaProbe, name: str, index: UpdateIndex, value: State, update: Operation) -> Holding:
    """The value has the last word. A report only tells whether the replica had an update that leaves no trace."""
    reader, key = index.reader, index.key
    rivals = [op for op in index.rivals(update, value) if op.id != update.id]
    if update.id in reader.gaps(key, sorted([*rivals, update], key=lambda op: op.id), value, None).missing:
        return Holding.MISSING
    is_shown = reader.gaps(key, [update], value, None) == NO_GAPS
    if is_shown and not reader.removes(update):
        return Holding.SHOWN
    applied = probe.applied(name, key)
    if applied is None:
        return Holding.SHOWN if is_shown else Holding.SUPERSEDED
    if update.id not in applied:  # a replica that follows a leader skips no write
        return Holding.MISSING if probe.may_have_discarded and reader.overwrites else Holding.SUPERSEDED
    return Holding.SHOWN if is_shown else Holding.REPLACED


def _read_report(probe: ReplicaProbe, name: str, index: UpdateIndex, value: State, update: Operation) -> Holding:
    applied = probe.applied(name, index.key)
    if applied is None:
        return Holding.UNKNOWN
    # A transfer to the same account adds nothing, and some strategies keep no record of it.
    if index.reader.is_sum and (not index.reader.amount(update, index.key) or index.gaps(value, applied) is None):
        return Holding.UNKNOWN
    return Holding.SHOWN if update.id in applied else Holding.MISSING
