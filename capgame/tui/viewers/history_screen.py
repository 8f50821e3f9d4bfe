"""A viewer for a history checked by `capgame check`, browsable by anomaly or row by row."""

from __future__ import annotations

from textual.binding import Binding

from capgame.checkers.anomaly import Anomaly
from capgame.checkers.explanation.history_cursor import HistoryCursor, operation_keys
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.specs.model import Model
from capgame.checkers.verdict import CheckResult
from capgame.i18n import tr, tr_lazy, tr_term
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.charts.sessions import draw_sessions
from capgame.render.footer import draw_footer
from capgame.render.screen import draw_too_small_notice, is_too_small
from capgame.render.text import clip, first_that_fits, text_width, wrap
from capgame.tui.preferences.keys import bind_pair
from capgame.tui.widgets.drawing_screen import DrawingScreen, ScreenSize

EVENTS_PER_ROW = (1, 2, 5, 10, 50)  # the zoom levels
MIN_VISIBLE_ROWS = 18  # available on the smallest supported terminal
MIN_MESSAGE_ROWS = 2  # reserved for the anomaly's description


class HistoryScreen(DrawingScreen, inherit_bindings=False):
    """Shows the history's sessions as columns. Leaving it exits the app."""

    WIDE_HINTS = frozenset({"history.node", "history.side"})
    BINDINGS = [
        *bind_pair("↑ ↓", "scroll_by", "history.down", tr_lazy("keys.earlier-later"), tr_lazy("keys.scroll")),
        *bind_pair("pageup pagedown", "scroll_by", "history.page", tr_lazy("keyhelp.pages"), by=20),
        *bind_pair("home end", "scroll_by", "history.end", tr_lazy("keyhelp.ends"), by=10**9),
        *bind_pair("{,p },n", "anomaly", "history.wrong", tr_lazy("keyhelp.wrong"), tr_lazy("keys.wrong")),
        Binding(
            "o",
            "toggle_anomaly_filter",
            tr_lazy("keys.only-this"),
            tooltip=tr_lazy("keys.only-the-wrong-answer-s-operations-or-all"),
            id="history.alone",
        ),
        Binding("k", "toggle_key_filter", tr_lazy("keys.one-key"), id="history.key"),
        *bind_pair(", .", "other_key", "history.other_key", tr_lazy("keyhelp.data-key")),
        *bind_pair("shift+tab tab", "filter_node", "history.node", tr_lazy("keyhelp.column"), tr_lazy("keys.one-node")),
        *bind_pair("← →", "sessions", "history.side", tr_lazy("keyhelp.sessions"), tr_lazy("keys.sessions")),
        *bind_pair("- +,=", "zoom", "history.zoom", tr_lazy("keyhelp.zoom"), tr_lazy("keys.zoom"), by=-1),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="history.help"),
        Binding("escape", "app.quit", tr_lazy("keys.leave"), id="history.leave"),
    ]

    def __init__(self, name: str, model: Model, result: CheckResult, history: RecordedHistory) -> None:
        super().__init__()
        self._title, self._model, self._check_result = name, model, result
        self._pager = HistoryCursor(history)
        self._wrong_operations = {anomaly.operations[0] for anomaly in result.anomalies if anomaly.operations}
        self._data_keys = list(dict.fromkeys(key for op in history.operations for key in operation_keys(op) if key))
        self._anomaly_index = 0
        self._key_filter = self._node_filter = ""
        self._anomaly_only = False
        self._first_session = self._zoom = 0
        if result.anomalies:
            self._apply_filters()

    @property
    def _anomaly(self) -> Anomaly | None:
        return self._check_result.anomalies[self._anomaly_index] if self._check_result.anomalies else None

    def paint(self, size: ScreenSize) -> Canvas:
        canvas, selected = self.render_state().canvas(*size), self._anomaly
        if is_too_small(*size):
            draw_too_small_notice(canvas)
            return canvas
        palette = canvas.palette
        canvas.fill(0, 0, canvas.width, 1, palette.panel)
        count = tr("game.operations", count=len(self._pager.recorded.operations))
        shown = tr("game.wrong-together") if self._anomaly_only else self._key_filter or self._node_filter
        filter_label = "   " + tr("game.only", shown=shown) if shown else ""
        x = canvas.put_spans(
            1,
            0,
            Span(
                f"{tr_term(self._check_result.verdict.value)}  ", palette.wrong if selected else palette.ok, bold=True
            ),
            Span(clip(self._title, canvas.width // 3), palette.text, bold=True),
            bg=palette.panel,
        )
        subtitle = first_that_fits(
            canvas.width - 1 - x - text_width(filter_label), f"  {self._model.id}   {count}", f"  {self._model.id}"
        )
        canvas.put_spans(x, 0, Span(subtitle, palette.muted), Span(filter_label, palette.you), bg=palette.panel)
        description = (
            tr(
                "game.nth-wrong",
                place=self._anomaly_index + 1,
                count=len(self._check_result.anomalies),
                sentence=selected.sentence,
            )
            if selected
            else self._check_result.why
        )
        lines = wrap(description, canvas.width - 2, canvas.height // 3)
        for row, line in enumerate(lines, 1):
            canvas.put(1, row, line, palette.wrong if selected else palette.muted)
        message_rows = max(MIN_MESSAGE_ROWS, len(lines))
        area = Rect(1, 1 + message_rows, canvas.width - 2, canvas.height - 2 - message_rows)
        highlighted = selected.operations if selected else ()
        rows = self._pager.rows(area.height - 1, EVENTS_PER_ROW[self._zoom], highlighted)
        self._first_session = max(0, min(self._first_session, len(rows.slice.lanes) - 1))
        draw_sessions(canvas, area, rows, highlighted, self._wrong_operations, self._first_session)
        draw_footer(canvas, self.render_state(self.footer_keys()))
        return canvas

    def action_scroll_by(self, rows: int) -> None:
        self._pager.first = max(0, self._pager.first + rows * EVENTS_PER_ROW[self._zoom])
        self.repaint()

    def action_anomaly(self, delta: int) -> None:
        if self._check_result.anomalies:
            self._anomaly_index = (self._anomaly_index + delta) % len(self._check_result.anomalies)
            self._key_filter = self._anomaly.key if self._key_filter and self._anomaly else self._key_filter
            self._apply_filters()

    def action_toggle_anomaly_filter(self) -> None:
        self._anomaly_only, self._key_filter, self._node_filter = (
            not self._anomaly_only and self._anomaly is not None,
            "",
            "",
        )
        self._apply_filters()

    def action_toggle_key_filter(self) -> None:
        """Toggle showing only one data key, initially that of the selected anomaly."""
        first = self._anomaly.key if self._anomaly else ""
        self._key_filter = "" if self._key_filter else first or next(iter(self._data_keys), "")
        self._node_filter, self._anomaly_only = "", False
        self._apply_filters()

    def action_other_key(self, delta: int) -> None:
        if self._key_filter in self._data_keys:
            self._key_filter = self._data_keys[(self._data_keys.index(self._key_filter) + delta) % len(self._data_keys)]
            self._apply_filters()

    def action_filter_node(self, delta: int) -> None:
        """Cycle through showing only one node's operations, and then all of them."""
        nodes = ["", *self._pager.nodes]
        self._node_filter = nodes[(nodes.index(self._node_filter) + delta) % len(nodes)]
        self._key_filter, self._anomaly_only = "", False
        self._apply_filters()

    def action_sessions(self, delta: int) -> None:
        self._first_session = max(0, self._first_session + delta)
        self.repaint()

    def action_zoom(self, delta: int) -> None:
        self._zoom = max(0, min(len(EVENTS_PER_ROW) - 1, self._zoom + delta))
        self.repaint()

    def _apply_filters(self) -> None:
        """Apply the filters and scroll to the selected anomaly."""
        pager, selected = self._pager, self._anomaly
        if selected is not None and self._anomaly_only:
            pager.show(pager.of(selected))
        elif self._node_filter:
            pager.show(pager.nodes[self._node_filter])
        else:
            pager.show(pager.about(self._key_filter) if self._key_filter else None)
        if selected is not None:
            pager.go_to(selected, MIN_VISIBLE_ROWS * EVENTS_PER_ROW[self._zoom])
        self._first_session = 0
        if self.is_mounted:
            self.repaint()

    def on_mouse_scroll_up(self) -> None:
        self.action_scroll_by(-3)

    def on_mouse_scroll_down(self) -> None:
        self.action_scroll_by(3)
