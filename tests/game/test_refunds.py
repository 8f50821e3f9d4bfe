"""The `refund` move, and the prices of a refund and of a ticket without a seat."""

import pytest

import capgame
from capgame.analyses.space import Candidate, PlaySpace
from capgame.errors import BadInput
from capgame.game.headless import run_level
from capgame.levels.loader import load_text
from capgame.views.briefing.chooser import LevelExperience
from capgame.views.playback.chooser import chooser_view

LEVEL = """
capgame: 1
id: refunds
cluster:
  regions: {{us: {{nodes: n1 n2, clients: {rate}}}, eu: {{nodes: n3, clients: {rate}}}}}
  ops: us
strategies: {{it: {{is: {strategy}}}}}
workload: {{kind: tickets, seats: {seats}, {mix}}}
duration: 12s
faults: [{faults}]
moves: {{budget: 4, allow: [refund, freeze]{window}}}
score: {{model: eventual, uptime: 10%, correctness: 10%, {score}}}
"""
DEFAULTS = {
    "strategy": "crdt",
    "rate": "10/s",
    "seats": 40,
    "mix": "reserve: 100%",
    "faults": "{at: 0s, for: 6s, cut: us | eu}",
    "window": "",
    "score": "prices: {refund: 2, no-seat: 5}",
}


def level(**changes):
    return load_text(LEVEL.format(**DEFAULTS | changes))


def play(*moves, **changes):
    return run_level(level(**changes), moves=moves)


def acknowledged(run, f, key="e0"):
    operations = run.session.judge.history.operations
    return [op for op in operations if (op.f, op.key) == (f, key) and op.completion == "ok" and not op.no]


def test_tickets_beyond_the_seats_are_charged_at_the_end_and_not_as_oversold():
    run = play()
    assert len(acknowledged(run, "reserve")) == 80  # each side sold all 40 seats
    assert (run.result.counts, run.result.truth.spent) == ({"no-seat": 40}, 200)


@pytest.mark.sampled
@pytest.mark.parametrize(("count", "unseated"), [(1, 39), (39, 1), (40, 0), (41, 0)])
def test_too_few_and_too_many_refunds_both_cost(count, unseated):
    result = play(f"11s refund {count}", rate="{0s: 10/s, 8s: 0/s}").result
    assert (result.counts["refund"], result.counts.get("no-seat", 0)) == (count, unseated)
    assert result.truth.spent == 2 * count + 5 * unseated


@pytest.mark.sampled
@pytest.mark.parametrize("strategy", ["crdt", "raft", "primary-backup", "escrow", "chain"])
def test_a_refund_cancels_the_newest_tickets_on_every_replica(strategy):
    run = play("8s refund 7", strategy=strategy, faults="", seats=500, rate="{0s: 5/s, 6s: 0/s}")
    sold = [op.value for op in acknowledged(run, "reserve")]
    assert sorted(op.value for op in acknowledged(run, "cancel")) == sold[-7:]
    assert {tuple(sorted(tickets)) for tickets in run.judged.service.final_values["e0"].values()} == {tuple(sold[:-7])}
    assert run.result.counts == {"refund": 7}


def test_a_second_refund_takes_other_tickets_and_stops_when_none_are_left():
    run = play("8s refund 50", "8s refund 50", "10s refund 1", rate="{0s: 10/s, 7s: 0/s}")
    assert len({op.value for op in acknowledged(run, "cancel")}) == run.result.counts["refund"] == 80
    assert [move.why for move in run.result.moves] == ["", "", "there are no tickets to refund"]


def test_during_a_cut_only_the_consoles_side_is_refunded():
    run = play("3s refund 1000")
    regions = {op.value: op.group for op in acknowledged(run, "reserve")}
    assert {regions[op.value] for op in acknowledged(run, "cancel")} == {"us"}


def test_an_overbooked_event_is_refunded_before_one_with_free_seats():
    sales = [("n1", "e0", 1), ("n3", "e0", 2), ("n1", "e1", 3)]
    requests = "".join(
        f"  - {{at: {value}s, to: {node}, op: reserve, key: {key}, value: {value}}}\n" for node, key, value in sales
    )
    text = LEVEL.format(**DEFAULTS | {"rate": "0/s", "seats": 1, "mix": "events: 2, reserve: 100%"})
    run = run_level(load_text(f"{text}requests:\n{requests}"), moves=["8s refund 1"])
    assert [op.value for op in acknowledged(run, "cancel")] == [2]
    assert run.result.counts == {"refund": 1}


