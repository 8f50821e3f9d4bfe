"""The timeline with a row for each region. In the hand-made views a column is a second."""

from __future__ import annotations

import re
from collections import Counter
from dataclasses import replace
from itertools import product

import pytest
from hypothesis import given
from hypothesis import strategies as st

from capgame.game.config import configure_run
from capgame.game.results.schema import PlayedFault
from capgame.game.scoring.outcome_log import OutcomeTimes
from capgame.game.session import Session
from capgame.levels.catalogue import find_level
from capgame.levels.placement import format_placement
from capgame.render.glyphs import RenderMode
from capgame.render.palette import DARK_PALETTE
from capgame.render.shift.screen import draw_shift, shift_layout
from capgame.render.state import RenderState
from capgame.render.timeline.axis import TimeAxis
from capgame.render.timeline.chart import ChartOptions, draw_chart
from capgame.render.timeline.faults import FAULT_GLYPHS
from capgame.render.timeline.shift import shift_axis
from capgame.sim.nemesis.kinds import FaultStyle
from capgame.sim.nemesis.targets import hits_nothing
from capgame.sim.nemesis.variation import TimeRange
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.timeline import played_spans
from capgame.views.timeline.view import TimelineFault, TimelineRow, TimelineView
from tests.support.sampling import level_names, soak_except

S = 1_000_000
LEFT = 5
AXIS = TimeAxis(LEFT, 60, 60 * S)
DESIGN_LEVELS = ("moving-day", "rolling-blackouts", "storm-warning", "aftershocks")


def fault(label, begins, ends, kind=FaultStyle.CRASH, **changes):
    period = TimeRange(begins * S, begins * S), None if ends is None else TimeRange(ends * S, ends * S)
    return TimelineFault(kind, (label, label, kind.value), label, *period, has_begun=True)._replace(**changes)


def each_second(first, stop):
    return tuple(range(first * S, stop * S, S))


def chart(rows, height, *, now=60, faults=(), mode=RenderMode.FULL):
    canvas = RenderState(mode=mode).canvas(AXIS.right, height)
    draw_chart(canvas, range(height), TimelineView(60 * S, now * S, tuple(rows), faults), AXIS, ChartOptions())
    return canvas


def cells(canvas, y):
    """Return the style of each column of a row."""
    return [run for run in list(canvas.lines())[y] for _ in range(run.width)]


def test_each_outcome_has_its_shade_and_the_legend_names_only_those():
    outcomes = OutcomeTimes(served=each_second(0, 5), late=each_second(5, 7), wrong=each_second(7, 10))
    *_, row, _, legend = chart([TimelineRow("eu", outcomes=outcomes)], 4, mode=RenderMode.LINE).text().splitlines()
    assert row.startswith("EU   ▂▂▂▂▂▓▓╳╳╳·")
    assert legend.strip() == "▂ served  ▓ late  ╳ wrong"


def test_a_pause_of_a_second_leaves_no_notch_and_a_longer_one_thins_the_line():
    outcomes = OutcomeTimes(served=(0, 2 * S, 5 * S), late=(6 * S, 8 * S))
    assert chart([TimelineRow("eu", outcomes=outcomes)], 1, mode=RenderMode.LINE).text().startswith("EU   ▂▂▂▁▁▂▓·▓")


@pytest.mark.parametrize(("height", "expected"), [(3, "EU down✕╱┃"), (2, "┃down")])
def test_a_new_fault_is_named_in_the_past_unless_that_covers_outcomes(height, expected):
    crash = fault("down", 10, None)._replace(labels=("EU down", "down", "crash"))
    row = TimelineRow("eu", (crash,), OutcomeTimes(served=each_second(0, 12)))
    canvas = RenderState().canvas(AXIS.right, height)
    draw_chart(canvas, range(height), TimelineView(60 * S, 12 * S, (row,)), AXIS, ChartOptions(cursor_us=12 * S))
    assert expected in canvas.text()


def test_a_wrong_answer_shows_among_many_failed_requests():
    rows = [TimelineRow("eu", outcomes=OutcomeTimes(refused=(0,) * 20 + (S,) * 20, wrong=(0,)))]
    assert chart(rows, 1, mode=RenderMode.LINE).text().startswith("EU   ╳╱·")
    first, second = cells(chart(rows, 1), 0)[LEFT : LEFT + 2]
    assert first.fg == second.fg == DARK_PALETTE.unanswered
    assert first.bg == DARK_PALETTE.wrong != second.bg


@given(st.integers(1, 54 * S - 1))
def test_a_failure_is_in_the_column_of_a_fault_of_the_same_instant(at):
    axis = TimeAxis(LEFT, 71, 54 * S)
    crash = fault("", 0, None)._replace(begins=TimeRange(at, at))
    view = TimelineView(54 * S, 54 * S, (TimelineRow("eu", (crash,), OutcomeTimes(refused=(at,))),))
    canvas = RenderState(mode=RenderMode.LINE).canvas(axis.right, 3)
    draw_chart(canvas, range(3), view, axis, ChartOptions())
    faults, outcomes, _ = canvas.text().splitlines()
    assert outcomes.index("╱") == faults.index("✕")


def test_a_label_in_a_regions_only_row_lets_its_outcomes_show():
    outcomes = OutcomeTimes(served=each_second(0, 14), refused=each_second(14, 30))
    canvas = chart([TimelineRow("eu", (fault("n1 down", 10, 30),), outcomes)], 2)
    assert canvas.text()[LEFT + 10 :].startswith("✕n1 down▆")
    label = cells(canvas, 0)[LEFT + 11 : LEFT + 18]
    assert [cell.underline for cell in label] == [True] * 3 + [False] * 4
    assert [cell.bg for cell in label] == [DARK_PALETTE.fault_band] * 3 + [DARK_PALETTE.unanswered] * 4


