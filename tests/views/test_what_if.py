"""The what-if's decisions and dials, and the measured plays that it shares with the first page."""

from dataclasses import replace
from functools import cache
from itertools import combinations
from random import Random

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from capgame.analyses.known_plays import best_known_play
from capgame.analyses.plays import canonical_choices
from capgame.analyses.what_if import DecisionKind, WhatIf
from capgame.game.decisions import describe_decisions
from capgame.game.headless import RunChoices
from capgame.game.runs import PlannedRun, ScoredRun
from capgame.i18n import tr
from capgame.levels.catalogue import find_level, load_all_levels
from capgame.playground import comparison
from capgame.playground.settings import with_setting
from capgame.playground.state import PlaygroundState
from capgame.render.charts.promise_chart import ChartPoint, PromiseAxis, place_points
from capgame.render.debrief.what_if import dial_note, draw_dial
from capgame.render.state import RenderState
from capgame.tui.debrief.analysis import DebriefAnalysis
from capgame.values.pareto import pareto_frontier
from capgame.views.debrief.trade_off import TradeOffView
from capgame.views.race import Opponent
from tests.support.sampling import sample_cases
from tests.support.workers import measure_play

OVERBOOKED = find_level("overbooked")


def what_if_of(name, offer, *moves, seed="FARE", **knobs):
    level = find_level(name)
    choices = canonical_choices(level, RunChoices(offer, seed, tuple(knobs.items()), moves))
    return WhatIf(PlannedRun(level, choices), [offer.name for offer in level.offers])


def turn(what_if, kind, *label):
    what_if.select([decision.kind for decision in what_if.decisions].index(kind))
    what_if.turn_to([stop.label[: len(label)] for stop in what_if.stops].index(label))
    return what_if.choices(what_if.play)


@cache
def frozen_at(second):
    return measure_play(OVERBOOKED, RunChoices("crdt", "FARE", (), (f"{second}s freeze n3",)), "")


def trade_off(own, *others, **more):
    yours = frozen_at(own)
    return TradeOffView(OVERBOOKED, yours.choices.config(OVERBOOKED), yours, tuple(map(frozen_at, others)), **more)


def test_a_time_dial_spans_the_night_and_asks_for_the_nearest_points_first():
    what_if = what_if_of("overbooked", "crdt", "22.4s freeze n3")
    assert [stop.label[0] for stop in what_if.stops] == [*(f"0:{s:02}" for s in range(4, 36, 3)), tr("whatif.none")]
    nearest = [choices.moves[0].split()[0] for choices in list(dict.fromkeys(what_if.wanted()))[1:5]]
    assert (what_if.wanted()[0], nearest) == (what_if.own, ["19s", "25s", "16s", "28s"])


def test_a_time_can_be_nudged_but_not_before_the_page():
    what_if = what_if_of("overbooked", "crdt", "4s freeze n3")
    what_if.nudge(-1)
    what_if.nudge(1)
    assert what_if.choices(what_if.play).moves == ("5s freeze n3",)


def test_a_move_can_be_left_out_put_back_and_aimed_elsewhere():
    what_if = what_if_of("overbooked", "crdt", "28s freeze n3")
    assert turn(what_if, DecisionKind.MOVE, tr("whatif.none")).moves == ()
    assert what_if.decided_us == 28_000_000
    assert turn(what_if, DecisionKind.TIME, "0:28") == what_if.own
    assert turn(what_if, DecisionKind.MOVE, "freeze", "n1").moves == ("28s freeze n1",)


def test_a_moves_amount_is_a_decision_until_the_move_is_left_out():
    what_if = what_if_of("payday", "escrow", "20s tune stand-in-limit 300")
    assert turn(what_if, DecisionKind.AMOUNT, "700").moves == ("20s tune stand-in-limit 700",)
    turn(what_if, DecisionKind.MOVE, tr("whatif.none"))
    assert DecisionKind.AMOUNT not in [decision.kind for decision in what_if.decisions]


