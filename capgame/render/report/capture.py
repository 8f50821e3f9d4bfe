"""Recording of a run's frames, from which the reports are made."""

from __future__ import annotations

from collections.abc import Sequence
from concurrent.futures import Future
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import pairwise

from capgame.analyses.comparison import compare_run
from capgame.analyses.measuring import PlayTable
from capgame.analyses.plays import play_point
from capgame.analyses.reruns.inline import run_inline
from capgame.analyses.reruns.jobs import JobRunner
from capgame.errors import sanitize
from capgame.game.headless import HeadlessRun
from capgame.game.results.schema import RunResult
from capgame.game.runs import ScoredRun
from capgame.game.script import SessionHook
from capgame.game.session import Session
from capgame.game.shell_commands import command_for_recipient, command_for_run
from capgame.i18n import LevelWords, about_another_player, in_level_words, tr
from capgame.levels.catalogue import pinned_name
from capgame.levels.level import Level
from capgame.records.share_code import encode_run_if_it_fits
from capgame.render.report.summary import DebriefSummary, summarize_run
from capgame.render.report.text import report_without_command, text_report
from capgame.runtime import shell
from capgame.views.account.items import ItemView
from capgame.views.debrief.notes import result_items
from capgame.views.debrief.trade_off import TradeOffView
from capgame.views.debrief.view import offer_views
from capgame.views.shift.builder import advance_frame, build_shift_view
from capgame.views.shift.view import ShiftView

FRAME_INTERVAL_US = 250_000  # widened if there would be more than MAX_FRAMES
MAX_FRAMES = 1_200
MAX_QUIET_REBUILDS = 200  # more than the page's timeline has columns


@dataclass(frozen=True, slots=True)
class RunAnalysis:
    """The parts of a report that take further runs."""

    trade_off: TradeOffView
    summary: DebriefSummary


@dataclass(frozen=True)
class CapturedRun:
    """A finished run together with its recorded frames."""

    run: HeadlessRun
    views: tuple[tuple[ShiftView, ...], ...]  # frames per product
    went_back: bool | None = None  # as in `Replay`
    jobs: int = 1  # the processes that the summary may use
    analysis: Future[RunAnalysis] | None = None  # from a worker. If that fails, this process does the work.

    @property
    def result(self) -> RunResult:
        return self.run.result

    @property
    def level(self) -> Level:
        return self.scored.level

    @cached_property
    def scored(self) -> ScoredRun:
        return ScoredRun.of(self.run)

    @property
    def words(self) -> LevelWords:
        return self.level.words

    @cached_property
    @in_level_words
    def summary(self) -> DebriefSummary:
        """The debrief summary. Computing it takes additional runs."""
        if analysis := self._wait_for_analysis():
            return analysis.summary
        return summarize_run(self.run, self.trade_off.advice, jobs=self.jobs)

    @property
    def items(self) -> tuple[ItemView, ...]:
        """The run's account in words."""
        return result_items(self.scored, self.summary.account)

    @cached_property
    @in_level_words
    def trade_off(self) -> TradeOffView:
        """The plays that the game's result compares the run with. Computing it takes a run for each."""
        if analysis := self._wait_for_analysis():
            return analysis.trade_off
        return run_inline(self._compare)

    def _wait_for_analysis(self) -> RunAnalysis | None:
        if self.analysis is None or self.analysis.exception() is not None:
            return None
        return self.analysis.result()

    async def _compare(self, runner: JobRunner) -> TradeOffView:
        config = self.run.service.config
        yours = play_point(self.scored, config.product)
        if self.result.scenarios:  # a play that does better in a drill's worst scenario may lose another
            return TradeOffView(self.level, config, yours)
        table = PlayTable(runner, self.level, config.product)
        comparison = await compare_run(table, yours, [offer.offer for offer in offer_views(self.scored)])
        points = (table.points[choices] for choices in comparison.known)
        others = tuple(point for point in points if point and point is not yours)
        return TradeOffView(self.level, config, yours, others, without_moves=comparison.without_moves)

    @property
    @in_level_words
    def text(self) -> str:
        """The report that `capgame run` prints, with any help marked, and without the better play that it may name.

        Its command would need a custom level's file.
        """
        report = text_report if self.level.shipped else report_without_command
        text = report(self.run, replace(self.summary, advice=""))
        return f"{text.replace('★', '✧')}\n\n{tr('overview.assisted')}" if self.went_back else text

    @cached_property
    def code(self) -> str:
        """The share code, or "" if the level is too large to encode."""
        return encode_run_if_it_fits(self.scored, self.went_back)

    @property
    def play_arguments(self) -> str:
        """What follows `capgame` to play the same night, or "" if the reader doesn't have the level."""
        if not self.level.shipped:
            return ""
        cause = ["--cause", self.result.cause] if self.result.cause_forced else []
        return shell.join(["play", pinned_name(self.level), "--seed", self.result.seed.strip(), *cause])

    @property
    def commands(self) -> list[str]:
        """Shell commands that reproduce the run.

        A level that is not shipped is reproduced from the share code alone, since it may not exist as a file.
        """
        run = [sanitize(command_for_run(self.run))] if self.level.shipped else []
        return [*run, *([command_for_recipient("try", self.code, self.level)] if self.code else [])]


