"""The facts on the map on which the player places the machines, and how the map fits."""

import re
from itertools import combinations

import pytest

from capgame.game.config import configure_run
from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.levels.catalogue import find_level
from capgame.levels.layouts import night_before_placement
from capgame.render.briefing.design_map import DesignCursor, draw_design_map
from capgame.render.canvas import Canvas
from capgame.render.palette import DARK_PALETTE
from capgame.tui.briefing.placing import PlacementDraft
from capgame.views.briefing.design import design_view
from capgame.views.briefing.details import briefing_view
from capgame.views.briefing.fault_scenes import fault_scenes
from capgame.views.debrief.view import debrief_view
from capgame.views.forecast.builder import forecast_view
from tests.placement.support import example_level, open_level, place

FORECAST = [{"faults": "range"}]


def view_of(level, placement, scene=None, **knobs):
    config = configure_run(level, knobs={"place": placement, **knobs})
    scenes = fault_scenes(night_before_placement(level, ""))
    selected = None if scene is None else scenes[scene]
    return design_view(level, config.placement, config, briefing_view(level).regions, selected)


def test_a_region_shows_the_round_trip_to_its_nearest_replica():
    asia, eu, us = view_of(open_level(), "asia:4 eu:1").regions
    assert (asia.served_by, asia.round_trip_us) == ("asia", 2_000)
    assert (us.served_by, us.round_trip_us) == ("eu", 40_000)
    assert eu.rates is None


@pytest.mark.slow
@pytest.mark.parametrize("fault", [{"cut": "us | asia eu"}, {"cut": "eu | asia us"}, {"crash": "us"}])
def test_customers_are_served_by_a_majority_just_where_the_map_shows_one(fault):
    level = open_level(strategies={"majority": {}}, faults=[{"at": "1s", **fault}], forecast=FORECAST, deadline="900ms")
    for counts in [(5, 0, 0), (2, 2, 1), (0, 2, 3), (1, 3, 1), (3, 2, 0)]:
        history = run_level(level, knobs={"place": place(counts)}).session.judge.history.operations
        asia, _, us = view_of(level, place(counts), 0).regions
        for region in (asia, us):
            served = {op.in_time for op in history if op.group == region.name and 5e6 < op.at < 8e6}
            assert served == {region.side >= 3}, (counts, region.name)


def test_a_fault_is_drawn_with_those_that_are_still_under_way():
    faults = [
        {"at": "1s", "for": "4s", "crash": "eu"},
        {"at": "3s", "for": "1s", "cut": "us | asia eu"},
        {"at": "5s", "for": "1s", "cut": "us | asia eu"},
    ]
    level = open_level(faults=faults, forecast=FORECAST)
    assert [view_of(level, "asia:1 eu:3 us:1", scene).regions[0].side for scene in range(3)] == [2, 1, 4]


def test_the_scenes_give_away_neither_tonights_target_nor_an_unannounced_fault():
    faults = [{"at": "1s", "for": "1s", "crash": "eu or us"}, {"at": "8s", "crash": "asia"}]
    level = open_level(faults=faults, forecast=[{"faults": "range", "until": "5s"}])
    for seed in "ABCD":
        assert [scene.faults[0].target for scene in fault_scenes(night_before_placement(level, seed))] == ["eu", "us"]


@pytest.mark.parametrize(
    ("strategy", "knobs", "hit"), [("raft", {"leader": "us"}, ["n3"]), ("raft", {}, []), ("crdt", {}, ["n1"])]
)
def test_a_fault_on_the_leader_is_drawn_only_if_its_target_is_known(strategy, knobs, hit):
    offers = {strategy: {}, "chain": {}}
    level = open_level(strategies=offers, faults=[{"at": "1s", "pause": "leader"}], forecast=FORECAST)
    view = view_of(level, "eu:2 us:3", 0, **knobs)
    assert [machine.name for region in view.regions for machine in region.machines if machine.fault] == hit


