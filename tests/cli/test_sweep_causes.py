"""`capgame sweep` with `--cause`, with `all` as a knob's value, and on a drill."""

from __future__ import annotations

import csv
import json
import re
import shlex
from math import comb
from pathlib import Path
from textwrap import dedent

import pytest

from capgame.cli.arguments import EXIT_INTERRUPTED
from capgame.game import headless
from capgame.game.headless import run_level
from capgame.game.sweep.plan import SweepRequest, plan_sweep
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.render.text import text_width
from tests.support.command import CommandResult, capgame
from tests.support.quotes import quote, refusal

REGIONS = ("east", "west", "eu")
BASE = """\
capgame: 1
id: shops
cluster:
  regions:
    east: {nodes: n1 n2 n3, clients: 4/s}
    west: {clients: 2/s}
    eu: {clients: 1/s}
plan: {place: on}
strategies: {majority: {}, raft: {leader: east}, crdt: {}}
workload: {kind: register, retry: 2}
deadline: 2s
duration: 8s
moves: {allow: [freeze]}
score: {uptime: 60%}
"""
OUTAGE = BASE + "faults: [{at: 1s, for: 6s, crash: east or west or eu}]\n"
CAUSES = (
    BASE
    + """\
causes: {calm: {was: Nothing.}, dark: {was: An outage.}, split: {was: A cut.}}
faults: [{at: 1s, for: 6s, crash: east, if: dark}, {at: 2s, for: 4s, cut: east | west eu, if: split}]
"""
)
DRILL = CAUSES + "drill: on\n"
ALL_PLACES = ("--strategies=majority", "--knob=place=all", "--cause=all")


@pytest.fixture(autouse=True)
def own_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("COLUMNS", "80")


def sweep(text: str, *words: str) -> CommandResult:
    Path("shops.yaml").write_text(text, encoding="utf-8")
    return capgame("sweep", "shops.yaml", "--jobs=1", *words)


def runs(text: str, *words: str) -> list[dict]:
    return json.loads(sweep(text, *words, "--json").stdout)["runs"]


def rows_by_rank(output: str) -> dict[str, list[str]]:
    """Return the cells of each row, joined across the table's blocks."""
    rows: dict[str, list[str]] = {}
    for rank, cells in re.findall(r"^ *(\d+|\?)  (.*)", output, re.MULTILINE):
        rows.setdefault(rank, []).extend(cells.split())
    return rows


def plan_for(text: str, offer: str, **knobs: str):
    return plan_sweep(load_text(text), SweepRequest((offer,), knobs, seeds=1))


@pytest.mark.parametrize("machines", [3, 5])
def test_numbers_of_placements_and_of_impossible_leaders_follow_the_formula(machines):
    text = OUTAGE.replace("n1 n2 n3", " ".join(f"n{number + 1}" for number in range(machines)))
    placements = comb(machines + 2, 2)
    without_one_region = machines + 1
    assert len({point.knobs for point in plan_for(text, "raft", place="all").points}) == placements
    plan = plan_for(text, "raft", place="all", leader="all")
    assert (len(plan.points), plan.skipped) == (3 * (placements - without_one_region), 3 * without_one_region)


def test_all_placements_keep_the_levels_limit():
    plan = plan_for(OUTAGE.replace("place: on", "place: {max: {west: 1, eu: 0}}"), "crdt", place="all")
    assert [point.chosen["place"] for point in plan.points] == ["east:3 west:0 eu:0", "east:2 west:1 eu:0"]


def test_all_leaders_leave_out_the_server_that_locks_protect():
    level = find_level("the-long-nap")
    plan = plan_sweep(level, SweepRequest(knobs={"leader": "all"}, seeds=1))
    assert "shop" in level.cluster.nodes
    assert {point.chosen["leader"] for point in plan.points if point.chosen} == {"n1", "n2", "n3"}


def test_an_impossible_pair_is_an_error_only_if_the_offer_has_no_other():
    assert plan_for(OUTAGE, "raft", place="0-3-0,1-1-1", leader="east").skipped == 1
    with refusal("placement.a-used-region"):
        plan_sweep(load_text(OUTAGE), SweepRequest(knobs={"place": "0-3-0", "leader": "east"}))


@pytest.mark.parametrize(
    ("text", "causes", "scenarios", "seeds"),
    [
        (CAUSES, (), (), 10),
        (CAUSES, ("split", "all"), ("split", "calm", "dark"), 1),
        (CAUSES.replace("crash: east", "crash: east or eu"), ("dark",), ("dark/east", "dark/eu"), 1),
        (DRILL, (), ("calm", "dark", "split"), 1),
        (DRILL, ("dark",), ("dark",), 1),
        (BASE, ("all",), ("",), 1),
    ],
    ids=["by seed", "all", "alternatives", "drill", "part of a drill", "no causes"],
)
def test_scenarios_and_default_seeds(text, causes, scenarios, seeds):
    plan = plan_sweep(load_text(text), SweepRequest(("crdt",), causes=causes))
    assert (plan.scenarios, len(plan.seeds), plan.seeds[0]) == (scenarios, seeds, plan.level.seed)
    assert len(plan.points) == max(1, len(scenarios)) * seeds


