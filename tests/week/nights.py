"""Weeks made of chosen troubles, and ways to play their nights."""

from functools import cache

import pytest

from capgame import week as weeks
from capgame.week import Week, lifecycle
from capgame.week.editions import EDITIONS
from capgame.week.troubles import NightPlan

SECOND = 1_000_000
LATEST = EDITIONS[weeks.LATEST_EDITION]
TROUBLES, IMPROVEMENTS = LATEST.troubles, LATEST.improvements


def only(monkeypatch, *troubles, calls=()):
    """Make the week consist of these troubles, one per night."""

    def night_of(trouble):
        lags = (0, 0, 0) if trouble.victims else (2 * SECOND, 3 * SECOND, 4 * SECOND)
        both = ((6 * SECOND, trouble), *([(15 * SECOND, trouble.follow_up)] if trouble.follow_up else []))
        return NightPlan(both, lags, 8 * SECOND, False, calls, 19 * SECOND, victims=" ".join(trouble.victims[:1]))

    nights = [night_of(TROUBLES[name]) for name in troubles]
    monkeypatch.setattr(lifecycle, "nights_of", lambda _: (*nights, nights[-1]))


def played(week, way=0, pick=""):
    """Play a night by the runbook: the safe play, or the fast one if `way` is -1."""
    week.begin_night(pick)
    week.play(week.tonight.runbook_scripts[way])
    return week.end_night()


@cache
def plainly(trouble, way):
    """Return the result of a play on a Monday with this trouble and no improvements."""
    with pytest.MonkeyPatch.context() as patch:
        only(patch, trouble)
        return played(Week("A"), way)


def night(week, *moves, pick=""):
    """Play one night, with these moves at its first page."""
    week.begin_night(pick)
    week.advance(week.tonight.first_page_us)
    for move in moves:
        assert week.submit(week.tonight.aim.fill(move)).accepted, move
    return week.end_night()
