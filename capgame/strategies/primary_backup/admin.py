"""The operator's moves on primary-backup, and the stale-plan fault. Moves return None on success, or a refusal."""

from __future__ import annotations

from collections.abc import Callable, Container, Sequence

from capgame.i18n import Reason, ReasonCode, tr
from capgame.sim.cluster import Cluster
from capgame.sim.requests import Write
from capgame.strategies.primary_backup.knobs import PLAN_FENCE
from capgame.strategies.primary_backup.messages import DiscardedWrite
from capgame.strategies.primary_backup.primary import Primary
from capgame.strategies.primary_backup.replica import ReplicaState
from capgame.strategies.state_machine import TRY_AGAIN
from capgame.values.log import LogEntry
from capgame.values.move_kind import MoveKind
from capgame.values.sequential import CANCEL, CART_ADD, INSUFFICIENT, REMOVE, SOLD_OUT, SequentialSpec, StepResult

ALL_KEYS, REPLAY = "all", "replay"


def apply_move(cluster: Cluster, verb: str, args: tuple[str, ...], epoch: int) -> str | None:
    match verb:
        case MoveKind.FORCE:
            return force_primary(cluster, args, epoch)
        case MoveKind.REPAIR:
            return repair(cluster, args[0])
        case MoveKind.RECONCILE:
            return reconcile(cluster, *args)
        case _:
            return promote(cluster, args[0], epoch)


def noop_reason(cluster: Cluster, verb: str, args: tuple[str, ...]) -> str | None:
    """Return why the move would have no effect, or None."""
    match verb, args:
        case MoveKind.PROMOTE, (target,) if _is_current_primary(cluster, target):
            return Reason(ReasonCode.ALREADY_PRIMARY, target=target)
        case MoveKind.RECONCILE, (_, way) if way != REPLAY:
            return tr("strategies.pb-say-replay", replay=REPLAY)
        case MoveKind.RECONCILE, (key, _) if (primary := serving_primary(cluster)) is not None and not writes_to_replay(
            cluster, primary, key
        ):
            return tr("strategies.pb-nothing-thrown")
    return None


def move_outcome(cluster: Cluster, verb: str, args: tuple[str, ...]) -> str:
    """Warn if a repair was sent to a node whose full disk will drop it."""
    disk_full = verb == MoveKind.REPAIR and cluster.machines[args[0]].disk.full
    return tr("strategies.pb-repair-full", node=args[0]) if disk_full else ""


def repair_goal(cluster: Cluster, name: str) -> Callable[[], bool] | None:
    """Return a predicate: the backup has acknowledged the current end of the log, and its resync has finished."""
    primary = serving_primary(cluster)
    if primary is None or cluster.machines[name].disk.full:  # `move_outcome` has already reported the full disk
        return None
    shipping, last = primary.shipping, primary.log.entries.last
    return lambda: shipping.held[name] >= last and name not in shipping.behind


def running_replicas(cluster: Cluster) -> dict[str, ReplicaState]:
    """Return the state of each running replica by name. Witnesses are not replicas."""
    nodes = (cluster.machines[name].node for name in cluster.copies)
    return {
        node.name: replica for node in nodes if node is not None and (replica := node.part(ReplicaState)) is not None
    }


def promote(cluster: Cluster, target: str, epoch: int) -> str | None:
    machine, replica = cluster.machines[target], running_replicas(cluster).get(target)
    if target in cluster.geography.witnesses:
        return Reason(ReasonCode.WITNESS, node=target)
    if replica is None or not replica.node.ready:
        return Reason(ReasonCode.DOWN, target=target)
    if machine.paused:
        return Reason(ReasonCode.PAUSED, target=target)
    if machine.fenced:
        return Reason(ReasonCode.FENCED, node=target)
    if reason := noop_reason(cluster, MoveKind.PROMOTE, (target,)):
        return reason
    replica.become_primary(epoch)
    return None


def _is_current_primary(cluster: Cluster, name: str) -> bool:
    """Return whether the node is primary and no newer epoch exists on any disk."""
    replica = running_replicas(cluster).get(name)
    newest = max(other.disk.get("epoch", 0) for other in cluster.machines.values())
    return replica is not None and isinstance(replica.node.role, Primary) and replica.epoch == newest


def force_primary(cluster: Cluster, targets: tuple[str, ...], epoch: int) -> str | None:
    """Promote the most up-to-date of `targets`. From then on its writes wait for no other replicas."""
    replicas = [replica for name, replica in running_replicas(cluster).items() if name in targets]
    alive = [replica for replica in replicas if replica.node.machine.up and not replica.node.machine.fenced]
    if not alive:
        return tr("strategies.pb-none-serves", targets=", ".join(targets))
    chosen = max(alive, key=lambda replica: (replica.log.entries.last_term, replica.log.entries.last))
    chosen.node.disk["only"] = (epoch, targets)
    chosen.become_primary(epoch)
    return None


def serving_primary(cluster: Cluster) -> Primary | None:
    """Return the serving primary with the newest epoch, or None."""
    roles = [node.role for node in cluster.nodes if isinstance(node.role, Primary)]
    return max((role for role in roles if role.can_serve), key=lambda role: role.replica.epoch, default=None)


