"""Matches a wrong answer with the mechanism that explains it.

A *mechanism* is one way in which a strategy can go wrong, such as a lossy failover (`strategies/mechanisms.py`). Each
passes through a *rare state*, such as "a node was promoted without an acknowledged write". A *sighting* records that
the run reached that state, with the node, the key and the request. A mechanism is named only with such evidence.

Most sightings are reported during the run, and `RunEvidence.reported` looks them up. The functions in `FINDERS` check
those further, or infer a sighting from the history. Each returns None if it has no evidence for the anomaly.

A sighting explains only what came after it. So one from the settling after the shift can explain the fate of an update,
which is decided then, but never an answer that a customer got.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Container, Iterator, Mapping
from functools import cached_property
from itertools import groupby

from capgame.analyses.account.fallbacks import find_fallbacks
from capgame.analyses.account.harms import AFTER_SETTLING, is_only_unordered
from capgame.analyses.account.register_history import RegisterHistory
from capgame.checkers.anomaly import Anomaly
from capgame.checkers.events import group_by_key, took_effect
from capgame.checkers.final_state import is_disagreement, superseding_promotion
from capgame.checkers.history.operation import OK, Operation
from capgame.game.attribution import DiskLoss, disk_losses
from capgame.game.operator.console import MoveRecord
from capgame.game.results.dirty_reads import find_dirty_reads
from capgame.game.retries import find_resent_update
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.sim.evidence import Sighting
from capgame.sim.moves import MoveKind
from capgame.strategies.knob import KnobValue
from capgame.strategies.mechanisms import LOSSES, LOSSY_FAILOVER, OLD_ANSWERS, Mechanism, RareState, Scope
from capgame.strategies.strategy import mechanisms_of
from capgame.values.sequential import CAS, JOB, READ_OPERATIONS, TRANSFER
from capgame.values.write_order import WriteOrder

MISSING_WRITE_STATES = (RareState.PROMOTED_WITHOUT_WRITE, RareState.RESTARTED_WITHOUT_WRITE)


class RunEvidence:
    """What one service of a finished run is known to have gone through since the start of a `shift`."""

    def __init__(self, session: Session, service: Service, shift: range) -> None:
        self.service = service
        self.shift = shift
        self.nemesis = session.nemesis
        self.operations = self.service.judge.history.operations
        self.is_sum = self.service.workload.reader.is_sum
        self.promotions = _changes_of_leader(service)
        self.disk_losses = disk_losses(session.nemesis)
        self.dirty_reads = find_dirty_reads(self.service)
        self.fallbacks = find_fallbacks(self.service.cluster)
        self._moves = [record for record in session.operator.records if record.done]
        self._by_identity: dict[tuple[str, int], Sighting] = {}
        self._by_key = defaultdict[tuple[str, str], list[Sighting]](list)
        for sighting in self.service.cluster.evidence.sightings:
            if sighting.at < shift.start:
                continue
            self._by_identity.setdefault((sighting.state, sighting.identity), sighting)
            self._by_key[sighting.state, sighting.key].append(sighting)

    def explain(self, anomaly: Anomaly, ignored: Container[RareState] = ()) -> tuple[Mechanism, Sighting] | None:
        """Return the first of the strategy's mechanisms that applies to the anomaly, with its evidence."""
        if not anomaly.operations or is_disagreement(anomaly):
            return None  # no request is to blame for replicas that differ
        for mechanism in mechanisms_of(self.service.config.strategy):
            if anomaly.kind not in mechanism.kinds or mechanism.state in ignored:
                continue
            find_sighting = FINDERS.get(mechanism.state, RunEvidence.reported)
            sighting = find_sighting(self, mechanism, anomaly)
            # A mechanism may apply only under certain values of the knobs.
            if sighting and mechanism.knobs.items() <= self.knobs_at(sighting.at).items():
                return mechanism, sighting
        return None

    def knobs_at(self, at: int) -> dict[str, KnobValue]:
        """Return the knob values at a time, with the player's `tune` moves applied."""
        config = self.service.config
        knobs = dict(config.knobs)
        changes = (record.move.knob_change for record in self._moves if record.due <= at)
        for name, text in filter(None, changes):
            if name.startswith(config.begins):  # the knob is this product's
                knob = config.strategy.knobs[name.removeprefix(config.begins)]
                knobs[knob.name] = knob.parse(text)
        return knobs

    def read_mode(self, node: str, at: int) -> str:
        """Return what the latest `reads` move had set for the node by then, or ""."""
        moves = (record.move for record in reversed(self._moves) if record.due <= at)
        return next((move.args[1] for move in moves if move.verb == MoveKind.READS and move.args[0] == node), "")

    def leader_at(self, at: int) -> str:
        """Return the node that had taken over last by then, or "" if none had."""
        return next((node for since, node in reversed(self.promotions) if since <= at), "")

    def involved(self, anomaly: Anomaly) -> list[Operation]:
        """Return the charged operation, then those that prove it wrong."""
        return [self.operations[number - 1] for number in anomaly.operations]

    @cached_property
    def updates(self) -> Mapping[str, list[Operation]]:
        """The updates of each key, in order of invocation."""
        by_key = defaultdict[str, list[Operation]](list)
        for op in self.operations:
            if op.f not in READ_OPERATIONS:
                by_key[op.key].append(op)
                if op.f == TRANSFER:
                    by_key[op.value[0]].append(op)
        return by_key

    @cached_property
    def registers(self) -> Mapping[str, RegisterHistory]:
        """The history of each key; empty unless the keys are registers."""
        if not self.service.workload.reader.stores_argument:
            return {}
        return {key: RegisterHistory(operations) for key, operations in group_by_key(self.operations).items()}

    def is_order_guessed(self, read: Operation) -> bool:
        """Return whether a register's read is charged only by the checker's guess at the order of the writes."""
        if read.key not in self.registers or not self._write_order.is_empty:
            return False
        return not self.registers[read.key].later_writes(read)

    def may_be_fresh(self, anomaly: Anomaly) -> bool:
        """Return whether a register's read is charged without proof that its node lacked a newer write."""
        read = self.involved(anomaly)[0]
        if self.service.workload.write_order is None or self._write_order.is_empty:
            return self.is_order_guessed(read)
        # A node may hold a later write and still not return it, if that write has the earlier timestamp.
        return self.service.config.strategy.leaderless and not self.missed_newer_version(anomaly)

    def missed_newer_version(self, anomaly: Anomaly) -> bool:
        """Return whether a register's read is charged for missing a write that the protocol's own order puts later."""
        return anomaly.operations[0] in self.service.judge.missed_newer_version

    @property
    def _write_order(self) -> WriteOrder:
        order = self.service.workload.write_order
        assert order is not None, "only registers have an order of writes"
        return order

    def forced_splits(self) -> list[MoveRecord]:
        """Return the `force` moves that left some member out of a new cluster, earliest first."""
        if not self.service.config.strategy.by_majority:
            return []  # a forced primary keeps its cluster
        members = set(self.service.cluster.members)
        forces = [record for record in self._moves if record.move.verb == MoveKind.FORCE]
        return [record for record in forces if not members.issubset(record.move.args)]

    def reported(self, mechanism: Mechanism, anomaly: Anomaly, state: RareState | None = None) -> Sighting | None:
        """Return a sighting from the run that bears on the anomaly's key or requests, as the mechanism's scope says.

        It is a sighting of `state` if that is given, and otherwise of the mechanism's own state.
        """
        state = state or mechanism.state
        until_us = self.happened_by(anomaly)
        candidates = self._candidates(mechanism.scope, anomaly, state)
        return next((sighting for sighting in candidates if sighting.at <= until_us), None)

    def happened_by(self, anomaly: Anomaly) -> int:
        """Return when a wrong answer was given, or `AFTER_SETTLING` for what became of an update in the end."""
        charged = self.involved(anomaly)[0]
        is_answer = charged.f in READ_OPERATIONS or anomaly.kind in OLD_ANSWERS
        if is_answer and charged.ended is not None:
            return charged.ended  # the final check may be the first to refute it
        final_check_us, _ = self.service.timeline.recorded
        return anomaly.at if anomaly.at < final_check_us else AFTER_SETTLING

    def _candidates(self, scope: Scope, anomaly: Anomaly, state: RareState) -> Iterator[Sighting]:
        """Yield the sightings within a scope of the anomaly, those of its own requests first."""
        operations = self.involved(anomaly)
        if scope is Scope.READ:
            operations = operations[:1]  # only the charged one
        if scope is not Scope.KEY:
            for op in operations:
                if sighting := self._by_identity.get((state, op.id)) or self._sighting_without_identity(state, op):
                    yield sighting
        if scope is Scope.KEY:
            yield from self._by_key[state, anomaly.key]
        elif scope is Scope.WRITE and self._hides_update(anomaly):
            yield from filter(self._was_acknowledged, self._by_key[state, anomaly.key])
        elif state in MISSING_WRITE_STATES and anomaly.kind in OLD_ANSWERS and anomaly.key in self.registers:
            yield from self._losses_behind(operations[0], state)

    def _losses_behind(self, answer: Operation, state: RareState) -> Iterator[Sighting]:
        """Yield the sightings of acknowledged writes whose loss left the answering node with the value that it used.

        The checker's proof need not include such a write: it may cite a read of it, or nothing.
        """
        if answer.no:  # a decline doesn't show what the node held
            return
        if self.leader_at(answer.at) != answer.node:  # a backup may simply lag
            return
        used = answer.value[0] if answer.f == CAS else answer.value
        source = self.registers[answer.key].writes.get(used)
        for sighting in self._by_key[state, answer.key]:
            is_value_older = source is None or source.at < sighting.at
            if sighting.node == answer.node and is_value_older and self._was_acknowledged(sighting):
                yield sighting

    def _hides_update(self, anomaly: Anomaly) -> bool:
        """Return whether an anomaly of a sum leaves open which update is missing. An exact ledger names a lost one."""
        is_named_loss = anomaly.kind in LOSSES and self.involved(anomaly)[0].f not in READ_OPERATIONS
        return self.is_sum and not (is_named_loss and self.service.judge.ledger.exact)

    def _was_acknowledged(self, sighting: Sighting) -> bool:
        """Return whether the sighted update's customer got the acknowledgement, without which nobody can miss it."""
        number = self.service.cluster.evidence.operation_id(sighting.identity)
        return not 0 < number <= len(self.operations) or self.operations[number - 1].completion is OK

    def count(self, state: RareState, key: str) -> int:
        """Return how often a state was sighted on a key."""
        return len(self._by_key[state, key])

    def _sighting_without_identity(self, state: RareState, op: Operation) -> Sighting | None:
        """Return a sighting on the operation's key, at its node and while it was open, if requests carry no ids."""
        if self.service.level.workload.identity or op.ended is None:
            return None
        for sighting in self._by_key[state, op.key]:
            node = sighting.details.get("acknowledger", sighting.node)
            at = sighting.details.get("at_us", sighting.at)
            if node == op.node and isinstance(at, int) and op.at <= at <= op.ended:
                return sighting
        return None

    def promises_fresh_reads(self, at: int) -> bool:
        """Return whether lag alone cannot make a read stale."""
        strategy, knobs = self.service.config.strategy, self.knobs_at(at)
        return strategy.claim(knobs, self.service.cluster.sequential) in ("linearizable", "regular")


