"""Input waits for a screen that is on top but not yet composed, whatever has put it there."""

import asyncio
from typing import ClassVar

import pytest
from textual.binding import Binding

from capgame.tui.widgets.game_screen import GameScreen
from tests.random_input.events import key_event
from tests.support.players import playing

pytestmark = pytest.mark.slow


class Replaceable(GameScreen):
    """Like a shift, it has no state until it is composed. Each key is recorded with the screen's generation."""

    BINDINGS: ClassVar = [
        Binding("w", "record('w')", priority=True, id="test.priority"),
        Binding("r", "record('r')", id="test.plain"),
    ]

    def __init__(self, pressed, generation=0):
        super().__init__()
        self._pressed = pressed
        self._generation = generation

    def compose(self):
        self.record = self._pressed.append
        yield from ()

    def action_record(self, key):
        self.record((key, self._generation))

    def replace(self):
        self.app.switch_screen(Replaceable(self._pressed, self._generation + 1))


async def test_keys_wait_for_a_screen_that_has_just_replaced_another(tmp_path):
    pressed = []
    async with playing(tmp_path, first_screen=lambda _: Replaceable(pressed)) as player:
        await player.look()
        player.app.screen.replace()
        for key in "wrw":
            await player.app.on_event(key_event(key))
        assert pressed == []
        await player.look()
    assert pressed == [("w", 1), ("r", 1), ("w", 1)]


async def test_queued_key_waits_if_the_screen_is_replaced_just_before_its_delivery(tmp_path):
    pressed = []
    async with playing(tmp_path, first_screen=lambda _: Replaceable(pressed)) as player:
        await player.look()
        app = player.app
        deliver_batch = app.input._deliver_batch

        async def replace_and_deliver():
            app.input._deliver_batch = deliver_batch
            app.screen.replace()
            await deliver_batch()

        app.input._deliver_batch = replace_and_deliver
        for key in "wrw":
            await app.on_event(key_event(key))
        await player.look()
    assert pressed == [("w", 0), ("r", 1), ("w", 1)]


async def test_key_that_bubbles_up_from_a_replaced_screen_waits_for_the_new_one(tmp_path):
    pressed = []
    async with playing(tmp_path, first_screen=lambda _: Replaceable(pressed)) as player:
        await player.look()
        key = key_event("r")
        key._set_forwarded()
        player.app.screen.replace()
        await player.app.on_event(key)
    assert pressed == [("r", 1)]


async def test_error_in_the_queue_is_a_crash(tmp_path):
    async def fail():
        raise ValueError("planted")

    async def play():
        async with playing(tmp_path, first_screen=lambda _: Replaceable([])) as player:
            player.app.input._wait_settled = fail
            await player.app.on_event(key_event("r"))
            await asyncio.wait([player.app.input._task])

    with pytest.raises(ValueError, match="planted"):
        await play()
