"""The page with the servers' own logs."""

from __future__ import annotations

from functools import lru_cache

from textual.binding import Binding

from capgame.i18n import tr, tr_lazy
from capgame.render.canvas import Canvas, ClickTarget, Span
from capgame.render.screen import draw_page
from capgame.render.text import hard_wrap, to_printable
from capgame.tui.engine.server_run import ServerRun
from capgame.tui.preferences.keys import BACK_KEY
from capgame.tui.widgets.drawing_screen import DrawingScreen, ScreenSize
from capgame.values.units import format_clock

LOG_KEY = ("l", tr_lazy("servers.key-log"))
KEYS = (("←→", tr_lazy("servers.key-node")), ("↑↓", tr_lazy("keys.scroll")), BACK_KEY)
REFRESH_S = 0.5
MAX_LINE_LENGTH = 2_000  # wrapping a huge line would stall the runner
FRAME_ROWS = 3  # the title, the tabs and the footer


class LogScreen(DrawingScreen, inherit_bindings=False):
    """Follows the end of one node's log. While it is scrolled back, the text stays as it is."""

    BINDINGS = [
        Binding("escape,l", "dismiss", tr_lazy("keys.close"), id="log.close"),
        Binding("left,shift+tab", "select(-1)", tr_lazy("keys.previous-focus"), id="log.previous"),
        Binding("right,tab", "select(1)", tr_lazy("servers.key-node"), id="log.next"),
        Binding("up,k", "scroll_back(1)", tr_lazy("keys.up"), id="log.up"),
        Binding("down,j", "scroll_back(-1)", tr_lazy("keys.down"), id="log.down"),
        Binding("pageup", "scroll_back(20)", tr_lazy("keys.page-up"), id="log.page_up"),
        Binding("pagedown", "scroll_back(-20)", tr_lazy("keys.page-down"), id="log.page_down"),
        Binding("home", "scroll_back(100000)", tr_lazy("keys.to-the-top"), id="log.top"),
        Binding("end", "scroll_back(-100000)", tr_lazy("keys.to-the-end"), id="log.end"),
    ]

    def __init__(self, run: ServerRun, node: str = "") -> None:
        super().__init__()
        assert run.session is not None
        self._run, self._session = run, run.session
        self._names = tuple(run.session.logs)
        self._selected = node or self._names[0]
        self._text = ""
        self._rows_back = 0

    def on_mount(self) -> None:
        self.set_interval(REFRESH_S, self.repaint)

    def paint(self, size: ScreenSize) -> Canvas:
        if self._rows_back <= 0:
            self._text = self._run.read_log(self._selected)
        title = tr("servers.log-title", node=self._selected, server=self._session.server)
        return draw_page(size, title, self.render_state(KEYS), self._draw)

    def _draw(self, canvas: Canvas) -> None:
        palette, height = canvas.palette, canvas.height - FRAME_ROWS
        if self._run.stopped_us is None and not self._run.ended and self._session.now:
            clock = tr("servers.still-running", at=format_clock(self._session.now, tenths=False))
            canvas.put_right(canvas.width - 2, 0, Span(clock, palette.you, bold=True), bg=palette.panel)
        x = 1
        for node in self._names:
            label, colour = (f"[{node}]", palette.you) if node == self._selected else (f" {node} ", palette.muted)
            x = canvas.put(x, 1, label, colour, bold=True, meta=("node", node)) + 1
        rows = _last_rows(self._text, canvas.width - 2, height + max(0, self._rows_back))
        self._rows_back = max(0, len(rows) - height)
        for y, row in enumerate(rows[:height], 2):
            canvas.put(1, y, row, palette.data)

    def action_select(self, delta: int) -> None:
        self._show_node(self._names[(self._names.index(self._selected) + delta) % len(self._names)])

    def handle_click(self, target: ClickTarget, clicks: int) -> None:  # noqa: ARG002 (one click is enough)
        self._show_node(target[1])

    def _show_node(self, node: str) -> None:
        self._selected, self._rows_back = node, 0
        self.repaint()

    def action_scroll_back(self, rows: int) -> None:
        self._rows_back += rows
        self.repaint()

    def on_mouse_scroll_up(self) -> None:
        self.action_scroll_back(3)

    def on_mouse_scroll_down(self) -> None:
        self.action_scroll_back(-3)


def _last_rows(text: str, width: int, count: int) -> list[str]:
    """Return up to `count` rows from the end of a log, wrapping no more lines than that takes."""
    rows: list[str] = []
    for line in reversed(text.split("\n")):
        if len(rows) >= count:
            break
        rows[:0] = _wrap_line(line[:MAX_LINE_LENGTH], width)
    return rows[-count:]


@lru_cache(maxsize=1024)
def _wrap_line(line: str, width: int) -> tuple[str, ...]:
    return tuple(hard_wrap(to_printable(line.rstrip("\r").expandtabs()), width))
