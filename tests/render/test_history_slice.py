"""Properties of the chart of a history slice."""

from __future__ import annotations

from dataclasses import replace

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from capgame.checkers.explanation.diagram import HistoryAnnotation, HistorySlice, build_slice
from capgame.checkers.history.operation import Completion, Operation
from capgame.render.canvas import Canvas, Rect
from capgame.render.charts.history_slice import draw_slice, layout_slice, slice_height
from capgame.render.glyphs import RenderMode
from capgame.render.palette import DARK_PALETTE
from capgame.render.state import RenderState

HAPPENINGS = (
    HistoryAnnotation("cut n3 | n1 n2", 12_000_000, 42_000_000),
    HistoryAnnotation("route eu n1", 12_900_000, None, "move"),
    HistoryAnnotation("crash n2", 12_950_000),
)


def op(number: int, process: int, f: str, value: int, at: float, ended: float | None, node: str = "n1") -> Operation:
    """Return an operation on k7 whose positions in the history equal its times."""
    begin, end = round(at * 1_000_000), None if ended is None else round(ended * 1_000_000)
    ok = None if ended is None else Completion.OK
    return Operation(number, process, "eu", f, "k7", value, begin, begin, 0, ok, end, end, node if ok else None)


OPERATIONS = [
    op(1, 1, "write", 41, 11.8, 11.82),
    op(2, 2, "write", 57, 12.1, 12.4),
    op(3, 3, "write", 58, 12.2, None),
    op(4, 4, "read", 57, 12.5, 12.51),
    op(5, 5, "read", 41, 12.8, 13.1, "n3"),
    op(6, 4, "read", 57, 13.0, 13.01),
]


@pytest.mark.parametrize(
    ("completion", "why", "mark"),
    [(Completion.FAIL, "n1 is fenced", "–"), (Completion.FAIL, "", "?"), (Completion.OK, "", "~")],
    ids=["refused", "unanswered", "late"],
)
def test_unserved_request_has_the_mark_of_its_cause(completion: Completion, why: str, mark: str) -> None:
    """It is the mark that the debrief's list uses."""
    read = replace(op(1, 1, "read", 0, 12.0, 13.0), completion=completion, asked="n1", why=why, deadline_us=400_000)
    canvas = RenderState().canvas(60, 4)
    draw_slice(canvas, Rect(0, 0, 60, 4), build_slice([read], ()))
    assert mark in canvas.text().splitlines()[0]


@st.composite
def slices(draw: st.DrawFn) -> HistorySlice:
    """Up to 14 operations of up to five sequential processes."""
    operations, free, now = [], dict.fromkeys(range(5), 0), 0
    for number in range(draw(st.integers(1, 14))):
        process = draw(st.sampled_from(sorted(free)))
        now = max(now, free[process]) + draw(st.sampled_from([1, 3, 1_000, 700_000]))
        lasts = draw(st.sampled_from([None, 1, 10, 200_000, 5_000_000]))
        free[process] = now + (lasts or 10**9)
        made = op(number, process, draw(st.sampled_from(["read", "write"])), draw(st.integers(0, 10**6)), 0, None)
        made.at = made.called = 2 * now
        if lasts is not None:
            made.completion, made.ended = Completion.OK, 2 * (now + lasts) + 1
            made.returned, made.node = made.ended, "n3"
        operations.append(made)
    return build_slice(operations, (draw(st.integers(0, len(operations) - 1)),), HAPPENINGS)


@pytest.mark.slow
@settings(deadline=None, max_examples=100)
@given(slices(), st.integers(24, 140))
def test_layout_preserves_real_time_order(view: HistorySlice, width: int) -> None:
    """Labels fit, and the anomalous operation is always included."""
    layout = layout_slice(view, width)
    columns = layout.columns
    assert len(columns) + layout.omitted == len(view.bars)
    assert any(bar.fate.value == "wrong" for bar in layout.view.bars)
    for first in layout.view.bars:
        begin, end = columns[first.operation]
        assert 0 <= begin < end < width
        assert len(layout.labels[first.operation]) <= max(end - begin, width - 4)
        for second in layout.view.bars:
            if first.returned is not None and first.returned < second.called and len(columns) > 1:
                assert end < columns[second.operation][0]


@pytest.mark.slow
@settings(deadline=None, max_examples=30)
@given(slices(), st.integers(8, 140), st.integers(1, 12), st.sampled_from(RenderMode))
def test_any_slice_draws_at_any_size(view: HistorySlice, width: int, height: int, ink: RenderMode) -> None:
    canvas = Canvas(width, height, DARK_PALETTE, ink)
    draw_slice(canvas, Rect(0, 0, width, height), view)
    assert slice_height(view) >= 3
    assert ink is not RenderMode.ASCII or canvas.text().isascii()


def test_anomaly_and_move_have_different_axis_marks() -> None:
    view = build_slice(OPERATIONS, (5,))
    canvas = Canvas(80, slice_height(view), DARK_PALETTE, RenderMode.LINE)
    draw_slice(canvas, Rect(0, 0, 80, canvas.height), view)
    marked = [line.index("≠") for line in canvas.text().splitlines() if "≠" in line]
    assert len(marked) == 2
    assert marked[0] == marked[1]
    assert "▲" not in canvas.text()


@pytest.mark.parametrize("width", [60, 80, 120])
def test_move_at_the_right_edge_is_labelled_on_its_left(width: int) -> None:
    view = build_slice(OPERATIONS, (5,), [HistoryAnnotation("route eu n1", 13_100_000, None, "move")])
    canvas = Canvas(width, slice_height(view), DARK_PALETTE, RenderMode.LINE)
    draw_slice(canvas, Rect(0, 0, width, canvas.height), view)
    assert "route eu n1 ▲" in canvas.text()


def test_control_characters_in_operations_are_not_drawn() -> None:
    evil = Operation(1, 1, "\x1b[31m", "read\n", "\u202e漢", "\x07" * 50, 0, 0, 0, Completion.OK, 10, 10, "\x1b]0;n")
    view = build_slice([evil], (1,), [HistoryAnnotation("\x1b[2J\n", 0, 5)])
    canvas = Canvas(80, slice_height(view), DARK_PALETTE, RenderMode.LINE)
    draw_slice(canvas, Rect(0, 0, 80, canvas.height), view)
    assert not any(character in canvas.text() for character in "\x1b\x07\u202e")
