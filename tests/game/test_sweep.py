"""`capgame sweep`: which runs it makes, and the table of their results."""

from __future__ import annotations

import csv
from pathlib import Path

import pytest

from capgame.cli.app import run
from capgame.game.headless import run_level
from capgame.game.sweep import SweepResult, enumerate_points, expand_knob_values, sweep_seeds
from capgame.levels.catalogue import find_level
from capgame.render.report.spreadsheet import csv_line, summarize_sweep
from capgame.runtime.pools.base import WorkerLost
from capgame.strategies import STRATEGIES
from tests.support.command import capgame
from tests.support.quotes import QuotableText, is_not, quote, refusal
from tests.support.results import make_result

SMALL = Path(__file__).parents[1] / "authoring" / "lint" / "small.yaml"


@pytest.mark.parametrize(
    ("strategy", "knob", "text", "meant"),
    [
        ("quorum", "r", "2..4", ["2", "3", "4"]),
        ("quorum", "r", "3,1", ["3", "1"]),
        ("quorum", "sloppy", "off..on", ["off", "on"]),
        ("quorum", "timeout", "250ms..1s", ["250ms", "300ms", "500ms", "700ms", "900ms", "1s"]),
    ],
)
def test_knob_range_expands_to_every_value_in_it(strategy: str, knob: str, text: str, meant: list[str]) -> None:
    """For a duration, these are the knob's steps and both ends."""
    assert expand_knob_values(STRATEGIES[strategy].knobs[knob], text, ("n1", "n2", "n3")) == meant


def test_descending_knob_range_is_rejected() -> None:
    with refusal("console.a-range"):
        expand_knob_values(STRATEGIES["quorum"].knobs["r"], "4..2", ())


def test_sweep_has_one_run_per_combination() -> None:
    """The seeds are the level's own, followed by a fixed sequence."""
    level = find_level("r-plus-w")
    offers = [offer.name for offer in level.offers]
    wanted = list(enumerate_points(level, offers, {"r": "1..2"}, 3))
    assert len(wanted) == len(offers) * 2 * 3 == len({(one.offer, one.knobs, one.seed) for one in wanted})
    assert [one.seed for one in wanted[:3]] == sweep_seeds(level, 3) == sweep_seeds(level, 5)[:3]
    assert wanted[0].seed == level.seed


def test_offer_without_the_swept_knob_runs_once_for_comparison() -> None:
    """Its cell is empty. A knob that no offer has is rejected."""
    level, offers = find_level("the-cart-that-came-back"), ["dynamo-lww", "raft"]
    assert [(one.offer, one.knobs) for one in enumerate_points(level, offers, {"r": "2..3"}, 1)] == [
        ("dynamo-lww", (("r", "2"),)),
        ("dynamo-lww", (("r", "3"),)),
        ("raft", (("r", ""),)),
    ]
    with refusal(is_not("q", "console.a-knob-of", offers="dynamo-lww or raft")):
        list(enumerate_points(level, offers, {"q": "1"}, 1))


def test_sweep_csv_row_matches_the_result_of_run(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    table = tmp_path / "o.csv"
    asked = ["sweep", str(SMALL), "--strategies", "raft", "--seeds", "1", "--jobs", "1", "--move", "7s route eu n1"]
    assert run([*asked, "--out", str(table)]) == 0
    alone = run_level(find_level(str(SMALL)), strategy="raft", moves=["7s route eu n1"]).result
    with table.open(encoding="utf-8") as file:
        (row,) = csv.DictReader(file)
    assert (row["digest"], row["score"], row["outcome"]) == (alone.digest, str(alone.score), alone.outcome)
    assert str(alone.score) in capsys.readouterr().out


def test_sweep_summary_groups_the_seeds_of_a_setting() -> None:
    """A run without a result isn't counted."""
    level = find_level("r-plus-w")
    ran = [
        SweepResult(point, make_result(score=score))
        for point, score in zip(enumerate_points(level, ["two-and-two"], {}, 3), (7, 900, 30), strict=True)
    ]
    (summary,) = summarize_sweep([*ran, SweepResult(ran[0].point, None, "lost")])
    assert (summary.runs, summary.won, summary.scores) == (3, 3, (7, 30, 900))


def test_lost_sweep_run_is_reported_with_its_knobs_and_exit_code_3(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:

    def lose(*_: object, **__: object) -> None:
        raise WorkerLost

    monkeypatch.setattr("capgame.game.headless.run_level", lose)
    asked = ("--strategies", "raft", "--seeds", "1", "--jobs", "1", "--knob", "pre-vote=off")
    assert run(["sweep", str(SMALL), *asked]) == 3
    assert quote(
        "cli.sweep-no-result", point="…raft, pre-vote=off, " + quote("cli.night", seed="KIWI"), why=quote("pool.killed")
    ) in QuotableText(capsys.readouterr().err)


def test_csv_cell_that_looks_like_a_formula_is_escaped() -> None:
    assert csv_line(["=1+1", "a,b", -0.5]) == '\'=1+1,"a,b",-0.5\n'


@pytest.mark.slow
def test_a_play_whose_strategy_depends_on_the_night_has_one_row_for_each_strategy():
    lines = capgame("sweep", "rain-or-shine", "--play=reference", "--seeds=4", "--jobs=1").stdout.splitlines()
    rows = [line.split() for line in lines if line.startswith("rain-or-shine")]
    assert 1 < len(rows) == len({row[1] for row in rows})
    assert sum(int(row[4]) for row in rows) == 4
