"""Navigation from home through the briefing to the shift, and back after it."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from capgame.game.scoring.budgets import RunOutcome
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.records.progress import Progress
from capgame.render.glyphs import RenderMode
from capgame.sim.moves import parse_move
from capgame.tui.briefing.screen import BriefingScreen
from capgame.tui.debrief.screen import DebriefScreen
from capgame.tui.home.screen import HomeScreen
from capgame.tui.messages import OpenBriefing
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.shift.screen import ShiftScreen
from tests.support.briefings import open_briefing
from tests.support.players import FIRST_CUT, Player, idle_result, playing
from tests.support.quotes import quote
from tests.support.results import make_result
from tests.support.sampling import few_levels

S = 1_000_000


def screen_of(player: Player) -> type:
    return type(player.app.screen)


async def finish(player: Player, **changed: Any) -> None:
    """End the shift with the idle result, changed as given, without playing it."""
    setting = player.shift.config
    await player.end_with(replace(idle_result(setting.level.id, strategy=setting.offer.name), **changed))


@pytest.mark.slow
async def test_enter_goes_from_home_to_briefing_to_a_running_shift_and_escape_goes_back(tmp_path: Path) -> None:
    async with playing(tmp_path, won=True) as player:
        await player.press("enter")
        assert screen_of(player) is BriefingScreen
        assert quote("chooser.choose") in player.text
        await player.do("details")
        for words in (
            quote("screens.may-fail", unanswered=120),
            quote("screens.good-day"),
            quote("screens.cluster"),
        ):
            assert words in player.text, words
        await player.press("escape", "escape")
        assert screen_of(player) is HomeScreen
        await player.press("enter", "enter")
        assert player.shift.live.session.now == 0
        assert player.shift.live.running


@pytest.mark.slow
async def test_level_named_on_the_command_line_opens_its_briefing(tmp_path: Path) -> None:
    """With the requested strategy and seed, even on a first launch."""
    async with playing(tmp_path / "a", won=True, skip_home=True, offer="pb-async", seed="MANGO") as player:
        assert "[pb-async]" in player.text
        assert quote("screens.night", night="MANGO") in player.text
        await player.press("enter")
        setting = player.shift.config
        assert (setting.offer.name, setting.seed) == ("pb-async", "MANGO")
    async with playing(tmp_path / "b", skip_home=True) as player:
        assert screen_of(player) is BriefingScreen
        await player.press("enter")
        assert screen_of(player) is ShiftScreen
    async with playing(tmp_path / "c", level=find_level("two-rooms")) as player:
        assert "Two Rooms  1a" in player.text


@pytest.mark.slow
async def test_enter_after_a_loss_retries_with_the_same_plan(tmp_path: Path) -> None:
    """`p` opens the briefing instead."""
    async with playing(tmp_path, won=True, analysed=False) as player:
        await player.press("enter")
        await player.choose_strategy("raft")
        await player.press("enter")
        await finish(player, outcome=RunOutcome.LOST, stars=0)
        assert screen_of(player) is DebriefScreen
        await player.press("enter")
        assert player.shift.config.offer.name == "raft"
        assert player.shift.live.session.now == 0
        await finish(player, outcome=RunOutcome.LOST, stars=0)
        await player.do("choose_again")
        assert screen_of(player) is BriefingScreen
        assert "[raft]" in player.text


@pytest.mark.slow
async def test_after_a_win_enter_goes_on_to_the_next_level(tmp_path: Path) -> None:
    """So does `n` after any outcome; `p` reopens the briefing."""
    async with playing(tmp_path, won=True, analysed=False) as player:
        player.app.progress.record(make_result(level={"id": "chain-gang", "hash": "", "title": ""}, stars=0))
        await player.press("enter", "enter")
        await finish(player, outcome=RunOutcome.WON, stars=2)
        assert quote("keys.next-level") in player.text
        await player.do("choose_again")
        assert "The First Cut" in player.text
        await player.press("enter")
        await finish(player, outcome=RunOutcome.WON, stars=2)
        await player.press("enter")
        assert screen_of(player) is BriefingScreen
        assert "The Last Two Seconds" in player.text
        await player.choose_strategy("pb-sync")
        await player.press("enter")
        assert player.shift.config.level.id == "the-last-two-seconds"
        await finish(player, outcome=RunOutcome.LOST, stars=0)
        await player.do("next")  # level 3 is still locked
        assert "Chain Gang  4" in player.text


@pytest.mark.slow
async def test_arrow_keys_select_levels_and_a_locked_one_cannot_be_started(tmp_path: Path) -> None:
    async with playing(tmp_path, analysed=False) as player:
        await player.leave_shift()
        await player.press("down")
        assert "THE LAST TWO SECONDS" in player.text
        assert quote("screens.locked", level="The First Cut") in player.text
        await player.press("enter")
        assert screen_of(player) is HomeScreen
        await player.press("up", "right")
        assert "TWO ROOMS" in player.text
        await player.press("left", "right", "enter")
        assert "Two Rooms  1a" in player.text


@pytest.mark.slow
async def test_home_selects_the_level_last_lost_or_newly_unlocked(tmp_path: Path) -> None:
    async with playing(tmp_path, won=True, analysed=False) as player:
        await player.press("down", "enter")
        await player.choose_strategy("pb-sync")
        await player.press("enter")
        assert player.shift.config.level.id == "the-last-two-seconds"
        await finish(player, outcome=RunOutcome.LOST, stars=0)
        await player.press("escape")
        assert "▸The Last Two Seconds" in player.text
        await player.press("up", "enter", "enter")
        await finish(player, outcome=RunOutcome.WON, stars=3)
        await player.press("escape")
        assert "▸The Last Two Seconds" in player.text


@pytest.mark.slow
async def test_home_shows_the_record_and_other_levels_after_a_lost_first_shift(tmp_path: Path) -> None:
    async with playing(tmp_path, analysed=False) as player:
        await player.leave_shift()
        await player.press("right")
        assert "TWO ROOMS" in player.text
        await player.press("left", "enter", "enter")
        await finish(player)
        await player.press("escape")
        assert screen_of(player) is HomeScreen
        assert quote("screens.played", count=1) in player.text
        await player.press("down")
        assert "THE LAST TWO SECONDS" in player.text


@pytest.mark.slow
async def test_mouse_selects_level_offer_and_page(tmp_path: Path) -> None:
    async with playing(tmp_path, won=True, size=(80, 24)) as player:
        await player.click("Two Rooms")
        assert "TWO ROOMS" in player.text
        await player.click("◉")
        assert screen_of(player) is BriefingScreen
        await player.click(tr("keys.details"))
        assert quote("screens.you-promised") in player.text
        await player.click(f" {tr('chooser.tab')} ")
        await player.click("pb-sync")
        assert "[pb-sync]" in player.text
        await player.click("[pb-sync]", times=2)
        assert player.shift.config.offer.name == "pb-sync"


@pytest.mark.slow
async def test_tab_cycles_the_briefing_pages_at_80x24(tmp_path: Path) -> None:
    """Enter starts from any page. At 120x40, details and plan share one page."""
    async with playing(tmp_path, won=True, size=(80, 24)) as player:
        await player.press("enter", "tab")
        assert quote("screens.you-promised") in player.text
        assert quote("screens.good-day") not in player.text
        await player.press("tab")
        assert quote("screens.good-day") in player.text
        assert quote("screens.you-promised") not in player.text
        assert "esc " + tr("keys.back") in player.text
        await player.resize(120, 40)
        assert quote("screens.you-promised") in player.text
        assert quote("screens.good-day") in player.text
        await player.resize(30, 10)
        await player.resize(80, 24)
        await player.press("tab", "enter")
        assert screen_of(player) is ShiftScreen


@pytest.mark.slow
async def test_p_opens_the_paper_and_i_steps_through_the_hints(tmp_path: Path) -> None:
    async with playing(tmp_path, won=True) as player:
        await player.press("enter", "p")
        assert "Ongaro's dissertation 2014" in player.text
        await player.press("escape")
        assert screen_of(player) is BriefingScreen
        for number in (1, 2, 3, 4, 4):
            await player.press("i")
            assert quote("screens.hint-of", number=number, most=4) in player.text


@pytest.mark.slow
async def test_knob_changes_apply_to_the_shift_and_are_remembered(tmp_path: Path) -> None:
    level = replace(find_level("first-cut"), plan_knobs=("reads", "election-timeout", "replication"))

    async with playing(tmp_path, won=True, level=level) as player:
        await player.press("enter")
        await player.do("details")
        assert "[index]" in player.text
        await player.press("right", "right", "right", "right", "down", "left", "left")
        assert "[local]" in player.text
        assert "[500ms]" in player.text
        await player.press("enter")
        assert player.shift.config.knobs["reads"] == "local"
        assert player.shift.config.knobs["election-timeout"] == S // 2
        await player.leave_shift()
        await player.press("enter")
        await player.do("details")
        assert "[local]" in player.text
        await player.choose_strategy("pb-async")
        assert "[async]" in player.text
        await player.choose_strategy("raft")
        assert "[local]" in player.text
        await player.click(" lease ")
        assert "[lease]" in player.text


@pytest.mark.slow
async def test_watch_mode_runs_fast_allows_no_moves_and_records_nothing(tmp_path: Path) -> None:
    async with playing(tmp_path, won=True, level=find_level("two-rooms")) as player:
        await player.press("enter")
        await player.do("watch")
        shift = player.shift
        assert shift.live.running
        for _ in range(400):  # a machine that is busy plays slower
            await player.frames(1)
            if shift.live.session.now > 7 * S:
                break
        assert shift.live.running
        for words in (
            quote("game.watching", title="Two Rooms"),
            quote("game.left-alone"),
            "4×",
            quote("game.only-watching"),
        ):
            assert words in player.text, words
        await player.press("r", "colon")
        await shift.move_input.submit(parse_move("promote n2"))
        assert not shift.live.session.operator.records
        assert await player.until_it_stops() == shift.live.session.duration
        assert quote("headline.lost-uptime") not in player.text
        for _ in range(50):
            await player.frames(1)
            await player.look()
            if screen_of(player) is DebriefScreen:
                break
        assert quote("result.you") in player.text
        await player.do("details")
        assert tr("screens.best") not in player.text.replace("At best", "")
        await player.do("choose_again", "watch")
        await player.press("escape")
        assert screen_of(player) is BriefingScreen
    assert not Progress(tmp_path).best("two-rooms").played


@pytest.mark.slow
async def test_briefing_is_ascii_only_in_ascii_mode(tmp_path: Path) -> None:
    async with playing(tmp_path, won=True, options=PlayerOptions(ink=RenderMode.ASCII, reduced_motion=True)) as player:
        for level in few_levels():
            player.app.post_message(OpenBriefing(level.id))
            await player.look()
            assert screen_of(player) is BriefingScreen
            assert level.title in player.text
            assert player.text.isascii()
            await player.press("escape")


@pytest.mark.slow
@pytest.mark.parametrize(("over", "size"), [(BriefingScreen, (120, 40)), (ShiftScreen, (80, 24))])
async def test_help_begins_with_the_moves_and_knobs_of_the_level(tmp_path: Path, over: type, size: Any) -> None:
    level = replace(FIRST_CUT, moves=replace(FIRST_CUT.moves, allow=("fence", "tune"), knobs=("fencing",)))
    async with playing(tmp_path, level=level, won=True, skip_home=True, offer="pb-async", size=size) as player:
        await player.until(lambda: screen_of(player) is BriefingScreen)
        if over is ShiftScreen:
            await player.press("enter")
            await player.until(lambda: screen_of(player) is ShiftScreen)
        await player.do("help")
        await player.until(lambda: quote("help.moves") in player.text)
        assert quote("help.more-fence") in player.text
        assert quote("help.not-fence") in player.text
        assert quote("help.tuned", knob="fencing", values="off|try|must") in player.text
        assert quote("help.more-drain") not in player.text


@pytest.mark.slow
async def test_home_points_from_a_locked_level_to_the_next_one(tmp_path):
    async with playing(tmp_path, size=(80, 24), home=True) as player:
        await open_briefing(player, "two-out-of-three")
        await player.press("escape")
        await player.until(lambda: "TWO OUT OF THREE" in player.text)
        assert tr("verdict.next-elsewhere", level="Sold Out") in player.text


@pytest.mark.slow
async def test_briefing_shows_par_and_home_previews_the_next_level(tmp_path):
    async with playing(tmp_path, won=True) as player:
        assert tr("verdict.next-elsewhere", level="The Last Two Seconds") in player.text
        await player.press("enter")
        await player.do("details")
        await player.until(lambda: quote("verdict.par", count=1) in player.text)
        await player.press("escape", "escape", "down")
        await player.until(lambda: quote("verdict.next-plain") in player.text)
