"""Reads a session's failed requests and charges, in a form that can be compared between runs of one night.

A small change can turn one kind of anomaly into a related one, which is no cure. So harms are compared by *family*:
all failed requests are one, all kinds of lost update another, and all kinds of old answer a third. Any other kind of
anomaly is a family of its own.

A harm is *decided* when a run has gone far enough to show it. That is the deadline for a failed request, but only the
end of settling for a write that the final reads found missing. A rerun can stop when the harms in question are decided.
"""

from __future__ import annotations

import sys
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from decimal import Decimal
from typing import NamedTuple

from capgame.analyses.account.items import Meter
from capgame.analyses.correctness import HarmUnit
from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.final_state import is_disagreement
from capgame.checkers.history.operation import Operation
from capgame.game.scoring.budgets import lookup_amount, parse_amounts
from capgame.game.scoring.prices import price_of
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.strategies.mechanisms import LOSSES, OLD_ANSWERS
from capgame.values.sequential import READ_OPERATIONS
from capgame.values.units import SECOND_US

AFTER_SETTLING = sys.maxsize  # the time by which the final reads have been judged
FAILED = "failed"  # the family of all failed requests
LOST = AnomalyKind.LOST_WRITE  # the family of all lost updates
# These fall on whoever comes first or last, or on whichever node takes them, so only the night's total can be compared.
WHOLE_NIGHT_FAMILIES = (
    AnomalyKind.OVERSOLD,
    AnomalyKind.OVERDRAFT,
    AnomalyKind.NO_SEAT,
    AnomalyKind.REFUND,
    AnomalyKind.SPLIT_BRAIN,
)
ANSWER_MARGIN_US = SECOND_US  # in another run, the same wrong answer may come a little later


class HarmKey(NamedTuple):
    """Identifies the same harm to the same request in every run of a night, which an operation's id does not."""

    product: str
    family: str  # `FAILED`, or one name for the kinds of anomaly that a small change turns into each other
    region: str
    is_read: bool
    sent_us: int


@dataclass(frozen=True, slots=True, eq=False)
class Harm:
    """One failed request, or one charge."""

    key: HarmKey
    operation: Operation
    cost: Decimal
    share: float  # of its meter's limit
    decided_us: int  # how far a rerun must go to tell whether it recurs
    anomaly: Anomaly | None = None
    broken_contracts: tuple[str, ...] = ()
    is_waived: bool = False
    error: str = ""  # with which the request failed, if it got one
    is_priced_apart: bool = False  # a new-old inversion whose price is not that of a stale read

    @property
    def meter(self) -> Meter:
        return Meter.UPTIME if self.anomaly is None else Meter.CORRECTNESS

    @property
    def product_meter(self) -> tuple[str, Meter]:
        return self.key.product, self.meter

    @property
    def kind(self) -> AnomalyKind | None:
        """Its kind of anomaly. To a customer, a new-old inversion is a stale read too."""
        if self.anomaly is None:
            return None
        if self.anomaly.kind is AnomalyKind.NEW_OLD_INVERSION:
            return AnomalyKind.STALE_READ
        return self.anomaly.kind


def read_harms(session: Session, shift: range) -> list[Harm]:
    """Return the harms of all products from the start of a `shift` on, waived reads included."""
    harms: list[Harm] = []
    for service in session.services:
        harms += _failed_requests(service, shift)
        harms += _charges(service, shift)
    return sorted(harms, key=lambda harm: harm.key.sent_us)


def is_only_unordered(anomaly: Anomaly) -> bool:
    """Return whether all that is known of an answer is that no order explains it. It need not have been out of date."""
    return bool(anomaly.answer)


def is_lost_after_diverging(anomaly: Anomaly) -> bool:
    """Return whether a write is charged as diverged although no replica has kept it, as after a split brain."""
    return anomaly.kind is AnomalyKind.DIVERGED_WRITE and not is_disagreement(anomaly)


def total_cost(harms: Iterable[Harm]) -> Decimal:
    return sum((harm.cost for harm in harms), Decimal(0))


def total_share(harms: Iterable[Harm]) -> float:
    return sum(harm.share for harm in harms)


def decided_by(harms: Iterable[Harm]) -> int:
    """Return how far a rerun must go to tell of all these harms whether they recur."""
    return max(harm.decided_us for harm in harms)


def _failed_requests(service: Service, shift: range) -> Iterator[Harm]:
    """Yield a harm for each request since the start of the shift that was not answered in time."""
    weights = parse_amounts(service.level.score.weights)
    limit = float(service.judge.meters.tally.uptime.size) or 1
    for op in service.judge.offered:
        if not op.in_time and op.at >= shift.start:
            cost = lookup_amount(weights, op.f)
            decided_us = op.at + op.deadline_us
            yield Harm(_key(service, FAILED, op), op, cost, float(cost) / limit, decided_us, error=op.why)


def _charges(service: Service, shift: range) -> Iterator[Harm]:
    """Yield a harm for each anomaly that was charged since the start of the shift."""
    judge = service.judge
    tally = judge.meters.tally
    limit = float(tally.truth.size) or 1
    broken = [name for name, is_kept in tally.contracts.items() if not is_kept]
    stale_reads = HarmUnit(AnomalyKind.STALE_READ, price_of(judge.prices, AnomalyKind.STALE_READ))
    for charge in judge.charges:
        anomaly = charge.anomaly
        if anomaly.at < shift.start:
            continue
        op = judge.history.operations[anomaly.operations[0] - 1]
        if op.part_of:
            op = judge.history.operations[op.part_of - 1]
        is_stale_read = stale_reads.counts(anomaly.kind, price_of(judge.prices, anomaly.kind))
        yield Harm(
            key=_key(service, _family(anomaly.kind), op),
            operation=op,
            cost=charge.price,
            share=float(charge.price) / limit,
            decided_us=_decided_us(anomaly, shift),
            anomaly=anomaly,
            broken_contracts=tuple(name for name in broken if name in judge.contracts_against(anomaly)),
            is_waived=charge.refunded,
            is_priced_apart=anomaly.kind is AnomalyKind.NEW_OLD_INVERSION and not is_stale_read,
        )


def _decided_us(anomaly: Anomaly, shift: range) -> int:
    """Return how far a rerun must go to tell whether an anomaly recurs."""
    if anomaly.at >= shift.stop or is_only_unordered(anomaly):  # the search for an order is part of the final check
        return AFTER_SETTLING
    if anomaly.kind in WHOLE_NIGHT_FAMILIES:
        return shift.stop + ANSWER_MARGIN_US
    return anomaly.at + ANSWER_MARGIN_US


def _key(service: Service, family: str, op: Operation) -> HarmKey:
    return HarmKey(service.name, family, service.judge.customer_group(op), op.f in READ_OPERATIONS, op.at)


def _family(kind: AnomalyKind) -> str:
    """Return the name under which an anomaly of this kind is compared between runs."""
    if kind in LOSSES:
        return LOST
    if kind in OLD_ANSWERS:
        return AnomalyKind.STALE_READ
    return kind
