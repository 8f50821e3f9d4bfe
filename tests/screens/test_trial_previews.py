"""Trial results reach the shift screen in the background, and nothing waits for them."""

from __future__ import annotations

import asyncio

import pytest
from every_verb import level
from players import playing
from quotes import quote

from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.rewind.keeper import ReplayKeeper
from capgame.tui.engine.live_run import MIN_READING_US
from capgame.tui.engine.workers import KeeperProcess, KeeperUnavailable

pytestmark = pytest.mark.slow

S = 1_000_000
SPLIT = level("primary-backup", faults=("at: 1s, cut: n1 n2 n3 | n4 n5",), rates=("5/s", "5/s"))


async def run_to_the_first_stop(player):
    await player.press("enter")
    await player.until_it_stops()


async def test_a_trial_replaces_the_warning_without_fork(tmp_path, monkeypatch):
    async def replay(_, config, request):
        return ReplayKeeper(config).follow(request.moves, request.now, request.job, request.ahead_us)

    monkeypatch.setattr(KeeperProcess, "ask", replay)
    async with playing(tmp_path, level=SPLIT, won=True, skip_home=True) as player:
        await run_to_the_first_stop(player)
        await player.press("p", "4")
        assert quote("aftermath.risk-missing", nodes="n4") in player.text
        for _ in range(3):  # the baseline, the trial and the repaint
            await player.frames(1)
        assert quote("preview.two-primaries", nodes="n1 and n4") in player.text


@pytest.mark.parametrize("hangs", [True, False], ids=["hung", "unavailable"])
async def test_the_warning_and_the_keys_do_not_wait_for_the_keeper(tmp_path, monkeypatch, hangs):
    async def never(*_):
        if hangs:
            await asyncio.Event().wait()
        raise KeeperUnavailable

    monkeypatch.setattr(KeeperProcess, "ask", never)
    async with playing(tmp_path, level=SPLIT, won=True, skip_home=True) as player:
        await run_to_the_first_stop(player)
        records = player.shift.live.session.operator.records
        await player.burst(":promote n4\r")
        await player.frames(3, MIN_READING_US)
        assert quote("aftermath.risk-missing", nodes="n4") in player.text
        assert not records
        await player.press("enter")
        assert [record.move.text for record in records] == ["promote n4"]


async def test_a_knob_change_is_confirmed_when_it_takes_effect(tmp_path):
    shift = find_level("scan-now-ask-later")
    async with playing(tmp_path, level=shift, offer="strict", won=True, skip_home=True, size=(80, 24)) as player:
        await run_to_the_first_stop(player)
        await player.burst(":tune w 1\r")
        done = tr("preview.knob-set", knob="w", value="1")
        assert done not in player.text
        player.shift.attempt.set_running(True)
        await player.frames(6, S // 5)
        assert done in player.text
