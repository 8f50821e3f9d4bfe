"""Starting runs the clock, unless there is something to plan first."""

import pytest

from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.tui.messages import StartShift
from capgame.tui.shift.screen import ShiftScreen
from tests.random_input.scenes import open_scene
from tests.support.players import CONSOLE_OPEN, FIRST_CUT, SECOND_US, playing
from tests.support.quotes import quote

S = 1_000_000


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "waits"),
    [("sold-out", False), ("overbooked", False), ("closing-night", False), ("rain-or-shine", True)],
    ids=["no moves", "no forecast", "a forecast but no moves yet", "a forecast and moves"],
)
async def test_the_clock_waits_only_if_a_forecast_can_be_acted_on(tmp_path, name, waits):
    async with playing(tmp_path, level=find_level(name), skip_home=True) as player:
        await player.press("enter")
        assert (tr("display.ready") in player.text) is waits
        await player.frames(2)
        assert (player.shift.live.session.now == 0) is waits


@pytest.mark.slow
@pytest.mark.parametrize("level", [CONSOLE_OPEN, FIRST_CUT])
async def test_a_retry_waits_with_the_last_move_selected(tmp_path, level):
    async with playing(tmp_path, level=level, skip_home=True) as player:
        await player.press("enter")
        assert await player.until_it_stops() > 0
        await player.burst(":route eu n1\r")
        await open_scene(player, "ShiftScreen", StartShift(seed=player.shift.config.seed))
        assert player.shift.move_input.planner.selected == 0
        assert player.shift.live.paused


@pytest.mark.slow
async def test_details_are_introduced_while_the_clock_runs_until_there_is_trouble(tmp_path):
    async with playing(tmp_path, level=find_level("just-looking"), skip_home=True) as player:
        await player.press("enter")
        await player.frames(3, SECOND_US)
        assert player.shift.live.running
        assert quote("display.about-attention") in player.text
        await player.until_it_stops()
        assert quote("display.about-attention") not in player.text


@pytest.mark.slow
async def test_the_footer_offers_to_clear_a_plan_only_while_it_has_moves(tmp_path):
    async with playing(tmp_path, level=CONSOLE_OPEN, skip_home=True) as player:
        await player.press("enter")
        await player.until_it_stops()
        assert "clear plan" not in player.text
        await player.burst(":route eu n1\r")
        await open_scene(player, "ShiftScreen", StartShift(seed=player.shift.config.seed))
        await player.press("escape")
        assert player.shift.move_input.planner.selected is None
        assert "clear plan" in player.text


@pytest.mark.slow
async def test_opening_headline_is_replaced_when_traffic_starts(tmp_path):
    async with playing(tmp_path, level=find_level("first-cut"), won=True, skip_home=True, size=(80, 24)) as player:
        await player.press("enter")
        await player.until(lambda: isinstance(player.app.screen, ShiftScreen))
        await player.frames(10, S // 10)
        assert player.shift.view.headline.tag == tr("headline.tag-well")
