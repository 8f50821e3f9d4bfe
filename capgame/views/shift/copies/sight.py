"""What the player may see of the replicas' records.

1. Only the running replicas in sight are read. While any other is out of sight, an update that none of them holds is
   left out, because its gap would reveal it.
2. For a second after its acknowledgement, an update counts as held by a replica that hears one of its holders. Without
   that, a healthy cluster would flicker under traffic. So does an element whose removal is not acknowledged yet,
   and a write that lost a race, while the next write spreads. Where replicas count their writes, this grace ends
   for all once one of them trails by more, so that "behind" is the difference between the totals beside it.
3. An update is lost only if it can be nowhere else: not on a stopped disk, nor in a hint.
4. In a week, the updates that an earlier night lost or recovered are left out. Its morning has accounted for them.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterator, Mapping, Sequence, Set
from functools import cached_property
from typing import NamedTuple

from capgame.checkers.events import took_effect
from capgame.game.holdings import Gap, Nodes
from capgame.game.recovery import can_replay
from capgame.game.replica_reports import ReplicaProbe, may_hold_more
from capgame.game.session import Session
from capgame.levels.level import has_traffic
from capgame.sim.moves.attention import UNLIMITED_ATTENTION
from capgame.values.units import SECOND_US
from capgame.views.copy_picture import Mark
from capgame.views.shift.view import NodeView
from capgame.views.wording.anomalies import uses_fresh_keys
from capgame.views.wording.values import followed_key, stored_keys

GRACE_US = SECOND_US


class Standing(NamedTuple):
    """Where some updates are. `mark` is what the `lacking` replicas draw."""

    mark: Mark
    holders: Nodes = frozenset()
    lacking: Nodes = frozenset()

    def mark_at(self, node: str) -> Mark:
        if node in self.holders:
            return Mark.AHEAD if self.lacking else self.mark
        return self.mark if node in self.lacking else Mark.ABSENT

    @property
    def position(self) -> tuple[object, ...]:
        """Sorts what all have first, then each side's own, and last what nobody has."""
        return bool(self.lacking), -len(self.holders), -_RANKS[self.mark], sorted(self.holders), sorted(self.lacking)


_RANKS = {mark: rank for rank, mark in enumerate(Mark)}
UpdatesByStanding = Mapping[Standing, Mapping[str, Set[int]]]  # then by key


