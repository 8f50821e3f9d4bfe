"""The harm that updates had come to before a copy was wiped or discarded, which the final copies no longer show.

It counts only for an update that is gone in the end. That update then costs its dearest harm, so destroying more never
pays. `game/harm_log.py` collects it during the shift.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence, Set
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.final_state import FinalState
from capgame.checkers.history.operation import Operation
from capgame.checkers.messages.timed_text import tr
from capgame.sim.workloads.copies import CopyReader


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
    applied: Set[int] = frozenset()  # for an overdraft: the updates that made up the balance at that moment

    def without(self, cancelled: Set[int], ending: FinalState) -> list[Anomaly]:
        """Return the anomalies that remain once each cancelled ticket has freed its seat."""
        freed = self.tickets & cancelled
        if not freed:
            return list(self.anomalies)
        count = max(0, len(self.anomalies) - len(freed))
        remaining = [anomaly for anomaly in self.anomalies if ending.blamed_by(anomaly).value not in freed]
        return remaining[:count]

    def after_credits(self, amounts: Mapping[int, int]) -> list[Anomaly]:
        """Return what remains of an overdraft after the credits that it lacked. `amounts` has all credits, by id."""
        covered = sum(amount for op_id, amount in amounts.items() if op_id not in self.applied)
        remaining = [anomaly for anomaly in self.anomalies if anomaly.amount > covered]
        return [replace(anomaly, amount=anomaly.amount - covered) for anomaly in remaining]


@dataclass(slots=True)
class EarlierHarms:
    """The harms that were seen before copies were wiped or discarded. Updates are given by id."""

    diverged: set[int] = field(default_factory=set)  # only some sides of a lasting fork had them
    split_brain_writes: set[int] = field(default_factory=set)  # the writes of either side of a split brain
    surplus: dict[tuple[str, AnomalyKind], list[Surplus]] = field(default_factory=dict)  # by key and kind
    applied: set[int] = field(default_factory=set)  # seen in a copy of an account that had been overdrawn
    discarded: set[int] = field(default_factory=set)  # a leader lacked them, and had another update of their item
    misbookings: dict[tuple[int, str], Misbooking] = field(default_factory=dict)  # by id and key
    removals: dict[int, OpenRemoval] = field(default_factory=dict)
    erased: dict[str, set[int]] = field(default_factory=dict)  # by key: a sum's updates when every disk was wiped

    @property
    def overdrawn_keys(self) -> list[str]:
        return [key for key, kind in self.surplus if kind is AnomalyKind.OVERDRAFT]


def as_earlier_divergence(reader: CopyReader, ending: FinalState, anomaly: Anomaly, earlier: EarlierHarms) -> Anomaly:
    """Return the anomaly, with a divergence as a further harm if it is the loss of an update that had diverged.

    A lost write of a replaced leader is a `diverged-write` only. So is one of the other side, whichever side prevails.
    """
    op = ending.blamed_by(anomaly)
    if op.id not in earlier.diverged and op.id not in earlier.split_brain_writes:
        return anomaly
    if anomaly.kind is AnomalyKind.DIVERGED_WRITE or not reader.is_missing(anomaly, op):
        return anomaly
    message = tr("ledger.forked-then-lost", update=reader.describe(op))
    divergence = replace(make_anomaly(AnomalyKind.DIVERGED_WRITE, message, op, at=ending.at), key=anomaly.key)
    if op.id in earlier.split_brain_writes:
        return divergence
    return replace(anomaly, also=(*anomaly.also, divergence))
