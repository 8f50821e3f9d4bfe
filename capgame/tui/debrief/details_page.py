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
from capgame.render.debrief.causes import cause_row, unserved_note, wrong_answers_note
from capgame.render.debrief.other_causes import cause_outcomes_text
from capgame.render.debrief.summary import lesson_text, summary_text
from capgame.render.flow import StyledText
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
    selected_cause: int
    hints_shown: int
    is_tall: bool  # otherwise only the selected cause is explained


class DetailsPage:
    def __init__(self, report: DebriefView, *, lesson_first: bool) -> None:
        self._report, self._lesson_first = report, lesson_first
        self._sections, self._lesson, self._other_causes = (
            Text(id="sections"),
            Text(id="lesson"),
            Text(classes="section"),
        )
        self._causes, self._overview = TextList("causes"), Drawing(lambda _: None, classes="overview")

    def compose(self) -> ComposeResult:
        report = self._report
        yield from (self._lesson, self._sections) if self._lesson_first else (self._sections, self._lesson)
        if report.other_causes:
            yield self._other_causes
        with Horizontal(id="score", classes="section"):
            yield Digits(str(report.score), classes="" if report.stars and report.is_finished else "muted")
            yield Text(details.standing_text(report), id="standing")
            with Vertical():
                yield Drawing(partial(details.draw_final_budgets, report=report))
                yield Text(details.ending_text(report))
        bounds = format_availability_bounds(report.ceilings)
        yield Text(heading(tr("report.served"), bounds), id="served", classes="section")
        yield Drawing(self._draw_availability)
        yield self._causes
        yield Text(heading(tr("screens.the-shift"), tr("screens.served-each-second")), classes="section")
        yield self._overview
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
        self._show_causes(state)

    def _show_causes(self, state: DetailsState) -> None:
        report, index = state.report, state.selected_cause
        cause = report.causes[index] if report.causes else None
        rows: list[StyledText] = [
            heading(tr("report.wrong-answers"), wrong_answers_note(report)),
            *(cause_row(other, cause, brief=not state.is_tall) for other in report.wrong),
            heading(tr("report.not-served"), unserved_note(report)),
            *(cause_row(other, cause, brief=not state.is_tall) for other in report.unanswered),
        ]
        selected = self._cause_rows[index] if report.causes else None
        if self._causes.highlighted not in (None, selected):
            self._causes.call_after_refresh(self._causes.scroll_page_to_highlight)
        self._causes.show(rows, selected, headings=(0, len(report.wrong) + 1))
        self._overview.update(overview(report, cause))

    def cause_at(self, row: int) -> int:
        return self._cause_rows.index(row)

    @property
    def _cause_rows(self) -> list[int]:
        """The row of each cause in the list, which also has two headings."""
        return [index + (1 if cause.is_wrong_answer else 2) for index, cause in enumerate(self._report.causes)]

    def _draw_availability(self, canvas: Canvas) -> int:
        return draw_availability_bar(canvas, 0, 0, canvas.width, self._report.availability_bar)


def _other_causes_text(state: DetailsState) -> StyledText:
    if state.other_causes:
        return cause_outcomes_text(state.other_causes, rewound=state.report.rewound)
    return Span(tr("verdict.causes-waiting" if state.other_causes is None else "verdict.causes-failed"), "muted")
