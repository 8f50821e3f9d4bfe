"""The same steps under every strategy, against whole runs through the public API."""

from __future__ import annotations

from pathlib import Path

import pytest

import capgame
from capgame.levels.loader import load_text
from capgame.playground.comparison import list_candidates
from capgame.playground.settings import with_setting
from capgame.playground.state import PlaygroundState
from capgame.playground.step_runs import run_steps
from capgame.playground.step_table import list_columns
from capgame.render.pages.step_table import answer_cell
from capgame.sim.moves.parser import parse_immediate_move
from capgame.sim.stepped import SteppedTimeline
from capgame.values.units import SECOND_US
from tests.support.same_steps import FIVE_STEPS, NO_STEPS

LATE_FAILOVER = NO_STEPS.replace("raft: {leader: n1}", "primary-backup: {primary: n1, failover: auto, detect: 30s}") + (
    "faults: [{at: 1s, cut: n1 | n2 n3}]\nrequests: [{at: 2s, to: n1, op: write, key: x, value: 1}]\n"
)
RACE = f"""{NO_STEPS}requests:
  - {{at: 1010ms, to: n3, op: read, key: x}}
  - {{at: 1s, to: n1, op: write, key: x, value: 1}}
  - {{at: 1011ms, to: n3, op: write, key: x, value: 2}}
  - {{at: 89999ms, to: n3, op: read, key: y}}
"""


def own_row(state: PlaygroundState) -> list[str]:
    return [answer_cell(report, brief=True).text for report in run_steps(state.text, list_candidates(state)[0])]


@pytest.mark.slow
@pytest.mark.parametrize("text", [FIVE_STEPS, LATE_FAILOVER, RACE], ids=["five steps", "late failover", "race"])
def test_every_cell_equals_a_whole_run(tmp_path: Path, text: str) -> None:
    for index, candidate in enumerate(list_candidates(PlaygroundState(text))):
        file = tmp_path / f"{index}.yaml"
        file.write_text(with_setting(text, candidate.setting))
        result = capgame.run(file)
        reports = run_steps(text, candidate)
        expected = result.history().operations[: len(load_text(text).requests)]
        for report, op in zip(reports, expected, strict=True):
            for field in ("f", "completion", "at", "ended", "value"):
                assert getattr(report.operation, field) == getattr(op, field), (candidate.name, field)
        marked = {(report.operation.id, report.anomaly.kind) for report in reports if report.anomaly}
        assert marked == {(anomaly.operations[0], anomaly.kind) for anomaly in result.anomalies}, candidate.name


@pytest.mark.slow
def test_a_write_that_the_final_check_finds_lost_is_marked() -> None:
    assert own_row(PlaygroundState(LATE_FAILOVER)) == ["ok ✕ lost"]


@pytest.mark.slow
def test_the_playgrounds_own_row_includes_its_moves() -> None:
    moves = ((SECOND_US, parse_immediate_move("reads n3 stale")),)
    assert own_row(PlaygroundState(FIVE_STEPS, moves, 2 * SECOND_US))[2] == "1 ✕ stale"


def test_idle_minutes_are_not_simulated(monkeypatch: pytest.MonkeyPatch) -> None:
    times, advance = [], SteppedTimeline.advance
    monkeypatch.setattr(SteppedTimeline, "advance", lambda self, until: times.append(until) or advance(self, until))
    own_row(PlaygroundState(FIVE_STEPS.replace("duration: 90s", "duration: 15m")))
    assert max(times) < 60 * SECOND_US


def test_columns_are_in_time_order_with_the_faults_before_them() -> None:
    assert [[step.ends for step in column.before] for column in list_columns(load_text(FIVE_STEPS))] == [
        [], [False], [], [], [True],
    ]  # fmt: skip
    assert [column.label for column in list_columns(load_text(RACE))][:2] == ["n1: write 1 (x)", "n3: read (x)"]
    assert [column.race_us for column in list_columns(load_text(RACE))] == [None, 10_000, 1_000, None]


def test_a_cell_says_that_its_fault_met_no_message() -> None:
    text = f"""{NO_STEPS}faults: [{{at: 1s, lose: answer n1 -> client}}, {{at: 3s, lose: hint n1 -> n2}}]
requests: [{{at: 1s, to: n1, op: write, key: x, value: 7}}, {{at: 3s, to: n1, op: read, key: x}}]
"""
    assert own_row(PlaygroundState(text)) == ["unknown", "7 (no such message)"]
    assert [column.race_us for column in list_columns(load_text(text))] == [None, None]
