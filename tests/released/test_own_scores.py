"""The best run of a user's level outlasts a change of rules. Both saves have 988 points for the same idle run."""

import asyncio
import json
import shutil
from pathlib import Path

import pytest

from capgame.game.headless import run_level
from capgame.levels.editing.rewrite import replace_keys
from capgame.levels.loader import load_text
from capgame.levels.yaml.layout import read_layout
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
    campaign = Campaign(level, Progress(folder))
    asyncio.run(campaign.check_best_run())
    return campaign.briefing().best


@pytest.mark.slow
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
def test_an_edited_promise_is_noticed_although_the_rules_changed_too(tmp_path):
    save = json.loads((HERE / "b8a2705f" / "own-level.save").read_text("utf-8"))
    allowed_ppm = 1_000_000 - LEVEL.score.truth_ppm
    save["levels"][LEVEL.id]["best"] |= {"truth_ppm": 1_000_000 - allowed_ppm, "truth": 500}  # the whole budget
    for name, promise, is_edit in (("same", LEVEL.score.truth_ppm, False), ("edited", 500_000, True)):
        (tmp_path / name).mkdir()
        (tmp_path / name / "progress.json").write_text(json.dumps(save), "utf-8")
        score = read_layout(TEXT).root.data["score"] | {"correctness": f"{promise // 10_000}%"}
        level = load_text(replace_keys(TEXT, {"score": score}))
        assert best_shown(tmp_path / name, level).is_from_earlier_text == is_edit


def test_wins_with_other_strategies_outlast_the_rescoring(tmp_path):
    save = json.loads((HERE / "f81d6103" / "own-level.save").read_text("utf-8"))
    text = save["levels"][LEVEL.id]["texts"][LEVEL.hash]
    text["offers"]["other"] = {"played": 4, "won": 4, "stars": 3, "score": 950}
    text |= {"played": 5, "won": 5}
    (tmp_path / "progress.json").write_text(json.dumps(save), "utf-8")
    best_shown(tmp_path)
    progress = Progress(tmp_path).for_text(LEVEL)
    assert (progress.best(LEVEL.id).won, progress.best(LEVEL.id, "other").score) == (4, 950)


@pytest.mark.slow
@pytest.mark.parametrize("release", RELEASES)
async def test_the_rescored_run_is_shared_with_a_code_that_verifies(tmp_path, release):
    async with playing(with_save_of(release, tmp_path), level=LEVEL, skip_home=True) as player:
        await player.press("y")
        await player.until(lambda: "cap1:" in player.text)
        assert verify(decode_run(player.app.screen.view.line)).result.score == run_level(LEVEL).result.score
