"""The README's examples that need no terminal work as they are written."""

import re
import shlex
from pathlib import Path

import pytest

from capgame.cli.commands.docs import manual_topics
from tests.support.chinese import last_translated  # noqa: F401 - a fixture
from tests.support.command import capgame

ROOT = Path(__file__).parents[2]
README = (ROOT / "README.md").read_text(encoding="utf-8")


@pytest.mark.slow
def test_the_headless_examples_succeed(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    examples = re.findall(r"^    capgame ((?:run|replay|report) .*)$", README, re.MULTILINE)
    assert len(examples) >= 3
    for example in examples:
        done = capgame(*shlex.split(example))
        assert done.returncode == 0, f"{example}: {done.stderr}"


@pytest.mark.slow
@pytest.mark.usefixtures("last_translated")
@pytest.mark.parametrize("name", ["README.md", "README.zh.md"])
def test_the_quoted_output_is_how_the_command_begins(tmp_path, monkeypatch, name):
    page = (ROOT / name).read_text(encoding="utf-8")
    monkeypatch.chdir(tmp_path)
    (level,) = re.findall(r"```yaml\n(.*?)```", page, re.DOTALL)
    Path("any-region.yaml").write_text(level, encoding="utf-8")
    examples = re.findall(r"```console\n\$ capgame (.*?)\n(.*?)\.\.\.\n```", page, re.DOTALL)
    assert len(examples) == page.count("```console") == 2
    for command, output in examples:
        done = capgame(*shlex.split(command))
        assert (done.returncode, done.stdout[: len(output)]) == (0, output)


def test_the_table_lists_every_page_of_the_manual():
    table = README.partition("## Documentation")[2]
    assert sorted(re.findall(r"\[([\w-]+)\]\(docs/\1\.md\)", table)) == sorted(manual_topics())
