"""Whether the player still has something to decide, and how far the clock may skip while they do.

Only the player's own means count: the level's verbs, the attention and what can be undone. The faults still to come
don't, so the answer gives none of them away. The clock stops ahead of a fault only if it was announced.
"""

from __future__ import annotations

import math
from bisect import bisect_right
from collections.abc import Iterator

from capgame.game.session import Session
from capgame.levels.campaign import is_main_level
from capgame.levels.forecast import forecast_at, is_foretold
from capgame.levels.level import Level
from capgame.levels.paging import PAGE_DELAY_US, PageCall, fault_page_time, page_times
from capgame.levels.sections.display import ScreenDetail
from capgame.sim.moves import MoveKind, Verb
from capgame.sim.moves.verbs import MoveTrait, RepeatEffect
from capgame.sim.nemesis.faults import Fault
from capgame.values.units import SECOND_US
from capgame.views.shift.aftermath import CATCH_UP_US
from capgame.views.shift.preparation import Preparation, find_preparation
from capgame.views.shift.view import ShiftView

TIMING_STEP_US = 5 * SECOND_US
LAST_STOP_US = 2 * SECOND_US  # before the end of the shift; a new move after that changes only a few requests
PAGE_READING_US = 4 * SECOND_US


def no_decision_left(session: Session) -> bool:
    """Return whether no move can take effect before the shift ends, not even a free undo."""
    if any(record.pending for record in session.operator.records):  # it may fail, and be refunded
        return False
    return not any(_can_still_use(session, verb) for verb in session.legal_moves.verbs)


def can_redesign(session: Session) -> bool:
    """Return whether the shift came from a design or a drill's table, and its clock has yet to start."""
    return (session.level.placement is not None or session.level.drill) and not session.now


def is_only_watching(session: Session) -> bool:
    """Return whether no decision is left, and the first page has rung: until then the player is reading the map."""
    return all(page.at <= session.now for page in session.pages[:1]) and no_decision_left(session)


def timing_matters(session: Session) -> bool:
    """Return whether the level is about a move's timing, and the player could pay for one now."""
    if not _is_about_timing(session.level) or session.operator.too_soon(session.now):
        return False
    attention = session.operator.attention.at(session.now).have
    verbs = (verb for verb in session.legal_moves.verbs if not session.operator.outside_window(verb.name, session.now))
    return any(0 < verb.cost <= attention and _can_still_use(session, verb) for verb in verbs)


def stops_are_of_use(session: Session) -> bool:
    """Return whether the clock may stop by itself. The first level has no moves, but stops to be read."""
    is_first_level = is_main_level(session.level) and session.level.number == 1
    return is_first_level or not no_decision_left(session)


def page_to_read(session: Session) -> PageCall | None:
    """Return the page that has just rung without stopping the clock, if there is one."""
    pages = session.pages_between(session.now - PAGE_READING_US, session.now)
    return pages[-1] if pages and not stops_are_of_use(session) else None


