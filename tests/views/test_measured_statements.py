"""Previews, stars, advice and causes say what a whole run confirms, and use nothing that the player can't see."""

import asyncio
from dataclasses import replace
from pathlib import Path

import pytest

from capgame.analyses.account.investigation import account_of
from capgame.analyses.account.reasons import TooFewReplicas
from capgame.analyses.hindsight import needs_hindsight
from capgame.api.forecast import observe_forecast
from capgame.game.config import configure_run
from capgame.game.headless import RunChoices, build_move_script, run_level
from capgame.game.results.projection import project_run
from capgame.game.script import ScriptRunner
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.levels import forecast
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.levels.nights import draw_night
from capgame.report.text import text_report
from capgame.reruns.steps import finish
from capgame.sim.stepped import run_stepped
from capgame.tui.debrief.analysis import DebriefAnalysis
from capgame.views.briefing.details import briefing_view
from capgame.views.debrief.view import WinScore
from capgame.views.forecast.builder import forecast_view
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.decisions import skip_target
from tests.account.reading import cause_seconds, main_view
from tests.support.previews import change, outlook_of
from tests.support.workers import INLINE

S = 1_000_000
NIGHT = """
capgame: 1
id: measured
cluster: {regions: {a: {nodes: n1 n2, clients: 3/s}, b: {nodes: n3, clients: 7/s}}}
strategies: {raft: {leader: n1}}
workload: {kind: register}
duration: 30s
faults: [{at: 10s, for: 9s, cut: n3 | n1 n2}]
moves: {allow: [route]}
score: {uptime: 60%}
"""
ANNOUNCED = NIGHT + "forecast: [{faults: exact, until: 11s}]\n"


def case(name, old="", new=""):
    return load_text((Path(__file__).parent / "cases" / f"{name}.yaml").read_text().replace(old, new))


def session_at(level, second, *moves, **choices):
    session = Session(configure_run(level, **choices))
    run_stepped(ScriptRunner(session, build_move_script(session.config, moves)).advance(int(second * S)))
    return session


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("old", "new"),
    [("7/s", "{0s: 7/s, 1001ms: 40/s}"), ("7/s", "{0s: 7/s, 12s: 1/s}"), ("n2}]", "n2}, {at: 12s, crash: n1}]")],
)
def test_a_preview_uses_no_hidden_crowd_or_fault(old, new):
    plain, other = (session_at(load_text(text), 1) for text in (ANNOUNCED, ANNOUNCED.replace(old, new)))
    assert outlook_of(plain, "route b n1") == outlook_of(other, "route b n1")


@pytest.mark.slow
def test_an_early_transfer_is_credited_with_the_election_that_it_spares():
    session = session_at(find_level("rain-or-shine"), 1, offer="raft", seed="SODA8")
    assert change(session, "transfer n3")[0] < -20


@pytest.mark.slow
@pytest.mark.parametrize("second", [52, 53, 54])
def test_a_promotion_gains_nothing_while_an_old_route_strands_the_crowd(second):
    session = session_at(find_level("skeleton-crew"), second, "3s route coast n1", seed="REMI5")
    assert change(session, "promote n2")[0] >= 0


@pytest.mark.parametrize("hiding", ["", ", unseen: 20s"])
def test_the_forecast_does_not_leak_a_hidden_start(hiding):
    level = load_text(NIGHT.replace("at: 10s", f"at: 5s..15s{hiding}") + "forecast: [{faults: range, crowds: exact}]")
    _, early, *_, late = sorted((draw_night(level, seed) for seed in "ABCDE"), key=lambda night: night.faults[0].at)
    start = early.faults[0].at
    for show in (forecast.forecast_at, forecast_view, observe_forecast):
        assert (show(early, start) == show(late, start)) == bool(hiding)
        for now in (start - 1, 5 * S, -1):  # as after a rewind
            assert show(early, now) == show(late, now)


