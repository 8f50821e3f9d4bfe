"""An outlook is the headless run of the night as the player knows it, and depends on nothing else."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from random import Random

import pytest

from capgame.analyses.outlook.answer import OutlookQuery
from capgame.analyses.outlook.run import play_outlook
from capgame.analyses.reruns.steps import finish
from capgame.game.headless import RunChoices, build_move_script, run_level
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.known_night import known_night
from capgame.levels.loader import load_text
from capgame.levels.nights import draw_night
from capgame.sim.moves.parser import parse_immediate_move
from capgame.views.shift.outlook import outlook_view
from tests.oracle.generated import generated_text

S = 1_000_000
EXACT = "forecast: [{faults: exact, crowds: exact}]\n"
LEVEL = """
capgame: 1
id: hall
cluster:
  regions:
    door: {{nodes: n1, clients: {crowd}}}
    web: {{nodes: n2 n3, clients: 7/s}}
  rtt: {{inside: 2ms, door~web: 30ms}}
strategies:
  primary-backup: {{primary: n1}}
workload: {{kind: tickets, seats: {seats}, reserve: 100%}}
deadline: 400ms
duration: 20s
faults: [{faults}]
moves: {{budget: {budget}, refill: 15m, allow: [promote, freeze, drain, shed, reconcile, refund]}}
score: {{model: eventual, uptime: 70%, correctness: 70%, prices: {{lost-seat: 4, no-seat: 4, refund: {refund}}}}}
"""
CUT = "{at: 2s, for: 10s, cut: door | web}"
GENERATED = [pytest.param(n, marks=pytest.mark.slow if n < 10 else pytest.mark.soak) for n in range(200)]


def hall(faults=CUT, more=EXACT, *, crowd="3/s", seats=500, budget=6, refund=1):
    return load_text(LEVEL.format(faults=faults, crowd=crowd, seats=seats, budget=budget, refund=refund) + more)


def query(level, now_s, move="", *, made=(), offer="", seed="", seen_s=0):
    config = RunChoices(offer, seed).config(level)
    moves = tuple(build_move_script(config, made))
    return OutlookQuery(config, moves, round(now_s * S), seen_s * S, parse_immediate_move(move) if move else None)


def outlook(*args, **options):
    return finish(play_outlook(query(*args, **options)))


def clean_up(answer):
    return [replace(move, at=at).line for at, move in answer.clean_up]


def spent(answer):
    return float(answer.products[0].failed), float(answer.products[0].charged)


def headless(level, moves, offer="", seed=""):
    result = RunChoices(offer, seed, moves=tuple(moves)).run(level).result
    return result.uptime.spent, result.truth.spent


def spans(night):
    return [(fault.at / S, fault.for_us and (fault.at + fault.for_us) / S) for fault in night.level.faults]


def generated_case(number):
    """Return a level's text, a moment, the moves made by then and a move to consider."""
    text, moves = generated_text(number)
    rng = Random(number)
    now_s = rng.randint(2, 8)
    made = [move for move in moves if int(move[0]) <= now_s]
    verbs = "freeze, reconcile, " if "primary-backup" in text else "freeze, "
    return (
        text.replace("allow: [", f"allow: [{verbs}"),
        now_s,
        made,
        rng.choice(("freeze n2", "shed a 50", "route b n3")),
    )


@pytest.mark.parametrize("number", GENERATED)
def test_on_a_generated_announced_night_it_equals_the_headless_run(number):
    text, now_s, made, move = generated_case(number)
    answer = outlook(load_text(text + EXACT), now_s, move, made=made)
    assert spent(answer) == headless(load_text(text), [*made, f"{now_s}s {move}", *clean_up(answer)])
    assert not answer.is_estimate


