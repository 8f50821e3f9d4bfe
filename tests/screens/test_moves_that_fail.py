"""A move that will fail gets a warning, and one that fails pauses the clock."""

from __future__ import annotations

import pytest

from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.tui.engine.live_run import MIN_READING_US
from capgame.tui.shift.screen import ShiftScreen
from tests.support.players import playing
from tests.support.quotes import quote

S = 1_000_000


async def paged(player):
    await player.press("enter")
    await player.until(lambda: isinstance(player.app.screen, ShiftScreen))
    while not player.shift.live.pause_reason or player.shift.live.pause_reason.kind != "page":
        await player.frames(1, S)


@pytest.mark.slow
async def test_chain_reconfiguration_with_a_new_node_not_last_warns_while_typed(tmp_path):
    async with playing(tmp_path, level=find_level("chain-gang"), won=True, skip_home=True, seed="NITI3") as player:
        await paged(player)
        session = player.shift.live.session
        await player.burst(":reconfigure n1 n2 n3\r")
        while len(player.shift.view.links) > 2:
            player.shift.attempt.set_running(True)
            await player.frames(1, S)
        await player.burst(":reconfigure n1 n3 n4 n2")
        assert quote("strategies.chain-stranger", stranger="n4") in player.text
        await player.press("enter")
        assert len(session.operator.records) == 1
        await player.frames(1, MIN_READING_US)
        await player.press("enter")
        assert len(session.operator.records) == 2


@pytest.mark.slow
async def test_failed_move_pauses_the_clock_like_a_page(tmp_path):
    """The headline says why, and a pause key that arrives just afterwards doesn't resume."""
    async with playing(tmp_path, level=find_level("tomorrows-writes"), won=True, skip_home=True, seed="OWL") as player:
        await paged(player)
        await player.burst(":clock n1\r")  # it is n2's that is wrong
        await player.frames(1, MIN_READING_US)
        await player.resume()
        while not player.shift.live.paused:
            await player.frames(1)
        await player.press("space")
        await player.frames(2)
        assert player.shift.live.paused
        assert tr("game.move-failed") + "  " + quote("game.came-to-nothing", move="clock n1") in player.text


@pytest.mark.slow
async def test_failed_move_pauses_the_clock(tmp_path):
    async with playing(tmp_path, won=True, level=find_level("tomorrows-writes"), skip_home=True, seed="OWL") as player:
        await player.press("enter")
        await player.until(lambda: isinstance(player.app.screen, ShiftScreen))
        paged = await player.until_it_stops()
        await player.burst(":clock n1\r")  # it is n2's that is wrong
        await player.resume()
        assert await player.until_it_stops() <= paged + S
        assert quote("game.came-to-nothing", move="clock n1") in player.text
