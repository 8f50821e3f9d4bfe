"""The base class of all screens: clickable key hints, no inherited bindings, and keys handled in order.

Textual looks up a key's binding only after the key has bubbled back to the app. By then the screen may have received
the next key, so `r e 1` typed quickly would lose its `e`. Each screen therefore resolves its own bindings.
"""

from __future__ import annotations

import time
from typing import TYPE_CHECKING, Protocol, cast

from textual import events
from textual.screen import Screen

from capgame.game.config import RunConfig
from capgame.i18n import tr
from capgame.records.progress import Progress
from capgame.render.canvas import ClickTarget
from capgame.tui.engine.frame_clock import FrameClock
from capgame.tui.engine.run_host import RunHost
from capgame.tui.engine.workers import AnalysisWorker, KeeperProcess
from capgame.tui.preferences.keys import KeyHints, key_for_label
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.progress.campaign import Campaign
from capgame.tui.terminal.capabilities import Platform
from capgame.tui.terminal.keyboard_layouts import is_unmapped
from capgame.tui.widgets.appearance import Appearance
from capgame.tui.widgets.canvas_widget import click_target

if TYPE_CHECKING:
    from capgame.tui.engine.projector import Projector


class GameContext(Protocol):
    """The app's services that screens may use."""

    progress: Progress
    options: PlayerOptions
    platform: Platform
    clock: FrameClock
    runs: RunHost
    keeper: KeeperProcess  # the process that answers queries about other moments of a run
    analysis: AnalysisWorker

    @property
    def projector(self) -> Projector: ...

    @property
    def campaign(self) -> Campaign: ...

    @property
    def appearance(self) -> Appearance: ...

    def apply_language(self) -> None: ...


class GameScreen(Screen[None], inherit_bindings=False):
    """A game screen. Subclasses override `handle_click` for clicks on anything but key hints."""

    AUTO_FOCUS = ""
    CSS = "GameScreen { background: $background; overflow: hidden; }"
    help_keys: KeyHints = ()  # replaces the game's keys on the help screen
    _explained_until_s = 0.0  # an input method sends a whole phrase at once

    @property
    def game(self) -> GameContext:
        return cast("GameContext", self.app)

    async def on_key(self, event: events.Key) -> None:
        """Run the key's binding before the next key is handled.

        A key that arrives while this screen is closing is forwarded to the screen below.
        """
        if self.app.screen is not self:
            event.stop()
            event.prevent_default()  # otherwise each handler in the class chain would forward it again
            self.app.post_message(events.Key(event.key, event.character))
            return
        key = self.resolve_key(event.key)
        bound = self.active_bindings.get(key)
        if bound is None or bound.binding.priority:
            if key != event.key:  # otherwise Textual would run the key's default binding
                event.stop()
                event.prevent_default()
            elif self.focused is None:
                self.explain_unmapped(event)
            return
        event.stop()
        event.prevent_default()
        if bound.enabled:
            await self.app.run_action(bound.binding.action, bound.node)

    def explain_unmapped(self, event: events.Key) -> None:
        """Say why nothing happens if the key came from a layout or an input method that the game does not know."""
        if is_unmapped(event) and time.monotonic() >= self._explained_until_s:
            self._explained_until_s = time.monotonic() + self.app.NOTIFICATION_TIMEOUT
            self.notify(tr("terminal.unmapped-key", character=event.character), markup=False)

    def resolve_key(self, key: str) -> str:
        """Return the game key that a pressed key stands for."""
        return self.game.options.keymap.to_game_key(key)

    def on_click(self, event: events.Click) -> None:
        """Press the key of a clicked key hint, and pass other click targets to `handle_click`."""
        target = click_target(event.style)
        if target is None:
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

    def retranslate(self) -> None:
        """Rebuild any cached text after the language has changed."""
