"""The scrolling container and the scrollbar style that all scrolling widgets share."""

from __future__ import annotations

from textual.containers import VerticalScroll
from textual.message import Message
from textual.scrollbar import ScrollBarRender

SCROLLBAR_CSS = """
    scrollbar-size-vertical: 1;
    scrollbar-color: $cap-link;
    scrollbar-color-hover: $cap-you;
    scrollbar-color-active: $cap-you;
    scrollbar-background: $cap-area;
    scrollbar-background-hover: $cap-area;
    scrollbar-background-active: $cap-area;
"""


class BlankScrollBarRender(ScrollBarRender):
    """Draws only spaces, which work in every render mode and add nothing to a share code copied with the mouse."""

    VERTICAL_BARS = HORIZONTAL_BARS = [" "]


class ScrollArea(VerticalScroll, can_focus=False, inherit_bindings=False):
    """Scrolls by mouse. Its keys are bound by the screen, which handles keys in order and lets players rebind them."""

    DEFAULT_CSS = f"ScrollArea {{ {SCROLLBAR_CSS} }}"

    class OverflowChanged(Message):
        """The contents have become too tall for the area, or fit again."""

    def watch_show_vertical_scrollbar(self, shown: bool) -> None:
        if shown:  # the scrollbar is a widget that Textual creates on first use
            self.vertical_scrollbar.renderer = BlankScrollBarRender  # type: ignore[misc]
        self.post_message(self.OverflowChanged())

    def scroll_lines(self, count: int) -> None:
        self.scroll_relative(y=count, animate=False, immediate=True)

    def scroll_pages(self, count: int) -> None:
        self.scroll_lines(count * (self.size.height - 1))
