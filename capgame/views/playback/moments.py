"""Queries that a keeper runs against a session at a chosen moment.

Each public `*_query` function returns a picklable query. `shown` is the index of a product in `session.services`.
"""

from __future__ import annotations

from functools import partial

from capgame.analyses.reruns.rerun import Rerun
from capgame.analyses.reruns.snapshots import SessionQuery
from capgame.game.results.projection import RunProjection
from capgame.game.script import TimedMoves
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.sim.network import MessageInFlight
from capgame.views.experiment.builder import as_past_playground
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.view import ShiftView
from capgame.views.shift.visibility import VisibilityFilter


def shift_view_query(shown: int, known: tuple[RunProjection, ...] = ()) -> SessionQuery[ShiftView]:
    """Return a query that builds the `ShiftView` of a moment, using the `known` projections made up to that time."""
    return partial(_build_view, shown=shown, known=known)


async def _build_view(session: Session, shown: int, known: tuple[RunProjection, ...]) -> ShiftView:
    session.shown = shown
    view = build_shift_view(session, lambda at: max((p for p in known if p.at <= at), key=lambda p: p.at, default=None))
    return as_past_playground(view, session) if view.is_playground else view


def wrong_answer_times_query(shown: int) -> SessionQuery[tuple[int, ...]]:
    """Return a query that lists the times of a product's wrong answers so far. In fog the list is empty."""
    return partial(_wrong_answer_times, shown=shown)


async def _wrong_answer_times(session: Session, shown: int) -> tuple[int, ...]:
    charges = session.services[shown].judge.charges if VisibilityFilter(session).shows_wrong_answers else ()
    return tuple(charge.anomaly.at for charge in charges)


def visible_event_times_query(shown: int, moves: TimedMoves, until: int) -> SessionQuery[tuple[int, ...]]:
    """Return a query that lists the times worth stopping at, from the session's current time to `until`.

    These are the times of pager lines and, outside fog, the midpoints of messages, where they are easiest to see.
    """
    return partial(_visible_event_times, shown=shown, moves=moves, until=until)


async def _visible_event_times(session: Session, shown: int, moves: TimedMoves, until: int) -> tuple[int, ...]:
    since = session.now
    flights = _advance_and_collect_flights(session, session.services[shown], moves, until)
    if not VisibilityFilter(session).shows_messages:
        flights = []
    times = {(sent + arrives) // 2 for _, _, sent, arrives, *_ in flights} | {event.at for event in session.log.events}
    return tuple(sorted(at for at in times if since <= at <= until))


def _advance_and_collect_flights(
    session: Session, service: Service, moves: TimedMoves, until: int
) -> list[MessageInFlight]:
    """Advance the session to `until` and return the messages that were in flight between nodes in that interval.

    The links are watched directly because `service.recent_messages` keeps only the latest messages, which under load
    cover a fraction of a second.
    """
    flights = [flight for flight in service.recent_messages if flight[3] >= session.now]
    for (source, target), link in service.cluster.network.links.items():
        if source in service.cluster.machines and target in service.cluster.machines:
            link.watcher = flights.append
    if any(fault.takes_message for fault in session.level.faults):
        service.requests.tap_links()
    Rerun.resume(session, moves).advance(until)
    return flights
