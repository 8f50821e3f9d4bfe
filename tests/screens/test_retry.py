"""Trying a night again keeps the plan. Each retry must equal the headless run of its moves."""

import random

import pytest

from capgame.game.headless import run_level
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.tui.messages import StartShift
from tests.random_input.events import resize_event
from tests.random_input.game import check_plan
from tests.random_input.scenes import open_scene
from tests.support.planned_shift import LEVEL, TEXT, S, enter, finish, planned, run_plan, shift
from tests.support.players import playing
from tests.support.raw_input import send
from tests.support.sampling import sample_cases

pytestmark = pytest.mark.slow


@pytest.mark.soak
async def test_three_keys_shift_a_move_that_was_made_by_hand(tmp_path):
    level = find_level("overbooked")
    before, after = (run_level(level, strategy="crdt", moves=[f"{at}s freeze n3"]).result for at in (4, 5))
    async with shift(tmp_path, level, "crdt", analysed=False) as player:
        await run_plan(player)
        await player.make_move("freeze n3")
        await finish(player)
        await player.do("retry")
        await player.press("right")
        await player.do("run_plan")
        assert await player.until_it_stops() == level.duration_us
        await player.until_it_is_over()
        assert player.app.screen._result.digest == after.digest
        assert f"+{after.score - before.score} vs last try" in player.text


async def test_a_retry_plans_nothing_before_the_console_opens(tmp_path):
    async with shift(tmp_path, find_level("overbooked"), "crdt", analysed=False) as player:
        await run_plan(player)
        await enter(player, "5s freeze n3")
        await finish(player)
        await player.do("retry")
        await player.press("left", "left")
        assert "before 0:04" in player.text
        await enter(player, "3s thaw n3")
        await player.press("escape")
        assert planned(player) == [(4, "freeze n3")]
        await player.do("clear_plan")
        await player.make_move("freeze n1")
        assert planned(player) == [(4, "freeze n1")]


async def test_the_move_that_was_changed_last_is_selected(tmp_path):
    async with shift(tmp_path, analysed=False) as player:
        await enter(player, "3s route b n1", "11s route b home")
        await finish(player)
        await player.do("retry")
        await player.press("down", "left")
        await finish(player)
        await player.do("retry")
        await player.press("left")
        assert planned(player) == [(3, "route b n1"), (9, "route b home")]


@pytest.mark.parametrize(("keys", "stop_s"), [(["space"], 20), (["0", "space"], 2), (["0", "backspace", "space"], 20)])
async def test_the_clock_stops_as_at_first_only_once_the_plan_is_cleared(tmp_path, keys, stop_s):
    async with shift(tmp_path, analysed=False) as player:
        await enter(player, "7s route b n1")
        await finish(player)
        await player.do("retry")
        await player.press(*keys)
        assert await player.until_it_stops() == stop_s * S


async def test_an_abandoned_attempt_keeps_its_plan_and_a_new_page_still_stops(tmp_path):
    async with shift(tmp_path) as player:
        await enter(player, "2s transfer n1", "6s route b n1")
        assert await run_plan(player) == 2
        await open_scene(player, "ShiftScreen", StartShift("raft", seed=LEVEL.seed))
        assert planned(player) == [(2, "transfer n1"), (6, "route b n1")]
        await player.do("marker_drop")
        assert await run_plan(player) == 14
        for other in (StartShift("crdt", seed=LEVEL.seed), StartShift("raft", seed="OTHER")):
            await open_scene(player, "ShiftScreen", other)
            assert not planned(player)


@pytest.mark.soak
async def test_the_best_plan_survives_a_worse_try_and_quitting(tmp_path):
    best, better = (run_level(LEVEL, seed="LATE", moves=[f"{at}s route b n1"]).result for at in (6, 5))
    async with shift(tmp_path, seed="LATE", analysed=False) as player:
        await enter(player, "6s route b n1")
        await finish(player)
        await player.do("retry")
        await player.press("shift+right")
        assert (await finish(player)).score < best.score
    async with playing(tmp_path, size=(80, 24), level=LEVEL, skip_home=True, analysed=False) as player:
        await open_scene(player, "ShiftScreen", "2", "b", "left")
        assert (await finish(player)).digest == better.digest
        assert f"+{better.score - best.score} vs your best" in player.text
    without_route = load_text(TEXT.replace("route, ", ""))
    async with playing(tmp_path, level=without_route, skip_home=True, analysed=False) as player:
        await open_scene(player, "BriefingScreen", "b")
        assert "best try" not in player.text


@pytest.mark.soak
@pytest.mark.parametrize("seed", sample_cases(range(3), 1))
async def test_random_edits_rewinds_and_resizes_keep_the_headless_digest(tmp_path, seed):
    rng, digests = random.Random(seed), set()
    nudges = [[rng.choice(("up", "down")), key] for key in ("left", "right", "shift+left", "shift+right")]
    gestures = [*nudges, ["0", "backspace"], ["r", "a", "3", "right", "enter"], ["space"], ["k"], ["backspace"]]
    async with shift(tmp_path, analysed=False) as player:
        await enter(player, "6s route b n1", "13s freeze n2", "18s thaw n2")
        for _ in range(4):
            wanted = [f"{at / S:.6f}s {move.text}" for at, move in player.shift.attempt.intended_moves]
            digests.add(digest := (await finish(player)).digest)
            assert digest == run_level(LEVEL, moves=wanted).result.digest
            await player.do("retry")
            assert [f"{at:.6f}s {text}" for at, text in planned(player)] == wanted
            for _ in range(8):
                await send(player, [resize_event(player.app, rng.choice(((80, 24), (120, 40), (60, 15))))])
                await player.press(*rng.choice(gestures))
                await player.frames(1, 70_000)
                check_plan(player.shift.attempt)
            await open_scene(player, "ShiftScreen")
            await send(player, [resize_event(player.app, (80, 24))])
    assert len(digests) > 1


async def test_the_result_offers_the_choice_when_three_stars_need_another_strategy(tmp_path):
    async with shift(tmp_path, find_level("overbooked"), "escrow", "WOSO7") as player:
        await finish(player)
        await player.until(lambda: "another strategy" in player.text)
        assert "p choose again" in player.text
        await open_scene(player, "BriefingScreen", "p")
        assert "WOSO7" in player.text
