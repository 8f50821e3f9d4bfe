"""How a run ended, in a sentence with the result's own numbers."""

from __future__ import annotations

import re
from dataclasses import replace

from capgame.game.runs import ScoredRun
from capgame.views.debrief.ending import describe_ending
from tests.render.report_views import LEVEL, lost_by_uptime, won
from tests.support.quotes import QuotableText, quote


def test_weighted_requests_are_reported_with_their_weighted_total() -> None:
    """Otherwise so few failures wouldn't explain the loss."""
    lost = lost_by_uptime()
    missing = lost.uptime.offered - lost.uptime.in_time
    heavy = replace(lost, uptime=replace(lost.uptime, spent=2 * missing + 0.5))
    assert quote("causes.missed-weighed") not in QuotableText(describe_ending(ScoredRun(LEVEL, lost)).sentence)
    assert quote("causes.missed-weighed", spent=f"{2 * missing + 0.5:,}") in QuotableText(
        describe_ending(ScoredRun(LEVEL, heavy)).sentence
    )


def test_request_budget_is_shown_as_a_whole_number() -> None:
    lost = lost_by_uptime()
    sentence = describe_ending(ScoredRun(LEVEL, replace(lost, uptime=replace(lost.uptime, budget=125.9)))).sentence
    assert quote("causes.missed", budget=125) in QuotableText(sentence)
    assert "125.9" not in sentence


def test_no_sentence_boundary_is_between_two_numbers() -> None:
    lost = lost_by_uptime()
    truth = replace(lost.truth, spent=63, budget=20.7)
    both = replace(lost, truth=truth, uptime=replace(lost.uptime, spent=1_000))
    wrong = replace(lost, truth=truth, uptime=won().uptime, counts={"stale-read": 63, "lost-write": 1})
    assert not any(
        re.search(r"\d\. \d", describe_ending(ScoredRun(LEVEL, result)).sentence) for result in (both, wrong)
    )


def test_three_star_win_does_not_mention_its_weaker_budget() -> None:
    assert not describe_ending(ScoredRun(LEVEL, replace(won(), stars=3))).sentence
    assert describe_ending(ScoredRun(LEVEL, replace(won(), stars=3))).lead
