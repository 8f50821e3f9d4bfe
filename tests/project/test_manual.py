"""The man page, `capgame docs` and shell completion."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from capgame.cli.commands.docs import manual_topics, wide_tables_to_lists
from capgame.cli.man_page import man_page
from capgame.i18n import set_language, tr
from capgame.levels.editing.reference import reference_rows
from tests.project.keys_page import keys_page
from tests.support.chinese import last_translated  # noqa: F401 - a fixture
from tests.support.command import capgame
from tests.support.golden import check_golden
from tests.support.quotes import quote

pytestmark = pytest.mark.usefixtures("last_translated")

ROOT = Path(__file__).parents[2]


@pytest.mark.parametrize(("language", "page"), [("en", "capgame.1"), ("zh_CN", "zh_CN/capgame.1")])
def test_man_page_is_up_to_date(language: str, page: str) -> None:
    """`ACCEPT_GOLDENS=1 pytest -n0 tests/project/test_manual.py` writes it."""
    set_language(language)
    check_golden(ROOT / "docs" / page, man_page())


def test_the_page_of_keys_is_up_to_date() -> None:
    check_golden(ROOT / "docs" / "keys.md", keys_page())


def test_level_reference_lists_every_key() -> None:
    """A pipe gets Markdown; on a terminal, wide tables become lists."""
    completed = capgame("docs", "level-reference").stdout
    assert all(f"`{row.path}`" in completed for row in reference_rows())
    assert (
        wide_tables_to_lists("| a | b | c | d |\n|---|---|---|---|\n| `x \\| y` | 1 | 2 | what |\n")
        == "- `x | y`: what  \n  b 1; c 2"
    )


def test_commands_page_is_translated() -> None:
    english, chinese = (capgame("docs", "commands", "--lang", language).stdout for language in ("en", "zh"))
    for language, page in ("en", english), ("zh_CN", chinese):
        set_language(language)
        assert "## capgame rank\n\n" + tr("usage.rank") in page
    assert english != chinese
    assert re.findall("- `.+?`", english) == re.findall("- `.+?`", chinese), "what is typed stays"


def test_a_translated_page_is_shown_and_others_fall_back_to_english() -> None:
    translated, untranslated = (capgame("docs", topic, "--lang", "zh") for topic in ("cap", "dask"))
    assert translated.stdout == (ROOT / "docs/zh_CN/cap.md").read_text(encoding="utf-8")
    assert untranslated.stdout == (ROOT / "docs/dask.md").read_text(encoding="utf-8")


def test_docs_command_lists_every_topic() -> None:
    assert {line.split()[0] for line in capgame("docs").stdout.partition("\n\n")[0].splitlines()[1:]} == {
        "commands",
        *manual_topics(),
    }
    assert quote("errors.did-you-mean", names="levels") in capgame("docs", "level").stderr


@pytest.mark.slow
@pytest.mark.parametrize(
    ("line", "comes"),
    [
        ("capgame fron", {"frontier"}),
        ("capgame run first-cu", {"first-cut"}),
        ("capgame run first-cut@", {"first-cut@1", "first-cut@2", "first-cut@3"}),
        ("capgame run r-plus-w@1 --play there", {r"there\ and\ back"}),
        ("capgame run first-cut --play ", {"idle", r"the\ lie", "reference", r"best\ known", r"best\ pb-async"}),
        ("capgame check x.edn --model cas", {"cas-register"}),
        ("capgame run no-such-level --play ", set()),
    ],
)
def test_tab_completion_offers_the_expected_words(line: str, comes: set[str], tmp_path: Path) -> None:
    """Calls the program as argcomplete's shell scripts do."""
    output_file = tmp_path / "told"
    asked = {"_ARGCOMPLETE": "1", "_ARGCOMPLETE_SHELL": "bash", "_ARGCOMPLETE_STDOUT_FILENAME": str(output_file)}
    place = {"COMP_LINE": line, "COMP_POINT": str(len(line)), "_ARGCOMPLETE_IFS": "\n"}
    subprocess.run([sys.executable, "-m", "capgame"], env={**os.environ, **asked, **place}, cwd=tmp_path, check=True)
    assert {word.strip() for word in output_file.read_text().splitlines()} == comes


@pytest.mark.parametrize("shell", ["bash", "zsh", "fish"])
def test_completion_script_is_printed_for_each_shell(shell: str) -> None:
    assert "complete" in capgame("completion", shell).stdout
    assert f"capgame completion {shell}" in capgame("completion").stdout