def _changes_of_leader(service: Service) -> list[tuple[int, str]]:
    """Return the first leader and each other that took over, by time. A leader may restart in a new epoch."""
    leaderships = groupby(service.cluster.takeovers, key=lambda takeover: takeover.node)
    return [(next(takeovers).at, node) for node, takeovers in leaderships]


def _observed(mechanism: Mechanism, op: Operation, **details: object) -> Sighting:
    """Make a sighting of the mechanism's state from an operation in the history."""
    return Sighting(mechanism.state, op.at, op.node or op.asked or "", op.key, op.id, details)


def _superseded_read_with_drift(evidence: RunEvidence, mechanism: Mechanism, anomaly: Anomaly) -> Sighting | None:
    """Find a read that a replaced leader answered under a lease which a drifting clock had made too long."""
    sighting = evidence.reported(mechanism, anomaly, RareState.SUPERSEDED_READ)
    if sighting is None or evidence.read_mode(sighting.node, sighting.at) == "stale":
        return None
    # The lease is too long if its holder's clock is slow, or if the clock of a node that waits for it is fast.
    for active in evidence.nemesis.begun:
        if not active.wrong_clock_nodes or active.began > sighting.at:
            continue
        drift = active.fault.amount("drift")
        for node in active.wrong_clock_nodes:
            is_holder = node == sighting.node
            if (is_holder and drift < 0) or (not is_holder and drift > 0):
                return Sighting(mechanism.state, sighting.at, sighting.node, sighting.key, details={"drifting": node})
    return None


