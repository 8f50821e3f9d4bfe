"""The order of the main campaign, and its short levels in which the choice of strategy decides the outcome."""

from dataclasses import replace
from functools import cache

import pytest

from capgame.analyses.reruns.trials import run_play, trial_of_play
from capgame.authoring.lint.choice_rule import best_plays
from capgame.authoring.lint.linter import lint_level, lint_levels
from capgame.authoring.lint.outcome_cache import OutcomeCache
from capgame.authoring.lint.report import build_pack_report
from capgame.authoring.lint.variations import reference_play
from capgame.game.config import build_geography, configure_run
from capgame.levels.campaign import CampaignRecord, in_map_order, levels_in_campaign, main_line, required_level
from capgame.levels.catalogue import find_level, load_all_levels
from capgame.levels.level import MAIN_CAMPAIGN
from capgame.runtime.pools.base import InlinePool
from capgame.runtime.pools.processes import ProcessPool
from capgame.sim.moves.parser import parse_timed_move
from capgame.strategies import STRATEGIES
from capgame.strategies.knob import FailureMode

NAMES = [
    "sold-out", "the-like-button", "nothing-is-broken", "just-looking", "two-out-of-three", "scan-now-ask-later",
    "keep-the-receipt", "go-on-without-me", "one-cart-two-phones", "not-for-the-boss", "home-crowd", "opening-night",
]  # fmt: skip
TAUGHT_BY = {
    "overbooked": "just-looking",
    "anybody-home": "two-out-of-three",
    "man-overboard": "scan-now-ask-later",
    "mind-the-gap": "keep-the-receipt",
    "opening-bell": "just-looking",
    "payday": "home-crowd",
    "read-the-room": "overbooked",
}
SEEDS = [f"S{number}" for number in range(10)]
CONSISTENCY, AVAILABILITY = "consistency-first", "availability-first"


def campaign():
    return [find_level(name) for name in NAMES]


@cache
def best_runs(name):
    level = find_level(name)
    return {offer: run_play(level, play) for offer, play in best_plays(level).items()}


def side_of(level, offer):
    """An offer is availability-first if some replica still takes writes when it is cut off from all others."""
    setting, where = configure_run(level, offer=offer), build_geography(level)
    outcomes = {setting.strategy.when_cut(where, setting.knobs, (node,), "write") for node in where.copies}
    return CONSISTENCY if outcomes == {FailureMode.UNANSWERED} else AVAILABILITY


def winning_moves(level):
    """Return the moves of the best plays that win, by side."""
    scripts = {}
    for offer, play in best_plays(level).items():
        if best_runs(level.id)[offer].run.result.won:
            moves = tuple(parse_timed_move(text).text for text in trial_of_play(level, play).moves)
            scripts.setdefault(side_of(level, offer), set()).add(moves)
    return scripts


def claims_a_win(play):
    (claim,) = {"stars is 3", "outcome is won", "outcome is lost"} & set(play.expect)
    return claim != "outcome is lost"


def test_moves_come_early_and_often_and_each_balance_level_follows_its_lesson():
    levels = levels_in_campaign(load_all_levels(), MAIN_CAMPAIGN)
    line, ids = main_line(levels), [level.id for level in in_map_order(levels)]
    assert [level.number for level in levels] == list(range(1, len(levels) + 1))
    assert [level.act for level in in_map_order(levels)] == sorted(level.act for level in levels)
    assert [level.id for level in line if not (level.drill or reference_play(level).moves)] == ["sold-out"]
    assert [level.id for level in line].index("overbooked") < 4
    assert all(ids.index(teacher) < ids.index(name) for name, teacher in TAUGHT_BY.items())


def test_only_the_first_level_and_its_side_levels_start_unlocked():
    levels = levels_in_campaign(load_all_levels(), MAIN_CAMPAIGN)
    assert [level.id for level in levels if required_level(level, levels, CampaignRecord()) is None] == [
        "sold-out",
        "the-like-button",
        "nothing-is-broken",
    ]


@pytest.mark.soak
def test_twelve_levels_offer_every_strategy_and_end_with_one_per_product():
    levels = campaign()
    assert {offer.strategy for level in levels for offer in level.offers} == set(STRATEGIES)
    finale = levels[-1]
    (winner,) = [offer for offer in finale.offers if best_runs(finale.id)[offer.name].run.result.won]
    assert len({part.strategy for _, part in winner.parts}) == len(finale.products) > 1


