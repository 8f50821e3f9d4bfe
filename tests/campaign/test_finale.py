"""The last level of the main line, Launch Day: three stars take both a design and a runbook."""

import textwrap

import pytest

import capgame
from capgame.game.config import configure_run
from capgame.game.settings import knob_settings
from capgame.levels.campaign import levels_in_campaign, main_line
from capgame.levels.catalogue import find_level, load_all_levels
from capgame.levels.level import MAIN_CAMPAIGN
from capgame.levels.placement import format_placement, role_knob_names
from capgame.strategies import STRATEGIES
from tests.support.sampling import soak_size

FINALE = "launch-day"
THREE_STAR_PLAYS = ["sell and apologise", "best escrow", "best raft", "best primary-backup"]


def all_designs(level):
    """Yield each offer with each plan that the choice page can make for it."""
    splits = knob_settings(configure_run(level, offer="escrow"), "shares")
    for offer in level.offers:
        for placement in level.placement.placements():
            place = {"place": format_placement(placement)}
            used = [region for region, count in placement if count]
            plans = [{role: region} for role in role_knob_names(STRATEGIES[offer.strategy]) for region in used]
            if offer.name == "escrow":
                plans = [{"shares": split} for split in splits]
            for plan in plans or [{}]:
                yield offer.name, place | plan


def test_the_main_line_ends_with_a_drill_that_fits_a_narrow_screen():
    level = main_line(levels_in_campaign(load_all_levels(), MAIN_CAMPAIGN))[-1]
    assert (level.id, level.drill) == (FINALE, True)
    assert (len(level.cluster.regions), len(level.causes), len(level.offers)) == (4, 7, 4)
    assert max(len(cause.name) for cause in level.causes) <= 14
    assert max(len(cause.was) for cause in level.causes) <= 58
    assert len(textwrap.wrap(level.story, 78)) <= 2


@pytest.mark.slow
@pytest.mark.parametrize(("play", "spends_correctness"), [("sell and apologise", True), ("best escrow", False)])
def test_one_three_star_design_spends_correctness_and_another_uptime(play, spends_correctness):
    result = capgame.run(FINALE, play=play)
    assert result.stars == 3
    uptime = result.uptime.spent / result.uptime.budget
    correctness = result.truth.spent / result.truth.budget
    assert (correctness > uptime) == spends_correctness


@pytest.mark.slow
@pytest.mark.parametrize(("shares", "wins"), [("asia:70 west:10 east:10 eu:10", True), ("even", False)])
def test_the_shares_decide_the_partition_that_gives_no_warning(shares, wins):
    knobs = {"place": "asia:1 east:3 eu:1", "shares": shares}
    assert capgame.run(FINALE, strategy="escrow", knobs=knobs, cause="coasts-split").won == wins


@pytest.mark.slow
@pytest.mark.parametrize(
    ("offer", "knobs", "cause"),
    [
        ("raft", {"place": "2-1-1-1", "leader": "asia"}, "busy-day"),
        ("raft", {"place": "1-2-1-1", "leader": "asia"}, "busy-day"),
        ("primary-backup", {"place": "2-1-1-1", "primary": "asia"}, "busy-day"),
        ("primary-backup", {"place": "1-2-1-1", "primary": "asia"}, "busy-day"),
        ("crdt", {"place": "1-1-2-1"}, "atlantic-cut"),
        ("crdt", {"place": "1-0-3-1"}, "atlantic-cut"),
    ],
)
def test_an_obvious_design_misses_three_stars_in_a_scenario_that_allows_no_moves(offer, knobs, cause):
    assert capgame.run(FINALE, strategy=offer, knobs=knobs, cause=cause).stars < 3
    with pytest.raises(capgame.BadInput, match="page"):
        capgame.run(FINALE, strategy=offer, knobs=knobs, moves=[f"page 1 + 0s route eu n1 if {cause}"])


@pytest.mark.soak
@pytest.mark.parametrize("name", THREE_STAR_PLAYS)
def test_a_three_star_play_does_not_depend_on_the_seed(name):
    stars = [capgame.run(FINALE, play=name, seed=f"S{number}").stars for number in range(5)]
    assert min(stars) >= 2
    assert stars.count(3) >= 4


@pytest.mark.soak
def test_few_designs_win_without_moves_and_none_needs_them_in_only_one_scenario():
    level = find_level(FINALE)
    designs = list(all_designs(level))[:: soak_size(11, 200)]  # all 840 would take a quarter of an hour
    wins = 0
    for offer, knobs in designs:
        scenarios = capgame.run(level, strategy=offer, knobs=knobs).scenarios
        wins += all(scenario.won for scenario in scenarios)
        assert sum(scenario.stars < 3 for scenario in scenarios) >= 2, (offer, knobs)
    assert wins <= len(designs) / 10
