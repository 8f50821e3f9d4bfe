"""Three lines for whoever has just lost: what they say is what another run of the same night comes to."""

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
from capgame.views.postmortem.advice import advice_for_impact, advice_from_result, general_advice
from capgame.views.postmortem.offer_advice import explain_unwinnable_offer
from capgame.views.postmortem.summary import (
    _describe_prevented_harm,
    preliminary_summary,
    summarize_against_best,
    summarize_result,
    summarize_run,
)
from capgame.views.postmortem.view import PostmortemSummary

pytestmark = pytest.mark.usefixtures("replayed_once")


@cache
def told(level: str, *moves: str, strategy: str = "") -> PostmortemSummary:
    return summarize_run(find_level(level), run_level(find_level(level), strategy=strategy, moves=moves))


def last_seat() -> Level:
    """The edition in which all cables go down at once, and stay down."""
    level = find_edition("the-last-seat", "1eff9480a27cc339")
    assert level is not None
    return level


@pytest.mark.slow
def test_a_move_that_led_to_the_loss_is_named_first() -> None:
    """The promotion during the cut, what became of it, and what the night comes to without it."""
    lines = told("two-rooms", "19s promote n2")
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
def test_a_broken_contract_comes_first_with_the_move_that_broke_it() -> None:
    """Whatever else was lost, and whatever other moves there were: no score buys it back."""
    lines = told("the-leap", "page 1 + 5s force c5")
    assert lines.happened == tr("summary.move-led", move=tr("summary.move-at", move="force c5", at="0:16")) + " " + tr(
        "summary.copies-differ"
    )


@pytest.mark.slow
def test_no_move_is_blamed_where_the_strategy_cannot_win() -> None:
    lines = told("first-cut", "16s route us n3", strategy="pb-async")
    assert "Your" not in lines.happened
    assert QuotableText(lines.advice).startswith(quote("advice.another-wins"))


def test_an_idle_loss_names_the_fault_and_whom_it_hurt() -> None:
    """And what to look for, but neither the node to ask nor the move."""
    lines = told("first-cut")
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
def test_who_ran_out_of_a_share_is_told_who_had_plenty() -> None:
    level = last_seat()
    lines = summarize_run(level, run_level(level))
    assert QuotableText(lines.advice).startswith(quote("advice.ran-out", short="n2", rich="n3"))


@pytest.mark.slow
def test_the_best_runs_move_is_suggested_if_one_transfer_of_shares_does_not_help() -> None:
    run = run_level(find_level("the-last-seat"), traced=False)
    said = advice_for_impact(run, narrow_to_worst_interval(run, ranked_impacts(run)[0]))
    assert not said
    verb = tr("common.quoted", move="rebalance")
    assert general_advice(find_level("the-last-seat"), run.result) == tr("advice.other-verb", verb=verb)


@pytest.mark.slow
def test_a_strategy_that_cannot_win_is_there_to_be_seen() -> None:
    """Whoever chose it is told so, and finds the other one alone; whoever plays one that can win is not sent away."""
    assert told("first-cut", strategy="pb-async").advice == (
        quote("advice.another-wins")
        + " "
        + quote("advice.low-correctness")
        + " "
        + quote("advice.cannot-win", offer="pb-async")
    )
    assert quote("advice.another-wins") not in QuotableText(told("odd-one-out", strategy="majority").advice)


@pytest.mark.slow
def test_no_strategy_is_recommended_for_a_night_that_it_was_not_seen_to_win() -> None:
    """No copy reaches another one from its beginning to its end."""
    level = find_level("first-cut")
    hopeless = replace(level, faults=(replace(level.faults[0], at=0, for_us=None, target="n1 | n2 | n3", chance=None),))
    alone = run_level(hopeless, strategy="pb-async")
    assert summarize_run(hopeless, alone).advice == explain_unwinnable_offer(alone.result)


def test_a_preset_of_the_strategy_is_nothing_to_try() -> None:
    """Nobody can turn it: after three seconds too it is the strategy that is to be another."""
    run = run_level(find_level("first-cut"), strategy="pb-async", until_us=3_000_000)
    assert QuotableText(summarize_run(find_level("first-cut"), run).advice).startswith(quote("advice.another-wins"))