def skip_target(session: Session, view: ShiftView, *, has_plan: bool = False) -> int | None:
    """Return the time to which the player may skip; None for the result.

    While a decision about timing is open, a skip takes a short step, so that the moment can't be missed by one key.
    """
    if no_decision_left(session):
        return None
    target = next_decision_time(session)
    if has_plan or not _is_timing_open(session, view):
        return target
    can_replay = any(verb.recovers and not verb.compensates for verb in _usable_verbs(session))
    is_urgent = bool(view.aftermath) and can_replay  # new customers take the room that a replay needs
    return min(target, session.now // SECOND_US * SECOND_US + (SECOND_US if is_urgent else TIMING_STEP_US))


def next_decision_time(session: Session) -> int:
    """Return when something next happens that may call for a move, or the end of the shift.

    That is a page, a stop before an announced fault, the opening of refunds, or the start or end of a fault that the
    map shows.
    """
    times = [*(page.at for page in session.pages), *forecast_stops(session, session.duration)]
    for fault in () if session.level.cluster.fog else session.level.effective_faults:
        times += _fault_stops(session, fault)
    window = session.level.moves.refund_window
    if window and window.from_us + CATCH_UP_US not in times:  # one that opens at a heal shares its stop
        times.append(window.from_us)
    ahead = (at for at in times if at > session.now and not session.operator.too_soon(at))
    return min([*ahead, session.duration])


def next_unannounced_page(session: Session, seen_us: int = 0) -> int:
    """Return the time of the next page that is neither foretold nor seen before, or the end of the shift."""
    ahead = (page.at for page in session.pages if page.at > max(session.now, seen_us))
    return next((at for at in ahead if not _is_announced(session.level, at)), session.duration)


def forecast_lead_us(session: Session) -> int:
    """Return how long before an announced fault the clock stops: enough for any move that can prepare for it."""
    verbs = (verb for verb in session.legal_moves.verbs if verb.name != MoveKind.MEND)
    return math.ceil(max((verb.takes_us for verb in verbs), default=0) / SECOND_US + 1) * SECOND_US


def possible_forecast_stops(session: Session) -> list[int]:
    """Return the time before each fault announced so far at which the clock stops, if a move could prepare for it."""
    if not session.level.forecast or no_decision_left(session):
        return []
    lead_us = forecast_lead_us(session)
    times = (fault.begins.low - lead_us for fault in forecast_at(session.level, session.now).faults)
    return [at for at in times if not session.operator.too_soon(at)]


def forecast_stops(session: Session, until: int) -> list[int]:
    """Return the coming stops before announced faults. A new leader or route may add or remove one."""
    times = (at for at in possible_forecast_stops(session) if session.now < at <= until)
    return [at for at in times if preparation_at(session, at)]


def preparation_at(session: Session, at: int) -> Preparation | None:
    """Return how the player could prepare for the faults whose stop is at `at`; None if there is no reason to stop."""
    if at not in possible_forecast_stops(session):
        return None
    begins = at + forecast_lead_us(session)
    faults = (fault for fault in forecast_at(session.level, session.now).faults if fault.begins.low == begins)
    return find_preparation(session, faults, _usable_verbs(session))


def _is_timing_open(session: Session, view: ShiftView) -> bool:
    """Return whether a decision is open, in a level about timing that can still be won.

    A decision is open while the player can pay for a move, until they have made one and the trouble is over. A
    player who has a forecast knows what they skip.
    """
    if view.forecast and view.forecast.faults:
        return False
    has_moved = any(record.done or record.pending for record in session.operator.records)
    is_recovering = any(record.pending and record.move.row.recovers for record in session.operator.records)
    can_recover = not is_recovering and any(verb.recovers for verb in _usable_verbs(session))
    has_trouble = (bool(view.aftermath) and can_recover) or any(fault.ends is None for fault in view.faults)
    if has_moved and not has_trouble:
        return False
    return bool(view.stars or view.savable) and timing_matters(session)


def _fault_stops(session: Session, fault: Fault) -> Iterator[int]:
    """Yield the start and the end of a fault that the map shows, if a move may be due then."""
    if fault.unseen_us:
        return
    pages = [page.at for page in session.pages]
    delay_us = fault.page_us if fault.page_us and fault.at + fault.page_us in pages else PAGE_DELAY_US
    is_paged = any(0 <= at - fault.at <= delay_us for at in pages)
    # The stop before an announced fault is enough, unless the level is about the very second.
    is_prepared = bool(session.level.forecast) and is_foretold(session.level, fault, fault.at - 1)
    if not (is_paged or _is_too_late_at(session, fault) or (is_prepared and not _is_about_timing(session.level))):
        yield fault.at
    if not fault.for_us or (heal := fault.at + fault.for_us) in pages:
        return
    is_news = not session.level.forecast and heal < session.duration - LAST_STOP_US
    if is_news or _may_need_clean_up(session):
        yield heal + CATCH_UP_US  # at the heal itself, nothing waits for recovery yet


def _may_need_clean_up(session: Session) -> bool:
    """Return whether the player has a move for after a heal: one that repairs, or that undoes an earlier move."""
    usable = _usable_verbs(session)
    if any(verb.recovers or verb.undoes or verb.name == MoveKind.REPAIR for verb in usable):
        return True
    if any(record.pending and record.move.row.undone_by for record in session.operator.records):
        return True
    latest = {}  # by the verb and what it is about, such as a node or a knob
    for record in session.operator.records:
        if record.accepted and record.move.row in usable and record.move.row.again is RepeatEffect.SETS:
            latest[record.move.verb, record.move.args[0]] = record.move
    return any(not (move.row.is_reset(move.args) or move.row.undone_by) for move in latest.values())


def _is_too_late_at(session: Session, fault: Fault) -> bool:
    """Return whether a fault is a cut, and all the moves that are left must be made before one, as `rebalance` must."""
    return fault.cuts_links and all(verb.has_trait(MoveTrait.PREPARES) for verb in _usable_verbs(session))


def _is_about_timing(level: Level) -> bool:
    return level.show is not None and ScreenDetail.CLOCK in level.show.details


def _usable_verbs(session: Session) -> list[Verb]:
    return [verb for verb in session.legal_moves.verbs if _can_still_use(session, verb)]


def _can_still_use(session: Session, verb: Verb) -> bool:
    if not (times := session.operator.times_for(verb, session.now)):
        return False
    if verb.undoes:
        machines = (machine for service in session.services for machine in service.cluster.machines.values())
        return any(getattr(machine, verb.origin.sets) for machine in machines)
    if verb.free_reset and any(clients.shed_ppm for clients in session.clients.values()):
        return True
    return session.operator.attention.affords(verb.cost, times[-1])


def _is_announced(level: Level, at: int) -> bool:
    """Return whether the page at `at` only reports faults that are in the forecast, and adds nothing to it."""
    number = bisect_right(page_times(level), at)
    if any(page.at == at for page in level.pages) or any(entry.page == number for entry in level.forecast):
        return False
    reported = [fault for fault in level.effective_faults if fault_page_time(fault) == at]
    return all(is_foretold(level, fault, min(at, fault.at) - 1) for fault in reported)
