"""The comparison of a playground without traffic."""

from __future__ import annotations

from textual.app import ComposeResult
from textual.binding import Binding

from capgame.analyses.reruns.jobs import job
from capgame.game.requests import RequestReport
from capgame.i18n import join_names, tr, tr_lazy
from capgame.playground.comparison import (
    NotMeasured,
)
from capgame.playground.state import PlaygroundState
from capgame.playground.step_runs import run_steps
from capgame.playground.step_table import StepReports, list_clients, list_closing_steps, list_columns
from capgame.render.canvas import Span
from capgame.render.charts.request import draw_lane_names, draw_messages, explain_answer
from capgame.render.pages.step_table import fault_labels, step_headings, step_row
from capgame.sim.nemesis.descriptions import describe_unmet
from capgame.tui.playground.backdrop import Backdrop
from capgame.tui.playground.comparison_screen import CandidatesScreen, ComparisonActions, RunKey
from capgame.tui.widgets.cell_table import CellTable
from capgame.tui.widgets.drawing import Drawing
from capgame.tui.widgets.scrolling import ScrollArea
from capgame.tui.widgets.text import Text
from capgame.views.experiment.answers import describe_verdict


class StepComparisonScreen(CandidatesScreen[StepReports]):
    """Without traffic: each run's answer to each request, and the messages of the selected answer."""

    BINDINGS = [
        Binding("left,h", "column(-1)", tr_lazy("compare.key-previous"), show=False, id="build.compare_left"),
        Binding("right,l", "column(1)", tr_lazy("compare.key-next"), show=False, id="build.compare_right"),
    ]

    def __init__(self, state: PlaygroundState, actions: ComparisonActions, backdrop: Backdrop) -> None:
        super().__init__(state, actions, backdrop)
        self._columns = list_columns(state.config.level)
        self._clients = list_clients(backdrop.shift.live.session.service, state.config.level, self._columns)
        self.rows, self._verdict = CellTable(), Text(id="verdict")
        self._lanes = Drawing(lambda canvas: draw_lane_names(self.report, canvas))
        self._messages = Drawing(lambda canvas: draw_messages(self.report, canvas))
        self._details_area = ScrollArea(self._messages, id="details")

    @property
    def report(self) -> RequestReport | None:
        """The selected cell, if its run has ended."""
        result = self._results.get((self._selected, None))
        return result[self.rows.cursor_column - 1] if isinstance(result, tuple) else None

    def compose_body(self) -> ComposeResult:
        if self._columns:
            self.update_body()
            yield self.rows
            if closing := fault_labels(list_closing_steps(self._stage.config.level)):
                yield Text(Span(tr("compare.afterwards", steps=join_names(closing, "")), "fault"))
            yield from (self._verdict, ScrollArea(self._lanes, id="lanes"), self._details_area)
        else:
            yield Text(tr("compare.no-steps"), classes="section")

    def page_title(self) -> str:
        position = f"  {self.rows.cursor_column}/{len(self._columns)}" if self.rows.cursor_column else ""
        return tr("compare.title-steps") + position

    def key_hint(self, binding: Binding) -> tuple[str, str] | None:
        if binding.id == "page.down" and not self.check_action("switch", ()):
            return "↑↓←→", tr("keys.choose")
        return None if binding.action == "what_if" else super().key_hint(binding)

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool:
        if not self._columns and action.startswith(("pin", "column", "scroll")):
            return False
        return action != "partition" and super().check_action(action, parameters)  # it would come after the requests

    def update_body(self) -> None:
        if not self._columns:
            return
        rows = (
            step_row(candidate, self._results.get((candidate, None)), len(self._columns), brief=not self.is_wide)
            for candidate in self._candidates
        )
        self.rows.show([step_headings(self._columns, self._clients), *rows])
        self._update_verdict()
        self._start_runs()

    def on_data_table_cell_highlighted(self) -> None:
        self._details_area.scroll_home(animate=False)
        self._update_verdict()
        self._lanes.update()
        self._messages.update()
        self.repaint_frame()

    def action_column(self, step: int) -> None:
        self.rows.move_cursor(column=self.rows.cursor_column + step)

    def _update_verdict(self) -> None:
        result = self._results.get((self._selected, None))
        if (report := self.report) and isinstance(result, tuple):
            operations = (other.operation for other in result if other.request.product == report.request.product)
            verdict = explain_answer(report, describe_verdict(report, operations))
        else:
            verdict = Span(result.reason if isinstance(result, NotMeasured) else tr("tradeoff.running"), "muted")
        name = f"{self._selected.name} · {self._columns[self.rows.cursor_column - 1].label}"
        unmet = [Span(f"{describe_unmet(fault)} ", "fault") for fault in report.unmet] if report else []
        self._verdict.update([Span(name, "you", bold=True), "  ", *unmet, verdict])

    async def _run(self, run: RunKey) -> StepReports | NotMeasured | None:
        return await self.jobs.run(job(run_steps, self._stage.text, run[0]))
