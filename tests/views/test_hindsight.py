"""The debrief's advice needs no hindsight: a move comes only once the player could know of its fault."""

import asyncio
from dataclasses import replace

import pytest

from capgame.analyses.hindsight import needs_hindsight
from capgame.analyses.reruns.steps import finish
from capgame.game.headless import RunChoices, run_level
from capgame.game.runs import PlannedRun, ScoredRun
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.tui.debrief.analysis import DebriefAnalysis
from capgame.views.debrief.view import WinScore
from tests.support.announced_cut import ANNOUNCED, NIGHT
from tests.support.workers import INLINE


def analyse(level, seed, *moves):
    result, offers = run_level(level, seed=seed, moves=moves).result, [offer.name for offer in level.offers]
    analysis = DebriefAnalysis(ScoredRun(level, result), best=WinScore(1, 1), unlocked=offers)
    asyncio.run(analysis.load_rows(INLINE))
    asyncio.run(analysis.load_advice(INLINE))
    return analysis.trade_off


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("text", "at", "needed"),
    [
        (NIGHT, 9, True),
        (NIGHT, 10, False),
        (ANNOUNCED, 9, False),
        (NIGHT.replace("for: 9s", "for: 9s, unseen: 8s"), 10, True),
        (ANNOUNCED.replace("7/s", "{0s: 0/s, 10s: 15/s}"), 9, True),
    ],
)
def test_preparing_for_a_fault_needs_hindsight_unless_it_was_announced(text, at, needed):
    own = RunChoices("raft", "KIWI")
    assert (
        finish(needs_hindsight(PlannedRun(load_text(text), own), replace(own, moves=(f"{at}s route b n1",)))) is needed
    )


@pytest.mark.slow
def test_advice_in_a_level_without_plays_waits_for_the_fault():
    level = load_text(NIGHT + "pages: [{at: 2s, say: Good evening.}]")
    assert analyse(level, "KIWI").better_play.choices.moves[0].startswith("12s route b")


@pytest.mark.soak
def test_a_late_mend_is_advised_for_when_the_ferry_has_landed():
    level, shares = find_level("any-port"), ("8s rebalance n2 n1 8250", "8s rebalance n2 n3 3450")
    late, idle = analyse(level, "MOSA2", *shares, "1m mend west bank"), analyse(level, "MOSA2", "70s mend east bank")
    assert late.advised.choices.moves[-1] == "50s mend west bank"
    for view in (late, idle):
        assert {point.name: point.score for point in view.best_of_each_offer} == {"raft": 815, "escrow": 956}
    assert finish(
        needs_hindsight(
            PlannedRun(level, late.yours.choices), replace(late.yours.choices, moves=("1s mend west bank", *shares))
        )
    )
