"""The examples of docs/drills.md work, and print what the page shows."""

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

PAGE = (Path(__file__).parents[2] / "docs" / "drills.md").read_text(encoding="utf-8")
LEVEL, PLAYS, CAUSES = re.findall(r"```yaml\n(.*?)```", PAGE, re.DOTALL)

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def folder_with_the_level(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("any-region.yaml").write_text(LEVEL, encoding="utf-8")


def test_the_quoted_output_is_how_the_run_begins():
    ((command, output),) = re.findall(r"```console\n\$ capgame (.*?)\n(.*?)\.\.\.\n```", PAGE, re.DOTALL)
    assert capgame(*shlex.split(command)).stdout.startswith(output)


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