def test_the_forecast_is_worked_out_once_for_all_frames(monkeypatch):
    level = load_text(ANNOUNCED)
    assert forecast_view(level, 0).faults
    monkeypatch.delattr(forecast, "_covered_faults")
    assert [len(forecast_view(level, at).faults) for at in (S, 19 * S - 1, 19 * S)] == [1, 1, 0]


def test_the_details_have_the_rates_of_the_forecast():
    level = find_level("skeleton-crew")
    brief, night = briefing_view(level, night="WASA6"), draw_night(level, "WASA6")
    for shown, real in zip(brief.regions, night.cluster.regions, strict=True):
        assert list(shown.load) == [(step.at, step.milli, step.milli) for step in real.clients]
    assert brief.contract.requests == brief.contract.max_requests


def test_a_shift_can_be_skipped_as_soon_as_the_replay_is_ordered():
    level = find_level("two-box-offices")
    heal = (level.faults[0].at + level.faults[0].for_us) / S
    session = session_at(replace(level, moves=replace(level.moves, budget=9)), heal + 1, "10s promote n2")
    assert skip_target(session, build_shift_view(session)) == session.now + S
    assert session.submit("reconcile all replay").accepted
    assert skip_target(session, build_shift_view(session)) == session.duration


@pytest.mark.slow
def test_a_loss_is_not_final_while_cancellations_can_still_win_the_shift():
    session, copy = (session_at(find_level("volunteers-wanted"), 36, offer="crdt", seed="JADE4") for _ in range(2))
    projection = run_stepped(project_run(copy))
    assert build_shift_view(session, lambda _: projection).savable


WAIVED = """
capgame: 1
id: waived
cluster: {regions: {a: {nodes: n1, clients: {0s: 5/s, 3s: 0/s}}, b: {nodes: n2 n3, clients: 10/s}}}
strategies: {primary-backup: {primary: n1}}
workload: {kind: counter, keys: 1, add: 50%, read: 50%}
duration: 30s
faults: [{at: 1s, for: 5s, cut: a | b}]
moves: {allow: [promote]}
score: {uptime: 50%, correctness: 90%}
"""


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("text", "second", "move"),
    [
        (WAIVED, 29, "2s promote n2"),
        (WAIVED.replace("90%", "50%"), 29, "2s promote n2"),
        (
            WAIVED.replace("n1}}", "n1, reads: nearest}}").replace("5s", "22s").replace("uptime: 50", "uptime: 20"),
            16,
            "17s promote n2",
        ),
    ],
    ids=["overspent", "one star", "before the move"],
)
def test_reads_that_the_final_check_waives_leave_no_star_open(text, second, move):
    level = load_text(text)
    view, result = build_shift_view(session_at(level, second, move)), run_level(level, moves=[move]).result
    assert result.waived
    assert (result.stars, view.most_stars, view.savable) == (view.stars, view.stars, False)


def test_stale_reads_lose_the_shift_at_once():
    view = build_shift_view(session_at(load_text(NIGHT.replace("[route]", "[reads]")), 18, "1s reads n3 stale"))
    assert (view.most_stars, view.savable) == (0, False)


@pytest.mark.slow
def test_a_move_just_before_a_heal_is_measured_beyond_it():
    session = session_at(load_text(ANNOUNCED.replace("[route]", "[fence]")), 17.9)
    assert change(session, "fence n1")[0] > 0


@pytest.mark.slow
def test_a_freeze_before_any_fault_is_not_discounted():
    level = load_text(NIGHT.replace("[route]", "[freeze]").replace("10s, for: 9s", "20s, for: 5s"))
    assert cause_seconds(main_view(level, "1s freeze n1")) == [1]


@pytest.mark.parametrize("more", ["", "  - {at: 17s, for: 3s, crash: n1}\n"])
@pytest.mark.slow
def test_a_forced_fork_is_put_down_to_the_move(more):
    level = case("forced-fork", "moves:", more + "moves:")
    view = main_view(level, "5s force n3")
    assert tr("account.move", move="force n3", at="0:05") in view.cause
    assert view.item.failover is None


