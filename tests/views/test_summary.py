"""The debrief's three-line summary. Its statements are checked against other runs of the same seed."""

from __future__ import annotations

import re
from dataclasses import replace
from functools import cache

import every_verb
import pytest
from every_verb import level as small_level
from quotes import QuotableText, quote
from run_cache import replayed_once  # noqa: F401 - a fixture
from sampling import sample_cases

from capgame.game.headless import RunChoices, run_level
from capgame.game.results.schema import MoveResult
from capgame.game.scoring.budgets import RunOutcome
from capgame.i18n import capitalize, join_names, join_sentences, tr, tr_reason, tr_term
from capgame.levels.catalogue import find_edition, find_level
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.views.analysis.best_run import compare_with_best, precompute_best_run
from capgame.views.analysis.impacts import narrow_to_worst_interval, ranked_impacts
from capgame.views.analysis.intervals import describe_interval
from capgame.views.analysis.mechanism import explain_impact
from capgame.views.analysis.rerun import rerun_night
from capgame.views.analysis.root_cause import RootCause
from capgame.views.debrief.advice import advice_for_impact, advice_from_result, general_advice
from capgame.views.debrief.offer_advice import explain_unwinnable_offer
from capgame.views.debrief.summary import (
    _describe_prevented_harm,
    preliminary_summary,
    summarize_against_best,
    summarize_result,
    summarize_run,
)
from capgame.views.debrief.view import DebriefSummary

pytestmark = pytest.mark.usefixtures("replayed_once")


@cache
def summary_of(level: str, *moves: str, strategy: str = "") -> DebriefSummary:
    return summarize_run(find_level(level), run_level(find_level(level), strategy=strategy, moves=moves))


def last_seat() -> Level:
    """Return the edition in which all links go down at once and stay down."""
    level = find_edition("the-last-seat", "1eff9480a27cc339")
    assert level is not None
    return level


@pytest.mark.slow
def test_move_that_caused_the_loss_is_named_first() -> None:
    """With its mechanism, and the score without it."""
    lines = summary_of("two-rooms", "19s promote n2")
    alone = run_level(find_level("two-rooms")).result.score
    assert lines.happened == (
        tr("summary.move-led", move=tr("summary.move-at", move="promote n2", at="0:19"))
        + " "
        + tr("mechanisms.two-leaders", rival="n2", at="0:21", node="n1")
        + " "
        + tr("mechanisms.lossy-failover", node="n2", acknowledger="n1")
    )
    assert quote("harm.lost-write.became", what=tr_term("writes")) in QuotableText(lines.cost)
    assert QuotableText(lines.advice).startswith(
        quote(
            "summary.left-to-solve",
            then=quote(
                "summary.then-comes-to", without=quote("summary.but-for-it"), points=quote("common.points", count=alone)
            ),
        )
    )


@pytest.mark.slow
def test_broken_contract_is_named_first_with_the_move_that_broke_it() -> None:
    lines = summary_of("the-leap", "page 1 + 5s force c5")
    assert lines.happened == tr("summary.move-led", move=tr("summary.move-at", move="force c5", at="0:16")) + " " + tr(
        "summary.copies-differ"
    )


@pytest.mark.slow
def test_no_move_is_blamed_where_the_strategy_cannot_win() -> None:
    lines = summary_of("first-cut", "16s route us n3", strategy="pb-async")
    assert "Your" not in lines.happened
    assert QuotableText(lines.advice).startswith(quote("advice.another-wins"))


def test_idle_loss_names_the_fault_and_the_affected_group() -> None:
    """The advice hints, but names neither the node nor the move."""
    lines = summary_of("first-cut")
    assert lines.happened == (
        tr("summary.fault", at="0:12", fault=tr("faults.cut-off-from", side="n3", other="n1 and n2", count=1))
        + " "
        + tr(
            "refusals.refused",
            subject=capitalize(tr("summary.theirs", group="EU", what=tr("causes.requests"))),
            why=tr_reason("n3 hears no leader"),
        )
    )
    assert lines.advice == tr("advice.others-answered", group="EU")


