"""The search judges a play by its worst scenario, wherever the player can't know the cause before choosing."""

import json
import re
from pathlib import Path

import pytest

from capgame.analyses.reruns.outcome import TrialOutcome
from capgame.analyses.reruns.runner import Runner
from capgame.authoring.lint.promises import Promises
from capgame.authoring.search.exploration import default_runs, explore
from capgame.authoring.search.scenario_scripts import with_knobs, with_script
from capgame.authoring.search.worst_case import open_scenarios, worst_case
from capgame.game.headless import RunChoices, run_level
from capgame.levels.loader import load_file, load_text
from capgame.levels.placement import format_placement
from tests.support.command import capgame
from tests.support.results import make_result
from tests.support.searches import CLUSTER, FILE, search, unwrapped

pytestmark = pytest.mark.usefixtures("in_empty_folder", "few_promises")

REGIONS = """
capgame: 1
id: mine
cluster:
  regions:
    east: {nodes: n1 n2 n3, clients: 4/s}
    west: {clients: 2/s}
    eu: {clients: 1/s}
  rtt: {east~west: 60ms, east~eu: 80ms, west~eu: 130ms}
workload: {kind: register}
duration: 8s
score: {uptime: 60%}
"""
PLACED = REGIONS + "plan: {place: on}\nstrategies: [majority]\n"
ANY_REGION = "faults: [{at: 1s, for: 6s, crash: east or west or eu}]\n"
BY_CAUSE = """
causes: {calm: {was: Nothing.}, e: {was: East died.}, w: {was: West died.}}
faults: [{at: 1s, for: 6s, crash: east, if: e}, {at: 2s, for: 5s, crash: west, if: w}]
"""
DRILL = "drill: on\n"
FAILOVER = f"""{CLUSTER.replace("15s", "30s").replace("3/s", "1/s")}{DRILL}
strategies: {{primary-backup: {{primary: n1}}}}
workload: {{kind: register}}
causes: {{calm: {{was: Nothing.}}, dead: {{was: n1 died.}}, backup: {{was: n3 died.}}}}
faults: [{{at: 1s, crash: n1, if: dead}}, {{at: 28s, crash: n3, if: backup, page: 1s}}]
moves: {{allow: [promote]}}
score: {{uptime: 45%, correctness: 90%}}
lesson: {{without: [promote]}}
"""


def best_by_trying_all(level):
    """Return each offer's best worst-case score, and the number of runs that it takes to try every design."""
    best = {}
    runs = 0
    for offer in level.offers:
        for placement in level.placement.placements():
            leaders = [{"leader": region} for region, count in placement if count]
            for leader in leaders if offer.strategy == "raft" else [{}]:
                knobs = {"place": format_placement(placement), **leader}
                nights = [
                    run_level(level, strategy=offer.name, knobs=knobs, cause=cause.name, traced=False)
                    for cause in level.causes
                ]
                best[offer.name] = max(best.get(offer.name, 0), min(night.result.score for night in nights))
                runs += len(nights)
    return best, runs


def best_by_searching(level):
    runner = Runner(level)
    explored = explore(level, runner, level.seed, default_runs(level))
    assert explored.exhausted
    best = {}
    for play, outcome in explored.plays.items():
        best[play.offer] = max(best.get(play.offer, 0), outcome.score)
    return best, runner.runs


@pytest.mark.soak
def test_the_search_finds_the_best_design_of_a_small_drill_with_fewer_runs_than_trying_all():
    level = load_text(PLACED.replace("[majority]", "{majority: {}, raft: {leader: east}}") + ANY_REGION + DRILL)
    expected, all_runs = best_by_trying_all(level)
    found, runs = best_by_searching(level)
    assert found == expected
    assert runs < 0.75 * all_runs


@pytest.mark.soak
def test_the_search_finds_each_offers_best_design_with_a_third_of_the_runs():
    level = load_file(Path(__file__).parents[2] / "drills" / "game-day.yaml")
    expected, all_runs = best_by_trying_all(level)
    found, runs = best_by_searching(level)
    assert (found, all_runs) == (expected, 2184)
    assert runs <= all_runs / 3


@pytest.mark.parametrize(
    ("keys", "expected"),
    [
        (ANY_REGION, ("east", "west", "eu")),
        (ANY_REGION + "forecast: [{faults: range}]", ("east", "west", "eu")),
        (ANY_REGION + "forecast: [{faults: exact}]", ()),
        (ANY_REGION + "forecast: [{from: page 1, faults: exact}]", ("east", "west", "eu")),
        (BY_CAUSE, ("calm", "e", "w")),
        (BY_CAUSE + "forecast: [{faults: exact}]", ()),
        (BY_CAUSE + "forecast: [{faults: exact}]\n" + DRILL, ("calm", "e", "w")),
        ("faults: [{at: 1s, for: 6s, crash: east}]", ()),
    ],
)
def test_only_the_scenarios_that_the_first_forecast_leaves_open_count(keys, expected):
    level = load_text(PLACED + keys)
    assert open_scenarios(level, level.seed) == expected


