"""Names on the debrief's charts are shown in full or not at all."""

from __future__ import annotations

from dataclasses import replace

from capgame.render.canvas import Canvas
from capgame.render.glyphs import RenderMode
from capgame.render.palette import DARK_PALETTE
from capgame.render.state import RenderState
from capgame.render.timeline.result import draw_lanes, draw_shift_overview
from capgame.views.debrief.lanes import Lane, LaneMark
from capgame.views.shift.view import FaultSpan, MoveMark
from capgame.views.timeline.builder import build_timeline, place_span
from tests.render.report_views import lost_by_uptime, won
from tests.render.report_views import report as view_of

S = 1_000_000
LOOK = RenderState(DARK_PALETTE, RenderMode.FULL)


def words(canvas: Canvas) -> str:
    return "\n".join("".join(run.text for run in line) for line in canvas.lines())


def with_faults(*spans: FaultSpan, **changes):
    report = view_of(won())
    rows = [replace(row, faults=()) for row in report.timeline.rows]
    return replace(
        report, timeline=build_timeline(report.duration, report.duration, rows, map(place_span, spans)), **changes
    )


def test_fault_and_move_labels_are_shown_in_full() -> None:
    faults = (
        FaultSpan("pause holder", "pause", 12 * S, 22 * S, "pause"),
        FaultSpan("crash holder", "crash", 30 * S, None),
    )
    moves = tuple(MoveMark(at * S, f"tune replication semi{at}", True) for at in (10, 20, 30, 40))
    canvas = LOOK.canvas(80, 10)
    draw_shift_overview(canvas, with_faults(*faults, moves=moves))
    rows = words(canvas).splitlines()
    assert "‖pause holder" in rows[0]
    assert " crash holder " in rows[0]
    assert "…" not in rows[0]
    assert all(move.label in words(canvas) for move in moves)


def test_moves_of_one_instant_are_all_named() -> None:
    moves = (MoveMark(10 * S, "promote n2", True), MoveMark(10 * S, "route eu n2", True))
    canvas = LOOK.canvas(80, 10)
    draw_shift_overview(canvas, replace(view_of(won()), moves=moves))
    assert "▲▲promote n2 · route eu n2" in words(canvas)


def test_simultaneous_faults_each_have_a_label() -> None:
    lengths = {"n2 down": S // 5, "n3 slow": 29 * S, "n1 busy": 31 * S}
    faults = (FaultSpan(label, "slow", 8 * S, 8 * S + length) for label, length in lengths.items())
    canvas = LOOK.canvas(80, 8)
    draw_shift_overview(canvas, with_faults(*faults))
    assert all(label in words(canvas) for label in lengths)


def test_a_region_has_its_counts_its_answer_time_and_its_items_letter() -> None:
    report = view_of(lost_by_uptime())
    us, eu = report.timeline.rows
    timeline = replace(report.timeline, rows=(us, replace(eu, median_us=86_000)))
    canvas = LOOK.canvas(80, 6)
    draw_shift_overview(canvas, replace(report, timeline=timeline), report.items[:1])
    lines = {line[:2]: line for line in words(canvas).splitlines()}
    assert lines["US"].rstrip().endswith("all served")
    assert lines["EU"].split()[-4:] == [f"{lost_by_uptime().uptime.spent:,}", "failed", "86", "ms"]
    assert "A" in lines["EU"]


def test_a_plays_move_stands_under_the_fault_of_the_same_time() -> None:
    report = view_of(won())
    (cut,) = report.timeline.rows[1].faults
    canvas = LOOK.canvas(80, 5)
    lanes = [Lane("you", (), is_own=True), Lane("best", (LaneMark(cut.begins.low, "route eu n1"),))]
    assert draw_lanes(canvas, report, lanes) == 5
    _, eu, _, _, best = words(canvas).splitlines()
    assert eu.index("╲") == best.index("▲route eu n1")
