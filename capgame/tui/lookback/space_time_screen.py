"""A space-time diagram of the messages that led to a moment, opened from the look-back screen."""

from __future__ import annotations

import asyncio
import sys

from textual.binding import Binding

from capgame.game.past import Moment
from capgame.i18n import tr, tr_lazy
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.charts.space_time import SpaceTimeDiagram, draw_legend
from capgame.render.footer import draw_footer
from capgame.render.screen import draw_too_small_notice, is_too_small
from capgame.tui.engine.past_views import PastViews
from capgame.tui.preferences.keys import bind_pair
from capgame.tui.widgets.drawing_screen import DrawingScreen, ScreenSize
from capgame.values.units import SECOND_US
from capgame.views.playback.space_time import WINDOW_US, SpaceTimeView

DIAGRAM_LOADING_TEXT, DIAGRAM_UNAVAILABLE_TEXT = tr_lazy("game.fetching"), tr_lazy("game.not-fetched")


class SpaceTimeScreen(DrawingScreen, inherit_bindings=False):
    """The messages that prove the latest wrong answer up to `moment`, or, zoomed out, all that precede it."""

    BINDINGS = [
        *bind_pair("↑,← ↓,→", "scroll_time", "space_time.later", tr_lazy("keys.earlier-later"), tr_lazy("keys.time")),
        *bind_pair("{ }", "wrong_answer", "space_time.wrong", tr_lazy("keyhelp.wrong"), tr_lazy("keys.wrong")),
        *bind_pair("- +,=", "zoom", "space_time.zoom", tr_lazy("keyhelp.zoom"), tr_lazy("messages.key-zoom"), by=-1),
        *bind_pair(
            "shift+tab tab", "filter_column", "space_time.node", tr_lazy("keyhelp.column"), tr_lazy("keys.column")
        ),
        Binding("k", "toggle_key_filter", tr_lazy("keys.one-key"), id="space_time.key"),
        *bind_pair(
            ", .", "other_key", "space_time.other_key", tr_lazy("keyhelp.data-key"), tr_lazy("keys.another-key")
        ),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="space_time.help"),
        Binding("escape,enter", "dismiss", tr_lazy("keys.back"), id="space_time.close"),
    ]

    def __init__(self, past_views: PastViews, moment: Moment) -> None:
        super().__init__()
        self._past_views, self.moment = past_views, moment
        self.view: SpaceTimeView | None = None
        self._column_filter = self._key_filter = ""
        self._zoomed_in = True  # on the latest wrong answer, if there is one
        self._first_line = 0  # the topmost visible line of the diagram
        self._last_first_line = 0  # its value when the diagram is scrolled to its end
        self._starts_at_top = False  # where the next view opens, unless it explains a wrong answer
        self._fetched = False  # a request has finished, successfully or not
        self._outdated = asyncio.Event()

    def on_mount(self) -> None:
        self._outdated.set()
        self.run_worker(self._fetch_views(), exit_on_error=False)

    async def _fetch_views(self) -> None:
        while True:
            await self._outdated.wait()
            self._outdated.clear()
            explains = self._zoomed_in and not self._key_filter
            view = await self._past_views.messages(self.moment, explains=explains, key=self._key_filter)
            self.view = view or self.view
            self._first_line = 0 if self._explains or self._starts_at_top else sys.maxsize
            self._fetched, self._starts_at_top = True, False
            self.repaint()

    @property
    def _explains(self) -> bool:
        return self.view is not None and bool(self.view.log.legend)

    def paint(self, size: ScreenSize) -> Canvas:
        canvas = self.render_state().canvas(*size)
        if is_too_small(*size):
            draw_too_small_notice(canvas)
            return canvas
        self._draw_title(canvas)
        draw_footer(canvas, self.render_state(self.footer_keys()))
        if self.view is None:
            canvas.put(1, 2, DIAGRAM_UNAVAILABLE_TEXT if self._fetched else DIAGRAM_LOADING_TEXT, canvas.palette.muted)
            return canvas
        log = self.view.log.touching(self._column_filter) if self._column_filter else self.view.log
        top = 1 + draw_legend(canvas, Rect(1, 1, canvas.width - 2, canvas.height // 3), log)
        area = Rect(1, top, canvas.width - 2, canvas.height - 1 - top)
        diagram = SpaceTimeDiagram(log, area.width)
        self._last_first_line = max(0, diagram.height - area.height + 1)
        self._first_line = min(self._first_line, self._last_first_line)
        diagram.draw(canvas, area, self._first_line)
        return canvas

    def _draw_title(self, canvas: Canvas) -> None:
        palette = canvas.palette
        scope = tr("messages.proof") if self._explains else tr("messages.all-until", at=self.moment.at / SECOND_US)
        filters = " ".join(filter(None, (self._column_filter, self._key_filter)))
        canvas.fill(0, 0, canvas.width, 1, palette.panel)
        canvas.put_spans(
            1,
            0,
            Span(tr("game.space-time") + "  ", palette.text, bold=True),
            Span(scope, palette.text),
            Span("   " + tr("game.only", shown=filters) if filters else "", palette.you),
            bg=palette.panel,
        )

    def key_hint(self, binding: Binding) -> tuple[str, str] | None:
        if self._key_filter and binding.id == "space_time.key":
            return binding.key, tr("keys.all-keys")
        unlisted = "space_time.zoom" if self._key_filter else "space_time.other_key"
        return None if binding.id == unlisted else super().key_hint(binding)

    def action_scroll_time(self, delta: int) -> None:
        """Scroll by a quarter of the screen. Past either end of the recent messages, go on to the adjacent ones."""
        line = max(0, min(self._last_first_line, self._first_line + delta * (self.size.height // 4)))
        moment = self._past_views.past.moment(self.moment.at + delta * WINDOW_US)
        if line == self._first_line and not self._explains and moment != self.moment:
            self.moment, self._zoomed_in, self._starts_at_top = moment, False, delta > 0
            self._outdated.set()
        self._first_line = line
        self.repaint()

    def action_zoom(self, delta: int) -> None:
        """Zoom out to all recent messages, or in on those of the latest wrong answer."""
        self._zoomed_in = delta < 0
        self._show_key("" if self._zoomed_in else self._key_filter)

    def action_filter_column(self, delta: int) -> None:
        """Cycle through showing only one column's messages, and then all of them."""
        names = ["", *(self.view.log.columns if self.view is not None else ())]
        index = names.index(self._column_filter) if self._column_filter in names else 0
        self._column_filter = names[(index + delta) % len(names)]
        self.repaint()

    def action_toggle_key_filter(self) -> None:
        """Toggle showing only one data key, initially that of the wrong answer."""
        keys = self.view.keys if self.view is not None else ()
        self._show_key("" if self._key_filter else next(iter(keys), ""))

    def action_other_key(self, delta: int) -> None:
        keys = self.view.keys if self.view is not None else ()
        if self._key_filter and keys:
            self._show_key(
                keys[((keys.index(self._key_filter) if self._key_filter in keys else 0) + delta) % len(keys)]
            )

    def _show_key(self, key: str) -> None:
        self._key_filter = key
        self._outdated.set()
        self.repaint()

    async def action_wrong_answer(self, delta: int) -> None:
        """Jump to the next or previous wrong answer."""
        wrong = await self._past_views.wrong_answer_times()
        later, earlier = ([at for at in wrong if at * sign > self.moment.at * sign] for sign in (1, -1))
        if nearest := later[:1] if delta > 0 else earlier[-1:]:
            self.moment = self._past_views.past.moment(nearest[0])
            self.action_zoom(-1)

    def on_mouse_scroll_up(self) -> None:
        self.action_scroll_time(-1)

    def on_mouse_scroll_down(self) -> None:
        self.action_scroll_time(1)
