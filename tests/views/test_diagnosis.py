"""The debrief's first line. The oracle checks each one against the history."""

from dataclasses import replace

import pytest
from results import SMALL_CUT, make_result

from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.loader import load_text
from capgame.views.debrief.diagnosis import HarmKind, diagnose
from capgame.views.debrief.lanes import LaneMark, lane_marks
from capgame.views.debrief.lesson import lesson_view
from capgame.views.debrief.summary import summarize_run
from tests.bench.diagnosis import HELD_OUT, MAIN, omissions
from tests.oracle.debriefs import CHECKS, Night

FUND = """
capgame: 1
id: fund
cluster:
  regions: {west: {nodes: n1, clients: 9/s}, east: {nodes: n2 n3, clients: 6/s}}
  rtt: {inside: 2ms, west~east: 30ms}
strategies: {primary-backup: {primary: n1}}
workload: {kind: bank, accounts: 1, opening: 9000, sums: 50..50, withdraw: 100%}
deadline: 250ms
duration: 20s
faults: [{at: 1s, for: 8s, cut: west | east, page: 1s}]
moves: {budget: 5, allow: [promote, freeze, reconcile, shed]}
score: {model: eventual, uptime: 85%, correctness: 90%, prices: {overdraft: 5, money-made: 2}}
"""


def play(*moves, text=FUND):
    level = load_text(text)
    run = run_level(level, moves=moves, traced=False)
    diagnosis = diagnose(level, run.result)
    for claim in diagnosis.text.claims if diagnosis else ():
        assert not list(CHECKS[type(claim)](claim, Night(level, run)))
    return level, run, diagnosis


def test_a_missed_replay_is_named_although_the_overdrafts_after_it_cost_more():
    level, run, diagnosis = play("2s promote n2")
    paid = [op for op in run.service.judge.offered if op.node == "n1" and op.in_time and 1e6 < op.at < 9e6]
    assert run.result.counts["overdraft"] * 5 > len(paid) * 2
    assert run.result.ledger.lost == pytest.approx(len(paid), abs=2)
    assert diagnosis.text == f"{run.result.ledger.lost} payments were never reconciled."
    assert lesson_view(level, run.result).with_rule == tr("diagnosis.lesson-not-replayed")


def test_no_replay_is_missed_if_the_cut_outlasts_the_shift():
    _, run, diagnosis = play("2s promote n2", text=FUND.replace("for: 8s, ", "").replace("9000", "90000"))
    assert diagnosis.text == f"{run.result.ledger.lost} payments were acknowledged and then lost."


def test_what_a_replay_could_not_save_is_not_put_down_to_a_missing_one():
    _, run, diagnosis = play("2s promote n2", "9.5s reconcile all replay", text=FUND.replace("9000", "4000"))
    assert run.result.ledger.lost
    assert diagnosis.kind is HarmKind.WRONG_ANSWERS


@pytest.mark.parametrize(
    ("moves", "line"),
    [
        (["5s freeze n1"], "n1 stayed frozen for 10 s after the heal."),
        (["5s freeze n1", "15s thaw n1"], "n1 stayed frozen for 6 s after the heal."),
        (["5s shed west 100"], "Requests from WEST were still shed 10 s after the heal."),
    ],
)
def test_a_switch_that_was_left_on_is_named(moves, line):
    assert play(*moves)[2].text == line


@pytest.mark.parametrize("moves", [["5s freeze n1", "10s thaw n1"], ["11s freeze n1"]])
def test_a_prompt_undo_or_a_freeze_after_the_heal_is_not_left_on(moves):
    assert play(*moves)[2].kind is HarmKind.UNSERVED


def test_late_answers_are_put_down_to_a_failover_to_a_far_region():
    text = (
        FUND.replace("n1}}", "n1, failover: auto, detect: 1s}}").replace("30ms", "300ms").replace(", clients: 6/s", "")
    )
    level, run, diagnosis = play(text=text.replace("8s, cut: west | east", "4s, pause: n1"))
    assert diagnosis.failover == "At 0:03 the cluster failed over by itself, from n1 to n3 in EAST."
    assert diagnosis.failover in summarize_run(level, run, "").happened
    assert [(mark.label, mark.is_automatic) for mark in lane_marks(run.result, 0)] == [("failover n3", True)]
    assert run.service.leader_name() == "n3"


@pytest.mark.parametrize(("knob", "moves"), [("auto", []), ("manual", ["2s promote n2"])])
def test_a_primary_that_stayed_is_named_and_a_promotion_is_no_failover(knob, moves):
    text = FUND.replace("n1}}", f"n1, failover: {knob}, fencing: off, old-primary: stays}}}}").replace("9000", "90000")
    diagnosis = play(*moves, text=text)[2]
    assert tr("diagnosis.stayed", node="n1") in diagnosis.text
    assert ("by itself" in diagnosis.text) == (knob == "auto")


def test_requests_that_nobody_could_have_served_are_not_the_diagnosis():
    refusals = [
        {"group": "eu", "count": 170, "per_second": [170], "ceiling": "nobody"},
        {"group": "us", "count": 30, "per_second": [10, 0, 20], "first_us": 7_000_000},
    ]
    result = make_result(outcome="lost", stars=0, uptime={"spent": 200}, refusals=refusals)
    assert diagnose(SMALL_CUT, result).text == "30 requests from US were refused from 0:07 to 0:10."
    assert diagnose(SMALL_CUT, replace(result, refusals=result.refusals[:1])) is None


def test_a_broken_contract_comes_before_a_larger_harm():
    result = make_result(
        outcome="lost", stars=0, uptime={"spent": 300}, truth={"spent": 1}, contracts={"no-oversell": "broken"},
        refusals=[{"count": 300, "per_second": [300]}], anomalies=[{"kind": "oversold"}],
    )  # fmt: skip
    assert diagnose(SMALL_CUT, result).kind is HarmKind.WRONG_ANSWERS
    assert diagnose(SMALL_CUT, replace(result, contracts={})).kind is HarmKind.UNSERVED


def test_a_lane_has_no_mark_for_a_refused_move_or_a_free_undo():
    texts = "freeze n1", "freeze n2", "promote n2", "thaw n1", "route eu home"
    moves = [{"at_us": at, "text": text, "result": "refused" if at == 2 else "done"} for at, text in enumerate(texts)]
    expected = LaneMark(0, "freeze n1", 3), LaneMark(1, "freeze n2", 9), LaneMark(4, "route eu home")
    assert lane_marks(make_result(moves=moves), 9) == expected


@pytest.fixture(scope="module")
def omitted_moves():
    return [row for path in sorted(MAIN.glob("*.yaml")) for row in omissions(path.stem)]


@pytest.mark.soak
def test_the_first_line_is_never_false_when_a_reference_move_is_left_out(omitted_moves):
    assert [row for row in omitted_moves if row.errors] == []


@pytest.mark.soak
@pytest.mark.parametrize(
    "skipped",
    [
        pytest.param(HELD_OUT, id="tuned levels"),
        pytest.param(
            (), id="all levels", marks=pytest.mark.xfail(reason="it may name a cut that was endured on purpose")
        ),
    ],
)
def test_the_first_line_points_at_a_reference_move_that_was_left_out(omitted_moves, skipped):
    rows = [row for row in omitted_moves if row.night.split()[0] not in skipped]
    assert sum(row.points_at_it for row in rows) >= 0.9 * len(rows)
