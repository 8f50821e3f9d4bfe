"""A warning or page must be visible before a key can dismiss it."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from capgame.levels.catalogue import find_level
from tests.support.players import idle_result, playing
from tests.support.quotes import quote

ROOMS = find_level("two-rooms")
CUT = replace(ROOMS.faults[0], at=200_000, chance=None)
AWAKE = replace(ROOMS, faults=(CUT,), moves=replace(ROOMS.moves, from_page=False))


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
        await player.press("space")
        while live.running:
            await player.frames(1, 1_000_000)
        await player.press("space")
        assert not live.running
        await player.frames(8)
        await player.press("space")
        assert live.running


@pytest.mark.slow
async def test_only_the_first_late_pause_key_is_ignored(tmp_path: Path) -> None:
    """The next press resumes, however soon it comes."""
    async with playing(tmp_path) as player:
        live = player.shift.live
        await player.press("space")
        while live.running:
            await player.frames(1, 1_000_000)
        await player.frames(1, 700_000)
        await player.press("space")
        assert live.paused_for("page")
        await player.press("space")
        assert live.running


@pytest.mark.slow
async def test_retry_runs_the_clock(tmp_path: Path) -> None:
    async with playing(tmp_path) as player:
        for key in ("a", "s", "enter"):
            await player.end_with(idle_result())
            await player.press(key)
            assert player.shift.live.running
        await player.press("ctrl+r")
        assert player.shift.live.running
