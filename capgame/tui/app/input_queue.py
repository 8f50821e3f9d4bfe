"""Delivers the player's input one event at a time.

Textual gives every widget its own message queue, and hands an event to whichever screen is on top when it arrives. Of
two quick keys, the second would reach a screen that the first is about to close. So an event waits here until the one
before it has had its whole effect, including any change of screen. A screen is on top before it is composed, and a
timer or a worker can put it there at any time, so each event is checked again at the moment of its delivery.
"""

from __future__ import annotations

import asyncio
import math
from collections import deque
from collections.abc import Awaitable, Callable
from itertools import takewhile
from typing import Any

from textual import events
from textual.app import App
from textual.message import Message

from capgame.tui.textual_internals.common import crash_app, wait_for_messages, wait_for_mount
from capgame.tui.widgets.game_screen import BLOCKS_INPUT

BEHIND_S = 0.5  # when input has waited this long, ctrl+c goes first and a held key repeats only as text
MAX_REPEATS = 4
# A terminal doesn't report that a key is held. Fewer or slower presses than these may have been counted out.
MIN_HELD_PRESSES = 30
MAX_HELD_GAP_S = 0.12
MAX_ROUNDS = 8  # of messages that cause more messages; an animation never runs out of them
WORKER_POLL_S = 0.005


class HeldKeyDetector:
    """Tells the keyboard's auto-repeat from separate presses of one key."""

    def __init__(self) -> None:
        self._key = ""
        self._time_s = -math.inf
        self._presses = 0

    @property
    def is_held(self) -> bool:
        return self._presses >= MIN_HELD_PRESSES

    def record(self, key: str, time_s: float) -> None:
        """Count a press of `key`. Another key, or a gap too long for auto-repeat, starts the count again."""
        if key != self._key or time_s - self._time_s > MAX_HELD_GAP_S:
            self._presses = 0
        self._key = key
        self._time_s = time_s
        self._presses += 1


