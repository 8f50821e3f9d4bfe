"""How a run ended, in a sentence with the result's own numbers."""

from __future__ import annotations

import re
from dataclasses import replace

from quotes import Heard, quote
from report_views import lost_by_uptime, won

from capgame.telling.causes import ending, told_alone


def test_requests_that_weigh_more_are_told_by_what_they_count() -> None:
    """Else nobody could tell why so few were too many."""
    lost = lost_by_uptime()
    missing = lost.uptime.offered - lost.uptime.in_time
    heavy = replace(lost, uptime=replace(lost.uptime, spent=2 * missing + 0.5))
    assert quote("causes.missed-weighed") not in Heard(ending(lost).sentence)
    assert quote("causes.missed-weighed", spent=f"{2 * missing + 0.5:,}") in Heard(ending(heavy).sentence)


def test_a_budget_of_requests_is_a_whole_number() -> None:
    lost = lost_by_uptime()
    said = ending(replace(lost, uptime=replace(lost.uptime, budget=125.9))).sentence
    assert quote("causes.missed", budget=125) in Heard(said)
    assert "125.9" not in said


def test_no_two_numbers_meet_at_a_full_stop() -> None:
    lost = lost_by_uptime()
    truth = replace(lost.truth, spent=63, budget=20.7)
    both = replace(lost, truth=truth, uptime=replace(lost.uptime, spent=1_000))
    wrong = replace(lost, truth=truth, uptime=won().uptime, counts={"stale-read": 63, "lost-write": 1})
    assert not any(re.search(r"\d\. \d", ending(result).sentence) for result in (both, wrong))


def test_three_stars_are_not_told_their_weaker_half() -> None:
    assert ending(replace(won(), stars=2)).sentence
    assert not ending(replace(won(), stars=3)).sentence
    assert told_alone(replace(won(), stars=3)).happened