def test_customers_do_not_cancel_a_refunded_ticket():
    run = play("7s refund 1000", mix="reserve: 70%, cancel: 30%", seats=500)
    cancelled = [op.value for op in run.session.judge.history.operations if op.f == "cancel" and op.value]
    assert len(cancelled) == len(set(cancelled))


def test_a_refund_needs_a_replica_that_takes_updates():
    frozen = ("1s freeze n1", "1s freeze n2")
    assert play(*frozen, "3s refund 2").result.moves[-1].why == "the console reaches no replica that takes updates"
    assert play(*frozen, "3s thaw n2", "3s refund 2").result.counts["refund"] == 2


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("at", "why"),
    [("6999ms", "refunds open at 0:07"), ("7s", ""), ("9s", ""), ("9001ms", "refunds closed at 0:09")],
)
def test_the_window_includes_its_first_and_last_instant(at, why):
    (move,) = play(f"{at} refund 1", window=", refund-window: {from: 7s, until: 9s}").result.moves
    assert move.why == why


def test_a_window_that_ends_before_it_starts_is_refused():
    with pytest.raises(BadInput, match="at or after `from`"):
        level(window=", refund-window: {from: 9s, until: 7s}")


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("score", "counts"),
    [
        ("prices: {refund: 2}", {"oversold": 40, "refund": 10}),
        ("prices: {no-seat: 5, oversold: 1}", {"oversold": 40, "refund": 10, "no-seat": 30}),
        ("prices: {no-seat: 5}, contracts: [no-oversell]", {"oversold": 40, "refund": 10, "no-seat": 30}),
    ],
)
def test_overselling_is_still_charged_unless_the_level_prices_only_its_result(score, counts):
    assert play("8s refund 10", score=score).result.counts == counts


def test_other_workloads_refuse_the_move_and_get_a_notice():
    text = LEVEL.format(**DEFAULTS | {"score": "stars: [700, 850]"})
    registers = load_text(text.replace("tickets, seats: 40, reserve: 100%", "register"))
    assert [problem.thing for problem in registers.warnings] == ["moves.allow[0]"]
    assert run_level(registers, moves=["1s refund 1"]).result.moves[0].why == "refund needs the tickets workload"


def test_the_search_varies_the_amount_up_to_half_of_the_seats():
    space = PlaySpace(level(), "KIWI")
    (refund,) = {move.text: move for move in space.new_moves(Candidate("it")) if move.verb == "refund"}.values()
    assert list(space.amounts("it", refund)) == [str(count) for count in range(1, 21)]


def test_the_api_makes_the_move():
    with capgame.start(level(), strategy="it") as game:
        game.advance("8s")
        game.move("refund 40")
        assert game.finish().counts == {"refund": 40}


def test_the_search_and_the_choice_page_keep_to_the_window():
    windowed = level(window=", refund-window: {from: 7s, until: 9s}")
    space = PlaySpace(windowed, "KIWI")
    refunds = [move for move in space.new_moves(Candidate("it")) if move.verb == "refund"]
    assert {move.at for move in refunds} == {7_000_000}
    assert space.instants_for(refunds[0]) == [7_000_000, 8_000_000, 9_000_000]
    assert [move.note for move in chooser_view(windowed, {}, LevelExperience()).moves] == ["from 0:07 to 0:09", ""]


def test_a_refund_that_takes_effect_at_the_very_end_gives_a_result():
    assert play("11500ms refund 5").result.moves[0].why == ""


@pytest.mark.slow
def test_more_tickets_than_seats_can_lack_a_seat_where_overselling_is_charged_too():
    regions = "eu: {nodes: n2, clients: 10/s}, ap: {nodes: n3, clients: 10/s}}"
    text = LEVEL.format(**DEFAULTS | {"score": "prices: {no-seat: 5, oversold: 1}", "seats": 20})
    text = text.replace("n1 n2", "n1").replace("eu: {nodes: n3, clients: 10/s}}", regions)
    result = run_level(load_text(text.replace("us | eu", "us | eu | ap"))).result
    assert (result.counts, result.truth.spent) == ({"oversold": 40, "no-seat": 40}, 40 + 5 * 40)


def test_a_weight_for_cancellations_has_an_effect_where_only_refunds_cancel():
    assert level(mix="reserve: 100%, cancel: 0%", score="weights: {cancel: 3}").warnings == ()
