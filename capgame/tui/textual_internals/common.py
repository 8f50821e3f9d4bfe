"""What depends on Textual's (8.2.8) private parts on every platform: key names, crashes, the palette and frames."""

from __future__ import annotations

import asyncio
import gc
import re
from contextlib import suppress
from typing import Any, cast

from rich.console import Console, ConsoleOptions, RenderResult
from rich.segment import Segment
from textual import _xterm_parser, constants, events
from textual._context import active_app
from textual._keyboard_protocol import MODIFIER_FUNCTIONAL_KEYS
from textual._styles_cache import StylesCache
from textual.app import App, ComposeResult
from textual.await_complete import AwaitComplete
from textual.command import CommandList, CommandPalette, SearchIcon
from textual.css.query import NoMatches
from textual.driver import Driver
from textual.keys import _character_to_key
from textual.message_pump import MessagePump
from textual.notifications import Notify
from textual.signal import SignalError
from textual.strip import Strip
from textual.widget import Widget
from textual.worker import WorkerFailed

KITTY_MODIFIER_KEYS = frozenset(MODIFIER_FUNCTIONAL_KEYS)  # the public `Keys` has none of these

# Under the kitty protocol an input method sends a phrase as one sequence, and Textual gives up after 32 characters. Its
# pattern would take cubic time on longer ones; this one doesn't backtrack.
vars(_xterm_parser)["_MAX_SEQUENCE_SEARCH_THRESHOLD"] = 4096
vars(_xterm_parser)["_re_extended_key"] = re.compile(r"\x1b\[((?:[\d:]*+;?){2,3})([u~ABCDEFHPQRS])")

# The mouse reports cells. Textual would switch to pixels if the terminal can report its size in band, and then divide
# by that size: a terminal may give 0 for it, and a multiplexer goes on sending cells. Its parser also switches on a
# size report that nobody asked for, as when another program has left that mode on.
vars(constants)["SMOOTH_SCROLL"] = False
_xterm_parser.XTermParser.mouse_pixels = property(lambda _: False, lambda _, __: None)  # type: ignore[assignment]


def character_to_key(character: str) -> str:
    """Return Textual's name for the key that types a character: `question_mark` for `?`."""
    return _character_to_key(character)  # `Binding.make_bindings` does the same, but rejects a comma and a space


def active_driver(app: App[Any]) -> Driver | None:
    """Return the app's driver, once it is running."""
    return app._driver  # `App` exposes only the driver's class


def running_app() -> BaseApp | None:
    app = active_app.get(None)  # the public `app` property needs a widget, and callers have none
    return app if isinstance(app, BaseApp) else None


async def wait_for_messages(pump: MessagePump) -> None:
    """Wait until a widget or app has handled the messages that it has now, or has closed."""
    handled: asyncio.Future[None] = asyncio.Future()
    # The public `task` asserts that there is one, and `is_running` is still false for a widget that is about to start.
    if pump._task is not None and pump.call_later(lambda: handled.set_result(None)):
        await asyncio.wait((handled, pump._task), return_when=asyncio.FIRST_COMPLETED)


async def wait_for_mount(app: App[Any]) -> None:
    """Wait until the top screen is composed and mounted. Before that it cannot say what its keys do."""
    screen = None
    while app.screen_stack and app.screen is not screen and not app.screen.is_mounted:
        screen = app.screen
        await wait_for_messages(screen)


def free_closed_screens() -> None:
    """Screens and runs are full of cycles, and too old for the frequent collections by the time they close."""
    StylesCache.get_inner_outer.cache_clear()  # holds the painted lines of a thousand widgets
    gc.collect()


def crash_app(app: App[Any], error: BaseException) -> None:
    """Treat an error as if a message handler had raised it."""
    with app._context():  # a thread or a callback of the loop has no active app
        app._handle_exception(cast("Exception", error))  # the public `panic` would bypass the crash report


def crash_app_from_thread(app: App[Any], loop: asyncio.AbstractEventLoop, error: BaseException) -> None:
    """Like `crash_app`, from any thread. After the loop has closed, there is no game left to end."""
    with suppress(RuntimeError):
        loop.call_soon_threadsafe(crash_app, app, error)


