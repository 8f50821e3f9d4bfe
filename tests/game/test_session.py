"""A whole shift: its totals, its outcome, and the cost and effect of moves."""

from __future__ import annotations

from collections import Counter
from decimal import Decimal
from functools import cache

import pytest

from capgame.game.frontier import compute_frontier, summarize_unattended
from capgame.game.headless import HeadlessRun, run_level
from capgame.game.scoring.budgets import compute_score
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from tests.support.every_verb import level
from tests.support.every_verb import play as played
from tests.support.quotes import QuotableText, quote
from tests.support.shift_moments import logged_lines

S = 1_000_000
FIRST_CUT = find_level("first-cut")
# The same shift with a console that stands in the us and every verb, so that moves can be refused at their effect.
CONSOLE = load_text(
    FIRST_CUT.source.replace("  jitter: 10%", "  jitter: 10%\n  ops: us")
    .replace(
        "moves: {budget: 3, allow: [route], from: page}",
        "moves: {budget: 3, refill: 100s, allow: [route, freeze, fence, promote, transfer]}",
    )
    .replace("cut: n3 | n1 n2", "cut: us | eu"),
    "console.yaml",
)


@cache
def play(*moves: str, strategy: str = "", seed: str = "", until_us: int | None = None) -> HeadlessRun:
    return run_level(FIRST_CUT, strategy=strategy, seed=seed, moves=moves, until_us=until_us)


RUNS = {
    "raft": lambda: play(),
    "raft, routed": lambda: play("16s route eu n1"),
    "pb-async": lambda: play(strategy="pb-async"),
    "raft, another seed": lambda: play("14s route us n3", "40s route us home", seed="MANGO"),
    "stopped": lambda: play(until_us=20_300_000),
}


# ── sums


@pytest.mark.sampled
@pytest.mark.parametrize("name", RUNS)
def test_request_totals_add_up(name: str) -> None:
    """Per second and overall, and the causes cover all unserved requests."""
    result = RUNS[name]().result
    uptime, rows = result.uptime, result.timeline
    for row in (*rows, uptime):
        assert row.offered == row.in_time + row.late + row.refused + row.unanswered
    for key in ("offered", "in_time", "late", "refused", "unanswered"):
        assert sum(getattr(row, key) for row in rows) == getattr(uptime, key)
    assert [row.second for row in rows] == list(range(46))
    assert sum(row.wrong for row in rows) == sum(result.counts.values()) == len(result.anomalies)
    assert Counter(anomaly.kind for anomaly in result.anomalies) == result.counts
    if result.outcome != "pending":
        assert uptime.value == uptime.in_time / uptime.offered
        assert sum(cause.count for cause in result.refusals) == uptime.offered - uptime.in_time
        assert uptime.spent == uptime.offered - uptime.in_time
        assert len(result.digests) == int(result.virtual_s)


@pytest.mark.parametrize("name", RUNS)
def test_score_can_be_recomputed_from_spent_and_budget(name: str) -> None:
    """A run that doesn't win scores at most 499."""
    result = RUNS[name]().result
    uptime, truth = result.uptime, result.truth
    amounts = (uptime.spent, uptime.budget, truth.spent, truth.budget)
    whole = compute_score(*(Decimal(str(amount)) for amount in amounts))
    holds = uptime.spent <= uptime.budget and truth.spent <= truth.budget
    assert result.score == (whole if holds else min(whole, 499))
    assert abs(whole - 2000 / (2 ** (amounts[0] / amounts[1]) + 2 ** (amounts[2] / amounts[3]))) <= 0.5001
    if result.outcome != "pending":
        stars = 1 + sum(result.score >= at for at in FIRST_CUT.score.stars) if holds else 0
        assert (result.outcome, result.stars) == ("won" if holds else "lost", stars)


def test_anomaly_prices_sum_to_the_correctness_spent() -> None:
    """Anomalies are in time order, and each has its own operation and a sentence."""
    result = play(strategy="pb-async").result
    anomalies = result.anomalies
    assert sum(anomaly.price for anomaly in anomalies) == result.truth.spent == result.truth.charged
    order = [(anomaly.at_us, anomaly.operations[0]) for anomaly in anomalies]
    assert order == sorted(order)
    assert len({operation for _, operation in order}) == len(order), "each answer is charged once"
    assert all(anomaly.sentence and anomaly.nodes for anomaly in anomalies)


# ── the lesson


def test_idle_raft_stays_correct_and_loses_on_uptime() -> None:
    result = play().result
    assert (result.outcome, result.truth.value, result.counts) == ("lost", 1.0, {})
    assert {cause.group for cause in result.refusals} == {"eu"}


def test_timely_route_wins_three_stars() -> None:
    result = play("16s route eu n1").result
    assert (result.outcome, result.stars, result.truth.value) == ("won", 3, 1.0)


def test_route_eight_seconds_after_the_page_still_wins() -> None:
    assert play("22s route eu n1").result.outcome == "won"


def test_async_replication_gains_uptime_and_loses_on_stale_reads() -> None:
    result = play(strategy="pb-async").result
    assert result.counts["stale-read"] >= 20
    assert result.outcome == "lost"
    assert result.uptime.value > play().result.uptime.value


