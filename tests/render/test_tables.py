"""Each table that a view's field selects from has a row for every value of that field."""

import pytest

from capgame.checkers.explanation.diagram import OperationStatus
from capgame.render import replica_pair
from capgame.render.charts import history_slice, sequence
from capgame.render.map import chips
from capgame.render.pages import puzzles
from capgame.render.shift import inspector, side_panel
from capgame.render.timeline import faults, puzzle
from capgame.sim.nemesis.kinds import FaultStyle
from capgame.views.puzzles.timeline import LaneState
from capgame.views.puzzles.view import StatusMood
from capgame.views.replica_pair import ExchangeOutcome
from capgame.views.sequence.view import StepKind
from capgame.views.shift.view import DiskState, NodeState, PagerKind

TABLES = [
    (inspector, "DISK_FAULT_TEXTS", {*DiskState} - {DiskState.HEALTHY}),
    (chips, "STATE_GLYPHS", {*NodeState} - {NodeState.OK}),
    (faults, "FAULT_GLYPHS", {*FaultStyle}),
    (side_panel, "_PAGER_GLYPHS", {*PagerKind}),
    (sequence, "_STEP_GLYPHS", {*StepKind}),
    (sequence, "_STEP_COLOURS", {*StepKind} - {StepKind.OK}),
    (puzzles, "_OUTCOME_COLOURS", {*StatusMood}),
    (puzzle, "_STOPPED_GLYPHS", {*LaneState} - {LaneState.LEADS, LaneState.RUNS}),
    (history_slice, "STATUS_GLYPHS", {*OperationStatus}),
    (replica_pair, "OUTCOME_GLYPHS", {*ExchangeOutcome}),
]


@pytest.mark.parametrize(("module", "name", "members"), TABLES, ids=[name for _, name, _ in TABLES])
def test_a_table_has_a_row_for_each_member(module, name, members):
    assert members - getattr(module, name).keys() == set(), f"add these to {module.__name__}.{name}"
