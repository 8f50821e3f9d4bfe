"""Previews of the moves that put things right after a partition: `reconcile` and `refund`."""

from __future__ import annotations

from capgame.checkers.anomaly import AnomalyKind
from capgame.game.recovery import REPLAY_POLICY
from capgame.game.refunds import RefundableSale, customers_cancel, refundable_tickets, refunding_node
from capgame.game.scoring.budgets import lookup_amount
from capgame.game.service import Service
from capgame.i18n import join_sentences, tr
from capgame.sim.moves import MoveKind
from capgame.sim.moves.verbs import ALL_KEYS
from capgame.sim.nemesis.kinds import FaultKind
from capgame.views.claims import AwaitingReplay, SeatsLeft
from capgame.views.preview.known import KnownState, MoveArgs
from capgame.views.preview.view import MovePreview
from capgame.views.shift.aftermath import awaiting_replay, is_catching_up, name_updates, seats_left
from capgame.views.wording.correctness import format_cost

MERGE_MESSAGE_IDS = {"lww": "preview.merged-lww", "merge": "preview.merged-all", REPLAY_POLICY: "preview.replayed"}


def preview_reconcile(known: KnownState, args: MoveArgs) -> MovePreview | None:
    if len(args) == 1:
        return None
    service = known.session.service
    can_count = args == (ALL_KEYS, REPLAY_POLICY) and not known.hides_something
    if can_count and (updates := awaiting_replay(service)):
        waiting = AwaitingReplay(service.name, known.session.now, len(updates))
        refunded = sum(item.is_waiting for item in (_refundable(service) or [])[: _ordered_refunds(known)])
        sentence = tr("aftermath.replays", count=waiting.count - refunded, what=name_updates(service, updates))
        return MovePreview("", True, sentence, claims=(waiting,))
    uses_wall_clock = FaultKind.CLOCK in known.strategy.voids(service.config.knobs, service.workload.sequential)
    restamps = args[1] == "lww" and uses_wall_clock
    return MovePreview("", True, tr("preview.restamped" if restamps else MERGE_MESSAGE_IDS[args[1]]))


def is_refund_a_guess(known: KnownState) -> bool:
    """Return whether customers cancel. An outlook of each amount would then give away how many of them will."""
    return any(map(customers_cancel, known.session.services))


def preview_refund(known: KnownState, args: MoveArgs) -> MovePreview:
    """State the price and, where no outlook shows the result, how tickets and seats would compare now."""
    service, count = known.session.service, int(args[0])
    if known.allows_outlook and not is_refund_a_guess(known):
        price = lookup_amount(service.judge.prices, AnomalyKind.REFUND)
        return MovePreview("", True, tr("aftermath.refunds", amount=count, price=format_cost(price)))
    is_unknown = known.through_monitor or is_catching_up(known.session)
    seats = None if is_unknown else seats_left(service)
    refundable = _refundable(service)
    ordered = _ordered_refunds(known)
    if seats is not None and refundable is not None:
        ordered = min(ordered, len(refundable))
        count = min(count, len(refundable) - ordered)
    price = lookup_amount(service.judge.prices, AnomalyKind.REFUND)
    cost = tr("aftermath.refund-cost", count=count, price=format_cost(price), total=format_cost(count * price))
    if seats is None:
        return MovePreview("", True, cost)
    if (ordered + count) * price > service.judge.meters.tally.truth.left:
        return MovePreview("", False, join_sentences(cost, tr("aftermath.refund-too-dear")))
    remainder = _describe_remainder(known, seats, refundable or [], ordered + count)
    return MovePreview("", True, join_sentences(cost, remainder), claims=(seats,))


def _ordered_refunds(known: KnownState) -> int:
    return sum(int(move.args[0]) for move in known.pending_moves if move.verb == MoveKind.REFUND)


def _refundable(service: Service) -> list[RefundableSale] | None:
    """Return None if the product sells no tickets, or no replica would take refunds now."""
    node = refunding_node(service) if service.workload.reader.limit else None
    return None if node is None else refundable_tickets(service, node)


def _describe_remainder(known: KnownState, seats: SeatsLeft, refundable: list[RefundableSale], refunds: int) -> str:
    """Say what so many refunds would leave: tickets that still wait, free seats, or overbooked ones."""
    if waiting := [item for item in refundable[refunds:] if item.is_waiting]:
        seated = sum(not item.lacks_seat for item in waiting)
        return tr("aftermath.leaves-waiting", count=len(waiting), seated=seated)
    refunds -= sum(item.is_waiting for item in refundable)
    if refunds >= seats.excess:
        return tr("aftermath.leaves-free", count=seats.free + refunds - seats.excess, node=seats.node)
    remainder = tr("aftermath.leaves-overbooked", count=seats.excess - refunds)
    price = known.session.judge.prices.get(AnomalyKind.NO_SEAT)
    if price and is_refund_a_guess(known):
        return join_sentences(remainder, tr("aftermath.no-seat-unless-cancelled", price=format_cost(price)))
    return join_sentences(remainder, tr("aftermath.no-seat-price", price=format_cost(price)) if price else "")
