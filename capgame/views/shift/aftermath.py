"""What a partition has left behind that one of the level's moves can still put right.

That is discarded updates, for `reconcile ... replay`, and tickets beyond the seats, for `refund`. Both are read from
the replicas that the player can see, so they appear when the network heals and shrink as the player recovers.
"""

from __future__ import annotations

from collections.abc import Sequence

from capgame.checkers.anomaly import AnomalyKind
from capgame.game.results.projection import ProjectedLoss
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.history.operation import OK
from capgame.i18n import join_sentences, region_name, tr, tr_prose
from capgame.moves import MoveKind
from capgame.strategies.inspector import DiscardedUpdate
from capgame.strategies.strategy import Strategy
from capgame.values.sequential import RESERVE, Tickets
from capgame.views.claims import AwaitingReplay, SeatsLeft
from capgame.views.shift.state import Statement
from capgame.views.shift.visibility import VisibilityFilter

REPLAY_POLICY = "replay"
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


def describe_recovery(session: Session, losses: Sequence[ProjectedLoss]) -> str:
    """Name the level's move that may still avert the costliest projected loss; empty if it has none."""
    if not losses:
        return ""
    if losses[0].kind is AnomalyKind.NO_SEAT:
        return tr("aftermath.can-refund") if MoveKind.REFUND in session.legal_moves.allow else ""
    statuses = session.service.statuses().values()
    has_two_primaries = sum(status.leads for status in statuses) > 1
    return tr("aftermath.can-replay") if has_two_primaries and can_replay(session) else ""


def seats_left(service: Service) -> SeatsLeft | None:
    """Count the seats at the newest leader or, without one, at the fullest replica that the console reaches.

    Return None if the product sells no tickets, or no such replica shows its state.
    """
    tickets, cluster, statuses = service.workload.sequential, service.cluster, service.statuses()
    if not isinstance(tickets, Tickets):
        return None
    counts = []
    for name in filter(cluster.console_reaches, cluster.copies):
        node = cluster.machines[name].node
        if not isinstance(node, Strategy) or not node.keeps_every_key:
            continue
        copies = [node.copy_of(key) for key in service.workload.stocks]
        if None not in copies:
            free = sum(max(0, tickets.seats - len(copy)) for copy in copies)
            excess = sum(max(0, len(copy) - tickets.seats) for copy in copies)
            epoch = statuses[name].epoch if statuses[name].leads else -1
            counts.append((epoch, SeatsLeft(service.name, name, service.timeline.now, free, excess)))
    return max(counts, key=lambda item: (item[0], item[1].excess, -item[1].free))[1] if counts else None


def is_catching_up(session: Session) -> bool:
    """Return whether a fault has only just ended, so that no replica's count is the cluster's yet."""
    ends = (active.ended for active in session.nemesis.begun)
    return any(ended is not None and session.now - ended < CATCH_UP_US for ended in ends)


def can_replay(session: Session) -> bool:
    return MoveKind.RECONCILE in session.legal_moves.allow and REPLAY_POLICY in session.legal_moves.merges


def awaiting_replay(service: Service) -> list[DiscardedUpdate]:
    """Return the discarded updates that can be replayed, without those that a client is known not to be relying on."""
    operations = service.judge.history.operations
    updates = service.inspector.discarded_updates()
    return [update for update in updates if update.identity < 0 or operations[update.identity - 1].completion is OK]


def name_updates(service: Service, updates: Sequence[DiscardedUpdate]) -> str:
    """Return `reservations` or `withdrawal`, or `updates` for a mixture."""
    names = {update.f for update in updates}
    if len(names) > 1:
        return tr("trouble.updates")
    return (service.workload.noun if len(updates) == 1 else service.workload.plural)(updates[0].f)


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
    """Return the story's name for the region whose primary took all these updates; empty if there are several."""
    regions = service.cluster.geography.nodes
    origins = {regions.get(update.node, "") for update in updates}
    if len(origins) > 1 or len({*regions.values()}) == 1 or not (region := origins.pop()):
        return ""
    place = service.level.debrief.nouns.places.get(region)
    return tr_prose(place) if place else region_name(region)


def _describe_overbooking(session: Session) -> Statement | None:
    seats = seats_left(session.service) if MoveKind.REFUND in session.legal_moves.allow else None
    if seats is None or not seats.excess:
        return None
    return Statement(tr("aftermath.overbooked", count=seats.excess), (seats,))
