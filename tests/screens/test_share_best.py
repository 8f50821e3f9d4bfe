"""Sharing a level's best run from the briefing."""

from __future__ import annotations

from pathlib import Path

import pytest

from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.records.progress import Progress
from capgame.records.share_code import decode_run
from capgame.tui.briefing.screen import BriefingScreen
from capgame.tui.progress.campaign import Campaign
from capgame.tui.progress.courses import COURSES_SAVE_KEY
from capgame.tui.widgets.clipboard import Clipboard
from capgame.views.race import samples_from_result
from tests.support.players import idle_result, playing
from tests.support.quotes import quote
from tests.support.run_cache import replayed_once  # noqa: F401 - a fixture

pytestmark = pytest.mark.usefixtures("replayed_once")

LEVEL = find_level("first-cut")


@pytest.mark.slow
async def test_y_shares_the_best_run_and_says_if_it_has_another_score_today(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    sent: list[str] = []

    monkeypatch.setattr(Clipboard, "copy", lambda _, text: sent.append(text))
    result = idle_result()
    progress = Progress(tmp_path)
    Campaign(LEVEL, progress).record_result(result, samples_from_result(result))

    async with playing(tmp_path, size=(80, 24), skip_home=True) as player:
        assert isinstance(player.app.screen, BriefingScreen)
        assert "y " + tr("keys.share") in player.text
        await player.do("share")
        await player.until(lambda: quote("game.sent") in player.text)
        assert decode_run(sent.pop()).claims["digest"] == result.digest
        await player.press("escape")

        save = player.app.progress
        kept = save.chosen(COURSES_SAVE_KEY)[LEVEL.id]
        save.choose(**{COURSES_SAVE_KEY: {LEVEL.id: kept | {"moves": [[16_000_000, "route eu n1"]]}}})
        sent.clear()
        await player.do("share")
        await player.until(lambda: quote("game.rules-changed") in player.text)
        assert quote("game.other-score", score2=result.score) in player.text
        await player.until(lambda: sent)
        today = run_level(LEVEL, strategy=result.offer, moves=["16s route eu n1"]).result
        assert decode_run(sent.pop()).claims["digest"] == today.digest != result.digest