@pytest.mark.parametrize("height", [2, 3, 4, 5, 6])
def test_overlapping_faults_keep_their_own_glyphs_and_labels(height):
    faults = (
        fault("n1 down", 10, 60, never_ends=True),
        fault("slow", 10, 25, FaultStyle.SLOW),
        fault("cut off", 27, 37, FaultStyle.CUT),
    )
    text = chart([TimelineRow("port", faults, OutcomeTimes())], height).text()
    assert [text.count(label) for label in ("n1 down for good", "≈", "slow", "cut off", "▸")] == [1] * 5


def test_a_fault_whose_end_is_not_known_stops_at_the_present():
    row = TimelineRow("eu", (fault("n1 down", 10, None),))
    lane = chart([row], 3, now=30).text().splitlines()[0]
    assert (lane.index("✕"), len(lane.rstrip())) == (LEFT + 10, LEFT + 30)
    assert "for good" not in lane


@pytest.mark.parametrize("height", [1, 2, 3, 4, 5, 8])
def test_no_height_leaves_out_a_fault_or_a_failure(height):
    rows = [
        TimelineRow(
            name, (fault(f"{name} down", 12 * n, 12 * n + 10),), OutcomeTimes(refused=((55 + n) * S,) * (n + 1))
        )
        for n, name in enumerate("abcd")
    ]
    text = chart(rows, height, faults=(fault("x", 50, 53, FaultStyle.PAUSE),), mode=RenderMode.LINE).text()
    assert all(f"{name} down" in text for name in "abcd")
    assert "‖" in text
    failing = {x for line in text.splitlines() for x in range(LEFT + 55, len(line)) if line[x] == "╱"}
    assert failing == {*range(LEFT + 55, LEFT + 59)}


def test_the_regions_that_suffered_least_are_pooled():
    rows = [TimelineRow(f"r{n}", outcomes=OutcomeTimes(refused=(S,) * harm)) for n, harm in enumerate((1, 9, 0, 2, 7))]
    assert [line[:2] for line in chart(rows, 3).text().splitlines()] == ["R1", "R4", "+3"]


def test_a_region_out_of_sight_is_not_drawn_as_idle():
    row = TimelineRow("us", outcomes=OutcomeTimes(served=each_second(0, 3)), hidden_since=3 * S)
    assert re.match(r"US   ▂▂▂. out of sight \?{12}·", chart([row], 2, now=30).text())


def drawn_starts(view):
    """Return the glyph and the column of each fault on the timeline of an 80x24 screen."""
    state = RenderState()
    area = shift_layout(80, 24, view, state).timeline
    canvas = draw_shift((80, 24), view, state)
    starts = []
    for y in range(area.y, area.bottom):
        for x, cell in enumerate(cells(canvas, y)):
            if cell.bold and DARK_PALETTE.fault in (cell.fg, cell.bg):
                starts.append((canvas.char(x, y), x))
    return starts


def assert_all_drawn(view, faults):
    """`faults` are (kind, start). A glyph may move right by one column for each fault before it."""
    axis = shift_axis(view, 80)
    unused = sorted(drawn_starts(view), key=lambda start: start[1])
    for number, (kind, at) in enumerate(sorted(faults, key=lambda fault: fault[1])):
        columns = range(axis.column(at), axis.column(at) + number + 2)
        matches = [start for start in unused if start[0] == FAULT_GLYPHS[kind] and start[1] in columns]
        assert matches, (kind, at, Counter(unused))
        unused.remove(matches[0])


def assert_shows_every_fault(config):
    """Check the forecast at 0:00, and the whole script as it would look at the end if n1 always led."""
    level = config.level
    topology = level.cluster.topology
    view = build_shift_view(Session(config))
    if view.forecast:
        assert_all_drawn(view, [(coming.kind, coming.begins.high) for coming in view.forecast.faults])
    script = [fault for fault in level.effective_faults if not hits_nothing(fault, topology)]
    leader = topology.nodes[0]
    played = [
        PlayedFault(fault, re.sub("leader|primary", leader, fault.target), leader, fault.at, ends)
        for fault in script
        for ends in [view.duration if fault.is_permanent else fault.at + (fault.for_us or 0)]
    ]
    spans = tuple(played_spans(played, topology, view.duration))
    ended = replace(view, now=view.duration, faults=spans, forecast=None)
    assert_all_drawn(ended, [(fault.spec.drawn_as, fault.at) for fault in script])


@pytest.mark.slow
@pytest.mark.parametrize("name", DESIGN_LEVELS)
def test_no_placement_leaves_out_a_fault_at_80x24(name):
    level = find_level(name)
    for placement in level.placement.placements():
        assert_shows_every_fault(configure_run(level, knobs={"place": format_placement(placement)}))


@pytest.mark.sampled
@pytest.mark.parametrize("name", soak_except(level_names(), "the-undead-leader", "the-last-seat", "closing-night"))
def test_no_shipped_level_leaves_out_a_fault_at_80x24(name):
    level = find_level(name)
    assert name in DESIGN_LEVELS or level.drill or level.placement is None
    assert_shows_every_fault(configure_run(level))


@pytest.mark.soak
def test_no_scenario_of_a_drill_leaves_out_a_fault_at_80x24():
    drills = [level for level in map(find_level, level_names()) if level.drill]
    assert drills
    for level in drills:
        for cause, placement in product(level.causes, level.placement.placements()):
            knobs = {"place": format_placement(placement)}
            assert_shows_every_fault(configure_run(level, knobs=knobs, cause=cause.name))
