"""How a night ended, as one picture of the closed ledger, and what the customers got meanwhile."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from typing import NamedTuple

from capgame.game.headless import RunChoices
from capgame.game.ledger.entries import UpdateState
from capgame.game.service import Service
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.views.copy_picture import CopyPicture, Mark, Part, Scale
from capgame.views.shift.copies.amounts import add_up, compose, describe_levels, find_blocks
from capgame.views.shift.copies.counts import count_parts
from capgame.views.shift.copies.sight import Standing
from capgame.views.wording.values import count_writes, stored_keys
from capgame.workloads.copies.reader import PictureKind

_CLUSTER = frozenset(("",))  # drawn like a single replica without a name
_STANDINGS = {  # in the picture's order
    UpdateState.REPLAYED: Standing(Mark.REPLAYED, holders=_CLUSTER),
    UpdateState.DIVERGED: Standing(Mark.DIVERGED, holders=_CLUSTER),
    UpdateState.COMPENSATED: Standing(Mark.REFUNDED, holders=_CLUSTER),
    UpdateState.LOST: Standing(Mark.LOST, lacking=_CLUSTER),
}


class Outcome(NamedTuple):
    picture: CopyPicture
    served: int  # in time, whether or not correctly
    unserved: int
    wrong: int  # all charges, also for harm that left no trace in the data


def measure_outcome(level: Level, choices: RunChoices, product: str) -> Outcome:
    """Play a night to its end. A result has the ledger's totals, but not the data."""
    run = choices.run(level, traced=False)
    service = next(service for service in run.judged.services if service.name == product)
    rows = next((own for own in run.result.products if own.name == product), run.result).timeline
    served = sum(row.in_time for row in rows)
    wrong = sum(bool(charge.price) for charge in service.judge.charges)
    return Outcome(final_picture(service), served, sum(row.offered for row in rows) - served, wrong)


def on_one_scale(outcomes: Sequence[Outcome | None]) -> list[Outcome | None]:
    """Give each picture room for the largest spill, so that equal stocks are drawn equally wide."""

    def spill(outcome: Outcome | None) -> int:
        return sum(part.size for part in outcome.picture.beyond or ()) if outcome else 0

    def padded(outcome: Outcome | None) -> Outcome | None:
        room = max(map(spill, outcomes)) - spill(outcome)
        if outcome is None or outcome.picture.beyond is None or not room:
            return outcome
        beyond = (*outcome.picture.beyond, Part(Mark.ABSENT, room))
        return outcome._replace(picture=outcome.picture._replace(beyond=beyond))

    return [padded(outcome) for outcome in outcomes]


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
