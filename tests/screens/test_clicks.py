"""A click needs its press and its release on one target. Events go through the app, which Textual's pilot bypasses."""

from contextlib import asynccontextmanager

import pytest
from textual.events import MouseDown, MouseMove, MouseUp

from capgame.tui.playground.menu_screen import MenuScreen
from capgame.tui.playground.screen import PARTITION_KEY
from tests.random_input.events import click_events, drag_events, key_event, mouse_event
from tests.random_input.scenes import SCENES, open_scene
from tests.support.planned_shift import enter, shift
from tests.support.players import playing
from tests.support.raw_input import send

pytestmark = pytest.mark.slow


@asynccontextmanager
async def scene(folder, name, *steps):
    async with playing(folder, won=True) as player:
        await open_scene(player, *SCENES[name], *steps)
        yield player


def cells(player, kind):
    """Return the positions of the click targets of a kind."""
    screen = player.app.screen
    positions = ((x, y) for y in range(screen.size.height) for x in range(screen.size.width))
    return [cell for cell in positions if screen.get_style_at(*cell).meta.get("hit", "_")[0] == kind]


def faults(player):
    return player.shift.workshop.stage.level.faults


def right_drag(start, end):
    return [mouse_event(MouseDown, *start, 3), mouse_event(MouseMove, *end, 3), mouse_event(MouseUp, *end, 3)]


async def test_only_a_whole_left_click_cuts_the_map(tmp_path):
    async with scene(tmp_path, "playground") as player:
        x, y = label = player.where("click to cut")
        for gesture in (
            drag_events((2, y), label),
            drag_events(cells(player, "node")[0], label),
            [mouse_event(MouseUp, *label)],
            click_events(*label, button=3),
            [mouse_event(MouseDown, *label), key_event("f9"), mouse_event(MouseUp, *label)],
        ):
            await send(player, gesture)
            assert not faults(player)
        await send(player, drag_events(label, (x + 5, y)))
        assert len(faults(player)) == 1


@pytest.mark.parametrize("name", ["playground", "debrief"])
async def test_a_slide_from_one_key_hint_to_another_presses_neither(tmp_path, name):
    async with scene(tmp_path, name) as player:
        pressed = []
        player.app.simulate_key = pressed.append
        first, *_, last = (cell for cell in cells(player, "key") if cell[1] == player.app.size.height - 1)
        await send(player, drag_events(first, last))
        assert not pressed
        await send(player, click_events(*first))
        assert len(pressed) == 1


@pytest.mark.parametrize("name", ["node menu", "palette"])
async def test_a_slide_from_one_row_to_another_chooses_neither(tmp_path, name):
    async with scene(tmp_path, name) as player:
        screen = player.app.screen
        options = screen.query_one("OptionList")
        await player.until(lambda: options.region.height > 5)
        x = options.region.x + 5
        rows = {screen.get_style_at(x, y).meta.get("option"): y for y in options.region.line_range}
        await send(player, drag_events((x, rows[2]), (x, rows[1])))
        assert player.app.screen is screen
        await send(player, drag_events((x, rows[1]), (x + 3, rows[1])))
        await player.until(lambda: player.app.screen is not screen)


@pytest.mark.parametrize("frames", [3, 20])
async def test_a_message_that_leaves_a_still_pointer_is_opened(tmp_path, frames):
    async with scene(tmp_path, "playground", "shift+tab", "w") as player:
        await player.frames(frames)
        cell = cells(player, "message")[0]
        await send(player, [mouse_event(MouseDown, *cell)])
        while player.app.screen.get_style_at(*cell).meta.get("hit", "_")[0] == "message":
            await player.frames(1)
        await send(player, [mouse_event(MouseUp, *cell)])
        assert isinstance(player.app.screen, MenuScreen)
        await player.press("escape")
        assert not faults(player)


async def test_the_right_button_does_not_drag_a_fault(tmp_path):
    async with scene(tmp_path, "customers", PARTITION_KEY, 20, "space") as player:
        before, (x, y) = faults(player), cells(player, "fault")[0]
        await send(player, right_drag((x, y), (x + 40, y)))
        assert faults(player) == before


async def test_only_a_left_drag_along_the_timeline_moves_the_playhead(tmp_path):
    async with scene(tmp_path, "look back") as player:
        moments = []
        player.app.screen.go_to = moments.append
        x, y = cells(player, "second")[0]
        await send(player, [*right_drag((x, y), (x + 9, y)), *drag_events((5, 5), (x + 9, y))])
        assert not moments
        await send(player, drag_events((x, y), (x + 9, y)))
        assert len(moments) == 1


async def check_interrupted_drag(player, kind, keys):
    x, y = cells(player, kind)[0]
    *dragging, release = drag_events((x, y), (x + 30, y))
    await send(player, dragging)
    assert cells(player, kind)[0][0] > x + 20
    await player.press(*keys)
    await send(player, [release])
    assert cells(player, kind)[0][0] == x


@pytest.mark.parametrize("keys", [["f9"], ["escape"], ["ctrl+o", "ctrl+o"]])
async def test_a_key_puts_a_dragged_fault_back(tmp_path, keys):
    async with scene(tmp_path, "customers", PARTITION_KEY, 20, "space") as player:
        before = faults(player)
        await check_interrupted_drag(player, "fault", keys)
        assert faults(player) == before


async def test_a_key_puts_a_dragged_move_back(tmp_path):
    async with shift(tmp_path) as player:
        await enter(player, "6s transfer n2")
        await check_interrupted_drag(player, "planned", ["f9"])