def rebuilt_views(views: Sequence[ShiftView]) -> list[ShiftView]:
    """Leave out the recorded views in which only the time and the messages differ from the one before."""
    return [views[0], *(view for previous, view in pairwise(views) if view.nodes is not previous.nodes)]


class FrameRecorder:
    """Records frames during a run. Pass `on_session_start` to `run_level`, and `hooks` unless no frame is needed."""

    def __init__(self, level: Level) -> None:
        self.words = level.words
        self._sessions: list[Session] = []
        self._views: dict[int, list[ShiftView]] = {}  # by product
        self._events: object = None  # what had happened by the latest frame
        interval_us = max(FRAME_INTERVAL_US, -(-level.duration_us // MAX_FRAMES))
        self._rebuild_interval_us = max(2 * interval_us, level.duration_us // MAX_QUIET_REBUILDS)
        self._next_rebuild_us = 0
        self.hooks: list[tuple[int, SessionHook]] = [
            (at, self._capture_frame) for at in range(0, level.duration_us, interval_us)
        ]

    def on_session_start(self, session: Session) -> None:
        """Register a session. A run that was stopped early has two; the second is settled and judged."""
        if not self._sessions:
            session.watch()
        self._sessions.append(session)

    @in_level_words
    def _capture_frame(self, session: Session) -> None:
        """Record a view of each product. Between rebuilds it only moves the messages, unless something has happened."""
        nemesis = session.nemesis
        events = len(nemesis.begun), len(nemesis.changes), len(session.log.events), session.log.events[-1:]
        is_rebuilt = session.now >= self._next_rebuild_us or events != self._events
        if is_rebuilt:
            self._next_rebuild_us = session.now + self._rebuild_interval_us
        self._events = events
        for index in range(len(session.services)):
            session.shown = index
            views = self._views.setdefault(index, [])
            with about_another_player():  # a report's reader may not have played
                views.append(build_shift_view(session) if is_rebuilt else advance_frame(views[-1], session))
        session.shown = 0

    def finish(
        self,
        result: RunResult,
        went_back: bool | None = None,
        *,
        jobs: int = 1,
        analysis: Future[RunAnalysis] | None = None,
    ) -> CapturedRun:
        """Return the recorded run with its `result`."""
        first = self._sessions[0]
        judged = self._sessions[-1]
        moves = tuple(record.move for record in first.operator.records)
        run = HeadlessRun(first.config, moves, first, result, judged)
        return CapturedRun(run, tuple(map(tuple, self._views.values())), went_back, jobs, analysis)
