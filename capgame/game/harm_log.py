"""Reads the replicas before a copy is wiped or discarded, and remembers the harm that would vanish with it.

Reading takes time linear in the history, so the log looks only for harms that can change this level's verdict.
`ledger/earlier.py` and `ledger/removals.py` say what they cost.
"""

from __future__ import annotations

from collections import defaultdict
from functools import cached_property
from itertools import permutations
from typing import TYPE_CHECKING, NamedTuple

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.contracts import NO_SPLIT_BRAIN
from capgame.checkers.events import took_effect
from capgame.checkers.final_state import FinalState
from capgame.checkers.history.operation import Operation
from capgame.game.ledger.counted_sums import note_misbookings
from capgame.game.ledger.discards import find_half_discarded
from capgame.game.ledger.earlier import EarlierHarms, Surplus
from capgame.game.ledger.final import close_ledger
from capgame.game.ledger.records import ClusterRecords
from capgame.game.ledger.removals import survives_wipe, update_open_removals
from capgame.game.ledger.seats import allows_overbooking
from capgame.game.ledger.sides import find_sides
from capgame.game.replica_reports import ReplicaProbe
from capgame.game.replica_snapshots import ReplicaSnapshots
from capgame.game.scoring.prices import price_of
from capgame.sim.nemesis.kinds import WIPE
from capgame.values.move_kind import MoveKind
from capgame.values.sequential import TRANSFER

if TYPE_CHECKING:
    from capgame.game.service_state import ServiceState

# Each harm that the loss of its update would hide, with the name of that loss.
SURPLUS_KINDS = {
    AnomalyKind.DOUBLE_ADD: AnomalyKind.LOST_ADD,
    AnomalyKind.DOUBLE_CHARGE: AnomalyKind.MONEY_MADE,
    AnomalyKind.MONEY_MADE: AnomalyKind.MONEY_LOST,
    AnomalyKind.NO_SEAT: AnomalyKind.LOST_SEAT,
    AnomalyKind.OVERDRAFT: AnomalyKind.MONEY_MADE,
    AnomalyKind.OVERSOLD: AnomalyKind.LOST_SEAT,
}
# Only merged copies end with more tickets or debits than the history shows.
MERGE_KINDS = (AnomalyKind.OVERDRAFT, AnomalyKind.OVERSOLD)
# A wiped node needs time to copy its data back. For this long, an empty store is taken to have got nothing back, and
# not to have applied every removal.
CATCH_UP_US = 5_000_000


class Concerns(NamedTuple):
    """The harms that can change a level's verdict if a loss hides them."""

    divergence: bool  # it has another price than a loss, or breaks another contract
    surplus: bool  # one of `SURPLUS_KINDS` is dearer than its loss, or breaks another contract
    misbookings: bool  # an update of a sum may be applied twice, or in part; if unacknowledged, its loss is free
    removals: bool  # customers remove items, or the operator may refund tickets


