"""`capgame run`, `frontier` and `replay`: what they print, write and answer."""

from __future__ import annotations

import json
import re
import sys
from pathlib import Path
from typing import Any

import pytest

from capgame.cli.app import run
from capgame.i18n import tr
from tests.support.quotes import QuotableText, is_not, quote
from tests.support.run_cache import replayed_once  # noqa: F401 - a fixture

pytestmark = pytest.mark.usefixtures("replayed_once")

SHORT = ["run", "first-cut", "--until", "14s"]


def document(words: list[str], capsys: pytest.CaptureFixture[str]) -> dict[str, Any]:
    assert run(words) == 0
    output = capsys.readouterr()
    assert not output.err
    found: dict[str, Any] = json.loads(output.out)
    return found


@pytest.mark.slow
def test_plain_output_fits_40_lines_and_ends_with_the_command_to_repeat_it(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["run", "first-cut", "--strategy", "raft"]) == 0
    page = capsys.readouterr().out
    assert page.count("\n") <= 40
    assert page.startswith(
        tr("pages.headline", title="The First Cut", id="first-cut", offer="raft", seed="KIWI")
        + "\n"
        + tr("records.ended-lost")
    )
    assert page.endswith("\ncapgame run first-cut\n")


def test_json_has_snake_case_keys_and_consistent_totals(capsys: pytest.CaptureFixture[str]) -> None:
    found = document([*SHORT, "--json"], capsys)
    own = [found, found["level"], found["uptime"], found["truth"], found["timeline"][0], *found["refusals"]]
    assert all(re.fullmatch(r"[a-z][a-z_]*", key) for keys in own for key in keys)
    uptime = found["uptime"]
    assert uptime["offered"] == sum(uptime[name] for name in ("in_time", "late", "refused", "unanswered"))
    assert found["outcome"] == "pending"
    assert isinstance(found["wall_s"], float)


def test_two_runs_differ_in_nothing_but_wall_time(capsys: pytest.CaptureFixture[str]) -> None:
    first, second = (document([*SHORT, "--json"], capsys) for _ in range(2))
    del first["wall_s"], second["wall_s"]
    assert first == second


def test_moves_file_is_merged_with_move_options_in_time_order(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    script = tmp_path / "moves"
    script.write_text("# by hand\n13s route eu n1  # at last\n")
    found = document([*SHORT, "--moves", str(script), "--move", "12.5s route us n2", "--json"], capsys)
    assert [move["text"] for move in found["moves"]] == ["route us n2", "route eu n1"]


@pytest.mark.slow
def test_failed_expectation_exits_1_and_prints_the_command_to_reproduce_it(capsys: pytest.CaptureFixture[str]) -> None:
    """Standard output still has only the JSON."""
    assert run([*SHORT, "--json", "--expect", "13s leader is n3", "--expect", "truth is 100%"]) == 1
    output = capsys.readouterr()
    json.loads(output.out)
    assert output.err.splitlines() == [
        tr("claims.unfinished", text="truth is 100%"),
        tr("loader.expected-got", expected="13s leader is n3", got="n1"),
        "  capgame run first-cut --until 14s",
    ]


def test_play_option_runs_a_named_play_and_allows_only_another_seed(capsys: pytest.CaptureFixture[str]) -> None:
    assert document(["run", "first-cut", "--play", "reference", "--json"], capsys)["stars"] == 3
    assert document(["run", "first-cut", "--play", "reference", "--seed", "7", "--json"], capsys)["seed"] == "7"
    assert run(["run", "first-cut", "--play", "reference", "--strategy", "raft"]) == 2
    assert run(["run", "first-cut", "--play", "referense"]) == 2
    assert quote("errors.did-you-mean", names="reference") in QuotableText(capsys.readouterr().err)


def test_seed_per_gives_each_name_a_stable_seed(capsys: pytest.CaptureFixture[str]) -> None:
    """Case and surrounding spaces are ignored."""
    seeds = [document([*SHORT, "--seed-per", name, "--json"], capsys)["seed"] for name in ("Ada", "ada ", "Grace")]
    assert seeds[0] == seeds[1] != seeds[2]


@pytest.mark.slow
def test_history_and_trace_are_written(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    for name in ("h.edn", "h.jsonl"):
        assert run([*SHORT, "--history", str(tmp_path / name)]) == 0
    assert run([*SHORT, "--trace", str(tmp_path / "trace")]) == 0
    assert (tmp_path / "h.edn").read_text().startswith("{:process ")
    for name in ("h.jsonl", "trace"):
        lines = (tmp_path / name).read_text().splitlines()
        assert len(lines) > 500
        assert all(isinstance(json.loads(line), dict) for line in lines)


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        (["--strategy", "rafd"], quote("errors.did-you-mean", names="raft")),
        (["--knob", "reads=local"], "reads"),
        (["--knob", "reads=sometimes"], quote("strategies.takes-choice", words="log, index, lease, local")),
        (["--knob", "election-timeout=99s"], "election-timeout"),
        (["--knob", "election-timeout=1"], "election-timeout: " + is_not("1", "values.duration")),
        (["--seed", "KIWIKIWI"], "seed"),
        (["--seed", "U"], "seed"),
        (["--move", "route eu n1"], quote("moves.with-time")),
        (["--move", "16s rout eu n1"], quote("errors.did-you-mean", names="route")),
        (["--move", "16s route eu"], "route"),
        (["--move", "90s route eu n1"], quote("console.within-shift")),
        (["--moves", "missing"], quote("errors.a-readable-file")),
        (["--until", "90"], "90s"),
        (["--expect", "stars are nice"], quote("loader.an-expectation")),
        (["--history", "run.txt"], ".edn or .jsonl"),
        (["--save", "no/such/folder"], quote("cli.a-file-in-folder")),
    ],
)
def test_bad_input_says_what_was_expected(words: list[str], expected: str, capsys: pytest.CaptureFixture[str]) -> None:
    """Exit 2, one message on standard error, nothing on standard output, no traceback."""
    assert run([*SHORT, *words] if "--until" not in words else ["run", "first-cut", *words]) == 2
    output = capsys.readouterr()
    assert expected in QuotableText(output.err)
    assert "Traceback" not in output.err
    assert not output.out


