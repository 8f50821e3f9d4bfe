"""`--load` gives any level a strategy of one's own, in this process and in its workers."""

from __future__ import annotations

import json
import subprocess
import sys
from functools import partial
from pathlib import Path

import pytest

from capgame.cli.app import COMMANDS, load_command
from capgame.errors import BadInput
from capgame.runtime.pools.processes import ProcessPool
from capgame.runtime.user_files import match_loaded_files
from capgame.strategies import STRATEGIES
from capgame.strategies.user_strategies import load_strategies
from tests.support.command import capgame

CASES = Path(__file__).parents[1] / "api" / "cases"
NIGHT, LAZY_ABD = str(CASES / "abd-night.yaml"), str(CASES / "lazy_abd.py")
SUBCLASS = """
from capgame.strategies import STRATEGIES
class {name}(STRATEGIES["majority"]):
    id = "{id}"
    title = "{title}"
"""


def python(*words: str) -> str:
    """Run Python in a subprocess, so that loaded strategies don't leak into this one."""
    return subprocess.run([sys.executable, *words], capture_output=True, text=True, check=True).stdout


@pytest.mark.soak
def test_loaded_strategy_is_the_first_offer_of_a_renamed_shipped_level(tmp_path: Path) -> None:
    path = tmp_path / "mine.py"
    path.write_text(SUBCLASS.format(name="Mine", id="mine", title="Mine"), encoding="utf-8")
    completed = python(
        "-m", "capgame", "sweep", "first-cut", "--load", str(path), "--seeds", "1", "--jobs", "1", "--json"
    )
    first, *others = json.loads(completed)["runs"]
    assert (first["level"], first["strategy"]) == ("my-first-cut", "mine")
    assert others


@pytest.mark.slow
def test_running_worker_reloads_the_strategy_files_of_its_parent(tmp_path: Path) -> None:
    path = tmp_path / "mine.py"
    with ProcessPool(1) as pool:
        title = partial(eval, "__import__('capgame.strategies').strategies.STRATEGIES['raft'].title")
        built_in = pool.submit(title).result()
        for version in ("first", "second"):
            path.write_text(SUBCLASS.format(name="Raft", id="raft", title=version))
            load_strategies(str(path))
            path.unlink()  # a Dask worker may not have the file
            assert pool.submit(title).result() == version
        match_loaded_files([])
        assert pool.submit(title).result() == built_in


def test_loading_a_file_again_drops_the_strategies_that_it_no_longer_has(tmp_path: Path) -> None:
    path = tmp_path / "mine.py"
    for name in ("before", "after"):
        path.write_text(SUBCLASS.format(name="Mine", id=name, title=name))
        assert load_strategies(str(path)) == (name,)
    assert "before" not in STRATEGIES


@pytest.mark.parametrize("line", ["def broken(:", "1 / 0"])
def test_a_file_that_does_not_run_is_reported_with_its_line(tmp_path: Path, line: str) -> None:
    path = tmp_path / "mine.py"
    path.write_text(f"import math\n{line}\n")
    result = capgame("strategies", "--load", str(path))
    assert result.returncode == 2
    assert f"{path}:2: " in result.stderr


@pytest.mark.parametrize(
    ("source", "where"),
    [
        pytest.param("def fail():\n    1 / 0\n\nfail()\n", "{path}:2", id="the innermost line"),
        pytest.param("import json\njson.loads('')\n", "{path}:2", id="not a library's line"),
        pytest.param("\n\nexec('(')\n", "{path}:3", id="not the line of another text"),
        pytest.param("\0", "", id="no line in a binary file"),
    ],
)
def test_a_failure_while_loading_points_into_the_users_file(tmp_path: Path, source: str, where: str) -> None:
    path = tmp_path / "mine.py"
    path.write_text(source)
    with pytest.raises(BadInput) as refused:
        load_strategies(str(path))
    assert refused.value.problems[0].where == where.format(path=path)


def test_every_command_that_takes_a_level_or_a_replay_takes_load() -> None:
    for name in COMMANDS:
        names = {argument.name for argument in load_command(name).arguments}
        if names & {"LEVEL", "PATH", "RUN", "FILE|CODE", "FILE|DIR|CODE", "A"}:
            assert "--load" in names, name


def test_strategies_lists_a_loaded_strategy() -> None:
    assert "lazy-abd" in capgame("strategies", "--load", LAZY_ABD).stdout
    assert "write-back" in capgame("strategies", "lazy-abd", "--load", LAZY_ABD).stdout


@pytest.mark.slow
def test_lint_plays_a_loaded_strategy_in_workers_and_its_commands_load_it(tmp_path: Path) -> None:
    level = tmp_path / "abd-night.yaml"
    level.write_text(Path(NIGHT).read_text().replace("15s", "4s").replace("is 100%", "is 1%"))
    (report,) = json.loads(capgame("lint", str(level), "--load", LAZY_ABD, "--jobs", "1", "--json").stdout)["levels"]
    commands = [finding["again"] for finding in report["findings"] if finding["again"]]
    assert report["runs"] > 0
    assert commands
    assert all(f"--load {LAZY_ABD}" in command for command in commands)


@pytest.mark.slow
def test_replay_of_a_loaded_strategy_needs_the_load_option(tmp_path: Path) -> None:
    replay, page = str(tmp_path / "night.capreplay"), str(tmp_path / "night.md")
    assert capgame("run", NIGHT, "--load", LAZY_ABD, "--until", "2s", "--save", replay).returncode == 0
    for command in (["replay", replay], ["report", replay, "--out", page], ["diff", replay, replay]):
        match_loaded_files([])
        refused = capgame(*command)
        assert refused.returncode == 2
        assert "--load" in refused.stderr
        assert capgame(*command, "--load", LAZY_ABD).returncode == 0
