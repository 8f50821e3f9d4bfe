"""A key of the shift means the same on the result, or nothing."""

import pytest

from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from tests.random_input.events import key_event
from tests.support.players import idle_result, playing
from tests.support.raw_input import stack, write

pytestmark = pytest.mark.slow


def key_after(key, delay_s):
    event = key_event(key)
    event.time += delay_s
    return event


@pytest.mark.parametrize("key", ["j", "k", "J"])
async def test_a_late_skip_key_selects_no_strategy(tmp_path, key):
    async with playing(tmp_path, size=(80, 24), level=find_level("sold-out")) as player:
        await player.end_with(idle_result("sold-out", strategy="raft"))
        await player.until_analysed()
        before = player.text
        await write(player, key)
        assert player.text == before
        await write(player, "down")
        assert player.text != before


@pytest.mark.parametrize("ran_plan", [False, True])
async def test_a_held_enter_does_nothing_until_it_is_released(tmp_path, ran_plan):
    async with playing(tmp_path, analysed=False) as player:
        player.clock.reaction_time_s = 1_000
        await write(player, "enter")
        await player.end_with(idle_result(), ran_plan=ran_plan)
        await write(player, *(key_after("enter", delay_s) for delay_s in (700, 1_400, 2_100)))
        assert stack(player) == ["Debrief"]
        await write(player, key_after("enter", 3_101))
        assert stack(player) != ["Debrief"]


@pytest.mark.parametrize("key", ["ctrl+r", "s"])
async def test_the_result_shows_the_shifts_retry_key(tmp_path, key):
    result = idle_result("sold-out", strategy="crdt")
    async with playing(tmp_path, size=(80, 24), level=find_level("sold-out")) as player:
        await player.end_with(result)
        await player.until_analysed()
        assert f"ctrl+r {tr('keys.again')}" in player.text.splitlines()[-1]
        await write(player, key)
        assert player.shift.config.seed == result.seed


@pytest.mark.parametrize(("key", "keeps_night"), [("ctrl+r", False), ("s", True)])
async def test_a_retry_draws_another_night_where_the_cause_is_hidden(tmp_path, key, keeps_night):
    result = idle_result("odd-one-out", seed="KIWI7")
    async with playing(tmp_path, level=find_level("odd-one-out"), analysed=False) as player:
        await player.end_with(result)
        await write(player, key)
        assert (player.shift.config.seed == result.seed) == keeps_night
