"""Opening an item's sequence diagram from the debrief, and returning."""

from __future__ import annotations

from pathlib import Path

import pytest

from capgame.game.headless import RunChoices
from capgame.levels.catalogue import find_level
from capgame.tui.debrief.screen import DebriefScreen
from capgame.tui.debrief.sequence_screen import SequenceScreen
from tests.support.players import idle_result, playing
from tests.support.quotes import quote
from tests.support.result_screen import result_on_screen


@pytest.mark.soak
async def test_m_in_the_details_shows_the_selected_item_and_keeps_the_last_one_selected(tmp_path: Path) -> None:
    async with result_on_screen(tmp_path, find_level("closing-night"), RunChoices("escrow", "FEST")) as (
        player,
        analysis,
    ):
        await player.do("details")
        await player.press("down")
        await player.do("messages")
        screen = player.app.screen
        assert isinstance(screen, SequenceScreen)
        _, second, third = analysis.report.items
        await player.until(lambda: screen.view and "SOUTH GATE was cut off" in player.text)
        assert second.harm in player.text.splitlines()[0]
        await player.press("right")
        await player.until(lambda: screen.view and "cut off from each other" in player.text)
        await player.press("escape")
        assert isinstance(player.app.screen, DebriefScreen)
        assert third.harm in next(line for line in player.text.splitlines() if "▸" in line)
        await player.do("case")
        await player.until(lambda: player.app.screen.steps)
        assert "0:35" in player.app.screen.steps[0].heading


@pytest.mark.slow
async def test_m_in_a_case_shows_the_same_example(tmp_path: Path) -> None:
    async with playing(tmp_path, size=(80, 24)) as player:
        await player.end_with(idle_result(strategy="pb-async"))
        await player.do("case")
        case = player.app.screen
        await player.until(lambda: case.steps)
        await player.do("messages")
        await player.until(lambda: player.app.screen.view)
        assert player.app.screen.view.steps[-1].sentence == case.steps[-2].sentence
        await player.press("escape")
        assert player.app.screen is case


@pytest.mark.soak
async def test_a_win_without_items_has_no_diagram_and_its_case_is_a_rivals(tmp_path: Path) -> None:
    async with result_on_screen(tmp_path, find_level("one-cart-two-phones"), RunChoices("crdt")) as (player, analysis):
        assert not analysis.account.items
        await player.do("details")
        await player.press("m")  # would show the messages
        assert isinstance(player.app.screen, DebriefScreen)
        await player.do("case")
        await player.until(lambda: quote("case.title-rival") in player.text)
        await player.do("messages")
        await player.until(lambda: player.app.screen.view and quote("case.title-rival") in player.text)
