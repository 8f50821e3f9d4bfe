"""The analysis of a finished run, filled in as the worker plays other runs of the same night."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from dataclasses import replace
from functools import cached_property
from typing import TYPE_CHECKING

from capgame.levels.level import Level
from capgame.tui.engine.workers import AnalysisWorker
from capgame.views.debrief.advice import advice_from_result
from capgame.views.debrief.comparison import CauseOutcome, ComparisonView, rerun_with_each_cause
from capgame.views.debrief.known_plays import NightFrontier, night_frontier, recorded_choices, run_known_play
from capgame.views.debrief.trade_off import RivalOffer, TradeOffView, trade_off_view
from capgame.views.debrief.view import (
    DebriefSummary,
    DebriefView,
    WinScore,
    debrief_view,
    summary_without_reruns,
)
from capgame.views.sequence.view import CauseDiagrams

if TYPE_CHECKING:
    from capgame.game.frontier import Frontier
    from capgame.game.results.schema import RunResult
    from capgame.records.achievements import Achievement
    from capgame.records.save_entries import RecentRun
    from capgame.rewind.past import RewindableRun
    from capgame.views.case.view import CaseOption, CaseSource, CaseStep


class DebriefAnalysis:
    """Collects the results for one debrief. `report` holds what can be shown so far.

    `best` is the best earlier win, and `unlocked` names the offers to show. If the player `left` early, `result` is
    what the run would have come to. `earlier` are the player's previous attempts.
    """

    def __init__(
        self,
        worker: AnalysisWorker,
        level: Level,
        result: RunResult,
        *,
        best: WinScore | None,
        unlocked: Collection[str],
        watched: bool = False,
        left: bool = False,
        deeds: Sequence[Achievement] = (),
        went_back: bool = False,
        earlier: Sequence[RecentRun] = (),
    ) -> None:
        self.level, self.result, self.watched = level, result, watched
        self._worker, self._best, self._unlocked, self._left = worker, best, unlocked, left
        self._achievements = tuple((achievement.name, achievement.description) for achievement in deeds)
        self._went_back = went_back
        self._frontier: Frontier | None = None
        self.night_frontier = night_frontier(level, result, earlier)
        self._summary: DebriefSummary | None = None
        self.partial_summary = self._initial_summary()  # shown until the full summary arrives
        self.report: DebriefView = self._build_report()

    @cached_property
    def trade_off(self) -> TradeOffView:
        return trade_off_view(self.level, self.result, self.report.offers)

    async def load_trade_off(self, on_update: Callable[[], None]) -> None:
        """Fill in the trade-off page, one run at a time. A night's frontier takes the place of the rivals."""
        if self.night_frontier is not None:
            await self._load_known_plays(replace(self.night_frontier, plays=(), pending=True), on_update)
            return
        explanation = await self._worker.explanation(self.level, self.result)
        self.trade_off = replace(self.trade_off, explanation=explanation, explaining=False)
        on_update()
        rivals = list(self.trade_off.rivals)
        for index, rival in enumerate(rivals):
            point = await self._worker.rival(self.level, self.trade_off.product, rival.offer.offer, self.result.seed)
            rivals[index] = RivalOffer(rival.offer, point, pending=False)
            self.trade_off = replace(self.trade_off, rivals=tuple(rivals))
            on_update()

    async def _load_known_plays(self, frontier: NightFrontier, on_update: Callable[[], None]) -> None:
        for choices in recorded_choices(self.level, self.result.seed, [offer.offer for offer in self.report.offers]):
            if play := await self._worker.run_on_level(run_known_play, self.level, choices):
                self.night_frontier = frontier = replace(frontier, plays=(*frontier.plays, play))
                on_update()
        self.night_frontier = replace(frontier, pending=False)
        on_update()

    def _build_report(self) -> DebriefView:
        return debrief_view(
            self.result, self.level, self._frontier, self._best, self._unlocked, watched=self.watched,
            left=self._left, lines=self._summary, deeds=self._achievements, went_back=self._went_back,
        )  # fmt: skip

    def _initial_summary(self) -> DebriefSummary:
        return DebriefSummary("", "", advice_from_result(self.level, self.result))

    def retranslate(self) -> None:
        self._summary, self.partial_summary = None, self._initial_summary()
        self.report = self._build_report()

    async def load_summary(self, on_update: Callable[[], None]) -> None:
        """Compute the summary in stages, calling `on_update` after each partial result."""
        first = (self._worker.comparison_summary,) if self.result.won and self.result.stars >= 3 else ()
        for fetch in (*first, self._worker.partial_summary):
            self.partial_summary = await fetch(self.level, self.result) or self.partial_summary
            on_update()
        self._summary = await self._worker.summary(self.level, self.result) or summary_without_reruns(self.result)
        self.report = self._build_report()

    @property
    def cause_start_us(self) -> int:
        """When the cause blamed by the summary began; 0 until that is known."""
        return 0 if self._summary is None else self._summary.cause_start_us

    async def load_frontier(self) -> None:
        """Run each strategy unattended, for comparison."""
        self._frontier = await self._worker.frontier(self.level, self.result.seed)
        self.report = self._build_report()

    async def with_each_cause(self) -> tuple[CauseOutcome, ...] | None:
        return await self._worker.run_on_level(rerun_with_each_cause, self.level, self.result)

    async def compare_runs(self, old: RewindableRun, name: str) -> ComparisonView | None:
        return await self._worker.compare_runs(self.level, self.result, old, name)

    async def case_options(self) -> tuple[CaseOption, ...] | None:
        from capgame.views.case.story import list_cases  # imported late, so that the debrief opens at once

        return await self._worker.run_on_level(list_cases, self.level, self.result, tuple(sorted(self._unlocked)))

    async def case_steps(self, source: CaseSource) -> tuple[CaseStep, ...] | None:
        from capgame.views.case.story import build_case

        return await self._worker.run_on_level(build_case, self.level, self.result, source)

    async def sequences(self) -> CauseDiagrams | None:
        """Replay the run for its sequence diagrams, ordered like the report's causes."""
        sequences = await self._worker.sequences(self.level, self.result, self.cause_start_us)
        shown = [cause.refusal_index for cause in self.report.unanswered]
        return sequences and replace(sequences, unserved=tuple(sequences.unserved[index] for index in shown))
