"""How an edit changes the playground's level and its clock, at the boundary of each rule."""

import pytest

from capgame.game.config import build_topology
from capgame.levels.level import has_traffic
from capgame.levels.loader import load_text
from capgame.playground.fault_list import add_fault, raw_faults
from capgame.playground.quick_faults import (
    EndFaults,
    StartFault,
    apply_change,
    change_for_click,
    faults_on_node,
    faults_to_start,
    toggle_partition,
)
from capgame.playground.state import (
    PlaygroundState,
    only_adds_future_events,
    resume_time_after_edit,
    without_overruled_tuning,
)
from capgame.playground.traffic import with_traffic, without_traffic
from capgame.sim.moves import Move
from tests.support.every_verb import run_until

S = 1_000_000
REGIONS = "us: {nodes: n1 n2, clients: 3/s}, eu: {nodes: n3, clients: 2/s}"
TEXT = f"""capgame: 1
id: playground
cluster: {{regions: {{{REGIONS}}}}}
strategies: {{quorum: {{r: 1, w: 1}}}}
workload: {{kind: register}}
duration: 20s
score: {{uptime: 90%}}
"""
DRAIN = Move("drain", ("n2",))


def with_crash(at):
    return add_fault(TEXT, {"at": at, "crash": "n1"})


def running(fault):
    """Return the text with this fault from 1 s on, and the faults that are active just after that."""
    text = add_fault(TEXT, {"at": "1s", **fault})
    return text, tuple(run_until(load_text(text), S + 1).nemesis.active)


@pytest.mark.parametrize(("now", "is_future"), [(5 * S - 1, True), (5 * S, False)])
def test_a_fault_at_this_very_instant_is_in_the_past(now, is_future):
    old, new = PlaygroundState(TEXT, at=now), PlaygroundState(with_crash("5s"))
    assert only_adds_future_events(old.config, new.config, now) == is_future
    assert resume_time_after_edit(old, new.text) == (now if is_future else 4 * S)


def test_any_other_edit_needs_a_replay():
    old = PlaygroundState(with_crash("5s"))
    for text in (TEXT, with_crash("6s"), old.text.replace("r: 1", "r: 2")):
        assert not only_adds_future_events(old.config, PlaygroundState(text).config, 0)


def test_the_clock_goes_back_neither_before_the_start_nor_past_a_move():
    assert resume_time_after_edit(PlaygroundState(TEXT, at=9 * S), with_crash("500ms")) == 0
    for move_at, resumed in ((4 * S, 4 * S), (4 * S + 1, 9 * S)):
        assert resume_time_after_edit(PlaygroundState(TEXT, ((move_at, DRAIN),), 9 * S), with_crash("5s")) == resumed


@pytest.mark.parametrize(("now", "resumed"), [(19 * S - 1, 19 * S - 1), (19 * S, 0)])
def test_an_edit_in_the_last_second_restarts_the_night(now, resumed):
    assert resume_time_after_edit(PlaygroundState(TEXT, at=now), TEXT.replace("r: 1", "r: 2")) == resumed


def test_the_past_has_the_legal_moves_up_to_now():
    moves = (S, Move("drain", ("n9",))), (2 * S, DRAIN), (2 * S + 1, Move("undrain", ("n2",)))
    assert PlaygroundState(TEXT, moves, 2 * S).past.moves == ((2 * S, DRAIN),)


def test_an_edit_drops_only_the_tuning_that_it_overrules():
    moves = (S, Move("tune", ("r", "3"))), (S, Move("tune", ("w", "3"))), (S, DRAIN)
    state = PlaygroundState(TEXT, moves)
    assert without_overruled_tuning(state, TEXT.replace("r: 1", "r: 2")) == moves[1:]
    assert without_overruled_tuning(state, TEXT.replace("quorum: {r: 1, w: 1}", "raft: {}")) == moves[2:]


@pytest.mark.parametrize(("size", "minority"), [(1, None), (2, "n2"), (3, "n3"), (4, "n4"), (5, "n4 n5"), (6, "n5 n6")])
def test_partitioning_one_region_cuts_off_its_largest_minority(size, minority):
    nodes = " ".join(f"n{index + 1}" for index in range(size))
    text = TEXT.replace(REGIONS, f"us: {{nodes: {nodes}, clients: 3/s}}").replace("quorum: {r: 1, w: 1}", "raft: {}")
    assert toggle_partition(build_topology(load_text(text)), ()) == (minority and StartFault("cut", f"{minority} | *"))


@pytest.mark.parametrize(("ended_at", "length"), [(3 * S, "2s"), (5 * S, "4s"), (6 * S, "4s")])
def test_ending_a_fault_can_only_shorten_it(ended_at, length):
    text, active = running({"for": "4s", "crash": "n1"})
    assert raw_faults(apply_change(text, EndFaults(active), ended_at)) == [{"at": "1s", "for": length, "crash": "n1"}]


def test_a_click_ends_the_cut_that_runs_there_and_otherwise_starts_one():
    _, active = running({"cut": "us | eu"})
    for target in (("link", "n1 | n3"), ("link", "n3 | n2"), ("border", "eu | us"), ("cut", "us | eu")):
        assert change_for_click(*target, active) == EndFaults(active)
    assert change_for_click("link", "n1 | n2", active) == StartFault("cut", "n1 | n2")
    assert change_for_click("cut", "n1 | n2", active) is change_for_click("node", "n1", active) is None


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("fault", "offered", "is_affected"),
    [
        ({"crash": "n2"}, "cut crash pause", False),
        ({"crash": "n1"}, "cut", True),
        ({"pause": "n1", "for": "2s"}, "cut crash", True),
        ({"cut": "n1 | *"}, "crash pause", True),
    ],
)
def test_a_node_is_offered_only_faults_that_would_change_something(fault, offered, is_affected):
    _, active = running(fault)
    assert [offer.kind for offer in faults_to_start("n1", active, ("cut", "crash", "pause"))] == offered.split()
    assert bool(faults_on_node("n1", active)) == is_affected


def test_traffic_comes_back_at_its_earlier_rates():
    silent = without_traffic(TEXT)
    assert (has_traffic(load_text(TEXT)), has_traffic(load_text(silent))) == (True, False)
    assert load_text(with_traffic(silent, TEXT)).cluster == load_text(TEXT).cluster
