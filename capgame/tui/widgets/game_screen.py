"""What pages and drawings have in common: clickable key hints, and the rules that all keys follow.

1. Escape goes back one step, and so does `q` wherever it is not text. A screen binds only Escape.
2. A letter that a screen has no use for acts as its other case, or else says that it does nothing.
"""

from __future__ import annotations

import time
from collections.abc import Awaitable, Mapping
from functools import cached_property
from typing import TYPE_CHECKING, ClassVar, Protocol, cast

from textual import events, on
from textual.await_complete import AwaitComplete
from textual.binding import Binding
from textual.screen import Screen
from textual.worker import Worker, WorkerState

from capgame.game.config import RunConfig
from capgame.i18n import LevelWords, level_words, set_level_words, tr
from capgame.records.progress import Progress
from capgame.render.canvas import ClickTarget
from capgame.render.screen import WIDE_COLUMNS
from capgame.render.state import RenderState
from capgame.tui.engine.extras import Extra, contain_errors
from capgame.tui.engine.frame_clock import FrameClock
from capgame.tui.engine.run_host import RunHost
from capgame.tui.engine.scheduler import JobClient, Priority, Scheduler
from capgame.tui.preferences.keys import KeyHints, key_for_label, key_label
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.progress.campaign import Campaign
from capgame.tui.terminal.capabilities import Platform
from capgame.tui.terminal.keyboard_layouts import is_unmapped, shares_key_with_digit
from capgame.tui.widgets.appearance import Appearance
from capgame.tui.widgets.canvas_widget import click_target
from capgame.tui.widgets.pointer import Pointer

if TYPE_CHECKING:
    from capgame.tui.engine.projector import Projector

KEY_NOTICE_S = 4.0
_LAST_HINTS = ("page.down", "escape", "question_mark", "q")  # binding ids and keys, in the order of their hints
BLOCKS_INPUT = "blocks input"  # a group of workers


class GameContext(Protocol):
    """The app's services that screens may use."""

    progress: Progress
    options: PlayerOptions
    platform: Platform
    clock: FrameClock
    runs: RunHost
    scheduler: Scheduler
    jobs: JobClient  # for the keeper's jobs, which several screens share
    pointer: Pointer

    @property
    def projector(self) -> Projector: ...

    @property
    def campaign(self) -> Campaign: ...

    @property
    def appearance(self) -> Appearance: ...

    def apply_language(self) -> None: ...

    def warm_up_worker(self) -> None:
        """Start the analysis worker and let it import its modules, so that its first job is answered quickly."""

    def ignore_late_keys(self) -> None:
        """Ignore keys for a moment, because the screen has changed without the player's doing."""