@pytest.mark.slow
def test_frontier_is_the_idle_result_of_every_offer() -> None:
    found = compute_frontier(FIRST_CUT, seed="MANGO")
    assert (found.level, found.seed) == ("first-cut", "MANGO")
    assert [point.offer for point in found.offers] == ["raft", "pb-async"]
    assert found.offers[1] == summarize_unattended(play(strategy="pb-async", seed="MANGO").result)


# ── moves


def test_move_takes_effect_after_its_duration() -> None:
    run = play("16s route eu n1")
    asked = {op.at: op.asked for op in run.session.judge.history.operations if op.group == "eu"}
    assert {node for at, node in asked.items() if at < 16_500_000} == {"n3"}
    assert {node for at, node in asked.items() if at > 16_500_000} == {"n1"}


@pytest.mark.slow
def test_moves_of_one_instant_apply_in_the_order_given() -> None:
    for first, last in (("n1", "n2"), ("n2", "n1")):
        run = play(f"16s route eu {first}", f"16s route eu {last}")
        asked = [op.asked for op in run.session.judge.history.operations if op.group == "eu" and op.at > 16_500_000]
        assert set(asked) == {last}


@pytest.mark.slow
def test_refused_move_changes_neither_digest_nor_attention() -> None:
    alone = play("14s route us n2", "15s route us n1", "16s route us n2")
    run = play("14s route us n2", "15s route us n1", "16s route us n2", "17s route us n3")
    refused = run.result.moves[3]
    assert (refused.result, refused.at_us) == ("refused", 17 * S)
    assert refused.why == tr(
        "console.too-dear", verb="route", cost=1, have=0, wait=tr("console.enough-in", when="17.0 s")
    )
    assert run.result.digest == alone.result.digest
    assert run.session.operator.attention == alone.session.operator.attention


def test_invalid_move_text_is_refused_with_a_reason_and_not_recorded() -> None:
    session = play(until_us=5 * S).session
    for text, why in (
        ("rout eu n1", quote("errors.did-you-mean", names="route")),
        ("route mars n1", quote("moves.of-verb-here", value="GROUP", verb="route")),
        ("route eu", quote("moves.whole-move", least=2, count=1)),
        ("promote n1", quote("moves.allowed", allowed="route")),
        ("16s route eu n1", quote("moves.without-time") + " — " + quote("moves.write-usage", usage="route eu n1")),
        ("\x1b[2J", quote("errors.is-not", expected=quote("moves.a-verb"))),
    ):
        answer = session.submit(text)
        assert not answer.accepted
        assert why in QuotableText(answer.why)
        assert "\x1b" not in answer.why
    assert session.operator.records == []


@pytest.mark.slow
def test_attention_is_refunded_when_a_move_fails_at_its_effect() -> None:
    """n3 is cut off by the time that the fence would reach it."""
    session = run_level(CONSOLE, moves=["13s fence n3"], until_us=13_900_000).session
    assert session.operator.attention.have == 1
    run = run_level(CONSOLE, moves=["13s fence n3"], until_us=14_100_000)
    assert run.session.operator.attention.have == 3
    (move,) = run.result.moves
    assert (move.result, move.why) == ("refused", tr("console.cannot-reach", far="n3"))


@pytest.mark.slow
def test_strategy_refuses_moves_that_it_does_not_support() -> None:
    for strategy, move, verb in (("raft", "5s promote n2", "promote"), ("pb-async", "5s transfer n2", "transfer")):
        run = run_level(CONSOLE, strategy=strategy, moves=[move], until_us=10 * S)
        assert quote("console.no-such-verb", verb=verb, count=1) in QuotableText(run.result.moves[0].why)
        assert run.session.operator.attention.have == 3


def test_no_move_is_accepted_after_the_shift() -> None:
    assert play().session.submit("route eu n1").why == tr("game.shift-over")


def test_a_move_that_would_end_after_the_shift_is_refused() -> None:
    """It takes half a second, and there are three tenths left."""
    run = run_level(find_level("first-cut"), moves=["45.7s route eu n1"])
    move = run.result.moves[0]
    assert (move.result, move.why) == ("refused", tr("console.too-late", verb="route", takes="500ms"))


def test_unfinished_move_is_pending_in_a_stopped_run() -> None:
    run = run_level(find_level("first-cut"), moves=["16s route eu n1"], until_us=16 * S + 100_000)
    assert [move.result for move in run.result.moves] == ["pending"]


def test_page_resolves_leader_to_a_node_name() -> None:
    run = played(level("raft", faults=("at: 5s, for: 5s, cut: leader | *",)), until_s=8)
    cut = tr("faults.out-of-reach", side="n3", other=tr("faults.all-others"))
    assert tr("faults.cut-say", target=cut) + "." in [line.text for line in logged_lines(run.session)]


def test_pager_reports_an_abandoned_leader_transfer() -> None:
    run = played(level("raft", faults=("at: 5s, cut: n1 | *",)), "6s transfer n1", until_s=12)
    assert "n3 " + tr("strategies.raft-gave-up-transfer", to="n1") + "." in [
        line.text for line in logged_lines(run.session)
    ]
