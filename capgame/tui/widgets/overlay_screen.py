"""The base class of questions, menus and forms: a titled box in front of the game."""

from __future__ import annotations

from typing import Protocol

from textual.app import ComposeResult
from textual.content import Content

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.flow import StyledText
from capgame.render.glyphs import ENTER
from capgame.render.screen import is_too_small
from capgame.tui.widgets.drawing import Drawing
from capgame.tui.widgets.scrolling import ScrollArea
from capgame.tui.widgets.widget_screen import WidgetScreen

REFRESH_S = 1.0  # a shift that keeps running behind the box is painted again this often


class Background(Protocol):
    """A drawing that leaves room for the box."""

    @property
    def is_running(self) -> bool: ...

    def panel_area(self, size: tuple[int, int]) -> Rect: ...

    def paint(self, size: tuple[int, int]) -> Canvas: ...


class OverlayScreen(WidgetScreen, inherit_bindings=False):
    """Subclasses implement `compose_body`, which fills the box, and `update_body`.

    The box is centred. With a `backdrop`, it stands beside or below the map, which stays clickable.
    """

    ALLOW_SELECT = False

    def __init__(self, name: str, title: str, backdrop: Background | None = None) -> None:
        super().__init__(name)
        self._backdrop = backdrop
        self.body = ScrollArea(id="box")
        self.body.border_title = Content(str(title))
        self.set_class(backdrop is not None, "-on-map", update=False)

    def page_title(self) -> str:
        return ""

    def compose_content(self) -> ComposeResult:
        if self._backdrop is not None:
            self._place_box()
            yield Drawing(self._draw_backdrop, id="backdrop")
        with self.body:
            yield from self.compose_body()

    def buttons(self, label: str) -> StyledText:
        """Return a button for Enter, which `label` describes, and one for Escape."""
        confirm, back = (
            Span(f" {key} {text} ", "background", True, "you", ("key", key))
            for key, text in ((self.game.appearance.key_labels.get(ENTER, ENTER), label), ("esc", tr("keys.back")))
        )
        return [confirm, "  ", back]

    def on_mount(self) -> None:
        if self._backdrop is not None and self._backdrop.is_running:
            self.set_interval(REFRESH_S, self.query_one(Drawing).update)

    def on_resize(self, _: object) -> None:
        self._place_box()

    def _place_box(self) -> None:
        if self._backdrop is not None and not is_too_small(*self.app.size):
            area, styles = self._backdrop.panel_area(self.app.size), self.body.styles
            styles.offset, styles.width, styles.max_height = (area.x, area.y), area.width, max(1, area.height)

    def _draw_backdrop(self, canvas: Canvas) -> None:
        if self._backdrop is not None and not is_too_small(*self.app.size):
            canvas.paste(0, 0, self._backdrop.paint(self.app.size))
