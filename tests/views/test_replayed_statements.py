"""A briefing's numbers can be reproduced, and a debrief's praise, blame and advice rest on a replay."""

from __future__ import annotations

from pathlib import Path

import pytest

from capgame.analyses.account.investigation import observed_account
from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.playback.chooser import chooser_view
from capgame.report.summary import summarize_run
from capgame.report.text import text_report
from capgame.views.briefing.chooser import LevelExperience
from capgame.views.debrief.ending import describe_ending
from capgame.views.debrief.view import debrief_view
from tests.account.reading import views_of
from tests.support.debriefs import debrief_text
from tests.support.players import briefing_text
from tests.support.quotes import QuotableText, quote

LEVELS = Path(__file__).parents[1] / "oracle" / "levels"


def load(name):
    return load_text((LEVELS / f"{name}.yaml").read_text(encoding="utf-8"))


def details_text(level):
    return briefing_text(level, "d")


def test_a_briefing_that_announces_faults_does_not_call_them_unknown():
    level = find_level("odd-one-out")
    assert "0:40" in level.story
    assert quote("screens.unknown-faults") in details_text(level)


def test_a_share_that_is_weighted_by_price_is_not_shown_as_a_share_of_answers():
    level = find_level("two-rooms")
    (product,) = chooser_view(level, {}, LevelExperience()).products
    assert product.limits.correctness_name.harm == "PENALTY POINTS"
    assert "%" not in product.limits.correctness[0]
    assert quote("chooser.penalty-limit") in details_text(level)


@pytest.mark.slow
def test_the_cost_of_wrong_answers_comes_with_the_parts_that_add_up_to_it():
    level = find_level("two-rooms")
    run = run_level(level, seed="BIWA8", moves=["page 1 + 2s promote n2"], traced=False)
    result = run.result
    sentence = QuotableText(describe_ending(level, result).sentence)
    parts = {"lost-write": (18, 8), "diverged-write": (25, 8), "stale-read": (6, 0.1)}
    assert "= 344.6 of 55" in sentence
    assert sum(count * price for count, price in parts.values()) == pytest.approx(344.6)
    page = debrief_text(debrief_view(result, level, account=observed_account(run)), (120, 40), "d")
    for kind, (count, price) in parts.items():
        assert f"{count} {tr(f'harm.{kind}.name', count=count)} × {price}" in sentence
    assert "counted as 144" in page
    assert "counted as 200" in page
    assert "6 stale reads × 0.1 = 344.6" in page  # their own item only says that they cost almost nothing


@pytest.mark.slow
def test_a_move_that_changed_nothing_is_not_praised():
    level = load("lost-reference")
    run = run_level(level, moves=["page 1 + 1s tune failover manual"], traced=False)
    assert run.result.score == run_level(level, traced=False).result.score
    summary = summarize_run(level, run)
    assert "tune" not in summary.advice
    assert not any("tune" in view.text for view in views_of(run, summary.account))


@pytest.mark.slow
def test_wrong_answers_that_were_listed_are_not_said_to_be_at_least_zero():
    report = QuotableText(text_report(run_level(load("at-least-zero"), traced=False)))
    assert f"3 {tr('harm.resurrected-item.name', count=3)}" in report
    assert quote("pages.fewest") not in report
