"""The player's own levels: listed at home, and played, edited or opened in the playground from there."""

from __future__ import annotations

from pathlib import Path

import pytest
from textual.screen import Screen

from capgame.i18n import tr
from capgame.levels.template import new_level_text
from capgame.playground.own_levels import list_own_levels, register_own_level
from capgame.records.progress import Progress
from capgame.tui.briefing.screen import BriefingScreen
from capgame.tui.editor.screen import EditorScreen
from capgame.tui.home.screen import HomeScreen
from capgame.tui.playground.my_levels_screen import MyLevelsScreen
from capgame.tui.playground.screen import PlaygroundScreen
from tests.support.players import playing


def written(folder: Path) -> Path:
    file = folder / "night.yaml"
    file.write_text(new_level_text("night"))
    register_own_level(Progress(folder), file, "Night")
    return file


@pytest.mark.slow
@pytest.mark.parametrize(("key", "opened"), [("enter", BriefingScreen), ("e", EditorScreen), ("b", PlaygroundScreen)])
async def test_own_level_can_be_played_edited_or_opened_in_the_playground(
    key: str, opened: type[Screen[None]], tmp_path: Path
) -> None:
    """The campaign's selection is unchanged, and the editor returns to the list."""
    written(tmp_path)

    async with playing(tmp_path) as player:
        player.app.switch_screen(HomeScreen(player.app.campaign))
        await player.look()
        await player.press("tab")
        assert tr("screens.yours", titles="Night") in player.text
        await player.do("my_levels")
        assert tr("screens.never-played") in player.text
        await player.press(key)
        await player.until(lambda: isinstance(player.app.screen, opened))
        if opened is EditorScreen:
            await player.press("ctrl+q")
            await player.until(lambda: isinstance(player.app.screen, MyLevelsScreen))
        await player.press("escape")
        await player.until(lambda: isinstance(player.app.screen, HomeScreen))
        assert player.app.campaign.level.id == "first-cut"


def test_missing_file_is_not_listed_and_an_invalid_one_shows_its_error(tmp_path: Path) -> None:
    file, progress = written(tmp_path), Progress(tmp_path)
    file.write_text("id: night\n")
    assert list_own_levels(progress)[0].error
    file.unlink()
    assert list_own_levels(progress) == ()
    assert isinstance(MyLevelsScreen(progress), Screen)
