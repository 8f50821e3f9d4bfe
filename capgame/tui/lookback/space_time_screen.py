"""A space-time diagram of the messages and operations that led to a moment, opened from the look-back screen."""

from __future__ import annotations

import asyncio
from contextlib import suppress

from textual.binding import Binding

from capgame.i18n import tr, tr_lazy
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.charts.space_time import ZOOM_STEPS_US, draw_space_time
from capgame.render.footer import draw_key_hints
from capgame.render.screen import WIDE_COLUMNS, draw_too_small_notice, is_too_small
from capgame.rewind.past import Moment
from capgame.rewind.space_time import SpaceTimeView
from capgame.tui.engine.past_views import PastViews
from capgame.tui.engine.workers import KeeperUnavailable
from capgame.tui.preferences.keys import BACK_KEY, HELP_KEY, KeyHints
from capgame.tui.widgets.page_screen import PageScreen, ScreenSize
from capgame.values.units import SECOND_US

DIAGRAM_KEYS: KeyHints = (
    ("↑↓", tr_lazy("keys.earlier-later")),
    ("{}", tr_lazy("keys.wrong-answer")),
    ("- +", tr_lazy("keys.zoom")),
    ("tab", tr_lazy("keys.one-column")),
    ("k", tr_lazy("keys.one-key")),
    BACK_KEY,
    HELP_KEY,
)
DIAGRAM_KEYS_BRIEF: KeyHints = (
    ("↑↓", tr_lazy("keys.time")),
    ("{}", tr_lazy("keys.wrong")),
    ("- +", tr_lazy("keys.zoom")),
    ("tab", tr_lazy("keys.column")),
    ("k", tr_lazy("keys.one-key")),
    BACK_KEY,
    HELP_KEY,
)
KEY_FILTER_KEYS: KeyHints = (
    ("k", tr_lazy("keys.all-keys")),
    (",.", tr_lazy("keys.another-key")),
)  # replaces the `k` hint while only one key is shown
NON_DIAGRAM_ROWS = 6
DIAGRAM_LOADING_TEXT, DIAGRAM_UNAVAILABLE_TEXT = tr_lazy("game.fetching"), tr_lazy("game.not-fetched")


