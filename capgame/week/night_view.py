"""Adapts the view of a week's long session so that it looks like a single night."""

from __future__ import annotations

from dataclasses import replace

from capgame.i18n import tr
from capgame.values.units import SECOND_US
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.view import SecondView, ShiftView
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
        log=tuple(line._replace(at=line.at - dusk) for line in view.log if line.at >= dusk),
        faults=tuple(item._replace(begins=item.begins - dusk, ends=item.ends and item.ends - dusk) for item in faults),
        moves=tuple(item._replace(at=item.at - dusk) for item in view.moves),
    )


def label_boots_as_restarts(view: ShiftView, week: Week) -> ShiftView:
    """Label the pause in which a machine replays its log as a restart."""
    boots = week.session.boots
    named = {at: tr("faults.restart-label", target=node) for at, node in boots.items()}
    faults = (
        span._replace(label=named[span.begins], tag=tr("faults.restart-tag")) if span.begins in named else span
        for span in view.faults
    )
    return replace(view, faults=tuple(faults))


def last_night_view(week: Week) -> ShiftView:
    """Return the previous night's view without fog, with both products' timelines added together."""
    views = []
    for product in (PROFILES, ORDERS):
        week.session.shown = product
        views.append(as_night_view(label_boots_as_restarts(build_shift_view(week.session), week), week.day - 1))
    pairs = zip(*(view.seconds for view in views), strict=True)
    return replace(views[-1], seconds=tuple(SecondView(*map(sum, zip(*pair, strict=True))) for pair in pairs))
