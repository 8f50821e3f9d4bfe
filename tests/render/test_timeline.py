"""The lanes of the timeline. In most tests a column is a second."""

from __future__ import annotations

import re
from dataclasses import replace

import pytest
from hypothesis import given
from hypothesis import strategies as st

from capgame.render.state import RenderState
from capgame.render.timeline.axis import TimeAxis, draw_axis
from capgame.render.timeline.faults import FaultBar, draw_fault_lane
from capgame.render.timeline.moves import Mark, draw_move_lane, split_into_lanes
from capgame.render.timeline.shift import draw_timeline
from capgame.sim.nemesis.variation import TimeRange
from capgame.tui.shift.markers import MarkerDrag
from capgame.views.forecast.view import ComingFault, ForecastView
from capgame.views.shift.view import FaultSpan, RegionOutcomes
from capgame.views.timeline.view import PlannedFault
from tests.render.shift_views import S, first_cut

AXIS = TimeAxis(0, 60, 60 * S)
TIMES = st.lists(st.integers(0, 60), min_size=1, max_size=9)


def move_lane(marks, caption=""):
    canvas = RenderState().canvas(61, 1)
    draw_move_lane(canvas, 0, AXIS, marks, caption)
    return canvas.text().ljust(61)


def shift_rows(now, spans, begins=(10, 10), ends=(37, 37)):
    told = ComingFault("EU cut off", "cut", *(TimeRange(a * S, b * S) for a, b in (begins, ends)), True, kind="cut")
    forecast = ForecastView(60 * S, (told,), (), "")
    return drawn_rows(now, spans, forecast)


def drawn_rows(now, spans, forecast=None, script=()):
    """Return the rows of a level with one region, without their names: its faults, its outcomes and the axis."""
    view = replace(first_cut(), now=now * S, duration=60 * S, faults=spans, moves=(), forecast=forecast)
    view = replace(view, regions=view.regions[:1], timeline_rows=(RegionOutcomes("us"),))
    canvas = RenderState().canvas(67, 3)
    draw_timeline(canvas, view, RenderState(script=script))
    return [row[5:].ljust(61) for row in canvas.text().splitlines()]


