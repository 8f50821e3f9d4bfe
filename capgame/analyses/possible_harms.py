"""Which kinds of harm can happen in a level. The meter is named from them, and the lint checks prices against them."""

from __future__ import annotations

from collections.abc import Collection

from capgame.checkers.anomaly import AnomalyKind
from capgame.game.ledger.seats import allows_overbooking
from capgame.game.scoring.budgets import parse_amounts
from capgame.levels.level import Hazards, Level, checks_split_brain
from capgame.levels.validation.unused_keys import possible_anomalies
from capgame.sim.workloads.base import OUTDATED_READ_KINDS
from capgame.sim.workloads.lock import WORK
from capgame.values import sequential as spec

# For each kind of harm that is done to an update, the operations that can suffer or cause it.
UPDATES_BY_HARM = {
    AnomalyKind.LOST_WRITE: (spec.WRITE, spec.CAS, spec.POST, spec.SET_ACL),
    AnomalyKind.LOST_ADD: (spec.ADD,),
    AnomalyKind.DOUBLE_ADD: (spec.ADD,),
    AnomalyKind.RESURRECTED_ITEM: (spec.REMOVE, spec.CANCEL),
    AnomalyKind.OVERSOLD: (spec.RESERVE,),
    AnomalyKind.LOST_SEAT: (spec.RESERVE,),
    AnomalyKind.NO_SEAT: (spec.RESERVE,),
    AnomalyKind.REFUND: (spec.RESERVE,),
    AnomalyKind.OVERDRAFT: (spec.WITHDRAW, spec.TRANSFER),
    AnomalyKind.DOUBLE_CHARGE: (spec.WITHDRAW, spec.TRANSFER),
    AnomalyKind.MONEY_MADE: (spec.WITHDRAW, spec.TRANSFER),
    AnomalyKind.MONEY_LOST: (spec.DEPOSIT, spec.TRANSFER),
    AnomalyKind.DOUBLE_EXECUTION: (WORK,),
}
LOSS_KINDS = (
    AnomalyKind.LOST_WRITE,
    AnomalyKind.LOST_ADD,
    AnomalyKind.LOST_SEAT,
    AnomalyKind.RESURRECTED_ITEM,
    AnomalyKind.MONEY_MADE,
    AnomalyKind.MONEY_LOST,
    AnomalyKind.DIVERGED_WRITE,
    AnomalyKind.SPLIT_BRAIN,
)
DOUBLING_KINDS = (AnomalyKind.DOUBLE_ADD, AnomalyKind.DOUBLE_CHARGE)
# Updates whose answer a replica can get wrong by missing another update, such as "sold out" after a cancellation.
STALE_ANSWER_SOURCES = (spec.CAS, spec.CANCEL, spec.TRANSFER, WORK)
KNOWN_OPERATIONS = frozenset(spec.READ_OPERATIONS).union(*UPDATES_BY_HARM.values())


def possible_harms(level: Level, hazards: Hazards | None = None) -> frozenset[AnomalyKind]:
    """Return the kinds that a run can be charged for, under `hazards` or else the level's own.

    With several products, `level` is that of one. A kind may be included although no night has it.
    """
    hazards = hazards or level.hazards
    operations = _sent_operations(level, hazards)
    kinds = {kind for kind in possible_anomalies(level) if _has_operations_for(kind, operations)}
    if not hazards.loses:
        kinds.difference_update(LOSS_KINDS)
    if not hazards.repeats:
        kinds.difference_update(DOUBLING_KINDS)
    elif operations & {spec.DEPOSIT, spec.WITHDRAW}:  # a repeat can leave the books too high or too low
        kinds.update((AnomalyKind.MONEY_MADE, AnomalyKind.MONEY_LOST))
    if not hazards.refunds:
        kinds.discard(AnomalyKind.REFUND)
    return frozenset(kinds - _unchecked_kinds(level))


def _sent_operations(level: Level, hazards: Hazards) -> set[str]:
    operations = {f for f, share in level.workload.shares if share}
    operations.update(request.operation for request in level.requests)
    if hazards.refunds and spec.RESERVE in operations:
        operations.add(spec.CANCEL)  # a refund is the operator's cancellation
    return operations


def _has_operations_for(kind: AnomalyKind, operations: Collection[str]) -> bool:
    if not KNOWN_OPERATIONS.issuperset(operations):  # a user's workload can have any harm that it declares
        return True
    if kind in UPDATES_BY_HARM:
        return any(f in operations for f in UPDATES_BY_HARM[kind])
    if kind is AnomalyKind.FALSE_DECLINE:
        return _has_stale_answers(operations)
    if kind in OUTDATED_READ_KINDS:
        return any(f in spec.READ_OPERATIONS for f in operations) or _has_stale_answers(operations)
    return True


def _has_stale_answers(operations: Collection[str]) -> bool:
    """Return whether the answer to an update can be out of date."""
    if spec.WITHDRAW in operations and spec.DEPOSIT in operations:
        return True
    return any(f in operations for f in STALE_ANSWER_SOURCES)


def _unchecked_kinds(level: Level) -> set[AnomalyKind]:
    """Return the kinds that are no harm unless the level says so."""
    prices = parse_amounts(level.score.prices)
    unchecked = {kind for kind in (AnomalyKind.NO_SEAT, AnomalyKind.FALSE_DECLINE) if kind not in prices}
    if allows_overbooking(prices, level.score.contracts):
        unchecked.add(AnomalyKind.OVERSOLD)
    if not checks_split_brain(level):
        unchecked.add(AnomalyKind.SPLIT_BRAIN)
    return unchecked
