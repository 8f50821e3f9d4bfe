"""The main campaign's levels about balance: several protocols win, and each has a dial to set."""

from dataclasses import replace
from functools import cache
from itertools import permutations

import pytest

from capgame.analyses.cap_labels import offer_label
from capgame.analyses.reruns.trials import run_play
from capgame.authoring.lint.choice_rule import best_plays
from capgame.game.config import configure_run
from capgame.levels.campaign import CampaignRecord, required_level
from capgame.levels.catalogue import find_level
from capgame.levels.sections.plays import Play
from capgame.strategies.cap import CapLabel
from capgame.values.units import SECOND_US
from tests.support.sampling import sample_cases

NAMES = ["overbooked", "payday", "anybody-home", "man-overboard", "mind-the-gap", "opening-bell"]
SEEDS = [f"T{number}" for number in range(10)]
CLEAR_DIFFERENCE = 0.15  # in uptime and correctness together


@cache
def outcome(name, play_name):
    level = find_level(name)
    return run_play(level, next(play for play in level.plays if play.name == play_name))


def best_results(name):
    return {offer: outcome(name, play.name).run.result for offer, play in best_plays(find_level(name)).items()}


def dial_plays(level):
    """Return the play that sets the dial too low, the reference, and the play that sets it too high."""
    low, high = (play for play in level.plays if play.name.startswith("too "))
    return low, next(play for play in level.plays if play.name == "reference"), high


def results_on(level, play, seeds):
    return [run_play(level, replace(play, seed=seed, expect=())).run.result for seed in seeds]


def test_an_act_does_not_unlock_a_level_of_a_users_sequential_pack():
    first, second = (replace(find_level(name), shipped=False, campaign="mine") for name in ("sold-out", "overbooked"))
    assert required_level(second, [first, second], CampaignRecord()) == first


@pytest.mark.parametrize("name", NAMES)
def test_a_level_is_short_and_offers_three_protocols_and_a_response(name):
    level = find_level(name)
    assert level.duration_us < 60 * SECOND_US
    assert len({offer.strategy for offer in level.offers}) >= 3
    assert level.debrief.frontier
    assert all(level.show.setting(knob) for knob in level.plan_knobs)
    low, reference, high = dial_plays(level)
    assert reference.moves
    assert low.strategy == reference.strategy == high.strategy


@pytest.mark.soak
@pytest.mark.parametrize("name", sample_cases(NAMES, 3))
def test_every_play_ends_as_it_claims(name):
    assert [play.name for play in find_level(name).plays if outcome(name, play.name).failed] == []


@pytest.mark.slow
@pytest.mark.parametrize("name", sample_cases(NAMES, 3))
def test_a_cp_protocol_and_another_win_with_clearly_different_mixes(name):
    level = find_level(name)
    winners = [result for play in level.plays if (result := outcome(name, play.name).run.result).won]
    is_cp = {offer.name: offer_label(configure_run(level, offer=offer.name)) is CapLabel.CP for offer in level.offers}
    trades = [
        (bold.uptime.value - careful.uptime.value, careful.truth.value - bold.truth.value)
        for careful, bold in permutations(winners, 2)
        if is_cp[careful.offer] and not is_cp[bold.offer]
    ]
    assert any(gained > 0 and lost > 0 and gained + lost > CLEAR_DIFFERENCE for gained, lost in trades)


@pytest.mark.slow
@pytest.mark.parametrize("name", sample_cases(NAMES, 3))
def test_dial_set_too_low_or_too_high_misses_the_third_star(name):
    low, reference, high = (outcome(name, play.name).run.result.stars for play in dial_plays(find_level(name)))
    assert low < reference == 3 > high


@pytest.mark.soak
def test_at_least_three_protocols_are_best_on_some_level():
    best = {max(best_results(name).values(), key=lambda result: result.score).strategy for name in NAMES}
    assert len(best) >= 3


@pytest.mark.soak
@pytest.mark.parametrize("name", NAMES)
def test_the_dial_decides_the_third_star_on_most_nights_and_defaults_never_earn_it(name):
    level = find_level(name)
    low, reference, high = (
        sum(result.stars == 3 for result in results_on(level, play, SEEDS)) for play in dial_plays(level)
    )
    assert reference >= 8
    assert max(low, high) <= 2
    idle = (Play("idle", offer.name) for offer in level.offers)
    assert not any(result.stars == 3 for play in idle for result in results_on(level, play, SEEDS))
