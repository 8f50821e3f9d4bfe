"""Runs the examples of docs/packs.md and docs/sharing.md in order, exactly as they appear."""

import re
import shlex
import shutil
from pathlib import Path

import pytest

from capgame.levels.packs import MANIFEST_KEYS
from tests.support.command import capgame

DOCS = Path(__file__).parents[2] / "docs"


def run_examples(page):
    blocks = re.findall(r"```(\w+)\n(.*?)```", (DOCS / page).read_text(encoding="utf-8"), re.DOTALL)
    assert len(blocks) >= 4
    for language, block in blocks:
        if language == "toml":
            Path("outages/pack.toml").write_text(block, encoding="utf-8")
        elif language == "python":
            exec(block, {})
        else:
            for line in block.splitlines():
                run_line(*shlex.split(line))


def run_line(program, *words):
    if program == "mkdir":
        Path(*words).mkdir()
        return
    done = capgame(*words)
    assert (program, done.returncode) == ("capgame", 0), (words, done.stderr)


@pytest.mark.slow
def test_the_examples_of_packs_work_and_their_replay_outlives_the_pack(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    run_examples("packs.md")
    shutil.rmtree("outages")
    assert capgame("replay", "run.capreplay").returncode == 0


@pytest.mark.slow
def test_the_examples_of_sharing_work(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    run_examples("sharing.md")


def test_every_key_of_the_manifest_is_documented():
    documented = re.findall(r"^\| `(\w+)` \|", (DOCS / "packs.md").read_text(encoding="utf-8"), re.MULTILINE)
    assert sorted(documented) == sorted(MANIFEST_KEYS)


@pytest.mark.parametrize("topic", ["levels", "level-reference", "packs", "api", "sharing", "writing-a-strategy"])
def test_the_docs_command_has_the_page(topic):
    assert capgame("docs", topic).stdout == (DOCS / f"{topic}.md").read_text(encoding="utf-8")
    assert topic in capgame("docs").stdout