@pytest.mark.parametrize("seconds", [2, 7, 12, 25, 90, 600, 3600])
def test_an_axis_of_any_length_names_its_ends_and_times_between_in_their_columns(seconds):
    canvas = RenderState().canvas(61, 1)
    draw_axis(canvas, 0, AXIS._replace(duration=seconds * S))
    *times, last = [(m.start(), int(m[1]) * 60 + int(m[2])) for m in re.finditer(r"(\d+):(\d\d)", canvas.text())]
    assert len(times) > 1
    assert last[1] == seconds
    assert all(x == at * 60 // seconds for x, at in times)


@pytest.mark.parametrize("now", range(10, 37))
def test_a_running_fault_with_an_announced_end_is_one_bar_with_one_label(now):
    faults, _, axis = shift_rows(now, (FaultSpan("EU cut off", "cut", 10 * S, None, "cut"),))
    assert re.fullmatch(" {10}╲[╱╲┃]* EU cut off [╱╲┃]* {24}", faults)
    assert axis.index("0:37") == 37


def test_another_fault_in_an_announced_range_does_not_take_its_end():
    faults = shift_rows(22, (FaultSpan("n1 down", "crash", 10 * S, None, "crash"),), (5, 25), (50, 50))[0]
    assert "n1 down" in faults[:22]
    assert "EU cut off" in faults[22:]


@given(st.integers(0, 59), st.integers(1, 60))
def test_the_caption_covers_only_empty_cells(at, length):
    marks = [Mark(at * S, "freeze n1", "", until=min(60, at + length) * S)]
    plain, captioned = move_lane(marks), move_lane(marks, "plan needs 1")
    assert all(before in (after, "─") for before, after in zip(plain, captioned, strict=True))
    assert "plan needs 1" in captioned or at < 27


@given(TIMES)
def test_no_label_covers_a_mark(times):
    marks = [Mark(at * S, f"route europe n{n}", "", selected=not n) for n, at in enumerate(times)]
    assert move_lane(marks, "plan needs 1").count("▲") == len(marks)


@given(TIMES)
def test_enough_lanes_show_every_move_and_label(times):
    marks = [Mark(at * S, f"route europe n{n}", "") for n, at in enumerate(times)]
    text = "\n".join(map(move_lane, split_into_lanes(AXIS, marks, len(marks))))
    assert text.count("▲") == len(marks)
    assert all(mark.label in text for mark in marks)


@pytest.mark.parametrize(("button", "dragged"), [(1, 4), (3, None)])
def test_only_the_left_button_drags(button, dragged):
    drag = MarkerDrag()
    drag.press(("fault", "4"), 0, button)
    drag.move(S)
    assert drag.release() == dragged


def fault_lane(selected=None):
    """Draw a crash that lasts all night, under a short fault and then a long one."""
    spans = {"n1 down": range(2, 60), "slow": range(4, 26), "EU": range(38, 60)}
    bars = [
        FaultBar((name,), columns, "✕", is_coming=True, selected=name == selected) for name, columns in spans.items()
    ]
    canvas = RenderState().canvas(61, 1)
    draw_fault_lane(canvas, 0, AXIS, bars)
    return canvas.text()


@pytest.mark.parametrize("selected", [None, "n1 down", "slow"])
def test_faults_in_one_lane_are_each_named_once(selected):
    assert sorted(re.findall(r"[a-zA-Z][\w ]*\w", fault_lane(selected))) == ["EU", "n1 down", "slow"]


def played_lane(now, spans, script=()):
    return drawn_rows(now, spans, script=script)[0]


@pytest.mark.parametrize("cut_ends", [9, 60])
@pytest.mark.parametrize("now", [9, 10, 14, 22, 40])
def test_a_fault_that_is_over_is_not_named_after_the_playhead(now, cut_ends):
    cut = FaultSpan("EU cut off", "cut", 3 * S, cut_ends * S if cut_ends <= now else None, "cut")
    lane = played_lane(now, (cut, FaultSpan("n1 down", "crash", 6 * S, 9 * S, "crash")))
    assert not re.search("down|crash", lane[now:])
    assert lane[now] == "┃"
    assert lane[3] + lane[6] == "╲✕"


@pytest.mark.parametrize(("now", "expected"), [(23, " n1 down✕╱╲┃"), (27, " n1 down✕╱╲    ┃"), (28, " ✕n1 down┃")])
def test_a_short_fault_is_named_before_its_bar_until_there_is_room_after_it(now, expected):
    lane = played_lane(now, (FaultSpan("n1 down", "crash", 20 * S, 23 * S),))
    assert expected in lane


@pytest.mark.parametrize("now", [2, 8, 25, 50])
@pytest.mark.parametrize("selected", [0, 1])
def test_two_faults_at_one_instant_have_whole_labels(now, selected):
    spans = FaultSpan("EU cut", "cut", S, S + 1000), FaultSpan("n1 and n2 down", "crash", S + 1000, None)
    script = tuple(
        PlannedFault(span.label, span.begins, span.ends, span is spans[selected], kind=span.kind) for span in spans
    )
    labels = [text.strip() for text in re.split("[╱╲┃✕▸┤]|  ", played_lane(now, spans, script)) if text.strip()]
    assert any(label.startswith(spans[selected].label) for label in labels)
    assert {label.removesuffix(" for good") for label in labels} <= {span.label for span in spans}


@given(st.lists(st.tuples(st.integers(0, 59), st.integers(1, 30)), min_size=1, max_size=5), st.integers(-1, 4))
def test_no_fault_label_covers_a_part_of_another(periods, selected):
    bars = [
        FaultBar((f"<fault {n}>",), range(at, min(60, at + length)), is_over=True, selected=n == selected)
        for n, (at, length) in enumerate(periods)
    ]
    canvas = RenderState().canvas(61, 1)
    draw_fault_lane(canvas, 0, AXIS, bars, cursor_x=60)
    assert re.fullmatch(r"(<fault \d>|[╱╲┃┤ ])*", canvas.text())
