"""Moves for later, entered at 80x24. Each run must equal the headless run of the same script."""

import pytest

from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.levels.nights import resolve_play
from capgame.render.timeline.shift import shift_axis
from capgame.tui.playground.screen import PARTITION_KEY
from tests.random_input.events import click_events, drag_events
from tests.random_input.scenes import open_scene
from tests.support.planned_shift import LEVEL, TEXT, S, enter, finish, planned, run_plan, shift
from tests.support.players import playing
from tests.support.raw_input import send

pytestmark = pytest.mark.slow


@pytest.mark.soak
@pytest.mark.parametrize(
    ("name", "seed"),
    [("rain-or-shine", "SODA8"), pytest.param("rain-or-shine", "", marks=pytest.mark.soak), ("skeleton-crew", "")],
)
async def test_a_reference_entered_in_one_pause_gives_the_headless_digest(tmp_path, name, seed):
    level = find_level(name)
    play = resolve_play(level, level.plays[0], seed)
    async with shift(tmp_path, level, play.strategy, seed, analysed=False) as player:
        await enter(player, *play.moves)
        assert (player.shift.view.now, player.text.count("▲")) == (0, len(play.moves))
        result = await finish(player)
    assert result.digest == run_level(level, strategy=play.strategy, seed=seed, moves=play.moves).result.digest
    assert result.stars == 3


async def test_the_best_play_of_overbooked_takes_ten_inputs(tmp_path):
    async with shift(tmp_path, find_level("overbooked"), "crdt", analysed=False) as player:
        assert await run_plan(player) == 4
        await player.make_move("freeze n3")
        await player.begin_move("freeze")
        await player.press("right")
        await player.type_text("18")
        await player.press("enter")
        await player.do("run_plan")
        assert await player.until_it_stops() == 36 * S
        await player.until_it_is_over()
        assert list(player.app.screen._result.script) == ["4s freeze n3", "18s thaw n3"]


async def test_running_the_plan_stops_only_at_the_unannounced_page(tmp_path):
    async with shift(tmp_path) as player:
        assert await run_plan(player) == 14
        assert player.shift.live.paused_for("page")


async def test_a_refused_move_stops_the_clock_and_later_moves_stay(tmp_path):
    async with shift(tmp_path) as player:
        await enter(player, "2s transfer n1", "2s route b n1")
        assert await run_plan(player) == 2
        assert "transfer n1 was refused: n1" in player.text
        assert planned(player) == [(2, "route b n1")]


async def test_markers_are_placed_dragged_nudged_changed_and_removed(tmp_path):
    async with shift(tmp_path) as player:
        await player.begin_move("transfer n2")
        axis = shift_axis(player.shift.view, 80)
        await send(player, click_events(axis.column(6 * S), player.where("─0:20")[1]))
        assert not player.shift.move_input.state.selected_move
        await player.press("enter")
        x, y = player.where("▲")
        await send(player, drag_events((x, y), (axis.column(11 * S), y - 1)))
        assert planned(player) == [(11, "transfer n2")]
        await player.do("marker_earlier")
        await player.press("enter")
        await player.pick("n3")
        await player.press("escape")
        assert planned(player) == [(10, "transfer n2")]
        await player.press("down", "enter")
        await player.pick("n3")
        await player.press("enter")
        assert planned(player) == [(10, "transfer n3")]
        await player.press("up")
        await player.do("marker_drop")
        assert "▲" not in player.text


