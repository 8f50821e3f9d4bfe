"""A shift in fog: stale information is marked, and a probe's result stays long enough to be read."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from capgame.game.headless import run_level
from capgame.i18n import tr_term
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.sim.moves import VERBS
from capgame.views.shift.builder import build_shift_view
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


S = 1_000_000


@pytest.mark.slow
async def test_a_probe_by_keys_lifts_the_fog_from_a_node(tmp_path: Path) -> None:
    async with playing(tmp_path, level=load_text(FOGGED), skip_home=True) as player:
        await player.press("enter")
        await until(player, 25)
        assert "? n4" in player.text, player.text
        await player.press(VERBS["probe"].key)
        await player.pick("n4")
        await player.press("enter")
        assert player.shift.live.session.operator.records[-1].move.text == "probe n4", player.text
        await player.do("faster", "faster")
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
        await player.do("inspect")
        await player.until(lambda: quote("screens.probe-to-see") in player.text)
        assert " 0/s" not in player.text


@pytest.mark.slow
async def test_promotion_warning_fits_the_smallest_screen(tmp_path: Path) -> None:
    async with playing(tmp_path, level=load_text(FOGGED), skip_home=True, size=(80, 24)) as player:
        await player.press("enter")
        await until(player, 2)
        await player.press(VERBS["promote"].key)
        await player.pick("n2")
        assert quote("evidence.stay-behind") in player.text, player.text


@pytest.mark.slow
def test_a_headline_names_a_wrong_clock_only_once_the_timeline_shows_it():
    """n3's clock jumps at about 0:03 and is discovered ten seconds later. n2's goes wrong at 0:22 and stays hidden."""
    views = []
    hooks = [(at * S, lambda session: views.append(build_shift_view(session))) for at in range(25)]
    run_level(find_level("tomorrows-writes"), until_us=25 * S, hooks=hooks)
    undiscovered = [view.headline for view in views if not view.faults]
    assert any(headline.mood == "trouble" for headline in undiscovered)
    assert not [headline for headline in undiscovered if "clock" in headline.sentence]
    assert {name for view in views for name in re.findall(r"(\w+)'s clock", view.headline.sentence)} == {"n3"}
