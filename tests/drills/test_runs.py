"""A drill's result, against its scenarios run alone and against plain arithmetic."""

import json
import shlex
from dataclasses import replace
from itertools import product

import pytest

import capgame
from capgame.analyses.reruns.steps import finish
from capgame.errors import BadInput
from capgame.game.frontier import compute_frontier
from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.game.scenarios import drill_result
from capgame.i18n import tr
from capgame.levels.expectations import ClaimFailed, ClaimHeld, Expectation
from capgame.render.report.frontier_chart import frontier_text
from capgame.views.playback.other_causes import rerun_with_each_cause
from capgame.views.playback.weaker_model import _run_under_weaker_model
from tests.support.command import capgame as command
from tests.support.drills import (
    ANY_REGION,
    CLUSTER,
    DRILL,
    NAMED_CAUSES,
    NAMED_DRILL,
    REGIONS,
    RTT_MS,
    SHORTHAND_DRILL,
    TWO_PRODUCTS,
    level_file,
    level_of,
)
from tests.support.quotes import quote

pytestmark = pytest.mark.slow

PLACEMENTS = [counts for counts in product(range(6), repeat=3) if sum(counts) == 5]
LOCAL_RTT_MS = 2  # between two machines of a region, and from its customers
RESTARTS = [f"page 1 + 0s restart {node} if east-down" for node in ("n1", "n2")]


def placed(counts):
    return {"place": dict(zip(REGIONS, counts, strict=True))}


def scripts(result):
    return {scenario.cause: scenario.script for scenario in result.scenarios}


def test_each_row_equals_its_scenario_run_alone():
    moves = [*RESTARTS, "page 1 + 1s route eu n5"]
    drill = capgame.run(NAMED_DRILL, moves=moves, seed="OAK")
    alone = [
        capgame.run(NAMED_DRILL, moves=moves, seed="OAK", cause=name) for name in ("calm", "east-down", "west-down")
    ]
    assert drill.to_dict()["scenarios"] == [result.to_dict() for result in alone]
    assert len({result.digest for result in alone}) == 3


def test_a_row_equals_a_level_that_has_only_its_fault():
    drill = capgame.run(SHORTHAND_DRILL)
    for scenario in drill.scenarios:
        plain = capgame.run(ANY_REGION.replace("east or west or eu", scenario.cause))
        assert (scenario.digest, scenario.score) == (plain.digest, plain.score)


@pytest.mark.soak
@pytest.mark.parametrize("offer", ["raft", "majority"])
def test_a_majority_survives_the_outages_that_leave_three_of_five_machines(offer):
    level = level_of(SHORTHAND_DRILL)
    for counts in PLACEMENTS:
        drill = capgame.run(level, strategy=offer, knobs=placed(counts))
        survives = [5 - count >= 3 for count in counts]
        assert [scenario.won for scenario in drill.scenarios] == survives, counts
        assert drill.won == all(survives)


def round_trip_ms(one, other):
    return RTT_MS.get((one, other)) or RTT_MS.get((other, one)) or LOCAL_RTT_MS


def majority_ms(region, counts):
    """Return the round trip from a region to the third nearest of the five machines."""
    machines = [other for other, count in zip(REGIONS, counts, strict=True) for _ in range(count)]
    return sorted(round_trip_ms(region, other) for other in machines)[2]


@pytest.mark.parametrize("counts", [(2, 2, 1), (1, 1, 3), (3, 1, 1)])
def test_calm_write_times_follow_from_the_round_trips(counts):
    raft = capgame.run(NAMED_DRILL, knobs=placed(counts)).scenarios[0]
    majority = capgame.run(NAMED_DRILL, strategy="majority", knobs=placed(counts)).scenarios[0]
    for region in REGIONS:
        through_leader = round_trip_ms(region, "east") + majority_ms("east", counts)
        two_rounds = 2 * majority_ms(region, counts)
        for result, expected_ms in ((raft, through_leader), (majority, two_rounds)):
            median_ms = result.latency.regions[region].writes.median_us / 1000
            assert median_ms == pytest.approx(LOCAL_RTT_MS + expected_ms, abs=4, rel=0.1), (result.offer, region)


def test_the_lowest_scoring_scenario_supplies_the_result():
    drill = capgame.run(NAMED_DRILL)
    calm, worst, other = drill.scenarios
    assert calm.score > other.score > worst.score
    differing = {key for key, value in drill.to_dict().items() if value != worst.to_dict()[key]}
    assert differing == {"scenarios", "cause_forced"}
    assert (drill.cause, drill.cause_forced, worst.cause_forced) == ("east-down", False, True)
    assert drill.account() == worst.account()
    assert "east-down" in repr(drill)


