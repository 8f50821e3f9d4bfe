"""The shift screen on the smallest terminal, and while the terminal is resized."""

from pathlib import Path

import pytest

from capgame.i18n import tr
from tests.support.players import playing
from tests.support.quotes import quote


@pytest.mark.slow
async def test_shift_shows_its_essentials_at_80x24(tmp_path: Path) -> None:
    """The pager and the inspector become drawers."""
    async with playing(tmp_path, size=(80, 24)) as player:
        await player.resume()
        await player.until_it_stops()
        text = player.text
        assert len(text.splitlines()) == 24
        for words in (
            quote("game.page"),
            quote("common.of-uptime"),
            quote("common.of-correctness"),
            "⌂ " + tr("terms.routable"),
            quote("screens.attention-head"),
            quote("screens.wall-cut"),
            "┃",
        ):
            assert words in text, words
        assert tr("screens.pager") not in text
        await player.do("pager")
        assert quote("screens.pager") in player.text
        await player.press("escape", "tab")
        await player.do("inspect")
        assert quote("screens.hears") in player.text
        await player.press("escape")
        assert "hears" not in player.text


@pytest.mark.slow
async def test_shift_survives_resizing(tmp_path: Path) -> None:
    """A terminal that is too small shows the required size."""
    async with playing(tmp_path, size=(80, 24)) as player:
        await player.do("details")
        await player.resume()
        await player.frames(20)
        for width, height in ((200, 60), (120, 40), (100, 24), (80, 40), (79, 24), (20, 5), (1, 1), (120, 40)):
            await player.resize(width, height)
            await player.frames(3)
            if width < 80 or height < 24:
                await player.until(lambda width=width: width < 20 or "capgame needs 80x24" in player.text)
            else:
                assert quote("screens.attention-head") in player.text
                assert (quote("screens.pager") in player.text) == (width >= 100)
        assert player.shift.live.session.now > 1_000_000