def test_unknown_level_exits_2_and_suggests_the_nearest(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["run", "first-cutt"]) == 2
    assert quote("errors.did-you-mean", names="first-cut") in QuotableText(capsys.readouterr().err)


@pytest.mark.slow
def test_frontier_shows_every_offer(capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch) -> None:
    """As a table and as JSON; a terminal also gets a chart."""
    assert run(["frontier", "first-cut"]) == 0
    table = capsys.readouterr().out
    assert table.splitlines()[0].split() == [
        tr("cli.head-offer"),
        tr("cli.head-outcome"),
        tr("cli.head-score"),
        tr("cli.head-uptime"),
        tr("cli.head-truth"),
    ]
    monkeypatch.setattr(sys.stdout, "isatty", lambda: True)
    assert run(["frontier", "first-cut"]) == 0
    picture = capsys.readouterr().out.removeprefix(table)
    assert "1 raft" in picture
    assert tr("screens.uptime") + " →" in picture
    found = document(["frontier", "first-cut", "--json"], capsys)
    assert [point["offer"] for point in found["offers"]] == ["raft", "pb-async"]


@pytest.mark.parametrize(("words", "pipes", "says"), [([], "", True), (["--json"], "", False), ([], "stdout", False)])
def test_saved_path_is_printed_only_on_a_terminal_without_json(
    words: list[str], pipes: str, says: bool, tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch
) -> None:
    for name in ("stdout", "stderr"):
        monkeypatch.setattr(getattr(sys, name), "isatty", lambda name=name: name != pipes)
    kept = tmp_path / "mine.capreplay"
    assert run(["run", "first-cut", "--until", "1s", "--save", str(kept), *words]) == 0
    assert capsys.readouterr().err.split() == (tr("cli.saved", path=kept).split() if says else [])


@pytest.mark.slow
def test_a_saved_run_verifies_until_it_is_changed(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    """Exit 0 as saved, 1 with a changed score, and 2 for garbage."""
    kept = tmp_path / "mine.capreplay"
    assert run(["run", "first-cut", "--move", "16s route eu n1", "--save", str(kept)]) == 0
    assert run(["replay", str(kept)]) == 0
    score = re.search(r"score\W+(\d+)", kept.read_text())
    assert score is not None
    kept.write_text(kept.read_text().replace(score[0], score[0].replace(score[1], "1000")))
    capsys.readouterr()
    assert run(["replay", str(kept)]) == 1
    output = capsys.readouterr().err
    assert "1000" in output
    assert score[1] in output
    kept.write_text("rubbish")
    assert run(["replay", str(kept)]) == 2