class HarmLog:
    """Collects in `harms` what a wipe, a takeover or a move would otherwise hide from the final check."""

    def __init__(self, service: ServiceState) -> None:
        self.harms = EarlierHarms()
        self._service = service
        self._reader = service.workload.reader
        self._snapshots = ReplicaSnapshots(service)
        self._wiped_at_us: dict[str, int] = {}
        self._has_forked = False  # whether a lasting fork may ever have formed

    def before_move(self) -> None:
        """Note the harm in a lasting fork, since any move may end it.

        Note the repeats of a replaced leader too. A move can make its side give way without another takeover.
        """
        self._check_for_fork()
        may_hide_repeats = self._concerns.misbookings and len(self._service.cluster.takeovers) > 1
        if self._has_forked or may_hide_repeats:
            self._note_harm()

    def before_takeover(self) -> None:
        """Note the harm in the copies that a new leader may discard."""
        if self._service.cluster.takeovers:
            self._note_harm()

    def before_crash(self, name: str, fate: str) -> None:
        """Remember what a node has, since it can't be asked while it is down. Before a wipe, note the harm."""
        if fate != WIPE:
            if self._service.cluster.machines[name].node is not None:
                self._wiped_at_us.pop(name, None)
            self._check_for_fork()
            if any(self._concerns):
                self._snapshots.save(name)
            return
        if (records := self._note_harm()) is not None:
            self._note_wiped_removals(name, records)
            self._check_for_stranded_primary(name, records)
        self._note_erased_sums(name)
        self._snapshots.clear(name)
        self._wiped_at_us[name] = self._service.timeline.now

    def before_final_check(self) -> None:
        """Note the rival writes if a replaced leader has prevailed without a takeover, like a forced chain's head."""
        if self._may_have_rivals and self._service.leader_name() != self._service.cluster.takeovers[-1].node:
            self._note_rivals(self._snapshots.records(), is_displaced=True)

    @cached_property
    def _concerns(self) -> Concerns:
        service = self._service
        return Concerns(
            _minds_divergence(service), _minds_surplus(service), _may_misbook(service), _has_removals(service)
        )

    @property
    def _may_have_rivals(self) -> bool:
        """Whether a leader has been replaced, and so may still take writes, in a level where divergence matters."""
        return self._concerns.divergence and len(self._service.cluster.takeovers) > 1

    @property
    def _just_wiped(self) -> set[str]:
        """The nodes that have had no time to fill their wiped disks."""
        since_us = self._service.timeline.now - CATCH_UP_US
        machines = self._service.cluster.machines
        return {name for name, at in self._wiped_at_us.items() if at > since_us or machines[name].node is None}

    def _check_for_fork(self) -> None:
        """Set `_has_forked` once the strategy says that a lasting fork may exist, if that matters in this level."""
        if (self._concerns.divergence or self._concerns.surplus) and not self._has_forked:
            self._has_forked = self._service.inspector.may_be_forked

    def _check_for_stranded_primary(self, doomed: str, records: ClusterRecords) -> None:
        """Note that a split brain will last if the new primary is wiped: the old one has nobody to give way to."""
        if not self._may_have_rivals or self._service.config.strategy.by_majority:
            return
        if doomed != self._service.cluster.takeovers[-1].node or doomed not in records.replicas:
            return
        rivals = {op.id for op in self._updates_since_takeover() if op.node != doomed}
        disputed = rivals & records.replicas[doomed].all_lacking
        if any(replica.held & disputed for replica in records.replicas.values()):
            self._has_forked = True

    def _note_harm(self) -> ClusterRecords | None:
        """Read the replicas, and add to `harms` each harm that can change this level's verdict.

        Return the replicas' records, or None if no such harm is possible and nothing was read.
        """
        self._check_for_fork()
        concerns = self._concerns
        may_hide_harm = concerns.surplus or concerns.misbookings or concerns.removals
        if not (self._has_forked or self._may_have_rivals or may_hide_harm):
            return None
        records = self._snapshots.records()
        self._note_rivals(records)
        if self._has_forked:
            self._note_divergence(records)
        if self._concerns.surplus:
            if self._has_forked or self._service.inspector.merges_updates:  # otherwise one side's sales will give way
                self._note_surplus(records)
            for node in records.replicas:  # among sums that differ, a repeat can pass for a disputed update
                self._note_surplus(self._snapshots.records(node))
        note_misbookings(self.harms, self._reader, records)
        if self._concerns.removals:
            update_open_removals(self.harms.removals, self._reader, records)
            if takeovers := self._service.cluster.takeovers:
                self.harms.discarded |= find_half_discarded(records, takeovers[-1].node)
        return records

    def _note_divergence(self, records: ClusterRecords) -> None:
        """Note as diverged the updates that one side of a fork holds and another lacks."""
        machines = self._service.cluster.machines
        # A node that was fenced in time never became a side. One that was fenced later was read before that move.
        heads = [node for node in find_sides(records).heads if not machines[node].fenced]
        if self._service.config.strategy.by_majority:  # a remnant without a leader answers nobody, and is no side
            heads = [node for node in heads if node not in records.copies.followers]
        for first, second in permutations((records.replicas[node] for node in heads), 2):
            self.harms.diverged |= first.held & second.all_lacking

    def _note_rivals(self, records: ClusterRecords, *, is_displaced: bool = False) -> None:
        """Note the writes since the last takeover that compete with a replaced leader's."""
        if not (self._may_have_rivals and self._reader.overwrites):
            return
        leader = self._service.cluster.takeovers[-1].node
        recent = self._updates_since_takeover()
        self.harms.split_brain_writes.update(op.id for op in recent if op.node != leader)
        disputed = set(self.harms.split_brain_writes)
        if not is_displaced:  # a write that every replica has belongs to no side
            disputed &= set[int]().union(*(replica.all_lacking for replica in records.replicas.values()))
        for replica in records.replicas.values():
            if replica.held & disputed:
                self.harms.split_brain_writes |= replica.all_lacking & {op.id for op in recent}

    def _note_surplus(self, records: ClusterRecords) -> None:
        """Note the harms of `SURPLUS_KINDS` that the ledger would find if it closed on these records."""
        service = self._service
        run = FinalState(service.judge.history.operations, {}, at=service.timeline.now)
        counts_seats = service.judge.counts_seats
        ledger = close_ledger(self._reader, run, records, service.workload.finish, counts_seats=counts_seats)
        surplus = defaultdict[tuple[str, AnomalyKind], list[Anomaly]](list)
        for anomaly in ledger.anomalies:
            if anomaly.kind in SURPLUS_KINDS and not self._reader.is_missing(anomaly, run.blamed_by(anomaly)):
                surplus[anomaly.key, anomaly.kind].append(anomaly)
        for (key, kind), anomalies in surplus.items():
            tickets = ledger.bookings[key].tickets if key in ledger.bookings else frozenset()
            applied = records.applied_to(key) if kind is AnomalyKind.OVERDRAFT else frozenset[int]()
            self.harms.surplus.setdefault((key, kind), []).append(Surplus(anomalies, tickets, applied))
        for key in self.harms.overdrawn_keys:
            self.harms.applied |= records.applied_to(key)

    def _note_wiped_removals(self, doomed: str, records: ClusterRecords) -> None:
        """Mark the open removals that neither another replica nor a hint may preserve once `doomed` is wiped."""
        if not self.harms.removals:
            return
        statuses = self._service.statuses()
        hinted = {key for node, status in statuses.items() if node != doomed for key in status.hinted}
        for removal in self.harms.removals.values():
            removal.holders.discard(doomed)
            if removal.op.key in hinted:
                continue
            if not survives_wipe(removal.op, doomed, records, self._wiped_at_us, self._just_wiped):
                removal.is_wiped = True

    def _note_erased_sums(self, doomed: str) -> None:
        """Note all acknowledged updates of sums as erased, if `doomed` has the last disk with any data.

        The final sums might not show the loss, because lost credits and debits cancel out.
        """
        others = [name for name in self._service.cluster.copies if name != doomed]
        if not self._reader.is_sum or not self._just_wiped.issuperset(others):
            return
        records = self._snapshots.records()
        sums = {value for by_node in records.values_of(others).values() for value in by_node.values()}
        if sums <= {self._reader.spec.initial} and ReplicaProbe(self._service).shows_copies:
            for key, updates in records.updates.items():
                self.harms.erased[key] = {op.id for op in updates if took_effect(op)}

    def _updates_since_takeover(self) -> list[Operation]:
        """Return the updates that any node has acknowledged since the last takeover."""
        since_us = self._service.cluster.takeovers[-1].at
        updates = self._reader.updates(self._service.judge.history.operations)
        return [op for op in updates if took_effect(op) and (op.ended or 0) >= since_us]


