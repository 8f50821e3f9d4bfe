"""Runs that leave out final reads get the verdict of a full run."""

import pytest

from capgame.game.headless import RunChoices
from capgame.game.runs import ScoredRun
from capgame.levels.catalogue import find_level
from capgame.records.replay_file import format_replay, parse_replay
from capgame.records.verification import verify
from capgame.strategies.crdt import Crdt
from tests.game.final_read_runs import full_and_background_runs, verdict
from tests.support.sampling import sample_cases, soak_size

ONCE_WRONG = [90, 175, 183, 201, 448]  # answers that change although no audited copy does
EQUAL_BY_CHANCE = [1553, 1683]  # sums of different updates, which read repair makes the same


@pytest.mark.slow
@pytest.mark.parametrize("number", [*sample_cases(range(13), 4), *ONCE_WRONG, *EQUAL_BY_CHANCE])
def test_background_run_has_the_verdict_of_the_full_run(number):
    full, background = full_and_background_runs(number)
    assert verdict(background) == verdict(full)
    assert not full.service.skipped_final_reads


@pytest.mark.soak
def test_many_background_runs_have_the_verdict_of_the_full_run():
    runs = (full_and_background_runs(number) for number in range(1000, 1000 + soak_size(1000, 13)))
    assert [full.result.seed for full, background in runs if verdict(background) != verdict(full)] == []


@pytest.mark.slow
@pytest.mark.parametrize(("level_id", "name"), [("man-overboard", "best raft"), ("mind-the-gap", "best crdt")])
def test_replicas_are_not_read_again_while_nothing_changes(level_id, name):
    level = find_level(level_id)
    choices = RunChoices.of_play(next(play for play in level.plays if play.name == name))
    full, background = choices.run(level), choices.run(level, traced=False)
    assert verdict(background) == verdict(full)
    assert background.result.events < full.result.events / 3


def test_an_untraced_replay_still_has_its_recorded_number_of_events():
    full, background = full_and_background_runs(0)
    assert background.result.events < full.result.events
    replay = parse_replay(format_replay(ScoredRun.of(full)), "replay")
    assert verify(replay, traced=False).result.events == full.result.events


def test_a_strategy_from_elsewhere_is_read_in_full(monkeypatch):
    assert full_and_background_runs(10)[1].service.skipped_final_reads
    monkeypatch.setattr(Crdt, "__module__", "mine")
    assert not full_and_background_runs(10)[1].service.skipped_final_reads
