"""The layout of what commands print, and the limits at which they shorten it or change how they work."""

import json
from pathlib import Path

import pytest

from capgame.cli.checking.workers import job_count
from capgame.cli.output import print_table
from tests.support.command import capgame
from tests.support.golden import check_golden
from tests.support.quotes import quote

COMMANDS = [
    "moves --help",
    "moves drain",
    "moves undrain",
    "moves promote",
    "moves promote --json",
    "faults link",
    "faults restart",
    "faults crash --json",
    "strategies majority",
    "strategies majority --json",
    "check --model register stale.jsonl",
    "check --model register stale.jsonl --verdict-only",
    "check --model register stale.jsonl fresh.jsonl",
]


def write_history(path, stale_reads):
    """Write a history in which this many keys are read without their latest write."""
    steps = (0, "write", 5), (1, "read", 5), (1, "read", 0 if stale_reads else 5)
    events = (
        {"process": process, "type": kind, "f": f, "key": f"k{index}", "value": value}
        for index in range(stale_reads or 1)
        for process, f, value in steps
        for kind in ("invoke", "ok")
    )
    path.write_text("\n".join(map(json.dumps, events)), encoding="utf-8")
    return str(path)


def test_commands_print_their_golden_transcript(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    write_history(tmp_path / "stale.jsonl", 2)
    write_history(tmp_path / "fresh.jsonl", 0)
    results = {command: capgame(*command.split()) for command in COMMANDS}
    blocks = (f"$ capgame {command}\n{done.stdout}exit {done.returncode}\n" for command, done in results.items())
    check_golden(Path(__file__).parents[1] / "golden" / "commands.txt", "\n".join(blocks))


def test_a_table_aligns_wide_characters_wraps_at_column_80_and_indents_details(capsys):
    print_table(("", "who", "note"), [("1", "小明", "x" * 69 + " y"), ("2", "Bo", "x" * 70 + " y")], ["detail"])
    assert capsys.readouterr().out.splitlines() == [
        "   who   note",
        "1  小明  " + "x" * 69 + " y",
        "     detail",
        "2  Bo    " + "x" * 70,
        "         y",
    ]


def test_check_lists_ten_anomalies_and_counts_the_rest(tmp_path):
    paths = (write_history(tmp_path / f"{count}.jsonl", count) for count in (10, 11))
    ten, eleven = (capgame("check", "--model=register", path).stdout for path in paths)
    assert quote("check.more-anomalies") not in ten
    assert quote("check.more-anomalies", count=1) in eleven


@pytest.mark.parametrize(
    ("sizes", "option", "jobs"),
    [
        ((16_000, 15_999), None, 1),
        ((16_000, 16_000), None, 2),
        ((1, 1, 1), "2", 2),
        ((1, 1, 1), "8", 3),
        ((50_000,), "8", 1),
    ],
)
def test_check_starts_workers_for_enough_bytes_or_on_request_but_never_for_standard_input(
    tmp_path, monkeypatch, sizes, option, jobs
):
    monkeypatch.setattr("capgame.cli.arguments.parse_jobs", lambda text: int(text or 4))
    paths = [tmp_path / f"{index}.jsonl" for index in range(len(sizes))]
    for path, size in zip(paths, sizes, strict=True):
        path.write_bytes(bytes(size))
    assert job_count([*map(str, paths)], option) == jobs
    assert job_count([*map(str, paths), "-"], option) == 1
