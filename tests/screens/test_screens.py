"""The screens at every size, in every render mode, and under random input."""

from __future__ import annotations

import asyncio
from pathlib import Path

import pytest

from capgame.i18n import tr
from capgame.render.glyphs import RenderMode
from capgame.tui.home.screen import HomeScreen
from capgame.tui.preferences.options import PlayerOptions
from tests.support.players import idle_result, playing
from tests.support.quotes import QuotableText, quote


@pytest.mark.slow
async def test_shift_shows_its_essentials_at_80x24(tmp_path: Path) -> None:
    """The pager and the inspector become drawers."""
    async with playing(tmp_path, size=(80, 24)) as player:
        await player.press("space")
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
        await player.press("g")
        assert quote("screens.pager") in player.text
        await player.press("escape", "tab", "i")
        assert quote("screens.hears") in player.text
        await player.press("escape")
        assert "hears" not in player.text


@pytest.mark.slow
async def test_shift_survives_resizing(tmp_path: Path) -> None:
    """A terminal that is too small shows the required size."""
    async with playing(tmp_path, size=(80, 24)) as player:
        await player.press("asterisk", "space")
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


@pytest.mark.slow
async def test_home_and_end_keys_scroll_a_long_page(tmp_path: Path) -> None:
    async with playing(tmp_path, size=(80, 24)) as player:
        await player.press("question_mark")
        first = player.text
        await player.press("end")
        assert quote("help.stretched") in QuotableText(player.text.splitlines()[-2])
        await player.press("up", "home")
        assert player.text == first


@pytest.mark.slow
async def test_ascii_mode_is_ascii_on_every_screen(tmp_path: Path) -> None:
    texts = []
    async with playing(tmp_path, options=PlayerOptions(ink=RenderMode.ASCII, reduced_motion=True)) as player:
        await player.press("space")
        await player.frames(30)
        texts.append(player.text)
        await player.press("question_mark")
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
        assert "╭──" in player.text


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


@pytest.mark.slow
async def test_shift_is_paused_while_help_covers_it(tmp_path: Path) -> None:
    async with playing(tmp_path) as player:
        shift = player.shift
        await player.press("space")
        await player.frames(10)
        before = shift.live.session.now
        await player.press("question_mark")
        await player.frames(10)
        assert shift.live.session.now == before
        await player.press("escape")
        await player.frames(10)
        assert shift.live.session.now > before


@pytest.mark.slow
async def test_step_key_pauses_and_advances_by_one_event(tmp_path: Path) -> None:
    async with playing(tmp_path) as player:
        await player.press("space")
        await player.frames(10)
        seen = []
        for _ in range(5):
            await player.press("full_stop")
            seen.append(player.shift.live.session.now)
        assert not player.shift.live.running
        assert seen == sorted(set(seen))
        assert seen[-1] - seen[0] < 1_000_000
