"""Canvases that take part in Textual's layout: the layout sets their width, and their contents set their height."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, cast

from textual.geometry import Region, Size
from textual.strip import Strip

from capgame.render.canvas import Canvas
from capgame.render.text import wrap
from capgame.tui.engine.extras import Extra, contain_errors
from capgame.tui.widgets.canvas_widget import CanvasWidget

if TYPE_CHECKING:
    from capgame.tui.widgets.game_screen import GameContext


class CanvasBlock(CanvasWidget):
    """Shows the canvas that `paint` returns for the widget's width."""

    DEFAULT_CSS = "CanvasBlock { position: relative; width: 1fr; height: auto; }"

    def __init__(self, paint: Callable[[int], Canvas], id: str) -> None:  # noqa: A002 (Textual's own name)
        super().__init__(id)
        self._paint = paint
        self._canvas: Canvas | None = None

    def repaint(self) -> None:
        """Paint again before the next frame."""
        self._canvas = None
        self.refresh(layout=True)

    def get_content_height(self, container: Size, viewport: Size, width: int) -> int:  # noqa: ARG002 (Textual's)
        return self._canvas_at(width).height

    def render_lines(self, crop: Region) -> list[Strip]:
        self._canvas_at(self.size.width)
        return super().render_lines(crop)

    def _canvas_at(self, width: int) -> Canvas:
        width = max(1, width)
        if self._canvas is None or self._canvas.width != width:
            self._canvas = cast("GameContext", self.app).appearance.canvas(width, 1)
            with contain_errors(Extra.PAGE):
                self._canvas = self._paint(width)
            self.invalidate()
            self.show(self._canvas)
        return self._canvas


class Paragraph(CanvasBlock):
    """Wrapped plain text. `colour` is the name of a `Palette` field.

    Textual's `Static` breaks Chinese at the wrong places and passes control characters on to the terminal.
    """

    def __init__(self, text: str = "", *, colour: str = "data", id: str, max_lines: int = 99) -> None:  # noqa: A002
        super().__init__(self._paint_text, id)
        self._text, self._colour, self._max_lines = text, colour, max_lines

    def update(self, text: str, colour: str = "") -> None:
        colour = colour or self._colour
        if (text, colour) != (self._text, self._colour):
            self._text, self._colour = text, colour
            self.repaint()

    def _paint_text(self, width: int) -> Canvas:
        appearance = cast("GameContext", self.app).appearance
        lines = wrap(self._text, width, self._max_lines)
        canvas = Canvas(width, len(lines), appearance.palette, appearance.ink, self.background_colors[1].hex6)
        for y, line in enumerate(lines):
            canvas.put(0, y, line, getattr(canvas.palette, self._colour))
        return canvas
