"""The two drills before the last act: Fire Drill and Second Opinion."""

import pytest

import capgame
from capgame.levels.catalogue import find_level

SPREAD = "city:1 farm:2 isle:2"


def lost_scenarios(result):
    return [scenario.cause for scenario in result.scenarios if not scenario.won]


def run_quorum(r, w, **options):
    return capgame.run("second-opinion", strategy="quorum", knobs={"place": SPREAD, "r": r, "w": w}, **options)


@pytest.mark.parametrize("name", ["fire-drill", "second-opinion"])
def test_a_drill_is_small_enough_for_a_narrow_screen(name):
    level = find_level(name)
    assert len(level.causes) <= 5
    assert max(len(cause.name) for cause in level.causes) <= 14
    assert len(level.offers) <= 3
    assert len(level.story) <= 2 * 78


@pytest.mark.slow
@pytest.mark.parametrize(
    ("place", "lost"),
    [("town:5", ["town-fire"]), ("port:5", ["port-fire", "slow-port"]), ("town:2 mill:2 port:1", ["double-trouble"])],
)
def test_a_placement_that_survives_one_outage_fails_another(place, lost):
    assert lost_scenarios(capgame.run("fire-drill", strategy="raft", knobs={"place": place})) == lost


@pytest.mark.slow
def test_w_decides_which_budget_a_three_star_design_spends():
    strict = run_quorum(2, 4)
    loose = run_quorum(2, 3)
    assert strict.stars == loose.stars == 3
    assert strict.truth.spent == 0 < strict.uptime.spent
    assert loose.truth.spent / loose.truth.budget > 2 * loose.uptime.spent / loose.uptime.budget


@pytest.mark.slow
@pytest.mark.parametrize(("r", "w", "cause"), [(1, 4, "full-disk"), (2, 2, "farm-cable")])
def test_a_small_quorum_loses_on_correctness_where_no_route_is_accepted(r, w, cause):
    moves = [f"{second}s route city n2" for second in (4, 8)]
    result = run_quorum(r, w, cause=cause, moves=moves)
    assert not result.moves_done
    assert result.truth.overspent
    assert not result.uptime.overspent
