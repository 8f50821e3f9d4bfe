"""Plays an animation of two replicas, one step at a time."""

from __future__ import annotations

from capgame.tui.widgets.drawing_screen import DrawingScreen
from capgame.views.replica_pair import Animation, PairFrame


class AnimationPlayer:
    """Its screen calls `play` when it reaches a step and `show_end` when it is left, and paints `frame_of`."""

    def __init__(self, screen: DrawingScreen) -> None:
        self._screen = screen
        self._duration_us = 0
        self._elapsed_us = 0

    @property
    def is_playing(self) -> bool:
        return self._elapsed_us < self._duration_us

    def frame_of(self, animation: Animation) -> PairFrame:
        if not self.is_playing:
            return animation.end
        return animation.at(self._elapsed_us, reduced_motion=self._screen.game.appearance.reduced_motion)

    def play(self, animation: Animation) -> None:
        self._duration_us, self._elapsed_us = animation.duration_us, 0
        if self.is_playing:
            self._screen.game.clock.start(self._screen, self._advance)
            self._screen.repaint()
        else:
            self.show_end()

    def show_end(self) -> None:
        self._elapsed_us = self._duration_us
        self._screen.game.clock.stop(self._screen)
        self._screen.repaint()

    async def _advance(self, real_us: int) -> None:
        self._elapsed_us += real_us
        if self.is_playing:
            self._screen.repaint()
        else:
            self.show_end()
