"""Plays one game with random input, and raises AssertionError if it goes wrong."""

import asyncio
import os
import random
from contextlib import chdir
from itertools import pairwise
from unittest import mock

from textual import events

from capgame.analyses.reruns.jobs import Worker
from capgame.i18n import tr
from capgame.render.glyphs import RenderMode
from capgame.runtime.pools.processes import ProcessPool
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.progress import nights
from capgame.tui.terminal.crashes import CRASH_REPORT_FILE
from capgame.tui.widgets import clipboard
from tests.random_input.events import QUIT_KEYS, SIZES, draw_events, key_event, resize_event
from tests.random_input.scenes import COMMANDS, SCENES, open_scene
from tests.support.players import playing

STARTS = (*SCENES, *COMMANDS)
MAX_EVENTS_AWAY = 40  # since the first screen closed; otherwise most games would end up in the same shift
ROAMING_STARTS = ("home", "form", "node menu", "moves", "balance")  # these games go on wherever they lead
HANG_S = 60
OFFER_TO_QUIT = ("HomeScreen", "SplashScreen", "EditorScreen", "SafeCommandPalette", "ConfirmScreen")
MAY_STACK = (
    "TextPageScreen",
    "CodeScreen",
    "ConfirmScreen",
)  # each class shows many different pages


class LastingPool(ProcessPool):
    """A real worker process that serves one game after another, because starting it takes longer than a short game."""

    def close(self):
        pass


KEEPER = LastingPool(1)


class RandomGame:
    def __init__(self, start, seed, draw=draw_events):
        self._draw = draw
        self.start, self.rng = start, random.Random(f"{start} {seed}")
        self.log = []  # a line for each key, click, turn of the wheel, paste and resize
        self._may_exit = False
        self._lost_errors = []  # of tasks that nobody awaited

    def play(self, folder, count):
        """Send at least `count` events, unless they quit the game or stray from its first screen."""
        with (
            chdir(folder),
            mock.patch.dict(os.environ, EDITOR="true", VISUAL="true", BROWSER="true"),
            mock.patch.object(clipboard, "_run_pyperclip", mock.AsyncMock(return_value=None)),
            mock.patch.object(nights, "os", mock.Mock(urandom=random.Random(self.rng.random()).randbytes)),
        ):
            try:
                asyncio.run(self._play(folder, count))
                assert not (folder / CRASH_REPORT_FILE).exists(), (folder / CRASH_REPORT_FILE).read_text()
                assert not self._lost_errors, self._lost_errors
            except BaseException as error:
                error.add_note(f"The last events: {', '.join(self.log[-25:])}")
                raise

    async def _play(self, folder, count):
        rng = self.rng
        asyncio.get_running_loop().set_exception_handler(lambda _, context: self._lost_errors.append(context))
        ink = rng.choice((RenderMode.FULL, RenderMode.FULL, *RenderMode))
        options = PlayerOptions(ink=ink, language=rng.choice(("en", "zh_CN")), prepares_rewind=rng.random() < 0.2)
        home = COMMANDS[self.start](folder) if self.start in COMMANDS else None
        async with playing(
            folder, size=SIZES[0], won=True, projected=True, options=options, home_screen=home
        ) as player:
            player.app.scheduler.adopt(Worker.KEEPER, KEEPER)
            if home is None:
                await open_scene(player, *SCENES[self.start])
            first_screen, left_at = type(player.app.screen), 0
            while len(self.log) < min(count, left_at + MAX_EVENTS_AWAY) and not has_ended(player.app):
                gestures = rng.choice((1, 1, 1, 2, 3, 8))
                await self._send(player, [event for _ in range(gestures) for event in self._draw(player.app, rng)])
                if self.start in ROAMING_STARTS or first_screen in map(type, player.app.screen_stack):
                    left_at = len(self.log)
            await self._go_home(player, home)
            assert player.app.failure.error or not has_ended(player.app) or self._may_exit, "the game exited unasked"

    async def _send(self, player, burst):
        """Send the events in one write, wait until they are handled, and let some time pass."""
        app = player.app
        keys = {event.key if isinstance(event, events.Key) else "" for event in burst}
        screens = {type(app.screen).__name__}
        app.screen_change_signal.subscribe(app, lambda screen: screens.add(type(screen).__name__), immediate=True)
        for event in burst:
            if not isinstance(event, events.MouseMove | events.MouseDown):
                self.log.append(f"{type(app.screen).__name__.removesuffix('Screen')} {describe(event)}")
            app.post_message(event)
        handled = asyncio.create_task(self._run_frames(player))
        for _ in range(HANG_S * 10):
            if has_ended(app) or (await asyncio.wait([handled], timeout=0.1))[0]:
                break
        app.screen_change_signal.unsubscribe(app)
        chose_quit = keys != {"escape"} and not screens.isdisjoint(OFFER_TO_QUIT)
        closed_viewer = self.start == "replay" and "CodeScreen" in screens
        self._may_exit = chose_quit or not keys.isdisjoint(QUIT_KEYS) or closed_viewer
        if has_ended(app):
            handled.cancel()
            return
        assert handled.done(), "the game hangs"
        handled.result()
        if (attempt := getattr(app.screen, "attempt", None)) and hasattr(attempt, "plan"):
            check_plan(attempt)
        stack = [type(screen).__name__ for screen in app.screen_stack]
        assert all(below != above or above in MAY_STACK for below, above in pairwise(stack)), stack

    async def _run_frames(self, player):
        await player.look()
        for _ in range(self.rng.choice((1, 1, 1, 3))):
            if not has_ended(player.app):
                await player.clock.tick(self.rng.choice((30_000, 250_000, 1_000_000)))
        await player.look()

    async def _go_home(self, player, home):
        """Press Escape, and confirm its question, until the first screen shows."""
        app, event = player.app, resize_event(player.app, SIZES[0])
        for _ in range(200):
            if has_ended(app) or app.screen is home or type(app.screen).__name__ == "HomeScreen":
                return
            await self._send(player, [event])
            is_asked = not has_ended(app) and tr("game.yes-leave") in player.text
            event = key_event(app.options.keymap.to_player_key("y") if is_asked else "escape")
        raise AssertionError(f"no way home from\n{player.text}")


def check_plan(attempt):
    """Each planned move has gone through the console exactly at its time, or is still ahead."""
    plan, session = attempt.plan, attempt.live.session
    records = [session.operator.records[index] for index in plan.submitted]
    assert [(record.at, record.move) for record in records] == list(plan.moves[: len(records)])
    assert all(at >= session.now for at, _ in plan.waiting.values())


def has_ended(app):
    return app.return_code is not None or not app.is_running


def describe(event):
    if isinstance(event, events.MouseEvent):
        return f"{type(event).__name__}({event.x} {event.y})"
    return event.key if isinstance(event, events.Key) else repr(event)[:50]