class InputQueue:
    """`deliver` hands an event to the current screen. It is called from the app's message loop."""

    def __init__(self, app: App[Any], deliver: Callable[[events.Event], Awaitable[None]]) -> None:
        self._app, self._deliver = app, deliver
        self._waiting: deque[tuple[events.Event, type]] = deque()  # with the kind of screen that the player saw
        self._task: asyncio.Task[None] | None = None
        self._keys_ignored_until_s = 0.0
        self._quiet_s = 0.0
        self._last_enter_s = -math.inf
        self._held_key = HeldKeyDetector()

    @property
    def is_busy(self) -> bool:
        return self._task is not None and not self._task.done()

    async def put(self, event: events.Event) -> None:
        """Deliver an input event now, or queue it behind the earlier ones.

        If the queue has fallen behind, ctrl+c skips it, and a held key's repeats are dropped unless they type text.
        """
        seen = type(self._app.screen)
        key = event.key if isinstance(event, events.Key) else ""
        self._held_key.record(key, event.time)
        is_behind = bool(self._waiting) and event.time - self._waiting[0][0].time > BEHIND_S
        if is_behind and key == "ctrl+c":
            await wait_for_mount(self._app)
            await self._deliver_unless_late(event, seen)
        elif self._is_ready and not self.is_busy:
            await self._deliver_unless_late(event, seen)
        elif self._keeps_screen(event) or not (is_behind and self._is_repeating(key)):
            self._waiting.append((event, seen))
        self._start()

    def put_first(self, event: events.Key | events.Paste) -> None:
        """Queue what the current event stands for, such as a clicked hint's key, ahead of what was typed since."""
        self._waiting.appendleft((event, type(self._app.screen)))
        self._start()

    def ignore_keys(self, duration_s: float) -> None:
        """Drop the keys that are waiting or arrive within `duration_s`, except those with ctrl.

        Each dropped Enter or character starts that time again, so a held key or a half-typed move is dropped whole.
        """
        self._quiet_s = duration_s
        now_s = Message().time  # the clock that stamps events differs by platform
        self._keys_ignored_until_s = now_s + duration_s

    def ignore_held_enter(self, duration_s: float) -> None:
        """Like `ignore_keys`, but count from the latest Enter. A terminal doesn't report that a key is still down."""
        self._quiet_s = duration_s
        self._keys_ignored_until_s = self._last_enter_s + duration_s

    @property
    def _is_blocked(self) -> bool:
        return any(worker.group == BLOCKS_INPUT and not worker.is_finished for worker in self._app.workers)

    @property
    def _is_ready(self) -> bool:
        """Whether the top screen is composed and mounted, and no work is about to replace it."""
        return self._app.screen.is_mounted and not self._is_blocked

    def _is_repeating(self, key: str) -> bool:
        """Return whether `key` is held down, and the queue already ends in `MAX_REPEATS` presses of it."""
        if not self._held_key.is_held:
            return False
        latest = list(self._waiting)[-MAX_REPEATS:]
        return [event.key for event, _ in latest if isinstance(event, events.Key)] == [key] * MAX_REPEATS

    def _keeps_screen(self, event: events.Event) -> bool:
        """Return whether the event only types text or moves the pointer. A run of those needs no waiting in between."""
        if isinstance(event, events.Key):
            focused = self._app.focused
            return event.is_printable and focused is not None and focused.check_consume_key(event.key, event.character)
        return isinstance(event, events.MouseMove | events.MouseScrollUp | events.MouseScrollDown)

    def _start(self) -> None:
        if not self.is_busy:
            self._task = asyncio.create_task(self._deliver_waiting(), name="input")

    async def _deliver_waiting(self) -> None:
        """Deliver the waiting events. An error ends the app, which would otherwise lose them without a word."""
        try:
            await self._wait_settled()
            while self._waiting and self._app.return_code is None:
                if not self._app.call_later(self._deliver_batch):  # the app is closing
                    return
                await wait_for_messages(self._app)
                await self._wait_settled()
        except Exception as error:
            crash_app(self._app, error)

    async def _deliver_batch(self) -> None:
        """Deliver the next event, or a run of those that keep the screen. They stay queued if it isn't ready."""
        batch = list(takewhile(lambda entry: self._keeps_screen(entry[0]), self._waiting))
        for _ in range(max(1, len(batch))):
            if not self._is_ready:
                return
            await self._deliver_unless_late(*self._waiting.popleft())

    async def _deliver_unless_late(self, event: events.Event, seen: type) -> None:
        """Deliver the event, unless keys are being ignored or the pointer was on a screen (`seen`) that has gone."""
        if isinstance(event, events.Key):
            is_late = event.time < self._keys_ignored_until_s and not event.key.startswith("ctrl+")
            self._record_key(event, is_late=is_late)
        else:  # the pointer was aimed at something on the previous screen
            is_late = isinstance(event, events.MouseEvent) and seen is not type(self._app.screen)
        if not is_late:
            await self._deliver(event)

    def _record_key(self, event: events.Key, *, is_late: bool) -> None:
        """Note the time of an Enter. After a dropped Enter or character, go on ignoring keys for longer."""
        is_enter = event.key == "enter"
        if is_enter:
            self._last_enter_s = event.time
        if is_late and (is_enter or event.is_printable):
            self._keys_ignored_until_s = max(self._keys_ignored_until_s, event.time + self._quiet_s)

    async def _wait_settled(self) -> None:
        """Follow an event as it bubbles up to the app, and then the messages, work and screens that it has caused."""
        app = self._app
        for _ in range(MAX_ROUNDS):
            if not app.screen_stack:
                return
            screen = app.screen
            widgets = [
                widget for widget in screen.walk_children() if widget.message_queue_size or widget is app.focused
            ]
            path = [node for widget in (*widgets, screen) for node in reversed(widget.ancestors_with_self)]
            for node in reversed(dict.fromkeys(path)):
                await wait_for_messages(node)
            is_settled = not (self._is_blocked or screen.message_queue_size or app.message_queue_size)
            while self._is_blocked:  # Textual cannot wait for a worker that has not started
                await asyncio.sleep(WORKER_POLL_S)
            if is_settled and app.screen_stack[-1:] == [screen]:
                return
