"""Navigating by mouse alone on the smallest terminal."""

import pytest

from capgame.i18n import tr
from capgame.tui.home.screen import HomeScreen
from capgame.tui.playground.screen import PlaygroundScreen
from tests.support.players import playing


@pytest.mark.slow
async def test_clicks_open_the_playground_return_home_and_quit(tmp_path):
    async with playing(tmp_path, size=(80, 24), won=True) as player:
        await player.click(tr("home.playground-name"))
        await player.until(
            lambda: isinstance(player.app.screen, PlaygroundScreen) and "esc " + tr("keys.home") in player.text
        )
        await player.click("esc " + tr("keys.home"))
        await player.until(lambda: isinstance(player.app.screen, HomeScreen))
        await player.click("q " + tr("keys.quit"))
        assert player.app._exit
