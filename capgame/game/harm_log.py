"""Reads the replicas before a copy is wiped or discarded, and remembers the harm that would vanish with it.

Reading takes time linear in the history, so the log looks only for harms that can change this level's verdict.
`ledger/earlier.py` and `ledger/removals.py` say what they cost.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping
from functools import cached_property
from itertools import permutations
from typing import TYPE_CHECKING, NamedTuple

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.contracts import NO_SPLIT_BRAIN
from capgame.checkers.events import took_effect
from capgame.checkers.final_state import FinalState
from capgame.game.ledger.earlier import EarlierHarms
from capgame.game.ledger.final import close_ledger
from capgame.game.ledger.records import ClusterRecords, Copies, build_records
from capgame.game.ledger.removals import survives_wipe, unapplied_removals
from capgame.game.ledger.sides import find_sides
from capgame.game.replica_reports import ReplicaProbe
from capgame.game.scoring.prices import price_of
from capgame.nemesis.kinds import WIPE
from capgame.values.sequential import State
from capgame.workloads.copies import UpdateReport

if TYPE_CHECKING:
    from capgame.game.service_state import ServiceState

# Each harm that the loss of its update would hide, with the name of that loss.
SURPLUS_KINDS = {
    AnomalyKind.DOUBLE_ADD: AnomalyKind.LOST_ADD,
    AnomalyKind.DOUBLE_CHARGE: AnomalyKind.MONEY_MADE,
    AnomalyKind.MONEY_MADE: AnomalyKind.MONEY_LOST,
    AnomalyKind.NO_SEAT: AnomalyKind.LOST_SEAT,
    AnomalyKind.OVERSOLD: AnomalyKind.LOST_SEAT,
}


class _Replica(NamedTuple):
    """What one node has of the keys that it stores."""

    values: Mapping[str, State]  # None for a key that it doesn't store
    reports: Mapping[str, UpdateReport | None]
    is_follower: bool


class HarmLog:
    def __init__(self, service: ServiceState) -> None:
        self.harms = EarlierHarms()
        self._service = service
        self._reader = service.workload.reader
        self._stopped: dict[str, _Replica] = {}  # as they were at their last crash
        self._wiped_at_us: dict[str, int] = {}
        self._has_forked = False

    def before_move(self) -> None:
        """Note what has diverged, since any move may end a lasting fork."""
        if self._may_have_diverged():
            records = self._records()
            self._note_rivals(records)
            self._note_divergence(records)

    def before_takeover(self) -> None:
        """Note the harm in the copies that a new leader may discard."""
        takeovers = self._service.cluster.takeovers
        if takeovers and self._may_hide_harm():
            self._note_harm(self._records())

    def before_crash(self, name: str, fate: str) -> None:
        """Remember what a node has, since it can't be asked while it is down. Before a wipe, note the harm."""
        if fate != WIPE:
            if self._may_hide_harm() or self._prices_divergence:
                self._stopped |= self._read_running(name)
            return
        if self._may_hide_harm():
            records = self._records()
            self._note_harm(records)
            self._note_wiped_removals(name, records)
        self._stopped.pop(name, None)
        self._wiped_at_us[name] = self._service.timeline.now
        if self._prices_divergence and self._is_promoted_primary(name):
            self._has_forked = True  # the old primary has nobody left to give way to

    def before_final_check(self) -> None:
        """Note the rival writes if a replaced leader has prevailed without a takeover, like a forced chain's head."""
        takeovers = self._service.cluster.takeovers
        if self._may_have_rivals() and self._service.leader_name() != takeovers[-1].node:
            self._note_rivals(self._records(), is_displaced=True)

    @cached_property
    def _prices_divergence(self) -> bool:
        """Whether it matters to the verdict if a missing update has diverged or is lost."""
        judge = self._service.judge
        if NO_SPLIT_BRAIN in judge.meters.tally.contracts:
            return True
        listed = judge.prices.get(AnomalyKind.DIVERGED_WRITE)
        losses = self._reader.losses.values() or [AnomalyKind.LOST_WRITE]
        return listed is not None and any(listed != price_of(judge.prices, loss) for loss in losses)

    @cached_property
    def _prices_surplus(self) -> bool:
        """Whether a repeated update, or a sale without a seat, costs more than its loss."""
        prices = self._service.judge.prices
        kinds = [kind for kind, loss in SURPLUS_KINDS.items() if loss in self._reader.losses.values()]
        if AnomalyKind.OVERSOLD in kinds and not self._service.config.strategy.leaderless:
            kinds.remove(AnomalyKind.OVERSOLD)  # only merged copies end with more tickets than the history shows
        return any(price_of(prices, kind) > price_of(prices, SURPLUS_KINDS[kind]) for kind in kinds)

    @cached_property
    def _has_removals(self) -> bool:
        """Whether customers remove items, or the operator may refund tickets."""
        removals = [f for f, loss in self._reader.losses.items() if loss is AnomalyKind.RESURRECTED_ITEM]
        may_refund = bool(removals) and "refund" in self._service.level.moves.allow
        return may_refund or any(map(self._service.workload.expects, removals))

    def _may_have_diverged(self) -> bool:
        """Return whether a lasting fork may ever have formed, in a level where that matters."""
        if self._prices_divergence and not self._has_forked:
            self._has_forked = self._service.inspector.may_be_forked
        return self._has_forked

    def _may_hide_harm(self) -> bool:
        return self._may_have_diverged() or self._may_have_rivals() or self._prices_surplus or self._has_removals

    def _may_have_rivals(self) -> bool:
        return self._reader.overwrites and self._prices_divergence and len(self._service.cluster.takeovers) > 1

    def _is_promoted_primary(self, name: str) -> bool:
        takeovers = self._service.cluster.takeovers
        return len(takeovers) > 1 and takeovers[-1].node == name and not self._service.config.strategy.by_majority

    def _note_harm(self, records: ClusterRecords) -> None:
        self._note_rivals(records)
        if self._has_forked:
            self._note_divergence(records)
        if self._prices_surplus:
            self._note_surplus(records)
            for node in records.replicas:  # among sums that differ, a repeat can pass for a disputed update
                self._note_surplus(self._records(only=node))
        for node in records.replicas:
            for removal in unapplied_removals(self._reader, records, node):
                self.harms.unapplied_removals.setdefault(removal.id, node)

    def _note_divergence(self, records: ClusterRecords) -> None:
        heads = find_sides(records).heads
        if self._service.config.strategy.by_majority:  # a remnant without a leader answers nobody, and is no side
            heads = [node for node in heads if node not in records.copies.followers]
        for first, second in permutations((records.replicas[node] for node in heads), 2):
            self.harms.diverged |= first.held & second.all_lacking

    def _note_rivals(self, records: ClusterRecords, *, is_displaced: bool = False) -> None:
        """Note the writes since the last takeover that compete with a replaced leader's."""
        takeovers = self._service.cluster.takeovers
        if not self._may_have_rivals():
            return
        updates = filter(took_effect, self._reader.updates(self._service.judge.history.operations))
        recent = {op.id: op.node for op in updates if (op.ended or 0) >= takeovers[-1].at}
        rivalled = self.harms.rivalled
        rivalled.update(op_id for op_id, node in recent.items() if node != takeovers[-1].node)
        lacking = set[int]().union(*(replica.all_lacking for replica in records.replicas.values()))
        # A write that every replica has marks no side, unless its side has displaced the last leader.
        marks = rivalled if is_displaced else rivalled & lacking
        for replica in records.replicas.values():
            if replica.held & marks:
                rivalled |= replica.all_lacking & recent.keys()

    def _note_surplus(self, records: ClusterRecords) -> None:
        service = self._service
        run = FinalState(service.judge.history.operations, {}, at=service.timeline.now)
        counts_seats = service.judge.counts_seats
        ledger = close_ledger(self._reader, run, records, service.workload.finish, counts_seats=counts_seats)
        surplus = defaultdict[tuple[str, AnomalyKind], list[Anomaly]](list)
        for anomaly in ledger.anomalies:
            update = run.operations[anomaly.operations[0] - 1]
            if anomaly.kind in SURPLUS_KINDS and not self._reader.is_missing(anomaly, update):
                surplus[anomaly.key, anomaly.kind].append(anomaly)
        for group, anomalies in surplus.items():
            if len(anomalies) > len(self.harms.surplus.get(group, ())):
                self.harms.surplus[group] = anomalies

    def _note_wiped_removals(self, doomed: str, records: ClusterRecords) -> None:
        if not self.harms.unapplied_removals:
            return
        statuses = self._service.statuses()
        hinted = {key for node, status in statuses.items() if node != doomed for key in status.hinted}
        for op_id in self.harms.unapplied_removals:
            removal = self._service.judge.history.operations[op_id - 1]
            if removal.key not in hinted and not survives_wipe(removal, doomed, records, self._wiped_at_us):
                self.harms.wiped_removals.add(op_id)

    def _records(self, only: str = "") -> ClusterRecords:
        """Return what every replica holds, including those that are down; or `only` what one does."""
        operations = self._service.judge.history.operations
        names = (only,) if only else self._service.cluster.copies
        stopped = {name: self._stopped[name] for name in names if name in self._stopped}
        replicas = stopped | self._read_running(*names)
        values: dict[str, dict[str, State]] = {key: {} for key in self._reader.updates_by_key(operations)}
        reports: dict[str, dict[str, UpdateReport]] = {key: {} for key in values}
        is_reported = True
        for key in values:
            for name, replica in sorted(replicas.items()):
                value = replica.values.get(key, self._reader.spec.initial)  # the key may be newer than a crash
                if value is None:
                    continue
                values[key][name] = value
                report = replica.reports.get(key, UpdateReport(frozenset()))
                if report is None:
                    is_reported = False
                else:
                    reports[key][name] = report
        followers = {name for name, replica in replicas.items() if replica.is_follower}
        return build_records(self._reader, operations, Copies(values, reports if is_reported else {}, followers))

    def _read_running(self, *names: str) -> dict[str, _Replica]:
        probe = ReplicaProbe(self._service)
        keys = self._reader.updates_by_key(self._service.judge.history.operations)
        has_leaders = bool(self._service.cluster.reigns)
        replicas = {}
        for name in names:
            if name in probe.nodes:
                values = {key: probe.stored_values([name], key).get(name) for key in keys}
                reports = {key: probe.report(name, key) for key in keys}
                # A node that is in the middle of taking the lead may not be able to give its status.
                is_follower = has_leaders and probe.nodes[name].office.epoch == 0
                replicas[name] = _Replica(values, reports, is_follower)
        return replicas