@pytest.mark.slow
def test_moves_that_win_with_another_strategy_are_right() -> None:
    moves = ("45.5s promote n2", "46s route north n2")
    assert told("two-rooms", *moves, strategy="pb-sync").advice == tr("advice.same-moves-win")


def test_the_fault_that_is_named_is_the_one_that_did_it() -> None:
    """Of two faults the second: without it there is hardly any impact, and the first came nearer to its start."""
    assert QuotableText(told("two-rooms").happened).startswith(
        quote("summary.fault", at="0:46", fault=quote("faults.crash-past", target="n1"))
        + " "
        + quote(
            "refusals.unanswered", subject=capitalize(tr("summary.theirs", group="NORTH", what=tr("causes.requests")))
        )
    )


@pytest.mark.slow
def test_the_right_move_that_came_late_is_said_to_be_right() -> None:
    assert told("first-cut", "36s route eu n1").advice == tr("summary.too-late")


@pytest.mark.slow
def test_a_win_says_which_moves_it_needed() -> None:
    """Each of them: without either of two the night is lost."""
    lines = told("two-rooms", "45.5s promote n2", "46s route north n2")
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
    assert told("two-rooms", "46.1s promote n2", "46.6s route north n2").happened.count("0:46") == 1


@pytest.mark.slow
def test_several_groups_share_the_word_for_their_requests() -> None:
    cost = QuotableText(told("two-rooms", "49s promote n2", "50s route north n2").cost)
    assert quote("summary.of-group", group="SOUTH") + " and " + quote("summary.of-next-group", group="NORTH") in cost


@pytest.mark.slow
def test_one_request_short_of_a_star_is_one_request() -> None:
    level, moves = find_level("two-rooms"), ("47s promote n2", "48s route north n2")
    wanted = run_level(level, moves=moves).result.score + 1
    level = load_text(re.sub(r"stars: \[(\d+), \d+\]", rf"stars: [\1, {wanted}]", level.source))
    said = summarize_run(level, run_level(level, moves=moves)).advice
    assert said.startswith(tr("summary.star-served", wanted=wanted, stars="★★★", count=1))


@pytest.mark.slow
def test_what_was_prevented_is_not_what_happened_anyway() -> None:
    """America runs dry with the move and without it, and that is the most of either night. The move saved Europe."""
    level, moves = last_seat(), ("33s rebalance n3 n2 115", "34s rebalance n1 n2 70")
    run, without = (run_level(level, seed="NETA8", moves=made) for made in (moves, moves[1:]))
    (ours, *_), (anyway, prevented) = ranked_impacts(run), ranked_impacts(without)
    assert (ours.description, prevented.kind) == (anyway.description, "eu")
    said = summarize_run(level, run).prevented
    assert prevented.description in said
    assert anyway.description not in said


def test_a_harm_that_was_only_lessened_is_told_with_both_counts() -> None:
    moves = ("45.5s promote n2", "46s route north n2")
    own = next(it.count for it in ranked_impacts(run_level(find_level("two-rooms"), moves=moves)) if it.kind == "north")
    assert quote("summary.against-yours", count=own) in QuotableText(told("two-rooms", *moves).prevented)


def test_a_night_that_only_a_contract_would_have_lost_is_told_too() -> None:
    """Nobody felt anything in it."""
    calm = run_level(replace(find_level("two-rooms"), faults=(), duration_us=5_000_000))
    lost = replace(calm, result=replace(calm.result, outcome=RunOutcome.LOST, contracts={"no-split-brain": "broken"}))
    told = QuotableText(
        _describe_prevented_harm(calm, RootCause(move=MoveResult(0, "fence n1", "done", ""), counterfactual=lost))
    )
    assert told.startswith(quote("summary.without-move", move="fence n1", story=quote("causes.broke.no-split-brain")))


