"""Comparing the current run with a rival: an abandoned branch, the best run or another player's."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from capgame.game.config import configure_run
from capgame.game.headless import run_level
from capgame.game.past import RewindableRun
from capgame.game.runs import ScoredRun
from capgame.game.script import TimedMoves
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.records.best_run import format_samples, parse_samples
from capgame.records.progress import Progress
from capgame.sim.moves import parse_move
from capgame.tui.briefing.planning import PlanEditor
from capgame.tui.debrief.analysis import DebriefAnalysis
from capgame.tui.progress.campaign import Campaign
from capgame.views.race import (
    BEST_RUN_NAME,
    LOST_RUN_NAME,
    OLD_RUN_NAME,
    THEIR_RUN_NAME,
    Opponent,
    Race,
    samples_from_result,
)
from capgame.views.rival import rival_label
from tests.support.run_cache import replayed_once  # noqa: F401 - a fixture

pytestmark = pytest.mark.usefixtures("replayed_once")

S = 1_000_000
SETTING = configure_run(find_level("first-cut"))
ROUTED = ((18 * S, parse_move("route eu n1")),)


def at(second: int, score: int) -> Any:
    half = SimpleNamespace(left_ppm=score * 1000)
    return SimpleNamespace(now=second * S, uptime=half, truth=half, score=score)


def run(race: Race, first: int, last: int, score: int, moves: TimedMoves = ()) -> Race:
    for second in range(first, last + 1):
        race.record(at(second, score - second), tuple(move for move in moves if move[0] <= second * S))
    return race


def test_longest_abandoned_run_stays_the_rival() -> None:
    """A short detour doesn't replace it."""
    race = run(Race(), 0, 40, 500)
    race = run(race.branch(RewindableRun(SETTING, (), 40 * S), 17 * S), 17, 20, 900, ROUTED)
    race = run(race.branch(RewindableRun(SETTING, ROUTED, 20 * S), 18 * S), 18, 41, 800, ROUTED)
    beside = race.rival_at(30 * S)
    assert beside is not None
    assert (beside.name, beside.sample.score) == (OLD_RUN_NAME, 470)
    assert race.rival_at(45 * S) is None


def test_runs_are_tied_until_their_moves_differ() -> None:
    """Even if the old run's recorded score at that time was different."""
    for old, new in (((), ROUTED), (ROUTED, ())):
        race = run(Race(), 0, 40, 500, old).branch(RewindableRun(SETTING, old, 40 * S), 10 * S)
        for second in range(10, 25):
            run(race, second, second, 513, new)
            even = race.rival_at(second * S).sample.score == 513 - second
            assert even is (second <= 18)


def test_rival_score_is_taken_at_the_same_instant() -> None:
    """However often either run was sampled."""
    race = Race()
    for now in range(0, 20 * S, 70_000):  # it loses 20 points a second
        half = SimpleNamespace(left_ppm=0)
        race.record(SimpleNamespace(now=now, uptime=half, truth=half, score=round(900 - 20 * now / S)), ())
    assert len(race.samples) < 60
    best = Race(BEST_RUN_NAME, race.samples)
    for now in range(0, 19 * S, 110_000):
        assert abs(best.rival_at(now).sample.score - (900 - 20 * now / S)) <= 1


@pytest.mark.slow
def test_recorded_run_becomes_the_rival_of_its_branch() -> None:
    """Its samples come from its result."""
    result = run_level(SETTING.level, moves=["18s route eu n1"]).result
    race = Race()
    race.samples = samples_from_result(result)
    assert race.samples[0].score == 1000
    left = race.branch(RewindableRun(SETTING, ROUTED, 46 * S), 17 * S)
    assert left.samples == race.samples[:16]  # up to there both are one run
    beside = left.rival_at(46 * S)
    assert beside is not None
    assert (beside.name, beside.sample.score) == (OLD_RUN_NAME, result.score)


def test_samples_round_trip_as_text() -> None:
    course = run(Race(), 0, 9, 700).samples
    assert parse_samples(format_samples(course)) == tuple(course)
    assert Race(BEST_RUN_NAME, parse_samples(format_samples(course))).rival_at(5 * S).sample.score == 695
    for strange in (None, 7, "a,b", "1,2", ["1,2,3,4"]):
        assert parse_samples(strange) == ()