@pytest.mark.parametrize("number", GENERATED)
def test_on_a_generated_night_nothing_unannounced_changes_it(number):
    text, now_s, made, move = generated_case(number)
    level = load_text(text)
    other = load_text(text.replace("clients: 5/s", f"clients: {{0s: 5/s, {now_s}001ms: 40/s}}"))
    faults = [replace(hall("{at: 9s, crash: n2}").faults[0], at=now_s * S + 1)]
    for fault in level.faults:
        if fault.at <= now_s * S:
            is_active = fault.for_us and fault.at + fault.for_us > now_s * S
            faults.append(replace(fault, for_us=now_s * S + 1 - fault.at) if is_active else fault)
    other = replace(other, faults=tuple(faults))
    assert outlook(other, now_s, move, made=made) == outlook(level, now_s, move, made=made)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "offer", "seed", "made", "now_s", "move", "assumed"),
    [
        ("overbooked", "crdt", "FARE", [], 18, "freeze n3", ["35.5s thaw n3"]),
        ("rain-or-shine", "crdt", "TAMA5", [], 28, "repair n1", []),
        ("home-crowd", "escrow", "", [], 3, "rebalance n1 n3 180", []),
        (
            "two-box-offices",
            "",
            "",
            ["5s promote n2"],
            17,
            "freeze n1",
            ["38.5s reconcile all replay", "38.5s thaw n1"],
        ),
    ],
)
def test_on_a_shipped_level_it_equals_the_headless_run(name, offer, seed, made, now_s, move, assumed):
    level = find_level(name)
    answer = outlook(level, now_s, move, made=made, offer=offer, seed=seed)
    assert clean_up(answer) == assumed
    assert spent(answer) == headless(level, [*made, f"{now_s}s {move}", *assumed], offer, seed)


def test_each_product_has_its_own_outlook_without_the_unannounced_fault():
    text = (Path(__file__).parents[1] / "levels" / "two-products.yaml").read_text(encoding="utf-8")
    text = text[: text.index("duration:")] + "duration: 5s\n"
    past, surprise = "{at: 1s, for: 1s, cut: us | eu}", "{at: 4s, crash: n1}"
    answer = outlook(load_text(text + f"faults: [{past}, {surprise}]"), 3)
    run = run_level(load_text(text + f"faults: [{past}]"))
    prices, bank = (sum(not op.in_time for op in service.judge.offered) for service in run.judged.services)
    assert prices != bank
    assert [product.failed for product in answer.products] == [prices, bank]


def test_a_range_counts_as_its_middle_on_every_night():
    level = hall("{at: 4s..8s, for: 2s..6s, cut: door | web}", "forecast: [{faults: range, crowds: exact}]")
    nights = [draw_night(level, seed) for seed in ("A1", "B2", "C3", "D4")]
    assert len({night.faults[0].at for night in nights}) > 1
    for night in nights:
        assert spans(known_night(night, S)) == [(6, 10)]
        assert known_night(night, S).is_estimate


def test_a_fault_that_is_overdue_is_still_expected_in_the_future():
    level = hall("{at: 4s..12s, for: 2s, cut: door | web}", "forecast: [{faults: range}]")
    late = next(night for n in range(10) if (night := draw_night(level, f"A{n}")).faults[0].at > 10 * S)
    assert spans(known_night(late, 10 * S))[0][0] == 11


def test_a_fault_lasts_until_its_end_is_told_or_has_been_seen():
    level = hall('{at: 2s, for: 10s, cut: door | web, say: "Cut until 0:12."}', "")
    assert spans(known_night(level, S)) == []
    assert spans(known_night(level, 3 * S)) == [(2, None)]
    assert spans(known_night(level, 4 * S)) == [(2, 12)]
    assert spans(known_night(level, S, seen_us=20 * S)) == [(2, 12)]