@pytest.mark.slow
def test_advice_for_an_exhausted_share_names_a_node_with_plenty() -> None:
    level = last_seat()
    lines = summarize_run(level, run_level(level))
    assert QuotableText(lines.advice).startswith(quote("advice.ran-out", short="n2", rich="n3"))


@pytest.mark.slow
def test_the_best_runs_move_is_suggested_if_one_transfer_of_shares_does_not_help() -> None:
    run = run_level(find_level("the-last-seat"), traced=False)
    advice = advice_for_impact(run, narrow_to_worst_interval(run, ranked_impacts(run)[0]))
    assert not advice
    verb = tr("common.quoted", move="rebalance")
    assert general_advice(find_level("the-last-seat"), run.result) == tr("advice.other-verb", verb=verb)


@pytest.mark.slow
def test_only_an_unwinnable_strategy_gets_advice_to_change_it() -> None:
    assert summary_of("first-cut", strategy="pb-async").advice == (
        quote("advice.another-wins")
        + " "
        + quote("advice.low-correctness")
        + " "
        + quote("advice.cannot-win", offer="pb-async")
    )
    assert quote("advice.another-wins") not in QuotableText(summary_of("odd-one-out", strategy="majority").advice)


@pytest.mark.slow
def test_no_strategy_is_recommended_without_a_winning_replay() -> None:
    """All replicas are partitioned from each other for the whole shift."""
    level = find_level("first-cut")
    hopeless = replace(level, faults=(replace(level.faults[0], at=0, for_us=None, target="n1 | n2 | n3", chance=None),))
    alone = run_level(hopeless, strategy="pb-async")
    assert summarize_run(hopeless, alone).advice == explain_unwinnable_offer(alone.result)


def test_fixed_preset_is_not_suggested_as_a_knob_to_change() -> None:
    """Even for a run stopped after three seconds, the advice is another strategy."""
    run = run_level(find_level("first-cut"), strategy="pb-async", until_us=3_000_000)
    assert QuotableText(summarize_run(find_level("first-cut"), run).advice).startswith(quote("advice.another-wins"))


@pytest.mark.slow
def test_advice_says_when_the_same_moves_win_with_another_strategy() -> None:
    moves = ("45.5s promote n2", "46s route north n2")
    assert summary_of("two-rooms", *moves, strategy="pb-sync").advice == tr("advice.same-moves-win")


def test_summary_blames_the_fault_that_caused_the_harm() -> None:
    """It is the second of two, although the first began nearer to the start of the harm."""
    assert QuotableText(summary_of("two-rooms").happened).startswith(
        quote("summary.fault", at="0:46", fault=quote("faults.crash-past", target="n1"))
        + " "
        + quote(
            "refusals.unanswered", subject=capitalize(tr("summary.theirs", group="NORTH", what=tr("causes.requests")))
        )
    )


@pytest.mark.slow
def test_correct_but_late_move_is_called_too_late() -> None:
    assert summary_of("first-cut", "36s route eu n1").advice == tr("summary.too-late")


@pytest.mark.slow
def test_win_names_the_moves_that_it_needed() -> None:
    lines = summary_of("two-rooms", "45.5s promote n2", "46s route north n2")
    assert lines.happened == (
        tr("summary.kept")
        + " "
        + tr(
            "summary.saved-by-two",
            moves=tr("summary.move-at", move="promote n2", at="0:45")
            + " and "
            + tr("summary.move-at", move="route north n2", at="0:46"),
        )
    )
    assert lines.advice == tr("verdict.even-with-the-best")
    assert lines.prevented == quote("summary.without-move", move="route north n2")
    assert quote("causes.unanswered", group="NORTH", what=tr("causes.requests")) in QuotableText(lines.prevented)


