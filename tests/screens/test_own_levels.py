"""What a player has written: listed at home, and played, edited and built on from there."""

from __future__ import annotations

from pathlib import Path

import pytest
from players import playing
from textual.screen import Screen

from capgame.levels.catalogue import begin
from capgame.playground.drafts import own_levels, remember
from capgame.records.progress import Progress
from capgame.tui.author_screen import AuthorScreen
from capgame.tui.briefing_screen import BriefingScreen
from capgame.tui.home_screen import HomeScreen
from capgame.tui.playground_screen import OwnScreen, PlaygroundScreen
from capgame.words import say


def written(folder: Path) -> Path:
    file = folder / "night.yaml"
    file.write_text(begin("night"))
    remember(Progress(folder), file, "Night")
    return file


@pytest.mark.parametrize(("key", "opened"), [("enter", BriefingScreen), ("e", AuthorScreen), ("b", PlaygroundScreen)])
async def test_a_level_of_ones_own_is_opened_from_home(key: str, opened: type[Screen[None]], tmp_path: Path) -> None:
    """The campaign stays where it is; who has written comes back to the list, and from there home."""
    written(tmp_path)

    async with playing(tmp_path) as player:
        player.app.switch_screen(HomeScreen(player.app.campaign))
        await player.pilot.pause()
        assert say("screens.yours", titles="Night") in player.text
        await player.press("m")
        assert say("screens.never-played") in player.text
        await player.press(key)
        await player.until(lambda: isinstance(player.app.screen, opened))
        if opened is AuthorScreen:
            await player.press("ctrl+q")
            await player.until(lambda: isinstance(player.app.screen, OwnScreen))
        await player.press("escape")
        await player.until(lambda: isinstance(player.app.screen, HomeScreen))
        assert player.app.campaign.level.id == "first-cut"


def test_a_file_that_is_gone_is_not_listed_and_a_spoiled_one_says_why(tmp_path: Path) -> None:
    file, progress = written(tmp_path), Progress(tmp_path)
    file.write_text("id: night\n")
    assert own_levels(progress)[0].wrong
    file.unlink()
    assert own_levels(progress) == ()
    assert isinstance(OwnScreen(progress), Screen)
