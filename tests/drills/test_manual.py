"""The examples of docs/drills.md work on the drill that docs/levels.md builds."""

import re
import shlex
from pathlib import Path

import pytest

from capgame.analyses.reruns.trials import run_play
from capgame.i18n import tr
from capgame.levels.loader import load_text
from capgame.levels.scenarios import scenario_names
from capgame.render.report.failed_test import explain_run
from tests.support.command import capgame

DOCS = Path(__file__).parents[2] / "docs"
PAGE, TUTORIAL = ((DOCS / name).read_text(encoding="utf-8") for name in ("drills.md", "levels.md"))
YAML_BLOCK = re.compile(r"```yaml\n(.*?)```", re.DOTALL)
CLUSTER, FAILURES, PLAYS = YAML_BLOCK.findall(TUTORIAL)[:3]
LEVEL = CLUSTER + FAILURES
(CAUSES,) = YAML_BLOCK.findall(PAGE)

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def folder_with_the_level(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("my-cluster.yaml").write_text(LEVEL, encoding="utf-8")


def test_one_scenario_has_the_score_of_its_row_in_the_tutorial():
    (command,) = re.findall(r"^    capgame (.*)$", PAGE, re.MULTILINE)
    (score,) = re.findall(r"^east .* (\d+)$", TUTORIAL, re.MULTILINE)
    assert capgame(*shlex.split(command), "--expect", f"score is {score}").returncode == 0


def test_the_python_example_holds():
    (example,) = re.findall(r"```python\n(.*?)```", PAGE, re.DOTALL)
    exec(example, {})


def test_the_kept_design_fails_and_names_the_scenario_when_a_machine_is_moved():
    kept = load_text(LEVEL + PLAYS)
    assert not run_play(kept, kept.plays[0]).failed
    moved = load_text(LEVEL + PLAYS.replace("2-2-1", "1-3-1"))
    outcome = run_play(moved, moved.plays[0])
    assert outcome.failed
    assert tr("drill.worst", cause="west", count=3) in explain_run(outcome.run)


def test_the_named_causes_load():
    level = load_text(re.sub(r"faults: .*\n", "", LEVEL) + CAUSES)
    assert scenario_names(level) == ("calm", "east-down", "atlantic")
