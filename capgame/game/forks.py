"""Remembers what the replicas held in a lasting fork, so that the ledger can see what they have dropped since.

Once a fork ends, the surviving side's writes hide those of the other. Only a move or a crash can end a lasting fork, so
the replicas are read before each of those, whatever it is. A user's strategy doesn't say whether it is forked, so there
only a node that a move resets is read.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Set
from typing import TYPE_CHECKING

from capgame.game.replica_reports import ReplicaProbe
from capgame.nemesis.kinds import WIPE
from capgame.values.sequential import State

if TYPE_CHECKING:
    from capgame.game.service_state import ServiceState

HeldUpdates = Mapping[str, Set[int] | None]  # ids by node; None if the node gives no report


class ForkLog:
    def __init__(self, service: ServiceState) -> None:
        self._service = service
        self._held: dict[str, Set[int] | None] = {}
        self._at_crash: dict[str, Set[int] | None] = {}  # a node that is down can't be asked
        self._reset: set[str] = set()

    def before_move(self, reset: Collection[str]) -> None:
        """`reset` has the nodes that the move wipes or forces into a new cluster. They are read even without a fork."""
        if not self._can_hide_updates():
            return
        self._reset.update(reset)
        names = self._service.cluster.copies
        if not self._service.inspector.may_be_forked:
            names = tuple(name for name in names if name in reset)
        if names:
            self._remember({name: self._at_crash.get(name, set()) for name in names} | self._read(names))

    def held_updates(self) -> HeldUpdates:
        """A node without a report is listed only if it was reset, since it then makes the ledger inexact."""
        return {name: ids for name, ids in self._held.items() if ids or (ids is None and name in self._reset)}

    def before_crash(self, name: str, fate: str) -> None:
        """Read a node that is about to stop. `fate` is what happens to its disk."""
        if not self._can_hide_updates():
            return
        self._at_crash |= self._read([name])
        if self._service.inspector.may_be_forked:
            self._remember({name: self._at_crash.get(name, set())})
        if fate == WIPE:
            self._at_crash[name] = set()
            self._reset.add(name)

    def _can_hide_updates(self) -> bool:
        return self._service.workload.reader.shows_updates and self._service.inspector.can_stay_forked

    def _read(self, names: Collection[str]) -> dict[str, Set[int] | None]:
        """Return what the running ones of these nodes hold, except on the keys on which all replicas agree."""
        service, probe = self._service, ReplicaProbe(self._service)
        reader = service.workload.reader
        updates = reader.updates_by_key(service.judge.history.operations)
        keys = list(updates)

        def may_differ(values: Mapping[str, State]) -> bool:
            return len(values) < len(probe.nodes) or reader.differ(values.values())

        if len(probe.nodes) == len(service.cluster.copies):
            rows = zip(keys, *(probe.states(name, keys) for name in probe.nodes), strict=True)
            unequal = (key for key, *states in rows if states[0] is None or states.count(states[0]) < len(states))
            keys = [key for key in unequal if may_differ(probe.values(key))]

        def held_by(name: str) -> set[int] | None:
            held: set[int] = set()
            for key in keys:
                if (report := probe.report(name, key)) is None:
                    return None if reader.overwrites else set()
                held.update(op.id for op in updates[key] if report.includes(op.id))
            return held

        return {name: held_by(name) for name in names if name in probe.nodes}

    def _remember(self, holdings: HeldUpdates) -> None:
        for name, held in holdings.items():
            earlier = self._held.get(name, set())
            ids = {*(earlier or ()), *(held or ())}
            self._held[name] = ids if ids or (earlier is not None and held is not None) else None
