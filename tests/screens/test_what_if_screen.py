"""The what-if as a player uses it, and where Enter leads after a loss."""

from functools import cache

import pytest

from capgame.analyses.reruns.jobs import Worker
from capgame.game.headless import RunChoices, run_level
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.records.progress import Progress
from capgame.tui.briefing.screen import BriefingScreen
from capgame.tui.lookback.screen import LookBackScreen
from capgame.tui.messages import StartShift
from capgame.tui.playground.screen import PlaygroundScreen
from capgame.tui.shift.screen import ShiftScreen
from tests.support.briefings import open_briefing
from tests.support.players import idle_result, playing
from tests.support.workers import HeldPool

pytestmark = pytest.mark.slow

OVERBOOKED = find_level("overbooked")


def frozen_late():
    return idle_result("overbooked", strategy="crdt", moves=("28s freeze n3",))


@cache
def frozen_at(second):
    return run_level(OVERBOOKED, strategy="crdt", moves=[f"{second}s freeze n3"] if second else []).result


@pytest.mark.soak
async def test_each_point_equals_its_headless_run_and_joins_the_known_plays(tmp_path):
    async with playing(tmp_path, size=(80, 24), level=OVERBOOKED) as player:
        await player.end_with(frozen_late())
        await player.until_analysed()
        assert player.text.count("▲") == 1
        await player.do("what_if")  # the first press is "show me how"
        await player.press("escape")
        await player.do("what_if")
        screen = player.app.screen
        await player.until(lambda: all(choices in screen.measured for choices in screen.what_if.wanted()))
        for choices in dict.fromkeys(screen.what_if.wanted()):
            result, point = choices.run(OVERBOOKED).result, screen.measured[choices]
            expected = result.score, round(result.uptime.value * 1e6), result.counts.get("oversold", 0)
            assert (point.score, point.uptime_ppm, point.harm.used) == expected
        await player.click("0:22")
        assert tr("whatif.gain", gain=869 - 499) in player.text
        await player.press("enter")
        assert isinstance(player.app.screen, LookBackScreen)
        await player.press("escape", "tab")
        best = max(point.score for point in screen.measured.values())
        assert f"{best} ★★★" in player.text


@pytest.mark.soak
async def test_the_dial_stays_on_the_smallest_screen_below_two_lines_of_advice(tmp_path):
    async with playing(tmp_path, size=(80, 24), level=find_level("keep-the-receipt")) as player:
        await player.end_with(idle_result("keep-the-receipt", strategy="async", moves=("8s promote n2",)))
        await player.until_analysed()
        await player.do("what_if")
        await player.press("escape")
        await player.do("what_if")
        assert player.where(tr("whatif.decisions"))[1] == 3
        assert tr("whatif.ask-strategy") in player.text
        assert player.app.screen.body.max_scroll_y == 0


async def test_playing_on_with_another_strategy_needs_no_point_and_wins_hollow_stars(tmp_path):
    async with playing(tmp_path, size=(80, 24), level=OVERBOOKED) as player:
        player.app.scheduler.adopt(Worker.ANALYSIS, HeldPool())
        player.app.scheduler.adopt(Worker.KEEPER, HeldPool())
        await player.end_with(idle_result("overbooked", strategy="raft"))
        await player.do("what_if")
        await player.press("escape")
        await player.do("what_if")
        await player.click("escrow")
        assert tr("tradeoff.running") in player.text
        await player.do("play_on")
        await player.until(lambda: isinstance(player.app.screen, ShiftScreen))
        await player.until_it_is_over()
        assert "✧✧☆" in player.text
        assert player.app.campaign.offer == "escrow"
        assert player.app.progress.best_went_back("overbooked")


async def test_enter_after_a_loss_tries_the_night_again_if_the_plan_can_win(tmp_path):
    async with playing(tmp_path, level=OVERBOOKED) as player:
        player.app.post_message(StartShift("crdt", seed="FARE"))
        await player.until(lambda: isinstance(player.app.screen, ShiftScreen))
        seed = player.shift.config.seed
        await player.until_it_is_over()
        await player.press("enter")
        await player.until(lambda: isinstance(player.app.screen, ShiftScreen))
        assert (player.shift.config.seed, player.shift.live.session.now) == (seed, 0)


