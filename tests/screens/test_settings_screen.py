"""The settings, as a player finds and changes them."""

import re

import pytest
from rich.style import Style
from textual import events
from textual.command import CommandList

from capgame.i18n import tr
from capgame.render.glyphs import RenderMode
from capgame.tui.app.settings_screen import SettingsScreen
from capgame.tui.preferences.options import PlayerOptions
from tests.support.players import playing
from tests.support.quotes import quote


@pytest.mark.slow
async def test_rebound_key_works_and_is_shown_on_every_screen(tmp_path):
    async with playing(
        tmp_path, options=PlayerOptions(ink=RenderMode.FULL, reduced_motion=True, stop_at_pages=False)
    ) as player:
        assert " r  route" in player.text
        await player.do("settings")
        assert isinstance(player.app.screen, SettingsScreen)
        await player.click("route")
        await player.press("enter", "z")
        assert quote("settings.key-taken", own="z", does="freeze") in player.text
        await player.press("enter", "J", "escape")
        assert " J  route" in player.text
        await player.press("J")
        assert quote("console.too-soon") in player.text
        player.shift.move_input.set_note("")
        await player.press("r")
        assert not player.shift.move_input.state.note
        await player.do("help")
        assert re.search(rf"\nJ[ a-z]* {tr('keyhelp.move')}", player.page_text)


@pytest.mark.slow
async def test_setting_changes_apply_at_once_by_keys_and_clicks(tmp_path):
    async with playing(tmp_path, won=True) as player:
        before = player.app.appearance
        await player.until(lambda: quote("keys.settings") in player.text)
        await player.click(quote("keys.settings"))
        await player.press("right")
        assert player.app.theme == "cap-day"
        assert player.app.appearance.palette != before.palette
        _, y = player.where(f" {tr('settings.ink')} ")
        await player.click_at((player.text.splitlines()[y].index("▸"), y))
        assert player.app.appearance.ink is RenderMode.LINE
        assert tr("settings.lines") in player.text.splitlines()[y]
        await player.press("escape")
    async with playing(tmp_path, won=True, options=PlayerOptions()) as player:
        assert (player.app.theme, player.app.appearance.ink) == ("cap-day", RenderMode.LINE)


@pytest.mark.slow
async def test_palette_does_not_open_twice_under_another_screen(tmp_path):
    async with playing(tmp_path, won=True) as player:
        await player.do("command_palette")
        await player.press("ctrl+o")
        await player.do("command_palette")
        assert isinstance(player.app.screen, SettingsScreen)


@pytest.mark.slow
async def test_click_on_a_stale_palette_entry_is_ignored(tmp_path):
    """The list may have changed before the click arrives."""
    async with playing(tmp_path, won=True) as player:
        await player.do("command_palette")
        await player.until(lambda: quote("game.theme-help") in player.text)
        commands, gone = player.app.screen.query_one(CommandList), Style(meta={"option": 99})
        commands.post_message(events.Click(commands, 5, 2, 0, 0, 1, False, False, False, 5, 9, gone))
        await player.look()
        await player.click(quote("game.theme-help"))
        await player.until(lambda: isinstance(player.app.screen, SettingsScreen))