def _promoted_without_write(evidence: RunEvidence, mechanism: Mechanism, anomaly: Anomaly) -> Sighting | None:
    """Find the promotion of a node that lacked an acknowledged write, unless it lost data itself in between."""
    sighting = evidence.reported(mechanism, anomaly)
    if sighting is None or (sighting.at, sighting.node) not in evidence.promotions:
        return None
    acknowledged_us = sighting.details["at_us"]
    assert isinstance(acknowledged_us, int)
    for loss in evidence.disk_losses:
        if loss.node == sighting.node and acknowledged_us <= loss.at <= sighting.at:
            return None  # the write may have reached the new primary, and then been lost with its disk
    if evidence.knobs_at(sighting.at).get("persistence") == "snapshot":
        crashes = [active.began for active in evidence.nemesis.begun if sighting.node in active.crashed_nodes]
        if any(acknowledged_us <= at <= sighting.at for at in crashes):
            return None  # or with its memory
    return sighting


def _acknowledged_in_fallback(evidence: RunEvidence, mechanism: Mechanism, anomaly: Anomaly) -> Sighting | None:
    """Find a write that a failover lost, and that was acknowledged while the primary didn't wait for its backups."""
    lost = _promoted_without_write(evidence, LOSSY_FAILOVER, anomaly)
    if lost is None:
        return None
    acknowledger = lost.details["acknowledger"]
    acknowledged_us = lost.details["at_us"]
    assert isinstance(acknowledged_us, int)
    for fallback in evidence.fallbacks:
        if fallback.covers(acknowledger, acknowledged_us):
            details = {"acknowledger": acknowledger, "at_us": fallback.began}
            return Sighting(mechanism.state, lost.at, lost.node, lost.key, lost.identity, details)
    return None


