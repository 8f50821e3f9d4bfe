"""The best run of a user's level outlasts a change of rules. Both saves have 988 points for the same idle run."""

import shutil
from pathlib import Path

import pytest

from capgame.game.headless import run_level
from capgame.levels.loader import load_text
from capgame.records.progress import Progress
from capgame.records.replay_file import parse_replay
from capgame.records.share_code import decode_run
from capgame.records.verification import verify
from capgame.tui.progress import courses
from capgame.tui.progress.campaign import Campaign
from tests.support.players import playing

HERE = Path(__file__).parent
TEXT = parse_replay((HERE / "f81d6103" / "two-lock-holders-rules-19.capreplay").read_text("ascii"), "replay").source
LEVEL = load_text(TEXT)
RELEASES = ["b8a2705f", "f81d6103"]  # only the later one names the level's text


def with_save_of(release, folder):
    shutil.copy(HERE / release / "own-level.save", folder / "progress.json")
    return folder


def best_shown(folder, level=LEVEL):
    return Campaign(level, Progress(folder)).briefing().best


@pytest.mark.parametrize("release", RELEASES)
def test_the_best_run_gets_todays_score_and_its_stars_still_count(tmp_path, release):
    today = run_level(LEVEL).result
    assert not today.won
    best = best_shown(with_save_of(release, tmp_path))
    assert (best.score, best.stars, best.won_with) == (today.score, 0, ())
    assert (best.is_from_earlier_text, best.is_replayable) == (False, True)
    assert Progress(tmp_path).best(LEVEL.id).stars == 3


@pytest.mark.parametrize("release", RELEASES)
def test_the_best_run_is_played_again_only_once(tmp_path, release, monkeypatch):
    first = best_shown(with_save_of(release, tmp_path))
    monkeypatch.setattr(courses, "_replay", lambda *_: pytest.fail("it was rescored already"))
    assert best_shown(tmp_path) == first


@pytest.mark.parametrize("release", RELEASES)
def test_an_edit_is_still_told_from_a_change_of_rules(tmp_path, release):
    edited = load_text(TEXT.replace("cut: a | b", "crash: n1"))
    best = best_shown(with_save_of(release, tmp_path), edited)
    assert (best.score, best.is_from_earlier_text) == (988, True)
    assert not best_shown(tmp_path).is_from_earlier_text


@pytest.mark.slow
@pytest.mark.parametrize("release", RELEASES)
async def test_the_rescored_run_is_shared_with_a_code_that_verifies(tmp_path, release):
    async with playing(with_save_of(release, tmp_path), level=LEVEL, skip_home=True) as player:
        await player.press("y")
        await player.until(lambda: "cap1:" in player.text)
        assert verify(decode_run(player.app.screen.view.line)).result.score == run_level(LEVEL).result.score
