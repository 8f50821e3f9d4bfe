"""Adapts the view of a week's long session so that it looks like a single night."""

from __future__ import annotations

from bisect import bisect_left
from dataclasses import replace

from capgame.game.scoring.outcome_log import OutcomeTimes
from capgame.i18n import tr
from capgame.values.units import SECOND_US
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.view import RegionOutcomes, ShiftView
from capgame.views.timeline.view import add_outcomes
from capgame.week.lifecycle import Week
from capgame.week.names import day_name
from capgame.week.troubles import NIGHT_US, ORDERS, PROFILES, dusk_us


def as_night_view(view: ShiftView, day: int, *, whole: bool = True) -> ShiftView:
    """Shift the view's times to start at the night's dusk. Unless `whole`, convert only what changes each frame."""
    dusk = dusk_us(day)
    flights = tuple(item._replace(sent=item.sent - dusk, arrives=item.arrives - dusk) for item in view.flights)
    view = replace(view, now=min(NIGHT_US, view.now - dusk), flights=flights)
    if not whole:
        return view
    as_of = None if view.uptime.as_of is None else max(0, view.uptime.as_of - dusk)
    faults = (item for item in view.faults if item.begins >= dusk)
    return replace(
        view,
        title=day_name(day),
        place=tr("week.night-of", night=day + 1),
        strategy="",
        seed="",  # a dated week's seed would let the player rehearse its nights
        duration=NIGHT_US,
        stars=1,  # a week continues even when a budget is exhausted
        uptime=replace(view.uptime, as_of=as_of),
        truth=replace(view.truth, as_of=as_of),
        seconds=view.seconds[dusk // SECOND_US :],
        timeline_rows=tuple(_night_row(row, dusk) for row in view.timeline_rows),
        log=tuple(line._replace(at=line.at - dusk) for line in view.log if line.at >= dusk),
        faults=tuple(item._replace(begins=item.begins - dusk, ends=item.ends and item.ends - dusk) for item in faults),
        moves=tuple(item._replace(at=item.at - dusk) for item in view.moves),
    )


def _night_row(row: RegionOutcomes, dusk: int) -> RegionOutcomes:
    if row.outcomes is None:
        return row
    tonight = (times[bisect_left(times, dusk) :] for times in row.outcomes)
    return row._replace(outcomes=OutcomeTimes(*(tuple([at - dusk for at in times]) for times in tonight)))


def label_boots_as_restarts(view: ShiftView, week: Week) -> ShiftView:
    """Label the pause in which a machine replays its log as a restart."""
    boots = week.session.boots
    faults = []
    for span in view.faults:
        if span.begins not in boots:
            faults.append(span)
            continue
        label = tr("faults.restart-label", target=boots[span.begins])
        places = tuple(place._replace(label=label, brief=label) for place in span.places)
        faults.append(span._replace(label=label, tag=tr("faults.restart-tag"), places=places))
    return replace(view, faults=tuple(faults))


def last_night_view(week: Week) -> ShiftView:
    """Return the previous night's view without fog, with both products' timelines added together."""
    views = []
    for product in (PROFILES, ORDERS):
        week.session.shown = product
        views.append(as_night_view(label_boots_as_restarts(build_shift_view(week.session), week), week.day - 1))
    rows = []
    for same_region in zip(*(view.timeline_rows for view in views), strict=True):
        outcomes = [row.outcomes for row in same_region if row.outcomes is not None]
        rows.append(same_region[0]._replace(outcomes=add_outcomes(outcomes) if outcomes else None))
    return replace(views[-1], timeline_rows=tuple(rows))