@pytest.mark.parametrize(
    ("words", "named"),
    [
        (("--cause=calm,drak",), "dark"),
        (("--cause=all", "--move=3s freeze n1 if drak"), "dark"),
        (("--cause=all", "--move=page 5 + 1s freeze n1"), "page 5"),
        (("--cause=all", "--move=9s freeze n1 if split"), "8s"),
        (("--cause=all", "--move=3s restart n1 if split"), "restart"),
    ],
)
def test_bad_input_is_refused_before_any_run(words, named, monkeypatch):
    monkeypatch.delattr(headless, "run_level")
    result = sweep(CAUSES, *words)
    assert (result.returncode, result.stdout) == (2, "")
    assert named in result.stderr


@pytest.mark.slow
def test_table_agrees_with_single_runs_and_with_a_count_of_machines():
    """Each reference run is of a level that has only that outage."""
    output = sweep(OUTAGE, *ALL_PLACES).stdout
    rows = list(rows_by_rank(output).values())
    assert len(rows) == 10
    for _, place, *cells, worst, median, _ in rows:
        levels = [load_text(OUTAGE.replace("east or west or eu", region)) for region in REGIONS]
        alone = [run_level(level, knobs={"place": place}).result for level in levels]
        failed = [result.uptime.late + result.uptime.refused + result.uptime.unanswered for result in alone]
        assert [cell.rstrip("*!") for cell in cells] == [f"{count}/0" for count in failed]
        assert [cell.endswith("!") for cell in cells] == [int(count) >= 2 for count in place.split("-")]
        assert int(worst.rstrip("!")) == min(result.score for result in alone)
        assert int(median.replace(",", "")) == pytest.approx(
            max(result.latency.median_us for result in alone) / 1000, abs=0.5
        )
    scores = [int(row[-3].rstrip("!")) for row in rows]
    assert (rows[0][1], scores) == ("1-1-1", sorted(scores, reverse=True))


@pytest.mark.slow
def test_a_cell_has_its_worst_seed_and_the_answer_times_are_the_calm_ones():
    words = "--strategies=crdt", "--knob=place=1-1-1", "--seeds=3"
    made = runs(DRILL, *words)
    (row,) = rows_by_rank(sweep(DRILL, *words).stdout).values()
    by_cause = [[run for run in made if run["cause"] == cause] for cause in ("calm", "dark", "split")]
    worst = [min(part, key=lambda run: run["score"]) for part in by_cause]
    assert worst != [part[0] for part in by_cause]
    assert [cell.rstrip("*!") for cell in row[2:5]] == [f"{run['failed']}/{run['wrong']}" for run in worst]
    assert int(row[-1]) == pytest.approx(max(run["p99_us"] for run in by_cause[0]) / 1000, abs=0.5)


@pytest.mark.slow
def test_a_long_table_is_cut_on_screen_and_whole_in_the_csv():
    output = sweep(OUTAGE, "--strategies=majority,crdt", "--knob=place=all", "--cause=all", "--out=all.csv").stdout
    with Path("all.csv").open(encoding="utf-8-sig") as file:
        written = list(csv.DictReader(file))
    assert [int(row["rank"]) for row in written] == [rank for rank in range(1, 21) for _ in REGIONS]
    shown = rows_by_rank(output)
    assert {row[0] for row in shown.values()} == {"majority", "crdt"}
    assert quote("sweep.cut-in", count=20 - len(shown), file="all.csv") in output
    for rank, row in shown.items():
        cells = [f"{run['failed']}/{run['wrong']}" for run in written if run["rank"] == rank]
        assert [cell.rstrip("*!") for cell in row[2:5]] == cells


@pytest.mark.slow
def test_each_run_keeps_its_cause_and_whether_it_was_forced():
    drawn = runs(CAUSES, "--strategies=crdt", "--seeds=3")
    assert [run["cause_forced"] for run in drawn] == [False] * 3
    every = runs(CAUSES, "--strategies=crdt", "--seeds=3", "--cause=all")
    unforced = [(run["night"], run["cause"], run["digest"]) for run in every if not run["cause_forced"]]
    assert (len(every), unforced) == (9, [(run["night"], run["cause"], run["digest"]) for run in drawn])