@pytest.mark.parametrize("effects", ["300ms, loss: 1%", "1ms, loss: 90%"])
def test_a_bad_link_is_named_with_both_effects_since_either_may_do_the_harm(effects):
    level = case("slow-links", "300ms, loss: 1%", effects)
    assert main_view(level).cause == "messages delayed and lost between A and B at 0:04"


def test_the_report_states_no_bound_and_its_score_once():
    run = run_level(case("no-majority-in-time"))
    text = text_report(run)
    assert "could have" not in text
    assert text.split().count(str(run.result.score)) == 1


@pytest.mark.slow
@pytest.mark.parametrize("fault", ["link: n2 <-> n3, loss: 1%", "slow: n3, factor: 2", "crash: n3", "cut: n3 | n1 n2"])
def test_an_unrelated_fault_does_not_hide_a_missed_replay(fault):
    level = case("diagnosis-background-fault", "link: n2 <-> n3, loss: 1%", fault)
    assert main_view(level, "2s promote n2").cause == tr("account.not-reconciled")


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("cut", "regions"),
    [
        ("a | b | c", "abc"),
        ("a b | c", "c"),
        ("a b | c}\n  - {at: 3s, for: 7s, cut: a | b c", "abc"),
        ("a b | c}\n  - {at: 3s, for: 12s, crash: n2", "ac"),
    ],
)
def test_the_account_says_which_sides_had_no_majority(cut, regions):
    run = run_level(case("forced-fork", "a | b | c", cut))
    items = [item for item in account_of(run).items if isinstance(item.reason, TooFewReplicas)]
    explained = {op_id for item in items for op_id in item.explanation.operations}
    assert {op.group for op in run.service.judge.offered if op.id in explained} == set(regions)


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("text", "at", "needed"),
    [
        (NIGHT, 9, True),
        (NIGHT, 10, False),
        (ANNOUNCED, 9, False),
        (NIGHT.replace("for: 9s", "for: 9s, unseen: 8s"), 10, True),
        (ANNOUNCED.replace("7/s", "{0s: 0/s, 10s: 15/s}"), 9, True),
    ],
)
def test_preparing_for_a_fault_needs_hindsight_unless_it_was_announced(text, at, needed):
    own = RunChoices("raft", "KIWI")
    assert finish(needs_hindsight(load_text(text), own, replace(own, moves=(f"{at}s route b n1",)))) is needed


def analyse(level, seed, *moves):
    result, offers = run_level(level, seed=seed, moves=moves).result, [offer.name for offer in level.offers]
    analysis = DebriefAnalysis(level, result, best=WinScore(1, 1), unlocked=offers)
    asyncio.run(analysis.load_rows(INLINE))
    asyncio.run(analysis.load_advice(INLINE))
    return analysis.trade_off


@pytest.mark.slow
def test_advice_in_a_level_without_plays_waits_for_the_fault():
    level = load_text(NIGHT + "pages: [{at: 2s, say: Good evening.}]")
    assert analyse(level, "KIWI").better_play.choices.moves[0].startswith("12s route b")


@pytest.mark.slow
def test_a_late_mend_is_advised_for_when_the_ferry_has_landed():
    level, shares = find_level("any-port"), ("8s rebalance n2 n1 8250", "8s rebalance n2 n3 3450")
    late, idle = analyse(level, "MOSA2", *shares, "1m mend west bank"), analyse(level, "MOSA2", "70s mend east bank")
    assert late.advised.choices.moves[-1] == "50s mend west bank"
    for view in (late, idle):
        assert {point.name: point.score for point in view.best_of_each_offer} == {"raft": 815, "escrow": 956}
    assert finish(
        needs_hindsight(level, late.yours.choices, replace(late.yours.choices, moves=("1s mend west bank", *shares)))
    )
