"""The choice page of a drill: the map, the table of scenarios, the selected one's account, and the strategies."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from textual.app import ComposeResult

from capgame.i18n import tr
from capgame.render.briefing.design_map import DesignCursor, draw_design_map
from capgame.render.briefing.scenario_table import ScenarioTable, draw_scenario_table
from capgame.render.canvas import Canvas, Span
from capgame.render.debrief.account import draw_main_reason
from capgame.render.flow import COLUMN, StyledText, join_styled
from capgame.render.timeline.forecast import draw_forecast
from capgame.render.timeline.result import draw_shift_overview, least_overview_height
from capgame.tui.briefing.choice import ChoicePage
from capgame.tui.widgets.drawing import Drawing
from capgame.tui.widgets.text import Text
from capgame.views.account.items import ItemView
from capgame.views.briefing.chooser import ProductChoice
from capgame.views.briefing.design import DesignView
from capgame.views.debrief.view import DebriefView
from capgame.views.drill import RunbookEntry
from capgame.views.forecast.view import ForecastView


class DrillPage(ChoicePage):
    """It has the class `-tested` while it shows a scenario's result. A short screen then hides the other strategies."""

    def __init__(self, story: str, product: ProductChoice) -> None:
        super().__init__(story, product)
        self.add_class("-design")
        self._table = Drawing(lambda _: 0, id="scenarios")
        self._runbook = Text(id="runbook")
        self._lesson = Text(id="lesson")
        self._reason = Drawing(lambda _: None, id="reason")
        self._night = Drawing(lambda _: None, id="night")
        self._report: DebriefView | None = None
        self._marked: list[ItemView] = []

    def compose(self) -> ComposeResult:
        yield from (self._story, self._map, self._table, self._runbook, self._lesson, self._reason)
        yield from (self._night, self._forecast, self._heading, *self._rows, self._notes)

    def show_map(self, design: DesignView, cursor: DesignCursor) -> None:
        self._map.update(partial(draw_design_map, view=design, cursor=cursor))

    def show_table(self, table: ScenarioTable) -> None:
        self._table.update(partial(draw_scenario_table, table=table))
        self.set_class(any(row.result for row in table.rows), "-has-results")
        entries = table.rows[table.selected].runbook
        self._runbook.display = bool(entries)
        self._runbook.update(_runbook_text(entries))

    def show_forecast(self, forecast: ForecastView | None) -> None:
        """Show the selected scenario's faults, as long as it has no result."""
        self.remove_class("-tested")
        self._forecast.update(partial(draw_forecast, forecast=forecast) if forecast else lambda _: 0)

    def show_result(self, report: DebriefView | None, lesson: StyledText, *, is_tall: bool) -> None:
        """Show the selected scenario's timeline and main reason, or a `lesson` in place of the reason.

        `report` is None while the scenario is being played.
        """
        self.add_class("-tested")
        is_changed = report != self._report or bool(lesson) != self.has_class("-solved")
        self.set_class(bool(lesson), "-solved")
        self._lesson.update(lesson)
        if report is not None:  # on a short screen, the reason needs the spare rows more
            self._night.styles.max_height = None if is_tall else least_overview_height(report)
        if is_changed:
            self._report = report
            self._marked = []
            self._reason.update(self._draw_reason)
            self._night.update(self._draw_night)

    def _draw_reason(self, canvas: Canvas) -> None:
        """Draw the account, and have the timeline mark only the items for which there was room."""
        shown: list[ItemView] = []
        if self._report is not None and not self.has_class("-solved"):  # it may be drawn once more before it is hidden
            shown = draw_main_reason(canvas, self._report)
        if shown != self._marked:
            self._marked = shown
            self._night.call_later(self._night.update)

    def _draw_night(self, canvas: Canvas) -> None:
        if self._report is not None:
            draw_shift_overview(canvas, self._report, self._marked)


def _runbook_text(entries: Sequence[RunbookEntry]) -> StyledText:
    moves = []
    for entry in entries:
        warning = Span(f" ! {entry.warning}", "fault") if entry.warning else ""
        moves.append([Span(f"▲ {entry.text}", "you"), warning])
    return [Span(tr("drill.runbook"), "muted"), COLUMN, join_styled("  ", moves)]
