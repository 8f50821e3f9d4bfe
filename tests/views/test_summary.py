"""What a report says about a run: its items, notes and advice."""

from __future__ import annotations

from dataclasses import replace

import pytest

from capgame.analyses.account import reasons
from capgame.analyses.account.evidence import RunEvidence
from capgame.analyses.account.harms import read_harms
from capgame.analyses.account.investigation import observed_account
from capgame.analyses.account.wrong_answers import explain_wrong_answers
from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.i18n import tr, tr_term
from capgame.levels.catalogue import find_edition, find_level
from capgame.levels.loader import load_text
from capgame.render.report.summary import (
    summarize_run,
)
from capgame.views.debrief.notes import describe_hidden_costs
from tests.analyses.account.reading import cause_seconds, main_view, mechanism, views_of
from tests.support.level_files import oracle_level
from tests.support.run_cache import replayed_once  # noqa: F401 - a fixture
from tests.support.sampling import sample_cases

pytestmark = pytest.mark.usefixtures("replayed_once")


@pytest.mark.soak
def test_a_win_with_two_clusters_says_that_they_disagree() -> None:
    level = find_level("man-overboard")
    level = replace(level, score=replace(level.score, prices=(*level.score.prices, ("diverged-write", "1"))))
    result = run_level(level, strategy="raft", moves=["13s route ferry n1", "13s force n1"], traced=False).result
    assert tr("summary.diverged", count=212) in describe_hidden_costs(ScoredRun(level, result))


@pytest.mark.slow
def test_a_mechanism_is_told_with_the_settings_of_most_of_its_wrong_answers() -> None:
    level = find_level("opening-bell")
    run = run_level(level, strategy="quorum", seed="WEJE9", moves=["22s tune r 2"])
    assert tr("mechanisms.no-overlap", r=2, w=1, n=3) == views_of(run, observed_account(run))[0].why


@pytest.mark.slow
def test_the_costliest_kind_of_wrong_answer_comes_first() -> None:
    run = run_level(find_level("mind-the-gap"), strategy="primary-backup", moves=["20s promote n3"])
    first = next(view.item for view in views_of(run, observed_account(run)) if view.is_wrong_answer)
    assert (first.count, first.kind) == (92, "lost-write")


@pytest.mark.slow
def test_idle_loss_names_the_fault_and_the_affected_group() -> None:
    view = main_view(find_level("first-cut"))
    assert (cause_seconds(view), view.item.regions) == ([12], ("eu",))
    assert view.item.reason == reasons.TooFewReplicas("n3", 1, 3, 2, "leader")


@pytest.mark.slow
def test_summary_blames_the_fault_that_caused_the_harm() -> None:
    """It is the second of two, although the first began nearer to the start of the harm."""
    view = main_view(find_level("two-rooms"))
    assert (cause_seconds(view), view.item.regions[0]) == ([46], "north")


@pytest.mark.slow
def test_an_item_names_several_regions() -> None:
    run = run_level(find_level("two-rooms"), moves=["49s promote n2", "50s route north n2"])
    assert any("NORTH" in view.place and "SOUTH" in view.place for view in views_of(run))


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
    run = run_level(carts)
    assert "resurrected-item" in [item.kind for item in observed_account(run).items]
    assert tr("summary.weight", what=tr_term("adds"), weight=2) in describe_hidden_costs(ScoredRun(carts, run.result))


PLAYS = {f"{name}: {play.name}": (name, play) for name in ("first-cut", "two-rooms") for play in find_level(name).plays}


@pytest.mark.parametrize("name", sample_cases(PLAYS, 3))
@pytest.mark.slow
def test_every_play_gets_a_short_summary_with_advice_below_three_stars(name: str) -> None:
    level, play = PLAYS[name]
    run = run_level(find_level(level), strategy=play.strategy, moves=play.moves)
    summary = summarize_run(run)
    assert bool(summary.advice) is (run.result.stars < 3)
    lines = [view.text for view in views_of(run, summary.account)]
    for line in filter(None, [*lines, summary.advice]):
        assert line.endswith((".", "?"))
        assert len(line) < 4 * 72, line
        assert "  " not in line


DISK = find_edition("somebody-elses-disk", "68fd51fe988c208d")
LONELY = ("14s tune r 1", "19s tune w 1")  # what a night needs on which n4 is away


@pytest.mark.soak
def test_write_that_was_never_overwritten_is_not_blamed_on_timestamps() -> None:
    """Every key is written once."""
    view = main_view(DISK, *LONELY, strategy="sloppy", seed="JESO4", until_us=50_000_000)
    assert mechanism(view) == ("lost-disk", "n5")
    assert 50 in cause_seconds(view), "the wipe at the run's last instant is a cause"


@pytest.mark.slow
def test_writes_lost_with_two_disks_name_both_nodes() -> None:
    run = run_level(DISK, strategy="sloppy", seed="JESO4", moves=LONELY)
    lost = [harm for harm in read_harms(run.judged, range(DISK.duration_us)) if harm.kind == "lost-write"]
    halves = []
    for node in ("n4", "n5"):
        halves += [harm for harm in lost if harm.operation.node == node][:3]
    reason = explain_wrong_answers(
        RunEvidence(run.judged, run.service, range(DISK.duration_us)), observed_account(run).main_item, halves
    ).reason
    assert (reason.name, reason.nodes) == ("lost-disk", ("n4", "n5"))


@pytest.mark.slow
def test_overwritten_write_is_blamed_on_timestamps() -> None:
    carts = load_text(
        CARTS.replace("siblings", "lww, r: 1, w: 1").replace("weights: {add: 2}", "prices: {stale-read: 0.001}")
    )
    assert mechanism(main_view(carts))[0] == "overwritten"


@pytest.mark.slow
def test_a_move_that_changed_nothing_is_not_praised():
    level = oracle_level("lost-reference")
    run = run_level(level, moves=["page 1 + 1s tune failover manual"], traced=False)
    assert run.result.score == run_level(level, traced=False).result.score
    summary = summarize_run(run)
    assert "tune" not in summary.advice
    assert not any("tune" in view.text for view in views_of(run, summary.account))
