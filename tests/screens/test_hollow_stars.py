"""Going back warns of hollow stars exactly where it leads to them."""

import pytest

from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.records.progress import Progress
from capgame.records.save_merge import merge_saves
from capgame.records.share_text import format_share_text as in_a_chat
from capgame.records.submissions.extraction import extract_recordings
from capgame.records.verification import verify
from capgame.tui.engine.live_run import MIN_READING_US
from capgame.views.playback.pasted_code import verify_pasted_code
from tests.support.players import CONSOLE_OPEN, idle_result, playing
from tests.support.quotes import QuotableText, quote
from tests.support.results import make_result
from tests.support.two_causes import TWO_CAUSES

S = 1_000_000


@pytest.mark.slow
async def test_looking_back_warns_except_at_the_present(tmp_path):
    async with playing(tmp_path, size=(80, 24)) as player:
        await player.resume()
        await player.frames(3, 1_000_000)
        await player.press("left")
        assert tr("verdict.hollow-on-resume") in player.text
        await player.press("end")
        assert "✧" not in player.text


@pytest.mark.slow
async def test_backspace_warns_only_if_the_clock_goes_back(tmp_path):
    async with playing(tmp_path, size=(80, 24), level=CONSOLE_OPEN) as player:
        await player.resume()
        await player.frames(3, 1_000_000)
        await player.burst(" :route eu n1\r")
        assert player.shift.live.session.operator.records
        await player.press("backspace")
        assert "✧" not in player.text
        await player.press("backspace")
        assert tr("verdict.hollow-after-rewind", rewind="") in player.text


@pytest.mark.slow
@pytest.mark.parametrize("went_back", [False, True])
async def test_the_result_counts_hollow_stars_in_words(tmp_path, went_back):
    result = idle_result("sold-out", strategy="raft")
    async with playing(tmp_path, size=(80, 24), level=find_level("sold-out"), analysed=False) as player:
        await player.end_with(result, went_back=went_back)
        assert (tr("verdict.hollow-count", stars=result.stars) in player.text) == went_back


@pytest.mark.slow
async def test_win_with_rewind_earns_hollow_stars(tmp_path):
    async with playing(tmp_path, level=TWO_CAUSES, won=True, skip_home=True, seed="OWL") as player:
        await player.press("enter")
        await player.until_it_stops()
        await player.burst(":route north n2\r")
        await player.resume()
        await player.frames(3, S)
        await player.do("take_back")
        await player.burst(":promote n2\r")
        await player.frames(1, MIN_READING_US)
        await player.burst("\r:route north n2\r")
        await player.until_it_is_over()
        await player.until(lambda: "✧✧✧" in player.text)
        await player.until(lambda: tr("result.before-rewind") in player.text)
        assert player.app.progress.hollow(TWO_CAUSES.id) == 3


def test_hollow_stars_are_filled_by_a_win_without_rewind_or_an_older_save(tmp_path):
    progress = Progress(tmp_path)
    progress.record(make_result(stars=1, score=600))
    name = make_result().level.id
    progress.record(make_result(stars=3, score=900), went_back=True)
    assert (progress.hollow(name), progress.best_in_one_go(name), progress.best_went_back(name)) == (2, 600, True)
    elsewhere = {"levels": {name: {"stars": 2, "score": 750}}}
    assert merge_saves(progress._document, elsewhere)["levels"][name]["one_go"] == {"stars": 2, "score": 750}
    progress.record(make_result(stars=3, score=910))
    assert (progress.hollow(name), progress.best_in_one_go(name), progress.best_went_back(name)) == (0, None, False)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("went_back", "expected"), [(True, quote("records.assisted")), (False, quote("verdict.in-one-go")), (None, None)]
)
def test_share_text_says_whether_rewind_was_used(went_back, expected):
    result = run_level(TWO_CAUSES, moves=TWO_CAUSES.plays[-1].moves).result
    text = in_a_chat(ScoredRun(TWO_CAUSES, result), went_back=went_back)
    (recording,) = extract_recordings(text, "chat")
    assert ("✧" in text) == bool(went_back)
    assert verify(recording.replay).result.stars == 3
    how = dict(verify_pasted_code(text).facts).get(tr("verdict.fact-how"))
    assert how is None if expected is None else QuotableText(how).startswith(expected)