def test_best_run_is_the_rival_of_the_next_attempt(tmp_path: Path) -> None:
    """It persists across games, and a worse attempt doesn't replace it."""
    moves = [SimpleNamespace(at_us=at, text=move.text) for at, move in ROUTED]
    for score in (700, 500):
        campaign = Campaign(SETTING.level, Progress(tmp_path))
        result = SimpleNamespace(score=score, seed="KIWI", moves_done=moves)
        campaign.save_course(result, run(Race(), 0, 30, score).samples)
    campaign = Campaign(SETTING.level, Progress(tmp_path))
    beside = campaign.race("MANGO").rival_at(5 * S)
    assert (beside.name, beside.sample.score) == (tr("screens.night", night="KIWI"), 695)
    assert campaign.race("KIWI").name == BEST_RUN_NAME
    again = run(campaign.race("KIWI"), 0, 17, 713)  # the same night: until a move is another, both are one run
    assert again.rival_at(17 * S).sample.score == 713 - 17
    assert run(again, 18, 25, 713).rival_at(25 * S).sample.score == 675


def test_lost_run_is_a_rival_only_on_its_own_seed(tmp_path: Path) -> None:
    campaign = Campaign(SETTING.level, Progress(tmp_path))
    campaign.save_course(SimpleNamespace(score=499, seed="KIWI", moves_done=[]), run(Race(), 0, 30, 499).samples)
    assert campaign.race("KIWI").rival_at(5 * S).name == LOST_RUN_NAME
    assert campaign.race("MANGO").rival_at(5 * S) is None


def test_other_seeds_are_not_compared_if_the_third_star_depends_on_the_cause(tmp_path: Path) -> None:
    campaign = Campaign(find_level("somebody-elses-disk"), Progress(tmp_path))
    campaign.save_course(SimpleNamespace(score=866, seed="DAVA6", moves_done=[]), run(Race(), 0, 30, 866).samples)
    assert campaign.race("DAVA6").rival_at(5 * S).name == BEST_RUN_NAME
    assert campaign.race("WOBI3").rival_at(5 * S) is None


@pytest.mark.slow
def test_refused_move_does_not_make_runs_diverge(tmp_path: Path) -> None:
    result = run_level(SETTING.level, moves=["18s route eu n1", "19s route eu n1"]).result
    assert len(result.moves) > len(result.moves_done) == 1
    campaign = Campaign(SETTING.level, Progress(tmp_path))
    campaign.save_course(result, samples_from_result(result))
    again = run(campaign.race(result.seed), 0, 30, 713, ROUTED)
    assert again.rival_at(30 * S).sample.score == 713 - 30


def test_knob_set_back_to_its_default_counts_as_the_same_plan(tmp_path: Path) -> None:
    campaign = Campaign(replace(SETTING.level, plan_knobs=("reads",)), Progress(tmp_path))
    result = SimpleNamespace(score=700, seed="KIWI", moves_done=[])
    campaign.save_course(result, run(Race(), 0, 30, 700).samples)
    plan = PlanEditor(campaign)
    scores = []
    for by in (1, -1):
        plan.step_knob(by)
        scores.append(run(campaign.race("KIWI"), 0, 17, 713).rival_at(17 * S).sample.score)
    assert campaign.knobs("raft")
    assert scores == [700 - 17, 713 - 17]  # alike until a move is another


@pytest.mark.slow
def test_opponent_run_is_the_rival_on_its_own_seed(tmp_path: Path) -> None:
    """Also after a rewind, and with another strategy."""
    level = find_level("first-cut")
    theirs = run_level(level, strategy="pb-async", moves=["16s route eu n1"]).result
    campaign = Campaign(level, Progress(tmp_path), offer="raft")
    campaign.opponent = Opponent(ScoredRun(level, theirs))
    assert campaign.race("MANGO").name != THEIR_RUN_NAME
    race = run(campaign.race(theirs.seed), 0, 62, 700)
    assert race.rival_at(30 * S).sample == next(sample for sample in samples_from_result(theirs) if sample.at == 30 * S)
    again = race.branch(RewindableRun(SETTING, ROUTED, 62 * S), 10 * S)
    assert (again.name, again.rival_run) == (THEIR_RUN_NAME, race.rival_run)

    mine = run_level(level).result
    _, rival = DebriefAnalysis(ScoredRun(level, mine), best=None, unlocked=(), opponent=campaign.opponent).table.runs
    assert rival.name == tr("result.rival", name=rival_label(""), offer="pb-async")
    assert (rival.play.score, rival.play.result.moves) == (theirs.score, theirs.moves)


def test_stored_best_run_is_the_one_with_most_stars(tmp_path: Path) -> None:
    campaign, result = Campaign(SETTING.level, Progress(tmp_path)), run_level(SETTING.level).result
    for stars, score in ((2, 974), (3, 943), (2, 960)):
        campaign.record_result(replace(result, outcome="won", stars=stars, score=score), samples_from_result(result))
    assert campaign.best_run.score == 943
