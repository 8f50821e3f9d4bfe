"""How a run ended, in a sentence with the result's own numbers."""

from __future__ import annotations

from dataclasses import replace

from quotes import Heard, quote
from report_views import lost_by_uptime

from capgame.telling.causes import ending


def test_requests_that_weigh_more_are_told_by_what_they_count() -> None:
    """Else nobody could tell why so few were too many."""
    lost = lost_by_uptime()
    missing = lost.uptime.offered - lost.uptime.in_time
    heavy = replace(lost, uptime=replace(lost.uptime, spent=2 * missing + 0.5))
    assert quote("causes.missed-weighed") not in Heard(ending(lost).sentence)
    assert quote("causes.missed-weighed", spent=f"{2 * missing + 0.5:,}") in Heard(ending(heavy).sentence)
