"""Decides whether the CAP theorem was the obstacle behind an item.

A partition forces the choice only if it keeps some customers from the majority. If a majority could have served them
all, some design would have been both available and consistent, and the harm is that of this design. Two replicas have
no majority in a partition, so there it is enough that either of them could have served everybody.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Sequence

from capgame.analyses.account import reasons
from capgame.analyses.account.causes import FaultCause
from capgame.analyses.account.harms import Harm
from capgame.analyses.account.items import Item, Meter
from capgame.analyses.account.obstacles import ObstacleKind
from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.history.operation import OK
from capgame.game.availability import availability_bounds
from capgame.game.scoring.bounds import AvailabilityBound
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.strategies.mechanisms import FAILED_WRITES, REPEATED_RETRY

PARTITION_OBSTACLES = (ObstacleKind.UNREACHABLE_LEADER, ObstacleKind.AWAITED_PEERS)
# A replica was within reach of such a request, and a majority was not.
CUT_OFF_BOUNDS = (AvailabilityBound.ONE_HISTORY, AvailabilityBound.ANY_REPLICA)


def is_due_to_theorem(item: Item, harms: Sequence[Harm], session: Session, service: Service) -> bool:
    """Return whether an item needed a cut that forced the choice, and most of it is the price of that choice."""
    cuts = _needed_cuts(item)
    if not cuts or _is_outside_theorem(item):
        return False
    offered = [op for op in service.judge.offered if any(cut.at_us <= op.at < cut.until_us for cut in cuts)]
    bounds = availability_bounds(session, service, offered)
    served_consistently = bounds.one_history if bounds.majority is None else bounds.majority
    if served_consistently == bounds.any_replica:
        return False
    cut_off = [op for op, bound in zip(offered, bounds.lowest, strict=True) if bound in CUT_OFF_BOUNDS]
    if item.meter is Meter.UPTIME:
        unanswered_ids = {op.id for op in cut_off if op.completion is not OK}  # late answers don't count
        forced = [harm for harm in harms if harm.operation.id in unanswered_ids]
    else:  # while one side is cut off, the other misses its updates too
        periods = {_network_period(session, op.at) for op in cut_off}
        forced = [harm for harm in harms if _network_period(session, harm.key.sent_us) in periods]
    return 2 * len(forced) > len(harms)


def _network_period(session: Session, at_us: int) -> int:
    """Return a number that is equal for two times if no link or machine changed between them."""
    return bisect_right(session.nemesis.changes, at_us, key=lambda change: change.at)


def _needed_cuts(item: Item) -> list[FaultCause]:
    """Return the item's cuts between replicas, or none if it may also come about without any."""
    if not item.is_exhaustive or item.needs_more:
        return []
    cuts = [cause for cause in item.causes if isinstance(cause, FaultCause) and cause.is_partition]
    for causes in item.alternatives:
        if not any(cut in causes for cut in cuts):
            return []
    return cuts


def _is_outside_theorem(item: Item) -> bool:
    """Return whether the harm is not the price of refusing or of answering in a partition."""
    if item.kind is AnomalyKind.REFUND:
        return True
    reason = item.reason
    if isinstance(reason, reasons.ShortTimeout | reasons.NoReplicaInReach):
        return True
    if isinstance(reason, reasons.Blocked):
        return reason.obstacle.kind not in PARTITION_OBSTACLES  # such as an election, or a customer's own link
    # With failed writes the strategy refused, and was wrong all the same. Any lost reply can make a client retry.
    return isinstance(reason, reasons.MechanismSeen) and reason.name in (FAILED_WRITES.name, REPEATED_RETRY.name)