@pytest.mark.slow
def test_after_all_stars_it_says_how_far_the_best_run_is() -> None:
    """Moves that changed nothing are still moves."""
    lines = told("two-rooms", "45.5s promote n2", "46s route north n2", "70s freeze n2", "71s thaw n2")
    assert lines.advice == join_sentences(
        tr("verdict.behind-the-best", count=10),
        tr("verdict.the-best-has", what=tr("verdict.more-served", count=6)),
        tr("verdict.fewer-moves", count=2),  # apart from what wins points
    )
    assert lines.distance_to_best == lines.advice


@pytest.mark.parametrize("half", ["uptime", "truth"])
def test_where_no_count_says_what_the_best_run_does_better_its_better_half_does(half: str) -> None:
    level = small_level("raft", duration="3s")
    best = run_level(level).result
    own = replace(best, score=best.score - 3, **{half: replace(getattr(best, half), points=0)})
    assert compare_with_best(level, own, best) == join_sentences(
        tr("verdict.behind-the-best", count=3), tr("verdict.the-best-has", what=tr(f"verdict.better-{half}"))
    )


def test_all_stars_are_compared_before_the_night_is_played_again(monkeypatch) -> None:
    level = find_level("two-rooms")
    result = run_level(level, moves=("45.5s promote n2", "46s route north n2")).result
    monkeypatch.setattr("capgame.views.postmortem.summary.rerun_night", None)
    monkeypatch.setattr("capgame.views.analysis.root_cause.rerun_night", None)
    assert summarize_against_best(level, result) == PostmortemSummary("", "", tr("verdict.even-with-the-best"))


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


def test_a_harm_is_told_as_what_it_did_to_somebody() -> None:
    """In the words of the workload, with what an operation counts where that is not one."""
    carts = load_text(CARTS)
    cost = QuotableText(summarize_run(carts, run_level(carts), 0).cost)
    assert quote("workloads.resurrected-item") in cost
    assert tr("summary.weight", what=tr_term("adds"), weight=2) in cost


def test_each_thing_that_it_cost_has_a_sentence_of_its_own() -> None:
    """A list of groups has an "and" already."""
    wrong = next(
        it for it in ranked_impacts(run_level(find_level("two-rooms"), moves=["19s promote n2"])) if it.is_wrong_answer
    )
    assert told("two-rooms", "19s promote n2").cost.startswith(f"{wrong.description}. ")


@pytest.mark.slow
def test_the_next_star_says_how_little_is_missing() -> None:
    """The number is exact: the score with so many fewer reaches the star."""
    level = find_edition("odd-one-out", "1b269db4d5f60b4a")
    assert level is not None
    moves = ("13.8s route a n3", "40.5s route a home", "51s transfer n1")
    lines = summarize_run(level, run_level(level, moves=moves))
    assert QuotableText(lines.advice).startswith(quote("summary.star-served", wanted=840, stars="★★★", count=46))


def test_what_the_next_star_takes_is_known_before_what_saved_the_night() -> None:
    level = find_level("two-rooms")
    result = run_level(level, moves=("49s promote n2", "50s route north n2")).result
    early = preliminary_summary(level, result).advice
    assert quote("verdict.more-served") not in QuotableText(early)  # one count of requests is enough
    assert quote("summary.star-served", stars="★★★") in QuotableText(early)
    assert summarize_result(level, result).advice == early


def test_a_night_is_played_again_once_for_its_first_lines_and_for_all(monkeypatch) -> None:
    level, plays = small_level("raft", duration="3s"), []
    result = run_level(level).result
    for module in ("postmortem.summary", "analysis.root_cause"):
        monkeypatch.setattr(
            f"capgame.views.{module}.rerun_night", lambda *args: plays.append(args) or rerun_night(*args)
        )
    preliminary_summary(level, result)
    summarize_result(replace(level), replace(result))  # as a worker process has them
    assert len(plays) == 1


@pytest.mark.slow
def test_a_loss_is_advised_on_before_any_replay_and_again_after_one(monkeypatch) -> None:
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
def test_a_kind_of_move_that_the_best_run_makes_and_a_lesser_win_lacks_is_named() -> None:
    level = find_level("two-rooms")
    best = run_level(level, moves=("45.5s promote n2", "46s route north n2"))
    lacking = run_level(level, moves=("45.5s promote n2",))
    assert quote("verdict.other-verbs", verbs=tr("common.quoted", move="route")) in QuotableText(
        compare_with_best(level, lacking.result, best.result)
    )