def _update_overwritten(evidence: RunEvidence, mechanism: Mechanism, anomaly: Anomaly) -> Sighting | None:
    """Find an overwritten update that explains the anomaly.

    A few overwrites are usual on a busy key, so they explain its losses only if there were at least 3 for every 4.
    """
    if anomaly.kind in LOSSES:
        anomalies = (charge.anomaly for charge in evidence.service.judge.charges)
        losses = sum(other.key == anomaly.key and other.kind in LOSSES for other in anomalies)
        if 4 * evidence.count(mechanism.state, anomaly.key) < 3 * losses:
            return None
    return evidence.reported(mechanism, anomaly)


def _disk_lost(evidence: RunEvidence, mechanism: Mechanism, anomaly: Anomaly) -> Sighting | None:
    """Find a disk's loss of data that may have taken a relevant write. Prefer the anomaly's nodes, then the latest."""
    charged = evidence.involved(anomaly)[0]
    is_lost_update = charged.f not in READ_OPERATIONS and anomaly.kind in LOSSES
    if anomaly.kind in OLD_ANSWERS and not evidence.promises_fresh_reads(charged.at):
        return None
    writes = [charged] if is_lost_update and not evidence.is_sum else evidence.updates[anomaly.key]
    until_us = evidence.happened_by(anomaly)
    for loss in sorted(evidence.disk_losses, key=lambda loss: (loss.node not in anomaly.nodes, -loss.at)):
        if loss.at <= until_us and any(_was_lost_with(evidence, write, loss) for write in writes):
            return Sighting(mechanism.state, loss.at, loss.node, anomaly.key)
    return None


def _was_lost_with(evidence: RunEvidence, write: Operation, loss: DiskLoss) -> bool:
    """Return whether a write took effect in the period that a disk lost, and may have depended on that disk."""
    if not took_effect(write) or write.ended is None or write.ended < loss.since or write.at > loss.at:
        return False
    return write.node == loss.node or not evidence.service.config.strategy.acknowledges_alone


def _update_resent(evidence: RunEvidence, mechanism: Mechanism, anomaly: Anomaly) -> Sighting | None:
    """Find an update behind the anomaly that was sent again, if the strategy could not recognize the retry."""
    service = evidence.service
    charged = evidence.involved(anomaly)[0]
    deduplicates = "retry" not in service.config.strategy.voids(service.config.knobs, service.cluster.sequential)
    if deduplicates and service.level.workload.identity:
        return None
    is_fresh_register = service.workload.reader.stores_argument and evidence.promises_fresh_reads(charged.at)
    if anomaly.kind in OLD_ANSWERS and not is_fresh_register:  # lag explains an old answer as well
        return None
    resent = find_resent_update(service, anomaly)
    return None if resent is None else _observed(mechanism, resent)


