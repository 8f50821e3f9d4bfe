"""The screens that wait for a run in a thread need no worker, and lose neither keys nor progress meanwhile."""

import asyncio
import threading
from functools import partial

import pytest
from textual import events

from capgame import week as weeks
from capgame.records.progress import Progress
from capgame.tui.home import tutorial_screen
from capgame.tui.home.screen import HomeScreen
from capgame.tui.messages import FollowLink
from capgame.tui.week.screens import DayScreen, NightScreen, WeekListScreen, opening_screen
from capgame.week import Week, WeekRecord
from capgame.week.record import RecordedNight
from capgame.week.troubles import NIGHT_US
from tests.support.players import TIMEOUT_S, playing


class HeldCall:
    """Makes a function wait for `released` before it runs."""

    def __init__(self, monkeypatch, owner, name):
        self._started = threading.Event()
        self.released = threading.Event()
        function = getattr(owner, name)

        def held(*args, **keywords):
            assert threading.current_thread() is not threading.main_thread()
            self._started.set()
            assert self.released.wait(TIMEOUT_S)
            return function(*args, **keywords)

        monkeypatch.setattr(owner, name, held)

    async def wait_started(self):
        assert await asyncio.to_thread(self._started.wait, TIMEOUT_S)


async def test_keys_typed_while_the_tutorial_loads_reach_the_tutorial(tmp_path, monkeypatch):
    async with playing(tmp_path, home=True, analysed=False) as player:
        loading = HeldCall(monkeypatch, tutorial_screen, "Tutorial")
        player.app.post_message(events.Key("u", "u"))
        await loading.wait_started()
        player.app.post_message(events.Key("w", "w"))
        await player.messages_handled()
        assert isinstance(player.app.screen, HomeScreen)
        loading.released.set()
        await player.look()
        assert player.app.screen.tutorial.index == 1


@pytest.mark.parametrize("message", [partial(events.Key, "enter", "\r"), partial(FollowLink, "week=KIWI")])
async def test_keys_typed_while_a_week_resumes_reach_the_week(tmp_path, monkeypatch, message):
    async with playing(tmp_path, first_screen=partial(opening_screen, ""), analysed=False) as player:
        resuming = HeldCall(monkeypatch, weeks, "resume_week")
        player.app.post_message(message())
        await resuming.wait_started()
        player.app.post_message(events.Key("enter", "\r"))
        assert isinstance(player.app.screen, WeekListScreen)
        resuming.released.set()
        await player.until(lambda: not isinstance(player.app.screen, WeekListScreen | DayScreen))
        assert isinstance(player.app.screen, NightScreen)


async def test_night_is_kept_if_the_game_is_resized_and_ends_while_its_par_is_worked_out(tmp_path, monkeypatch):
    weeks.save_record(Progress(tmp_path), WeekRecord("KIWI", tonight=RecordedNight("", ()), until=NIGHT_US - 1))
    async with playing(tmp_path, first_screen=partial(opening_screen, "KIWI"), analysed=False) as player:
        judging = HeldCall(monkeypatch, Week, "with_fair_par")
        night = player.app.screen
        night.attempt.set_running(True)
        await night.frame(1_000_000)
        await judging.wait_started()
        await player.start_resize(80, 24)
        night.repaint()
        await night.frame(1_000_000)
    judging.released.set()
    assert weeks.load_record(Progress(tmp_path), "KIWI").until == NIGHT_US
    monkeypatch.undo()
    async with playing(tmp_path, first_screen=partial(opening_screen, "KIWI"), analysed=False) as player:
        await player.frames(1)
        assert isinstance(player.app.screen, DayScreen)
    assert len(weeks.load_record(Progress(tmp_path), "KIWI").nights) == 1
