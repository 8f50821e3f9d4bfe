"""The three pages of the debrief screen. Each is composed when it is opened, and updated as the analysis arrives."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import Enum
from functools import partial

from textual.app import ComposeResult
from textual.containers import Horizontal, Vertical
from textual.widgets import Digits

from capgame.game.headless import RunChoices
from capgame.i18n import join_sentences, tr
from capgame.render.canvas import Canvas, Span
from capgame.render.charts.availability import draw_availability_bar, format_availability_bounds
from capgame.render.debrief import details, trade_off
from capgame.render.debrief.causes import cause_row, unserved_note, wrong_answers_note
from capgame.render.debrief.lanes import draw_lanes
from capgame.render.debrief.outcome import draw_outcome
from capgame.render.debrief.summary import describe_events, lesson_text, summary_text
from capgame.render.flow import StyledText, join_styled
from capgame.tui.debrief.parts import overview
from capgame.tui.widgets.drawing import Drawing
from capgame.tui.widgets.text import Text, heading
from capgame.tui.widgets.text_list import TextList
from capgame.views.debrief.outcome import Outcome, on_one_scale
from capgame.views.debrief.plays import PlayPoint
from capgame.views.debrief.trade_off import TradeOffView
from capgame.views.debrief.view import DebriefView


class DebriefPage(Enum):
    TRADE_OFF = "trade-off"
    SUMMARY = "summary"
    DETAILS = "details"


@dataclass(frozen=True, slots=True)
class PageState:
    """The analysis so far, and what the player has selected or asked for."""

    report: DebriefView
    trade_off: TradeOffView
    selected_play: PlayPoint | None = None
    selected_cause: int = 0
    hints_shown: int = 0
    is_tall: bool = True  # otherwise only the selected cause is explained
    outcomes: Mapping[RunChoices, Outcome | None] = field(default_factory=dict)

    @property
    def pictured_plays(self) -> tuple[PlayPoint, ...]:
        """The player's run, and the play that the table marks or else the first with another strategy."""
        view = self.trade_off
        if view.yours.result.stopped_us is not None:
            return ()
        others = (play for play in view.rows if play.name != view.yours.name and not view.pending)
        marked = view.compared_play(None) if view.lanes(None) and not view.pending else None
        other = self.selected_play or marked or next(others, None)
        return (view.yours, other) if other else (view.yours,)


class TradeOffPage:
    """The outcome as a picture, the diagnosis, the decision with most to gain, other plays, and the lesson."""

    def __init__(self) -> None:
        self._headline, self._lanes = Text(id="headline"), Drawing(lambda _: None, id="lanes")
        self._pictures = Drawing(lambda _: None, id="own-picture"), Drawing(lambda _: None, id="other-picture")
        self._outcome, self._mistake = Text(id="outcome"), Text(id="mistake")
        self._chart, self._head, self._table = Drawing(lambda _: None, id="runs"), Text(id="head"), TextList("plays")
        self._hidden, self._theorem, self._lesson = Text(id="hidden"), Text(id="theorem"), Text(id="lesson")

    def compose(self) -> ComposeResult:
        yield Horizontal(*self._pictures, id="pictures")
        yield self._headline
        yield self._outcome
        yield self._mistake
        yield self._lanes
        yield Horizontal(self._chart, Vertical(self._head, self._table, self._hidden, id="table"), id="trade-off")
        yield self._theorem
        yield self._lesson

    def show(self, state: PageState) -> None:
        report, view, selected = state.report, state.trade_off, state.selected_play
        self._headline.update(trade_off.headline_text(report, view))
        self._headline.display = bool(self._headline.plain)
        self._headline.set_class(view.distinction is not None, "distinction")
        self._lanes.update(partial(draw_lanes, report=report, lanes=view.lanes(selected)))
        self._lanes.display = bool(view.lanes(selected))
        self._show_pictures(state)
        self._outcome.update(trade_off.outcome_text(report, view))
        self._mistake.update(
            Span(tr("balance.working"), "muted") if view.pending else view.mistake or view.brief_advice
        )
        self._mistake.display = bool(self._mistake.plain)
        self._chart.update(partial(trade_off.draw_plays, report=report, view=view, selected=selected))
        self._head.update(trade_off.table_head(view))
        rows = (trade_off.table_row(report, view, point, selected) for point in view.rows)
        self._table.show(rows, view.rows.index(selected) if selected in view.rows else None)
        notes = trade_off.earlier_legend(view), "" if view.reveals_plays else tr("tradeoff.hidden")
        self._hidden.update(join_styled("\n", notes))
        self._hidden.display = any(notes)
        events = "" if view.reveals_plays or report.diagnosis or not report.summary else describe_events(report)
        self._theorem.update(join_sentences(view.third_star, events, view.theorem))
        self._lesson.update(report.lesson.with_rule)
        self._lesson.display = bool(report.lesson.with_rule) and view.reveals_plays and report.is_finished

    def _show_pictures(self, state: PageState) -> None:
        plays = state.pictured_plays
        for drawing in self._pictures:
            drawing.display = bool(plays)
            drawing.update(lambda _: None)
        outcomes = on_one_scale([state.outcomes.get(play.choices) for play in plays])
        for drawing, play, outcome in zip(self._pictures, plays, outcomes, strict=False):
            title = tr("copies.yours", offer=play.name) if play is plays[0] else play.name
            drawing.update(partial(draw_outcome, title=title, outcome=outcome))


class SummaryPage:
    def __init__(self) -> None:
        self._sections, self._lesson = Text(id="sections"), Text(id="whole-lesson")
        self._overview = Drawing(lambda _: None, classes="overview")

    def compose(self) -> ComposeResult:
        yield self._sections
        yield self._lesson
        yield _overview_heading()
        yield self._overview

    def show(self, state: PageState) -> None:
        report, view = state.report, state.trade_off
        self._sections.update(summary_text(report, join_sentences(view.mistake, view.advice), state.hints_shown))
        self._lesson.update(lesson_text(report.lesson))
        self._lesson.display = bool(self._lesson.plain) and view.reveals_plays and report.is_finished
        self._overview.update(overview(report))


class DetailsPage:
    """Score and budgets, who could have served the requests, the causes, the timeline and the totals."""

    def __init__(self, report: DebriefView) -> None:
        self._report = report
        self._causes, self._overview = TextList("causes"), Drawing(lambda _: None, classes="overview")

    def compose(self) -> ComposeResult:
        report = self._report
        with Horizontal(id="score"):
            yield Digits(str(report.score), classes="" if report.stars and report.is_finished else "muted")
            yield Text(details.standing_text(report), id="standing")
            with Vertical():
                yield Drawing(partial(details.draw_final_budgets, report=report))
                yield Text(details.ending_text(report))
        bounds = format_availability_bounds(report.ceilings)
        yield Text(heading(tr("report.served"), bounds), id="served", classes="section")
        yield Drawing(self._draw_availability)
        yield self._causes
        yield _overview_heading()
        yield self._overview
        counted = heading(tr("report.counted"), tr("report.asked", offered=report.offered))
        yield Text(counted, "\n", details.totals_text(report), classes="section")
        yield Text(bounds, id="bounds", classes="muted")

    def show(self, state: PageState) -> None:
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


def _overview_heading() -> Text:
    return Text(heading(tr("screens.the-shift"), tr("screens.served-each-second")), classes="section")
