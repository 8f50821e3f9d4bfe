"""Render modes, NO_COLOR and themes apply to the running game."""

import asyncio
from pathlib import Path

import pytest

from capgame.render.glyphs import RenderMode
from capgame.tui.home.screen import HomeScreen
from capgame.tui.preferences.options import PlayerOptions
from tests.support.players import idle_result, playing


@pytest.mark.slow
async def test_ascii_mode_is_ascii_on_every_screen(tmp_path: Path) -> None:
    texts = []
    async with playing(
        tmp_path, options=PlayerOptions(ink=RenderMode.ASCII, reduced_motion=True), analysed=False
    ) as player:
        await player.resume()
        await player.frames(30)
        texts.append(player.text)
        await player.do("help")
        texts.append(player.text)
        await player.press("escape")
        await player.end_with(idle_result())
        texts.append(player.text)
        await player.press("escape")
        assert isinstance(player.app.screen, HomeScreen)
        texts.append(player.text)
    assert all(text.isascii() and len(set(text)) > 20 for text in texts)


@pytest.mark.slow
async def test_no_color_variable_selects_line_mode(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("NO_COLOR", "1")
    monkeypatch.setenv("LC_ALL", "C.UTF-8")

    async with playing(tmp_path, options=PlayerOptions()) as player:
        assert player.app.appearance.ink is RenderMode.LINE
        assert "╭" in player.text


@pytest.mark.slow
def test_empty_no_color_variable_is_ignored(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """See no-color.org."""

    async def main() -> None:
        async with playing(tmp_path, options=PlayerOptions()) as player:
            assert not player.app.no_color

    monkeypatch.setenv("NO_COLOR", "")
    asyncio.run(main())


@pytest.mark.slow
async def test_theme_change_applies_at_once(tmp_path: Path) -> None:
    async with playing(tmp_path, options=PlayerOptions()) as player:
        for theme in ("cap-day", "gruvbox", "textual-light", "nord"):
            player.app.theme = theme
            await player.look()
            assert player.app.appearance.palette.background == player.app.theme_variables["background"]