@pytest.mark.slow
def test_moves_of_one_second_share_their_time() -> None:
    assert summary_of("two-rooms", "46.1s promote n2", "46.6s route north n2").happened.count("0:46") == 1


@pytest.mark.slow
def test_cost_sentence_joins_several_groups() -> None:
    cost = QuotableText(summary_of("two-rooms", "49s promote n2", "50s route north n2").cost)
    assert quote("summary.of-group", group="SOUTH") + " and " + quote("summary.of-next-group", group="NORTH") in cost


@pytest.mark.slow
def test_one_request_short_of_a_star_is_in_the_singular() -> None:
    level, moves = find_level("two-rooms"), ("47s promote n2", "48s route north n2")
    wanted = run_level(level, moves=moves).result.score + 1
    level = load_text(re.sub(r"stars: \[(\d+), \d+\]", rf"stars: [\1, {wanted}]", level.source))
    advice = summarize_run(level, run_level(level, moves=moves)).advice
    assert advice.startswith(tr("summary.star-served", wanted=wanted, stars="★★★", count=1))


@pytest.mark.slow
def test_prevented_harm_excludes_harm_that_happened_anyway() -> None:
    """America runs out with or without the move, and that is the largest harm. The move saved Europe."""
    level, moves = last_seat(), ("33s rebalance n3 n2 115", "34s rebalance n1 n2 70")
    run, without = (run_level(level, seed="NETA8", moves=made) for made in (moves, moves[1:]))
    (ours, *_), (anyway, prevented) = ranked_impacts(run), ranked_impacts(without)
    assert (ours.description, prevented.kind) == (anyway.description, "eu")
    text = summarize_run(level, run).prevented
    assert prevented.description in text
    assert anyway.description not in text


def test_reduced_harm_is_given_with_both_counts() -> None:
    moves = ("45.5s promote n2", "46s route north n2")
    own = next(it.count for it in ranked_impacts(run_level(find_level("two-rooms"), moves=moves)) if it.kind == "north")
    assert quote("summary.against-yours", count=own) in QuotableText(summary_of("two-rooms", *moves).prevented)


def test_prevented_harm_can_be_only_a_broken_contract() -> None:
    calm = run_level(replace(find_level("two-rooms"), faults=(), duration_us=5_000_000))
    lost = replace(calm, result=replace(calm.result, outcome=RunOutcome.LOST, contracts={"no-split-brain": "broken"}))
    text = QuotableText(
        _describe_prevented_harm(calm, RootCause(move=MoveResult(0, "fence n1", "done", ""), counterfactual=lost))
    )
    assert text.startswith(quote("summary.without-move", move="fence n1", story=quote("causes.broke.no-split-brain")))


@pytest.mark.slow
def test_three_star_summary_gives_the_gap_to_the_best_run() -> None:
    """Moves without effect still count as moves."""
    lines = summary_of("two-rooms", "45.5s promote n2", "46s route north n2", "70s freeze n2", "71s thaw n2")
    assert lines.advice == join_sentences(
        tr("verdict.behind-the-best", count=10),
        tr("verdict.the-best-has", what=tr("verdict.more-served", count=6)),
        tr("verdict.fewer-moves", count=2),  # apart from what wins points
    )
    assert lines.distance_to_best == lines.advice


@pytest.mark.parametrize("half", ["uptime", "truth"])
def test_comparison_falls_back_to_the_better_budget_if_no_count_differs(half: str) -> None:
    level = small_level("raft", duration="3s")
    best = run_level(level).result
    own = replace(best, score=best.score - 3, **{half: replace(getattr(best, half), points=0)})
    assert compare_with_best(level, own, best) == join_sentences(
        tr("verdict.behind-the-best", count=3), tr("verdict.the-best-has", what=tr(f"verdict.better-{half}"))
    )


