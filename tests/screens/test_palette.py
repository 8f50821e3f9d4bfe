"""The command palette offers what the screen's keys do, in the current render mode."""

import pytest
from textual.command import CommandList

from capgame.i18n import tr
from capgame.render.glyphs import RenderMode
from capgame.tui.preferences.options import PlayerOptions
from tests.support.players import playing
from tests.support.quotes import quote


def _highlighted(player):
    option = player.app.screen.query_one(CommandList).highlighted_option
    return option.hit.text if hasattr(option, "hit") else None


@pytest.mark.slow
async def test_palette_runs_a_screen_action_and_respects_ascii_mode(tmp_path):
    name = tr("keys.deeds")
    async with playing(tmp_path, won=True, options=PlayerOptions(ink=RenderMode.ASCII)) as player:
        await player.do("command_palette")
        await player.until(lambda: quote("game.theme-help") in player.text)
        assert player.text.isascii()
        await player.press(*name)
        # The palette searches in the background, so the list may still hold the matches for the first letter.
        await player.until(lambda: _highlighted(player) == name)
        await player.press("enter")
        await player.until(lambda: quote("screens.deeds") in player.text)


@pytest.mark.slow
async def test_the_palette_reopens_while_the_dismissed_one_is_still_mounted(tmp_path):
    async with playing(tmp_path, won=True) as player:
        await player.do("command_palette")
        await player.until(lambda: quote("game.theme-help") in player.text)
        dismissed = player.app.screen
        dismissed.dismiss()
        player.app.action_command_palette()
        await player.until(lambda: quote("game.theme-help") in player.text and not dismissed.is_attached)
        assert player.app.failure.error is None
