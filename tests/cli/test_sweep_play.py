"""`capgame sweep --play` repeats one of a level's plays on other nights."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from tests.support.command import capgame

LEVEL = """\
capgame: 1
id: two-causes
cluster: {regions: {us: {nodes: n1 n2, clients: 5/s}, eu: {nodes: n3, clients: 5/s}}}
strategies: [crdt, quorum]
plan: {knobs: [r, w]}
workload: {kind: register}
duration: 5s
causes: {east: {was: n3 crashed}, west: {was: n1 crashed}}
faults: [{at: 1s, crash: n3, if: east}, {at: 1s, crash: n1, if: west}]
moves: {allow: [route]}
score: {uptime: 50%}
plays:
  - name: fix
    strategy: quorum
    knobs: {r: 1, w: 1}
    moves: [page 1 + 0s route eu n2 if east, page 1 + 0s route us n2 if west]
    expect: [outcome is won]
"""


@pytest.fixture
def level(tmp_path: Path) -> str:
    (tmp_path / "two-causes.yaml").write_text(LEVEL)
    return str(tmp_path / "two-causes.yaml")


def sweep(*words: str) -> list[dict[str, str]]:
    return json.loads(capgame("sweep", *words, "--play", "fix", "--jobs", "1", "--json").stdout)["runs"]


@pytest.mark.slow
def test_each_night_is_the_run_of_the_play_on_that_night(level: str) -> None:
    runs = sweep(level, "--seeds", "5")
    alone = [
        json.loads(capgame("run", level, "--play", "fix", "--seed", run["night"], "--json").stdout) for run in runs
    ]
    assert [run["digest"] for run in runs] == [run["digest"] for run in alone]
    assert len({run["moves"][0]["text"] for run in alone}) == 2


def test_swept_knob_overrides_the_knob_of_the_play(level: str) -> None:
    (own,), (same, other) = sweep(level, "--seeds", "1"), sweep(level, "--seeds", "1", "--knob", "r=1..2")
    assert own["digest"] == same["digest"] != other["digest"]


@pytest.mark.parametrize("words", [("--play", "fox"), ("--play", "fix", "--strategies", "crdt")])
def test_an_unknown_play_or_a_second_choice_is_refused(level: str, words: tuple[str, ...]) -> None:
    result = capgame("sweep", level, *words)
    assert result.returncode == 2
    assert "--play" in result.stderr