def test_of_two_losses_with_the_capped_score_the_larger_is_the_worst():
    drill = capgame.run(SHORTHAND_DRILL)
    first, second = (
        replace(scenario, score=499, uptime=replace(scenario.uptime, points=points))
        for scenario, points in zip(drill.scenarios, (480, 400), strict=False)
    )
    assert drill_result([first, second], ()).cause == second.cause


def test_each_scenario_has_limits_for_its_own_requests():
    calm, _, crowded = capgame.run(NAMED_DRILL).scenarios
    assert crowded.uptime.offered > 1.3 * calm.uptime.offered
    assert crowded.uptime.budget == pytest.approx(0.4 * crowded.uptime.offered)
    assert calm.uptime.budget == pytest.approx(0.4 * calm.uptime.offered)


def test_a_move_is_made_only_under_its_cause_and_where_its_page_rings():
    drill = capgame.run(NAMED_DRILL, moves=[*RESTARTS, "page 1 + 1s route eu n4"])
    assert scripts(drill) == {
        "calm": [],
        "east-down": ["3s restart n1", "3s restart n2", "4s route eu n4"],
        "west-down": ["5s route eu n4"],
    }


def test_nobody_can_move_before_a_scenarios_first_page():
    drill = capgame.run(NAMED_DRILL, moves=["3s route eu n4"])
    made = {scenario.cause: scenario.moves[0].done for scenario in drill.scenarios}
    assert made == {"calm": False, "east-down": True, "west-down": False}


@pytest.mark.parametrize(
    "move",
    [
        "page 2 + 1s restart n1",
        "page 1 + 1s restart n1 if calm",
        "page 1 + 20s restart n1",
        "4s restart n1 if x",
        "4s restart n9 if calm",
    ],
)
def test_a_move_that_no_scenario_can_make_is_an_error(move):
    with pytest.raises(BadInput):
        capgame.run(NAMED_DRILL, moves=[move])


def test_an_ordinary_level_takes_a_move_with_a_condition():
    moves = ["4s route eu n4 if east-down or west-down"]
    assert capgame.run(NAMED_CAUSES, moves=moves).script == []
    assert capgame.run(NAMED_CAUSES, moves=moves, cause="west-down").script == ["4s route eu n4"]


def test_a_condition_can_name_a_target_with_spaces():
    text = SHORTHAND_DRILL.replace("east or west or eu", "west or west eu or eu")
    drill = capgame.run(text, moves=["page 1 + 0s route east n2 if west eu"])
    assert scripts(drill) == {"west": [], "west eu": ["3s route east n2"], "eu": []}


def test_kept_and_had_look_at_every_scenario():
    text = NAMED_DRILL.replace("majority: {}", "primary-backup: {primary: west, replication: async, failover: auto}")
    text = text.replace("uptime: 60%", "uptime: 60%, contracts: [no-lost-writes]").replace(
        "crash: west", "cut: west | *"
    )
    drill = capgame.run(text, strategy="primary-backup")
    broke = [scenario for scenario in drill.scenarios if not scenario.kept("no-lost-writes")]
    assert broke
    as_if_calm_were_worst = replace(drill, contracts=drill.scenarios[0].contracts, counts={})
    assert not as_if_calm_were_worst.kept("no-lost-writes")
    assert as_if_calm_were_worst.had(next(iter(broke[0].counts)))


def test_a_policy_plays_each_scenario_and_its_drill_verifies(tmp_path):
    policy = tmp_path / "bot.py"
    policy.write_text("def page(desk):\n    desk.move('route eu n4')\n")
    drill = capgame.run(NAMED_DRILL, policy=policy)
    assert drill.runbook == ("3s route eu n4 if east-down", "4s route eu n4 if west-down")
    assert capgame.verify(drill.share_code()).to_dict() == drill.to_dict()


def test_a_game_needs_one_scenario_and_keeps_it_through_an_injected_fault():
    with pytest.raises(BadInput, match="calm, east-down, west-down"):
        capgame.start(NAMED_DRILL)
    game = capgame.start(NAMED_DRILL, cause="west-down")
    game.advance("4s")
    game.inject("pause: eu", duration="1s")
    result = game.finish()
    assert [fault.fault.target for fault in result.faults] == ["west", "eu"]
    assert capgame.verify(result.share_code()).cause == "west-down"


def test_a_forced_cause_is_kept_by_the_account():
    forced = capgame.run(NAMED_CAUSES, cause="east-down")
    assert forced.cause_forced
    assert [(cause.name, cause.at_us) for cause in forced.account()[0].causes] == [("crash", 1_000_000)]