@pytest.mark.parametrize(("name", "size"), [("five-machines", (80, 6)), ("seven-machines", (120, 12))])
def test_every_placement_shows_all_its_machines_and_round_trips(name, size):
    level = example_level(name)
    regions = briefing_view(level).regions
    for placement in level.placement.placements():
        canvas = Canvas(*size, DARK_PALETTE)
        draw_design_map(canvas, design_view(level, placement, None, regions, None), DesignCursor("asia", True, "", ""))
        text = canvas.text()
        assert all(node in text for node in level.cluster.nodes), text
        routes = re.findall(r"→ [^→▌]*?\d+ ms|/s \d+ ?ms", text)
        assert text.count("⌂") == len(routes) == len(level.cluster.topology.groups), text


@pytest.mark.parametrize("name", ["storm-warning", "aftershocks"])
def test_the_lowest_map_has_all_three_distances_of_a_triangle(name):
    level = find_level(name)
    regions = briefing_view(level).regions
    times = sorted(level.cluster.rtt_us[pair] // 1000 for pair in combinations(level.placement.regions, 2))
    for placement in level.placement.placements():
        canvas = Canvas(80, 6, DARK_PALETTE)
        draw_design_map(canvas, design_view(level, placement, None, regions, None), DesignCursor("", True, "", ""))
        assert sorted(map(int, re.findall(r"(\d+) ms", canvas.text().splitlines()[-1]))) == times, canvas.text()


def test_a_draft_keeps_its_total_and_the_limits():
    rules = open_level((1, 3, 1), {"max": {"us": 2}}).placement
    draft = PlacementDraft(rules, rules.start)
    draft.select("us")
    draft.add()
    assert (dict(draft.placement), draft.problem) == ({"asia": 1, "eu": 2, "us": 2}, "")
    draft.add()
    assert (dict(draft.placement)["us"], draft.problem) == (2, "US is full: its limit is 2.")
    draft.select("asia")
    draft.remove()
    draft.remove()
    assert (draft.unplaced, draft.problem) == (1, "ASIA has no machine.")
    draft.select("eu")
    draft.add()
    assert dict(draft.placement) == {"asia": 0, "eu": 3, "us": 2}


@pytest.mark.sampled
@pytest.mark.parametrize("counts", [(5, 0, 0), (3, 0, 2), (1, 2, 2), (0, 0, 5)])
@pytest.mark.parametrize("cut", ["asia | eu us", "eu us | asia", "* | asia"])
def test_a_cut_keeps_the_name_that_the_forecast_gave_it(counts, cut):
    level = open_level(faults=[{"at": "1s", "cut": cut}])
    result = run_level(level, knobs={"place": place(counts)}, until_us=2_000_000).result
    rows = debrief_view(ScoredRun(level, result), None, None).timeline.rows
    assert all(fault.description.startswith("ASIA cut off") for fault in rows[0].faults)
    assert not any(row.faults for row in rows[1:])
    assert rows[0].faults or (cut, counts) == ("* | asia", (5, 0, 0)), "only a cut that hits nothing has no bar"


def test_adding_a_machine_spares_the_regions_that_the_player_has_filled():
    rules = open_level((0, 5, 0)).placement
    draft = PlacementDraft(rules, rules.start)
    for region in ("asia", "asia", "us", "us"):
        draft.select(region)
        draft.add()
    assert dict(draft.placement) == {"asia": 2, "eu": 1, "us": 2}


def test_a_faults_sentence_says_that_it_flaps_or_may_not_come():
    flapping = {"at": "1s", "for": "4s", "cut": "us | asia eu", "flap": {"down": "1s", "every": "2s"}}
    possible = {"at": "7s", "for": "2s", "crash": "asia", "if": "storm"}
    causes = {"calm": {"was": "Calm."}, "storm": {"was": "A storm."}}
    level = open_level(faults=[flapping, possible], causes=causes, forecast=FORECAST)
    assert [fault.sentence for fault in forecast_view(level, 0).faults] == [
        "From 0:01 until 0:05: US cut off from ASIA and EU, on and off.",
        "From 0:07 until 0:09: maybe ASIA down.",
    ]
