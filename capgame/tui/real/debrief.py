"""The page after a shift on real servers."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from itertools import count
from pathlib import Path

from textual.app import ComposeResult
from textual.binding import Binding
from textual.screen import Screen

from capgame.analyses.account.investigation import observed_account
from capgame.analyses.account.items import Account
from capgame.analyses.measuring import simulate
from capgame.analyses.plays import play_point
from capgame.analyses.reruns.jobs import job
from capgame.api.history_export import product_histories, write_histories
from capgame.errors import BadInput, sanitize
from capgame.game.headless import HeadlessRun
from capgame.game.results.schema import RunResult
from capgame.game.runs import ScoredRun
from capgame.game.script import TimedMoves
from capgame.i18n import tr, tr_lazy, tr_prose
from capgame.playground.cleanup import UNNAMED_LEVEL_ID
from capgame.render.actions import DETAILS, RETRY
from capgame.runtime import shell
from capgame.tui.debrief.parts import overview
from capgame.tui.debrief.result_page import ResultPage
from capgame.tui.engine.extras import Extra, contain_errors
from capgame.tui.engine.server_run import ServerRun
from capgame.tui.messages import GoHome, OpenBriefing
from capgame.tui.preferences.keys import bind
from capgame.tui.real.comparison import RunColumn, comparison_rows, comparison_table, mark_if_unfinished
from capgame.tui.real.logs import LogScreen
from capgame.tui.widgets.drawing import Drawing
from capgame.tui.widgets.table import Table
from capgame.tui.widgets.text import Text, heading
from capgame.tui.widgets.widget_screen import WidgetScreen
from capgame.values.units import format_clock
from capgame.views.debrief.lesson import lesson_view
from capgame.views.debrief.outcome import Outcome, read_outcome
from capgame.views.debrief.trade_off import TradeOffView
from capgame.views.debrief.verdict import describe_move_effect
from capgame.views.debrief.view import debrief_view


class RealDebriefScreen(WidgetScreen):
    """Compares an ended run with its simulation, or says why it has no result. Nothing is recorded.

    A run without a result, and one in the playground, which has no promises, have only the details.
    """

    BINDINGS = [
        bind(RETRY, "again", "servers.again", aliases="enter"),
        Binding("h", "show_lesson", tr_lazy("tradeoff.show-lesson"), id="servers.lesson"),
        Binding("p", "plan", tr_lazy("keys.plan"), id="servers.plan"),
        Binding("s,ctrl+s", "save_history", tr_lazy("servers.key-save"), id="servers.save"),
        Binding("l", "log", tr_lazy("servers.key-log"), id="servers.last_log"),
        bind(DETAILS, "details", "servers.details"),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="servers.result_help"),
        Binding("escape", "back", tr_lazy("keys.back"), id="servers.leave"),
    ]

    def __init__(self, run: ServerRun, again: Callable[[], Screen[None]]) -> None:
        super().__init__()
        self._run, self._again = run, again
        self._server = run.backend if run.session is None else run.session.server
        self._notes: list[str] = []
        self._columns: list[RunColumn] = []
        self._lesson, self._shows_lesson = "", False  # below three stars, it would give the solution away
        self._real: TradeOffView | None = None
        self._simulated: TradeOffView | None = None
        self._outcome: Outcome | None = None
        self._account: Account | None = None  # it has no causes, because a real run can't be played again
        self._shows_details = True
        self._remark = ""
        self._history_file: Path | None = None
        self._save_note = ""

    def on_mount(self) -> None:
        """Show the result on real servers, or why there is none, and start a simulation to compare it with."""
        run, session = self._run, self._run.session
        if session is None or run.stopped_us is None or run.failure is not None:
            self._notes = [sanitize(str(run.failure))]
        else:
            result = session.result()
            self._notes = [self._describe_run(run.stopped_us, session.duration)]
            if result is None:
                self._notes.append(session.lag.explain(session.server))
            else:
                result = mark_if_unfinished(result, run.stopped_us, session.duration)
                self._notes.append(tr("real.played-on", server=session.server, worst=session.lag.worst_us // 1000))
                if session.level.id != UNNAMED_LEVEL_ID:
                    with contain_errors(Extra.ANALYSIS):
                        self._real, self._shows_details = replace(self._view_of(result), pending=True), False
                        self._outcome = read_outcome(session.service)
                        self._account = observed_account(HeadlessRun(session.config, (), session, result, session))
            if run.stopped_us < session.duration:
                self._remark = self._notes[0]
            elif result is not None:
                self._lesson, self._shows_lesson = lesson_view(ScoredRun(session.level, result)).aha, result.stars == 3
            real = self._column(session.server, result, tr("servers.inconclusive"), self._account)
            self._columns = [real, RunColumn(tr("servers.simulator"), placeholder="…")]
            moves = tuple((record.at, record.move) for record in session.operator.records if record.accepted)
            self.run_worker(self._compare(moves))
        self.repaint()

    @staticmethod
    def _describe_run(stopped_us: int, duration_us: int) -> str:
        if stopped_us < duration_us:
            return tr("servers.compared-until", at=format_clock(stopped_us, tenths=False))
        return tr("servers.compared")

    def _column(
        self, name: str, result: RunResult | None, placeholder: str, account: Account | None = None
    ) -> RunColumn:
        if result is None or self._run.session is None:
            return RunColumn(name, placeholder=placeholder)
        run = ScoredRun(self._run.session.simulated_config.level, result)
        return RunColumn(name, debrief_view(run, account=account))

    def _view_of(self, result: RunResult) -> TradeOffView:
        assert self._run.session is not None
        config = self._run.session.simulated_config
        return TradeOffView(config.level, config, play_point(ScoredRun(config.level, result), config.product))

    async def _simulate(self, moves: TimedMoves) -> RunResult | None:
        session, until_us = self._run.session, self._run.stopped_us
        assert session is not None
        assert until_us is not None
        result = await self.jobs.run(job(simulate, session.simulated_config, moves, until_us))
        return result and mark_if_unfinished(result, until_us, session.duration)

    async def _compare(self, moves: TimedMoves) -> None:
        """Simulate the night with the same moves, and show that beside the real run.

        The moves' effect is measured between two simulations, so that it excludes how the servers differ.
        """
        result = await self._simulate(moves)
        self._columns[-1] = self._column(tr("servers.simulator"), result, tr("servers.unavailable"))
        if self._real and result:
            idle = await self._simulate(()) if self._real.yours.result.moves_done else None
            self._simulated = replace(self._view_of(result), without_moves=self._view_of(idle).yours if idle else None)
            effect = describe_move_effect(self._simulated)
            if idle and effect and not self._remark:
                self._remark = tr("servers.simulated-effect", effect=effect)
        if self._real:
            self._real = replace(self._real, pending=False, failed=() if result else (tr("servers.simulator"),))
        self.repaint()

    def page_title(self) -> str:
        config = self._run.config
        title = tr("servers.title-on", title=tr_prose(config.level.title), server=self._server)
        return f"{title}  {config.offer.name} · {tr('screens.night', night=config.seed)}"

    def compose_body(self) -> ComposeResult:
        yield Text(self._save_note)
        if self._real and not self._shows_details and (report := self._columns[0].report):
            page, table = ResultPage(), comparison_rows(self._server, self._real, self._simulated)
            page.show(report, self._real, table, self._outcome, None, self._remark)
            yield from page.compose()
        else:
            yield from self._compose_details()

    def _compose_details(self) -> ComposeResult:
        if self._lesson and self._shows_lesson:
            yield Text(self._lesson, id="lesson")
        yield Text("\n".join(self._notes))
        if self._columns:
            yield Table(comparison_table(self._columns), figures=range(1, len(self._columns) + 1)).add_class("section")
        for column in self._columns:
            if column.report is not None:
                yield Text(heading(column.name), classes="section")
                yield Drawing(overview(column.report), classes="overview")

    def key_hint(self, binding: Binding) -> tuple[str, str] | None:
        unhinted = ("details", "plan", "show_lesson") if self._shows_details else ("save_history", "log", "back")
        return None if binding.action in unhinted else super().key_hint(binding)

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:  # noqa: ARG002 (Textual's)
        if action == "show_lesson":
            return bool(self._lesson)
        if action == "details":
            return self._real is not None
        if action == "plan":
            return bool(self.game.campaign.backend)  # the playground has no briefing
        return action not in ("log", "save_history") or self._run.session is not None

    def action_save_history(self) -> None:
        """Write the history to a new file in the working directory. An inconclusive run's history is still valid."""
        session = self._run.session
        assert session is not None
        try:
            path = self._history_file or _unused_path(f"{session.level.id}-{self._run.backend}")
            write_histories(product_histories(session), str(path), tr("servers.history"))
        except (BadInput, OSError) as error:
            self._save_note = sanitize(str(error))
        else:
            self._history_file, self._save_note = path, tr("servers.saved", file=shell.quote(str(path)))
        self.scroll_area.scroll_home(animate=False)
        self.repaint()

    def action_show_lesson(self) -> None:
        self._shows_lesson = True
        self._show_page(details=True)

    def action_details(self) -> None:
        self._show_page(details=not self._shows_details)

    def action_back(self) -> None:
        if self._real and self._shows_details:
            self._show_page(details=False)
        else:
            self.post_message(GoHome())

    def _show_page(self, *, details: bool) -> None:
        self._shows_details = details
        self.scroll_area.scroll_home(animate=False, immediate=True)
        self.repaint()

    def action_log(self) -> None:
        self.app.push_screen(LogScreen(self._run))

    def action_again(self) -> None:
        self.app.switch_screen(self._again())

    def action_plan(self) -> None:
        self.post_message(OpenBriefing())


def _unused_path(stem: str) -> Path:
    suffixes = (f"-{number}" if number > 1 else "" for number in count(1))
    return next(path for suffix in suffixes if not (path := Path(f"{stem}{suffix}.edn")).exists())
