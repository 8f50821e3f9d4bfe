"""The base class of full-screen drawings: one canvas, repainted when the size, theme or contents change."""

from __future__ import annotations

from textual import events, geometry
from textual.app import ComposeResult

from capgame.i18n import tr
from capgame.render.canvas import Canvas
from capgame.render.screen import draw_page
from capgame.tui.engine.extras import Extra, contain_errors
from capgame.tui.preferences.keys import BACK_KEY
from capgame.tui.widgets.canvas_widget import CanvasWidget
from capgame.tui.widgets.game_screen import GameScreen

ScreenSize = tuple[int, int]


class DrawingScreen(GameScreen, inherit_bindings=False):
    """Subclasses implement `paint` and call `repaint` when their contents change."""

    def __init__(self, name: str = "") -> None:
        super().__init__(name)
        self._page = CanvasWidget("page")

    def paint(self, size: ScreenSize) -> Canvas:
        """Return the whole page at this size."""
        raise NotImplementedError

    def repaint(self) -> None:
        self._paint_at(self.size)

    def _paint_at(self, available: geometry.Size) -> None:
        size = (available.width, available.height)
        if all(size):
            self._page.place(0, 0, *size)
            self._page.show(self._paint_or_explain(size))

    def _paint_or_explain(self, size: ScreenSize) -> Canvas:
        with contain_errors(Extra.PAGE):
            return self.paint(size)
        return draw_page(size, tr(Extra.PAGE.value), self.render_state((BACK_KEY,)), lambda _: None)

    def compose(self) -> ComposeResult:
        self._paint_at(self.app.size)  # paint before the first layout to avoid a blank frame
        yield self._page

    def on_resize(self, _: events.Resize) -> None:
        self._page.invalidate()
        self.repaint()
