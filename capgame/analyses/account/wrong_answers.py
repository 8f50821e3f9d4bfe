"""Says why answers were wrong: the mechanism for which the run has most evidence."""

from __future__ import annotations

import math
from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence

from capgame.analyses.account import reasons
from capgame.analyses.account.causes import Cause, FaultCause, MoveCause
from capgame.analyses.account.evidence import RunEvidence
from capgame.analyses.account.harms import Harm
from capgame.analyses.account.items import Basis, Item
from capgame.analyses.account.reasons import Explanation, Reason
from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.final_state import is_disagreement
from capgame.game.inspection import ask
from capgame.sim.evidence import Sighting
from capgame.sim.nemesis.kinds import FaultKind
from capgame.strategies.locks import TTL
from capgame.strategies.mechanisms import LOSSES, OLD_ANSWERS, RareState
from capgame.values.sequential import JOB, READ, READ_OPERATIONS

MAX_EXAMINED = 60  # of an item's charges, evenly spaced
DIRTY_READ = "dirty-read"
NO_SEAT_LEFT = "no-seat-left"
EXPIRED_LEASE = "expired-lease"
OVERLAPPING_WRITES = "overlapping-writes"
FORCED_CLUSTER = "forced-cluster"
MINOR_NODE_ONE_IN = 5  # a node is not named if another was sighted more than this many times as often
# Only a fault or a move brings these about, so they can't explain what the strategy does anyway.
STATES_WITH_A_CAUSE = (
    RareState.DISK_LOST,
    RareState.RESTARTED_WITHOUT_WRITE,
    RareState.FAILED_WRITE_READ,
    RareState.STAMPED_TOO_EARLY,
    RareState.SUPERSEDED_READ_WITH_DRIFT,
    RareState.TOLD_TO_READ_STALE,
)
# A mechanism's sentence tells of one node in these states, and so explains only the harms at that node.
STATES_OF_ONE_NODE = (
    RareState.ACKNOWLEDGED_AFTER_TAKEOVER,
    RareState.FALLBACK_CHANGED,
    RareState.PROMOTED_WITHOUT_WRITE,
    RareState.RESTARTED_WITHOUT_WRITE,
    RareState.SHARE_OVERDRAWN,
    RareState.SUPERSEDED_READ,
    RareState.SUPERSEDED_READ_WITH_DRIFT,
    RareState.TOLD_TO_READ_STALE,
)
TAKEOVER_STATES = (RareState.PROMOTED_WITHOUT_WRITE, RareState.FALLBACK_CHANGED)  # sighted as a node takes over


def explain_wrong_answers(evidence: RunEvidence, item: Item, harms: Sequence[Harm]) -> Explanation | None:
    """Return the commonest reason for an item's wrong answers, if it is common enough and agrees with the causes."""
    sample = harms[:: math.ceil(len(harms) / MAX_EXAMINED)]
    by_name = defaultdict[str, list[tuple[Harm, Sighting]]](list)
    for harm in sample:
        assert harm.anomaly is not None
        if match := _match(evidence, item, harm.anomaly):
            name, sighting = match
            by_name[name].append((harm, sighting))
    name = max(by_name, key=lambda name: len(by_name[name]), default="")
    matches = by_name[name]
    if not reasons.is_worth_naming(len(matches), len(sample)):
        return _lasting_fork(evidence, item)
    if matches[0][1].state in STATES_OF_ONE_NODE:
        [(node, _)] = Counter(sighting.node for _, sighting in matches).most_common(1)
        matches = [(harm, sighting) for harm, sighting in matches if sighting.node == node]
    return Explanation(
        _summarize(name, [sighting for _, sighting in matches], evidence.shift),
        tuple(harm.operation.id for harm, _ in matches),
        reasons.is_partial(len(matches), len(sample)),
    )


def _lasting_fork(evidence: RunEvidence, item: Item) -> Explanation | None:
    """Explain diverged writes by the several nodes that still led at the end. Return None in any other case."""
    if item.kind is not AnomalyKind.DIVERGED_WRITE:
        return None
    statuses = ask(evidence.service.statuses) or {}
    leaders = tuple(name for name, status in statuses.items() if status.leads)
    if len(leaders) < 2:
        return None
    return Explanation(reasons.LastingFork(leaders), item.operations, is_partial=False)


def _match(evidence: RunEvidence, item: Item, anomaly: Anomaly) -> tuple[str, Sighting] | None:
    """Return the name of what explains one anomaly (such as a dirty read or a mechanism), with its evidence."""
    if dirty := evidence.dirty_reads.get(anomaly):
        return DIRTY_READ, Sighting(DIRTY_READ, dirty.read.at, dirty.read.node or "", anomaly.key)
    was_resold = anomaly.operations[0] in evidence.service.judge.ledger.refundable
    # The lack of a seat is not the reason if the player never tried to save the sale, and could have.
    was_never_tried = item.omission is not None and item.omission.made_late is None
    if anomaly.kind is AnomalyKind.LOST_SEAT and was_resold and not was_never_tried:
        seller = evidence.involved(anomaly)[0].node or ""
        return NO_SEAT_LEFT, Sighting(NO_SEAT_LEFT, anomaly.at, seller, anomaly.key)
    if sighting := _expired_lease(evidence, anomaly):
        return EXPIRED_LEASE, sighting
    if match := evidence.explain(anomaly, _ruled_out_states(item)):
        mechanism, sighting = match
        return mechanism.name, sighting
    if sighting := _overlapping_writes(evidence, anomaly) or _forced_cluster(evidence, item, anomaly):
        return sighting.state, sighting
    return None


