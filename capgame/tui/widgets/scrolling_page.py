"""Screens that show a page of any height in a scrolling container."""

from __future__ import annotations

from collections.abc import Awaitable, Callable

from textual.app import ComposeResult
from textual.binding import Binding
from textual.widget import Widget

from capgame.i18n import tr_lazy
from capgame.render.canvas import Canvas
from capgame.render.state import RenderState
from capgame.tui.preferences.keys import BACK_KEY, KeyHints
from capgame.tui.widgets.canvas_block import CanvasBlock
from capgame.tui.widgets.framed_screen import FramedScreen
from capgame.tui.widgets.scrolling import ScrollArea

PagePainter = Callable[[int, RenderState], Canvas]  # paints a page of any height at the given width

BASE_STACK_DEPTH = 2  # Textual's default screen plus our first one
SCROLL_KEY = ("↑↓", tr_lazy("keys.scroll"))


class ScrollScreen(FramedScreen, inherit_bindings=False):
    """Scrolls the page that subclasses paint in `paint_page`, or else the widget `contents`."""

    BINDINGS = [
        Binding("up,k", "scroll_lines(-1)", tr_lazy("keys.up"), id="page.up"),
        Binding("down,j", "scroll_lines(1)", tr_lazy("keys.down"), id="page.down"),
        Binding("pageup", "scroll_pages(-1)", tr_lazy("keys.page-up"), id="page.page_up"),
        Binding("pagedown", "scroll_pages(1)", tr_lazy("keys.page-down"), id="page.page_down"),
        Binding("home", "scroll_pages(-1000)", tr_lazy("keys.to-the-top"), id="page.top"),
        Binding("end", "scroll_pages(1000)", tr_lazy("keys.to-the-end"), id="page.end"),
    ]

    def __init__(self, name: str = "", contents: Widget | None = None) -> None:
        super().__init__(name)
        self.scroll_area = ScrollArea(CanvasBlock(self.paint_page, "contents") if contents is None else contents)

    def paint_page(self, width: int) -> Canvas:
        raise NotImplementedError

    def compose_body(self) -> ComposeResult:
        yield self.scroll_area

    def on_mount(self) -> None:
        self.watch(self.scroll_area, "show_vertical_scrollbar", self.repaint_frame, init=False)

    @property
    def scroll_keys(self) -> KeyHints:
        """The footer's hint for scrolling, if the page is taller than the screen."""
        return (SCROLL_KEY,) if self.scroll_area.show_vertical_scrollbar else ()

    def action_scroll_lines(self, count: int) -> None:
        self.scroll_area.scroll_lines(count)

    def action_scroll_pages(self, count: int) -> None:
        self.scroll_area.scroll_pages(count)


class ScrollingPageScreen(ScrollScreen):
    """A page that opens over another screen.

    `on_open` runs in the background once it opens, and may replace the page with `show`.
    """

    BINDINGS = [
        Binding("escape,enter,space,question_mark", "dismiss", tr_lazy("keys.close"), id="page.close"),
        Binding("v", "extra", tr_lazy("keys.look-at-it"), id="page.take_up"),
    ]

    def __init__(
        self,
        name: str,
        title: str,
        page: PagePainter,
        on_open: Callable[[ScrollingPageScreen], Awaitable[None]] | None = None,
    ) -> None:
        super().__init__(name)
        self._title, self._painter, self._on_open = title, page, on_open
        self._extra_action: tuple[str, Callable[[], None]] | None = None  # the label and callback of `v`

    def on_mount(self) -> None:
        if self._on_open is not None:
            self.run_worker(self._on_open(self), exit_on_error=False)

    def page_title(self) -> str:
        return self._title

    def footer_keys(self) -> KeyHints:
        extra_keys = () if self._extra_action is None else (("v", self._extra_action[0]),)
        return (*extra_keys, *self.scroll_keys, BACK_KEY)

    def paint_page(self, width: int) -> Canvas:
        return self._painter(width, self.render_state())

    def show(self, title: str, page: PagePainter) -> None:
        self._title, self._painter = title, page
        self.repaint()

    def set_extra_action(self, label: str, callback: Callable[[], None]) -> None:
        """Offer an action on the `v` key."""
        self._extra_action = label, callback

    async def action_dismiss(self, result: None = None) -> None:
        """Close the page, or exit the app if no screen is below it."""
        if len(self.app.screen_stack) > BASE_STACK_DEPTH:
            await super().action_dismiss(result)
        else:
            self.app.exit(0)

    def action_extra(self) -> None:
        if self._extra_action is not None:
            self._extra_action[1]()
