"""The harm that updates had come to before a copy was wiped or discarded, which the final copies no longer show.

It counts only for an update that is gone in the end. That update then costs its dearest harm, so destroying more never
pays. `game/harm_log.py` collects it during the shift.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence, Set
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.events import took_effect
from capgame.checkers.final_state import FinalState
from capgame.checkers.messages.timed_text import tr
from capgame.history.operation import Operation
from capgame.workloads.copies import CopyReader


class Misbooking(NamedTuple):
    """An update that was applied to a sum more than once, against its answer, or to only one of its keys."""

    op_id: int
    key: str
    times: int  # how often it was applied to `key`
    missing_from: str = ""  # its other key, if it never reached that one


@dataclass(slots=True)
class OpenRemoval:
    """An acknowledged removal that had not reached every replica."""

    op: Operation
    holders: set[str] = field(default_factory=set)  # they still had its item, and have not been wiped since
    is_wiped: bool = False  # a wipe left no replica that may have applied it


@dataclass(frozen=True, slots=True)
class Surplus:
    """The updates of one key that, at one moment, had been applied twice, had no seat, or had overdrawn it."""

    anomalies: Sequence[Anomaly]
    tickets: Set[int] = frozenset()  # all that were sold at that moment, if the key has a limit

    def without(self, cancelled: Set[int], ending: FinalState) -> list[Anomaly]:
        """Return the anomalies that remain once each cancelled ticket has freed its seat."""
        freed = self.tickets & cancelled
        if not freed:
            return list(self.anomalies)
        count = max(0, len(self.anomalies) - len(freed))
        remaining = [anomaly for anomaly in self.anomalies if ending.blamed_by(anomaly).value not in freed]
        return remaining[:count]


@dataclass(slots=True)
class EarlierHarms:
    """The harms that were seen before copies were wiped or discarded. Updates are given by id."""

    diverged: set[int] = field(default_factory=set)  # only some sides of a lasting fork had them
    rivalled: set[int] = field(default_factory=set)  # the writes of either side of a split brain
    surplus: dict[tuple[str, AnomalyKind], list[Surplus]] = field(default_factory=dict)  # by key and kind
    discarded: set[int] = field(default_factory=set)  # a leader lacked them, and had another update of their item
    misbookings: dict[tuple[int, str], Misbooking] = field(default_factory=dict)  # by id and key
    removals: dict[int, OpenRemoval] = field(default_factory=dict)
    erased: dict[str, set[int]] = field(default_factory=dict)  # by key: a sum's updates when every disk was wiped


def as_earlier_divergence(reader: CopyReader, ending: FinalState, anomaly: Anomaly, earlier: EarlierHarms) -> Anomaly:
    """Return the anomaly, with a divergence as a further harm if it is the loss of an update that had diverged.

    A lost write of a replaced leader is a `diverged-write` only. So is one of the other side, whichever side prevails.
    """
    op = ending.blamed_by(anomaly)
    if op.id not in earlier.diverged and op.id not in earlier.rivalled:
        return anomaly
    if anomaly.kind is AnomalyKind.DIVERGED_WRITE or not reader.is_missing(anomaly, op):
        return anomaly
    message = tr("ledger.forked-then-lost", update=reader.describe(op))
    divergence = replace(make_anomaly(AnomalyKind.DIVERGED_WRITE, message, op, at=ending.at), key=anomaly.key)
    if op.id in earlier.rivalled:
        return divergence
    return replace(anomaly, also=(*anomaly.also, divergence))


def hidden_surplus(
    reader: CopyReader, ending: FinalState, earlier: EarlierHarms, final: Sequence[Anomaly], lost: Set[int]
) -> Iterator[Anomaly]:
    """Yield an anomaly for each `lost` update that had earlier been applied twice, had no seat or overdrew.

    Leave out as many as the `final` anomalies still show. They are matched by number, for each key and kind, because
    the update that is blamed for such a harm may change.
    """
    remaining = Counter((anomaly.key, anomaly.kind) for anomaly in final if anomaly.operations[0] not in lost)
    blamed = {(anomaly.operations[0], anomaly.kind) for anomaly in final}
    for (key, kind), readings in earlier.surplus.items():
        cancelled = _cancelled_tickets(reader, ending, key, lost)
        still_open = [surplus.without(cancelled, ending) for surplus in readings]
        if kind is AnomalyKind.OVERDRAFT:
            still_open = [_after_credits(reader, ending, overdrafts) for overdrafts in still_open]
        anomalies = max(still_open, key=_size)
        hidden = [anomaly for anomaly in anomalies if anomaly.operations[0] in lost]
        hidden = [anomaly for anomaly in hidden if (anomaly.operations[0], kind) not in blamed]
        count = max(0, len(anomalies) - remaining[key, kind])
        for anomaly in hidden[:count]:
            op = ending.blamed_by(anomaly)
            message = tr(_hidden_message_id(reader, kind), update=reader.describe(op))
            yield replace(make_anomaly(kind, message, op, at=ending.at, amount=anomaly.amount), key=key)


def _after_credits(reader: CopyReader, ending: FinalState, overdrafts: Sequence[Anomaly]) -> list[Anomaly]:
    """Return what remains of the overdrafts after the credits since. Those would have covered them without a wipe."""
    remaining = []
    for overdraft in overdrafts:
        later = [op for op in reader.updates(ending.operations) if took_effect(op) and (op.ended or 0) > overdraft.at]
        credited = sum(max(0, reader.amount(op, overdraft.key)) for op in later)
        if credited < overdraft.amount:
            remaining.append(replace(overdraft, amount=overdraft.amount - credited))
    return remaining


def _size(anomalies: Sequence[Anomaly]) -> tuple[int, int]:
    return len(anomalies), sum(anomaly.amount for anomaly in anomalies)


def _hidden_message_id(reader: CopyReader, kind: AnomalyKind) -> str:
    if kind is AnomalyKind.OVERDRAFT:
        return "ledger.overdrawn-then-lost"
    return "ledger.unseated-then-lost" if reader.limit else "ledger.doubled-then-lost"


def _cancelled_tickets(reader: CopyReader, ending: FinalState, key: str, lost: Set[int]) -> set[int]:
    """Return the key's tickets whose cancellation was acknowledged and is not `lost`."""
    if reader.limit is None:
        return set()
    cancellations = (op for op in ending.operations if op.f == reader.limit.frees and op.key == key)
    return {op.value for op in cancellations if took_effect(op) and op.id not in lost}
