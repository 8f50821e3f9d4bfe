"""Remembers which updates were on the disks that the player wiped, or forced into another cluster.

Either move can end a lasting fork, and the other side's later updates then hide what was lost.
"""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from capgame.game.replica_reports import ReplicaProbe
from capgame.moves.verbs import VERBS
from capgame.nemesis.kinds import WIPE

if TYPE_CHECKING:
    from capgame.game.service_state import ServiceState


class WipeLog:
    def __init__(self, service: ServiceState) -> None:
        self.erased: dict[str, set[int] | None] = {}  # by node; None if its strategy gave no report
        self._service = service
        self._at_crash: dict[str, set[int] | None] = {}  # a node that is down can't be asked
        if any(VERBS[verb].wipes for verb in service.level.moves.allow):
            for name in service.cluster.copies:
                service.cluster.machines[name].before_crash = partial(self._note_crash, name)

    def note_wipe(self, name: str) -> None:
        """Call this just before a move that may erase a node's data."""
        held, earlier = self._updates_on(name), self.erased.get(name, set())
        if held is None or earlier is None:
            self.erased[name] = None
        elif held:
            self.erased[name] = earlier | held

    def _note_crash(self, name: str, fate: str) -> None:
        self._at_crash[name] = set() if fate == WIPE else self._updates_on(name)

    def _updates_on(self, name: str) -> set[int] | None:
        """Leave out the keys on which all replicas agree, and all keys if the node would have given way anyway."""
        reader, probe = self._service.workload.reader, ReplicaProbe(self._service)
        if not (reader.shows_updates and probe.inspector.can_stay_forked):
            return set()
        if name not in probe.nodes:
            return self._at_crash.get(name, set())
        held: set[int] = set()
        for key, updates in reader.updates_by_key(self._service.judge.history.operations).items():
            if (report := probe.report(name, key)) is None:
                return None if reader.overwrites else set()
            values = probe.values(key)
            if len(values) < len(self._service.cluster.copies) or reader.differ(values.values()):
                held.update(op.id for op in updates if report.includes(op.id))
        return held
