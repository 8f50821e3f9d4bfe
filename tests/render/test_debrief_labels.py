"""Names on the debrief's charts are shown in full or not at all."""

from __future__ import annotations

from dataclasses import replace

from capgame.render.canvas import Canvas
from capgame.render.glyphs import RenderMode
from capgame.render.palette import DARK_PALETTE
from capgame.render.state import RenderState
from capgame.render.timeline.result import draw_shift_overview
from capgame.views.shift.view import FaultSpan, MoveMark
from tests.render.report_views import report as view_of
from tests.render.report_views import won

S = 1_000_000
LOOK = RenderState(DARK_PALETTE, RenderMode.FULL)


def words(canvas: Canvas) -> str:
    return "\n".join("".join(run.text for run in line) for line in canvas.lines())


def test_fault_and_move_labels_are_shown_in_full() -> None:
    faults = (
        FaultSpan("pause holder", "pause", 12 * S, 22 * S, "pause"),
        FaultSpan("crash holder", "crash", 30 * S, None),
    )
    moves = tuple(MoveMark(at * S, f"tune replication semi{at}", True) for at in (10, 20, 30, 40))
    canvas = LOOK.canvas(60, 8)
    draw_shift_overview(canvas, replace(view_of(won()), faults=faults, moves=moves))
    rows = words(canvas).splitlines()
    assert "‖ pause ╱" in rows[0]
    assert " crash holder " in rows[0]
    assert "…" not in rows[0]
    assert all(move.label in words(canvas) for move in moves)


def test_moves_of_one_instant_are_all_named() -> None:
    moves = (MoveMark(10 * S, "promote n2", True), MoveMark(10 * S, "route eu n2", True))
    canvas = LOOK.canvas(60, 8)
    draw_shift_overview(canvas, replace(view_of(won()), moves=moves))
    assert words(canvas).splitlines()[-1].partition("█")[0].strip("─ ") == "▲▲promote n2 · route eu n2"


def test_simultaneous_faults_share_a_label_that_omits_a_brief_one() -> None:
    lengths = {"n2 down": S // 5, "n3 slow": 29 * S, "n1 busy": 31 * S}
    faults = tuple(FaultSpan(label, "slow", 8 * S, 8 * S + length) for label, length in lengths.items())
    canvas = LOOK.canvas(80, 8)
    draw_shift_overview(canvas, replace(view_of(won()), faults=faults))
    assert "╲ n3 slow; n1 busy " in words(canvas).splitlines()[0]
