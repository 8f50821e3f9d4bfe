"""The details of a result: what happened, the lesson, and where each point went."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial

from textual.app import ComposeResult
from textual.containers import Horizontal, Vertical
from textual.widgets import Digits

from capgame.i18n import join_sentences, tr
from capgame.render.canvas import Canvas, Span
from capgame.render.charts.availability import draw_availability_bar, format_availability_bounds
from capgame.render.debrief import details
from capgame.render.debrief.account import item_row
from capgame.render.debrief.other_causes import cause_outcomes_text
from capgame.render.debrief.summary import lesson_text, summary_text
from capgame.render.flow import StyledText, join_styled
from capgame.tui.debrief.parts import overview
from capgame.tui.widgets.drawing import Drawing
from capgame.tui.widgets.text import Text, heading
from capgame.tui.widgets.text_list import TextList
from capgame.views.debrief.other_causes import CauseOutcome
from capgame.views.debrief.trade_off import TradeOffView
from capgame.views.debrief.view import DebriefView


@dataclass(frozen=True, slots=True)
class DetailsState:
    """The analysis so far, and what the player has selected or asked for."""

    report: DebriefView
    trade_off: TradeOffView
    other_causes: Sequence[CauseOutcome] | None  # None while they are played, and empty if that failed
    is_revealed: bool  # the lesson and the better play may be shown
    selected_item: int
    hints_shown: int


class DetailsPage:
    def __init__(self, report: DebriefView, *, lesson_first: bool) -> None:
        self._report, self._lesson_first = report, lesson_first
        self._sections, self._lesson, self._other_causes = (
            Text(id="sections"),
            Text(id="lesson"),
            Text(classes="section"),
        )
        self._items_title = Text(classes="section")
        self._items = TextList("items")
        self._overview = Drawing(lambda _: None, classes="overview")

    def compose(self) -> ComposeResult:
        report = self._report
        if self._lesson_first:
            yield self._lesson
        yield from (self._sections, self._items_title, self._items)
        yield Text(heading(tr("screens.the-shift")), classes="section")
        yield self._overview
        if not self._lesson_first:
            yield self._lesson
        if report.other_causes:
            yield self._other_causes
        with Horizontal(id="score", classes="section"):
            yield Digits(str(report.score), classes="" if report.stars and report.is_finished else "muted")
            yield Text(details.standing_text(report), id="standing")
            with Vertical():
                yield Drawing(partial(details.draw_final_budgets, report=report))
        bounds = format_availability_bounds(report.ceilings)
        yield Text(heading(tr("report.served"), bounds), id="served", classes="section")
        yield Drawing(self._draw_availability)
        counted = heading(tr("report.counted"), tr("report.asked", offered=report.offered))
        yield Text(counted, "\n", details.totals_text(report), classes="section")
        yield Text(bounds, id="bounds", classes="muted")

    def show(self, state: DetailsState) -> None:
        report, view = state.report, state.trade_off
        advice = join_sentences(view.third_star, view.advice if state.is_revealed else "")
        self._sections.update(summary_text(report, advice, state.hints_shown))
        self._lesson.update(lesson_text(report.lesson) if state.is_revealed else Span(tr("tradeoff.hidden"), "muted"))
        self._lesson.display = any(report.lesson) and report.is_finished
        self._other_causes.update(heading(tr("verdict.causes-title")), "\n", _other_causes_text(state))
        self._show_items(report, state.selected_item)

    def _show_items(self, report: DebriefView, selected: int) -> None:
        rows = [
            item_row(view, report.examples[index], is_selected=index == selected)
            for index, view in enumerate(report.items)
        ]
        if self._items.highlighted not in (None, selected):
            self._items.call_after_refresh(self._items.scroll_page_to_highlight)
        self._items.show(rows, selected if rows else None)
        self._items.display = bool(rows)
        note = "" if rows else report.account_placeholder or tr("report.none")
        self._items_title.update(join_styled("\n", (heading(tr("report.cost")), note)))
        self._overview.update(overview(report, report.items[selected : selected + 1]))

    def _draw_availability(self, canvas: Canvas) -> int:
        return draw_availability_bar(canvas, 0, 0, canvas.width, self._report.availability_bar)


def _other_causes_text(state: DetailsState) -> StyledText:
    if state.other_causes:
        return cause_outcomes_text(state.other_causes, rewound=state.report.rewound)
    return Span(tr("verdict.causes-waiting" if state.other_causes is None else "verdict.causes-failed"), "muted")
