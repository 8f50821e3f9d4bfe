"""The page after a shift on real servers."""

from __future__ import annotations

from collections.abc import Callable
from itertools import count
from pathlib import Path

from textual.app import ComposeResult
from textual.binding import Binding
from textual.screen import Screen

from capgame.api.history_export import product_histories, write_histories
from capgame.errors import BadInput, sanitize
from capgame.game.results.schema import RunResult
from capgame.i18n import tr, tr_lazy, tr_prose
from capgame.tui.debrief.parts import overview
from capgame.tui.messages import OpenBriefing
from capgame.tui.real.comparison import RunColumn, comparison_table, mark_if_unfinished, simulate
from capgame.tui.real.logs import LogScreen
from capgame.tui.real.run import ServerRun
from capgame.tui.widgets.drawing import Drawing
from capgame.tui.widgets.table import Table
from capgame.tui.widgets.text import Text, heading
from capgame.tui.widgets.widget_screen import WidgetScreen
from capgame.values.units import format_clock
from capgame.views.debrief.lesson import lesson_view
from capgame.views.debrief.view import debrief_view


class RealDebriefScreen(WidgetScreen):
    """Compares an ended run with its simulation, or says why it has no result. Nothing is recorded."""

    BINDINGS = [
        Binding("enter,ctrl+r", "again", tr_lazy("keys.again"), key_display="↵", id="servers.again"),
        Binding("h", "show_lesson", tr_lazy("tradeoff.show-lesson"), id="servers.lesson"),
        Binding("p", "plan", tr_lazy("keys.plan"), id="servers.plan"),
        Binding("s,ctrl+s", "save_history", tr_lazy("servers.key-save"), id="servers.save"),
        Binding("l", "log", tr_lazy("servers.key-log"), id="servers.last_log"),
        Binding("escape", "app.home", tr_lazy("keys.home"), id="servers.leave"),
    ]

    def __init__(self, run: ServerRun, again: Callable[[], Screen[None]]) -> None:
        super().__init__()
        self._run, self._again = run, again
        self._server = run.backend if run.session is None else run.session.server
        self._notes: list[str] = []
        self._columns: list[RunColumn] = []
        self._lesson, self._shows_lesson = "", False  # after a loss, it would give the solution away
        self._history_file: Path | None = None
        self._save_note = ""

    def on_mount(self) -> None:
        run, session = self._run, self._run.session
        if session is None or run.stopped_us is None or run.failure is not None:
            self._notes = [sanitize(str(run.failure))]
        else:
            result = session.result()
            self._notes = [self._describe_run(run.stopped_us, session.duration)]
            if result is None:
                self._notes.append(session.lag.explain(session.server))
            else:
                self._notes.append(tr("real.played-on", server=session.server, worst=session.lag.worst_us // 1000))
            if run.stopped_us >= session.duration and result is not None:
                self._lesson, self._shows_lesson = lesson_view(session.level, result).aha, result.won
            real = self._column(session.server, result, tr("servers.inconclusive"))
            self._columns = [real, RunColumn(tr("servers.simulator"), placeholder="…")]
            self.run_worker(self._simulate(run.stopped_us))
        self.repaint()

    @staticmethod
    def _describe_run(stopped_us: int, duration_us: int) -> str:
        if stopped_us < duration_us:
            return tr("servers.compared-until", at=format_clock(stopped_us, tenths=False))
        return tr("servers.compared")

    def _column(self, name: str, result: RunResult | None, placeholder: str) -> RunColumn:
        session, stopped_us = self._run.session, self._run.stopped_us
        if result is None or session is None or stopped_us is None:
            return RunColumn(name, placeholder=placeholder)
        result = mark_if_unfinished(result, stopped_us, session.duration)
        return RunColumn(name, debrief_view(result, session.simulated_config.level))

    async def _simulate(self, until_us: int) -> None:
        session = self._run.session
        assert session is not None
        moves = tuple((record.at, record.move) for record in session.operator.records if record.accepted)
        result = await self.game.analysis.run_cached(object(), simulate, session.simulated_config, moves, until_us)
        self._columns[-1] = self._column(tr("servers.simulator"), result, tr("servers.unavailable"))
        self.repaint()

    def page_title(self) -> str:
        config = self._run.config
        title = tr("servers.title-on", title=tr_prose(config.level.title), server=self._server)
        return f"{title}  {config.offer.name} · {tr('screens.night', night=config.seed)}"

    def compose_body(self) -> ComposeResult:
        yield Text("\n".join(filter(None, (self._save_note, *self._notes))))
        if self._columns:
            yield Table(comparison_table(self._columns), figures=range(1, len(self._columns) + 1)).add_class("section")
        if self._lesson and self._shows_lesson:
            yield Text(self._lesson, classes="section")
        for column in self._columns:
            if column.report is not None:
                yield Text(heading(column.name, tr("screens.served-each-second")), classes="section")
                yield Drawing(overview(column.report), classes="overview")

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:  # noqa: ARG002 (Textual's)
        if action == "show_lesson":
            return bool(self._lesson) and not self._shows_lesson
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
            self._history_file, self._save_note = path, tr("servers.saved", file=path)
        self.scroll_area.scroll_home(animate=False)
        self.repaint()

    def action_show_lesson(self) -> None:
        self._shows_lesson = True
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
