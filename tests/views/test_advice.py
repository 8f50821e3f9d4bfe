"""The debrief's advice when the player's own moves caused most of the harm."""

from __future__ import annotations

from dataclasses import replace

import pytest
from quotes import QuotableText, quote
from run_cache import replayed_once  # noqa: F401 - a fixture

from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.catalogue import find_edition, find_level
from capgame.nemesis.descriptions import describe_past_fault
from capgame.strategies.knob import FailureMode
from capgame.strategies.primary_backup.knobs import RESYNC_SLOTS
from capgame.views.analysis.impacts import ranked_impacts
from capgame.views.analysis.move_review import correct_moves
from capgame.views.analysis.rerun import RerunBudget
from capgame.views.analysis.root_cause import RootCause, _rerun_without_each_move
from capgame.views.debrief.advice import advice_for_impact
from capgame.views.debrief.summary import _what_to_try

pytestmark = pytest.mark.usefixtures("replayed_once")

S = 1_000_000
STAMPEDE = find_edition("stampede", "4fedc8f329134604")


def test_advice_for_shed_requests_blames_the_shedding() -> None:
    """One resync slot isn't flagged as a risky value either."""
    level = replace(STAMPEDE, faults=(), pages=(), duration_us=8 * S, moves=replace(STAMPEDE.moves, from_page=False))
    run = run_level(level, moves=["1s tune resync-slots 1", "2s shed dc 80"])
    worst, advice = ranked_impacts(run)[0], tr("advice.shed")
    assert advice_for_impact(run, worst) == advice
    little, much = (
        RootCause(move=run.result.moves[0], counterfactual=run, is_large_gain=much) for much in (False, True)
    )
    assert _what_to_try(level, run, little, worst, 0) == advice  # what would hardly have mattered is no advice
    assert _what_to_try(level, run, much, worst, 0).startswith(
        tr(
            "summary.then-lost",
            without=tr("summary.but-for-move", move=tr("summary.move-at", move="tune resync-slots 1", at="0:01")),
        )
    )
    risk = RESYNC_SLOTS.risk(1)
    assert risk is not None
    assert risk.sin is FailureMode.NONE


def test_past_crash_mentions_the_wiped_disks() -> None:
    level = replace(STAMPEDE, duration_us=20 * S)
    (began,) = {describe_past_fault(active) for active in run_level(level, until_us=20 * S).judged.nemesis.begun}
    assert began == tr("faults.wipe-past", target="n2, n3, n4 and n5")


def test_move_that_winning_plays_also_make_is_not_blamed() -> None:
    """In One Bad Port, pre-vote alone makes things worse, but no play wins without it."""
    level = find_level("one-bad-port")
    run = run_level(level, moves=["page 1 + 4s tune pre-vote on", "page 1 + 6s drain n2"], until_us=29 * S)
    assert [move.text for move in correct_moves(level, run)] == ["tune pre-vote on"]
    assert [place for _, place in _rerun_without_each_move(level, run, ranked_impacts(run), RerunBudget(9, 1))] == [1]


def test_lateness_with_another_cause_is_not_said_to_outlive_the_fault() -> None:
    """With synchronous replication, answers are a little late whether or not the primary had crashed."""
    level = find_level("the-last-two-seconds")
    down = replace(level.faults[1], at=S, for_us=10 * S, chance=None)
    run = run_level(replace(level, faults=(down,), pages=(), duration_us=24 * S), strategy="pb-sync")
    assert quote("advice.outlived") not in QuotableText(
        advice_for_impact(run, ranked_impacts(run)[0], run.judged.nemesis.begun)
    )
