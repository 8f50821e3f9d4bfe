"""The rules by which the search proposes targets, each at its boundary."""

import pytest

from capgame.analyses.reruns.outcome import TrialOutcome
from capgame.authoring.lint.promises import Promises
from capgame.authoring.search.targets import ConfirmedPlay, SearchObstacle, Targets, Vetting, best_play, propose_targets
from capgame.game.headless import RunChoices
from tests.support.results import make_result

PROMISES = Promises(0.75, 0.5)  # exact in binary
FREEZE, ROUTE = RunChoices("raft", moves=("1s freeze n3",)), RunChoices("raft", moves=("1s route eu n1",))


def night(uptime, correctness=1.0):
    return TrialOutcome(make_result(uptime={"value": uptime}, truth={"value": correctness}))


def proposed(vetting=None, *, idle=0.3, tricks=()):
    play = ConfirmedPlay(FREEZE, (night(0.95),), vetting or Vetting())
    return propose_targets([play], PROMISES, [night(idle)], tricks).promises


def test_a_promise_kept_exactly_earns_a_star():
    targets = Targets(PROMISES, (990, 995), (), FREEZE)
    assert [targets.stars_for(night(*shares)) for shares in ((0.75, 0.5), (0.749, 1), (1, 0.499))] == [1, 0, 0]


@pytest.mark.parametrize(("above", "stars"), [((1, 2), 1), ((0, 1), 2), ((-1, 0), 3)])
def test_a_score_equal_to_a_threshold_earns_its_star(above, stars):
    thresholds = tuple(PROMISES.score(night(0.9)) + points for points in above)
    assert Targets(PROMISES, thresholds, (), FREEZE).stars_for(night(0.9)) == stars


@pytest.mark.parametrize("runs", ["starred", "late", "other_nights"])
@pytest.mark.slow
def test_a_promise_is_loosened_if_a_run_that_should_win_misses_it(runs):
    assert proposed(Vetting(**{runs: (night(0.85),)})) == PROMISES
    assert proposed(Vetting(**{runs: (night(0.749),)})).uptime <= 0.749


def test_a_slow_player_need_only_just_win():
    assert proposed(Vetting(late=(night(0.75),))) == PROMISES


@pytest.mark.parametrize(("uptime", "is_tightened"), [(0.749, False), (0.75, True)])
@pytest.mark.slow
def test_a_promise_is_tightened_only_if_a_run_that_should_lose_keeps_it(uptime, is_tightened):
    runs = (night(uptime),)
    for promises in (proposed(idle=uptime), proposed(tricks=runs), proposed(Vetting(without_lesson=runs))):
        assert (promises.uptime > 0.75, promises.correctness) == (is_tightened, 0.5)


def test_a_changed_promise_leaves_the_idle_run_a_quarter_of_the_budget_short():
    assert proposed(idle=0.75).uptime == 0.8


def test_a_play_no_better_than_idling_gets_no_targets():
    assert (
        propose_targets([ConfirmedPlay(FREEZE, (night(0.8),))], PROMISES, [night(0.8)]) is SearchObstacle.IDLE_AS_GOOD
    )


@pytest.mark.slow
def test_the_reference_is_the_playable_play_whose_bad_nights_cost_least():
    steady = ConfirmedPlay(FREEZE, (night(0.9), night(0.9)))
    lucky = ConfirmedPlay(ROUTE, (night(1), night(0.8)))
    unplayable = ConfirmedPlay(ROUTE, (night(1), night(1)), Vetting(is_playable=False))
    for rival in (lucky, unplayable):
        assert propose_targets([rival, steady], PROMISES, [night(0.3)]).reference == FREEZE


def test_of_plays_with_as_many_moves_the_best_has_fewer_knobs_and_then_the_higher_score():
    tuned = RunChoices("raft", knobs=(("reads", "lease"),), moves=FREEZE.moves)
    assert best_play({tuned: 805, FREEZE: 800, ROUTE: 801}) == ROUTE


@pytest.mark.slow
def test_the_third_star_ignores_the_two_worst_of_the_other_nights():
    others = (night(0.76), night(0.77), night(0.9), *[night(0.95)] * 7)
    play = ConfirmedPlay(FREEZE, (night(0.95),), Vetting(other_nights=others))
    assert propose_targets([play], PROMISES, [night(0.3)]).stars == (680, 860)  # 2000 / (2 ** 0.4 + 1) is 862


def test_promises_are_loosened_until_the_stars_can_tell_wins_apart():
    targets = propose_targets([ConfirmedPlay(FREEZE, (night(0.76, 0.52),))], PROMISES, [night(0.3)])
    assert targets.stars == (600, 700)


@pytest.mark.slow
def test_a_play_that_is_better_on_most_nights_is_the_reference_despite_a_slightly_worse_one():
    steady = ConfirmedPlay(FREEZE, (night(0.9), night(0.9), night(0.9)))
    better = ConfirmedPlay(ROUTE, (night(0.95), night(0.95), night(0.88)))
    assert propose_targets([steady, better], PROMISES, [night(0.3)]).reference == ROUTE
