"""The editor's preview panel: a golden, and drawing at any size in any mode."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from capgame.authoring.lint.findings import LintFinding
from capgame.levels.catalogue import find_edition
from capgame.levels.editing.draft_check import DraftProblem
from capgame.render.canvas import Canvas
from capgame.render.glyphs import RenderMode
from capgame.render.pages.editor import EditorPanelView, LintView, UnattendedRunView, draw_editor_panel
from capgame.render.timeline.script import draw_script, script_height
from capgame.views.debrief.view import AvailabilitySegment
from tests.render.shift_views import first_cut, look
from tests.support.golden import check_golden_with_messages

GOLDEN = Path(__file__).parent.parent / "golden" / "draw" / "author.txt"
VIEW = EditorPanelView(
    level=find_edition("the-long-night", "8649c8c32b900505"),
    mistakes=(DraftProblem(23, 14, "faults[0].cut", "'n9' is not a node", "did you mean n3?"),),
    at=20_000_000,
    offer="raft",
    view_at_cursor=first_cut(),
    final_view=first_cut(),
    unattended=UnattendedRunView(
        "raft", "lost: uptime 71% of 89% promised", False, (AvailabilitySegment(None, 710_000, 710_000),)
    ),
    lint=LintView((LintFinding("robust", "x.yaml:7:3", "the reference", "it wins on 4 of 10 nights"),), "1 finding"),
)


def test_editor_panel_matches_its_golden() -> None:
    check_golden_with_messages(GOLDEN, lambda: draw_editor_panel((53, 44), VIEW, look()).text() + "\n")


@pytest.mark.parametrize("ink", RenderMode)
def test_editor_panel_draws_at_any_size(ink: RenderMode) -> None:
    for size in ((1, 1), (20, 5), (53, 12), (80, 19), (200, 60)):
        for view in (
            VIEW,
            replace(VIEW, level=None),
            replace(VIEW, view_at_cursor=None, final_view=None, unattended=None),
        ):
            canvas = draw_editor_panel(size, view, replace(look(), mode=ink))
            assert (canvas.width, canvas.height) == size


def test_errors_and_faults_are_clickable() -> None:
    canvas = draw_editor_panel((53, 44), VIEW, look())
    found = {canvas.click_target_at(x, y) for x in range(53) for y in range(44)}
    assert {("line", "23:14"), ("line", "7:3"), ("fault", "0"), ("second", "0")} <= found


@pytest.mark.parametrize("overlapping", [0, 5, 6])
def test_the_script_takes_exactly_the_rows_reserved_for_it(overlapping: int) -> None:
    level = replace(VIEW.level, faults=VIEW.level.faults[:1] * overlapping)
    canvas = Canvas(60, 20, look().palette)
    draw_script(canvas, 0, level, 0)
    assert len(canvas.text().rstrip().splitlines()) == script_height(level)