def test_only_affordable_moves_can_be_added():
    what_if = what_if_of("overbooked", "crdt")
    assert turn(what_if, DecisionKind.NEW_MOVE, "freeze", "n3", "0:04").moves == ("4s freeze n3",)
    turn(what_if, DecisionKind.NEW_MOVE, tr("whatif.none"))
    assert [stop.label[0] for stop in what_if.stops[1:]] == ["thaw"]


def test_changes_to_two_settings_add_up_and_are_in_the_levels_words():
    what_if = what_if_of("man-overboard", "quorum", r="5", w="5")
    what_if.turn_to(0)
    what_if.select(what_if.row + 1)
    what_if.turn_to(1)
    assert what_if.play.knobs == (("r", "2"), ("w", "1"))
    assert what_if.decisions[1].text == "Confirm a scan once 1 of 5 have it (W)"


@pytest.mark.slow
def test_a_value_that_the_choice_page_lacks_is_marked_and_gets_its_place_on_the_dial():
    what_if = what_if_of("payday", "escrow", **{"stand-in-limit": "313"})
    assert [stop.label[0] for stop in what_if.stops[what_if.position - 1 :][:3]] == ["300", "313", "350"]
    result = what_if.own.run(what_if.level, until_us=1).result
    marked = tr("whatif.not-offered", setting=what_if.decisions[1].text)
    assert describe_decisions(ScoredRun(what_if.level, result)) == ["escrow", marked]


@pytest.mark.slow
@pytest.mark.parametrize("name", sample_cases([level.id for level in load_all_levels()], 15))
def test_random_turns_give_only_legal_plays_in_canonical_form(name):
    level, rng = find_level(name), Random(name)
    product, offers = level.products[0].name if level.products else "", [offer.name for offer in level.offers]
    what_if = WhatIf(PlannedRun(level, best_known_play(level, "KIWI", product, offers[0])), offers, product)
    for _ in range(8):
        what_if.select(rng.randrange(99))
        what_if.turn_to(rng.randrange(len(what_if.stops)))
        what_if.nudge(1)
        choices = what_if.choices(what_if.play)
        assert canonical_choices(level, choices) == choices
        assert 0 <= what_if.decided_us < level.duration_us
        canvas = RenderState().canvas(78, 10)
        draw_dial(canvas, what_if, {})
        assert what_if.stops[what_if.position].label[0][:5] in canvas.text()


@pytest.mark.slow
def test_advice_names_the_best_measured_play():
    assert "freeze n3 at 0:22" in trade_off(28, 4, 22).advice
    assert trade_off(22, 4, 28).advice == trade_off(28).advice == ""


@pytest.mark.slow
def test_a_race_says_who_won():
    def race_result(own, theirs):
        result, opponent = frozen_at(own).result, Opponent(ScoredRun(OVERBOOKED, frozen_at(theirs).result))
        analysis = DebriefAnalysis(ScoredRun(OVERBOOKED, result), best=None, unlocked=(), opponent=opponent)
        return analysis.trade_off.race_result

    assert race_result(22, 4) == tr("rival.won", name=tr("rival.unnamed"), own=869, theirs=720)
    assert race_result(4, 22) == tr("rival.lost", name=tr("rival.unnamed"), own=720, theirs=869)
    assert race_result(22, 22) == tr("rival.tied", name=tr("rival.unnamed"), score=869)


@given(st.lists(st.tuples(st.integers(0, 5), st.integers(0, 5))))
def test_the_frontier_has_exactly_the_unbeaten_positions(positions):
    unbeaten = {p for p in positions if not any(q != p and q[0] >= p[0] and q[1] >= p[1] for q in positions)}
    assert pareto_frontier(positions, lambda position: position) == sorted(unbeaten)


@given(st.lists(st.tuples(st.integers(88, 100), st.sampled_from((50, 100)), st.booleans()), max_size=9))
@example([(90, 100, False)] * 5 + [(91, 50, False)] * 3)  # each row has room for gaps, but not both rows
def test_markers_keep_the_order_of_their_uptimes_and_their_side_of_the_promise(runs):
    points = [ChartPoint("x", "", up * 10_000, right * 10_000, faint=faint) for up, right, faint in runs]
    x_axis = PromiseAxis(0, 900_000, 22)
    placed = list(zip(points, place_points(points, x_axis, PromiseAxis(0, 900_000, 6)), strict=True))
    assert all((x >= x_axis.boundary) == (point.uptime_ppm >= 900_000) and 0 <= x < 22 for point, (x, _) in placed)
    for (one, cell), (other, other_cell) in combinations(placed, 2):
        assert (one.uptime_ppm - other.uptime_ppm) * (cell[0] - other_cell[0]) >= 0
        assert cell != other_cell or one.faint or other.faint


