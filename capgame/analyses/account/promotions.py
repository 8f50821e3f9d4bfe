"""Finds the item for which a primary was out of service and nobody promoted a backup, and tries that promotion."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from capgame.analyses.account import reasons
from capgame.analyses.account.budget import RerunBudget
from capgame.analyses.account.causes import FaultCause, Omission
from capgame.analyses.account.harms import AFTER_SETTLING
from capgame.analyses.account.items import Account, Item, Meter
from capgame.analyses.account.obstacles import STOPPED, ObstacleKind
from capgame.analyses.account.recording import Recording
from capgame.analyses.account.suspects import REACTION_US
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.levels.paging import console_opens_at
from capgame.sim.moves import Move, MoveKind

MAX_TRIED = 3


def with_missed_promotion(account: Account, recording: Recording, budget: RerunBudget) -> Account:
    """Return the account with a `NoPromotion` on the worst item that lacked a primary, if that is worth saying.

    It is if a promotion saves most of the item, or if the primary never came back. Waiting out a brief outage is fine.
    """
    if MoveKind.PROMOTE not in recording.session.legal_moves.allow:
        return account
    services = {service.name: service for service in recording.session.services}
    for item in account.items:
        if missed := _find_missed_promotion(item, services[item.product], recording, budget):
            items = (replace(item, failover=missed) if other is item else other for other in account.items)
            return replace(account, items=tuple(items))
    return account


def _find_missed_promotion(
    item: Item, service: Service, recording: Recording, budget: RerunBudget
) -> reasons.NoPromotion | None:
    """Return the promotion that an item lacked, or None if it lacked none or already has a failover to tell of."""
    takeovers = service.cluster.takeovers
    if item.meter is not Meter.UPTIME or item.failover or MoveKind.PROMOTE not in service.config.strategy.verbs:
        return None
    faults = [cause for cause in item.causes if isinstance(cause, FaultCause) and cause.until_us >= item.median_us]
    for fault in faults:
        reigns = [takeover for takeover in takeovers if takeover.at <= fault.until_us]
        if not reigns or reigns[-1].at > fault.at_us:
            continue
        primary = reigns[-1].node
        is_stopped = fault.fault.spec.stops and primary in fault.nodes
        if not (is_stopped or fault.is_partition) or not _lacked_primary(item.reason, primary):
            continue
        at_us = max(fault.at_us + REACTION_US, console_opens_at(recording.session.level))
        backups = _backups_to_try(item, service, recording.session, primary, at_us)
        promotion = _best_promotion(item, backups, at_us, recording, budget) if at_us < fault.until_us else None
        is_gone = is_stopped and fault.until_us >= recording.session.duration  # unknown in a run that stopped early
        if promotion or (backups and is_gone):
            return reasons.NoPromotion(primary, promotion)
    return None


def _lacked_primary(reason: reasons.Reason | None, primary: str) -> bool:
    """Return whether a reason says that the primary was stopped or out of reach."""
    if not isinstance(reason, reasons.Blocked):
        return False
    obstacle = reason.obstacle
    if obstacle.kind in (ObstacleKind.UNREACHABLE_NODE, ObstacleKind.UNREACHABLE_LEADER):
        return obstacle.path[-1] == primary
    return any(node == primary and trouble in STOPPED for node, trouble in obstacle.troubles)


def _backups_to_try(item: Item, service: Service, session: Session, primary: str, at_us: int) -> list[str]:
    """Return one running backup from each of the regions that are nearest to an item's customers."""
    geography = service.cluster.geography
    stopped = [name for active in session.nemesis.holding(at_us) for name in active.stopped_nodes]
    backups: dict[str, str] = {}
    for name in geography.copies:
        if name != primary and name not in stopped:
            backups.setdefault(geography.nodes[name], name)
    homes = [geography.groups[service.judge.history.operations[op_id - 1].group] for op_id in item.operations]
    regions = sorted(backups, key=lambda region: sum(geography.client_rtt_us[home, region] for home in homes))
    return [backups[region] for region in regions[:MAX_TRIED]]


def _best_promotion(
    item: Item, backups: Sequence[str], at_us: int, recording: Recording, budget: RerunBudget
) -> reasons.Promotion | None:
    """Play the night with each backup promoted at `at_us`, and return the first that wins it, or else the best.

    Return None unless one saves most of the item, gains on the whole, and breaks no further contract.
    """
    was_lost = not all(service.judge.meters.tally.holds for service in recording.session.services)
    operations = set(item.operations)
    gains: dict[reasons.Promotion, float] = {}
    for backup in backups:
        move = Move(MoveKind.PROMOTE, (backup,))
        comparison = budget.without((Omission(at_us, recording.shift.stop, move, is_submitted=True),), AFTER_SETTLING)
        if comparison is None or comparison.breaks_contract or comparison.gain <= 0:
            continue
        failures = [harm for harm in comparison.gone if harm.product_meter == (item.product, Meter.UPTIME)]
        saved = sum(harm.operation.id in operations for harm in failures)
        promotion = reasons.Promotion(move, at_us, saved, wins=was_lost and comparison.is_won)
        if promotion.wins:
            return promotion
        if 2 * saved > item.count:
            gains[promotion] = comparison.gain
    return max(gains, key=gains.__getitem__, default=None)