def test_the_details_score_the_moves_under_every_alternative():
    result = capgame.run(ANY_REGION)
    outcomes = finish(rerun_with_each_cause(ScoredRun(level_of(ANY_REGION), result)))
    others = [region for region in REGIONS if region != result.cause]
    scores = [capgame.run(ANY_REGION, cause=region).score for region in (result.cause, *others)]
    assert [(outcome.score, outcome.tonight) for outcome in outcomes] == list(
        zip(scores, (True, False, False), strict=True)
    )
    assert result.cause in outcomes[0].cause.lower()


def test_run_prints_a_row_for_each_scenario_and_a_command_that_repeats_it(tmp_path):
    path = level_file(tmp_path, NAMED_DRILL)
    moves = [word for move in RESTARTS for word in ("--move", move)]
    printed = command("run", path, *moves).stdout
    document = json.loads(command("run", path, *moves, "--json").stdout)
    for scenario in document["scenarios"]:
        (row,) = (line.split() for line in printed.splitlines() if line.startswith(scenario["cause"] + " "))
        assert (row[1], row[-1]) == (str(scenario["uptime"]["spent"]), str(scenario["score"]))
    assert command(*shlex.split(printed.splitlines()[-1])[1:]).stdout == printed


def test_expect_reads_the_worst_scenario(tmp_path):
    path = level_file(tmp_path, NAMED_DRILL)
    assert command("run", path, "--expect", "outcome is won").returncode == 1
    assert command("run", path, "--expect", "outcome is won", "--cause", "calm").returncode == 0
    assert command("run", path, "--expect", "outcome is won", "--knob", "place=2-2-1").returncode == 0
    assert command("run", path, "--expect", "3s leader is n1").returncode == 2
    assert command("run", path, "--expect", "3s leader is n1", "--cause", "calm").returncode == 0


def test_run_names_the_cause_and_marks_a_forced_one(tmp_path):
    path = level_file(tmp_path, NAMED_CAUSES)
    natural = command("run", path, "--cause", "calm").stdout
    assert natural == command("run", path).stdout
    assert quote("drill.cause", cause="calm") in natural
    forced = command("run", path, "--cause", "west-down").stdout
    assert quote("drill.not-a-score", cause="west-down") in forced
    assert "--cause west-down" in forced.splitlines()[-1]


@pytest.mark.parametrize("text", [NAMED_CAUSES, NAMED_DRILL])
def test_a_play_makes_the_moves_of_a_forced_cause(tmp_path, text):
    plays = "plays: [{name: a, moves: [page 1 + 0s route eu n4 if west-down], expect: [stars is 0]}]\n"
    done = command("run", level_file(tmp_path, text + plays), "--play", "a", "--cause", "west-down", "--json")
    assert (done.returncode, json.loads(done.stdout)["moves"][0]["at_us"]) == (0, 4_000_000)


def test_real_servers_refuse_a_whole_drill():
    with pytest.raises(BadInput, match=quote("drill.one-real-scenario").pattern):
        capgame.run(NAMED_DRILL, backend="etcd")


def test_a_claim_about_answer_times_must_hold_in_every_scenario(tmp_path):
    text = NAMED_DRILL.replace("{at: 2s, crash: west,", "{at: 2s, crash: west eu,")
    drill = capgame.run(text, knobs={"place": "2-2-1", "leader": "west"})
    medians_us = {scenario.cause: scenario.latency.regions["east"].median_us for scenario in drill.scenarios}
    slowest_us = max(medians_us.values())
    assert medians_us[drill.cause] < slowest_us
    arguments = "run", level_file(tmp_path, text), "--knob", "place=2-2-1", "--knob", "leader=west", "--expect"
    assert command(*arguments, f"latency.regions.east.median <= {slowest_us}us").returncode == 0
    assert command(*arguments, f"latency.regions.east.median < {slowest_us}us").returncode == 1


@pytest.mark.parametrize(
    "claim", ["counts.lost-write is 0", "counts.lost-write < 2", "contracts.no-lost-writes is kept"]
)
def test_the_worst_scenario_does_not_hide_the_wrong_answers_of_another(claim):
    worst = {"counts": {}, "contracts": {"no-lost-writes": "kept"}}
    other = {"counts": {"lost-write": 2}, "contracts": {"no-lost-writes": "broken"}}
    assert isinstance(Expectation.parse(claim).judge({**worst, "scenarios": [worst, other]}), ClaimFailed)
    assert isinstance(Expectation.parse(claim).judge({**worst, "scenarios": [worst, worst]}), ClaimHeld)


