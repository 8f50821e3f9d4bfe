"""The ledger on the screen, in observations and in reports."""

import csv
import json

import pytest

import capgame
from capgame.game.config import configure_run
from capgame.game.headless import build_move_script
from capgame.game.ledger.entries import LedgerTotals
from capgame.game.results.projection import project_run
from capgame.game.script import ScriptRunner
from capgame.game.session import Session
from capgame.levels.catalogue import find_level
from capgame.render.shift.screen import draw_shift
from capgame.render.state import RenderState
from capgame.sim.stepped import run_stepped
from capgame.views.copy_picture import Mark
from capgame.views.ledger import ledger_bar
from capgame.views.shift.builder import build_shift_view
from tests.support.command import capgame as run_command
from tests.support.ledger_cases import REPLAY, case_level, play, updates
from tests.support.three_regions import ASYNC, request, three_regions

PROMOTE = "2s promote n2"


def view_at(level, second, *moves):
    def session():
        running = Session(configure_run(level), traced=False)
        run_stepped(ScriptRunner(running, build_move_script(running.config, moves)).advance(int(second * 1_000_000)))
        return running

    projection = run_stepped(project_run(session()))
    return build_shift_view(session(), lambda _: projection)


def test_caption_lists_the_fates_and_says_when_they_are_estimates():
    level = case_level("second-replay")
    assert ledger_bar(LedgerTotals(412, 280, 88, 0, 44), level).text == "412 sales: 280 kept, 88 reconciled, 44 lost"
    assert ledger_bar(LedgerTotals(9, 7, lost=2, exact=False), level).text == "9 sales: 7 kept, an estimated 2 lost"


@pytest.mark.parametrize("size", [(80, 24), (120, 40)])
def test_the_screen_has_one_count_of_what_is_at_risk(size):
    view = view_at(case_level("second-replay"), 10, PROMOTE)
    screen = draw_shift(size, view, RenderState()).text()
    assert f"{len(updates(play('second-replay', PROMOTE), 1, 10, 'n1'))} at risk" in screen
    assert screen.lower().count("at risk") == 1
    assert "so far)" not in screen
    assert "★" not in screen


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("allow", "moves", "condition"),
    [
        ("budget: 12, allow: [promote, refund, reconcile]", ["refund 44", REPLAY], "if you recover"),
        ("budget: 12, allow: [promote, refund]", ["refund 52"], "if you refund"),
        ("budget: 12, allow: [promote, refund, reconcile], refund-window: {until: 14s}", [REPLAY], "if you replay"),
        ("budget: 3, refill: 15m, allow: [promote, refund, reconcile]", ["refund 52"], "if you refund"),
        ("budget: 2, refill: 15s, allow: [promote, refund]", ["refund 52"], "if you refund"),
        ("budget: 2, refill: 15m, allow: [promote, refund, reconcile]", [], ""),
    ],
)
def test_the_live_score_is_what_the_affordable_recovery_really_earns(allow, moves, condition):
    changes = {
        "moves": ("budget: 12, allow: [promote, refund, reconcile]", allow),
        "clients": ("10/s", "{0s: 10/s, 14s: 0/s}"),
        "budget": ("correctness: 70%", "correctness: 20%"),
    }
    view = view_at(case_level("second-replay", **changes), 15, PROMOTE)
    result = play("second-replay", PROMOTE, *(f"17s {move}" for move in moves), **changes).result
    assert (view.score, view.stars, view.assumed_recovery) == (result.score, result.stars, condition)


def test_no_recovery_is_assumed_once_it_would_come_too_late():
    view = view_at(case_level("bank-net"), 19.5, PROMOTE)
    assert (view.stars, view.assumed_recovery) == (0, "")


def test_a_contract_that_a_replay_would_keep_costs_no_stars_yet():
    view = view_at(case_level("lost-cancel"), 9, PROMOTE)
    assert (view.stars, view.assumed_recovery) == (3, "if you replay")


def test_updates_that_are_gone_are_no_longer_at_risk():
    level = case_level("bank-net", allow=(", reconcile]", "]"))
    assert view_at(level, 10, PROMOTE).at_risk.startswith("At risk")
    assert view_at(level, 16, PROMOTE).at_risk.startswith("Lost: 108 ")


def two_failovers(score=""):
    """n1 discards three writes when it rejoins at 6 s. n2 takes two more behind a second cut, and is replaced too."""
    requests = [request(f"{1100 + 100 * index}ms", "n1", "write", 901 + index) for index in range(3)]
    requests += [request(f"{8100 + 100 * index}ms", "n2", "write", 911 + index) for index in range(2)]
    faults = "{at: 1s, for: 5s, cut: n1 | n2 n3}, {at: 8s, cut: n2 | n1 n3}"
    return three_regions(ASYNC, "kind: register, keys: 1, reads: 100%", faults, requests=requests, score=score)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("second", "meter", "sentence"),
    [
        (5, "3 at risk", "At risk: 3 writes acknowledged by n1 could be lost"),
        (7.5, "3 lost", "Lost: 3 acknowledged writes"),
        (12, "3 lost, 2 at risk", "Lost: 3 acknowledged writes; 2 at risk"),
    ],
)
def test_the_meter_calls_lost_what_the_ledger_does(second, meter, sentence):
    view = view_at(two_failovers(), second, PROMOTE, "9s promote n3")
    assert (view.truth.usage.label.at_risk, view.at_risk) == (meter, sentence)


