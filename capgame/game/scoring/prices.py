"""What a level charges for each kind of harm."""

from __future__ import annotations

from collections.abc import Mapping
from decimal import Decimal

from capgame.checkers.anomaly import AnomalyKind
from capgame.game.scoring.budgets import lookup_amount
from capgame.sim.workloads.base import BROKEN_GUARANTEE_KINDS, REAL_TIME_READ_KINDS


def price_of(prices: Mapping[str, Decimal], kind: AnomalyKind, loss: AnomalyKind | None = None) -> Decimal:
    """Return the price of one harm. For a diverged update, `loss` is what its loss would be called."""
    if kind in prices:
        return prices[kind]
    if kind is AnomalyKind.DIVERGED_WRITE and loss is not None:
        return price_of(prices, loss)
    default = lookup_amount(prices, kind)
    if kind in BROKEN_GUARANTEE_KINDS:
        # A real-time model calls the same read stale, and a weaker model must not charge more for it.
        return min(default, *(lookup_amount(prices, name) for name in REAL_TIME_READ_KINDS))
    if kind is AnomalyKind.LOST_SEAT:
        # Its buyer has no seat either, so discarding a sale must not be the cheap way out of an overbooking.
        return max(default, lookup_amount(prices, AnomalyKind.NO_SEAT))
    return default
