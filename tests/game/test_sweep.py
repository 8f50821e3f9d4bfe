"""`capgame sweep`: which runs it makes, and the table of their results."""

from __future__ import annotations

import csv
from pathlib import Path

import pytest

from capgame.api.levels import find_play
from capgame.cli.app import run
from capgame.game.headless import run_level
from capgame.game.sweep.knob_values import expand_knob_values
from capgame.game.sweep.plan import SweepRequest, plan_sweep, sweep_seeds
from capgame.game.sweep.ranking import rank_designs
from capgame.game.sweep.running import SweepResult
from capgame.levels.catalogue import find_level
from capgame.levels.placement import RegionKnob
from capgame.render.report.spreadsheet import csv_line
from capgame.runtime.pools.base import WorkerLost
from capgame.strategies import STRATEGIES
from capgame.strategies.knob import Choice, Knob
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
        ("quorum", "sloppy", "all", ["off", "on"]),
        ("quorum", "r", "all", ["1", "2", "3"]),
        ("raft", "reads", "all", ["log", "index", "lease", "local"]),
        ("raft", "leader", "all", ["n1", "n2", "n3"]),
    ],
)
def test_knob_range_expands_to_every_value_in_it(strategy: str, knob: str, text: str, meant: list[str]) -> None:
    """For a duration, these are the knob's steps and both ends."""
    assert expand_knob_values(STRATEGIES[strategy].knobs[knob], text, ("n1", "n2", "n3")) == meant


@pytest.mark.parametrize(
    "knob",
    [
        Choice(name="acks", help="", default="one", words=("one", "all")),
        RegionKnob(name="leader", help="", default="", regions=("east", "all")),
    ],
)
def test_a_value_called_all_keeps_its_meaning(knob: Knob) -> None:
    assert expand_knob_values(knob, "all", ("n1",)) == ["all"]


def test_all_is_rejected_for_a_duration() -> None:
    with refusal("sweep.too-many-values"):
        expand_knob_values(STRATEGIES["quorum"].knobs["timeout"], "all", ())


def test_descending_knob_range_is_rejected() -> None:
    with refusal("console.a-range"):
        expand_knob_values(STRATEGIES["quorum"].knobs["r"], "4..2", ())


def test_sweep_has_one_run_per_combination() -> None:
    """The seeds are the level's own, followed by a fixed sequence."""
    level = find_level("r-plus-w")
    offers = [offer.name for offer in level.offers]
    wanted = plan_sweep(level, SweepRequest(knobs={"r": "1..2"}, seeds=3)).points
    assert len(wanted) == len(offers) * 2 * 3 == len({(one.offer, one.knobs, one.seed) for one in wanted})
    assert [one.seed for one in wanted[:3]] == sweep_seeds(level, 3) == sweep_seeds(level, 5)[:3]
    assert wanted[0].seed == level.seed


def test_offer_without_the_swept_knob_runs_once_for_comparison() -> None:
    """Its cell is empty. A knob that no offer has is rejected."""
    level, offers = find_level("the-cart-that-came-back"), ("dynamo-lww", "raft")
    plan = plan_sweep(level, SweepRequest(offers, {"r": "2..3"}, seeds=1))
    assert [(point.offer, point.knobs) for point in plan.points] == [
        ("dynamo-lww", (("r", "2"),)),
        ("dynamo-lww", (("r", "3"),)),
        ("raft", (("r", ""),)),
    ]
    with refusal(is_not("q", "console.a-knob-of", offers="dynamo-lww or raft")):
        plan_sweep(level, SweepRequest(offers, {"q": "1"}))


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
    plan = plan_sweep(find_level("r-plus-w"), SweepRequest(("two-and-two",), seeds=4))
    results = [*(make_result(score=score) for score in (900, 7, 30)), None]
    (design,) = rank_designs(plan, list(map(SweepResult, plan.points, results, strict=True)))
    assert (len(design.results), design.wins, design.worst.score, design.rank) == (3, 3, 7, None)


def test_designs_are_ranked_by_their_worst_run_and_an_unfinished_one_is_last() -> None:
    """Of two designs with the same worst score, the one with the higher total is better."""
    plan = plan_sweep(find_level("r-plus-w"), SweepRequest(("two-and-two",), {"r": "all", "sloppy": "all"}, seeds=2))
    scores = (990, 300, 600, 610, 700, 600, 1000)
    runs = [SweepResult(point, make_result(score=score)) for point, score in zip(plan.points, scores, strict=False)]
    ranked = [(design.rank, [result.score for result in design.results]) for design in rank_designs(plan, runs)]
    assert ranked == [(1, [700, 600]), (2, [600, 610]), (3, [990, 300]), (None, [1000])]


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
    offers = [offer.name for offer in find_level("rain-or-shine").offers]
    rows = [words for words in map(str.split, lines) if words and words[0] in offers]
    assert 1 < len(rows) == len({row[0] for row in rows})
    assert sum(int(row[3]) for row in rows) == 4


def test_a_play_whose_strategy_depends_on_the_night_is_one_design_with_its_runs_in_order() -> None:
    level = find_level("rain-or-shine")
    plan = plan_sweep(level, SweepRequest(play=find_play(level, "reference", {}), seeds=4))
    (design,) = rank_designs(plan, [SweepResult(point, make_result()) for point in plan.points])
    assert len(design.offers) > 1
    assert [run.point.seed for run in design.runs] == sweep_seeds(level, 4)