class BaseApp(App[int], inherit_bindings=False):
    """An app that reports its crashes itself."""

    def record_crash(self, error: BaseException | None) -> None:
        """Receive an unhandled exception before Textual shuts the app down."""
        raise NotImplementedError

    def report_contained(self, error: Exception, title: str) -> None:
        """Receive an exception that the app goes on after."""
        raise NotImplementedError

    def _handle_exception(self, error: Exception) -> None:
        if isinstance(error, WorkerFailed):
            if isinstance(error.error, NoMatches):
                return  # a palette search started just as the palette closed
            error = error.error if isinstance(error.error, Exception) else error  # the inner error has the traceback
        if self.return_code is not None and isinstance(error, NoMatches | SignalError):
            return  # once it is exiting, Textual mounts a screen without its widgets
        self.record_crash(error)
        super()._handle_exception(error)

    def _on_notify(self, event: Notify) -> None:
        """Let a repeated notice replace the one that is showing. Textual's own handler then adds it."""
        for shown in [*self._notifications]:
            if shown.message == event.notification.message:
                self._unnotify(shown, refresh=False)

    def _fatal_error(self) -> None:
        """Shut down without printing: rendering a traceback would delay restoring the terminal by seconds."""
        self._close_messages_no_wait()


class _SafeCommandList(CommandList):
    def on_click(self, event: events.Click) -> None:
        """Ignore a click on an entry that further typing has already removed from the list."""
        if event.style.meta.get("option", 0) >= self.option_count:
            event.prevent_default()


class SafeCommandPalette(CommandPalette):
    """A palette that survives fast input.

    Textual's crashes on a page key that arrives before its list is laid out, and on a click just before the terminal
    shrinks. Dismissed twice, as by a double click beside it, it also closes the screen below.
    """

    ALLOW_SELECT = False

    def compose(self) -> ComposeResult:
        for widget in super().compose():
            if isinstance(widget, SearchIcon):
                widget.icon = ">"  # terminals disagree about the width of the default icon
            yield _SafeCommandList() if isinstance(widget, CommandList) else widget

    def on_click(self, event: events.Click) -> None:
        if not self.region.contains_point(event.screen_offset):
            event.prevent_default()

    def dismiss(self, result: None = None) -> AwaitComplete:
        return super().dismiss(result) if self.app.screen is self else AwaitComplete()

    def _action_command_list(self, action: str) -> None:
        if action.startswith("page") and not self.query_one(CommandList).size.height:
            return
        super()._action_command_list(action)


class DirectUpdate:
    """The strips to write directly to the terminal in one frame, bypassing Textual's compositor.

    During a shift some map cells change in every frame. Textual routes such changes through messages, a timer and the
    compositor, which takes longer than painting them, and then sends whole lines. So rows that no other widget overlaps
    are written directly. Both paths read the same widgets and therefore show the same picture.
    `tests/bench/frames.py` measures a shift with and without this.
    """

    def __init__(self, widget: Widget) -> None:
        self._app, self._display = widget.app, widget.app._display
        self._visible_widgets = widget.screen._compositor.visible_widgets
        self._strips: list[tuple[int, int, Strip]] = []

    def uncovered_rows(self, widget: Widget) -> frozenset[int]:
        """Return the widget's rows that no other widget overlaps, from above or below."""
        bounds = widget.region
        others = [
            region for other, (region, _) in self._visible_widgets.items() if other not in (widget, widget.screen)
        ]
        overlaps = [region.intersection(bounds) for region in others if region.overlaps(bounds)]
        return frozenset(range(bounds.height)).difference(
            *(range(part.y - bounds.y, part.bottom - bounds.y) for part in overlaps)
        )

    def add(self, x: int, y: int, strip: Strip) -> None:
        self._strips.append((x, y, strip))

    def send(self) -> None:
        if self._strips:
            self._display(self._app.screen, self)

    def __rich_console__(self, console: Console, _: ConsoleOptions) -> RenderResult:
        """Render the strips, then move the cursor back to the text input."""
        cursor = self._app.cursor_position
        parts = [*self._strips, (cursor.x, cursor.y, Strip([]))]
        yield Segment("".join([f"\x1b[{y + 1};{x + 1}H{strip.render(console)}" for x, y, strip in parts]))


def begin_direct_update(widget: Widget) -> DirectUpdate | None:
    """Start an update, or return None if this frame must go through the compositor.

    That is the case when the screen is covered, Textual is batching updates, or the app is closing.
    """
    # Nothing public tells whether a `batch_update` is open, during which Textual would discard the strips.
    is_visible = widget.is_attached and widget.screen.is_active and not widget.app._batch_count
    return DirectUpdate(widget) if is_visible else None


def measure_again(widget: Widget) -> None:
    """Lay out a widget whose content has changed.

    `refresh` alone keeps the cached size while an earlier request for a layout is pending, or the widget is mounting.
    """
    widget._box_model_cache.clear()
    widget.clear_cached_dimensions()
    widget.refresh(layout=True)
