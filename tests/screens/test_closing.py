"""Keys that arrive while a screen is closing."""

from __future__ import annotations

import asyncio
from pathlib import Path

import pytest
from textual import events

from capgame.tui.home.screen import HomeScreen
from capgame.tui.widgets.help_screen import HelpScreen
from tests.random_input.events import mouse_event
from tests.support.players import TIMEOUT_S, playing


@pytest.mark.slow
async def test_extra_close_key_does_not_close_the_screen_below(tmp_path: Path) -> None:
    async with playing(tmp_path, won=True) as player:
        assert isinstance(player.app.screen, HomeScreen)
        await player.press("question_mark")
        assert player.app.screen.name == "help"
        await player.burst("   ")
        await player.until(lambda: isinstance(player.app.screen, HomeScreen))
        assert player.app.is_running


@pytest.mark.slow
async def test_search_after_the_palette_has_closed_does_not_crash(tmp_path: Path) -> None:
    """This happens when a letter and Escape arrive together."""
    async with playing(tmp_path) as player:
        await player.press("ctrl+p")
        palette = player.app.screen
        await player.press("escape")
        search = palette._gather_commands("route")
        await player.until(lambda: search.is_finished)
        assert player.app.is_running


@pytest.mark.slow
async def test_a_click_beyond_a_terminal_that_has_shrunk_does_not_crash_the_palette(tmp_path: Path) -> None:
    async with playing(tmp_path, size=(80, 24)) as player:
        await player.press("ctrl+p")
        player.app.screen.post_message(mouse_event(events.Click, 103, 12))
        await player.look()
        assert player.app.return_code is None


async def test_a_page_that_opens_just_as_the_game_exits_is_no_crash(tmp_path, monkeypatch):
    """A signal may arrive at any moment."""
    compose = HelpScreen.compose

    def exit_and_compose(screen):
        screen.app.exit(return_code=143)
        return compose(screen)

    monkeypatch.setattr(HelpScreen, "compose", exit_and_compose)
    async with playing(tmp_path, won=True) as player:
        player.app.post_message(events.Key("question_mark", "?"))
        await asyncio.wait_for(asyncio.shield(player.app._task), TIMEOUT_S)
    assert (player.app.failure.error, player.app.return_code) == (None, 143)
