"""The search plans a response together with its recovery."""

from dataclasses import replace

import pytest

from capgame.analyses.anchors import find_anchors, with_prompt_recovery
from capgame.analyses.reruns.outcome import TrialOutcome
from capgame.analyses.reruns.runner import Runner
from capgame.analyses.space import Candidate, PlaySpace
from capgame.authoring.search.frontier import find_shortcut, search_frontier
from capgame.authoring.search.planner import Planner
from capgame.game.headless import RunChoices, run_level
from capgame.game.ledger.entries import LedgerTotals
from capgame.levels.loader import load_text
from capgame.levels.nights import draw_night
from capgame.runtime.pools.base import InlinePool
from capgame.sim.moves.parser import parse_timed_move
from tests.support.results import make_result

CARTS = """
capgame: 1
id: carts
cluster: {regions: {west: {nodes: n1, clients: 3/s}, east: {nodes: n2 n3, clients: 5/s}}}
strategies: {primary-backup: {primary: n1}}
workload: {kind: cart, carts: 3, add: 70%, view: 30%}
duration: 25s
faults: [{at: 2s, for: 18s, cut: west | east, page: 1s}]
moves: {budget: 3, refill: 15m, allow: [promote, reconcile], from: page}
score: {model: eventual, uptime: 85%, correctness: 95%, stars: [600, 700]}
"""
SEATS = CARTS.replace("cart, carts: 3, add: 70%, view: 30%", "tickets, seats: 90, reserve: 100%").replace(
    "3, refill: 15m, allow: [", "9, refill: 15m, allow: [freeze, refund, "
)


def planner(text=SEATS):
    level = load_text(text)
    return Planner(PlaySpace(level, level.seed), find_anchors(level, level.seed))


def play(*moves):
    return Candidate("primary-backup").with_moves([parse_timed_move(move) for move in moves])


def test_a_response_comes_with_its_follow_up_and_leaves_with_it():
    promoted, frozen = ("3s promote n2", "20.5s reconcile all replay"), ("11s freeze n1", "20.5s thaw n1")
    first = [variation.play for variation in planner().other_plans(play())]
    assert {play(*promoted), play(*frozen)} <= set(first)
    assert play(promoted[0]) not in first
    further = {variation.play for variation in planner().other_plans(play(*promoted, *frozen))}
    assert {play(*promoted), play(*frozen), play(*promoted, *frozen, "11s freeze n2", "20.5s thaw n2")} <= further


def test_a_move_is_made_in_time_only_for_an_announced_cut():
    text = SEATS.replace("18s, cut", "3s, cut").replace("1s}]", "1s}, {at: 12s, for: 2s, cut: west | east}]")
    for forecast, at in (("", "12s"), ("forecast: [{faults: exact}]", "10s")):
        moves = {move.line for each in planner(text + forecast).other_plans(play()) for move in each.play.moves}
        assert moves & {"10s promote n2", "12s promote n2"} == {f"{at} promote n2"}


def test_the_amount_of_a_refund_is_what_the_run_left_without_a_seat():
    result = replace(make_result(counts={"no-seat": 4}), ledger=LedgerTotals(lost=30, replayable=13, refundable=17))
    assert planner().compensated(play(), TrialOutcome(result)) == play("20.5s refund 17")
    assert planner().compensated(play(), TrialOutcome(make_result())) is None


def test_recovery_waits_for_the_longest_cut_but_is_compared_at_tonights_heal():
    level = load_text(CARTS.replace("18s", "14s..18s"))
    (cut,) = draw_night(level, "A3").faults
    assert cut.for_us < 18_000_000
    assert find_anchors(level, "A3").heals == (20_500_000,)
    prompt = with_prompt_recovery(level, RunChoices(seed="A3", moves=("3s promote n2", "20.5s reconcile all replay")))
    assert [parse_timed_move(move).at for move in prompt.moves] == [3_000_000, 2_500_000 + cut.for_us]


@pytest.mark.soak
def test_the_search_finds_moves_that_are_useless_alone_and_allows_no_loss_for_them():
    level = load_text(CARTS)
    known = run_level(level, moves=["3s promote n2", "21s reconcile all replay"]).result
    result = search_frontier(level, InlinePool(), budget=12, seed_count=1)
    assert max(found.nights[0].score for found in result.plays) >= known.score > 700
    assert (result.targets.promises.correctness, result.unmet) == (0.95, ())


@pytest.mark.slow
@pytest.mark.parametrize(("lesson", "is_needed"), [("freeze", False), ("reconcile", True)])
def test_three_stars_without_the_lesson_are_reported(lesson, is_needed):
    level = load_text(CARTS.replace("[promote", "[freeze, promote") + f"lesson: {{without: [{lesson}]}}")
    shortcut = find_shortcut(level, Runner(level), level.seed, {}, 10)
    assert (shortcut is None) == is_needed
    assert is_needed or run_level(level, moves=shortcut.moves).result.stars == 3


def test_trials_that_share_a_session_keep_their_own_refused_moves():
    level = load_text(CARTS)
    plays = [RunChoices("primary-backup", "A0", (), moves) for moves in (("1s promote n2",), ("1s promote n3",), ())]
    outcomes = Runner(level).measure(plays)
    assert [tuple(outcomes[each].result.script) for each in plays] == [each.moves for each in plays]


def test_a_forecast_lets_the_search_move_before_the_first_page_if_the_console_is_open():
    text = SEATS.replace("at: 2s, for: 18s", "at: 8s, for: 9s") + "forecast: [{faults: exact}]"
    for level, is_tried in ((text, False), (text.replace(", from: page", ""), True)):
        moves = {move.line for each in planner(level).other_plans(play()) for move in each.play.moves}
        assert ("6s promote n2" in moves) == is_tried


@pytest.mark.parametrize("thaw", [(), ("12s thaw n1",), ("23s thaw n1",)])
def test_the_usual_time_for_a_thaw_is_the_heal(thaw):
    assert planner().undone_at_heals(play("3s freeze n1", *thaw)) == play("3s freeze n1", "20.5s thaw n1")


def test_a_thaw_is_not_shifted_to_just_before_the_heal():
    shifted = {each.play.moves[1].at for each in planner().adjustments(play("3s freeze n1", "20.5s thaw n1"))}
    assert sorted(at / 1e6 for at in shifted if at < 20_500_000) == [12.5, 16.5]