class SpaceTimeScreen(PageScreen, inherit_bindings=False):
    """The diagram. Time runs downwards, and `moment` is at the bottom."""

    BINDINGS = [
        Binding("up,left", "scroll_time(-1)", tr_lazy("keys.earlier"), id="space_time.earlier"),
        Binding("down,right", "scroll_time(1)", tr_lazy("keys.later"), id="space_time.later"),
        Binding("minus", "zoom(1)", tr_lazy("keys.more-time"), id="space_time.out"),
        Binding("plus,equals_sign", "zoom(-1)", tr_lazy("keys.less-time"), id="space_time.in"),
        Binding("tab", "filter_column(1)", tr_lazy("keys.only-the-next-column"), id="space_time.next"),
        Binding("shift+tab", "filter_column(-1)", tr_lazy("keys.only-the-previous-column"), id="space_time.previous"),
        Binding("k", "toggle_key_filter", tr_lazy("keys.one-key-of-the-data-or-all"), id="space_time.key"),
        Binding("full_stop", "other_key(1)", tr_lazy("keys.only-the-next-key"), id="space_time.next_key"),
        Binding("comma", "other_key(-1)", tr_lazy("keys.only-the-previous-key"), id="space_time.previous_key"),
        Binding(
            "left_curly_bracket", "wrong_answer(-1)", tr_lazy("keys.previous-wrong-answer"), id="space_time.last_wrong"
        ),
        Binding(
            "right_curly_bracket", "wrong_answer(1)", tr_lazy("keys.next-wrong-answer"), id="space_time.next_wrong"
        ),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="space_time.help"),
        Binding("escape,enter", "dismiss", tr_lazy("keys.back"), id="space_time.close"),
    ]

    def __init__(self, past_views: PastViews, moment: Moment) -> None:
        super().__init__()
        self._past_views, self.moment = past_views, moment
        self.view: SpaceTimeView | None = None
        self._column_filter = self._key_filter = ""
        self._zoom = ZOOM_STEPS_US.index(10_000)
        self._fit_pending = False  # zoom to fit once the next view arrives
        self._fetched = False  # a request has finished, successfully or not
        self._outdated = asyncio.Event()

    def on_mount(self) -> None:
        self._outdated.set()
        self.run_worker(self._fetch_views(), exit_on_error=False)

    async def _fetch_views(self) -> None:
        while True:
            await self._outdated.wait()
            self._outdated.clear()
            since = max(0, self.moment.at - self.size.height * ZOOM_STEPS_US[self._zoom])
            with suppress(KeeperUnavailable):
                self.view = await self._past_views.messages(self.moment, since, self._key_filter) or self.view
            self._fetched = True
            if self._fit_pending:
                self._fit_pending = False
                self._zoom_to_fit()
            self.repaint()

    def _zoom_to_fit(self) -> None:
        """Zoom out until everything that led to the wrong answer is visible, if any zoom level allows it."""
        span = 0 if self.view is None or not self.view.wrong else self.moment.at - self.view.proof_start_us
        zooms = (
            index for index, step in enumerate(ZOOM_STEPS_US) if step * (self.size.height - NON_DIAGRAM_ROWS) >= span
        )
        zoom = max(self._zoom, next(zooms, 0))
        if zoom != self._zoom:
            self.action_zoom(zoom - self._zoom)

    def paint(self, size: ScreenSize) -> Canvas:
        canvas, view = self.render_state().canvas(*size), self.view
        if is_too_small(*size):
            draw_too_small_notice(canvas)
            return canvas
        palette = canvas.palette
        canvas.fill(0, 0, canvas.width, 1, palette.panel)
        step, until = (
            tr("game.per-row", ms=ZOOM_STEPS_US[self._zoom] // 1000),
            tr("game.until", at=self.moment.at / SECOND_US) + "   ",
        )
        canvas.put_spans(
            1,
            0,
            Span(tr("game.space-time") + "  ", palette.text, bold=True),
            Span(until, palette.text),
            Span(step, palette.muted),
            Span("   " + tr("game.only", shown=self._key_filter) if self._key_filter else "", palette.you),
            bg=palette.panel,
        )
        footer, keys = (
            self.render_state().canvas(canvas.width, 1),
            DIAGRAM_KEYS if canvas.width >= WIDE_COLUMNS else DIAGRAM_KEYS_BRIEF,
        )
        draw_key_hints(
            footer,
            tuple(
                key for hint in keys for key in (KEY_FILTER_KEYS if self._key_filter and hint[0] == "k" else (hint,))
            ),
        )
        canvas.paste(0, canvas.height - 1, footer)
        if view is None:
            canvas.put(1, 2, DIAGRAM_UNAVAILABLE_TEXT if self._fetched else DIAGRAM_LOADING_TEXT, palette.muted)
        else:
            area = Rect(1, 1, canvas.width - 2, canvas.height - 2)
            draw_space_time(canvas, area, view, self.render_state(), ZOOM_STEPS_US[self._zoom], self._column_filter)
        return canvas

    def action_scroll_time(self, delta: int) -> None:
        """Scroll by half a screen."""
        half = ZOOM_STEPS_US[self._zoom] * (self.size.height - 4) // 2
        self.moment = self._past_views.past.moment(self.moment.at + delta * half)
        self._outdated.set()
        self.repaint()

    def action_zoom(self, delta: int) -> None:
        self._zoom = max(0, min(len(ZOOM_STEPS_US) - 1, self._zoom + delta))
        self._outdated.set()
        self.repaint()

    def action_filter_column(self, delta: int) -> None:
        """Cycle through showing only one column's messages, and then all of them."""
        names = ["", *(self.view.columns if self.view is not None else ())]
        self._column_filter = names[(names.index(self._column_filter) + delta) % len(names)]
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
        """Jump to the next or previous wrong answer, placing it at the bottom."""
        with suppress(KeeperUnavailable):
            wrong = await self._past_views.wrong_answer_times()
            later, earlier = ([at for at in wrong if at * sign > self.moment.at * sign] for sign in (1, -1))
            if nearest := later[:1] if delta > 0 else earlier[-1:]:
                self.moment, self._fit_pending = self._past_views.past.moment(nearest[0]), True
                self._outdated.set()
                self.repaint()

    def on_mouse_scroll_up(self) -> None:
        self.action_scroll_time(-1)

    def on_mouse_scroll_down(self) -> None:
        self.action_scroll_time(1)