class Sight:
    """The shown product's copies at one instant. `nodes` have been through the `VisibilityFilter`."""

    def __init__(self, session: Session, nodes: Sequence[NodeView]) -> None:
        self._session = session
        self.service = service = session.service
        self.probe = ReplicaProbe(service)
        self.nodes = {node.name: node for node in nodes if node.name in self.probe.nodes and not node.seen_us_ago}
        self.hidden = {node.name for node in nodes if node.seen_us_ago and node.name in service.cluster.copies}
        self.everybody = frozenset(self.nodes)
        self.tracker = service.holdings
        self.tracker.update(self.probe, list(self.nodes))
        self.gaps = [gap for key in self.tracker.unsettled for gap in self.tracker.copies[key].gaps]
        if self.gaps:
            for name, node in self.nodes.items():
                if logged := self.probe.inspector.logged_updates(name):
                    self.gaps = list(_with_logged(self.gaps, node, logged))
        self.has_traffic = has_traffic(session.level)
        self._recent = self.tracker.acknowledged_since(session.now - GRACE_US * self.has_traffic)
        groups: dict[Standing, dict[str, Set[int]]] = {}
        gone_or_recovered = self._tonight_only(*self._held_by_none(), *self._recovered())
        for standing, key, ids in (*self._held_by_some(), *gone_or_recovered):
            if ids:
                by_key = groups.setdefault(standing, {})
                by_key[key] = by_key[key] | ids if key in by_key else ids
        self.groups: UpdatesByStanding = dict(sorted(groups.items(), key=lambda item: item[0].position))

    @property
    def keys(self) -> list[str]:
        """The keys that requests have updated, after the customers' or else the one that the player follows."""
        workload = self.service.workload
        followed = workload.sequential.keys(workload.final, followed_key(self.service), None)
        return list(
            dict.fromkeys((*(stored_keys(self.service) if self.has_traffic else followed), *self.tracker.indexes))
        )

    @property
    def last_fault_us(self) -> int:
        """When the latest fault that was never hidden began; 0 if there is none."""
        return max((active.began for active in self._session.nemesis.begun if not active.fault.unseen_us), default=0)

    @cached_property
    def named_key(self) -> str:
        """The register whose value each replica spells out: the player's, or in a playground the customers' first."""
        service = self.service
        if not service.workload.reader.stores_argument:
            return ""
        if not self.has_traffic:
            return followed_key(service)
        if self._session.level.moves.budget != UNLIMITED_ATTENTION:
            return ""
        return followed_key(service) if service.requests.recent else next(iter(stored_keys(service)), "")

    @property
    def is_readable(self) -> bool:
        """Whether the strategy's `copy_of` gives values of the workload's kind."""
        tracker, probe = self.tracker, self.probe
        if not probe.shows_copies or probe.inspector.polls_copies or probe.inspector.shows_all_data:
            return probe.shows_copies
        if self.service.workload.reader.overwrites and not all(
            tracker.copies[key].is_known for key in tracker.unsettled
        ):
            return False
        holders_of_written_keys = [nodes for nodes, key_count in tracker.written.items() if key_count > 0]
        return not holders_of_written_keys or any(holders_of_written_keys)

    def _tonight_only(self, *updates: tuple[Standing, str, Set[int]]) -> Iterator[tuple[Standing, str, Set[int]]]:
        """Yield each (standing, key, ids) without the updates of earlier nights."""
        operations = self.service.judge.history.operations
        earlier_count = bisect_left(operations, self._session.night_began_us, key=lambda op: op.at)
        for standing, key, ids in updates:
            yield standing, key, {op_id for op_id in ids if op_id > earlier_count}

    def _is_overdue(self, gap: Gap) -> bool:
        """Return whether a replica still lacks these updates after the grace, although it hears a holder."""
        is_in_reach = any(gap.holders.intersection(self.nodes[name].hears) for name in gap.lacking)
        return is_in_reach and not gap.ids <= self._recent

    def _held_by_some(self) -> Iterator[tuple[Standing, str, Set[int]]]:
        """Yield (standing, key, ids) for the updates that some replicas hold and others lack.

        A recent or doubtful update is missing only across a cut, unless keys are fresh and some gap is overdue.
        """
        hides_writes = self.hidden and self.service.workload.reader.overwrites
        is_exact = uses_fresh_keys(self.service) and any(map(self._is_overdue, self.gaps))
        for gap in self.gaps:
            key, ids, holders, lacking = gap
            if not holders:
                continue
            if hides_writes:
                ids = self._seen_writes(gap)
            index = self.tracker.indexes[key]
            recent = ids & self._recent | ids & index.doubtful
            if len(index.updates) > 2 and self._lost_a_race(gap):
                recent = ids
            if recent and not is_exact:
                ids = ids - recent
                parted = frozenset(name for name in lacking if holders.isdisjoint(self.nodes[name].hears))
                if parted:
                    yield Standing(Mark.MISSING, holders | lacking - parted, parted), key, recent
            yield Standing(Mark.MISSING, holders, lacking), key, ids

    def _lost_a_race(self, gap: Gap) -> bool:
        """Whether the gap's older writes may have been replaced everywhere by a concurrent one.

        A replica that gets the next write seems to hold them again, since a newer value stands for all earlier ones.
        """
        index, values = self.tracker.indexes[gap.key], self.tracker.copies[gap.key].values
        for name in gap.holders:
            write = index.writer(values[name])
            if write is None or not (write.completion is None or write.id in self._recent):
                return False
        older = gap.ids - self._recent
        if not (older and self.has_traffic):
            return False
        last = self.service.judge.history.operations[max(older) - 1]
        rivals = (index.writer(values[name]) for name in gap.lacking)
        return all(rival and last.called < (rival.returned or 0) for rival in rivals)

    def _seen_writes(self, gap: Gap) -> Set[int]:
        """Return the gap's writes, without those that a hidden replica took and no visible one shows.

        A newer value stands for all earlier writes, including those that only a hidden replica ever had.
        """
        operations, index = self.service.judge.history.operations, self.tracker.indexes[gap.key]
        shown = {op.id for op in map(index.writer, self.tracker.copies[gap.key].values.values()) if op}
        return {op_id for op_id in gap.ids if op_id in shown or operations[op_id - 1].node not in self.hidden}

    def _held_by_none(self) -> Iterator[tuple[Standing, str, Set[int]]]:
        """Yield (standing, key, ids) for the updates in no copy: waiting for a replay, lost, or just missing."""
        gaps = [] if self.hidden else [gap for gap in self.gaps if not gap.holders]
        if not gaps:
            return
        probe = self.probe
        waiting = set(probe.recovery().discarded) if can_replay(self._session) else set()
        is_reported = probe.inspector.shows_all_data or all(
            probe.applied(name, gaps[0].key) is not None for name in self.nodes
        )
        is_certain = is_reported and not may_hold_more(self.service)
        for key, ids, holders, lacking in gaps:
            rest = ids - waiting
            lost = rest if is_certain else set()
            yield Standing(Mark.WAITING, holders, lacking), key, ids & waiting
            yield Standing(Mark.LOST, holders, lacking), key, lost
            yield Standing(Mark.MISSING, holders, lacking), key, rest - lost - self._recent

    def _recovered(self) -> Iterator[tuple[Standing, str, Set[int]]]:
        """Yield the replays and refunds that have reached every replica."""
        cluster, judge = self.service.cluster, self.service.judge
        replayed = cluster.evidence.operation_ids(cluster.recovery.replayed)
        if not replayed and not judge.ticket_refunds:
            return
        unspread = set[int]().union(*(gap.ids for gap in self.gaps))
        refunds = judge.ticket_refunds.keys() - unspread
        replayed -= {*unspread, *refunds, *map(judge.ticket_refunds.__getitem__, refunds)}
        for mark, ids in ((Mark.REPLAYED, replayed), (Mark.REFUNDED, refunds)):
            by_key: dict[str, set[int]] = {}
            for op in filter(took_effect, (judge.history.operations[op_id - 1] for op_id in sorted(ids))):
                by_key.setdefault(cluster.sequential.keys(op.f, op.key, op.value)[0], set()).add(op.id)
            yield from ((Standing(mark, self.everybody), key, own) for key, own in by_key.items())


def _with_logged(gaps: Sequence[Gap], replica: NodeView, logged: Set[int]) -> Iterator[Gap]:
    """Yield the gaps, with the replica as a holder of what it has in its log and is about to apply.

    Cut off from those that have applied it, it isn't about to, and its count must explain the value that it shows.
    """
    node = replica.name
    for gap in gaps:
        is_cut_off = gap.holders and gap.holders.isdisjoint(replica.hears)
        if node not in gap.lacking or is_cut_off or logged.isdisjoint(gap.ids):
            yield gap
            continue
        if rest := gap.ids - logged:
            yield gap._replace(ids=rest)
        if len(gap.lacking) > 1:
            yield Gap(gap.key, gap.ids & logged, gap.holders | {node}, gap.lacking - {node})
