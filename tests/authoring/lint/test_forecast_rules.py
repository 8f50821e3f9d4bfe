"""The lint on levels with a forecast."""

from pathlib import Path

import pytest

from capgame.authoring.lint.linter import OutcomeCache, lint_level
from capgame.authoring.lint.variations import delayed_moves
from capgame.cli.lint_text import report_lines
from capgame.levels.loader import load_text
from capgame.runtime.pools.base import InlinePool

ANNOUNCED = (Path(__file__).parent / "forecast-move.yaml").read_text()
SURPRISE = """
capgame: 1
id: surprise
cluster: {regions: {hall: {nodes: [n1, n2, n3], clients: 6/s}}}
strategies: {primary-backup: {primary: n1}}
workload: {kind: register}
duration: 30s
faults: [{at: 2s..3s, for: 2s, crash: n3}, {at: 15s, crash: n1}]
forecast: [{faults: exact, until: 10s}]
moves: {allow: [promote, route]}
score: {model: eventual, uptime: 70%, correctness: 50%, stars: [510, 520]}
plays: [{name: reference, moves: [6s route hall n2, 17s promote n2]}]
"""


def lint(text):
    return lint_level(load_text(text), InlinePool(), OutcomeCache(None))


@pytest.mark.soak
def test_a_move_before_any_page_needs_a_forecast_and_findings_come_first():
    assert lint(ANNOUNCED).clean
    lines = list(report_lines(lint(ANNOUNCED.replace("{faults: range,", "{from: page 1, faults: range,"))))
    assert lines[0].split()[1] == "[winnable]"
    assert sum("skipped" in line for line in lines) == 1


def test_only_the_answer_to_a_surprise_is_delayed():
    level = load_text(SURPRISE)
    assert [move.line for move in delayed_moves(level, level.plays[0], plans_ahead=True)] == [
        "6s route hall n2",
        "25s promote n2",
    ]


@pytest.mark.slow
@pytest.mark.parametrize(("start", "is_note"), [("2s..3s", True), ("2s", False)])
def test_a_slow_loss_is_a_note_if_the_forecast_differs_by_night(start, is_note):
    findings = lint(SURPRISE.replace("2s..3s", start)).findings
    assert [finding.is_note for finding in findings if finding.rule == "in-time"] == [is_note]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("announcement", "notes"),
    [("faults: range, until: 30s", []), ("faults: range, since: 30s", [True]), ("crowds: exact", [True])],
)
def test_an_early_move_gets_a_note_if_the_next_fault_is_unannounced(announcement, notes):
    findings = lint(ANNOUNCED.replace("faults: range, until: 30s", announcement)).findings
    assert [finding.is_note for finding in findings if finding.rule == "winnable"] == notes