class GameScreen(Screen[None], inherit_bindings=False):
    """A game screen. Subclasses override `handle_click` for clicks on anything but key hints."""

    AUTO_FOCUS = ""
    ALLOW_SELECT = False
    REWORDED: ClassVar[Mapping[str, str]] = {}  # help for inherited actions that do something else here; empty to omit
    WIDE_HINTS: frozenset[str] = frozenset()  # the ids of bindings whose hints a narrow screen leaves to the help
    CAN_SUSPEND = True  # whether ctrl+z suspends the game while this screen is open, even under another
    MOUSE_HELP = ""  # what the help says about the mouse
    _explained_until_s = 0.0  # an input method sends a whole phrase at once
    _was_clicked = False

    def __init__(self, name: str | None = None) -> None:
        super().__init__(name)
        self._level_words = level_words()

    def use_words(self, words: LevelWords) -> None:
        """Word this screen, and those that it opens, with a level's unit and places. Call it before building views."""
        self._level_words = words
        if not self.is_mounted or self.is_active:
            set_level_words(words)

    @on(events.ScreenResume)
    def _restore_words(self) -> None:
        """Put this screen's level words (its unit and places) back in force, if it is the active screen."""
        if self.is_active:
            set_level_words(self._level_words)

    @property
    def game(self) -> GameContext:
        return cast("GameContext", self.app)

    @property
    def is_wide(self) -> bool:
        return self.app.size.width >= WIDE_COLUMNS

    @property
    def is_typing(self) -> bool:
        """Whether letters are text for the widget that has the focus."""
        return self.focused is not None

    async def on_key(self, event: events.Key) -> None:
        """Run the binding of the game key that the pressed key stands for."""
        if self.selections:
            self.clear_selection()
        key = self.resolve_key(event.key)
        bound = self.active_bindings.get(key)
        if bound is None and key == event.key != "escape" and self.is_typing:
            return
        event.stop()
        event.prevent_default()  # otherwise Textual would run the pressed key's default binding
        if bound is None:
            self.explain_unbound(event)
        elif bound.enabled and self.app.screen is self:
            await self.app.run_action(bound.binding.action, bound.node)

    def explain_unbound(self, event: events.Key) -> None:
        """Say why nothing happens, if the key is a letter, Escape, or peculiar to a layout or input method."""
        if shares_key_with_digit(event):
            self.show_key_notice(tr("terminal.digit-row-key", character=event.character))
        elif is_unmapped(event):
            self.show_key_notice(tr("terminal.unmapped-key", character=event.character))
        elif _is_letter(event.key):
            self.show_key_notice(tr("terminal.unbound-key", key=event.key))
        elif event.key == "escape":
            self.show_key_notice(tr("terminal.nothing-behind"))

    def show_key_notice(self, text: str) -> None:
        if time.monotonic() >= self._explained_until_s:
            self._explained_until_s = time.monotonic() + KEY_NOTICE_S
            self.notify(text, timeout=KEY_NOTICE_S, markup=False)

    def resolve_key(self, key: str) -> str:
        """Return the game key that a pressed key stands for."""
        to_game_key = self.game.options.keymap.to_game_key
        if not self.is_typing:
            for meant in map(to_game_key, (key, key.swapcase()) if _is_letter(key) else (key,)):
                if self.uses_key(meant):
                    return meant
                if meant == "q":
                    return "escape"
        return to_game_key(key)

    def uses_key(self, key: str) -> bool:
        """Return whether a game key does something now. A screen that handles keys outside its bindings adds those."""
        return key in self.active_bindings

    def listed_bindings(self) -> list[Binding]:
        """Return this screen's bindings that work now, without aliases, in the order of their declaration."""
        active = {
            (bound.binding.id, key): bound.binding for key, bound in self.active_bindings.items() if bound.enabled
        }
        declared = (binding for cls in type(self).__mro__ for binding in vars(cls).get("BINDINGS", ()))
        names = dict.fromkeys((binding.id, binding.key.partition(",")[0]) for binding in declared)
        return [active[name] for name in names if name in active]

    def key_hint(self, binding: Binding) -> tuple[str, str] | None:
        """Return the key and the label of a binding's hint, or None to show none."""
        if binding.id in self.WIDE_HINTS and not self.is_wide:
            return None
        return binding.key_display or key_label(binding.key), binding.description

    def footer_keys(self) -> KeyHints:
        bindings = [binding for binding in self.listed_bindings() if binding.show]
        hints = filter(None, map(self.key_hint, sorted(bindings, key=_hint_order)))
        return *hints, *([("ctrl+c", tr("keys.copy-selection"))] if self.selections else [])

    def render_state(self, keys: KeyHints = ()) -> RenderState:
        """Return what the functions in `capgame.render` need to draw for this player."""
        appearance = self.game.appearance
        return RenderState(appearance.palette, appearance.ink, appearance.key_labels, keys=keys)

    @cached_property
    def jobs(self) -> JobClient:
        """Runs this screen's background jobs. They go first while it is in sight, and are cancelled when it closes."""
        return JobClient(self.game.scheduler, lambda: Priority.IN_SIGHT if self.is_active else Priority.COVERED)

    def on_unmount(self) -> None:
        self.jobs.cancel_all()

    def run_before_input(self, work: Awaitable[None]) -> None:
        """Run work that may change the screen. Painting goes on meanwhile, and input waits."""
        self.run_worker(work, group=BLOCKS_INPUT)

    def on_worker_state_changed(self, event: Worker.StateChanged) -> None:
        """Report the error of a worker that was started with `exit_on_error=False`; Textual would only log it."""
        if event.state is WorkerState.ERROR and event.worker.error and not event.worker.exit_on_error:
            with contain_errors(Extra.ANALYSIS):
                raise event.worker.error

    def dismiss(self, result: None = None) -> AwaitComplete:
        """Close this screen. Textual would close whichever is on top."""
        return super().dismiss(result) if self.app.screen is self else AwaitComplete()

    def on_click(self, event: events.Click) -> None:
        """Press the key of a clicked key hint, and pass other click targets to `handle_click`."""
        target = click_target(event.style)
        self._was_clicked |= event.chain != 2  # otherwise a double click began on the previous screen
        if not self._was_clicked:
            self.clear_selection()
        if target is None or not self._was_clicked:
            return
        event.stop()
        kind, name = target
        if kind == "key":
            self.app.simulate_key(key_for_label(name))
        else:
            self.handle_click(target, event.chain)

    def handle_click(self, target: ClickTarget, clicks: int) -> None:
        """Handle a click on a target. `clicks` is 2 for a double click."""

    @property
    def run_config(self) -> RunConfig | None:
        """The configuration being played or planned, for the help screen."""
        return None

    @property
    def studied_strategy(self) -> str:
        """The strategy whose simplifications the help screen lists, if any."""
        return ""

    def retranslate(self) -> None:
        """Rebuild any cached text after the language has changed."""
        self.repaint()

    def repaint(self) -> None:
        """Paint again, after the contents or the theme have changed."""


def _hint_order(binding: Binding) -> int:
    return next((index for index, name in enumerate(_LAST_HINTS) if name in (binding.id, binding.key)), -1)


def _is_letter(key: str) -> bool:
    return len(key) == 1 and key.isalpha()