async def test_a_playgrounds_fault_is_dragged_and_one_undo_puts_it_back(tmp_path):
    async with playing(tmp_path, won=True) as player:
        await open_scene(player, "PlaygroundScreen", "b", "G", 8, PARTITION_KEY, 20, "space")
        level = player.shift.workshop.stage.level
        axis = shift_axis(player.shift.view, 120)
        x = axis.column(level.faults[0].at)
        y = max(y for y, line in enumerate(player.text.splitlines()) if line[x : x + 1] == "╲")
        await send(player, drag_events((x + 1, y), (x + 1 + -(-axis.columns // 3), y)))
        moved_us = player.shift.workshop.stage.level.faults[0].at - level.faults[0].at
        assert moved_us == level.duration_us // 3
        await player.do("undo")
        assert player.shift.workshop.stage.level.faults == level.faults


async def test_a_playgrounds_fault_takes_the_keys_of_a_selection(tmp_path):
    async with playing(tmp_path, won=True) as player:
        await open_scene(player, "PlaygroundScreen", "b", "G", 8, PARTITION_KEY, 20, "space")
        workshop = player.shift.workshop
        at = workshop.stage.level.faults[0].at
        await player.press("down", "shift+right", "right", "right", "left", "escape")
        assert (workshop.stage.level.faults[0].at, workshop.selected_fault) == (at + 6 * S, None)
        await player.press("up", "backspace")
        assert not workshop.stage.level.faults


async def test_a_plan_shows_what_it_cannot_pay_for(tmp_path):
    async with shift(tmp_path) as player:
        await enter(player, "1s route b n1", "1s route a n2", "10s freeze n3")
        assert "✕ freeze n3" in player.text
        assert "needs 3 of 2" in player.text
        await player.do("marker_later")
        assert "✕ freeze n3" not in player.text
        assert "needs 3 of 3" in player.text


@pytest.mark.parametrize(
    ("line", "why"), [("3s freeze n3", "has passed"), ("20s freeze n3", "too late"), ("16s freeze n9", "n9")]
)
async def test_a_move_that_cannot_be_planned_stays_on_the_line(tmp_path, line, why):
    async with shift(tmp_path) as player:
        await run_plan(player)
        await enter(player, line)
        assert why in player.shift.move_input.state.note
        assert (player.shift.move_input.line.value, planned(player)) == (line, [])


async def test_typing_replaces_a_planned_amount_and_backspace_undoes_that(tmp_path):
    async with shift(tmp_path, find_level("any-port"), "escrow") as player:
        await enter(player, "0:08 rebalance n2 n1 640")
        await player.press("up", "enter")
        await player.type_text("75")
        await player.press("enter")
        assert planned(player) == [(8, "rebalance n2 n1 75")]
        await player.press("backspace")
        assert planned(player) == [(8, "rebalance n2 n1 640")]


async def test_planning_opens_with_the_console(tmp_path):
    async with shift(tmp_path, find_level("overbooked"), "crdt") as player:
        await enter(player, "20s freeze n3")
        assert (player.shift.move_input.state.note, planned(player)) == (tr("console.too-soon"), [])


async def test_a_rewind_and_single_steps_make_each_move_once(tmp_path):
    moves = "500ms route b n1", "9s route b home"
    async with shift(tmp_path, analysed=False) as player:
        await enter(player, *moves)
        while player.shift.view.now <= S // 2:
            await player.do("step")
        await run_plan(player)
        await player.do("take_back")
        assert planned(player) == [(9, "route b home")]
        assert (await finish(player)).digest == run_level(LEVEL, moves=moves).result.digest


async def test_planning_is_explained_only_while_it_is_possible(tmp_path):
    async with shift(tmp_path, find_level("overbooked"), "crdt") as player:
        assert "plan" not in player.text
        assert await run_plan(player) == 4
        assert tr("planner.how") in player.text
        assert player.text.count("0:35") == 2  # in the page and on the axis


@pytest.mark.soak
async def test_a_move_inside_an_announced_cut_is_marked_and_the_result_has_its_refusal(tmp_path):
    async with shift(tmp_path, find_level("rain-or-shine"), "raft", "RINA6") as player:
        await enter(player, "2s transfer n3", "36s transfer n1")
        assert "? transfer n1" in player.text
        assert "n3 will be cut off from n1" in player.text
        assert "? transfer n3" not in player.text
        await finish(player)
        assert "transfer n1 at 0:36: n1 is already the leader" in player.text
        await player.do("retry")
        assert await run_plan(player) == 62


async def test_the_note_of_a_step_goes_when_the_clock_stops_early(tmp_path):
    async with shift(tmp_path) as player:
        await player.press(*["right"] * 5)
        assert "Running to" in player.text
        assert await player.until_it_stops() < 5 * S
        assert "Running to" not in player.text


async def test_a_lost_shift_suggests_no_move_but_accepts_one(tmp_path):
    async with shift(tmp_path, load_text(TEXT.replace("20%", "99%"))) as player:
        await run_plan(player)
        banner = player.text.split("▗")[0]
        assert tr("game.cannot-win") in banner
        assert "route" not in banner
        await enter(player, "route b n1")
        assert player.shift.live.session.operator.records[-1].accepted


@pytest.mark.soak
async def test_the_what_if_shows_the_decisive_move_and_the_debrief_then_rewinds_to_it(tmp_path):
    level = find_level("skeleton-crew")
    moves = "3s route coast n1", "53s promote n2", "71s reconcile all replay"
    async with shift(tmp_path, level, "primary-backup") as player:
        await enter(player, *moves)
        await finish(player)
        await player.do("what_if")
        await player.until(lambda: "Most to gain" in player.text)
        assert "▲promote n2" in player.text or "promote n2▲" in player.text
        await player.press("escape", "left")
        await player.until(lambda: "0:53.0" in player.text)


async def test_a_finished_plan_stops_for_the_repair_and_the_freeze_key_then_thaws(tmp_path):
    async with shift(tmp_path, find_level("two-box-offices"), "primary-backup") as player:
        await run_plan(player)
        await enter(player, "5s promote n2", "20s freeze n2")
        assert await run_plan(player) == 12
        assert 38 < await run_plan(player) < 41
        await player.begin_move("freeze")
        assert "THAW N2" in player.text


async def test_allowing_stale_reads_does_not_ask_which_reads(tmp_path):
    async with shift(tmp_path, find_level("just-looking")) as player:
        await run_plan(player)
        await player.begin_move("reads n3")
        assert "READS N3 STALE" in player.text


async def test_a_planned_freeze_does_not_turn_into_a_thaw_when_it_is_changed_to_a_later_time(tmp_path):
    async with shift(tmp_path, offer="crdt") as player:
        await enter(player, "5s freeze n3")
        await player.press("down", "enter", "right", "right", "enter")
        assert [(at, move.text) for at, move in player.shift.attempt.plan.moves] == [(7 * S, "freeze n3")]