def test_a_crowd_in_a_range_counts_as_its_middle():
    level = find_level("closing-night")
    north = known_night(level, 30 * S).level.cluster.regions[0]
    assert [(step.at // S, step.milli // 1000) for step in north.clients] == [(0, 14), (24, 1), (48, 9), (68, 4)]


def test_an_unannounced_crowd_makes_an_estimate_even_if_it_will_not_change():
    assert known_night(hall(more="forecast: [{faults: exact}]"), S).is_estimate
    assert not known_night(hall(), S).is_estimate


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("move", "undo"), [("freeze n1", "thaw n1"), ("drain n2", "undrain n2"), ("shed web 50", "shed web 0")]
)
def test_a_free_undo_is_assumed_until_the_heal_and_not_at_it(move, undo):
    made = [f"3s {move}"]
    assert clean_up(outlook(hall(), 11.999, made=made)) == [f"12.5s {undo}"]
    forgotten = outlook(hall(), 12, made=made)
    assert clean_up(forgotten) == []
    assert spent(forgotten) == headless(hall(), made)


@pytest.mark.parametrize(
    ("later", "budget", "assumed"),
    [
        ("cut: door | web", 2, ["6.5s route door home"]),
        ("crash: n2", 2, ["6.5s route door home"]),
        ("crash: n3", 2, []),
        ("crash: n1 n2", 2, []),
        ("cut: door | web", 1, []),
    ],
    ids=["cut off", "down", "another node", "home too", "unaffordable"],
)
def test_a_detour_is_assumed_to_end_before_a_fault_that_hits_it(later, budget, assumed):
    text = hall(f"{{at: 2s, for: 4s, slow: n1, factor: 150}}, {{at: 9s, for: 5s, {later}}}", budget=budget).source
    level = load_text(text.replace("allow: [", "allow: [route, "))
    answer = outlook(level, 1, "route door n2")
    assert clean_up(answer) == assumed
    assert spent(answer) == headless(level, ["1s route door n2", *assumed])


@pytest.mark.slow
def test_a_route_round_the_spray_gains_although_the_storm_returns():
    level = find_level("storm-warning")
    config = RunChoices("r3-w3", "RAMI7", (("place", "north:2 town:1 south:2"),)).config(level)
    moves = None, parse_immediate_move("route town n1")
    idle, routed = (finish(play_outlook(OutlookQuery(config, (), 14 * S, 0, move))) for move in moves)
    assert clean_up(routed) == ["37.5s route town home"]
    assert routed.products[0].failed < idle.products[0].failed - 30


def test_the_clean_up_waits_for_the_last_of_overlapping_cuts():
    level = hall(CUT + ", {at: 10s, for: 5s, cut: n3 | *}")
    assert clean_up(outlook(level, 3, "freeze n1")) == ["15.5s thaw n1"]


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("options", "verbs"),
    [
        ({"budget": 2}, []),
        ({"budget": 3}, ["reconcile"]),
        ({"budget": 4, "seats": 100}, ["reconcile", "refund"]),
        ({"budget": 3, "seats": 85}, ["refund"]),
        ({"budget": 4, "seats": 100, "refund": 5}, ["reconcile"]),
        ({"budget": 4, "seats": 50}, ["refund"]),
    ],
)
def test_recovery_is_assumed_as_far_as_it_is_affordable_and_pays(options, verbs):
    level = hall(**options)
    answer = outlook(level, 3, "promote n2")
    assert [move.verb for _, move in answer.clean_up] == verbs
    assert spent(answer) == headless(level, ["3s promote n2", *clean_up(answer)])
    assert (spent(answer)[1] < headless(level, ["3s promote n2"])[1]) == bool(verbs)


def test_it_tells_whether_a_move_fails_or_leaves_two_leaders():
    assert outlook(hall(), 3, "promote n2").splits
    assert not outlook(hall(), 15, "promote n2").splits
    assert not outlook(hall(), 3, "promote n2").failure
    assert "n2" in outlook(hall("{at: 4s, crash: n2}"), 3, "promote n2").failure


def test_an_outlook_takes_many_steps_between_which_another_can_be_played():
    steps = play_outlook(query(hall(), 3, "promote n2"))
    other = play_outlook(query(hall(), 3, "freeze n1"))
    for _ in range(20):
        next(steps)
        next(other)
    assert finish(steps) == outlook(hall(), 3, "promote n2")


def test_a_wide_range_of_starts_does_not_lengthen_the_fault():
    level = hall("{at: 4s..12s, for: 1s, cut: door | web}", "forecast: [{faults: range}]")
    assert spans(known_night(level, S)) == [(8, 9)]


def test_a_drain_outlasts_the_end_of_an_unrelated_fault():
    level = hall("{at: 1s, for: 15s, link: n2 <-> n1, loss: 90%}, {at: 2s, for: 2s, crash: n3}")
    assert clean_up(outlook(level, 2, "drain n2")) == ["16.5s undrain n2"]


def test_the_clean_up_waits_for_a_move_that_is_under_way():
    level = load_text(hall().source.replace("freeze", "fence"))
    assert clean_up(outlook(level, 11.9, "fence n1")) == ["13.4s unfence n1"]


def test_attention_that_went_into_a_probe_is_gone_in_the_outlook_too():
    source = hall(CUT + ", {at: 19s, crash: n3, unseen: 1s}", budget=3).source
    level = load_text(source.replace("freeze", "probe"))
    assert clean_up(outlook(level, 3, "promote n2"))
    assert not clean_up(outlook(level, 3, "promote n2", made=["1s probe n1"]))


@pytest.mark.slow
def test_the_assumed_refund_leaves_out_the_tickets_that_will_be_cancelled():
    level = find_level("volunteers-wanted")
    answer = outlook(level, 2, offer="crdt", seed="VIBI8", seen_s=60)
    assert spent(answer)[1] < headless(level, ["32.5s refund 260"], "crdt", "VIBI8")[1] - 100


