"""Which recovery a level offers, which of it the player can still afford, and what that would save."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from decimal import Decimal
from itertools import combinations

from capgame.checkers.anomaly import AnomalyKind
from capgame.game.scoring.budgets import lookup_amount
from capgame.game.scoring.judge import Charge, Judge
from capgame.game.session import Session
from capgame.sim.moves import MoveKind
from capgame.sim.moves.verbs import VERBS
from capgame.values.sequential import RESERVE

REPLAY_POLICY = "replay"

RecoveryVerbs = tuple[MoveKind, ...]


@dataclass(frozen=True, slots=True)
class Recovery:
    """What the final charges would come to after these moves, with the price of the refunds."""

    verbs: RecoveryVerbs
    charged: Decimal
    broken: tuple[str, ...]  # the level's contracts that they would break
    unsaved: int  # the number of updates that would still be lost or diverged


def can_replay(session: Session) -> bool:
    return MoveKind.RECONCILE in session.legal_moves.allow and REPLAY_POLICY in session.legal_moves.merges


def offered_recovery(session: Session) -> RecoveryVerbs:
    offers = {MoveKind.RECONCILE: can_replay(session), MoveKind.REFUND: MoveKind.REFUND in session.legal_moves.allow}
    return tuple(verb for verb, is_offered in offers.items() if is_offered)


def affordable_recoveries(session: Session) -> list[RecoveryVerbs]:
    """Return each set of recovery moves for which attention and time are left, smallest first, with the empty one."""
    offered = offered_recovery(session)
    choices = (verbs for size in range(len(offered) + 1) for verbs in combinations(offered, size))
    return [verbs for verbs in choices if _is_affordable(session, verbs)]


def estimate_recovery(judge: Judge, charges: Sequence[Charge], verbs: RecoveryVerbs) -> Recovery:
    """Apply the moves to the final `charges` of a settled judge."""
    ledger, operations = judge.ledger, judge.history.operations
    replayed = ledger.replayable if MoveKind.RECONCILE in verbs else set()
    sales = ledger.refundable | {op_id for op_id in ledger.replayable if operations[op_id - 1].f == RESERVE}
    refunded = sales - replayed if MoveKind.REFUND in verbs else set()
    saved = replayed | refunded
    remaining = [charge for charge in charges if charge.anomaly.operations[0] not in saved]
    refunds = len(refunded) * lookup_amount(judge.prices, AnomalyKind.REFUND)
    against = {name for charge in remaining for name in judge.contracts_against(charge.anomaly)}
    broken = tuple(name for name in judge.meters.tally.contracts if name in against)
    unsaved = len({*ledger.missing, *ledger.refundable} - saved)
    return Recovery(verbs, sum((charge.price - charge.replaces for charge in remaining), refunds), broken, unsaved)


def _is_affordable(session: Session, verbs: RecoveryVerbs) -> bool:
    """Attention refills, so each move is made as soon as it can be, the one with the earliest deadline first."""
    attention, now = session.operator.attention, session.now
    windows = ((session.operator.times_for(VERBS[verb], 0), VERBS[verb].cost) for verb in verbs)
    for end, first, cost in sorted((times.stop, times.start, cost) for times, cost in windows):
        at = attention.affords_at(cost, max(now, first))
        if at is None or at >= end:
            return False
        attention, now = attention.spend(cost, at), at
    return True
