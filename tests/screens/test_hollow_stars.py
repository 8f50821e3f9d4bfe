"""Going back warns of hollow stars exactly where it leads to them."""

import pytest

from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from tests.support.players import CONSOLE_OPEN, idle_result, playing

pytestmark = pytest.mark.slow


async def test_looking_back_warns_except_at_the_present(tmp_path):
    async with playing(tmp_path, size=(80, 24)) as player:
        await player.press("space")
        await player.frames(3, 1_000_000)
        await player.press("left")
        assert tr("verdict.hollow-on-resume") in player.text
        await player.press("end")
        assert "✧" not in player.text


async def test_backspace_warns_only_if_the_clock_goes_back(tmp_path):
    async with playing(tmp_path, size=(80, 24), level=CONSOLE_OPEN) as player:
        await player.press("space")
        await player.frames(3, 1_000_000)
        await player.burst(" :route eu n1\r")
        assert player.shift.live.session.operator.records
        await player.press("backspace")
        assert "✧" not in player.text
        await player.press("backspace")
        assert tr("verdict.hollow-after-rewind", rewind="") in player.text


@pytest.mark.parametrize("went_back", [False, True])
async def test_the_result_counts_hollow_stars_in_words(tmp_path, went_back):
    result = idle_result("sold-out", strategy="raft")
    async with playing(tmp_path, size=(80, 24), level=find_level("sold-out")) as player:
        await player.end_with(result, went_back=went_back)
        assert (tr("verdict.hollow-count", stars=result.stars) in player.text) == went_back