def test_three_star_comparison_needs_no_rerun(monkeypatch) -> None:
    level = find_level("two-rooms")
    result = run_level(level, moves=("45.5s promote n2", "46s route north n2")).result
    monkeypatch.setattr("capgame.views.debrief.summary.rerun_night", None)
    monkeypatch.setattr("capgame.views.analysis.root_cause.rerun_night", None)
    assert summarize_against_best(level, result) == DebriefSummary("", "", tr("verdict.even-with-the-best"))


CARTS = """
capgame: 1
id: carts
title: Carts
act: 1
cluster:
  regions: {us: {nodes: n1 n2, clients: 20/s}, eu: {nodes: n3, clients: 20/s}}
  rtt: {inside: 2ms, us~eu: 80ms}
strategies: {it: {is: quorum, conflict: siblings}}
workload: {kind: cart, carts: 4, add: 40%, remove: 30%, view: 30%}
deadline: 500ms
duration: 20s
seed: KIWI
faults: [{at: 3s, for: 12s, cut: us | eu}]
score: {uptime: 50%, weights: {add: 2}}
"""


def test_cost_uses_the_terms_and_weights_of_the_workload() -> None:
    carts = load_text(CARTS)
    cost = QuotableText(summarize_run(carts, run_level(carts), 0).cost)
    assert quote("workloads.resurrected-item") in cost
    assert tr("summary.weight", what=tr_term("adds"), weight=2) in cost


def test_each_cost_has_its_own_sentence() -> None:
    """A list of groups already contains an "and"."""
    wrong = next(
        it for it in ranked_impacts(run_level(find_level("two-rooms"), moves=["19s promote n2"])) if it.is_wrong_answer
    )
    assert summary_of("two-rooms", "19s promote n2").cost.startswith(f"{wrong.description}. ")


@pytest.mark.slow
def test_next_star_advice_gives_the_exact_shortfall() -> None:
    level = find_edition("odd-one-out", "1b269db4d5f60b4a")
    assert level is not None
    moves = ("13.8s route a n3", "40.5s route a home", "51s transfer n1")
    lines = summarize_run(level, run_level(level, moves=moves))
    assert QuotableText(lines.advice).startswith(quote("summary.star-served", wanted=840, stars="★★★", count=46))


def test_next_star_advice_is_already_in_the_preliminary_summary() -> None:
    level = find_level("two-rooms")
    result = run_level(level, moves=("49s promote n2", "50s route north n2")).result
    early = preliminary_summary(level, result).advice
    assert quote("verdict.more-served") not in QuotableText(early)  # one count of requests is enough
    assert quote("summary.star-served", stars="★★★") in QuotableText(early)
    assert summarize_result(level, result).advice == early


def test_preliminary_and_full_summaries_share_one_rerun(monkeypatch) -> None:
    level, plays = small_level("raft", duration="3s"), []
    result = run_level(level).result
    for module in ("debrief.summary", "analysis.root_cause"):
        monkeypatch.setattr(
            f"capgame.views.{module}.rerun_night", lambda *args: plays.append(args) or rerun_night(*args)
        )
    preliminary_summary(level, result)
    summarize_result(replace(level), replace(result))  # as a worker process has them
    assert len(plays) == 1


@pytest.mark.slow
def test_loss_gets_advice_before_any_replay_and_refined_advice_after_one(monkeypatch) -> None:
    """Both are about the rush that spent the budget, though the fireworks cost more."""
    level, runs, real = find_level("chain-gang"), [], RunChoices.run
    moves = ["18s reconfigure n1 n2 n4", "19s route c n1"]
    result = run_level(level, strategy="craq", seed="DENE9", moves=moves, traced=False).result
    precompute_best_run(replace(level), result.seed.lower())
    monkeypatch.setattr(RunChoices, "run", lambda *args, **more: runs.append(1) or real(*args, **more))
    first = advice_from_result(level, result)
    assert QuotableText(first).startswith(tr("causes.lost-when", when=describe_interval(28, 40)))
    assert not runs
    assert quote("comparison.gap-unserved") in QuotableText(preliminary_summary(level, result).advice)
    assert len(runs) == 1


