"""The base class of pages that play an animation of two replicas, one step at a time."""

from __future__ import annotations

from capgame.tui.widgets.page_screen import PageScreen
from capgame.views.replica_pair import Animation, PairFrame


class AnimatedScreen(PageScreen, inherit_bindings=False):
    """Subclasses call `play` when they reach a step, and paint what `frame_of` returns."""

    def __init__(self) -> None:
        super().__init__()
        self._duration_us = 0
        self._elapsed_us = 0

    @property
    def is_playing(self) -> bool:
        return self._elapsed_us < self._duration_us

    def frame_of(self, animation: Animation) -> PairFrame:
        if not self.is_playing:
            return animation.end
        return animation.at(self._elapsed_us, reduced_motion=self.game.appearance.reduced_motion)

    def play(self, animation: Animation) -> None:
        self._duration_us, self._elapsed_us = animation.duration_us, 0
        if self.is_playing:
            self.game.clock.start(self, self._advance)
            self.repaint()
        else:
            self.show_end()

    def show_end(self) -> None:
        self._elapsed_us = self._duration_us
        self.game.clock.stop(self)
        self.repaint()

    def on_screen_suspend(self) -> None:
        self.show_end()

    def on_unmount(self) -> None:
        self.game.clock.stop(self)

    async def _advance(self, real_us: int) -> None:
        self._elapsed_us += real_us
        if self.is_playing:
            self.repaint()
        else:
            self.show_end()
