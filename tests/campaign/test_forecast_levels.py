"""The levels with a forecast can be solved from the screen."""

import pytest

import capgame
from capgame.levels.nights import seeds_with_cause
from tests.campaign.forecast_policies import CHOICES, play


@pytest.mark.slow
@pytest.mark.parametrize("name", CHOICES)
def test_a_plan_from_the_forecast_earns_three_stars_only_on_its_kind_of_night(name):
    level = capgame.load_level(name)
    own, other = (next(seeds_with_cause(level, cause.name)) for cause in level.causes[2:4])
    result = play(name, own)
    moves = [f"{move.at_us // 1000}ms {move.text}" for move in result.moves_done]
    assert result.stars == 3
    assert capgame.run(level, strategy=result.offer, moves=moves, seed=other).stars < 3


@pytest.mark.slow
def test_the_reference_picks_its_strategy_by_cause():
    level = capgame.load_level("rain-or-shine")
    seeds = (next(seeds_with_cause(level, cause.name)) for cause in level.causes)
    offers = [capgame.run(level, play="reference", seed=seed, until="1s").offer for seed in seeds]
    assert offers == ["escrow", "escrow", "raft", "raft", "crdt", "crdt"]


@pytest.mark.soak
@pytest.mark.parametrize("name", CHOICES)
def test_the_policy_earns_at_least_two_stars_under_every_cause(name):
    level = capgame.load_level(name)
    assert all(play(name, next(seeds_with_cause(level, cause.name))).stars >= 2 for cause in level.causes)
