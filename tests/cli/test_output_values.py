"""The values in the commands' JSON, CSV and tables, compared with runs that the commands had no part in.

Whole documents are compared, so a new key needs a source here. The level's figures all differ, so that none can stand
in for another.
"""

import csv
import json
import re
from collections import Counter
from functools import cache

import pytest

from capgame.authoring.search.frontier import search_frontier
from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.loader import load_text
from capgame.runtime.pools.base import InlinePool
from tests.support.command import capgame

pytestmark = pytest.mark.slow

SCENARIO = """
capgame: 1
id: seats
title: Seats
seed: OWL
cluster:
  regions:
    us: {nodes: n1 n2, clients: 3/s}
    eu: {nodes: n3, clients: 9/s}
strategies: {raft: {leader: n1}, crdt: {}}
workload: {kind: tickets, seats: 56, reserve: 60%, list: 40%}
duration: 14s
faults: [{at: 1s, for: 11s, cut: us | eu, page: 1s}]
moves: {budget: 1, refill: 1m, allow: [freeze], from: page}
"""
LEVEL = SCENARIO + "score: {model: eventual, uptime: 60%, correctness: 80%}\n"
FREEZE = ("8s freeze n3",)
PLAYERS = {"ada": ("crdt", FREEZE), "bo": ("crdt", ()), "cy": ("raft", ())}


@cache
def result_of(strategy, moves=(), seed="OWL"):
    return run_level(load_text(LEVEL), strategy=strategy, moves=moves, seed=seed).result


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    """The level, and each player's replay, history and JSON."""
    folder = tmp_path_factory.mktemp("outputs")
    (folder / "seats.yaml").write_text(LEVEL, encoding="utf-8")
    for name, (strategy, moves) in PLAYERS.items():
        files = f"--save={folder / name}.capreplay", f"--history={folder / name}.jsonl"
        choices = f"--strategy={strategy}", *(f"--move={move}" for move in moves)
        done = capgame("run", str(folder / "seats.yaml"), *choices, *files, "--json")
        assert done.returncode == 0
        (folder / f"{name}.json").write_text(done.stdout, encoding="utf-8")
    return folder


@pytest.fixture(autouse=True)
def _in_folder(folder, monkeypatch):
    monkeypatch.chdir(folder)


def document(*words, exit_code=0):
    done = capgame(*words, "--json")
    assert done.returncode == exit_code, done.stderr
    return json.loads(done.stdout)


def table(*words):
    return [re.split(r"  +", line.strip()) for line in capgame(*words).stdout.splitlines()]


def assert_csv_equals(path, rows):
    with path.open(encoding="utf-8-sig", newline="") as file:
        assert list(csv.DictReader(file)) == [{key: str(value) for key, value in row.items()} for row in rows]


def saved_document(folder, name):
    saved = json.loads((folder / f"{name}.json").read_text(encoding="utf-8"))
    del saved["wall_s"]
    return saved


def history_events(folder, name):
    _, *events = map(json.loads, (folder / f"{name}.jsonl").read_text(encoding="utf-8").splitlines())
    return [event for event in events if event["process"] != "nemesis"]


def percent(cell):
    return pytest.approx(float(cell.removesuffix("%")) / 100, abs=0.001)


def test_the_figures_of_the_level_differ():
    result = result_of("crdt", FREEZE)
    figures = result.score, result.uptime.points, result.truth.points, result.uptime.value, result.truth.value
    assert len({*figures, result.stars}) == 6
    assert result.counts
    assert len({result_of(*play).score for play in PLAYERS.values()}) == 3


