"""What a partition has left behind that one of the level's moves can still put right.

That is discarded updates, for `reconcile ... replay`, and tickets beyond the seats, for `refund`. Both are read from
the replicas that the player can see, so they appear when the network heals and shrink as the player recovers.
"""

from __future__ import annotations

from collections.abc import Sequence

from capgame.game.ledger.entries import LiveTotals, UpdateState
from capgame.game.recovery import RecoveryVerbs, can_replay, offered_recovery
from capgame.game.results.projection import ProjectedLoss
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.i18n import join_sentences, region_name, tr
from capgame.sim.moves import MoveKind
from capgame.sim.moves.attention import UNLIMITED_ATTENTION
from capgame.strategies.inspector import DiscardedUpdate
from capgame.strategies.strategy import Strategy
from capgame.values.sequential import RESERVE
from capgame.views.claims import AwaitingReplay, SeatsLeft
from capgame.views.ledger import LedgerBar, ledger_bar
from capgame.views.shift.state import Statement
from capgame.views.shift.visibility import VisibilityFilter

CATCH_UP_US = 300_000  # after a fault, replicas need a moment to find out what they have missed


def describe_aftermath(session: Session, visibility: VisibilityFilter) -> Statement | None:
    """Return what is waiting to be put right on the shown product, or None if nothing is or the player can't tell."""
    if not visibility.shows_protocol or visibility.unseen_faults:
        return None
    parts = [part for part in (_describe_discarded(session), _describe_overbooking(session)) if part is not None]
    if not parts:
        return None
    claims = tuple(claim for part in parts for claim in part.claims)
    return Statement(join_sentences(*(part.text for part in parts)), claims)


def visible_ledger(session: Session, visibility: VisibilityFilter) -> LiveTotals | None:
    """Return the shown product's ledger, or None if it would reveal something that the player can't see."""
    return None if can_hide_faults(session) or visibility.out_of_sight else session.service.live_ledger().totals


def recovery_bar(session: Session, visibility: VisibilityFilter) -> LedgerBar | None:
    """Return the ledger's bar in a level with recovery, or None if the level has no row for it."""
    is_playground = session.level.moves.budget == UNLIMITED_ATTENTION
    if is_playground or not offered_recovery(session) or can_hide_faults(session):
        return None
    totals = visible_ledger(session, visibility)
    return LedgerBar(tr("ledger.out-of-sight")) if totals is None else ledger_bar(totals, session.service.level)


def describe_assumed_recovery(verbs: RecoveryVerbs) -> str:
    """Return the condition of `ShiftView.stars`, which only scripts read; empty if there is none."""
    if len(verbs) != 1:
        return tr("ledger.if-both") if verbs else ""
    return tr("ledger.if-refunded" if verbs[0] == MoveKind.REFUND else "ledger.if-replayed")


def seats_left(service: Service) -> SeatsLeft | None:
    """Return the seats at the newest leader or, without one, at the fullest replica that the console reaches.

    Return None if the product sells no tickets, or no such replica shows its state.
    """
    cluster, statuses = service.cluster, service.statuses()
    bookings = service.live_ledger().bookings.values() if service.workload.reader.limit else ()
    counts = []
    for name in filter(cluster.console_reaches, cluster.copies if bookings else ()):
        node = cluster.machines[name].node
        if isinstance(node, Strategy) and node.keeps_every_key and all(name in booking.free for booking in bookings):
            free = sum(max(0, booking.free[name]) for booking in bookings)
            excess = sum(max(0, -booking.free[name]) for booking in bookings)
            epoch = statuses[name].epoch if statuses[name].leads else -1
            counts.append((epoch, SeatsLeft(service.name, name, service.timeline.now, free, excess)))
    return max(counts, key=lambda item: (item[0], item[1].excess, -item[1].free))[1] if counts else None


def is_catching_up(session: Session) -> bool:
    """Return whether a fault has only just ended, so that no replica's count is the cluster's yet."""
    ends = (active.ended for active in session.nemesis.begun)
    return any(ended is not None and session.now - ended < CATCH_UP_US for ended in ends)


def awaiting_replay(service: Service) -> list[DiscardedUpdate]:
    """Return the discarded updates that the ledger has as waiting."""
    updates, operation_id = service.inspector.discarded_updates(), service.cluster.evidence.operation_id
    by_id = {operation_id(update.identity): update for update in updates}
    states = service.live_ledger().states if updates else {}
    sales = service.judge.ticket_refunds  # a refund's state is entered under its sale
    return [update for op_id, update in by_id.items() if states.get(sales.get(op_id, op_id)) is UpdateState.WAITING]


def name_updates(service: Service, updates: Sequence[DiscardedUpdate]) -> str:
    """Return `reservations` or `withdrawal`, or `updates` for a mixture."""
    names = {update.f for update in updates}
    if len(names) > 1:
        return tr("trouble.updates")
    return (service.workload.noun if len(updates) == 1 else service.workload.plural)(updates[0].f)


def has_unseen_faults(session: Session) -> bool:
    """Return whether any night of the level has one. Hiding a figure only while one lasts would give it away."""
    return any(fault.unseen_us for fault in (session.level.written or session.level).faults)


def known_losses(session: Session, losses: Sequence[ProjectedLoss]) -> list[ProjectedLoss]:
    """Return those of the projected losses that the ledger already calls lost, if the player may know that."""
    if has_unseen_faults(session):
        return []
    return [loss for loss in losses if loss.is_certain]


def can_hide_faults(session: Session) -> bool:
    return session.level.cluster.fog or has_unseen_faults(session)


def _describe_discarded(session: Session) -> Statement | None:
    service = session.service
    updates = awaiting_replay(service) if can_replay(session) else []
    if not updates:
        return None
    waiting = AwaitingReplay(service.name, session.now, len(updates))
    what = name_updates(service, updates)
    if place := _place_of_origin(service, updates):
        text = tr("aftermath.discarded-from", count=waiting.count, what=what, place=place)
    else:
        text = tr("aftermath.discarded", count=waiting.count, what=what)
    seats = seats_left(service) if any(update.f == RESERVE for update in updates) else None
    if seats is None:
        return Statement(text, (waiting,))
    return Statement(join_sentences(text, tr("aftermath.free", count=seats.free, node=seats.node)), (waiting, seats))


def _place_of_origin(service: Service, updates: Sequence[DiscardedUpdate]) -> str:
    """Return the map's name for the region whose primary took all these updates; empty if there are several."""
    regions = service.cluster.geography.nodes
    origins = {regions.get(update.node, "") for update in updates}
    if len(origins) > 1 or len({*regions.values()}) == 1 or not (region := origins.pop()):
        return ""
    return region_name(region)


def _describe_overbooking(session: Session) -> Statement | None:
    seats = seats_left(session.service) if MoveKind.REFUND in session.legal_moves.allow else None
    if seats is None or not seats.excess:
        return None
    return Statement(tr("aftermath.overbooked", count=seats.excess), (seats,))
