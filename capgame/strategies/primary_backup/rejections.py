"""Why a replica or a witness turns a message down. These checks follow their handlers, and change nothing."""

from __future__ import annotations

from capgame.i18n import Reason, ReasonCode, tr, tr_reason
from capgame.strategies.primary_backup.messages import (
    ConfirmEpoch,
    FailoverRequest,
    FailsafeRequest,
    FallbackRequest,
    FenceEpoch,
    Promote,
    ShipEntries,
    WitnessHeartbeat,
)
from capgame.strategies.primary_backup.replica import ReplicaState
from capgame.strategies.primary_backup.witness import WitnessNode
from capgame.strategies.rejections import check_epoch, check_log_match, wiped_disk
from capgame.values.rejection import Rejection


def check_at_replica(replica: ReplicaState, source: str, body: object) -> Rejection | None:
    """Return why the replica will turn down this message, or None if it won't."""
    if not isinstance(body, ShipEntries | ConfirmEpoch | FailsafeRequest | FenceEpoch | Promote):
        return None
    if rejection := check_epoch(body.epoch, replica.epoch):
        return rejection
    if isinstance(body, Promote):
        return _check_promotion(replica, body)
    if body.epoch > replica.epoch and replica.refuses_to_step_down():
        return Rejection(tr("rejections.label-has-primary"), tr("rejections.stays", node=replica.node.name))
    if isinstance(body, ShipEntries):
        return check_log_match(replica.log.entries, source, body.prev, body.prev_epoch)
    return wiped_disk() if isinstance(body, FenceEpoch) and replica.is_blank else None


def check_at_witness(witness: WitnessNode, source: str, body: object) -> Rejection | None:
    """Return why the witness will turn down this message, or None if it won't."""
    if not isinstance(body, WitnessHeartbeat | FailoverRequest | FallbackRequest):
        return None
    if rejection := check_epoch(body.epoch, witness.epoch):
        return rejection
    if isinstance(body, FailoverRequest):
        return _check_failover(witness, body)
    if isinstance(body, FallbackRequest) and witness.has_ended(body):
        return Rejection(tr("rejections.label-late"), tr("rejections.fallback-over", node=source))
    return None


def _check_promotion(replica: ReplicaState, order: Promote) -> Rejection | None:
    """Return why the replica will refuse an order to become primary, or None if it won't."""
    node = replica.node
    if order.epoch == replica.epoch and replica.primary is not None:
        return None if replica.primary == node.name else _epoch_taken(order.epoch)
    if node.machine.fenced:
        return Rejection(tr("rejections.label-fenced"), tr_reason(Reason(ReasonCode.FENCED, node=node.name)))
    if node.now < replica.vouches_until:
        return Rejection(tr("rejections.label-promised"), tr("rejections.vouches"))
    return None


def _check_failover(witness: WitnessNode, ask: FailoverRequest) -> Rejection | None:
    """Return why the witness will vote against a failover, or None if it won't."""
    if ask.epoch == witness.epoch:
        return _epoch_taken(ask.epoch)
    if witness.alone is not None:
        return Rejection(tr("rejections.label-promised"), tr("rejections.primary-alone"))
    if witness.hears_primary:
        return Rejection(tr("rejections.label-has-primary"), tr("rejections.hears-primary"))
    return None


def _epoch_taken(epoch: int) -> Rejection:
    return Rejection(tr("rejections.label-old-epoch"), tr("rejections.epoch-taken", epoch=epoch))
