"""Repaints a shift: the map in every frame, the rest five times a second, and nothing when idle."""

from __future__ import annotations

from collections.abc import Callable
from enum import Enum

from capgame.render.screen import is_too_small
from capgame.render.text import text_width
from capgame.tui.engine.attempt import ShiftAttempt
from capgame.tui.engine.live_view import LiveView
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.shift.move_input import MoveInput
from capgame.tui.shift.picture import MIN_INPUT_WIDTH, ShiftPicture
from capgame.tui.shift.screen_state import ShiftScreenState
from capgame.tui.widgets.appearance import Appearance

ANIMATION_US = 400_000  # real time after an action by which all animations have finished


class RepaintScope(Enum):
    NOTHING = "nothing"
    MAP = "map"
    ALL = "all"


class RepaintScheduler:
    """Counts a screen's frames and chooses how much to repaint in each."""

    def __init__(self, options: PlayerOptions) -> None:
        self._options = options  # read in every frame, because they can change
        self._frames = self._idle_us = 0
        self._stale = True  # more than the map needs repainting

    def invalidate(self) -> None:
        self._idle_us, self._stale = 0, True

    def mark_painted(self) -> None:
        self._stale = False

    def frame(self, real_us: int, *, moving: bool, state_changed: bool, may_change: bool) -> RepaintScope:
        """Return what to repaint in this frame.

        `state_changed` means that the clock paused or resumed, or a projection arrived. `may_change` means that the
        view may change while paused.
        """
        self._idle_us = 0 if moving else self._idle_us + real_us
        self._frames += 1
        all_due = (
            self._stale or state_changed or self._frames % max(1, self._options.map_fps // self._options.panel_fps) == 0
        )
        if moving or self._idle_us < ANIMATION_US:
            return RepaintScope.ALL if all_due else RepaintScope.MAP
        return RepaintScope.ALL if may_change and all_due else RepaintScope.NOTHING


class ShiftRenderer:
    """Refreshes the view and paints `picture`. `appearance` is a callable because it can change at any time."""

    def __init__(
        self,
        attempt: ShiftAttempt,
        live_view: LiveView,
        move_input: MoveInput,
        state: ShiftScreenState,
        options: PlayerOptions,
        picture: ShiftPicture,
        appearance: Callable[[], Appearance],
    ) -> None:
        self._attempt, self._live_view, self._move_input, self._state = attempt, live_view, move_input, state
        self._scheduler, self._appearance = RepaintScheduler(options), appearance
        self.picture = picture

    def frame(self, real_us: int, *, was_running: bool, due: bool) -> RepaintScope:
        """Handle one frame and return what was repainted. `due` means that a projection exists for this moment."""
        live = self._attempt.live
        self.picture.real_us += real_us
        may_change = self._live_view.poll(live, real_us)
        state_changed = due or self._live_view.just_projected or live.running != was_running
        moving = was_running or self._state.animator.merge.is_active  # the clock often stops at a merge
        scope = self._scheduler.frame(real_us, moving=moving, state_changed=state_changed, may_change=may_change)
        if scope is not RepaintScope.NOTHING:
            self._show(everything=scope is RepaintScope.ALL)
        return scope

    def repaint(self) -> None:
        """Repaint everything at once, after the player has done something."""
        self._scheduler.invalidate()
        if not self._attempt.live.busy:
            self._show(everything=True)

    def resize(self, width: int, height: int) -> None:
        """Lay out again. The clock is held while the window is too small."""
        self._attempt.live.hold("small", is_too_small(width, height))
        self.picture.resize(width, height)
        self.repaint()

    def _show(self, *, everything: bool) -> None:
        live, line = self._attempt.live, self._move_input.line
        self._live_view.refresh(live.session, everything=everything)
        if everything:
            self._live_view.hold_headline(self.picture.real_us, running=live.running)
        self.picture.show(
            self._live_view, live, self._move_input, self._state, self._appearance(), everything=everything
        )
        if everything:
            self._scheduler.mark_painted()
        row = self.picture.command_row
        if row is not None:
            line.styles.offset = (3, row.y)
            line.styles.width = min(row.width - 4, max(MIN_INPUT_WIDTH, text_width(line.value)) + 1)
