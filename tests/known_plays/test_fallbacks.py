"""A result does not show an offer losing a dealt night that a quick search can win with it."""

import pytest

from capgame.analyses.comparison import measure_known_plays
from capgame.analyses.measuring import PlayTable
from capgame.analyses.plays import best_of
from capgame.analyses.reruns.inline import run_inline
from capgame.analyses.reruns.runner import Runner
from capgame.game.headless import RunChoices, run_level
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.levels.nights import seeds_with_cause
from capgame.levels.reference_plays import is_fallback, winning_offers
from tests.known_plays.fallbacks import find_fallbacks, lost_nights, quick_win
from tests.known_plays.search import nights_by_cause
from tests.known_plays.writing import with_fallbacks

SEARCHED_LEVELS = (
    "sold-out",
    "just-looking",
    "overbooked",
    "moving-day",
    "rolling-blackouts",
    "two-box-offices",
    "storm-warning",
    "volunteers-wanted",
    "closing-night",
    "rain-or-shine",
    "skeleton-crew",
    "any-port",
    "aftershocks",
)
TEXT = """
capgame: 1
id: either-end
seed: KIWI
cluster: {regions: {us: {nodes: n1}, eu: {nodes: n2, clients: 4/s}, ap: {nodes: n3, clients: 4/s}}}
strategies: [majority]
workload: {kind: register, keys: 2, reads: 70%}
duration: 8s
causes: {eu: {was: Europe was cut off.}, ap: {was: Asia was cut off.}}
faults:
  - {at: 1s, for: 7s, cut: n1 n3 | n2, page: 100ms, if: eu}
  - {at: 1s, for: 7s, cut: n1 n2 | n3, page: 100ms, if: ap}
moves: {budget: 1, refill: 1m, allow: [route], from: page}
score: {uptime: 80%}
plays:
  - {name: best majority, expect: [outcome is lost]}
"""
FALLBACK = "  - {name: fallback majority KIWI, seed: KIWI, moves: [1.1s route eu n1], expect: [outcome is won]}\n"


def compared_plays(level, seed):
    """Return the plays that the result of this night is compared with, and what it measured."""

    async def measure(jobs):
        table = PlayTable(jobs, level, "")
        offers = [offer.name for offer in level.offers]
        return await measure_known_plays(table, RunChoices(offers[0], seed), offers), table.points

    return run_inline(measure)


def row_of(level, offer, seed):
    plays, points = compared_plays(level, seed)
    return best_of((play for play in plays if play.offer == offer), points)


def test_a_row_shows_a_fallback_on_another_night_with_the_same_cause():
    level = load_text(TEXT + FALLBACK)
    seed = next(seeds_with_cause(level, "eu"))
    assert not run_level(level, seed=seed).result.won
    assert row_of(level, "majority", seed).score == run_level(level, seed=seed, moves=["1.1s route eu n1"]).result.score
    assert row_of(level, "majority", seed).won


def test_a_fallback_costs_no_run_under_another_cause():
    level = load_text(TEXT + FALLBACK)
    _, points = compared_plays(level, next(seeds_with_cause(level, "ap")))
    assert [play.moves for play in points] == [()]


@pytest.mark.parametrize("debrief", ["", "debrief: {frontier: on}\n"])
def test_a_fallback_costs_no_run_if_the_best_play_wins(debrief):
    text = TEXT.replace("expect: [outcome is lost]", "moves: [2s route eu n3]").replace("80%", "60%")
    _, points = compared_plays(load_text(text + FALLBACK + debrief), "KIWI")
    assert [play.moves for play in points] == [("2s route eu n3",)]


def test_a_fallback_does_not_make_its_offer_a_known_winner():
    assert winning_offers(load_text(TEXT + FALLBACK)) == []


@pytest.mark.slow
def test_the_fallbacks_that_are_found_replace_the_old_ones_and_win_under_each_cause():
    level = load_text(TEXT + "  - {name: fallback majority OLD, seed: OLD}\n")
    renewed = load_text(with_fallbacks(level, find_fallbacks(level)))
    assert [play.seed != "OLD" for play in renewed.plays if is_fallback(renewed, play)] == [True, True]
    for seeds in nights_by_cause(level).values():
        assert not row_of(level, "majority", seeds[-1]).won
        assert row_of(renewed, "majority", seeds[-1]).won


@pytest.mark.soak
def test_raft_is_not_shown_losing_a_night_of_aftershocks_that_it_wins_without_a_move():
    level = find_level("aftershocks")
    knobs = {"place": "port:3 city:2 hills:2", "leader": "port"}
    assert run_level(level, strategy="raft", seed="VIWO6", knobs=knobs).result.won
    assert row_of(level, "raft", "VIWO6").won


@pytest.mark.soak
@pytest.mark.parametrize("name", SEARCHED_LEVELS)
def test_a_quick_search_cannot_win_the_nearest_miss_that_a_row_shows_under_any_cause(name):
    level = find_level(name)
    runner = Runner(level)
    for offer in level.offers:
        for seeds in nights_by_cause(level).values():
            doubtful = lost_nights(runner, offer.name, seeds)
            nearest_miss = next((seed for seed in doubtful if not row_of(level, offer.name, seed).won), None)
            if nearest_miss is not None:
                assert quick_win(level, offer.name, nearest_miss) is None, "renew the level's fallbacks"
