"""Scrolling for one rectangle of a page that is otherwise a single canvas."""

from __future__ import annotations

from capgame.render.canvas import ScrollRegion
from capgame.tui.widgets.canvas_widget import CanvasWidget
from capgame.tui.widgets.scrolling import ScrollArea


class ScrollPane(ScrollArea):
    """Covers the region that a renderer marked with `Canvas.paste_scrollable`, and is hidden while there is none.

    A `DrawingScreen` composes it after its page, and calls `show` with the `scroll_region` of each canvas it paints.
    """

    DEFAULT_CSS = """
    ScrollPane { position: absolute; background: $background; }
    ScrollPane > CanvasWidget { position: relative; }
    """

    def __init__(self) -> None:
        self._contents = CanvasWidget("pane-contents")
        super().__init__(self._contents)
        self.display = False

    def show(self, region: ScrollRegion | None) -> None:
        self.display = region is not None
        if region is None:
            return
        rect, contents = region
        self.styles.offset = rect.x, rect.y
        self.styles.width, self.styles.height = rect.width + 1, rect.height  # one more column for the scrollbar
        self._contents.place(0, 0, contents.width, contents.height)
        self._contents.show(contents)
