"""The list of daily shifts, to play or share."""

from __future__ import annotations

from functools import partial

from textual.app import ComposeResult
from textual.binding import Binding

from capgame.i18n import join_sentences, tr, tr_lazy
from capgame.records.daily import FIRST_DATE, daily_best, format_daily_share, recent_dates, today
from capgame.records.progress import Progress
from capgame.render.actions import SHARE
from capgame.render.canvas import Span
from capgame.render.flow import StyledText, join_styled
from capgame.render.text import pad
from capgame.tui.messages import PlayTonight
from capgame.tui.preferences.keys import bind
from capgame.tui.widgets.clipboard import copy_and_notify
from capgame.tui.widgets.text import Text, stars
from capgame.tui.widgets.text_list import TextList
from capgame.tui.widgets.widget_screen import WidgetScreen
from capgame.views.home import DailyShiftView, daily_shift_views

_DATE_WIDTH, _TITLE_WIDTH, _NIGHT_WIDTH = 16, 28, 9


class TonightScreen(WidgetScreen):
    """Posts `PlayTonight` with the selected date, or `GoHome`."""

    BINDINGS = [
        Binding("enter,p", "choose", tr_lazy("keys.play"), id="tonight.play"),
        bind(SHARE, "share", "tonight.share"),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="tonight.help"),
        Binding("escape,t", "app.home", tr_lazy("keys.home"), id="tonight.back"),
    ]

    def __init__(self, progress: Progress) -> None:
        super().__init__()
        self.rows = TextList("dates", menu=True)
        self._progress = progress
        self._dates = recent_dates((today() - FIRST_DATE).days + 1, today())
        self._introduction = Text(classes="data")
        self._story = Text(classes="data")
        self._lazy_rows = [partial(self._row_text, index) for index in range(len(self._dates))]  # each loads a level

    def _view(self, index: int) -> DailyShiftView:
        return daily_shift_views(self._progress, 1, self._dates[index])[0]

    @property
    def scroll_area(self) -> TextList:
        return self.rows

    def compose_body(self) -> ComposeResult:
        self.update_body()
        yield self._introduction
        yield self.rows
        yield self._story

    def page_title(self) -> str:
        return tr("screens.tonights-shift")

    def _row_text(self, index: int) -> StyledText:
        day = self._view(index)
        date = Span(pad(day.date if index else tr("screens.tonight"), _DATE_WIDTH), "data")
        shift: StyledText = [
            date,
            pad(f"{day.title} ", _TITLE_WIDTH),
            Span(pad(f"{day.night} ", _NIGHT_WIDTH), "muted"),
        ]
        if day.stars is None:
            return [shift, Span("–", "dim")]
        return [shift, stars(day.stars), Span(f" {day.score:>4}", bold=True)]

    def update_body(self) -> None:
        self.rows.show(self._lazy_rows, self.rows.index)
        self._introduction.update(join_sentences(tr("screens.tonight-about"), tr("screens.tonight-apart")))
        day = self._view(self.rows.index)
        moves = tr("screens.moves", count=day.moves) if day.moves else tr("screens.no-moves")
        tries = tr("screens.first-try") if day.tries == 1 else tr("screens.tries", count=day.tries)
        best = "" if day.stars is None else Span(f"{tr('screens.best')}  {moves}{tr('screens.comma')}{tries}", "muted")
        self._story.update(join_styled("\n", (day.story, best)))

    def action_choose(self) -> None:
        self.post_message(PlayTonight(self._dates[self.rows.index]))

    def action_share(self) -> None:
        """Copy the day's result and also show it, because copying cannot be confirmed."""
        day = self._dates[self.rows.index]
        best = daily_best(self._progress, day)
        if best is None:
            self.notify(tr("game.nothing-to-share"), markup=False)
            return
        copy_and_notify(self.app, format_daily_share(day, best))
