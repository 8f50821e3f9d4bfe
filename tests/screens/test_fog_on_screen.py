"""A shift in fog: stale information is marked, and a probe's result stays long enough to be read."""

from __future__ import annotations

from pathlib import Path

import pytest

from capgame.i18n import tr_term
from capgame.levels.loader import load_text
from capgame.moves import VERBS
from tests.support.players import Player, playing
from tests.support.quotes import quote

CLEAR = (Path(__file__).parent.parent / "levels" / "robot-awake.yaml").read_text(encoding="utf-8")
FOGGED = CLEAR.replace("allow: [tune", "allow: [probe, tune").replace("  monitor:", "  fog: on\n  monitor:")


async def until(player: Player, second: int) -> None:
    """Run until that second, resuming after every pause."""
    live = player.shift.live
    while live.session.now < second * 1_000_000:
        if live.paused:
            live.set_running(True)
        await player.frames(1, 500_000)


@pytest.mark.slow
async def test_a_probe_by_keys_lifts_the_fog_from_a_node(tmp_path: Path) -> None:
    async with playing(tmp_path, level=load_text(FOGGED), skip_home=True) as player:
        await player.press("enter")
        await until(player, 25)
        assert "? n4" in player.text, player.text
        await player.press(VERBS["probe"].key, "4", "enter")
        assert player.shift.live.session.operator.records[-1].move.text == "probe n4", player.text
        await player.press("plus", "plus")
        assert player.shift.live.speed == 4
        await until(player, 27)
        assert "♛ n4 " + tr_term("primary") in " ".join(player.text.split()), player.text
        assert player.shift.live.speed == 1
        await until(player, 33)
        assert player.shift.live.speed == 4


@pytest.mark.slow
async def test_inspector_hides_load_and_links_in_fog_until_probed(tmp_path: Path) -> None:
    async with playing(tmp_path, level=load_text(FOGGED), skip_home=True) as player:
        await player.press("enter")
        await until(player, 2)
        await player.press("i")
        await player.until(lambda: quote("screens.probe-to-see") in player.text)
        assert " 0/s" not in player.text


@pytest.mark.slow
async def test_promotion_warning_fits_the_smallest_screen(tmp_path: Path) -> None:
    async with playing(tmp_path, level=load_text(FOGGED), skip_home=True, size=(80, 24)) as player:
        await player.press("enter")
        await until(player, 2)
        await player.press(VERBS["promote"].key, "2")
        assert quote("evidence.stay-behind") in player.text, player.text
