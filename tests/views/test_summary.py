"""The debrief's three-line summary. Its statements are checked against other runs of the same seed."""

from __future__ import annotations

from dataclasses import replace
from functools import cache

import pytest
from every_verb import level as small_level
from quotes import QuotableText, quote
from run_cache import replayed_once  # noqa: F401 - a fixture
from sampling import sample_cases

from capgame.game.headless import run_level
from capgame.game.session import Session
from capgame.i18n import capitalize, tr, tr_reason, tr_term
from capgame.levels.catalogue import find_edition, find_level
from capgame.levels.loader import load_text
from capgame.report.text import text_report
from capgame.views.analysis.mechanism import explain_impact
from capgame.views.debrief.ending import format_score
from capgame.views.debrief.ranking import ranked_impacts
from capgame.views.debrief.summary import (
    summarize_run,
)
from capgame.views.debrief.view import DebriefSummary

pytestmark = pytest.mark.usefixtures("replayed_once")


@cache
def summary_of(level: str, *moves: str, strategy: str = "") -> DebriefSummary:
    return summarize_run(find_level(level), run_level(find_level(level), strategy=strategy, moves=moves))


@pytest.mark.slow
def test_a_move_that_mattered_is_named_with_the_score_without_it() -> None:
    idle = run_level(find_level("first-cut")).result
    without = quote(
        "summary.without", move=tr("summary.move-at", move="route eu n1", at="0:16"), worth=format_score(idle)
    )
    assert without in QuotableText(summary_of("first-cut", "16s route eu n1").happened)


@pytest.mark.slow
def test_a_win_with_two_clusters_says_first_that_they_disagree() -> None:
    level = find_level("man-overboard")
    level = replace(level, score=replace(level.score, prices=(*level.score.prices, ("diverged-write", "1"))))
    lines = summarize_run(level, run_level(level, strategy="raft", moves=["13s route ferry n1", "13s force n1"]))
    assert lines.happened.startswith(f"{tr('summary.diverged', count=212)} {tr('harm.apart.keys', count=1)}.")


@pytest.mark.slow
def test_a_mechanism_is_told_with_the_settings_of_most_of_its_wrong_answers() -> None:
    level = find_level("opening-bell")
    run = run_level(level, strategy="quorum", seed="WEJE9", moves=["22s tune r 2"])
    assert tr("mechanisms.no-overlap", r=2, w=1, n=3) in summarize_run(level, run).happened


@pytest.mark.slow
def test_the_text_lists_the_costliest_kind_first_and_makes_one_rerun_in_the_second_act(monkeypatch) -> None:
    run = run_level(find_level("mind-the-gap"), strategy="primary-backup", moves=["20s promote n3"])
    sessions, start = [], Session.__init__
    monkeypatch.setattr(Session, "__init__", lambda *given, **named: sessions.append(start(*given, **named)))
    wrong = text_report(run).partition(tr("pages.wrong"))[2]
    assert wrong.split()[:2] == ["92", "lost-write,"]
    assert len(sessions) <= 1


@pytest.mark.slow
def test_idle_loss_names_the_fault_and_the_affected_group() -> None:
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


@pytest.mark.slow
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
def test_moves_of_one_second_share_their_time() -> None:
    assert summary_of("two-rooms", "46.1s promote n2", "46.6s route north n2").happened.count("0:46") == 1


@pytest.mark.slow
def test_cost_sentence_joins_several_groups() -> None:
    cost = QuotableText(summary_of("two-rooms", "49s promote n2", "50s route north n2").cost)
    assert quote("summary.of-group", group="SOUTH") + " and " + quote("summary.of-next-group", group="NORTH") in cost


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


@pytest.mark.slow
def test_cost_uses_the_terms_and_weights_of_the_workload() -> None:
    carts = load_text(CARTS)
    cost = QuotableText(summarize_run(carts, run_level(carts), advice="").cost)
    assert quote("workloads.resurrected-item") in cost
    assert tr("summary.weight", what=tr_term("adds"), weight=2) in cost


@pytest.mark.slow
def test_each_cost_has_its_own_sentence() -> None:
    """A list of groups already contains an "and"."""
    wrong = next(
        it for it in ranked_impacts(run_level(find_level("two-rooms"), moves=["19s promote n2"])) if it.is_wrong_answer
    )
    assert summary_of("two-rooms", "19s promote n2").cost.startswith(f"{wrong.description}. ")


PLAYS = {f"{name}: {play.name}": (name, play) for name in ("first-cut", "two-rooms") for play in find_level(name).plays}


@pytest.mark.parametrize("name", sample_cases(PLAYS, 3))
@pytest.mark.slow
def test_every_play_gets_a_short_summary_with_advice_below_three_stars(name: str) -> None:
    level, play = PLAYS[name]
    lines = summary_of(level, *play.moves, strategy=play.strategy)
    has_three_stars = run_level(find_level(level), strategy=play.strategy, moves=play.moves).result.stars == 3
    assert bool(lines.advice) is not has_three_stars
    for line in (lines.happened, lines.cost, *filter(None, [lines.advice])):
        assert line.endswith((".", "?"))
        assert len(line) < 4 * 72, line
        assert "  " not in line


def test_fault_is_not_capitalized_mid_sentence() -> None:
    slow = small_level("raft", faults=("at: 1s, link: us <-> eu, delay: 2s",), duration="6s")
    delayed = tr("faults.messages-delay", road=tr("faults.between", sides="US and EU"))
    assert quote("summary.fault", fault=delayed) in QuotableText(summarize_run(slow, run_level(slow)).happened)


DISK = find_edition("somebody-elses-disk", "68fd51fe988c208d")
LONELY = ("14s tune r 1", "19s tune w 1")  # what a night needs on which n4 is away


@pytest.mark.slow
def test_write_that_was_never_overwritten_is_not_blamed_on_timestamps() -> None:
    """Every key is written once. The advice must not change the winning knob either."""
    run = run_level(DISK, strategy="sloppy", seed="JESO4", moves=LONELY, until_us=50_000_000)
    lines = summarize_run(DISK, run, advice="")
    assert quote("mechanisms.lost-disk", by="n5") in QuotableText(lines.happened)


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
