"""Plays the wrong answer that broke a puzzle's claim, as a debrief plays a case."""

from __future__ import annotations

from capgame.checkers.anomaly import Anomaly
from capgame.game.runs import ScoredRun
from capgame.tui.debrief.analysis import DebriefAnalysis
from capgame.tui.debrief.case_screen import CaseScreen
from capgame.tui.debrief.examples import Examples
from capgame.tui.engine.scheduler import JobClient
from capgame.views.case.view import CaseOption
from capgame.views.wording.anomalies import anomaly_name


class _ViolationExample(Examples):
    """The only example is the violation, whatever else cost more that night."""

    def __init__(self, analysis: DebriefAnalysis, anomaly: Anomaly) -> None:
        super().__init__(analysis)
        self._anomaly = anomaly

    async def _list_options(self, jobs: JobClient) -> list[CaseOption]:  # noqa: ARG002 (nothing to run)
        return [CaseOption(self._anomaly, anomaly_name(self._anomaly.kind, 1))]


def violation_screen(run: ScoredRun, anomaly: Anomaly) -> CaseScreen:
    analysis = DebriefAnalysis(run, best=None, unlocked=[run.result.offer], watched=True)
    return CaseScreen(_ViolationExample(analysis, anomaly))