def _minds_divergence(service: ServiceState) -> bool:
    """Return whether the level treats a diverged update differently from a lost one, by a contract or a price."""
    if NO_SPLIT_BRAIN in service.judge.meters.tally.contracts:
        return True
    prices = service.judge.prices
    listed = prices.get(AnomalyKind.DIVERGED_WRITE)
    losses = service.workload.reader.losses.values() or [AnomalyKind.LOST_WRITE]
    return listed is not None and any(listed != price_of(prices, loss) for loss in losses)


def _minds_surplus(service: ServiceState) -> bool:
    """Return whether losing an update with one of `SURPLUS_KINDS` could lower its price, or hide a broken contract."""
    kinds = [kind for kind, loss in SURPLUS_KINDS.items() if loss in service.workload.reader.losses.values()]
    if not service.config.strategy.leaderless:
        kinds = [kind for kind in kinds if kind not in MERGE_KINDS]
    if AnomalyKind.OVERSOLD in kinds and "no-oversell" in service.judge.meters.tally.contracts:
        return True
    prices = service.judge.prices
    if AnomalyKind.OVERDRAFT in kinds and price_of(prices, AnomalyKind.OVERDRAFT):
        return True  # its cost grows with its amount, and so may exceed that of any loss
    if prices.get(AnomalyKind.NO_SEAT) and not allows_overbooking(prices, service.judge.meters.tally.contracts):
        return True  # the two prices add up, and may then exceed that of a loss
    return any(price_of(prices, kind) > price_of(prices, SURPLUS_KINDS[kind]) for kind in kinds)


def _may_misbook(service: ServiceState) -> bool:
    """Return whether a sum's update may be repeated, or reach only one of its keys for want of a leader's log."""
    if not service.workload.reader.is_sum:
        return False
    may_tear = service.config.strategy.leaderless and service.workload.expects(TRANSFER)
    return service.level.hazards.repeats or may_tear


def _has_removals(service: ServiceState) -> bool:
    """Return whether items can be removed in this level, by customers or by the operator's refunds."""
    removals = [f for f, loss in service.workload.reader.losses.items() if loss is AnomalyKind.RESURRECTED_ITEM]
    may_refund = bool(removals) and MoveKind.REFUND in service.level.moves.allow
    return may_refund or any(map(service.workload.expects, removals))