def test_other_promises_can_make_another_scenario_the_worst():
    shares = [(0.8, 1), (1, 0.95), (0.9, 0.99)]
    results = [make_result(uptime={"value": uptime}, truth={"value": correctness}) for uptime, correctness in shares]
    outcome = worst_case(RunChoices(), [*map(TrialOutcome, results)])
    assert (outcome.uptime, outcome.correctness) == (0.8, 0.95)
    assert Promises(0.6, 0.5).score(outcome) == round(2000 / (2**0.5 + 1))
    assert Promises(0.2, 0.9375).score(outcome) == round(2000 / (1 + 2**0.8))


@pytest.mark.soak
@pytest.mark.parametrize("keys", [ANY_REGION, ANY_REGION + DRILL], ids=["night", "drill"])
def test_the_written_reference_survives_any_region_and_every_play_keeps_its_claims(keys):
    search(PLACED + keys, "--write", runs=60)
    level = load_file(FILE)
    (reference,) = (play for play in level.plays if play.name == "reference")
    assert reference.knobs == (("place", "east:1 west:1 eu:1"),)
    assert all(capgame("run", str(FILE), "--play", play.name).returncode == 0 for play in level.plays)


@pytest.mark.soak
def test_a_drills_move_is_written_for_the_scenario_that_needs_it():
    done = search(FAILOVER, "--write", runs=24)
    (reference,) = (play for play in load_file(FILE).plays if play.name == "reference")
    (move,) = reference.moves
    assert re.fullmatch(r"page 1 \+ \d+s promote n[23] if dead", move)
    assert done.returncode == 0, done.stdout


@pytest.mark.parametrize(
    ("keys", "expected"),
    [
        (DRILL, ("page 1 + 0s restart n1 if e or w", "page 1 + 1s restart n2 if w")),
        ("", ("page 1 + 0s restart n1 if e or w", "page 1 + 1s restart n2 if e or w")),
    ],
    ids=["drill", "night"],
)
def test_only_a_drill_tells_its_scenarios_apart_in_a_script(keys, expected):
    level = load_text(PLACED + BY_CAUSE + keys + "moves: {allow: [restart]}")
    play = RunChoices("majority", level.seed, moves=("page 1 + 0s restart n1 if e",))
    assert with_script(level, play, "w", ["page 1 + 0s restart n1", "page 1 + 1s restart n2"]).moves == expected


def test_a_conditional_move_stays_with_its_region_when_a_machine_moves():
    level = load_text(PLACED + BY_CAUSE + DRILL + "moves: {allow: [restart]}")
    play = RunChoices("majority", level.seed, (("place", "2-1-0"),), ("page 1 + 0s restart n3 if w",))
    assert with_knobs(level, play, (("place", "1-1-1"),)).moves == ("page 1 + 0s restart n2 if w",)


@pytest.mark.slow
def test_each_scenarios_run_counts_against_the_budget():
    document = json.loads(search(PLACED + ANY_REGION + DRILL, "--json", runs=7).stdout)
    assert document["scenarios"] == ["east", "west", "eu"]
    assert (document["runs"], document["exhausted"]) == (7, False)


@pytest.mark.soak
def test_a_search_that_is_too_short_to_win_says_what_it_left_out_and_how_to_try_more():
    text = PLACED + ANY_REGION + DRILL
    assert json.loads(search(text, "--json", runs=3).stdout)["obstacle"] == "promise-unmet"
    output = unwrapped(search(text, runs=3).stdout)
    assert "Tried 1 of 10 designs." in output
    assert "Try other faults" not in output
    assert re.search(r"capgame frontier mine.yaml --search --runs \d+", output)


@pytest.mark.soak
@pytest.mark.parametrize("keys", ["", DRILL], ids=["night", "drill"])
def test_a_dead_region_gets_no_advice_to_restart_it_or_to_promise_nothing(keys):
    text = REGIONS.replace("8s", "20s") + "strategies: {raft: {leader: n1}}\n" + keys
    text = text.replace("n1 n2 n3, clients: 4/s", "n1 n2, clients: 2/s").replace("west: {", "west: {nodes: n3, ")
    output = unwrapped(search(text + "faults: [{at: 1s, for: 18s, crash: west or east}]").stdout)
    assert "in the scenario east" in output
    assert "restart" not in output
    assert re.findall(r"uptime: (\d+)%", output) == ["60"]


@pytest.mark.slow
def test_saved_runs_keep_their_scenarios_apart():
    first = json.loads(search(PLACED + ANY_REGION + DRILL, "--json", runs=3).stdout)
    assert json.loads(search(PLACED + ANY_REGION + DRILL, "--json", runs=3).stdout) == first
    (idle,) = first["plays"]
    assert [scenario["won"] for scenario in idle["nights"][0]["scenarios"]] == [False, True, True]


def test_the_unattended_frontier_of_a_drill_shows_the_worst_scenario():
    text = PLACED + BY_CAUSE + DRILL
    row = capgame("frontier", "-", given=text).stdout.splitlines()[1].split()
    assert (row[2], row[-1]) == (str(run_level(load_text(text), cause="e").result.score), "e")


@pytest.mark.soak
def test_the_charts_points_say_their_placement():
    search(PLACED + ANY_REGION + DRILL, "--svg=searched.svg", runs=60)
    capgame("frontier", str(FILE), "--svg=unattended.svg")
    assert "1-1-1" in Path("searched.svg").read_text(encoding="utf-8")
    assert "3-0-0" in Path("unattended.svg").read_text(encoding="utf-8")