def _acknowledged_after_takeover(evidence: RunEvidence, mechanism: Mechanism, anomaly: Anomaly) -> Sighting | None:
    """Find an update in the anomaly's proof that a node acknowledged after a rival had taken over from it."""
    for op in evidence.involved(anomaly):
        if op.f in (*READ_OPERATIONS, JOB) or not took_effect(op):  # a job is acknowledged by the resource
            continue
        if promotion := superseding_promotion(op, evidence.promotions):
            at_us, rival = promotion
            return _observed(mechanism, op, rival=rival, at_us=at_us)
    return None


def _read_own_copy(evidence: RunEvidence, mechanism: Mechanism, anomaly: Anomaly) -> Sighting | None:
    """Return a sighting of the charged read, unless its node was the leader or had been set to strong reads."""
    read = evidence.involved(anomaly)[0]
    asks_leader = evidence.leader_at(read.at) == read.node or evidence.read_mode(read.node or "", read.at) == "strong"
    if asks_leader or read.f == CAS or is_only_unordered(anomaly) or evidence.may_be_fresh(anomaly):
        return None
    return _observed(mechanism, read)


def _failed_write_read(evidence: RunEvidence, mechanism: Mechanism, anomaly: Anomaly) -> Sighting | None:
    """Find a read in the proof that returned the value of a write which was never acknowledged (`fail` or `info`)."""
    if not evidence.service.workload.reader.stores_argument:
        return None
    unacknowledged_values = [op.value for op in evidence.updates[anomaly.key] if op.completion is not OK]
    for op in evidence.involved(anomaly):
        if op.f in READ_OPERATIONS and op.value in unacknowledged_values:
            return _observed(mechanism, op)
    return None


def _told_to_read_stale(evidence: RunEvidence, mechanism: Mechanism, anomaly: Anomaly) -> Sighting | None:
    """Return a sighting of the charged read if the player had set its node to stale reads."""
    read = evidence.involved(anomaly)[0]
    if read.f not in READ_OPERATIONS or is_only_unordered(anomaly) or evidence.may_be_fresh(anomaly):
        return None
    if evidence.read_mode(read.node or "", read.ended or read.at) != "stale":
        return None
    return _observed(mechanism, read)


def _stamped_too_early(evidence: RunEvidence, mechanism: Mechanism, anomaly: Anomaly) -> Sighting | None:
    """Return the run's sighting, unless the charged read missed a write whose timestamp was late enough."""
    return None if evidence.missed_newer_version(anomaly) else evidence.reported(mechanism, anomaly)


def _spent_at_several_nodes(evidence: RunEvidence, mechanism: Mechanism, anomaly: Anomaly) -> Sighting | None:
    """Return a sighting of the charged update if another node had accepted one of the same kind on its key."""
    charged = evidence.involved(anomaly)[0]
    earlier = (op for op in evidence.updates[anomaly.key] if op.at <= anomaly.at and took_effect(op))
    elsewhere = any(op.f == charged.f and op.node != charged.node for op in earlier)
    return _observed(mechanism, charged) if elsewhere else None


# How to find the states that a strategy does not report itself, or that need a further check.
FINDERS: dict[RareState, Callable[[RunEvidence, Mechanism, Anomaly], Sighting | None]] = {
    RareState.SUPERSEDED_READ_WITH_DRIFT: _superseded_read_with_drift,
    RareState.PROMOTED_WITHOUT_WRITE: _promoted_without_write,
    RareState.FALLBACK_CHANGED: _acknowledged_in_fallback,
    RareState.UPDATE_OVERWRITTEN: _update_overwritten,
    RareState.FAILED_WRITE_READ: _failed_write_read,
    RareState.DISK_LOST: _disk_lost,
    RareState.STAMPED_TOO_EARLY: _stamped_too_early,
    RareState.UPDATE_RESENT: _update_resent,
    RareState.ACKNOWLEDGED_AFTER_TAKEOVER: _acknowledged_after_takeover,
    RareState.READ_OWN_COPY: _read_own_copy,
    RareState.TOLD_TO_READ_STALE: _told_to_read_stale,
    RareState.SPENT_AT_SEVERAL_NODES: _spent_at_several_nodes,
}
