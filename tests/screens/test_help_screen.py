"""The help scrolls, and holds the shift that it covers."""

from pathlib import Path

import pytest

from tests.support.players import playing
from tests.support.quotes import QuotableText, quote


@pytest.mark.slow
async def test_home_and_end_keys_scroll_a_long_page(tmp_path: Path) -> None:
    async with playing(tmp_path, size=(80, 24)) as player:
        await player.do("help")
        first = player.text
        await player.press("end")
        assert quote("help.stretched") in QuotableText(player.text.splitlines()[-2])
        await player.press("up", "home")
        assert player.text == first


@pytest.mark.slow
async def test_shift_is_paused_while_help_covers_it(tmp_path: Path) -> None:
    async with playing(tmp_path) as player:
        shift = player.shift
        await player.resume()
        await player.frames(10)
        before = shift.live.session.now
        await player.do("help")
        await player.frames(10)
        assert shift.live.session.now == before
        await player.press("escape")
        await player.frames(10)
        assert shift.live.session.now > before
