"""The list of daily shifts, to play or share."""

from __future__ import annotations

from textual.app import ComposeResult
from textual.binding import Binding

from capgame.i18n import join_sentences, tr, tr_lazy
from capgame.records.daily import FIRST_DATE, daily_best, format_daily_share, recent_dates, today
from capgame.records.progress import Progress
from capgame.render.canvas import Canvas
from capgame.render.home.daily_shifts import draw_daily_shift_row
from capgame.tui.messages import PlayTonight
from capgame.tui.preferences.keys import HELP_KEY, HOME_KEY, SHARE_KEY, KeyHints
from capgame.tui.widgets.canvas_block import Paragraph
from capgame.tui.widgets.clipboard import copy_and_notify
from capgame.tui.widgets.list_screen import ListScreen
from capgame.views.home import DailyShiftView, daily_shift_views

KEYS: KeyHints = (("↵", tr_lazy("keys.play")), ("↑↓", tr_lazy("keys.another-day")), SHARE_KEY, HOME_KEY, HELP_KEY)


class TonightScreen(ListScreen):
    """Posts `PlayTonight` with the selected date, or `GoHome`."""

    BINDINGS = [
        Binding("enter,p", "choose", tr_lazy("keys.play"), id="tonight.play"),
        Binding("y", "share", tr_lazy("keys.share"), id="tonight.share"),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="tonight.help"),
        Binding("escape,t", "app.home", tr_lazy("keys.home"), id="tonight.back"),
    ]

    def __init__(self, progress: Progress) -> None:
        super().__init__()
        self._progress = progress
        self._dates = recent_dates((today() - FIRST_DATE).days + 1, today())
        self._introduction = Paragraph(id="introduction")
        self._story = Paragraph(id="story")
        self.rows.set_rows(len(self._dates))

    def _view(self, index: int) -> DailyShiftView:
        return daily_shift_views(self._progress, 1, self._dates[index])[0]

    def compose_body(self) -> ComposeResult:
        yield self._introduction
        yield self.rows
        yield self._story

    def page_title(self) -> str:
        return tr("screens.tonights-shift")

    def footer_keys(self) -> KeyHints:
        return KEYS

    def draw_row(self, canvas: Canvas, index: int) -> None:
        draw_daily_shift_row(canvas, self._view(index), is_today=index == 0)

    def show_highlighted(self) -> None:
        super().show_highlighted()
        self._introduction.update(join_sentences(tr("screens.tonight-about"), tr("screens.tonight-apart")))
        self._story.update(self._view(self.rows.index).story)

    def action_choose(self) -> None:
        self.post_message(PlayTonight(self._dates[self.rows.index]))

    def action_share(self) -> None:
        """Copy the day's result and also show it, because copying cannot always be confirmed."""
        day = self._dates[self.rows.index]
        best = daily_best(self._progress, day)
        if best is None:
            self.notify(tr("game.nothing-to-share"), markup=False)
            return
        self.app.run_worker(copy_and_notify(self.app, format_daily_share(day, best)))
