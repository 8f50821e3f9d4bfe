"""Runs the examples of docs/api.md and of the README exactly as they appear."""

import re
import shlex
import subprocess
import sys
from pathlib import Path

import pytest

import capgame
from capgame.strategies import STRATEGIES
from tests.support.command import capgame as command

ROOT = Path(__file__).parents[2]
PAGE = (ROOT / "docs" / "api.md").read_text(encoding="utf-8")
PYTHON_BLOCK = re.compile(r"```python\n(.*?)```", re.DOTALL)
BLOCKS = PYTHON_BLOCK.findall(PAGE)
FILES = {match[1]: block for block in BLOCKS if (match := re.match(r"# (\w+\.py)\n", block))}


@pytest.fixture
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    for name, text in FILES.items():
        (tmp_path / name).write_text(text, encoding="utf-8")
    yield tmp_path
    STRATEGIES.pop("no-replication", None)


def run_pytest(*arguments):
    words = [sys.executable, "-m", "pytest", "-q", "-p", "no:cacheprovider", "--basetemp", "temp", *arguments]
    return subprocess.run(words, capture_output=True, text=True, check=False)


@pytest.mark.slow
def test_the_scripts_and_commands_succeed(folder):
    exec("\n".join(block for block in BLOCKS if block not in FILES.values()), {"__name__": "manual"})
    commands = re.findall(r"^    capgame (.*)$", PAGE, re.MULTILINE)
    assert len(commands) >= 4
    for line in commands:
        done = command(*shlex.split(line))
        assert done.returncode == 0, f"{line}: {done.stderr}"


@pytest.mark.slow
@pytest.mark.parametrize("name", ["README.md", "README.zh.md"])
def test_the_readme_script_succeeds(name):
    (script,) = PYTHON_BLOCK.findall((ROOT / name).read_text(encoding="utf-8"))
    exec(script, {})


@pytest.mark.slow
def test_the_pytest_example_passes_on_each_seed(folder):
    (line,) = re.findall(r"^    pytest (.*)$", PAGE, re.MULTILINE)
    assert "3 passed" in run_pytest(*shlex.split(line)).stdout


@pytest.mark.slow
def test_hypothesis_shrinks_to_one_partition_and_a_strong_quorum_survives(folder):
    (folder / "test_strong.py").write_text(FILES["test_quorum.py"].replace("r: 1, w: 1", "r: 2, w: 2"))
    output = run_pytest("test_quorum.py", "test_strong.py").stdout
    assert "FAILED test_quorum.py" in output
    assert "1 failed, 1 passed" in output
    (fault,) = re.findall(r"schedule=\['([^']*cut: [^']*)'\],?\n", output)[-1:]
    (replay,) = (folder / "temp").rglob("*.capreplay")
    assert str(replay) in output
    text = replay.read_text(encoding="utf-8")
    assert text.count("cut: ") == 1
    assert re.search("cut: [^,]*", fault)[0] in text
    assert "stale-read" in capgame.verify(replay).counts


def test_every_exported_name_is_documented_or_returned_by_one_that_is():
    undocumented = {name for name in capgame.__all__ if not re.search(rf"\b{name}\b", PAGE)}
    assert undocumented <= {"Desk", "Game", "HistoryCheck", "InjectedFault", "Observation", "Page", "Result"}
    for cls in (capgame.Game, capgame.Desk, capgame.Observation):
        assert [name for name in vars(cls) if not name.startswith("_") and f"`{name}" not in PAGE] == []
