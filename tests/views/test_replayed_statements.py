"""A briefing's numbers can be reproduced, and a debrief's praise, blame and advice rest on a replay."""

from __future__ import annotations

import pickle
from dataclasses import replace
from pathlib import Path

import pytest
from quotes import QuotableText, quote

from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.levels.nights import resolve_play
from capgame.render.debrief.details import draw_debrief_details
from capgame.render.state import RenderState
from capgame.report.text import text_report
from capgame.views.analysis.claims import BetterChoices, Effect, MoveEffect, SpareMove, claims_of
from capgame.views.analysis.impacts import ranked_impacts
from capgame.views.briefing.chooser import LevelExperience, chooser_view
from capgame.views.debrief.advice import advice_for_impact
from capgame.views.debrief.ending import describe_ending
from capgame.views.debrief.summary import summarize_against_best, summarize_run
from capgame.views.debrief.view import debrief_view
from tests.render.briefing_views import brief, details

LEVELS = Path(__file__).parents[1] / "oracle" / "levels"


def load(name):
    return load_text((LEVELS / f"{name}.yaml").read_text(encoding="utf-8"))


def details_text(level):
    return QuotableText(details((120, 40), brief(level), RenderState()).text())


def test_a_briefing_that_announces_faults_does_not_call_them_unknown():
    level = find_level("odd-one-out")
    assert "0:40" in level.story
    assert quote("screens.unknown-faults") in details_text(level)


def test_a_share_that_is_weighted_by_price_is_not_shown_as_a_share_of_answers():
    level = find_level("two-rooms")
    (product,) = chooser_view(level, {}, LevelExperience()).products
    assert "540" in product.correctness
    assert "%" not in product.correctness
    assert quote("chooser.weighted") in details_text(level)


@pytest.mark.slow
def test_the_cost_of_wrong_answers_comes_with_the_parts_that_add_up_to_it():
    level = find_level("two-rooms")
    result = run_level(level, seed="BIWA8", moves=["page 1 + 2s promote n2"], traced=False).result
    sentence = QuotableText(describe_ending(result).sentence)
    parts = {"lost-write": ("139.8", 18), "diverged-write": ("196.1", 25), "stale-read": ("8.7", 87)}
    assert quote("causes.cost", count=130, spent="344.6", budget="55.6") in sentence
    assert sum(float(cost) for cost, _ in parts.values()) == pytest.approx(344.6)
    for kind, (cost, count) in parts.items():
        assert tr("causes.part", cost=cost, number=count, kind=tr(f"harm.{kind}.name", count=count)) in sentence
    page = " ".join(
        draw_debrief_details((120, 40), debrief_view(result, level, None, None), RenderState()).text().split()
    )
    assert all(cost in page for cost, _ in parts.values())


@pytest.mark.slow
def test_making_the_reference_move_at_once_does_not_beat_the_best_known_run():
    level = find_level("first-cut")
    at_once, reference = (run_level(level, moves=[f"page 1 + {s}s route eu n1"], traced=False) for s in (0, 2))
    assert at_once.result.score > reference.result.score
    assert summarize_against_best(level, at_once.result).advice == tr("verdict.even-with-the-best")


@pytest.mark.slow
def test_a_knob_that_the_player_tuned_is_blamed_on_that_move():
    level = find_level("r-plus-w")
    reference = resolve_play(level, next(play for play in level.plays if play.name == "reference"), "SOSI7")
    moves = [line for line in reference.moves if not line.startswith(("page 4 + 1s route", "page 5"))]
    run = run_level(level, strategy="two-and-two", seed="SOSI7", moves=moves, traced=False)
    advice = advice_for_impact(run, ranked_impacts(run)[0])
    assert advice == quote("advice.own-knob", move=quote("summary.move-at", move="tune w 1"))
    assert claims_of(advice) == (MoveEffect(run.result.moves[-1:], Effect.HURT),)


@pytest.mark.slow
def test_advice_to_route_is_given_only_after_a_replay_confirms_it():
    run = run_level(find_level("first-cut"), traced=False)
    worst = ranked_impacts(run)[0]
    advice = advice_for_impact(run, worst)
    assert advice == quote("advice.others-answered")
    (claim,) = claims_of(pickle.loads(pickle.dumps(advice)))  # summaries come from a worker process
    assert isinstance(claim, BetterChoices)
    assert " route eu " in claim.choices.moves[0]
    assert advice_for_impact(run, worst, replays=0) == ""


@pytest.mark.slow
def test_a_move_that_changed_nothing_is_not_praised():
    level = load("lost-reference")
    run = run_level(level, moves=["page 1 + 1s tune failover manual"], traced=False)
    assert run.result.score == run_level(level, traced=False).result.score
    summary = summarize_run(level, run)
    assert "tune" not in summary.happened + summary.advice


@pytest.mark.slow
def test_wrong_answers_that_were_listed_are_not_said_to_be_at_least_zero():
    report = QuotableText(text_report(run_level(load("at-least-zero"), traced=False)))
    assert quote("pages.wrong", count=3) in report
    assert quote("pages.fewest") not in report


@pytest.mark.slow
def test_fewer_moves_are_asked_for_only_if_one_can_be_left_out():
    level = replace(load("at-least-zero"), duration_us=30_000_000)
    assert summarize_against_best(level, run_level(level, traced=False).result).advice == tr("verdict.three-stars")
    result = run_level(level, moves=["page 1 + 0s repair c1"], traced=False).result
    summary = summarize_against_best(level, result)
    assert (summary.advice, summary.claims) == (tr("verdict.all-stars"), (SpareMove(result.moves[0]),))