@pytest.mark.slow
def test_the_meter_tells_the_cost_of_lost_writes_from_their_number():
    view = view_at(two_failovers("prices: {lost-write: 4, stale-read: 2}"), 7.5, PROMOTE)
    assert view.truth.usage.label.at_risk.endswith(" for 3 lost")


@pytest.mark.slow
@pytest.mark.parametrize(("second", "status"), [(5, "promise at risk"), (7.5, "promise broken")])
def test_a_promise_is_broken_once_the_ledger_calls_a_write_lost(second, status):
    view = view_at(two_failovers("contracts: [no-lost-writes]"), second, PROMOTE)
    assert view.truth.usage.label.status[-1] == status


@pytest.mark.soak
def test_the_bar_counts_the_tickets_in_the_hall_and_json_counts_updates(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    arguments = "run", "volunteers-wanted", "--play", "reference"
    ledger = json.loads(run_command(*arguments, "--json", "--save", "a.capreplay").stdout)["ledger"]
    run_command("report", "a.capreplay", "--out", "a.md")
    assert "618 sales: 182 cancelled, 320 kept, 115 refunded, 1 lost" in (tmp_path / "a.md").read_text(encoding="utf-8")
    assert (ledger["acknowledged"], ledger["kept"], "sales" in ledger) == (800, 320 + 2 * 182, False)
    assert " cancelled, 320 safe, " in view_at(find_level("volunteers-wanted"), 39).ledger.text


def test_what_the_replicas_draw_as_lost_is_lost_in_the_ledger():
    game = capgame.start("one-cart-two-phones", strategy="last-write")
    game.advance_to("28s")
    assert build_shift_view(game._session).copies[0].number(Mark.LOST) > 0
    assert game.observe().ledger.lost > game.observe().ledger.at_risk


def test_a_refund_is_no_wrong_answer():
    view = view_at(case_level("refund-uptime", uptime=("74%", "50%")), 18, "17s refund 100")
    assert (view.headline.tag, sum(group.wrong for group in view.groups)) == ("100 REFUNDED", 0)
    assert "100 refunded" in view.ledger.text


@pytest.mark.parametrize(
    "change",
    [
        ("cluster:", "cluster:\n  fog: on\n  monitor: {sites: [east]}"),
        ("cut: west | east", "cut: west | east, unseen: 10s"),
        ("cluster:", "show: {far-side: off}\ncluster:\n  ops: east"),
    ],
    ids=["fog", "unseen", "far side"],
)
def test_the_ledger_reveals_nothing_that_the_level_hides(change):
    level = case_level("second-replay", hidden=change)
    bar = view_at(level, 8, PROMOTE).ledger
    assert bar is None or not bar.segments
    with capgame.start(level) as game:
        game.advance("8s")
        assert game.observe().ledger is None


def test_an_observation_has_the_live_totals():
    with capgame.start(case_level("second-replay")) as game:
        game.advance("2s")
        game.move("promote n2")
        game.advance("11s")
        assert game.observe().ledger.waiting == 52


@pytest.mark.soak
def test_run_sweep_diff_and_reports_give_one_count(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    level = case_level("bank-net", model=("eventual", "invariant"), mix=("withdraw: 45%, deposit: 45%", "deposit: 90%"))
    (tmp_path / "level.yaml").write_text(level.source, encoding="utf-8")
    arguments = "level.yaml", "--move", PROMOTE
    result = json.loads(run_command("run", *arguments, "--json", "--save", "a.capreplay").stdout)
    charged = sum(not anomaly["refunded"] for anomaly in result["anomalies"])
    assert 0 < charged < len(result["anomalies"])
    assert f"\n{charged} wrong answers (" in run_command("run", *arguments).stdout
    run_command("sweep", *arguments, "--seeds", "1", "--out", "runs.csv")
    (row,) = csv.DictReader((tmp_path / "runs.csv").read_text(encoding="utf-8-sig").splitlines())
    assert f"\n{row['wrong']} wrong answers (" in run_command("run", *arguments, "--seed", row["night"]).stdout
    run_command("run", "level.yaml", "--seed", "OTHER", "--save", "b.capreplay")
    assert (
        json.loads(run_command("diff", "a.capreplay", "b.capreplay", "--json").stdout)["sides"][0]["wrong"] == charged
    )
    for name in ("report.html", "report.md"):
        run_command("report", "a.capreplay", "--out", name)
        assert "{kept} kept, {lost} lost".format(**result["ledger"]) in (tmp_path / name).read_text(encoding="utf-8")