@pytest.mark.parametrize(
    ("crowd", "forecast", "is_said"),
    [("{0s: 3/s, 9s: 8/s}", "", True), ("{0s: 3/s, 9s: 8/s}", EXACT, False), ("3/s", "", False)],
)
def test_an_outlook_says_if_it_leaves_out_a_change_of_traffic(crowd, forecast, is_said):
    level = hall(faults="", more=forecast, crowd=crowd)
    view = outlook_view(run_level(level, until_us=S).session, outlook(level, 1), None, None)
    assert (tr("outlook.steady-traffic") in view.note[0]) == is_said


SECOND_CUT = "{at: 14s, for: %s, cut: door | web, told-start: story}"


def test_it_stops_where_a_fault_without_an_announced_end_begins():
    told = CUT.replace("}", ", told: story}")
    short, long = (hall(f"{told}, {SECOND_CUT % length}", "") for length in ("1s", "5s"))
    answer = outlook(short, 3, "promote n2")
    assert answer == outlook(long, 3, "promote n2")
    assert (answer.until_us, answer.has_open_end) == (14 * S, False)
    until_then = load_text(hall(told, "").source.replace("duration: 20s", "duration: 14s"))
    assert spent(answer) == headless(until_then, ["3s promote n2", *clean_up(answer)])
    view = outlook_view(run_level(short, until_us=3 * S).session, answer, None, None)
    assert view.rows[0].labels[-1] == tr("outlook.until", at="0:14")


def test_what_is_at_risk_where_it_stops_is_counted():
    level = hall("{at: 2s, for: 16s, cut: door | web, told: story}, {at: 14s, crash: n3, told-start: story}", "")
    _, charged = spent(outlook(level, 3, "promote n2"))
    sales = run_level(level, moves=["3s promote n2"]).service.judge.offered
    at_risk = sum(op.in_time and op.node == "n1" and 2 * S < op.at < 14 * S for op in sales)
    assert charged == pytest.approx(4 * at_risk, abs=8)


def test_it_assumes_no_clean_up_that_would_still_be_under_way_where_it_stops():
    faults = "{at: 2s, for: 9s, cut: door | web, told: story}, {at: 12s, crash: n3, told-start: story}"
    answer = outlook(hall(faults, ""), 3, "promote n2")
    assert clean_up(answer) == []
    assert set(answer.products[0].charges) == {("lost-seat", 4)}


def test_once_that_fault_has_begun_it_is_assumed_to_last():
    answer = outlook(hall(SECOND_CUT % "1s", ""), 14.5)
    assert (answer.until_us, answer.has_open_end) == (None, True)


def test_a_move_that_ends_beyond_the_outlook_is_not_said_to_fail():
    assert outlook(hall(SECOND_CUT % "1s", ""), 13, "promote n2").failure == ""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "offer", "seed", "now_s", "move", "until_s"),
    [("closing-night", "primary-backup", "NETE5", 5, "promote n2", 28), ("the-last-seat", "escrow", "ABC", 32, "", 37)],
)
def test_on_a_shipped_level_it_is_near_the_truth_as_far_as_it_goes(name, offer, seed, now_s, move, until_s):
    level = find_level(name)
    answer = outlook(level, now_s, move, offer=offer, seed=seed)
    moves = [f"{now_s}s {move}"] if move else []
    real = RunChoices(offer, seed, moves=(*moves, *clean_up(answer))).run(level, until_us=until_s * S).result
    assert answer.until_us == until_s * S
    assert spent(answer)[0] == pytest.approx(real.uptime.spent, abs=0.1 * real.uptime.budget)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("now_s", "made", "is_withheld"), [(35, [], True), (35, ["33s freeze n1", "33s refund 5"], False), (10, [], False)]
)
def test_the_tickets_that_will_find_no_seat_are_withheld_while_a_refund_is_left_to_estimate(now_s, made, is_withheld):
    level = find_level("volunteers-wanted")
    session = run_level(level, strategy="crdt", seed="WINE5", moves=made, until_us=now_s * S).session
    view = outlook_view(session, outlook(level, now_s, made=made, offer="crdt", seed="WINE5"), None, None)
    uptime, correctness = view.rows[0].cells
    assert uptime.figure != "?"
    assert (correctness.figure == "?") == is_withheld