@pytest.mark.slow
@pytest.mark.parametrize("text", [CAUSES, DRILL], ids=["causes", "drill"])
def test_a_move_is_made_only_under_its_cause_and_where_its_page_rings(text):
    moves = "page 1 + 1s freeze n1", "5s freeze n2 if split"
    play = f"plays: [{{name: ours, strategy: crdt, moves: [{', '.join(moves)}], expect: [outcome is won]}}]\n"
    made = {"calm": [], "dark": ["page 1 + 1s freeze n1"], "split": ["page 1 + 1s freeze n1", "5s freeze n2"]}
    level = load_text(text)
    alone = [run_level(level, strategy="crdt", cause=cause, moves=made[cause]).result.digest for cause in made]
    typed = runs(text, "--cause=all", "--strategies=crdt", *(f"--move={move}" for move in moves))
    assert [run["digest"] for run in typed] == alone
    play = play.replace("freeze n1,", "freeze n1 if dark or split,")
    assert [run["digest"] for run in runs(text + play, "--cause=all", "--play=ours")] == alone


@pytest.mark.slow
def test_an_interrupted_design_has_no_rank(monkeypatch):
    """The design 1-1-1 wins both of the runs that it gets, and the finished design loses one."""
    started = []

    def interrupt_the_sixth(*arguments, **options):
        started.append(options)
        if len(started) == 6:
            raise KeyboardInterrupt
        return run_level(*arguments, **options)

    monkeypatch.setattr(headless, "run_level", interrupt_the_sixth)
    result = sweep(OUTAGE, "--strategies=majority", "--knob=place=3-0-0,1-1-1", "--cause=all", "--out=part.csv")
    assert result.returncode == EXIT_INTERRUPTED
    rows = rows_by_rank(result.stdout)
    assert (rows["1"][1], rows["?"][1], rows["?"][4:]) == ("3-0-0", "1-1-1", ["?"] * 4)
    assert quote("sweep.best-so-far", design="majority, place=3-0-0") in result.stdout
    with Path("part.csv").open(encoding="utf-8-sig") as file:
        assert [row["rank"] for row in csv.DictReader(file)] == ["1", "1", "1", "", ""]


@pytest.mark.slow
@pytest.mark.parametrize(("text", "scenarios"), [(DRILL, 3), (CAUSES, 0)], ids=["whole drill", "worst cause"])
def test_the_printed_command_repeats_the_best_designs_worst_score(text, scenarios):
    output = sweep(text, "--strategies=raft", "--knob=place=3-0-0,1-1-1", "--cause=all", "--seeds=2").stdout
    assert "--knob leader=all" in output
    (command,) = re.findall(r"capgame (run .*)", output)
    result = json.loads(capgame(*shlex.split(command), "--json").stdout)
    assert result["score"] == int(rows_by_rank(output)["1"][-3].rstrip("!"))
    assert len(result["scenarios"]) == scenarios


@pytest.mark.slow
def test_the_printed_play_passes_until_a_machine_is_moved():
    output = sweep(OUTAGE, "--strategies=raft", "--knob=place=3-0-0,1-1-1", "--cause=all").stdout
    keys = dedent(output[output.index("    drill: on") :])
    for place, exit_code in (("1-1-1", 0), ("2-1-0", 1)):
        Path("shops.yaml").write_text(OUTAGE + keys.replace("1-1-1", place), encoding="utf-8")
        assert capgame("run", "shops.yaml", "--play", "our design").returncode == exit_code


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "zh_CN"])
def test_twelve_long_causes_fit_in_80_columns(language):
    names = [f"the-{letter * 4}-region-loses-power" for letter in "abcdefghijk"] + ["z" * 24]
    causes = ", ".join(f"{name}: {{was: Nothing.}}" for name in names)
    text = f"{BASE}drill: on\ncauses: {{{causes}}}\n".replace("8s", "2s")
    output = sweep(text, "--strategies=crdt", f"--lang={language}").stdout
    assert max(text_width(line) for line in output.splitlines() if not line.startswith("      - ")) <= 80
    assert sum("/" in cell for cell in rows_by_rank(output)["1"]) == 12
    assert all(letter * 4 in output for letter in "abcdefghijk")


@pytest.mark.slow
def test_the_worst_uptime_stands_beside_a_median_that_hides_an_outage():
    words = "--strategies=majority", "--knob=place=0-3-0,1-1-1", "--seeds=7"
    output = sweep(OUTAGE, *words).stdout
    lucky, spread = (
        [float(share) for share in re.findall(r"([\d.]+)%", line)] for line in output.splitlines() if "majority" in line
    )
    assert lucky[0] < 60 < spread[0]
    assert lucky[1] == 100
    assert "--cause all" in output
