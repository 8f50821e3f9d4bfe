"""A warning or page must be visible before a key can dismiss it."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.tui.engine.live_run import MIN_READING_US
from tests.support.players import idle_result, playing
from tests.support.quotes import quote

ROOMS = find_level("two-rooms")
CUT = replace(ROOMS.faults[0], at=200_000, chance=None)
AWAKE = replace(ROOMS, faults=(CUT,), moves=replace(ROOMS.moves, from_page=False))


S = 1_000_000


@pytest.mark.slow
async def test_harmful_move_typed_in_a_burst_waits_until_its_warning_was_shown(tmp_path: Path) -> None:
    async with playing(tmp_path, won=True, level=AWAKE, skip_home=True, offer="pb-async") as player:
        await player.press("enter")
        await player.frames(4, real_us=200_000)
        await player.burst("p2\r")
        records = player.shift.live.session.operator.records
        assert not records
        assert quote("preview.risk-primary-running", old="n1") in player.text
        await player.frames(8)
        await player.press("enter")
        assert [record.move.text for record in records] == ["promote n2"]


@pytest.mark.slow
async def test_pause_key_just_after_an_automatic_pause_does_not_resume(tmp_path: Path) -> None:
    """The player meant to pause, and hasn't read the page yet."""
    async with playing(tmp_path) as player:
        live = player.shift.live
        await player.resume()
        while live.running:
            await player.frames(1, 1_000_000)
        await player.press("space")
        assert not live.running
        await player.frames(8)
        await player.resume()
        assert live.running


@pytest.mark.slow
async def test_only_the_first_late_pause_key_is_ignored(tmp_path: Path) -> None:
    """The next press resumes, however soon it comes."""
    async with playing(tmp_path) as player:
        live = player.shift.live
        await player.resume()
        while live.running:
            await player.frames(1, 1_000_000)
        await player.frames(1, 700_000)
        await player.press("space")
        assert live.paused_for("page")
        await player.resume()
        assert live.running


@pytest.mark.slow
async def test_retry_runs_the_clock(tmp_path: Path) -> None:
    async with playing(tmp_path, analysed=False) as player:
        for key in ("a", "s", "enter"):
            await player.end_with(idle_result())
            await player.press(key)
            assert player.shift.live.running
        await player.do("again")
        assert player.shift.live.running


@pytest.mark.slow
async def test_space_resumes_once_the_pause_has_been_visible_long_enough(tmp_path):
    async with playing(tmp_path, level=find_level("first-cut"), won=True, skip_home=True, size=(80, 24)) as player:
        await player.press("enter")
        while not player.shift.live.pause_reason or player.shift.live.pause_reason.kind != "page":
            await player.frames(1, S)
        await player.frames(2, S)
        await player.press("space")
        assert not player.shift.live.paused


@pytest.mark.slow
async def test_ignored_pause_key_and_fast_forward_are_indicated(tmp_path):
    async with playing(tmp_path, level=find_level("first-cut"), won=True, skip_home=True, size=(80, 24)) as player:
        await player.press("enter")
        while not player.shift.live.pause_reason or player.shift.live.pause_reason.kind != "page":
            await player.frames(1, S)
        await player.press("space")
        assert player.shift.live.paused
        assert tr("game.already-paused") in player.text
        assert player.shift.live.session.submit("route eu n1").accepted
        await player.frames(1, MIN_READING_US)
        await player.resume()
        await player.frames(1)
        assert tr("game.already-paused") not in player.text
        for _ in range(60):
            if player.shift.live.speed == 1:
                await player.frames(1, S)
        await player.frames(3)
        speed = player.shift.live.speed
        assert tr("game.quiet", times=speed) in player.text
        assert f"▸▸ {speed:g}×" in player.text
