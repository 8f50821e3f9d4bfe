"""`capgame break`: its exit codes, and the level that it writes to reproduce a violation."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from unittest import mock

import pytest

from capgame.cli.app import run
from capgame.strategies import STRATEGIES
from tests.support.quotes import QuotableText, is_not, quote

LEVEL = """\
capgame: 1
id: watch
title: Watch
act: 1
cluster:
  regions: {a: {nodes: n1, clients: 4/s}, b: {nodes: n2, clients: 4/s}, c: {nodes: n3, clients: 4/s}}
  rtt: {inside: 4ms, a~b: 20ms, a~c: 20ms, b~c: 20ms}
strategies: {raft: {leader: n1, reads: lease}}
workload: {kind: register, keys: 1, reads: 60%}
deadline: 500ms
duration: 12s
seed: OWL
score: {uptime: 50%}
chair:
  claim: Every answer is up to date.
  words:
    cut: {price: 2, is: {cut: n1 | *}}
    slow-clock: {price: 3, is: {clock: n1, drift: -80%}}
"""
MINE = """\
from dataclasses import replace
from capgame.strategies.quorum import Quorum

class FirstCome(Quorum):
    \"\"\"Whoever is asked answers alone.\"\"\"

    knobs = Quorum.knobs | {name: replace(Quorum.knobs[name], default="1") for name in ("r", "w")}
"""


@pytest.fixture(autouse=True)
def here(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    monkeypatch.chdir(tmp_path)
    Path("watch.yaml").write_text(LEVEL, encoding="utf-8")
    with mock.patch.dict(STRATEGIES):  # what a test loads is gone after it
        yield


def broken(capsys: pytest.CaptureFixture[str], *words: str) -> tuple[int, dict[str, Any]]:
    code = run(["break", "watch.yaml", "--jobs", "1", "--json", *words])
    return code, json.loads(capsys.readouterr().out)


def test_violation_is_written_as_a_level_that_reproduces_it(capsys: pytest.CaptureFixture[str]) -> None:
    code, output = broken(capsys, "--most", "5")
    assert (code, output["held"], output["broken"]["price"], output["broken"]["kind"]) == (1, 4, 5, "stale-read")
    assert [fault["price"] for fault in output["broken"]["script"]] == [2, 3]
    assert output["broken"]["nights"]["OWL"]
    assert output["broken"]["command"] == "capgame run watch-broken.yaml"
    assert run(["run", "watch-broken.yaml", "--json", "--expect", "counts.stale-read > 0"]) == 0


def test_claim_that_holds_exits_0_and_writes_no_level(capsys: pytest.CaptureFixture[str]) -> None:
    code, output = broken(capsys, "--knob", "reads=log", "--most", "5")
    assert (code, output["held"], output["broken"], output["knobs"]["reads"]) == (0, 5, None, "log")
    assert not Path("watch-broken.yaml").exists()


@pytest.mark.slow
def test_exhausted_run_limit_exits_3_and_says_where_to_resume(capsys: pytest.CaptureFixture[str]) -> None:
    code, output = broken(capsys, "--knob", "reads=log", "--most", "5", "--runs", "4")
    assert (code, output["tried"], output["held"]) == (3, 4, 4)
    assert run(["break", "watch.yaml", "--jobs", "1", "--knob", "reads=log", "--most", "5", "--runs", "4"]) == 3
    assert quote("cli.break-undecided-from", place=output["place"]) in QuotableText(capsys.readouterr().out)


def test_loaded_strategy_is_attacked_by_default(capsys: pytest.CaptureFixture[str]) -> None:
    """The printed command loads the strategy again."""
    Path("mine.py").write_text(MINE, encoding="utf-8")
    code, output = broken(capsys, "--load", "mine.py", "--most", "2")
    assert (code, output["strategy"], output["broken"]["kind"]) == (1, "first-come", "new-old-inversion")
    assert output["broken"]["command"] == "capgame run watch-broken.yaml --load mine.py"
    assert run(["run", "watch-broken.yaml", "--load", "mine.py", "--json", "--expect", "truth < 100%"]) == 0


@pytest.mark.parametrize(
    ("words", "says"),
    [
        (["--claim", "no-bugs"], "--claim: " + is_not("no-bugs", "cli.a-claim", any="any")),
        (["--most", "0"], "--most: " + is_not("0", "errors.a-number-between", least=1, most=99)),
        (["--most", "100"], quote("loader.at-most", most=99)),
        (["--out", "nowhere/x.yaml"], "--out: " + is_not("nowhere/x.yaml", "cli.a-file-in-folder")),
        (["--out", "x.txt"], is_not("x.txt", "loader.a-path", suffix=".yaml")),
        (["--seed", "MANGOS"], "--seed: " + is_not("MANGOS", "values.seed-length")),
    ],
)
def test_bad_options_are_rejected_before_the_search(
    words: list[str], says: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert run(["break", "watch.yaml", *words]) == 2
    assert says in QuotableText(capsys.readouterr().err)


@pytest.mark.slow
def test_resumed_search_reports_only_the_range_that_it_covered(capsys):
    sound = ["break", "watch.yaml", "--jobs", "1", "--knob", "reads=log", "--most", "5"]
    assert broken(capsys, *sound[4:], "--from", "2", "--runs", "1")[1]["place"] == 3
    assert run([*sound, "--from", "999999"]) == 2
    assert quote("errors.is-not", expected=quote("puzzles.a-place")) in QuotableText(capsys.readouterr().err)
    assert run([*sound, "--from", "2"]) == 0
    assert quote("puzzles.holds-from", place=2) in QuotableText(capsys.readouterr().out)
