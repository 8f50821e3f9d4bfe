"""Messages and listings fit 80 columns, and what is there to be pasted stays in one piece."""

import re
import unicodedata
from pathlib import Path

import pytest

from capgame.cli.app import COMMANDS
from capgame.cli.wrapping import wrap_message
from capgame.errors import BadInput
from capgame.levels.loader import load_file
from capgame.runtime.user_errors import print_notice
from tests.support.command import capgame

LISTINGS = (
    "levels",
    "levels the-king-who-did-not-know",
    "levels opening-night",
    "levels --backend etcd",
    "strategies",
    "strategies primary-backup",
    "moves",
    "faults",
    "docs",
    "--help",
    *(f"{command} --help" for command in COMMANDS),
)


def columns(line):
    return sum(2 if unicodedata.east_asian_width(character) in "WF" else 1 for character in line)


def test_a_line_wraps_only_beyond_column_80():
    assert wrap_message("x" * 78 + " y") == ["x" * 78 + " y"]
    assert wrap_message("x" * 79 + " y") == ["x" * 79, "  y"]
    assert wrap_message("错" * 40 + "。") == ["错" * 39, "  错。"]


@pytest.mark.sampled
@pytest.mark.parametrize("filler", ["a ", "错"])
@pytest.mark.parametrize(
    "piece",
    [
        'capgame run "my level.yaml" --move "16s route eu n1" --move "20s freeze n1, n2" --seed KIWI --json',
        "pip install 'capgame[web]'",
        "`lesson: {without: [route]}`",
        "levels/night-watch/first.yaml",
        "https://example.org/play?level=first-cut",
        "capgame run 'a `b` c; reboot now.yaml' --json",
        "cap1-" + "Ab3-" * 40,
    ],
)
def test_paths_codes_and_commands_stay_whole_at_every_column(filler, piece):
    for count in range(1, 45):
        text = f"{filler * count}: {piece}; {filler * 30}"
        lines = wrap_message(text)
        assert any(piece in line for line in lines)
        assert all(columns(line) <= 80 or line == f"  {piece};" for line in lines)
        assert "".join(lines).replace(" ", "") == text.replace(" ", "")


def test_indented_source_code_is_left_alone():
    lines = ["Traceback:", "    total = " + "1 + " * 30 + "1"]
    assert wrap_message("\n".join(lines)) == lines


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "zh"])
def test_listings_and_help_fit_80_columns(language):
    for listing in LISTINGS:
        done = capgame(*listing.split(), "--lang", language)
        assert done.returncode == 0
        assert max(map(columns, done.stdout.splitlines())) <= 80, listing


@pytest.mark.parametrize("language", ["en", "zh"])
@pytest.mark.parametrize("command", ["run", "lint"])
def test_each_level_error_starts_a_line_with_its_position(tmp_path, monkeypatch, command, language):
    monkeypatch.chdir(tmp_path)
    Path("inn.yaml").write_text("id: inn\ncolour: red\nworkload: {kind: bank}\nstrategies: [mine]\n", encoding="utf-8")
    with pytest.raises(BadInput) as raised:
        load_file(Path("inn.yaml"))
    done = capgame(command, "inn.yaml", "--lang", language, errors_on_terminal=True)
    text = done.stdout or done.stderr  # the lint has its progress bar on standard error
    assert text.startswith("inn.yaml:1:1: ")
    positions = re.findall(r"^inn\.yaml:(\d+:\d+): \S", text, re.MULTILINE)
    assert positions == ["1:1", "1:1", "1:1", "2:1", "3:11", "3:11", "4:14"]
    assert max(map(columns, text.splitlines())) <= 80
    assert len(str(raised.value).splitlines()) == len(positions)


def test_a_message_starts_on_the_line_of_its_position_however_long_the_path():
    position = "my own very long folder/" * 4 + "inn.yaml:3:1:"
    assert wrap_message(f"{position} score: wrong") == [f"{position} score:", "  wrong"]


def test_indented_prose_wraps_under_its_own_indent():
    assert wrap_message("  " + "x" * 77 + " y") == ["  " + "x" * 77, "    y"]


def test_a_notice_from_below_the_command_line_wraps_too(monkeypatch):
    monkeypatch.setattr("capgame.cli.app._dispatch", lambda _: print_notice("a long notice " * 9) or 0)
    lines = capgame("run", errors_on_terminal=True).stderr.splitlines()
    assert [len(line) <= 80 for line in lines] == [True, True]


def test_a_script_gets_a_long_error_on_one_line():
    words = "run", "first-cut", "--strategy", "an-unknown-strategy-with-a-long-name"
    [line] = capgame(*words).stderr.splitlines()
    wrapped = capgame(*words, errors_on_terminal=True).stderr
    assert len(wrapped.splitlines()) > 1
    assert wrapped.split() == line.split()


@pytest.mark.slow
def test_a_finding_about_the_whole_level_points_at_the_key_to_change(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    lines = [
        "capgame: 1",
        "id: inn",
        "cluster: {regions: {us: {nodes: n1 n2 n3, clients: 2/s}}}",
        "strategies: [raft]",
        "workload: {kind: register}",
        "score: {uptime: 50%}",
        "duration: 10s",
    ]
    Path("inn.yaml").write_text("\n".join(lines), encoding="utf-8")
    text = capgame("lint", "inn.yaml", "--jobs", "1").stdout
    assert "inn.yaml:6:1: [stars]" in text
    assert "inn.yaml:1:1: [winnable]" in text