@pytest.mark.slow
def test_the_playgrounds_what_if_offers_each_strategy_as_its_comparison_runs_it():
    state = PlaygroundState(find_level("first-cut").source)
    candidates = comparison.list_candidates(state)
    level = comparison.what_if_of(state, candidates, candidates[0]).level
    for candidate in candidates:
        compared = PlaygroundState(with_setting(state.text, candidate.setting)).config
        offered = RunChoices(candidate.name).config(level)
        assert (offered.strategy, offered.knobs) == (compared.strategy, compared.knobs)


@pytest.mark.slow
def test_the_first_move_to_add_is_the_known_plays_and_none_repeats_the_setting():
    what_if = what_if_of("payday", "escrow", seed="BIJI4", **{"stand-in-limit": "300"})
    added = turn(what_if, DecisionKind.NEW_MOVE, "tune")
    assert added.run(what_if.level).result.stars == 3
    assert not any("stand-in-limit 300" in stop.label for stop in what_if.stops)


@pytest.mark.slow
def test_a_strategys_known_play_is_its_best_on_this_night():
    known = measure_play(OVERBOOKED, best_known_play(OVERBOOKED, "FARE", "", "crdt"), "")
    better = replace(frozen_at(22), summary=replace(known.result, score=known.score + 1))
    measured = {point.choices: point for point in (known, better, frozen_at(4))}
    what_if = WhatIf(PlannedRun(OVERBOOKED, RunChoices("raft", "FARE")), ["raft", "crdt"], "", measured)
    assert turn(what_if, DecisionKind.STRATEGY, "crdt", tr("whatif.known-play")) == better.choices


@pytest.mark.slow
@pytest.mark.parametrize(("second", "note"), [(31, "no-difference"), (28, "nearest"), (22, "best")])
def test_a_dial_names_its_best_play_or_its_nearest_miss_or_says_that_all_are_equal(second, note):
    what_if = what_if_of("overbooked", "crdt", "31s freeze n3")
    measured = dict.fromkeys(what_if.wanted(), frozen_at(31)) | {what_if.wanted()[-1]: frozen_at(second)}
    assert dial_note(what_if, measured).text == tr(f"whatif.{note}", stop="0:04", score=869)


@pytest.mark.slow
def test_a_thaw_is_offered_only_after_its_freeze():
    best = measure_play(OVERBOOKED, RunChoices("crdt", "FARE", (), ("4s freeze n3", "18s thaw n3")), "")
    measured = {point.choices: point for point in (frozen_at(19), best)}
    what_if = WhatIf(PlannedRun(OVERBOOKED, RunChoices("crdt", "FARE")), ["crdt"], "", measured)
    assert turn(what_if, DecisionKind.NEW_MOVE, "freeze", "n3", tr("whatif.and-more", count=1)) == best.choices
    assert "thaw" not in [stop.label[0] for stop in what_if.stops]


@pytest.mark.slow
def test_the_what_if_opens_past_a_probe_and_leaves_a_dial_of_equal_bars():
    level = find_level("the-king-who-did-not-know")
    what_if = WhatIf(PlannedRun(level, best_known_play(level, level.seed, "", "raft")), ["raft"])
    assert what_if.play.moves[0].verb == "probe"
    assert (what_if.decision.kind, what_if.decision.slot) == (DecisionKind.TIME, 1)
    equal = dict.fromkeys(what_if.wanted(), frozen_at(22))
    assert what_if.decisions[what_if.next_row_if_flat(equal)].slot == 2
    assert what_if.next_row_if_flat(equal | {what_if.own: frozen_at(4)}) is None
    assert what_if.next_row_if_flat({}) is None
