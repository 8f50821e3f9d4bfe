"""Contracts: guarantees that a run must keep to be won, whatever its score."""

from __future__ import annotations

from capgame.checkers.anomaly import AnomalyKind

DATA_LOSS_KINDS = (AnomalyKind.LOST_WRITE, AnomalyKind.DIVERGED_WRITE, AnomalyKind.LOST_ADD, AnomalyKind.LOST_SEAT)
NO_LOST_WRITES = "no-lost-writes"
NO_SPLIT_BRAIN = "no-split-brain"

# Each contract, and the anomalies that break it.
CONTRACTS: dict[str, tuple[AnomalyKind, ...]] = {
    NO_LOST_WRITES: (*DATA_LOSS_KINDS, AnomalyKind.MONEY_LOST),
    NO_SPLIT_BRAIN: (AnomalyKind.DIVERGED_WRITE, AnomalyKind.SPLIT_BRAIN),
    "no-oversell": (AnomalyKind.OVERSOLD,),
    "money-conserved": (AnomalyKind.MONEY_MADE, AnomalyKind.MONEY_LOST, AnomalyKind.DOUBLE_CHARGE),
    "no-leaks": (AnomalyKind.LEAK,),
}


def suspect_kinds(contract: str) -> tuple[AnomalyKind, ...]:
    """Return the kinds that can break a contract. Some do so only if they concern an acknowledged update."""
    sometimes = {
        NO_LOST_WRITES: (AnomalyKind.RESURRECTED_ITEM, AnomalyKind.MONEY_MADE),
        "money-conserved": (AnomalyKind.DIVERGED_WRITE,),
    }
    return (*CONTRACTS[contract], *sometimes.get(contract, ()))
