"""The playground's comparison of strategies, which is also its debrief. Rows fill in as their runs end."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass

from textual import events
from textual.app import ComposeResult
from textual.binding import Binding
from textual.containers import Horizontal

from capgame.analyses.reruns.jobs import job
from capgame.game.script import TimedMoves
from capgame.i18n import tr, tr_lazy
from capgame.playground.cluster_form import form_from_level
from capgame.playground.comparison import (
    Candidate,
    CandidateSource,
    Measurement,
    NotMeasured,
    fault_costs,
    faults_by_time,
    list_candidates,
    measure,
    tuned_setting,
    what_if_of,
)
from capgame.playground.settings import StrategySetting, make_setting, setting_fields
from capgame.playground.state import PlaygroundState
from capgame.render.actions import EXPLAIN, WHAT_IF
from capgame.render.canvas import Canvas, ClickTarget, Span
from capgame.render.flow import StyledText
from capgame.render.pages.comparison import (
    FIGURE_COLUMNS,
    MARKERS,
    ComparisonRow,
    describe_comparison,
    draw_comparison_chart,
    draw_healthy_chart,
    run_details,
    table_cells,
)
from capgame.render.shift.playground_top import MODEL_KEY
from capgame.sim.nemesis.descriptions import fault_clause
from capgame.strategies import STRATEGIES
from capgame.tui.debrief.what_if_screen import WhatIfScreen
from capgame.tui.lookback.played_run import PlayedRun
from capgame.tui.lookback.screen import Takeover
from capgame.tui.playground.backdrop import Backdrop
from capgame.tui.playground.form import FormState
from capgame.tui.playground.form_screen import FormScreen
from capgame.tui.playground.map_actions import PARTITION_KEY
from capgame.tui.playground.setup_form import StrategyForm
from capgame.tui.preferences.keys import bind
from capgame.tui.widgets.drawing import Drawing
from capgame.tui.widgets.scrolling import ScrollArea
from capgame.tui.widgets.table import Table
from capgame.tui.widgets.text import Text, key_cap
from capgame.tui.widgets.widget_screen import WidgetScreen
from capgame.values.units import format_clock
from capgame.views.wording.models import model_in_brief

RunKey = tuple[Candidate, int | None]  # with the number of faults; None stands for all of them


@dataclass(frozen=True, slots=True)
class ComparisonActions:
    """What the page can ask of its playground. It closes before the last four."""

    set_pins: Callable[[tuple[StrategySetting, ...]], None]
    explain: Callable[[], None] | None  # opens the debrief; None until the night is over
    switch_to: Callable[[StrategySetting], object]
    change_model: Callable[[], object]
    add_partition: Callable[[], object]
    play_on: Callable[[StrategySetting, TimedMoves, int], object]  # from a time, after these moves


class CandidatesScreen[Result](WidgetScreen):
    """A table with a row for each candidate, which can be pinned and switched to."""

    rows: Table
    _details_area: ScrollArea

    BINDINGS = [
        Binding(
            "enter",
            "choose",
            tr_lazy("compare.key-switch"),
            tooltip=tr_lazy("compare.help-switch"),
            id="build.compare_switch",
        ),
        bind(WHAT_IF, "what_if", "build.compare_what_if", aliases="i", tooltip=tr_lazy("whatif.help")),
        Binding("p", "pin", tr_lazy("compare.key-pin"), tooltip=tr_lazy("compare.help-pin"), id="build.compare_pin"),
        Binding("delete", "unpin", tr_lazy("compare.key-unpin"), id="build.compare_unpin"),
        Binding(MODEL_KEY, "model", tr_lazy("playground.key-model"), show=False, id="build.compare_model"),
        Binding(PARTITION_KEY, "partition", tr_lazy("playground.partition"), id="build.compare_partition"),
        bind(EXPLAIN, "explain", "build.compare_explain"),
        Binding(
            "pageup", "scroll_details(-1)", tr_lazy("compare.key-scroll-up"), show=False, id="build.compare_page_up"
        ),
        Binding("pagedown", "scroll_details(1)", tr_lazy("compare.key-scroll-down"), id="build.compare_page_down"),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="build.compare_help"),
        Binding("escape,V", "dismiss", tr_lazy("keys.back"), id="build.compare_close"),
    ]

    def __init__(self, state: PlaygroundState, actions: ComparisonActions, backdrop: Backdrop) -> None:
        super().__init__("comparison")
        self._stage, self._actions, self._backdrop = state, actions, backdrop
        self._model, self._faults = backdrop.shift.view.model, faults_by_time(state.text)
        self._candidates = list_candidates(state)
        self._results: dict[RunKey, Result | NotMeasured] = {}
        self._is_measuring = False

    @property
    def _selected(self) -> Candidate:
        return self._candidates[self.rows.cursor_row]

    @property
    def scroll_area(self) -> Table:
        return self.rows

    def layout_changed(self) -> None:
        self.repaint()

    def page_title(self) -> str:
        return tr("compare.title" if self._actions.explain is None else "compare.title-over")

    def title_note(self) -> StyledText:
        key = self.game.appearance.key_labels.get(MODEL_KEY, MODEL_KEY)
        text = tr("compare.judged-by", brief=model_in_brief(self._model))
        return [key_cap(key), Span(f" {text} ▾", "you", meta=("key", key))]

    def key_hint(self, binding: Binding) -> tuple[str, str] | None:
        if binding.id == "build.compare_page_down":
            return ("pagedown", tr("playground.more")) if self._details_area.show_vertical_scrollbar else None
        if binding.id == "page.down" or (binding.action == "choose" and not self.check_action("switch", ())):
            return None
        return super().key_hint(binding)

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool:  # noqa: ARG002 (Textual's)
        candidate = self._selected
        match action:
            case "switch":
                is_measured = self._has_run(candidate)
                return is_measured and candidate.setting is not None and candidate.source is not CandidateSource.CURRENT
            case "what_if":
                return self._has_run(candidate)
            case "pin":
                return candidate.setting is not None and candidate.setting.strategy in STRATEGIES
            case "unpin":
                return candidate.source is CandidateSource.PINNED
            case "explain":
                return self._actions.explain is not None
            case "partition":
                return not self._faults
        return True

    def action_choose(self) -> None:
        """Switch the playground to the selected run. If it is on that one already, just go back."""
        candidate = self._selected
        if candidate.source is CandidateSource.CURRENT:
            self.dismiss()
        elif candidate.setting is None:
            self.notify(tr("compare.one-product"), markup=False)
        elif self.check_action("switch", ()):
            self._close_and(self._actions.switch_to, candidate.setting)

    def action_what_if(self) -> None:
        runnable = list(filter(self._has_run, self._candidates))

        def play_on(played: PlayedRun, takeover: Takeover) -> None:
            config, moves, _ = played.past
            if config.level.products:
                self.notify(tr("compare.one-product"), markup=False)
                return
            screen.dismiss()
            setting = make_setting(config.level, config.offer.strategy, config.knob_texts)
            self._close_and(self._actions.play_on, setting, moves[: takeover.moment.move_count], takeover.moment.at)

        faults = [
            tr("summary.fault", at=format_clock(fault.at, tenths=False), fault=fault_clause(fault))
            for fault in self._faults
        ]
        screen = WhatIfScreen(what_if_of(self._stage, runnable, self._selected), {}, play_on, faults)
        self.app.push_screen(screen)

    def action_model(self) -> None:
        self._close_and(self._actions.change_model)

    def action_partition(self) -> None:
        self._close_and(self._actions.add_partition)

    def action_explain(self) -> None:
        if self._actions.explain is not None:
            self._actions.explain()

    def action_scroll_details(self, pages: int) -> None:
        self._details_area.scroll_pages(pages)

    def action_pin(self) -> None:
        """Ask for the knobs of a new point, starting from the selected one."""
        level, candidate = self._stage.level, self._selected
        assert candidate.setting is not None
        start = tuned_setting(self._stage) if candidate.source is CandidateSource.CURRENT else candidate.setting
        fields = setting_fields(level, start)
        form = StrategyForm(
            self._stage.text,
            form_from_level(level),
            title=tr("compare.pin-title"),
            does=tr("compare.pin"),
            strategy=start.strategy,
        )

        def pin(answers: Mapping[str, str]) -> None:
            screen.dismiss()
            setting = make_setting(
                level, answers["strategy"], {**fields, **answers} if answers["strategy"] == start.strategy else answers
            )
            self._set_pins(tuple(dict.fromkeys((*self._stage.pins, setting))), setting)

        screen = FormScreen(FormState(form, dict(fields)), pin, lambda: screen.dismiss(), self._backdrop)
        self.app.push_screen(screen)

    def action_unpin(self) -> None:
        self._set_pins(tuple(pin for pin in self._stage.pins if pin != self._selected.setting), None)

    def _set_pins(self, pins: tuple[StrategySetting, ...], selected: StrategySetting | None) -> None:
        self._actions.set_pins(pins)
        self._stage = self._stage._replace(pins=pins)
        self.rows.move_cursor(row=0)
        self._candidates = list_candidates(self._stage)
        matching = [index for index, candidate in enumerate(self._candidates) if candidate.setting == selected]
        self.repaint()
        self.rows.move_cursor(row=max(matching, default=0))

    def _close_and(self, action: Callable[..., object], *args: object) -> None:
        self.dismiss()
        self._backdrop.shift.call_later(action, *args)

    def _has_run(self, candidate: Candidate) -> bool:
        return not isinstance(self._results.get((candidate, None)), NotMeasured | None)

    def _wanted_runs(self) -> list[RunKey]:
        return [(candidate, None) for candidate in self._candidates]

    async def _run(self, run: RunKey) -> Result | NotMeasured | None:
        """Return None if the worker was lost."""
        raise NotImplementedError

    def _next_run(self) -> RunKey | None:
        return next((run for run in self._wanted_runs() if run not in self._results), None)

    def _start_runs(self) -> None:
        if not self._is_measuring and self._next_run() is not None:
            self._is_measuring = True
            self.run_worker(self._measure_all(), exit_on_error=False)

    async def _measure_all(self) -> None:
        """Make one run at a time, so that little work is left behind when the page closes."""
        while (run := self._next_run()) is not None:
            self._results[run] = await self._run(run) or NotMeasured(tr("compare.worker-lost"))
            self.repaint()
        self._is_measuring = False


class StrategyComparisonScreen(CandidatesScreen[Measurement]):
    """With traffic: a chart, the figures of each run, and what each fault cost the selected one."""

    def __init__(self, state: PlaygroundState, actions: ComparisonActions, backdrop: Backdrop) -> None:
        super().__init__(state, actions, backdrop)
        self._summary, self._details = Text(id="summary"), Text()
        self.rows = Table(figures=FIGURE_COLUMNS, selectable=True)
        self._details_area = ScrollArea(self._details)

    @property
    def table(self) -> list[ComparisonRow]:
        return [
            ComparisonRow(MARKERS[min(index, len(MARKERS) - 1)], candidate, self._results.get((candidate, None)))
            for index, candidate in enumerate(self._candidates)
        ]

    def compose_body(self) -> ComposeResult:
        self.update_body()
        yield self._summary
        yield Horizontal(Drawing(self._draw_chart, id="chart"), self._details_area, id="upper")
        yield self.rows

    def update_body(self) -> None:
        self.rows.show(table_cells(self.table, self.rows.cursor_row, brief=not self.is_wide))
        self._summary.update(describe_comparison(self.table, self._model, self._faults))
        self._details.update(self._details_text())
        self._start_runs()

    async def on_key(self, event: events.Key) -> None:
        """A run's digit selects it."""
        if event.key.isdecimal() and 0 < int(event.key) < len(self._candidates):
            self.rows.move_cursor(row=int(event.key))

    def on_data_table_row_highlighted(self) -> None:
        self._details_area.scroll_home(animate=False)
        self.repaint()

    def on_data_table_row_selected(self) -> None:
        if self.app.screen is self:  # a double click selects twice
            self.action_choose()

    def handle_click(self, target: ClickTarget, clicks: int) -> None:
        if target[0] == "run":
            self.rows.move_cursor(row=int(target[1]))
            if clicks > 1:
                self.action_choose()

    def _wanted_runs(self) -> list[RunKey]:
        """After the rows, the runs that price each fault for the selected one."""
        counts = range(len(self._faults)) if self._has_run(self._selected) else ()
        return [*super()._wanted_runs(), *((self._selected, count) for count in counts)]

    async def _run(self, run: RunKey) -> Measurement | NotMeasured | None:
        return await self.jobs.run(job(measure, self._stage.text, *run))

    def _draw_chart(self, canvas: Canvas) -> None:
        if not self._faults:
            draw_healthy_chart(canvas, self.table, self.rows.cursor_row, self._model)
            return
        view = self._backdrop.shift.view
        draw_comparison_chart(
            canvas, self.table, self.rows.cursor_row, (view.uptime.slo_ppm, view.truth.slo_ppm), self._model
        )

    def _details_text(self) -> StyledText:
        nights = []
        for count in (*range(len(self._faults)), None):
            night = self._results.get((self._selected, count))
            if not isinstance(night, Measurement):
                break
            nights.append(night)
        costs = fault_costs(self._faults, nights)
        return run_details(self.table[self.rows.cursor_row], costs, len(self._faults))
