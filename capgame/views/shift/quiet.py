"""Decides whether a stretch of a shift is quiet enough to fast-forward. Campaigns and the week share this rule."""

from __future__ import annotations

from capgame.game.session import Session
from capgame.views.shift.decisions import no_decision_left, timing_matters
from capgame.views.shift.state import Traffic
from capgame.views.shift.traffic import observe_traffic
from capgame.views.shift.visibility import VisibilityFilter

QUIET_AFTER_MOVE_US = 4_000_000  # time since the start or the last move
DECISION_WINDOW_US = 12_000_000  # time to decide on a move after a page, a fault's start or end, or a traffic change
BACKGROUND_MISS_SHARE = 0.05  # an ordinary internet connection loses some requests


def is_quiet(session: Session, *, decision_window_us: int = DECISION_WINDOW_US) -> bool:
    """Return whether there is nothing to watch: no recent event, no pending move and no group in trouble."""
    now = session.now
    if session.pages and now < session.pages[0].at:  # let the player see the healthy cluster first
        return False
    if timing_matters(session):
        return False
    if session.level.show is not None and no_decision_left(session):  # what follows is the level's point
        return False
    if any(0 <= now - at < decision_window_us for at in _event_times(session)):
        return False
    if now < QUIET_AFTER_MOVE_US or _has_recent_move(session):
        return False
    visibility = VisibilityFilter(session)
    if visibility.unseen_faults or visibility.out_of_sight:
        return False
    return not any(map(_is_in_trouble, observe_traffic(session, visibility)))


def has_just_changed(session: Session) -> bool:
    """Return whether a fault that the player can see has just begun or ended, or a move has just taken effect."""
    unseen = VisibilityFilter(session).unseen_faults
    faults = (active for active in session.nemesis.begun if active not in unseen and not session.level.cluster.fog)
    times = [active.began if active.ended is None else active.ended for active in faults]
    times += [record.due for record in session.operator.records if record.done]
    return any(session.now - at < QUIET_AFTER_MOVE_US for at in times)


def _event_times(session: Session) -> list[int]:
    """Return when the night's pages ring, its faults begin and end, and its traffic changes."""
    times = [page.at for page in session.pages]
    for fault in session.level.effective_faults:
        times.append(fault.at)
        if fault.for_us:
            times.append(fault.at + fault.for_us)
    for region in session.level.cluster.regions:
        times += [step.at for step in region.clients if step.at]
    return times


def _has_recent_move(session: Session) -> bool:
    """Return whether a move is under way, or has just been accepted."""
    accepted = (record for record in session.operator.records if record.accepted)
    return any(record.pending or session.now - record.at < QUIET_AFTER_MOVE_US for record in accepted)


def _is_in_trouble(traffic: Traffic) -> bool:
    return traffic.misses.total > BACKGROUND_MISS_SHARE * traffic.requests or traffic.anomalies.costly
