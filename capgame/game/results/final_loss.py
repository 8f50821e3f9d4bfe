"""Decides whether a projected loss is final, although nothing has been charged for it yet.

This is a lower bound on the final charges, so it may stay silent about a hopeless run. It counts an update only if:

1. no replica has it, or it is a sale that is known to have no seat;
2. no later request can make up for it, as a cancellation can, or a newer write under last-writer-wins;
3. no replay that the player can still afford would save it. If a refund is affordable, it costs at most that.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from decimal import Decimal
from itertools import chain

from capgame.checkers.anomaly import AnomalyKind
from capgame.game.ledger.entries import UpdateState
from capgame.game.recovery import affordable_recoveries
from capgame.game.scoring.budgets import ZERO, lookup_amount
from capgame.game.scoring.judge import Charge, Judge
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.sim.moves import MoveKind
from capgame.values.sequential import WRITE


@dataclass(frozen=True, slots=True)
class LastingHarm:
    """The ids of the updates that meet rules 1 and 2, and the means that the player has left."""

    updates: frozenset[int] = frozenset()
    can_replay: bool = False
    can_refund: bool = False

    def loses(self, judge: Judge, charges: Sequence[Charge], left: Decimal) -> bool:
        """Return whether a settled judge's final `charges` must break a contract, or exceed what was `left`."""
        unsaved = self.updates.difference(judge.ledger.replayable) if self.can_replay else self.updates
        lasting = [charge for charge in charges if charge.anomaly.operations[0] in unsaved]
        prices = [charge.price - charge.replaces for charge in lasting]
        if self.can_refund:
            refund_price = lookup_amount(judge.prices, AnomalyKind.REFUND)
            return sum((min(price, refund_price) for price in prices), ZERO) > left
        against = {name for charge in lasting for name in judge.contracts_against(charge.anomaly)}
        return sum(prices, ZERO) > left or not against.isdisjoint(judge.meters.tally.contracts)


def find_lasting_harm(session: Session, service: Service) -> LastingHarm:
    """Return the lost updates that no later request can make up for, and whether a replay or refund is affordable.

    The result is empty while that is uncertain. Call this before the session is settled.
    """
    if _requests_can_heal(service) or any(record.pending for record in session.operator.records):
        return LastingHarm()
    verbs = {verb for choice in affordable_recoveries(session) for verb in choice}
    can_replay = MoveKind.RECONCILE in verbs
    if can_replay and session.nemesis.active:  # which side's updates need the replay is still open
        return LastingHarm()
    states = service.live_ledger().states
    updates = {op_id for op_id, state in states.items() if state is UpdateState.LOST}
    can_wipe = any(verb.wipes for verb in session.legal_moves.verbs)  # a wipe frees seats
    if not (session.nemesis.active or can_wipe):
        updates |= _waiting_everywhere(service)
    return LastingHarm(frozenset(updates), can_replay, can_refund=MoveKind.REFUND in verbs)


def _waiting_everywhere(service: Service) -> set[int]:
    """Return the updates that wait for recovery, except those that a replica could bring back if it were promoted."""
    waiting = {op_id for op_id, state in service.live_ledger().states.items() if state is UpdateState.WAITING}
    if not waiting or service.config.strategy.leaderless:
        return waiting
    records = service.records()
    return waiting.intersection(chain.from_iterable(records.missing_from_all(records.replicas).values()))


def _requests_can_heal(service: Service) -> bool:
    """Return whether a later request might make up for a lost update, as a cancellation or a newer write can."""
    workload = service.workload
    if service.cluster.leaderships and workload.reader.overwrites:  # a leader's log still lacks an overwritten write
        return False
    if service.level.requests:
        return True
    if limit := workload.reader.limit:
        return bool(dict(service.level.workload.shares).get(limit.frees))
    has_fresh_keys = workload.demand.parameters[workload.words.keys] is None
    return not (WRITE in workload.operations and has_fresh_keys)
