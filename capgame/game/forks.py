"""Remembers which updates each replica held during a lasting fork, so that ending the fork can't hide their loss.

A *lasting fork* is a split that no heal ends, as in a quorum that never repairs. Suppose that n1 acknowledges x = 1 on
one side, and n2 later acknowledges x = 2 on the other. The player then wipes n1, which copies n2's data. Every replica
ends with x = 2, just as if the second write had replaced the first, although n2 never had the first. This log shows
that n1 did, and so the ledger charges for it (`stranded_updates` in `ledger/divergence.py`). Replicas that follow a
leader need no log, since their final reports show every discarded update (`ledger/discards.py`).

Rules:
1. To *read* a node is to ask the strategy for its *report* of the updates that the node has applied. It sends no
   message, and does not affect the run.
2. Only a move or a crash can end a lasting fork. So while there may be one, every replica is read before any move, and
   a node is read before it crashes. A node that is down counts with what it held when it crashed.
3. A move *resets* a node if it wipes it or forces it into a new cluster. That node is read even if no fork is known,
   because a user's strategy need not say whether it has forked.
4. Readings add up: a later one removes nothing from the log. Each skips the keys on which all replicas agree at that
   time, since ending the fork would not change those.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Set
from typing import TYPE_CHECKING

from capgame.game.replica_reports import ReplicaProbe
from capgame.sim.nemesis.kinds import WIPE

if TYPE_CHECKING:
    from capgame.game.service_state import ServiceState
    from capgame.sim.workloads.copies.reader import UpdatesByKey

HeldUpdates = Mapping[str, Set[int] | None]  # operation ids by node; None if unknown, for lack of a report


class ForkLog:
    """The updates that each replica of a service held while it may have been on one side of a lasting fork."""

    def __init__(self, service: ServiceState) -> None:
        self._service = service
        self._held: dict[str, Set[int] | None] = {}  # all readings so far (rule 4)
        self._at_crash: dict[str, Set[int] | None] = {}  # what each node was left with at its latest crash
        self._reset: set[str] = set()  # the nodes that were ever wiped or forced

    def before_move(self, reset: Collection[str]) -> None:
        """Remember what the replicas hold before a move: all of them in a possible fork, else those that it resets."""
        if not self._can_hide_updates():
            return
        self._reset.update(reset)
        names = self._service.cluster.copies
        if not self._service.inspector.may_be_forked:
            names = tuple(name for name in names if name in reset)
        if names:
            holdings = {name: self._at_crash.get(name, set()) for name in names}
            holdings.update(self._read(names))  # a running node answers for itself
            self._remember(holdings)

    def before_crash(self, name: str, fate: str) -> None:
        """Read a node that is about to crash, and remember its updates if there may be a fork.

        `fate` is what happens to its disk. After a wipe, the node holds nothing and counts as reset.
        """
        if not self._can_hide_updates():
            return
        self._at_crash |= self._read([name])
        if self._service.inspector.may_be_forked:
            self._remember({name: self._at_crash.get(name, set())})
        if fate == WIPE:
            self._at_crash[name] = set()
            self._reset.add(name)

    def held_updates(self) -> HeldUpdates:
        """Return the updates that each node was seen to hold, leaving out the nodes with none.

        A node that gave no report and was reset is listed with None: nobody knows what it lost, so the ledger's counts
        may be estimates.
        """
        return {name: ids for name, ids in self._held.items() if ids or (ids is None and name in self._reset)}

    def _can_hide_updates(self) -> bool:
        """Return whether the log is needed: leaderless replicas can stay forked, and values show single updates."""
        service = self._service
        if service.cluster.leaderships:
            return False
        return service.workload.reader.shows_updates and service.inspector.can_stay_forked

    def _read(self, names: Collection[str]) -> dict[str, Set[int] | None]:
        """Return the updates that these nodes hold, if they are running. Skip keys on which all replicas agree."""
        probe = ReplicaProbe(self._service)
        updates = self._service.workload.reader.updates_by_key(self._service.judge.history.operations)
        keys = self._keys_that_may_differ(probe, list(updates))
        return {name: self._reported_updates(probe, name, keys, updates) for name in names if name in probe.nodes}

    def _keys_that_may_differ(self, probe: ReplicaProbe, keys: list[str]) -> list[str]:
        """Return the keys on which the replicas are not known to agree. While one is down, that is all of them."""
        if len(probe.nodes) != len(self._service.cluster.copies):
            return keys
        states_by_node = [probe.states(name, keys) for name in probe.nodes]
        differing = []
        for key, *states in zip(keys, *states_by_node, strict=True):
            if states[0] is not None and states.count(states[0]) == len(states):
                continue  # equal states have equal values, and are much faster to read
            values = probe.values(key)
            if len(values) < len(probe.nodes) or self._service.workload.reader.differ(values.values()):
                differing.append(key)
        return differing

    def _reported_updates(
        self, probe: ReplicaProbe, name: str, keys: list[str], updates: UpdatesByKey
    ) -> set[int] | None:
        """Return the ids of the updates of these keys that a node reports having.

        Without a report, return None if writes overwrite each other, and otherwise an empty set. A collection, such as
        a cart, rarely needs reports, since its final value shows which elements are missing. They matter only for an
        update that a concurrent one, or one of unknown outcome, may have undone.
        """
        held: set[int] = set()
        for key in keys:
            report = probe.report(name, key)
            if report is None:
                return None if self._service.workload.reader.overwrites else set()
            held.update(op.id for op in updates[key] if report.includes(op.id))
        return held

    def _remember(self, holdings: HeldUpdates) -> None:
        """Add a reading to each node's earlier ones. Store None if a report was missing and no update is known."""
        for name, held in holdings.items():
            earlier = self._held.get(name, set())
            ids = set(earlier or ())
            ids.update(held or ())
            lacks_report = earlier is None or held is None
            if lacks_report and not ids:
                self._held[name] = None
            else:
                self._held[name] = ids
