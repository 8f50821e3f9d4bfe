"""The ledger's input and output."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Set
from copy import copy
from dataclasses import dataclass, field
from enum import StrEnum
from typing import Self

from capgame.checkers.anomaly import Anomaly
from capgame.checkers.final_state import FinalValues
from capgame.checkers.history.operation import OK, Operation
from capgame.game.ledger.seats import Booking
from capgame.sim.workloads.copies.reader import Limit, UpdatesByKey

SaleCounts = Mapping[str, int]  # by the value of an `UpdateState`; see `count_sales`


class UpdateState(StrEnum):
    """The first three occur only during a shift; `KEPT` and `DIVERGED` only after it."""

    SAFE = "safe"
    AT_RISK = "at_risk"
    WAITING = "waiting"  # for a replay or a refund
    KEPT = "kept"
    REPLAYED = "replayed"
    COMPENSATED = "compensated"
    LOST = "lost"
    DIVERGED = "diverged"
    CANCELLED = "cancelled"  # only in `SaleCounts`


INTACT_STATES = UpdateState.SAFE, UpdateState.KEPT, UpdateState.REPLAYED


@dataclass(frozen=True, slots=True)
class StrategyReport:
    """What a strategy has set aside for recovery, as operation ids."""

    discarded: tuple[int, ...] = ()  # what a replay would try now, in its order
    replayed: Set[int] = frozenset()  # what earlier replays tried


NO_REPORT = StrategyReport()


class _Totals:
    """`sales` is for the ledger's bar. It is no field, because programs unpack the fields and JSON stores them."""

    sales: SaleCounts | None = None

    def with_sales(self, sales: SaleCounts | None) -> Self:
        totals = copy(self)
        object.__setattr__(totals, "sales", sales)
        return totals


@dataclass(frozen=True)
class LedgerTotals(_Totals):
    """How the acknowledged updates ended. The five fates add up to `acknowledged`."""

    acknowledged: int = 0
    kept: int = 0
    replayed: int = 0
    compensated: int = 0
    lost: int = 0
    diverged: int = 0
    replayable: int = 0  # of the lost: those that a replay at the end would have saved
    refundable: int = 0  # of the lost: the sales for which there was no seat
    exact: bool = True  # if not, `lost` and `diverged` are estimates


@dataclass(frozen=True)
class LiveTotals(_Totals):
    """How the acknowledged updates stand during a shift. The six states add up to `acknowledged`."""

    acknowledged: int = 0
    safe: int = 0
    at_risk: int = 0
    waiting: int = 0
    replayed: int = 0
    compensated: int = 0
    lost: int = 0
    exact: bool = True


@dataclass(frozen=True, slots=True)
class Ledger:
    """The closed ledger. `anomalies` is all the harm in the final state, with one for each lost or diverged update."""

    fates: Mapping[int, UpdateState] = field(default_factory=dict)
    anomalies: tuple[Anomaly, ...] = ()
    missing: tuple[int, ...] = ()  # the updates and refunds that some or all replicas lack
    replayable: Set[int] = frozenset()
    refundable: Set[int] = frozenset()
    exact: bool = True
    finals: FinalValues = field(default_factory=dict)  # of the judged replicas
    bookings: Mapping[str, Booking] = field(default_factory=dict)  # by key, if keys have a limit
    sales: SaleCounts | None = None
    hidden: tuple[Anomaly, ...] = ()  # the earlier harms of lost updates, which the final state no longer shows

    @property
    def totals(self) -> LedgerTotals:
        counts = _count(self.fates) | {"replayable": len(self.replayable), "refundable": len(self.refundable)}
        return LedgerTotals(**counts, exact=self.exact).with_sales(self.sales)


@dataclass(frozen=True, slots=True)
class LiveLedger:
    states: Mapping[int, UpdateState]
    exact: bool
    bookings: Mapping[str, Booking]  # by key, if keys have a limit
    sales: SaleCounts | None = None

    @property
    def totals(self) -> LiveTotals:
        return LiveTotals(**_count(self.states), exact=self.exact).with_sales(self.sales)


def enter_updates(
    updates: Iterable[Operation],
    intact: UpdateState,
    harmed: Mapping[int, UpdateState],
    replayed: Set[int],
    refunds: Mapping[int, int],
) -> dict[int, UpdateState]:
    """Return each acknowledged update's state. `refunds` maps the operator's cancellations to their sales.

    A refund has no entry of its own. Its sale is compensated, or shares the harm that came to the refund.
    """
    states = {
        op.id: harmed.get(op.id) or (UpdateState.REPLAYED if op.id in replayed else intact)
        for op in updates
        if op.completion is OK and not op.no
    }
    for refund, sale in refunds.items():
        if states.pop(refund, None) is not None:
            states[sale] = harmed.get(refund, UpdateState.COMPENSATED)
    return states


def count_sales(
    limit: Limit | None, updates: UpdatesByKey, states: Mapping[int, UpdateState], bookings: Mapping[str, Booking]
) -> SaleCounts | None:
    """Count each ticket once, so that the intact ones are those in the hall. Return None if keys have no limit.

    Like a refund, a cancellation is not counted itself: its sale is cancelled, or shares the harm that came to it.
    """
    if limit is None:
        return None
    counts = Counter[str]()
    for key, operations in updates.items():
        sales = {op.value: states[op.id] for op in operations if op.f == limit.takes and op.id in states}
        for cancel in (op for op in operations if op.f == limit.frees and sales.get(op.value) in INTACT_STATES):
            if cancel.id in states:
                sales[cancel.value] = UpdateState.CANCELLED if states[cancel.id] in INTACT_STATES else states[cancel.id]
            elif key in bookings and cancel.value not in bookings[key].tickets:  # it took effect without an answer
                sales[cancel.value] = UpdateState.CANCELLED
        counts.update(sales.values())
    return {str(state): count for state, count in counts.items()}


def _count(states: Mapping[int, UpdateState]) -> dict[str, int]:
    return {"acknowledged": len(states)} | {state.value: count for state, count in Counter(states.values()).items()}
