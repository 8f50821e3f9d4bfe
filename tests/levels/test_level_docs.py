"""The examples in the level tutorial and the level reference work."""

from __future__ import annotations

import re
import shlex
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from capgame.analyses.reruns.trials import run_play
from capgame.authoring.lint.report import schema_only_report
from capgame.authoring.lint.rules import LINT_RULES
from capgame.cli.app import run
from capgame.levels.expectations import Expectation
from capgame.levels.loader import load_text
from capgame.levels.playtest import load_playtest
from capgame.sim.nemesis.partitions.parser import parse_cut, parse_link, parse_machines
from tests.support.command import capgame

DOCS = Path(__file__).parents[2] / "docs"
TUTORIAL, REFERENCE = ((DOCS / name).read_text(encoding="utf-8") for name in ("levels.md", "level-reference.md"))
FRAGMENTS = re.findall(r"```yaml\n(.*?)```", REFERENCE, re.DOTALL)
(PLAYTEST,) = (fragment for fragment in FRAGMENTS if fragment.startswith("level:"))

# The level that the reference's fragments are part of.
HOST = """\
capgame: 1
id: host
cluster:
  regions:
    us: {nodes: n1 n2, clients: 4/s}
    tower: {nodes: n3, clients: 4/s}
strategies: [raft, crdt]
workload: {kind: register, keys: 8, reads: 60%}
moves: {allow: [route, probe, restart]}
score: {uptime: 79%}
"""


def section(title: str) -> str:
    return REFERENCE.split(f"## {title}\n")[1].split("\n## ")[0]


def first_cells(title: str) -> list[str]:
    """Return the code spans in a table's first column, without YAML's quotes."""
    rows = [line for line in section(title).splitlines() if line.startswith("| `")]
    cells = [re.split(r"(?<!\\) \| ", row)[0].replace("\\|", "|") for row in rows]
    return [text.strip('"') for cell in cells for text in re.findall(r"`([^`]+)`", cell)]


def tutorial_steps() -> Iterator[tuple[list[str], str]]:
    """Write the tutorial's files in order, and yield each command with the output that is shown for it, or "..."."""
    for language, block in re.findall(r"```(yaml|sh|console)\n(.*?)```", TUTORIAL, re.DOTALL):
        if language == "yaml":
            if new_level := re.search(r"^id: (.*)$", block, re.MULTILINE):
                path = Path(f"{new_level[1]}.yaml")
            with path.open("a", encoding="utf-8") as file:
                file.write(block)
        elif language == "console":
            yield console_example(block)
        else:
            for command in block.splitlines():
                yield shlex.split(command), "...\n"


def console_example(block: str) -> tuple[list[str], str]:
    command, _, output = block.removeprefix("$ ").partition("\n")
    return shlex.split(command), output


def matches(shown: str, output: str) -> bool:
    """Return whether the output is as shown, where a line "..." stands for any lines."""
    pattern = ".*".join(map(re.escape, shown.split("...\n")))
    return re.fullmatch(pattern, output, re.DOTALL) is not None


@pytest.mark.slow
def test_the_tutorial_works_step_by_step(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    for (program, *words), shown in tutorial_steps():
        if program == "pytest":
            command = [sys.executable, "-m", "pytest", *words]
            done = subprocess.run(command, capture_output=True, text=True, check=False)
        elif words[0] == "sweep":  # its 198 runs are left to the soak test below
            continue
        else:
            done = capgame(*words)
        assert done.returncode == 0, f"{words}: {done.stdout}{done.stderr}"
        assert matches(shown, done.stdout), done.stdout
    assert sorted(path.name for path in tmp_path.glob("*.yaml")) == ["my-cluster.yaml", "night-watch.yaml"]


@pytest.mark.soak
def test_the_sweep_prints_what_both_pages_show(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    command, ending = next(step for step in tutorial_steps() if step[0][1] == "sweep")
    (block,) = re.findall(r"```console\n(.*?)```", (DOCS / "sweep.md").read_text(encoding="utf-8"), re.DOTALL)
    same_command, table = console_example(block)
    assert same_command == command
    output = capgame(*command[1:], "--jobs", "1").stdout
    assert matches(ending, output), output
    assert matches(table, output), output


@pytest.mark.parametrize(
    "fragment", [text for text in FRAGMENTS if text != PLAYTEST], ids=lambda text: text.split(":")[0]
)
def test_every_fragment_of_the_reference_loads(fragment: str) -> None:
    replaced = tuple(re.findall(r"^\w+:", fragment, re.MULTILINE))
    host = "".join(line for line in HOST.splitlines(keepends=True) if not line.startswith(replaced))
    assert schema_only_report(load_text(host + fragment, "host.yaml")).clean


def test_documented_playtest_passes(tmp_path: Path) -> None:
    path = tmp_path / "late.playtest.yaml"
    path.write_text(PLAYTEST, encoding="utf-8")
    playtest = load_playtest(path)
    assert [run_play(playtest.level, play).failed for play in playtest.plays] == [()]


def test_every_documented_cut_parses() -> None:
    texts = first_cells("The cut language")
    assert len(texts) >= 14
    for text in texts:
        if text.startswith("crash: "):
            parse_machines(text.removeprefix("crash: "), "crash")
        elif "->" in text:
            parse_link(text)
        else:
            parse_cut(text)


def test_every_documented_claim_parses() -> None:
    texts = first_cells("Claims")
    assert len(texts) >= 12
    for text in texts:
        assert Expectation.parse(text).text == text


def test_every_lint_rule_is_documented_in_order() -> None:
    assert first_cells("Lint rules") == ["schema", *(rule.name for rule in LINT_RULES)]


@pytest.mark.parametrize("command", sorted(set(re.findall(r"`(capgame [a-z]+)\b", TUTORIAL + REFERENCE))))
def test_every_documented_command_exists(command: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert run([*shlex.split(command)[1:], "--help"]) == 0
    assert capsys.readouterr().out.startswith(command)