@pytest.mark.parametrize("name", PLAYERS)
def test_run_agrees_with_its_history_and_its_level(folder, name):
    run, result = saved_document(folder, name), result_of(*PLAYERS[name])
    uptime, truth = run["uptime"], run["truth"]
    sent = Counter(event["at_us"] // 10**6 for event in history_events(folder, name) if event["type"] == "invoke")
    offered = sum(sent[second] for second in range(14))
    assert [row["offered"] for row in run["timeline"]] == [sent[second] for second in range(14)]
    for status in ("offered", "in_time", "late", "refused", "unanswered"):
        assert uptime[status] == sum(row[status] for row in run["timeline"])
    assert uptime["spent"] == offered - uptime["in_time"] == sum(refusal["count"] for refusal in run["refusals"])
    assert truth["spent"] == sum(anomaly["price"] for anomaly in run["anomalies"])
    for budget, slo in ((uptime, 0.6), (truth, 0.8)):
        expected = slo, offered * (1 - slo), 1 - budget["spent"] / offered
        assert (budget["slo"], budget["budget"], budget["value"]) == pytest.approx(expected)
    assert run["counts"] == Counter(anomaly["kind"] for anomaly in run["anomalies"])
    assert (run["outcome"] == "won") == (uptime["value"] >= 0.6 and truth["value"] >= 0.8)
    assert (run["seed"], run["offer"], run["score"], run["stars"]) == ("OWL", result.offer, result.score, result.stars)


def test_replay_repeats_the_document_of_the_run(folder):
    assert document("replay", "ada.capreplay") == saved_document(folder, "ada")
    assert document("replay", "bo.capreplay", "cy.capreplay")["replays"] == [
        {"name": f"{name}.capreplay", "verified": True, "result": saved_document(folder, name)} for name in ("bo", "cy")
    ]


def test_frontier_reports_each_offer_left_alone(folder):
    keys = "offer", "strategy", "outcome", "score", "stars", "uptime", "truth", "cause"
    offers = [{key: saved_document(folder, name)[key] for key in keys} for name in ("cy", "bo")]
    assert document("frontier", "seats.yaml") == {"level": "seats", "seed": "OWL", "offers": offers, "crashes": []}
    assert [[*row[:3], *map(percent, row[3:])] for row in table("frontier", "seats.yaml")[1:]] == [
        [offer["offer"], offer["outcome"], str(offer["score"]), offer["uptime"]["value"], offer["truth"]["value"]]
        for offer in offers
    ]


@pytest.mark.soak
def test_search_reports_ordinary_runs_and_the_targets_that_it_prints(monkeypatch):
    def night(play, seed):
        result = result_of(play["strategy"], tuple(play["moves"]), seed)
        figures = {"uptime": result.uptime.value, "correctness": result.truth.value, "counts": result.counts}
        return {"seed": seed, "won": result.won, "stars": result.stars, "score": result.score, **figures}

    command = "frontier", "seats.yaml", "--search", "--jobs=1"
    found = search_frontier(load_text(LEVEL), InlinePool(), budget=12, seed_count=1)
    monkeypatch.setattr("capgame.cli.frontier_search.search_frontier", lambda *_, **__: found)  # one search for both
    monkeypatch.setattr("capgame.cli.frontier_search._can_write", lambda _: False)  # so that it prints the keys
    search, text = document(*command), capgame(*command).stdout
    proposed = load_text(SCENARIO + text[text.index("score:\n") :])
    uptime, correctness = proposed.score.uptime_ppm / 10**6, proposed.score.truth_ppm / 10**6
    assert uptime != correctness
    targets = {"uptime": uptime, "correctness": correctness, "stars": [*proposed.score.stars]}
    assert search["targets"] == targets | {"winning_offers": ["crdt"]}
    header = {"level": "seats", "seeds": ["OWL"], "budget": 12, "runs": 12, "exhausted": False, "obstacle": None}
    assert {key: search[key] for key in header} == header
    for point in search["frontier"]:
        assert point == {"strategy": point["strategy"], "knobs": {}, "moves": point["moves"], **night(point, "OWL")}
    frontier = [(point["strategy"], point["moves"]) for point in search["frontier"]]
    claims = {play.name: [*play.expect] for play in proposed.plays}
    for play in search["plays"]:
        assert play["nights"] == [night(play, "OWL")]
        assert play["on_frontier"] == ((play["strategy"], play["moves"]) in frontier)
        assert play["expect"] == claims[play["name"]]


def test_sweep_reports_each_run_with_the_worst_and_the_median(tmp_path):
    command = "sweep", "seats.yaml", "--strategies=crdt", f"--move={FREEZE[0]}", "--seeds=3", "--jobs=1"
    rows = document(*command, f"--out={tmp_path / 'runs.csv'}")["runs"]
    results = [result_of("crdt", FREEZE, seed) for seed in dict.fromkeys(row["night"] for row in rows)]
    assert rows == [
        {
            "level": "seats",
            "night": result.seed,
            "strategy": "crdt",
            "outcome": result.outcome,
            "stars": result.stars,
            "score": result.score,
            "uptime": round(result.uptime.value, 6),
            "truth": round(result.truth.value, 6),
            "wrong": len(result.anomalies),
            "digest": result.digest,
            "note": "",
            "cause": "",
            "cause_forced": False,
            "failed": result.uptime.late + result.uptime.refused + result.uptime.unanswered,
            "median_us": result.latency.median_us,
            "p99_us": result.latency.p99_us,
            "rank": 1,
            "worst_score": min(other.score for other in results),
        }
        for result in results
    ]
    assert_csv_equals(tmp_path / "runs.csv", rows)
    offer, won, *figures = table(*command)[-1]
    assert [offer, won] == ["crdt", tr("cli.won-of", won=sum(result.won for result in results), runs=3)]
    worst_and_median = [share for key in ("uptime", "truth") for share in sorted(row[key] for row in rows)[:2]]
    assert [*map(percent, figures[:4])] == worst_and_median
    assert [*map(int, figures[4:])] == sorted(result.score for result in results)


def test_rank_reports_each_run_best_first(tmp_path):
    results = {name: result_of(*play) for name, play in PLAYERS.items()}
    rows = [
        {
            "rank": 1 + sum(other.score > result.score for other in results.values()),
            "who": name,
            "score": result.score,
            "stars": result.stars,
            "outcome": result.outcome,
            "uptime": result.uptime.points,
            "truth": result.truth.points,
            "level": tr("records.their-own", id="seats", hash=result.level.hash[:4]),
            "night": "OWL",
            "strategy": result.offer,
            "moves": len(PLAYERS[name][1]),
            "source": f"{name}.capreplay",
            "decisions": "freeze n3 at 0:08" if name == "ada" else "",
            **dict.fromkeys(("note", "night of", "price", "knobs", "not offered", "assisted"), ""),
        }
        for name, result in sorted(results.items(), key=lambda pair: -pair[1].score)
    ]
    command = "rank", "cy.capreplay", "ada.capreplay", "bo.capreplay", "--jobs=1"
    ranking = document(*command, f"--csv={tmp_path / 'ranking.csv'}")
    assert ranking == {"format": "capgame-ranking-1", "runs": rows, "skipped": []}
    assert_csv_equals(tmp_path / "ranking.csv", rows)
    shown = "rank", "score", "outcome", "level", "night", "strategy", "moves", "who"
    printed = table(*command)
    assert [row for row in printed if row[0].isdigit()] == [[str(row[key]) for key in shown] for row in rows]
    assert ["freeze n3 at 0:08"] in printed


def test_diff_counts_from_the_second_in_which_the_runs_part():
    def side(moves):
        result = result_of("crdt", moves)
        return {
            "level": "seats",
            "night": "OWL",
            "offer": "crdt",
            "outcome": result.outcome,
            "stars": result.stars,
            "score": result.score,
            "uptime": result.uptime.points,
            "truth": result.truth.points,
            "did": [*moves],
            "own": [*moves],
            "unserved": sum(row.offered - row.in_time for row in result.timeline[8:]),
            "wrong": sum(row.wrong for row in result.timeline[8:]),
        }

    command, sides = ("diff", "ada.capreplay", "bo.capreplay"), [side(FREEZE), side(())]
    assert document(*command) == {"format": "capgame-diff-1", "second": 9, "sides": sides, "apart": []}
    printed = table(*command)
    assert printed[4:6] == [[f"A: {FREEZE[0]}"], [f"B: {tr('pages.diff-no-other')}"]]
    uptimes = [result_of("crdt", moves).uptime for moves in (FREEZE, ())]
    assert ["FAILED REQUESTS", *(f"{uptime.spent} (max {int(uptime.budget)})" for uptime in uptimes)] in printed


@pytest.mark.parametrize(("name", "verdict", "exit_code"), [("cy", "valid", 0), ("bo", "invalid", 1)])
def test_check_counts_the_operations_of_the_history(folder, name, verdict, exit_code):
    checked = document("check", f"{name}.jsonl", exit_code=exit_code)
    events = Counter((event["f"], event["type"]) for event in history_events(folder, name))
    assert (checked["history"], checked["verdict"]) == (f"{name}.jsonl", verdict)
    assert checked["operations"] == sum(count for (_, kind), count in events.items() if kind == "invoke")
    assert checked["by_f"] == {f: {kind: events[f, kind] for kind in ("ok", "fail", "info")} for f, _ in events}
    assert checked["counts"].get("oversold") == result_of(*PLAYERS[name]).counts.get("oversold")


def test_levels_describes_a_level_as_its_file_does(tmp_path):
    text = LEVEL + "act: 2\nnumber: 41\nteaches: Seats run out.\n"
    (tmp_path / "seats.yaml").write_text(text, encoding="utf-8")
    levels = {level["id"]: level for level in document("levels", f"--levels={tmp_path}")["levels"]}
    expected = {
        "title": "Seats",
        "act": 2,
        "number": 41,
        "teaches": "Seats run out.",
        "strategies": ["raft", "crdt"],
        "moves": ["freeze"],
        "duration_us": 14_000_000,
        "seed": "OWL",
        "hash": load_text(text).hash,
        "shipped": False,
    }
    assert {key: levels["seats"][key] for key in expected} == expected
