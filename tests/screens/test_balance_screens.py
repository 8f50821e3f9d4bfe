"""Knobs on the choice page, running to a chosen second, the debrief's frontier and the ending."""

from functools import cache

import pytest

from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.records.progress import Progress
from capgame.strategies.cap import CapLabel
from capgame.tui.briefing.screen import BriefingScreen
from capgame.tui.lookback.screen import LookBackScreen
from capgame.tui.messages import OpenBriefing
from capgame.values.units import SECOND_US
from tests.support.players import playing

pytestmark = pytest.mark.slow

OVERBOOKED = find_level("overbooked")


@cache
def frozen_at(second):
    return run_level(OVERBOOKED, strategy="crdt", moves=[f"{second}s freeze n3"] if second else []).result


async def open_briefing(player, name):
    player.app.post_message(OpenBriefing(name))
    await player.until(lambda: isinstance(player.app.screen, BriefingScreen))


async def select_offer(player, name):
    cards = player.app.screen.plan.chooser.products[0].cards
    await player.press(next(card.key for card in cards if card.name == name))


@pytest.mark.parametrize("size", [(80, 24), (120, 40)])
async def test_knobs_set_on_the_choice_page_change_the_card_and_the_shift(tmp_path, size):
    async with playing(tmp_path, size=size, home=True) as player:
        await open_briefing(player, "man-overboard")
        assert "force" in player.text
        await select_offer(player, "quorum")
        card = player.app.screen.plan.chooser.products[0].selected.card
        await player.press("left", "left", "down", "left")
        await player.click("◂ ●")  # W is at its lowest already
        await player.press("down", "left")
        assert "Confirm a scan once 1 of 5" in player.text
        changed = player.app.screen.plan.chooser.products[0].selected.card
        assert (card.label, changed.label) == (CapLabel.NEITHER, CapLabel.AP)
        assert changed.description.summary != card.description.summary
        await player.press("enter")
        assert [player.shift.config.knobs[name] for name in "rw"] == [1, 1]


async def test_each_press_of_the_right_arrow_runs_one_second_unless_an_alert_comes_first(tmp_path):
    async with playing(tmp_path, size=(80, 24), home=True) as player:
        await open_briefing(player, "overbooked")
        await select_offer(player, "crdt")
        await player.press("enter", "right", "right")
        assert await player.until_it_stops() == 2 * SECOND_US
        await player.press(*["right"] * 5)
        while player.shift.live.running:
            await player.frames(1, SECOND_US // 4)
        assert player.shift.live.session.now == 4 * SECOND_US
        for _ in range(4):  # the rest of a series of presses does not dismiss the page
            await player.press("right")
            await player.frames(1, SECOND_US // 2)
        assert player.shift.live.paused_for("page")
        assert tr("balance.stopped-early") in player.text
        await player.frames(1, SECOND_US)
        await player.press("right", "right", "right")
        assert await player.until_it_stops() == 7 * SECOND_US


@pytest.mark.parametrize("second", [5, 0], ids=["won", "lost"])
async def test_the_what_if_shows_earlier_attempts_and_a_selected_row_can_be_watched(tmp_path, second):
    Progress(tmp_path).record(frozen_at(30))
    async with playing(tmp_path, size=(120, 40), home=True) as player:
        await open_briefing(player, "overbooked")
        await player.end_with(frozen_at(second))
        await player.until(lambda: tr("result.best-known") in player.text)
        await player.press("down", "down", "v")
        assert isinstance(player.app.screen, LookBackScreen)
        await player.press("escape", "w")
        assert tr("tradeoff.this-night") in player.text


async def test_home_points_from_a_locked_level_to_the_next_one(tmp_path):
    async with playing(tmp_path, size=(80, 24), home=True) as player:
        await open_briefing(player, "two-out-of-three")
        await player.press("escape")
        await player.until(lambda: "TWO OUT OF THREE" in player.text)
        assert tr("verdict.next-elsewhere", level="Sold Out") in player.text


async def test_the_tune_prompt_shows_the_current_value_and_the_whole_range(tmp_path):
    async with playing(tmp_path, size=(80, 24), home=True) as player:
        await open_briefing(player, "payday")
        await select_offer(player, "escrow")
        await player.press(*["right"] * 6, "enter")
        await player.until_it_stops()
        await player.frames(1, SECOND_US)
        assert player.shift.config.knobs["stand-in-limit"] == 300
        await player.press("t", "s")
        prompt = " ".join(player.text.splitlines()[3:8])
        assert {"0", "300:", "1000"} <= set(prompt.split())