def test_the_first_advice_is_about_a_broken_contract_or_a_strategy_that_cannot_win() -> None:
    level = find_level("two-rooms")
    result = run_level(level, moves=("19s promote n2",)).result
    assert advice_from_result(level, replace(result, contracts={"no-lost-writes": "broken"})) == tr(
        "advice.start-with-contract"
    )
    assert advice_from_result(level, replace(result, offer="another")).endswith(
        tr("advice.cannot-win", offer="another")
    )
    assert advice_from_result(level, replace(result, outcome=RunOutcome.WON)) == ""


@pytest.mark.slow
def test_comparison_names_a_move_kind_that_only_the_best_run_makes() -> None:
    level = find_level("two-rooms")
    best = run_level(level, moves=("45.5s promote n2", "46s route north n2"))
    lacking = run_level(level, moves=("45.5s promote n2",))
    assert quote("verdict.other-verbs", verbs=tr("common.quoted", move="route")) in QuotableText(
        compare_with_best(level, lacking.result, best.result)
    )


def test_comparison_says_sooner_where_earlier_moves_gain() -> None:
    lines = summary_of("two-rooms", "49s promote n2", "50s route north n2")
    moves = join_names([tr("common.quoted", move=move) for move in ("promote n2", "route north n2")])
    assert quote("verdict.sooner", moves=moves, at="0:49", count=3) in QuotableText(lines.advice)


@pytest.mark.slow
def test_comparison_does_not_say_sooner_if_the_amount_mattered() -> None:
    """Both are in time for the rush, and one moves too few seats."""
    level = last_seat()
    best, run = (
        run_level(level, seed="NETA8", moves=(f"{at} rebalance n3 n2 {seats}",), traced=False)
        for at, seats in (("32s", 140), ("35s", 100))
    )
    text = QuotableText(compare_with_best(level, run.result, best.result))
    assert quote("verdict.other-values", moves=tr("common.quoted", move="rebalance n3 n2")) in text
    assert quote("verdict.sooner") not in text


def test_comparison_does_not_say_sooner_if_the_first_move_was_timely_but_wrong() -> None:
    """Moved forward, the correction is in time as well; yet the best run gains nothing by being early."""
    text = every_verb.level(
        "majority", faults=("at: 10s, for: 8s, cut: n1 n2 n3 | n4 n5, page: 10m",), duration="20s"
    ).source
    small = load_text(text + "pages: [{at: 2s, say: The cable goes at 0:10.}]\n")
    best = run_level(small, moves=("2s route eu n1",))
    run = run_level(small, moves=("8s route eu n4", "15s route eu n1"))
    assert best.result.score > run.result.score + 50
    assert quote("verdict.sooner") not in QuotableText(compare_with_best(small, run.result, best.result))


PLAYS = {f"{name}: {play.name}": (name, play) for name in ("first-cut", "two-rooms") for play in find_level(name).plays}


@pytest.mark.parametrize("name", sample_cases(PLAYS, 3))
def test_every_play_gets_three_short_summary_lines(name: str) -> None:
    """After a loss, the advice is a question or a direction, not only a fact."""
    level, play = PLAYS[name]
    lines = summary_of(level, *play.moves, strategy=play.strategy)
    for line in (lines.happened, lines.cost, lines.advice):
        assert line.endswith((".", "?"))
        assert len(line) < 4 * 72, line
        assert "  " not in line
    assert (
        QuotableText(lines.happened).startswith(quote("summary.kept"))
        or "?" in lines.advice
        or QuotableText(lines.advice).startswith(
            tuple(map(quote, ("advice.same-moves-win", "advice.another-wins", "summary.but-for-it")))
        )
    )


