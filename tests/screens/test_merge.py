"""A merge slows the clock until a key is pressed, and the debrief opens with the outcome's picture."""

from __future__ import annotations

import re

import pytest

from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.render.glyphs import RenderMode
from capgame.tui.messages import StartShift
from capgame.tui.preferences.options import PlayerOptions
from tests.support.players import playing

FRAME_US = 100_000


async def run_to_merge(player):
    """Return the speed just before the heal."""
    player.app.screen.post_message(StartShift("crdt"))
    await player.look()
    speed, was_cut = 0, False
    for _ in range(400):
        if was_cut and not player.shift.view.cuts:
            break
        if player.shift.live.paused:
            player.shift.attempt.set_running(True)
        speed, was_cut = player.shift.live.speed, bool(player.shift.view.cuts)
        await player.frames(1, FRAME_US)
    await player.frames(3, FRAME_US)
    return speed


@pytest.mark.parametrize("key", ["", "g"])
@pytest.mark.soak
async def test_gaps_fill_at_normal_speed_unless_a_key_is_pressed(tmp_path, key):
    options = PlayerOptions(ink=RenderMode.FULL, reduced_motion=False, kernel="stepped", prepares_rewind=False)
    async with playing(
        tmp_path, level=find_level("the-like-button"), options=options, skip_home=True, size=(80, 24)
    ) as player:
        assert await run_to_merge(player) > 1
        assert (player.shift.live.speed, player.shift.view.differing_pairs) == (1, [])
        assert "○○" in player.text
        assert "○ missing here" in player.text
        if key:
            await player.press(key, key)
        await player.frames(3 if key else 30, FRAME_US)
        assert "○○" not in player.text
        assert player.shift.live.speed > 1


@pytest.mark.parametrize("size", [(80, 24), (120, 40)])
@pytest.mark.slow
async def test_the_debrief_draws_the_oversold_seats_and_compares_both_strategies(tmp_path, size):
    level = find_level("sold-out")
    crdt, raft = (run_level(level, strategy=offer).result for offer in ("crdt", "raft"))
    oversold = crdt.counts["oversold"]
    async with playing(tmp_path, level=level, skip_home=True, size=size) as player:
        await player.end_with(crdt)
        await player.until_analysed()
        assert f"{oversold} oversold" in player.text
        assert "■┃■" in player.text
        figures = re.findall(r"(crdt|raft) .*┃█* +(\d+) .*┃█* +(\w+) ", player.text)
        assert figures == [("crdt", "0", tr("result.broken")), ("raft", f"{raft.uptime.spent:g}", "0")]