def test_sooner_is_told_with_its_moves_where_it_gains() -> None:
    lines = told("two-rooms", "49s promote n2", "50s route north n2")
    moves = join_names([tr("common.quoted", move=move) for move in ("promote n2", "route north n2")])
    assert quote("verdict.sooner", moves=moves, at="0:49", count=3) in QuotableText(lines.advice)


@pytest.mark.slow
def test_sooner_is_not_told_where_the_amount_made_the_difference() -> None:
    """Both are in time for the rush, and one moves too few seats."""
    level = last_seat()
    best, run = (
        run_level(level, seed="NETA8", moves=(f"{at} rebalance n3 n2 {seats}",), traced=False)
        for at, seats in (("32s", 140), ("35s", 100))
    )
    said = QuotableText(compare_with_best(level, run.result, best.result))
    assert quote("verdict.other-values", moves=tr("common.quoted", move="rebalance n3 n2")) in said
    assert quote("verdict.sooner") not in said


def test_sooner_is_not_told_where_the_first_answer_was_in_time_and_wrong() -> None:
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
def test_whatever_was_played_is_told_in_three_short_lines(name: str) -> None:
    """Whole sentences that a small terminal has room for; a loss leaves a question or a direction, and no mere fact."""
    level, play = PLAYS[name]
    lines = told(level, *play.moves, strategy=play.strategy)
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


def test_a_fault_in_the_middle_of_a_sentence_has_no_capital() -> None:
    slow = small_level("raft", faults=("at: 1s, link: us <-> eu, delay: 2s",), duration="6s")
    delayed = tr("faults.messages-delay", road=tr("faults.between", sides="US and EU"))
    assert quote("summary.fault", fault=delayed) in QuotableText(summarize_run(slow, run_level(slow)).happened)


def test_who_has_beaten_the_reference_is_not_told_what_it_does_better() -> None:
    best = run_level(find_level("first-cut"), moves=("14s route eu n1",))
    fewer = replace(best.result.uptime, in_time=best.result.uptime.in_time - 7)
    ahead = replace(best, result=replace(best.result, score=best.result.score + 7, uptime=fewer))
    assert compare_with_best(find_level("first-cut"), ahead.result, best.result) == tr(
        "verdict.ahead-of-the-best", count=7
    )


@pytest.mark.slow
def test_a_star_that_the_reference_misses_too_is_said_to_need_another_night() -> None:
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
def test_a_write_that_nobody_wrote_over_did_not_lose_to_a_timestamp() -> None:
    """Every key is written once here. Nor is the knob that wins the level one to change."""
    run = run_level(DISK, strategy="sloppy", seed="JESO4", moves=LONELY, until_us=50_000_000)
    lines = summarize_run(DISK, run, 0)
    assert quote("mechanisms.lost-disk", by="n5") in QuotableText(lines.happened)
    assert quote("advice.knob") not in QuotableText(lines.advice)


@pytest.mark.slow
def test_writes_that_went_with_two_disks_name_both() -> None:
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
def test_a_write_that_was_written_over_lost_to_a_timestamp() -> None:
    carts = load_text(
        CARTS.replace("siblings", "lww, r: 1, w: 1").replace("weights: {add: 2}", "prices: {stale-read: 0.001}")
    )
    assert tr("mechanisms.overwritten") in summarize_run(carts, run_level(carts), 0).happened


@pytest.mark.slow
def test_a_move_that_hardly_mattered_is_not_blamed() -> None:
    """Without it the same customers wait in vain instead of being refused, for three points more."""
    run = run_level(DISK, strategy="strict", seed="SAWE5", moves=("11s route right n1", "12s route right n5"))
    lines = summarize_run(DISK, run)
    assert "route" not in lines.happened + lines.advice
    assert quote("advice.knob") not in QuotableText(lines.advice)  # turning `sloppy` on scores 375 instead of 496