@pytest.mark.slow
def test_the_first_two_levels_are_one_partition_with_opposite_answers():
    first, second = campaign()[:2]
    assert (first.cluster, first.faults, first.offers) == (second.cluster, second.faults, second.offers)
    assert set(winning_moves(first)) == {CONSISTENCY}
    assert set(winning_moves(second)) == {AVAILABILITY}


@pytest.mark.slow
def test_consistency_costs_time_without_a_fault():
    level = campaign()[2]
    assert not level.faults
    uptime = best_runs(level.id)["raft"].run.result.uptime
    assert uptime.overspent
    assert uptime.late > 0


@pytest.mark.soak
def test_consistency_and_availability_each_win_several_levels():
    wins = [winning_moves(level) for level in campaign() if not level.products]
    both = [won for won in wins if len(won) == 2 and won[CONSISTENCY].isdisjoint(won[AVAILABILITY])]
    assert 3 * len(both) >= len(campaign())
    assert sum(set(won) == {CONSISTENCY} for won in wins) >= 3
    assert sum(set(won) == {AVAILABILITY} for won in wins) >= 3


def test_most_later_levels_need_a_move():
    """The lint's `left-alone` rule checks that no offer wins such a level without one."""
    later = campaign()[2:]
    assert 2 * sum(bool(level.lesson.without) for level in later) > len(later)


@pytest.mark.parametrize("name", NAMES)
def test_a_level_is_small_and_explains_itself(name):
    level = find_level(name)
    assert level.lesson.choice
    assert len(level.faults) <= 3
    assert all(len(play.moves) <= 3 for play in best_plays(level).values())
    assert len(level.story.split()) <= 60
    assert all((level.teaches, level.hints, level.debrief.aha, level.debrief.sources))
    assert not level.causes
    assert not level.score.weights
    assert not any(offer.unlock for offer in level.offers)


@pytest.mark.parametrize("name", NAMES)
@pytest.mark.slow
def test_each_offer_has_a_best_play_that_ends_as_it_claims(name):
    level = find_level(name)
    plays = best_plays(level)
    assert list(plays) == [offer.name for offer in level.offers]
    for offer, tryout in best_runs(name).items():
        assert tryout.failed == (), offer
        assert tryout.run.result.won == claims_a_win(plays[offer]), offer


@pytest.mark.slow
@pytest.mark.parametrize("name", ["sold-out", "the-like-button", "overbooked"])
def test_the_lint_passes_an_early_level(name):
    assert lint_level(find_level(name), InlinePool(), OutcomeCache(None)).findings == ()


@pytest.mark.soak
def test_the_lint_passes_the_main_campaign():
    with ProcessPool(1) as pool:
        reports = list(lint_levels(levels_in_campaign(load_all_levels(), MAIN_CAMPAIGN), pool, OutcomeCache(None)))
    findings = [(report.level.id, finding.tried, finding.is_note) for report in reports for finding in report.findings]
    # That plan wins each of the level's nights, but not with three stars.
    other_plan = ("skeleton-crew", "the fix for long-detour", True)
    # These harms can't happen there, but the prices are part of the released level's hash.
    idle_prices = [("anybody-home", f"score.prices.{kind}", True) for kind in ("diverged-write", "lost-write")]
    # The starting placement, with the reference's moves, survives one of the three storms.
    lucky_layout = ("storm-warning", "the reference without its plan", True)
    assert sorted(findings) == [*idle_prices, other_plan, lucky_layout]
    assert build_pack_report(reports).warnings == ()


@pytest.mark.soak
@pytest.mark.parametrize("name", NAMES)
def test_each_best_play_ends_the_same_way_on_ten_seeds(name):
    level = find_level(name)
    plays = best_plays(level)
    wins = {
        offer: sum(run_play(level, replace(play, seed=seed, expect=())).run.result.won for seed in SEEDS)
        for offer, play in plays.items()
    }
    assert wins == {offer: len(SEEDS) if claims_a_win(play) else 0 for offer, play in plays.items()}