def _overlapping_writes(evidence: RunEvidence, anomaly: Anomaly) -> Sighting | None:
    """Return a sighting of a read that is charged only for the order in which it shows two overlapping writes."""
    read = evidence.involved(anomaly)[0]
    if anomaly.kind not in OLD_ANSWERS or read.f != READ or not evidence.is_order_guessed(read):
        return None
    if not evidence.registers[read.key].overlapping_writes(read):
        return None
    return Sighting(OVERLAPPING_WRITES, read.at, read.node or "", read.key)


def _forced_cluster(evidence: RunEvidence, item: Item, anomaly: Anomaly) -> Sighting | None:
    """Return a sighting of a lost update if `force` split the cluster, unless the reruns cleared that move."""
    update = evidence.involved(anomaly)[0]
    if anomaly.kind not in LOSSES or is_disagreement(anomaly) or update.f in READ_OPERATIONS or not update.node:
        return None
    splits = evidence.forced_splits()
    if item.names_all_causes or item.basis is Basis.STRATEGY:
        blamed = [cause.at_us for cause in item.causes if isinstance(cause, MoveCause)]
        splits = [record for record in splits if record.at in blamed]
    # A move can lose an update that its cluster never gets, or one that its cluster takes later.
    splits = [record for record in splits if update.node not in record.move.args or record.due <= update.at]
    if not splits:
        return None
    details = {"voters": splits[0].move.args}
    return Sighting(FORCED_CLUSTER, splits[0].due, update.node, anomaly.key, details=details)


def _expired_lease(evidence: RunEvidence, anomaly: Anomaly) -> Sighting | None:
    """Return a sighting of a wrong job if it was sent more than a lease after its grant."""
    if anomaly.kind is not AnomalyKind.DOUBLE_EXECUTION or not evidence.service.config.strategy.grants_leases:
        return None
    job, *_, grant = evidence.involved(anomaly)
    ttl_us = TTL.of(evidence.knobs_at(grant.at))
    if job.f != JOB or grant.ended is None or job.at - grant.ended <= ttl_us:
        return None
    details = {"held_us": job.at - grant.ended, "ttl_us": ttl_us}
    return Sighting(EXPIRED_LEASE, job.at, job.node or "", anomaly.key, details=details)


def _ruled_out_states(item: Item) -> tuple[RareState, ...]:
    """Return the rare states that can't be an item's reason, because they need a cause that it doesn't have."""
    if item.basis is Basis.STRATEGY:
        return STATES_WITH_A_CAUSE
    states = []
    if item.causes and not any(map(_may_lose_disk, item.causes)):
        states.append(RareState.DISK_LOST)
    if item.names_all_causes and not any(map(_is_clock_fault, item.causes)):
        states.append(RareState.SUPERSEDED_READ_WITH_DRIFT)
    return tuple(states)


def _is_clock_fault(cause: Cause) -> bool:
    return isinstance(cause, FaultCause) and cause.fault.word == FaultKind.CLOCK


def _may_lose_disk(cause: Cause) -> bool:
    if isinstance(cause, FaultCause):
        return cause.fault.spec.crashes or cause.fault.word == FaultKind.LOSE_SYNC
    return cause.move.row.wipes


def _summarize(name: str, sightings: Sequence[Sighting], shift: range) -> Reason:
    """Make one reason of all the sightings for `name`, with their main nodes."""
    nodes = _main_nodes(sighting.node for sighting in sightings)
    if name == DIRTY_READ:
        return reasons.DirtyReads(nodes)
    if name == NO_SEAT_LEFT:
        return reasons.NoSeatLeft(nodes)
    if name == OVERLAPPING_WRITES:
        return reasons.OverlappingWrites()
    if name == FORCED_CLUSTER:
        return _summarize_force(sightings)
    if name == EXPIRED_LEASE:
        held_us, ttl_us = sightings[0].details.values()
        assert isinstance(held_us, int)
        assert isinstance(ttl_us, int)
        return reasons.ExpiredLease(held_us, ttl_us)
    # The commonest details, since a knob may have been tuned on the way.
    at_main_node = [sighting for sighting in sightings if sighting.node == nodes[0]]
    candidates = [tuple(sighting.details.items()) for sighting in at_main_node]
    is_after_shift = all(sighting.state in TAKEOVER_STATES and sighting.at >= shift.stop for sighting in at_main_node)
    return reasons.MechanismSeen(name, nodes, max(candidates, key=candidates.count), is_after_shift)


def _summarize_force(sightings: Sequence[Sighting]) -> reasons.ForcedCluster:
    """Make a reason of the `force` that most of the sightings are about."""
    [(at_us, _)] = Counter(sighting.at for sighting in sightings).most_common(1)
    of_move = [sighting for sighting in sightings if sighting.at == at_us]
    voters = of_move[0].details["voters"]
    assert isinstance(voters, tuple)
    return reasons.ForcedCluster(_main_nodes(sighting.node for sighting in of_move), voters)


def _main_nodes(nodes: Iterable[str]) -> tuple[str, ...]:
    """Return the distinct nodes, the commonest first, without those that are rare beside it."""
    counts = Counter(nodes)
    most = max(counts.values())
    return tuple(node for node, count in counts.most_common() if MINOR_NODE_ONE_IN * count >= most)
