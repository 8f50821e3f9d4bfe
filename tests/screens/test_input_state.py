"""The order in which input arrives, and what a screen forgets or keeps between two uses."""

import pytest

from capgame.levels.catalogue import find_level
from capgame.playground.cluster_form import level_text_from_form
from capgame.playground.settings import StrategySetting
from capgame.playground.state import PlaygroundState
from capgame.tui.playground.comparison_screen import StrategyComparisonScreen
from capgame.tui.playground.start import open_playground
from tests.random_input.events import key_event
from tests.screens.test_hasty_input import stack, write
from tests.screens.test_playground_screen import built
from tests.support.players import idle_result, playing

pytestmark = pytest.mark.slow


async def test_a_clicked_hints_key_goes_before_the_keys_typed_since(tmp_path):
    async with playing(tmp_path, won=True) as player:
        player.app.simulate_key("escape")  # does nothing, but the next key has to wait for it
        await player.app.input.put(key_event("escape"))
        player.app.simulate_key("d")
        await player.look()
        assert stack(player) == ["Home"]


async def test_keys_with_ctrl_are_not_dropped_as_late(tmp_path):
    async with playing(tmp_path, won=True) as player:
        player.app.input.ignore_keys(1_000)
        await write(player, "d", "ctrl+o")
        assert stack(player) == ["Home", "Settings"]


async def test_the_command_line_recalls_the_latest_command_each_time_it_opens(tmp_path):
    async with playing(tmp_path) as player:
        line = player.shift.move_input.line
        for text in ("route eu n1", "route eu n2"):
            line.add_to_history(text)
        for _ in range(2):
            await player.press("colon", "up")
            assert line.value == "route eu n2"
            await player.press("escape")


async def test_another_case_starts_at_its_first_step(tmp_path):
    async with playing(tmp_path, level=find_level("sold-out")) as player:
        await player.end_with(idle_result("sold-out", strategy="raft"))
        await player.press("o")
        screen = player.app.screen
        await player.until(lambda: screen.steps)
        await player.press("enter")
        assert screen.index == 1
        await player.press("o")
        assert screen.index == 0


async def test_unpinning_keeps_the_other_pins_of_the_same_strategy(tmp_path):
    first, second = (StrategySetting("quorum", (("r", reads),)) for reads in ("1", "3"))
    async with playing(tmp_path) as player:
        player.app.switch_screen(open_playground(player.app, PlaygroundState(level_text_from_form({"length": "10s"}))))
        await built(player)
        await player.press("V")
        await player.until(lambda: isinstance(player.app.screen, StrategyComparisonScreen))
        screen = player.app.screen
        screen._set_pins((first, second), second)
        await player.press("delete")
        assert screen._stage.pins == (first,)
