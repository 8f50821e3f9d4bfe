"""Outlooks reach the shift screen in the background, and nothing waits for them."""

from __future__ import annotations

import re
from contextlib import asynccontextmanager
from math import inf

import pytest

from capgame.analyses.reruns import forking, keeper, turns
from capgame.analyses.reruns.jobs import Worker
from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.runtime.pools.base import InlinePool
from capgame.tui.engine.live_run import MIN_READING_US
from capgame.tui.messages import StartShift
from capgame.tui.terminal.capabilities import Platform
from tests.support.every_verb import level
from tests.support.players import playing
from tests.support.quotes import quote
from tests.support.workers import HeldPool, LostPool

pytestmark = pytest.mark.slow

S = 1_000_000
SPLIT = level("primary-backup", faults=("at: 1s, cut: n1 n2 n3 | n4 n5",), rates=("5/s", "5/s"))


async def run_to_the_first_stop(player):
    await player.press("enter")
    await player.until_it_stops()


@pytest.fixture
def stopped(tmp_path, monkeypatch):
    """Open a level at 80x24, stopped at a time. The workers' jobs run in this process, without fork."""
    monkeypatch.setattr(forking, "PLATFORM_CAN_FORK", False)
    monkeypatch.setattr(turns, "TURN_S", inf)

    @asynccontextmanager
    async def open_level(name, offer, at_s):
        shift = find_level(name)
        options = {"offer": offer, "seed": shift.seed, "size": (80, 24), "platform": Platform(worker=InlinePool)}
        async with playing(tmp_path, level=shift, projected=True, won=True, skip_home=True, **options) as player:
            player.app.scheduler.adopt(Worker.ANALYSIS, InlinePool())
            player.app.post_message(StartShift(offer, seed=shift.seed))
            await player.look()
            await run_to(player, at_s)
            yield player

    yield open_level
    keeper._keeper_cache.close()


async def run_to(player, at_s):
    attempt, at_us = player.shift.attempt, round(at_s * S)
    while attempt.live.session.now < at_us:
        attempt.set_running(True)
        await attempt.frame(S, at_us)
    if attempt.live.running:
        attempt.set_running(False)
    await press(player)


async def press(player, *keys):
    """Press the keys, and let both rows arrive."""
    await player.press(*keys)
    for _ in range(4):
        await player.frames(1)


def figures(player, label):
    row = next(line for line in player.text.split("\n") if line.startswith(f" ░ {label}"))
    return [int(figure.replace(",", "")) for figure in re.findall(r"┃[█░ ]+~?([\d,]+)", row)]


@pytest.mark.soak
async def test_the_rows_have_the_figures_of_the_real_runs_and_no_stars(stopped):
    shift = find_level("overbooked")
    idle = run_level(shift, strategy="crdt").result
    frozen = run_level(shift, strategy="crdt", moves=["18s freeze n3", "35.5s thaw n3"]).result
    async with stopped("overbooked", "crdt", 18) as player:
        assert figures(player, "by the end") == [0, idle.counts["oversold"]]
        assert "0 OVERSOLD SEATS (correctness)" in player.text
        assert quote("outlook.estimate") in player.text
        assert "★" not in player.text
        await press(player, "z", "3")
        assert figures(player, "with freeze n3") == [frozen.uptime.spent, 0]
        assert quote("outlook.fewer", size=str(idle.counts["oversold"])) in player.text
        assert "if after the heal (0:35) you thaw n3" in player.text
        await press(player, "enter")
        assert figures(player, "by the end") == [frozen.uptime.spent, 0]
        await press(player, "space")
        assert "by the end" not in player.text


async def test_a_planned_move_is_left_out_and_the_label_says_so(stopped):
    async with stopped("overbooked", "crdt", 18) as player:
        idle = figures(player, "by the end")
        await press(player, "z", "3", "right", "enter")
        assert figures(player, tr("outlook.no-plan-brief")) == idle


async def test_a_promotion_looks_like_a_first_step_and_leaves_the_map_in_place(stopped):
    async with stopped("two-box-offices", "primary-backup", 5) as player:
        corners = player.where("▗▄DOOR"), player.where("⌂ 14/s")
        await press(player, "p", "2")
        for message_id in ("outlook.first-step-brief", "outlook.solved", "outlook.next", "preview.two-primaries"):
            assert quote(message_id) in player.text
        assert quote("aftermath.risk-missing", nodes="n2") in player.text
        assert (player.where("▗▄DOOR"), player.where("⌂ 14/s")) == corners


@pytest.mark.soak
@pytest.mark.parametrize("freezes", [True, False])
async def test_the_heal_says_so_if_no_move_can_undo_the_loss(stopped, freezes):
    async with stopped("two-box-offices", "primary-backup", 5) as player:
        player.shift.live.session.submit("promote n2")
        await run_to(player, 17)
        if freezes:
            player.shift.live.session.submit("freeze n1")
        await run_to(player, 38.3)
        assert (quote("game.cannot-win") in player.text) != freezes
        assert ("if you never thaw n1" in player.text) == freezes


@pytest.mark.soak
async def test_there_is_no_outlook_while_a_side_is_out_of_sight(stopped):
    async with stopped("volunteers-wanted", "crdt", 10) as player:
        await press(player, "z", "1")
        assert "\n ░" not in player.text
        await press(player, "escape")
        await run_to(player, 32.3)
        assert figures(player, "by the end") == [0]  # the other figure would give the refund away
        assert quote("outlook.your-estimate") in player.text


@pytest.mark.soak
async def test_a_refund_has_no_row_where_customers_cancel_but_one_that_is_too_dear_says_so(stopped):
    async with stopped("volunteers-wanted", "crdt", 32.3) as player:  # the limit is 367, and a refund costs 2
        await press(player, "dollar_sign", *"183")
        assert player.text.count("\n ░") == 1
        assert quote("aftermath.refund-too-dear") not in player.text
        await press(player, "backspace", "4")
        assert quote("aftermath.refund-too-dear") in player.text


async def test_only_the_other_products_that_are_in_trouble_have_figures(stopped):
    async with stopped("opening-night", "cart=crdt,seats=escrow,wallet=raft", 6) as player:
        await press(player, "1")
        assert re.search(r"seats\D+3 +wallet\D+~\d+ failed", player.text.split("\n")[1])


async def test_a_repair_labels_a_replica_that_is_behind(stopped):
    async with stopped("rain-or-shine", "crdt", 24) as player:
        await press(player, "a")
        assert re.search(r"n2 +\d+ behind", player.text)


async def test_the_first_escape_cancels_a_move_that_was_begun_over_a_hint(stopped):
    async with stopped("just-looking", "raft", 5) as player:
        await press(player, "h", "o", "escape")
        assert player.shift.move_input.state.draft is None


@pytest.mark.parametrize("hangs", [True, False], ids=["hung", "unavailable"])
async def test_the_warning_and_the_keys_do_not_wait_for_a_worker(tmp_path, hangs):
    platform = Platform(worker=HeldPool if hangs else LostPool)
    async with playing(tmp_path, level=SPLIT, projected=True, won=True, skip_home=True, platform=platform) as player:
        player.app.scheduler.adopt(Worker.ANALYSIS, platform.worker())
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