async def test_enter_after_a_loss_with_other_settings_returns_to_the_choice(tmp_path):
    level = find_level("anybody-home")
    result = RunChoices("raft", "", (("election-timeout", "100ms"),)).run(level).result
    async with playing(tmp_path, level=level) as player:
        await player.end_with(result)
        await player.press("enter")
        assert not result.won
        assert isinstance(player.app.screen, BriefingScreen)
        assert player.app.campaign.level.id == level.id


@pytest.mark.soak
async def test_the_playgrounds_what_if_agrees_with_its_comparison_and_can_be_played_on(tmp_path):
    async with playing(tmp_path, size=(80, 24), home=True) as player:
        await player.do("playground")
        await player.until(lambda: isinstance(player.app.screen, PlaygroundScreen))
        await player.do("traffic", "partition", "compare")
        comparison = player.app.screen
        await player.until(lambda: comparison.table[1].result)
        await player.press("1")  # selects the first row
        await player.do("what_if")
        screen, row = player.app.screen, comparison.table[1]
        await player.until(lambda: screen.what_if.own in screen.measured)
        assert screen.measured[screen.what_if.own].position == (row.result.uptime_ppm, row.result.correctness_ppm)
        assert tr("whatif.ask-strategy") in player.text
        assert tr("whatif.faults") in player.text
        await player.press("down", "right")
        ((knob, value),) = screen.what_if.play.knobs
        await player.do("play_on")
        await player.until(lambda: f"{knob}={value} ▾" in player.text)
        assert player.shift.config.knob_texts[knob] == value
        assert player.shift.config.offer.strategy == row.candidate.setting.strategy


async def test_playing_on_says_which_moves_are_made_and_which_are_left(tmp_path, monkeypatch):
    async with playing(tmp_path, level=OVERBOOKED) as player:
        await player.end_with(idle_result("overbooked", strategy="crdt", moves=("5s freeze n3", "9s thaw n3")))
        notices = []
        monkeypatch.setattr(player.app, "notify", lambda text, **_: notices.append(text))
        await player.do("what_if")
        await player.press("escape")
        await player.do("what_if", "play_on")
        await player.until(lambda: isinstance(player.app.screen, ShiftScreen))
        assert notices == [
            tr("whatif.moves-made", moves="freeze n3 at 0:05"),
            tr("whatif.moves-to-make", moves="thaw n3 at 0:09"),
        ]


@pytest.mark.soak
@pytest.mark.parametrize("waits", [True, False], ids=["after the analysis", "at once"])
async def test_show_me_how_opens_on_the_better_play(tmp_path, waits):
    async with playing(tmp_path, size=(80, 24), level=find_level("closing-night")) as player:
        await player.end_with(
            idle_result("closing-night", strategy="primary-backup", seed="BIDI7", moves=("30s promote n3",))
        )
        analysis = player.app.screen._findings
        if waits:
            await player.until(lambda: not analysis.trade_off.pending)
        assert tr("result.key-reveal") in player.text
        await player.do("what_if")
        screen = player.app.screen
        await player.until(lambda: screen.what_if.choices(screen.what_if.play) != screen.what_if.own)
        better = analysis.trade_off.better_play
        assert (better.stars, better.choices.offer) == (3, "primary-backup")
        assert screen.what_if.choices(screen.what_if.play) == better.choices
        assert "reconcile all replay at 1:08" in player.text
        await player.press("escape")
        await player.do("what_if")
        what_if = player.app.screen.what_if
        assert what_if.choices(what_if.play) == what_if.own


@pytest.mark.soak
@pytest.mark.parametrize("second", [5, 0], ids=["won", "lost"])
async def test_the_what_if_shows_earlier_attempts_and_a_selected_row_can_be_watched(tmp_path, second):
    Progress(tmp_path).record(frozen_at(30))
    async with playing(tmp_path, size=(120, 40), home=True) as player:
        await open_briefing(player, "overbooked")
        await player.end_with(frozen_at(second))
        await player.until(lambda: tr("result.best-known") in player.text)
        await player.press("down", "down")
        await player.do("watch")
        assert isinstance(player.app.screen, LookBackScreen)
        await player.press("escape")
        await player.do("what_if")
        assert tr("tradeoff.this-night") in player.text
