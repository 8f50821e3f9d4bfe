"""A drawing on a canvas, placed by Textual's layout."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, cast

from textual.geometry import Region, Size
from textual.strip import Strip

from capgame.render.canvas import Canvas
from capgame.tui.engine.extras import Extra, contain_errors
from capgame.tui.textual_internals.common import measure_again
from capgame.tui.widgets.canvas_widget import CanvasWidget

if TYPE_CHECKING:
    from capgame.tui.widgets.game_screen import GameContext

Draw = Callable[[Canvas], int | None]


class Drawing(CanvasWidget):
    """Calls `draw` with an empty canvas of the widget's size. It has margins, but no padding or border.

    Unless the stylesheet sets a height, `draw` first gets a canvas without rows, and returns how many it needs.
    """

    def __init__(self, draw: Draw, *, id: str | None = None, classes: str = "") -> None:  # noqa: A002
        super().__init__(id)
        self.set_classes(classes)
        self._draw = draw
        self._drawn_size: Size | None = None

    def update(self, draw: Draw | None = None) -> None:
        """Draw again before the next frame, with another function if one is given."""
        self._draw = draw or self._draw
        has_fixed_size = self.is_attached and self.styles.height is not None and not self.styles.auto_dimensions
        if draw is None or self._drawn_size is None or not has_fixed_size:
            self._drawn_size = None
            measure_again(self)
        else:  # the drawing can't change the layout, so only the lines that differ are sent
            self.show(self._painted(self._drawn_size))

    def get_content_height(self, container: Size, viewport: Size, width: int) -> int:  # noqa: ARG002 (Textual's)
        return self._draw_on(self._blank(width, 0))

    def render_lines(self, crop: Region) -> list[Strip]:
        if self.size and self._drawn_size != self.size:  # a widget that was just removed has no size
            self._drawn_size = self.size
            self._load(self._painted(self.size))
        return super().render_lines(crop)

    def _painted(self, size: Size) -> Canvas:
        canvas = self._blank(*size)
        self._draw_on(canvas)
        return canvas

    def _blank(self, width: int, height: int) -> Canvas:
        return cast("GameContext", self.app).appearance.canvas(max(1, width), height, self.background_colors[1].hex6)

    def _draw_on(self, canvas: Canvas) -> int:
        with contain_errors(Extra.PAGE):
            return self._draw(canvas) or 0
        return 0
