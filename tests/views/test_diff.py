"""`capgame diff`: where two runs first differ, and the consequences."""

from __future__ import annotations

from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from capgame.cli.app import run
from capgame.cli.diff_text import _moves_texts
from capgame.game.headless import run_level
from capgame.game.results.schema import RunResult
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.records.replay_file import format_replay
from capgame.records.share_code import encode_run
from capgame.views.debrief.diff import diff_results
from tests.support.quotes import QuotableText, quote
from tests.support.results import make_result
from tests.support.run_cache import replayed_once  # noqa: F401 - a fixture

pytestmark = pytest.mark.usefixtures("replayed_once")

FIRST = find_level("first-cut")


def stopped(*moves: str, us: int = 15_000_000) -> RunResult:
    """Return a run of The First Cut, stopped soon after the cut has paged."""
    return run_level(FIRST, moves=moves, until_us=us).result


@pytest.mark.slow
def test_diff_shows_the_move_at_which_runs_diverge(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    """One run is a file and the other a code."""
    helped, alone = stopped("14s route eu n1"), stopped()
    file, code = tmp_path / "a.capreplay", encode_run(ScoredRun(FIRST, alone))
    file.write_text(format_replay(ScoredRun(FIRST, helped)))
    assert run(["diff", str(file), code]) == 0
    output = QuotableText(capsys.readouterr().out.partition("\n\n")[2])  # after the names of the runs
    assert output.startswith(
        quote("pages.diff-until", until="0:14") + " A: 14s route eu n1 B: " + quote("pages.diff-no-other") + " "
    )
    assert max(map(len, output.splitlines())) <= 80


def test_diff_of_different_seeds_says_so_and_lists_all_moves(capsys: pytest.CaptureFixture[str]) -> None:
    moves = ["3s route eu n1"]
    made = [run_level(FIRST, seed=seed, moves=moves, until_us=5_000_000) for seed in ("KIWI", "MANGO")]
    assert run(["diff", *(encode_run(ScoredRun(FIRST, each.result)) for each in made)]) == 0
    output = capsys.readouterr().out.splitlines()[3:]
    assert output[0] == tr("pages.diff-night", one="KIWI", other="MANGO")
    assert output[1:3] == ["  A: 3s route eu n1", "  B: 3s route eu n1"]


@pytest.mark.slow
def test_same_move_made_later_is_listed_for_its_run() -> None:
    early, late = diff_results(
        stopped("14s route eu n1", us=16_000_000), stopped("15s route eu n1", us=16_000_000)
    ).sides
    assert (early.early_moves, late.early_moves) == (("14s route eu n1",), ())
    assert (early.unique_moves, late.unique_moves) == (("14s route eu n1",), ("15s route eu n1",))


def test_move_times_get_more_decimals_if_needed_to_differ() -> None:
    sides: Any = [SimpleNamespace(unique_moves=[f"{at}s route eu n1"]) for at in ("16.01", "16.04", "18.26")]
    assert _moves_texts(sides[:2]) == ["16.01s route eu n1", "16.04s route eu n1"]
    assert _moves_texts(sides[1:]) == ["16s route eu n1", "18.2s route eu n1"]


def test_outcomes_are_counted_from_the_divergence() -> None:
    none = {"late": 0, "refused": 0, "unanswered": 0}
    timeline = [{"second": at, "offered": 9, "in_time": 9, "wrong": 1, **none} for at in range(4)]
    digests = ["a", "b", "c", "d"]
    one = make_result(digests=digests, timeline=timeline, digest="one")
    other = make_result(
        digests=["a", "b", "x", "y"], timeline=[{**row, "in_time": 2} for row in timeline], digest="other"
    )
    found = diff_results(one, other)
    assert (found.second, [(side.unserved, side.wrong) for side in found.sides]) == (3, [(0, 2), (14, 2)])
    same = diff_results(one, one)
    assert (same.second, same.sides[0].wrong) == (None, 0)


def test_file_with_several_runs_is_rejected(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (tmp_path / "chat.txt").write_text("cap1:00 cap1:00")
    assert run(["diff", str(tmp_path / "chat.txt"), "cap1:00"]) == 2
    assert quote("cli.holds-many", count=2) in QuotableText(capsys.readouterr().err)


OWN_LEVEL = """
capgame: 1
id: own
cluster: {regions: {us: {nodes: n1 n2, clients: 3/s}, eu: {nodes: n3, clients: 7/s}}}
strategies: {quorum: {r: 2, w: 2}}
plan: {knobs: [r, w]}
workload: {kind: register}
duration: 8s
faults: [{at: 3s, for: 3s, cut: us | eu}]
score: {uptime: 80%}
"""


def own_code(**knobs: str) -> str:
    level = load_text(OWN_LEVEL)
    return encode_run(ScoredRun(level, run_level(level, knobs=knobs).result))


def test_knobs_that_differ_stand_side_by_side_and_the_notice_comes_once(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["diff", own_code(w="3"), own_code()]) == 0
    output = capsys.readouterr()
    rows = [line.split() for line in output.out.splitlines()]
    assert ["w", "3", "2"] in rows
    assert ["r", "2", "2"] not in rows
    assert "EU cut off from US at 0:03" in output.out
    assert output.err.count("built-in") == 1


def test_replay_shows_the_result_and_prints_a_custom_levels_code_once(capsys: pytest.CaptureFixture[str]) -> None:
    code = own_code()
    assert run(["replay", code]) == 0
    output = capsys.readouterr().out
    assert output.startswith("verified: own")
    assert "EU cut off from US at 0:03" in output
    assert output.count(code) == 1
