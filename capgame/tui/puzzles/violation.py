"""Plays the wrong answer that broke a puzzle's claim, as a debrief plays a case."""

from __future__ import annotations

from capgame.checkers.anomaly import Anomaly
from capgame.game.results.schema import RunResult
from capgame.levels.level import Level
from capgame.tui.debrief.analysis import DebriefAnalysis
from capgame.tui.debrief.case_screen import CaseScreen
from capgame.tui.debrief.sequence_screen import SequenceScreen
from capgame.tui.engine.workers import AnalysisWorker
from capgame.views.case.story import build_anomaly_case
from capgame.views.case.view import CaseOption, CaseSource, CaseStep


class _ViolationAnalysis(DebriefAnalysis):
    """Its only case is the violation, whatever else cost more that night."""

    def __init__(self, worker: AnalysisWorker, level: Level, result: RunResult, anomaly: Anomaly) -> None:
        super().__init__(worker, level, result, best=None, unlocked=[result.offer], watched=True)
        self._anomaly = anomaly

    async def case_options(self) -> tuple[CaseOption, ...]:
        return (CaseOption(CaseSource(0), ""),)

    async def case_steps(self, source: CaseSource) -> tuple[CaseStep, ...] | None:  # noqa: ARG002 (there is only one)
        return await self._worker.run_on_level(build_anomaly_case, self.level, self.result, self._anomaly)


def violation_screen(worker: AnalysisWorker, level: Level, result: RunResult, anomaly: Anomaly) -> CaseScreen:
    analysis = _ViolationAnalysis(worker, level, result, anomaly)

    def show_messages() -> None:
        index = next((index for index, cause in enumerate(analysis.report.causes) if cause.kind == anomaly.kind), 0)
        screen.app.push_screen(SequenceScreen(analysis.report, index, analysis.sequences))

    screen = CaseScreen(analysis, show_messages)
    return screen
