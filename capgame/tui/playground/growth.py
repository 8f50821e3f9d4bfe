"""Makes free play longer as the clock nears its end, without playing it again."""

from __future__ import annotations

from capgame.playground.free_play import with_longer_duration
from capgame.playground.state import PlaygroundState
from capgame.sim.moves import VERBS
from capgame.tui.playground.workshop import Workshop
from capgame.tui.shift.screen import ShiftScreen

LEAD_US = max(verb.takes_us for verb in VERBS.values())  # so that no move is refused for coming too late


class DurationGrowth:
    def __init__(self, screen: ShiftScreen, workshop: Workshop) -> None:
        self._screen = screen
        self._workshop = workshop
        self._is_at_limit = False

    def lengthen_if_due(self) -> None:
        """Call this before each frame. A level with budgets keeps its duration, because they are shares of that."""
        screen = self._screen
        live = screen.live
        if self._is_at_limit or screen.view.has_budgets or live.busy or live.over or self._workshop.is_replaying:
            return
        left_us = live.session.duration - live.session.now
        if left_us > (LEAD_US if live.running else 0):
            return
        if self._workshop.has_pending_edits and not screen.view.is_experiment:  # it has been saved as a level
            return
        text = with_longer_duration(self._workshop.stage.text)
        if text is None:
            self._is_at_limit = True
            return
        screen.config = PlaygroundState(text).config
        live.session.extend(screen.config)
        screen.attempt.rewind.extend(screen.config)
        self._workshop.amend(text)
