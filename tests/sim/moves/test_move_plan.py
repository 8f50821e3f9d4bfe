"""The order of planned moves, their attention, and the time of one that is being entered."""

import pytest

from capgame.render.timeline.axis import TimeAxis, marker_time
from capgame.sim.moves import Attention, parse_move
from capgame.sim.moves.plan import MovePlan, flags_after
from capgame.tui.shift.draft_time import DraftTime

S = 1_000_000


def plan_of(*lines):
    plan = MovePlan()
    for move in map(parse_move, lines):
        plan, _ = plan.put(move.at, move)
    return plan


def verbs(plan):
    return [move.verb for _, move in plan.waiting.values()]


def test_moves_of_one_time_keep_the_order_of_their_entry_when_one_is_changed():
    plan = plan_of("5s fence n1", "5s promote n2", "2s freeze n3")
    assert verbs(plan) == ["freeze", "fence", "promote"]
    assert verbs(plan.put(5 * S, parse_move("drain n1"), 1)[0]) == ["freeze", "drain", "promote"]


def test_a_rewind_restores_only_the_moves_that_it_undid():
    plan = plan_of("1s fence n1", "2s promote n2", "3s freeze n3").take(0)[0].take(4)[0]
    assert [verbs(plan.rewound(count)) for count in (5, 4)] == [["freeze"], ["promote", "freeze"]]


@pytest.mark.parametrize(("at", "need"), [("11s", (4, 4, ())), ("10999ms", (4, 3, (1,)))])
def test_attention_counts_the_points_that_return_in_time(at, need):
    assert plan_of("1s fence n1", f"{at} promote n2").attention_need(Attention.full(3, 10 * S)) == need


def test_flags_follow_the_moves():
    moves = map(parse_move, ("thaw n1", "freeze n2", "route eu n1"))
    assert flags_after({"n1": ("frozen", "fenced")}, moves) == {"n1": ("fenced",), "n2": ("frozen",)}


@pytest.mark.parametrize(
    ("keys", "at"),
    [
        ("", 5),
        ("shift+right shift+right left", 14),
        ("3 1", 31),
        ("1 : 0 5", 65),
        ("9 . 5 s", 9.5),
        ("3 1 backspace 2", 32),
        ("shift+right " * 30, 70),
    ],
)
def test_keys_set_the_time(keys, at):
    time = DraftTime()
    for key in ("right", *keys.split()):
        time = time.press(key, key if len(key) == 1 else "", 4_300_000, range(4_300_000, 70 * S + 1))
    assert (time.at, time.is_unreadable) == (at * S, False)


@pytest.mark.parametrize("text", ["3o", "1:5", "1:75", "1:", "²", "1e9"])
def test_a_mistyped_time_is_not_read_as_another(text):
    assert DraftTime(typed=text).is_unreadable


@pytest.mark.parametrize("seconds", [36, 62, 76, 77])
def test_a_click_on_the_column_of_a_second_gives_that_second(seconds):
    times = list(range(0, seconds * S, S))
    axis = TimeAxis(7, 77, seconds * S)
    assert [marker_time(axis, axis.column(at)) for at in times] == times