def test_run_lists_a_move_that_was_refused_outside_the_worst_scenario(tmp_path):
    printed = command("run", level_file(tmp_path, NAMED_DRILL), "--move", "3s route eu n4 if calm").stdout
    assert quote("console.too-soon") in printed
    assert any(line.startswith("calm: ") for line in printed.splitlines())


@pytest.mark.parametrize(
    ("arguments", "advice"),
    [
        (("--cause", "all"), quote("drill.all-in-drill")),
        (("--move", "4s restart n1 if not calm"), quote("drill.join-with-or", example="calm or east-down")),
    ],
)
def test_a_likely_mistake_gets_its_own_advice(tmp_path, arguments, advice):
    assert advice in command("run", level_file(tmp_path, NAMED_DRILL), *arguments).stderr


def test_the_details_list_tonight_once_although_two_faults_have_alternatives():
    text = ANY_REGION + "  - {at: 5s, pause: west or eu}\n"
    outcomes = finish(rerun_with_each_cause(ScoredRun(level_of(text), capgame.run(text))))
    assert [outcome.tonight for outcome in outcomes] == [True, False, False, False]
    assert len({outcome.cause for outcome in outcomes}) == 4


def test_a_sweep_counts_the_failures_of_all_products_and_a_row_names_its_product(tmp_path):
    path = level_file(tmp_path, TWO_PRODUCTS)
    cart, bank = capgame.run(path, cause="east").products
    failed = [product.uptime.offered - product.uptime.in_time for product in (cart, bank)]
    assert min(failed) > 0
    assert json.loads(command("sweep", path, "--json", "--jobs", "1").stdout)["runs"][0]["failed"] == sum(failed)
    assert "\neast (bank) " in command("run", path).stdout


def test_the_weaker_model_is_tried_under_the_forced_cause():
    run = run_level(level_of(NAMED_CAUSES), cause="east-down")
    assert _run_under_weaker_model(run).cause == "east-down"


def test_a_promotion_is_said_to_win_only_the_scenario_that_was_run_again(tmp_path):
    text = CLUSTER.replace("raft: {leader: east, election-timeout: 500ms}", "primary-backup: {primary: east}")
    text = text.replace("[restart, route]", "[promote]").replace("duration: 12s", "duration: 30s")
    path = level_file(tmp_path, text + DRILL + "faults: [{at: 1s, crash: east or west}]\n")
    report = " ".join(command("run", path).stdout.split())
    assert "would have won this scenario." in report
    assert "won the shift" not in report


@pytest.mark.parametrize(
    ("claim", "holds"), [("is 53", True), (">= 53", True), ("<= 53", True), ("> 53", False), ("is 6", False)]
)
@pytest.mark.parametrize("in_worst", [0, 6])
def test_a_count_is_the_largest_of_the_scenarios_for_every_operator(in_worst, claim, holds):
    scenarios = [{"counts": {"stale-read": count}} for count in (25, 53, in_worst)]
    verdict = Expectation.parse(f"counts.stale-read {claim}").judge({**scenarios[-1], "scenarios": scenarios})
    assert isinstance(verdict, ClaimHeld) == holds


def test_a_scenario_that_answers_nothing_fails_a_bound_on_answer_times(tmp_path):
    text = NAMED_DRILL.replace("{at: 1s, crash: east,", "{at: 0s, crash: east,")
    arguments = "run", level_file(tmp_path, text), "--expect", "latency.p99 < 10s"
    assert command(*arguments, "--cause", "calm").returncode == 0
    assert command(*arguments, "--cause", "east-down").returncode == 1
    assert command(*arguments).returncode == 1


def test_a_sweep_of_one_scenario_says_that_it_left_out_the_others(tmp_path):
    arguments = "sweep", level_file(tmp_path, NAMED_DRILL), "--jobs", "1", "--knob", "place=2-2-1,3-1-1"
    partial, whole = (" ".join(command(*arguments, "--cause", cause).stdout.split()) for cause in ("calm", "all"))
    for text in (tr("sweep.design-under", design="", causes="calm"), tr("sweep.try-other-causes")):
        assert text in partial
        assert text not in whole


@pytest.mark.parametrize(("text", "is_drill"), [(NAMED_DRILL, True), (NAMED_CAUSES, False)])
def test_the_chart_of_a_drill_says_that_it_shows_the_worst_scenario(text, is_drill):
    level = level_of(text)
    heading = frontier_text(level, compute_frontier(level)).splitlines()[0]
    assert (tr("drill.worst-scenario") in heading) == is_drill