def repair(cluster: Cluster, target: str) -> str | None:
    """Make the primary send `target` all its missing entries now."""
    primary = serving_primary(cluster)
    if primary is None or not cluster.console_reaches(primary.node.name):
        return tr("strategies.pb-no-source")
    source = primary.node.name
    if target not in primary.replica.others:
        return tr("strategies.pb-no-backup", target=target, source=source)
    if any(cluster.network.links[pair].down for pair in ((source, target), (target, source))):
        return tr("strategies.no-contact", source=source, to=target)
    primary.shipping.prioritize(target)
    return None


def reconcile(cluster: Cluster, key: str, way: str) -> str | None:
    """Make the primary replay the writes to `key` that replicas discarded after a failover."""
    if reason := noop_reason(cluster, MoveKind.RECONCILE, (key, way)):
        return reason
    primary = serving_primary(cluster)
    if primary is None or not cluster.console_reaches(primary.node.name):
        return tr("strategies.pb-no-primary")
    for record in writes_to_replay(cluster, primary, key):
        was_declined = record.write.identity in primary.log.state_machine.answers
        cluster.recovery.replayed.add(record.write.identity)
        primary.append(record.write._replace(context=TRY_AGAIN) if was_declined else record.write)
    return None


def writes_to_replay(cluster: Cluster, primary: Primary, key: str) -> list[DiscardedWrite]:
    """Return the discarded writes to `key` that are missing on the primary and can still be applied, oldest first."""
    logs = [
        replica.node.disk.log("thrown")
        for name, replica in running_replicas(cluster).items()
        if cluster.console_reaches(name)
    ]
    discarded: list[DiscardedWrite] = sorted(
        (record for log in logs for record in log.slice(0, len(log))), key=lambda record: record[:2]
    )
    # Several replicas may have discarded the same write, and a client's retry may have been applied since.
    by_identity = {record.write.identity: record for record in discarded}
    applied = primary.replica.log.state_machine.answers
    missed = [
        record
        for identity, record in by_identity.items()
        if key in (ALL_KEYS, record.write.key) and _is_waiting(cluster, identity, applied.get(identity))
    ]
    if not missed:
        return []
    missed = _drop_cancelled_sales(missed, discarded, applied)
    log = primary.log.entries
    entries = log.after(log.start, log.last)
    return _drop_removed_adds(_drop_overwritten(missed, entries, primary.node.sequential), entries)


def _is_waiting(cluster: Cluster, identity: int, answer: StepResult | None) -> bool:
    """A write that a replay found no seat or no funds for keeps waiting, until it is refunded."""
    if cluster.evidence.operation_id(identity) in cluster.recovery.withdrawn:
        return False
    return answer is None or (answer.no in (SOLD_OUT, INSUFFICIENT) and identity in cluster.recovery.replayed)


def _drop_overwritten(
    missed: list[DiscardedWrite], entries: Sequence[LogEntry], sequential: SequentialSpec
) -> list[DiscardedWrite]:
    """Drop blind writes whose key a later epoch has written. A relative update, such as a deposit, always stays."""

    def keys(write: Write) -> tuple[str, ...]:
        return sequential.keys(write.f, write.key, write.value)

    last_epoch = {key: entry.term for entry in entries if entry.command is not None for key in keys(entry.command)}
    return [
        record
        for record in missed
        if not sequential.blind(record.write.f)
        or all(last_epoch.get(key, 0) <= record.epoch for key in keys(record.write))
    ]


def _drop_cancelled_sales(
    missed: list[DiscardedWrite], discarded: Sequence[DiscardedWrite], applied: Container[int]
) -> list[DiscardedWrite]:
    """Drop the sales that found no seat and whose cancellation was replayed with them."""
    writes = [record.write for record in discarded if record.write.identity in applied]
    cancelled = {(write.key, write.value) for write in writes if write.f == CANCEL}
    sales = {write.identity for write in writes if (write.key, write.value) in cancelled}
    return [record for record in missed if record.write.identity not in sales]


def _drop_removed_adds(missed: list[DiscardedWrite], entries: Sequence[LogEntry]) -> list[DiscardedWrite]:
    """Drop cart adds whose element either side removed. Elements are added once, so the removal came later.

    Tickets need no such filter: cancelling a discarded reservation had the result "absent".
    """
    writes = [*(record.write for record in missed), *(entry.command for entry in entries if entry.command is not None)]
    removed = {(write.key, write.value) for write in writes if write.f == REMOVE}
    return [
        record
        for record in missed
        if record.write.f != CART_ADD or (record.write.key, record.write.value) not in removed
    ]


def apply_stale_plan(cluster: Cluster, since: int) -> str | None:
    """Promote the node that was primary at time `since`. Return why that was refused, or None.

    With `plan-fence`, a plan from an older epoch is rejected. DynamoDB's DNS enactors in 2025 did not repeat that check
    once they had started.
    """
    plans = [leadership for leadership in cluster.leaderships if leadership.at <= since]
    if not plans:
        return Reason(ReasonCode.NO_PRIMARY_PLANNED)
    plan = max(plans, key=lambda leadership: leadership.epoch)
    current_epoch = max(machine.disk.get("epoch", 0) for machine in cluster.machines.values())
    if PLAN_FENCE.of(cluster.knobs) and plan.epoch < current_epoch:
        return Reason(ReasonCode.PLAN_REFUSED, epoch=plan.epoch, other=current_epoch)
    return promote(cluster, plan.node, cluster.new_epoch())
