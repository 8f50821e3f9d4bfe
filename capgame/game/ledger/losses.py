"""Which kind of anomaly a lost update is, and how it is named."""

from __future__ import annotations

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.events import took_effect
from capgame.checkers.messages import phrases
from capgame.checkers.messages.register_anomalies import describe_acknowledged_write
from capgame.checkers.registers.feeds import FEED_UPDATES, to_register_operations
from capgame.history.operation import Operation
from capgame.values.sequential import (
    ADD,
    CANCEL,
    CAS,
    DEPOSIT,
    READ_OPERATIONS,
    REMOVE,
    RESERVE,
    TRANSFER,
    WITHDRAW,
    WRITE,
)

LOSS_KINDS = {
    ADD: AnomalyKind.LOST_ADD,
    REMOVE: AnomalyKind.RESURRECTED_ITEM,
    RESERVE: AnomalyKind.LOST_SEAT,
    CANCEL: AnomalyKind.RESURRECTED_ITEM,
    DEPOSIT: AnomalyKind.MONEY_LOST,
    WITHDRAW: AnomalyKind.MONEY_MADE,
}


def loss_kind(update: Operation, key: str) -> AnomalyKind:
    """Return the anomaly for an update that is missing from `key`."""
    if update.f == TRANSFER:
        return LOSS_KINDS[WITHDRAW if key == update.key else DEPOSIT]
    return LOSS_KINDS.get(update.f, AnomalyKind.LOST_WRITE)


def is_missing_update(anomaly: Anomaly, op: Operation) -> bool:
    """Return whether the anomaly says that its operation is an acknowledged update which is lost or diverged.

    The kind alone doesn't tell: `money-made` is a lost withdrawal, but also a doubled deposit.
    """
    is_update = took_effect(op) and op.f not in READ_OPERATIONS
    return is_update and anomaly.kind in (AnomalyKind.DIVERGED_WRITE, loss_kind(op, anomaly.key))


def describe_acknowledged(update: Operation) -> str:
    """Describe an update of any workload, as the subject of a sentence."""
    if update.f in FEED_UPDATES:
        (update,) = to_register_operations(update)
    return describe_acknowledged_write(update) if update.f in (WRITE, CAS) else phrases.describe_update(update)