def test_fault_is_not_capitalized_mid_sentence() -> None:
    slow = small_level("raft", faults=("at: 1s, link: us <-> eu, delay: 2s",), duration="6s")
    delayed = tr("faults.messages-delay", road=tr("faults.between", sides="US and EU"))
    assert quote("summary.fault", fault=delayed) in QuotableText(summarize_run(slow, run_level(slow)).happened)


def test_run_that_beats_the_reference_is_only_told_its_lead() -> None:
    best = run_level(find_level("first-cut"), moves=("14s route eu n1",))
    fewer = replace(best.result.uptime, in_time=best.result.uptime.in_time - 7)
    ahead = replace(best, result=replace(best.result, score=best.result.score + 7, uptime=fewer))
    assert compare_with_best(find_level("first-cut"), ahead.result, best.result) == tr(
        "verdict.ahead-of-the-best", count=7
    )


@pytest.mark.slow
def test_star_that_the_reference_also_misses_is_said_to_need_another_seed() -> None:
    level = find_level("two-rooms")
    level = load_text(re.sub(r"stars: \[(\d+), \d+\]", r"stars: [\1, 999]", level.source))
    run = run_level(level, moves=("45.5s promote n2", "46s route north n2"))
    assert summarize_run(level, run).advice == tr("summary.star-beyond", wanted=999, stars="★★★", best=run.result.score)
    late = summarize_run(level, run_level(level, moves=("46s promote n2", "46.5s route north n2")), events=1)
    assert QuotableText(late.distance_to_best).startswith(quote("verdict.behind-the-best"))
    assert late.distance_to_best in late.advice


DISK = find_edition("somebody-elses-disk", "68fd51fe988c208d")
LONELY = ("14s tune r 1", "19s tune w 1")  # what a night needs on which n4 is away


@pytest.mark.slow
def test_write_that_was_never_overwritten_is_not_blamed_on_timestamps() -> None:
    """Every key is written once. The advice must not change the winning knob either."""
    run = run_level(DISK, strategy="sloppy", seed="JESO4", moves=LONELY, until_us=50_000_000)
    lines = summarize_run(DISK, run, 0)
    assert quote("mechanisms.lost-disk", by="n5") in QuotableText(lines.happened)
    assert quote("advice.knob") not in QuotableText(lines.advice)


@pytest.mark.slow
def test_writes_lost_with_two_disks_name_both_nodes() -> None:
    """Neither node had acknowledged most of them."""
    run = run_level(DISK, strategy="sloppy", seed="JESO4", moves=LONELY)
    lost = ranked_impacts(run)[0]
    even = [
        place for node in ("n4", "n5") for place in [n for n, op in enumerate(lost.operations) if op.node == node][:3]
    ]
    operations = tuple(lost.operations[n] for n in even)
    anomalies = tuple(anomaly for anomaly in lost.anomalies if anomaly.operations[0] in {op.id for op in operations})
    halves = replace(lost, operations=operations, anomalies=anomalies)
    assert explain_impact(run, halves) == tr("mechanisms.lost-disk", by="n4 and n5")


@pytest.mark.slow
def test_overwritten_write_is_blamed_on_timestamps() -> None:
    carts = load_text(
        CARTS.replace("siblings", "lww, r: 1, w: 1").replace("weights: {add: 2}", "prices: {stale-read: 0.001}")
    )
    assert tr("mechanisms.overwritten") in summarize_run(carts, run_level(carts), 0).happened


@pytest.mark.slow
def test_move_with_negligible_effect_is_not_blamed() -> None:
    """Without it the same clients time out instead of being refused, for three more points."""
    run = run_level(DISK, strategy="strict", seed="SAWE5", moves=("11s route right n1", "12s route right n5"))
    lines = summarize_run(DISK, run)
    assert "route" not in lines.happened + lines.advice
    assert quote("advice.knob") not in QuotableText(lines.advice)  # turning `sloppy` on scores 375 instead of 496
