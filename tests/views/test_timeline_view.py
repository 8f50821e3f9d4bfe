"""The timeline's rows: whose outcomes and faults they hold, and what they keep from the player."""

from __future__ import annotations

import pytest

from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.levels.catalogue import find_level
from capgame.levels.forecast import BEFORE_SHIFT
from capgame.levels.layouts import night_before_placement
from capgame.views.forecast.builder import forecast_view
from capgame.views.shift.builder import build_shift_view
from capgame.views.timeline.builder import forecast_timeline, shift_timeline
from capgame.views.timeline.finished import result_timeline
from tests.support.every_verb import level, run_until
from tests.support.shift_moments import session_at, views_at

S = 1_000_000


def finished(*faults, strategy="raft", moves=()):
    """Run us (n1 n2 n3) and eu (n4 n5) for six seconds."""
    run = run_level(level(strategy, faults=faults, duration="6s", rates=("4/s", "9/s")), moves=moves)
    return run, result_timeline(ScoredRun.of(run))


def labels(timeline):
    return {row.region: [fault.labels[1] for fault in row.faults] for row in timeline.rows if row.faults}


def forecast_of(name):
    return forecast_timeline(forecast_view(night_before_placement(find_level(name), "HEAT"), BEFORE_SHIFT))


def test_a_request_is_filed_when_it_failed_or_its_deadline_passed():
    run, timeline = finished("at: 2s, for: 2s, cut: us | eu", "at: 4500ms, link: c:eu <-> *, delay: 200ms")
    for row in timeline.rows:
        requests = [op for op in run.service.judge.offered if op.group == row.region]
        failed = [op for op in requests if not op.in_time]
        late = [op.at + op.deadline_us for op in failed if op.completion == "ok"]
        refused = [min(op.ended, op.at + op.deadline_us) for op in failed if op.completion != "ok"]
        assert list(row.outcomes.served) == sorted(op.ended for op in requests if op.in_time)
        assert list(row.outcomes.late) == sorted(late)
        assert list(row.outcomes.refused) == sorted(refused)
    eu = timeline.rows[1].outcomes
    assert eu.late
    assert eu.refused


@pytest.mark.parametrize(
    ("fault", "expected"),
    [
        ("crash: eu", {"eu": ["down"]}),
        ("crash: n1 n4", {"us": ["n1 down"], "eu": ["n4 down"]}),
        ("crash: leader", {"us": ["n1 down"]}),
        ("slow: n4 n5, factor: 2", {"eu": ["slow"]}),
        ("cut: us | eu", {"eu": ["cut off"]}),
        ("cut: n1 -/> n4", {"us": ["n4 can't hear n1"], "eu": ["n4 can't hear n1"]}),
        ("cut: n2 | *", {"us": ["n2 cut off"]}),
        ("cut: n5 | n1 n2", {"eu": ["n5 cut off from n1 and n2"]}),
        ("cut: n1 | n2 n3 | n4 n5", {"us": ["n1, n2 and n3 cut off"], "eu": ["n4 and n5 cut off"]}),
    ],
)
@pytest.mark.sampled
def test_a_fault_stands_in_the_rows_of_the_regions_that_it_hits(fault, expected):
    session = run_until(level("raft", faults=(f"at: 1s, {fault}",), rates=("1/s", "1/s")), 2 * S)
    timeline = shift_timeline(build_shift_view(session))
    assert labels(timeline) == expected
    assert not timeline.faults


def test_a_fault_never_ends_only_if_no_move_ended_it():
    _, timeline = finished("at: 1s, crash: n2", "at: 1s, crash: n4", moves=["2s restart n4"])
    assert [[fault.never_ends for fault in row.faults] for row in timeline.rows] == [[True], [False]]


def test_a_shift_does_not_tell_that_an_unannounced_fault_never_ends():
    session = run_until(level("raft", faults=("at: 1s, crash: n2",), rates=("1/s", "1/s")), 2 * S)
    (fault,) = shift_timeline(build_shift_view(session)).rows[0].faults
    assert (fault.ends, fault.never_ends) == (None, False)


def test_the_forecast_keeps_a_future_leader_out_of_the_regions_rows():
    timeline = forecast_of("aftershocks")
    assert labels(timeline) == {"port": ["slow", "cut off"], "city": ["down"], "hills": ["cut off", "cut off"]}
    assert [(fault.labels[0], fault.never_ends) for fault in timeline.faults] == [("leader down", True)]


def test_a_storm_that_may_hit_any_harbour_is_possible_in_each():
    first = [row.faults[0] for row in forecast_of("storm-warning").rows]
    assert [(fault.labels[1], fault.begins.low, fault.is_certain) for fault in first] == [
        ("cut off?", 3 * S, False)
    ] * 3


@pytest.mark.slow
def test_a_region_out_of_sight_has_no_outcomes_until_the_cut_heals():
    during, after = (
        shift_timeline(build_shift_view(run_until(find_level("volunteers-wanted"), second * S))) for second in (20, 40)
    )
    (hidden,) = (row for row in during.rows if row.hidden_since is not None)
    assert hidden.hidden_since == during.rows[0].faults[0].begins.low
    assert max(at for times in hidden.outcomes for at in times) < hidden.hidden_since
    assert all(row.hidden_since is None for row in after.rows)
    assert all(any(10 * S < at < 20 * S for times in row.outcomes for at in times) for row in after.rows)


@pytest.mark.slow
def test_in_fog_the_rows_lag_like_the_meters_and_have_no_faults():
    view = views_at(session_at(find_level("stand-in"), 0), range(S, 13 * S, S))[-1]
    timeline = shift_timeline(view)
    assert not timeline.faults
    assert not any(fault.has_begun for row in timeline.rows for fault in row.faults)
    assert max(at for row in timeline.rows for times in row.outcomes for at in times) <= view.uptime.as_of <= 7 * S
