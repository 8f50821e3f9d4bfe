"""Replays, codes, rankings, reports and saves of drills and of runs with a forced cause."""

import json

import pytest

import capgame
from capgame.analyses.drills import scenario_jobs
from capgame.analyses.reruns.steps import finish
from capgame.cli.commands import try_run
from capgame.errors import NotVerified
from capgame.game.headless import RunChoices
from capgame.game.runs import PlannedRun
from capgame.game.scenarios import drill_result
from capgame.i18n import tr
from capgame.levels.scenarios import without_forced_cause
from capgame.records.progress import Progress
from capgame.records.share_code import decode_run
from tests.support.command import capgame as command
from tests.support.drills import NAMED_CAUSES, NAMED_DRILL, SHORTHAND_DRILL
from tests.support.quotes import quote

pytestmark = pytest.mark.slow

RUNBOOK = ["page 1 + 1s route eu n4", "0:05 route west n5 if west-down"]
RUNS = {
    "drill": {"level": NAMED_DRILL, "moves": RUNBOOK},
    "stopped drill": {"level": NAMED_DRILL, "moves": RUNBOOK, "until": "4500ms"},
    "shorthand": {"level": SHORTHAND_DRILL, "knobs": {"place": "2-2-1"}, "seed": "OAK"},
    "first scenario": {"level": NAMED_DRILL, "cause": "calm"},
    "forced": {"level": NAMED_CAUSES, "cause": "west-down", "moves": RUNBOOK},
}


def saved(folder, name, **arguments):
    return capgame.run(**arguments).save_replay(folder / f"{name}.capreplay")


@pytest.mark.parametrize("name", RUNS)
def test_a_replay_and_a_code_give_the_same_result(name, tmp_path):
    result = capgame.run(**RUNS[name])
    code = result.share_code()
    assert code.startswith("cap2:")
    for recording in (result.save_replay(tmp_path / "run.capreplay"), code, code.removeprefix("cap2:").lower()):
        assert capgame.verify(recording).to_dict() == result.to_dict()


def test_a_drill_holds_its_moves_once(tmp_path):
    lines = saved(tmp_path, "drill", **RUNS["drill"]).read_text().splitlines()
    assert [line for line in lines if line.startswith(("move:", "cause:"))] == [f"move: {move}" for move in RUNBOOK]
    assert list(decode_run(capgame.run(**RUNS["drill"]).share_code()).moves) == RUNBOOK


def test_a_run_with_the_cause_of_its_seed_keeps_the_first_formats(tmp_path):
    result = capgame.run(NAMED_CAUSES, cause="calm")
    assert result.share_code() == capgame.run(NAMED_CAUSES).share_code()
    assert result.share_code().startswith("cap1:")
    assert result.save_replay(tmp_path / "run.capreplay").read_text().startswith("capgame replay 1\n")


@pytest.mark.parametrize("name", ["first scenario", "forced"])
def test_an_easy_cause_cannot_pass_for_a_score_without_its_line(name, tmp_path):
    text = saved(tmp_path, "run", **RUNS[name]).read_text()
    forged = "\n".join(line for line in text.split("\n") if not line.startswith("cause:"))
    with pytest.raises((NotVerified, capgame.BadInput)):
        capgame.verify(forged)


@pytest.mark.soak
def test_a_ranking_leaves_out_forced_causes(tmp_path):
    saved(tmp_path, "ada", level=NAMED_DRILL)
    saved(tmp_path, "bob", level=NAMED_DRILL, knobs={"place": "2-2-1"})
    saved(tmp_path, "cy", **RUNS["first scenario"])
    saved(tmp_path, "di", **RUNS["forced"])
    done = command("rank", str(tmp_path))
    assert [line.split()[-1] for line in done.stdout.splitlines() if line[:1].isdigit()] == ["bob", "ada"]
    assert quote("drill.not-ranked", cause="calm") in done.stdout
    assert quote("drill.not-ranked", cause="west-down") in done.stdout


def test_a_forced_cause_is_never_saved(tmp_path):
    progress = Progress(tmp_path)
    progress.record(capgame.run(**RUNS["first scenario"]))
    progress.record(capgame.run(**RUNS["forced"]))
    assert not progress.best("three-regions").played
    progress.record(capgame.run(NAMED_CAUSES, cause="calm"))
    assert progress.best("three-regions").won


def test_a_report_lists_the_scenarios_and_shows_the_worst(tmp_path):
    replay = saved(tmp_path, "drill", level=NAMED_DRILL)
    outputs = [tmp_path / f"drill.{suffix}" for suffix in ("md", "html")]
    assert command("report", str(replay), *(word for path in outputs for word in ("--out", str(path)))).returncode == 0
    markdown, page = (path.read_text(encoding="utf-8") for path in outputs)
    rows = [line.split(" | ")[0] for line in markdown.splitlines() if "(max " in line and line.startswith("| ")]
    assert rows[:3] == ["| calm", "| east-down", "| west-down"]
    assert "EAST down" in markdown
    assert "WEST down" not in markdown
    assert ">west-down<" in page


@pytest.mark.soak
def test_drills_that_differ_outside_their_worst_scenario_are_not_called_identical(tmp_path):
    idle = saved(tmp_path, "idle", level=NAMED_DRILL)
    busy = saved(tmp_path, "busy", level=NAMED_DRILL, moves=RUNBOOK[1:])
    assert quote("drill.diff-elsewhere") in command("diff", str(idle), str(busy)).stdout
    assert json.loads(command("diff", str(idle), str(busy), "--json").stdout)["apart"] == ["scenarios"]
    assert quote("pages.diff-same") in command("diff", str(idle), str(idle)).stdout


@pytest.mark.parametrize("cause", [None, "east-down"])
def test_only_a_single_scenario_is_compared_with_other_plays(tmp_path, cause):
    replay = saved(tmp_path, "drill", level=NAMED_DRILL, cause=cause)
    outputs = [tmp_path / "drill.md", tmp_path / "drill.html"]
    assert command("report", str(replay), *(word for path in outputs for word in ("--out", str(path)))).returncode == 0
    markdown, html = (path.read_text(encoding="utf-8") for path in outputs)
    is_compared = cause is not None
    assert ("1. majority" in markdown) == is_compared
    assert [tr("overview.chart") in text for text in (markdown, html)] == [is_compared] * 2


@pytest.mark.parametrize(("their_cause", "is_compared"), [(None, True), ("calm", False)])
def test_try_compares_the_best_test_with_a_whole_drill_whatever_its_worst_scenario(
    tmp_path, monkeypatch, their_cause, is_compared
):
    theirs = saved(tmp_path, "theirs", level=NAMED_DRILL, cause=their_cause)

    def play(_options, *, level, on_over, **_):
        design = PlannedRun(without_forced_cause(level), RunChoices(knobs=(("place", "1-2-2"), ("leader", "west"))))
        on_over(drill_result([finish(job.steps()) for job in scenario_jobs(design).values()], ()))
        return 0

    monkeypatch.setattr(try_run, "has_terminal", lambda: True)
    monkeypatch.setattr(try_run, "open_game", play)
    printed = " ".join(command("try", str(theirs)).stdout.split())
    assert (f"{tr('drill.worst-scenario')} east-down west-down" in printed) == is_compared
    assert bool(printed) == is_compared
