"""The clean-up that an outlook assumes after a heal that is still to come.

Without it, a freeze during a short partition would seem to refuse writes for the rest of the night. So the outlook
makes the routine moves for the player:

1. A freeze or a fence is undone. So is a drain or shedding, once no fault of any kind is left.
2. The updates that a change of primary discarded are applied again (a *replay*: `reconcile all replay`), unless they
   are ticket sales and no seat is left for any of them. If the player can't afford both a replay and a refund, sales
   are replayed only if that saves more than refunding them would.
3. A routed group is sent home if, before the next heal, a fault would take its node from it and spare its home.
4. After the last heal, the sales that are still discarded or will find no seat are refunded, if leaving them would
   cost more or break a contract.

The moves go through the console, which refuses what the level doesn't allow or the player can't afford.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal
from itertools import chain, pairwise

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.contracts import CONTRACTS
from capgame.game.recovery import REPLAY_POLICY, can_replay
from capgame.game.refunds import RefundableSale, refundable_tickets, refunding_node
from capgame.game.scoring.budgets import ZERO, lookup_amount
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.sim.cluster import client_endpoint
from capgame.sim.moves import VERBS, Move, MoveKind, Verb
from capgame.sim.moves.undo import undoing_move
from capgame.sim.moves.verbs import ALL_KEYS, HOME, NodeDuty
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.targets import fault_reach
from capgame.values.sequential import CANCEL
from capgame.values.units import PERCENT_PPM, SECOND_US

CLEAN_UP_DELAY_US = SECOND_US // 2  # replicas need a moment to find out what they have missed
REPLAY = Move(MoveKind.RECONCILE, (ALL_KEYS, REPLAY_POLICY))


def clean_up_steps(session: Session, since: int) -> Iterator[int]:
    """Clean up after each heal later than `since`. Yield the times to which the caller must advance the session."""
    times = [at + CLEAN_UP_DELAY_US for at in heal_times(session.level.effective_faults) if at > since]
    times = [at for at in times if at < session.duration]
    for at, next_at in pairwise([*times, session.duration]):
        yield max(at, session.now)
        yield _after_pending_moves(session)
        if _should_replay(session):
            session.operator.submit(REPLAY)
        for move in (*undoing_moves(session), *_routes_home(session, next_at)):
            session.operator.submit(move)
    if times and MoveKind.REFUND in session.legal_moves.allow:
        yield from _refund_steps(session)


def heal_times(faults: Sequence[Fault]) -> list[int]:
    """Return the times at which a fault ends and no cut or temporary outage remains, earliest first."""
    ends = {fault.at + fault.for_us for fault in faults if fault.for_us}
    return [at for at in sorted(ends) if not any(_delays_clean_up(fault, at) for fault in faults)]


def _delays_clean_up(fault: Fault, at: int) -> bool:
    """Return whether a fault is in force at `at`, and must end before a clean-up is of any use."""
    if fault.for_us is None:  # nobody waits for a dead machine, but the sides of a cut must meet first
        return fault.cuts_links and fault.at <= at
    is_outage = fault.cuts_links or fault.spec.stops
    return is_outage and fault.at <= at < fault.at + fault.for_us


def _after_pending_moves(session: Session) -> int:
    """Return when the moves that are under way have shown their effect; now if there are none."""
    times = [record.due + CLEAN_UP_DELAY_US for record in session.operator.records if record.pending]
    return min(max(times, default=session.now), session.duration)


def undoing_moves(session: Session) -> Iterator[Move]:
    """Yield the moves that undo each freeze and fence and, if no fault is active, each drain and all shedding."""
    for verb in session.legal_moves.verbs:
        undoes_freeze_or_fence = verb.undoes and verb.origin.duty is NodeDuty.ANSWERS
        if session.nemesis.active and not undoes_freeze_or_fence:
            continue  # a drain or shedding may be the answer to a node or link that is still slow
        yield from filter(None, map(undoing_move, _moves_in_force(session, verb)))


def _moves_in_force(session: Session, undoing_verb: Verb) -> Iterator[Move]:
    """Yield the moves that the cluster's state amounts to, of those that this verb undoes for free."""
    if undoing_verb.undoes:
        origin = undoing_verb.origin
        for name, machine in session.cluster.machines.items():
            if getattr(machine, origin.sets):  # "frozen" for `thaw`
                yield Move(origin.name, (name,))
    elif undoing_verb.free_reset:  # `shed GROUP 0`
        for group, clients in session.clients.items():
            if clients.shed_ppm:
                yield Move(undoing_verb.name, (group, str(clients.shed_ppm // PERCENT_PPM)))


def _routes_home(session: Session, until: int) -> Iterator[Move]:
    """Yield `route GROUP home` for each group whose detour leads into a fault before `until`, unless home does too."""
    faults = [active.fault for active in session.nemesis.active]
    faults += [fault for fault in session.level.effective_faults if session.now < fault.at < until]
    leader = session.service_for_role("leader").leader_name()
    reaches = [fault_reach(fault, session.nemesis.topology, leader) for fault in faults if fault.spec.delays]

    def is_hit(group: str, node: str) -> bool:
        return any(reach.comes_between(client_endpoint(group), node) for reach in reaches)

    for group, clients in session.clients.items():
        if clients.route and is_hit(group, clients.route) and not all(is_hit(group, node) for node in clients.home):
            yield Move(MoveKind.ROUTE, (group, HOME))


def _is_done_in_time(session: Session, verb: Verb, at: int) -> bool:
    """The console knows only the end of the shift, and an outlook may stop before that."""
    return at + verb.takes_us < session.duration


def _should_replay(session: Session) -> bool:
    if not can_replay(session) or not _is_done_in_time(session, REPLAY.row, session.now):
        return False
    return any(_is_replay_useful(session, service) for service in session.services)


def _is_replay_useful(session: Session, service: Service) -> bool:
    """Return whether replaying a product's discarded updates saves any, without ruling out a refund that saves more."""
    if not service.inspector.discarded_updates():
        return False
    waiting = [sale for sale in _refundable(service) if sale.is_waiting]
    if not waiting:  # the updates need no seats
        return True
    seated = sum(not sale.lacks_seat for sale in waiting)
    affords_both = session.operator.attention.affords(REPLAY.cost + VERBS[MoveKind.REFUND].cost, session.now)
    if affords_both or MoveKind.REFUND not in session.legal_moves.allow:
        return seated > 0
    # Only one of the two is affordable, so compare what each saves.
    loss_price = lookup_amount(service.judge.prices, AnomalyKind.LOST_SEAT)
    refund_saves = max(ZERO, loss_price - _refund_price(service))
    return seated * loss_price > len(waiting) * refund_saves


def _refund_steps(session: Session) -> Iterator[int]:
    """Yield the first time at which a refund is allowed and affordable, if any. Then submit one if it is needed."""
    refund = VERBS[MoveKind.REFUND]
    times = session.operator.times_for(refund, _after_pending_moves(session))
    at = session.operator.attention.affords_at(refund.cost, times.start)
    if at is None or at not in times or not _is_done_in_time(session, refund, at):
        return
    yield at
    if count := max(map(_refunds_needed, session.services)):
        session.operator.submit(Move(MoveKind.REFUND, (str(count),)))


def _refunds_needed(service: Service) -> int:
    """Count the discarded and the oversold tickets that are better refunded than left as they are."""
    sales = _refundable(service)
    count = 0
    if _is_worse_than_refund(service, AnomalyKind.LOST_SEAT):
        count += sum(sale.is_waiting for sale in sales)
    # If the level has no price for `NO_SEAT`, an oversold ticket was already charged when it was sold.
    if AnomalyKind.NO_SEAT in service.judge.prices and _is_worse_than_refund(service, AnomalyKind.NO_SEAT):
        excess = sum(sale.lacks_seat and not sale.is_waiting for sale in sales)
        count += max(0, excess - _coming_cancellations(service))
    return count


def _coming_cancellations(service: Service) -> int:
    arrivals = chain.from_iterable(service.arrivals.values())
    return sum(arrival.f == CANCEL and arrival.at > service.timeline.now for arrival in arrivals)


def _is_worse_than_refund(service: Service, kind: AnomalyKind) -> bool:
    """Return whether an anomaly of this kind breaks a contract, or costs more than a refund."""
    breaks_contract = any(kind in CONTRACTS[name] for name in service.level.score.contracts)
    return breaks_contract or lookup_amount(service.judge.prices, kind) > _refund_price(service)


def _refund_price(service: Service) -> Decimal:
    return lookup_amount(service.judge.prices, AnomalyKind.REFUND)


def _refundable(service: Service) -> list[RefundableSale]:
    """Return the sales that can be refunded now: none without a limited stock, or without a node to send them to."""
    if not service.workload.reader.limit:
        return []
    node = refunding_node(service)
    if node is None:
        return []
    return refundable_tickets(service, node)
