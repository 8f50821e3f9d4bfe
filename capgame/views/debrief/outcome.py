"""How a night ended, as one picture of the closed ledger."""

from __future__ import annotations

from collections import Counter
from typing import NamedTuple

from capgame.checkers.anomaly import AnomalyKind
from capgame.game.ledger.entries import UpdateState
from capgame.game.service import Service
from capgame.i18n import tr
from capgame.sim.workloads.copies.reader import PictureKind
from capgame.views.copy_picture import HARM_MARKS, CopyPicture, Count, Mark, Part, Scale
from capgame.views.shift.copies.amounts import add_up, compose, describe_levels, find_blocks
from capgame.views.shift.copies.counts import count_parts
from capgame.views.shift.copies.sight import Standing
from capgame.views.wording.values import count_writes, stored_keys

_CLUSTER = frozenset(("",))  # drawn like a single replica without a name
_STANDINGS = {  # in the picture's order
    UpdateState.REPLAYED: Standing(Mark.REPLAYED, holders=_CLUSTER),
    UpdateState.DIVERGED: Standing(Mark.DIVERGED, holders=_CLUSTER),
    UpdateState.COMPENSATED: Standing(Mark.REFUNDED, holders=_CLUSTER),
    UpdateState.LOST: Standing(Mark.LOST, lacking=_CLUSTER),
}


_NOTABLE_MARKS = (*HARM_MARKS, *(standing.mark for standing in _STANDINGS.values()))


class Outcome(NamedTuple):
    picture: CopyPicture
    has_harmed_data: bool  # updates were lost, oversold or recovered
    allowed_stale_reads: int | None = None  # of all products; None if the level allows none


def read_outcome(service: Service) -> Outcome:
    """Return a settled product's final data.

    It needs the service, because a result has the ledger's totals, but not the data.
    """
    picture = final_picture(service)
    if (limit := service.workload.reader.limit) and picture.number(Mark.OVER):  # its value repeats that count
        picture = picture._replace(values=(tr("unit.stock", count=limit.size * len(stored_keys(service))),))
        picture = picture._replace(counts=tuple(_at_the_end(service, count) for count in picture.counts))
    has_harmed_data = any(count.mark in _NOTABLE_MARKS for count in picture.counts)
    return Outcome(picture, has_harmed_data)


def _at_the_end(service: Service, count: Count) -> Count:
    """Say when the oversold count was taken, if cancellations made it differ from the one that was charged."""
    charged = sum(charge.anomaly.kind is AnomalyKind.OVERSOLD for charge in service.judge.distinct_charges)
    if count.mark is not Mark.OVER or count.number == charged:
        return count
    return count._replace(label=tr("copies.count-over-at-end", figure=count.figure))


def final_picture(service: Service) -> CopyPicture:
    ledger = service.judge.ledger
    if service.workload.reader.picture in (PictureKind.AMOUNT, PictureKind.ITEMS):
        picture = _amount_picture(service)
    else:
        fates = Counter(ledger.fates.values())
        others = (Part(standing.mark, fates[fate]) for fate, standing in _STANDINGS.items())
        parts = (Part(Mark.SHARED, fates[UpdateState.KEPT]), *others) if fates else ()
        picture = CopyPicture("", (count_writes(service, fates.total()) if fates else "",), parts=parts)
        picture = picture._replace(counts=count_parts(parts))
    counts = (
        count._replace(label=tr("ledger.estimate", label=count.label))
        if not ledger.exact and count.mark in (Mark.LOST, Mark.DIVERGED)
        else count
        for count in picture.counts
    )
    return picture._replace(scale=Scale.WHOLE, counts=tuple(counts))


def _amount_picture(service: Service) -> CopyPicture:
    """The ledger counts a ticket without a seat as lost. Here it lies beyond the limit instead."""
    reader, ledger, operations = service.workload.reader, service.judge.ledger, service.judge.history.operations
    unseated = {sale.id for booking in ledger.bookings.values() for sale in booking.unseated} - {*ledger.missing}
    groups: dict[Standing, dict[str, set[int]]] = {standing: {} for standing in _STANDINGS.values()}
    kept = dict.fromkeys(stored_keys(service), 0)
    for op_id, fate in ledger.fates.items():
        op = operations[op_id - 1]
        if fate in _STANDINGS and not (fate is UpdateState.LOST and op_id in unseated):
            groups[_STANDINGS[fate]].setdefault(op.key, set()).add(op_id)
        for key in reader.spec.keys(op.f, op.key, op.value) if fate is not UpdateState.LOST else ():
            kept[key] = kept.get(key, 0) + reader.direction * reader.amount(op, key)
    levels = [_final_level(service, key, level) for key, level in kept.items()]
    blocks = [block._replace(names=()) for block in find_blocks(service, groups)]
    return compose(service, "", add_up(service, levels), blocks)._replace(values=describe_levels(service, levels))


def _final_level(service: Service, key: str, acknowledged: int) -> int:
    """Where the replicas don't agree on a key, count the `acknowledged` updates that any of them has."""
    reader, ledger = service.workload.reader, service.judge.ledger
    if key in ledger.bookings:
        return ledger.bookings[key].sold
    values = list(ledger.finals.get(key, {}).values())
    return reader.level(values[0]) if values and not reader.differ(values) else acknowledged
