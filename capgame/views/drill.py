"""A drill's table of scenarios, and what the screen shows of the selected one."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace

from capgame.analyses.plays import play_point
from capgame.game.config import RunConfig
from capgame.game.headless import RunChoices
from capgame.game.results.schema import RunResult
from capgame.game.runs import ScoredRun
from capgame.game.scenarios import drill_result, severity
from capgame.game.scoring.budgets import MAX_LOSING_SCORE
from capgame.i18n import Wording, current_wording, join_sentences, punctuate, tr, tr_prose
from capgame.levels.forecast import BEFORE_SHIFT
from capgame.levels.layouts import night_before_placement
from capgame.levels.level import Level
from capgame.levels.nights import as_written, night_cause
from capgame.levels.scenarios import force_cause, is_named_after_target, scenario_names
from capgame.records.designs import KeptMove, Runbook
from capgame.records.runbook import schedule_move
from capgame.runtime.identity_cache import cached_by_identity
from capgame.values.units import format_clock
from capgame.views.briefing.details import RegionPlan, region_plans
from capgame.views.briefing.fault_scenes import FaultScene, fault_scenes
from capgame.views.debrief.notes import describe_first_case
from capgame.views.debrief.rows import ResultRow, play_row
from capgame.views.debrief.view import DebriefView
from capgame.views.forecast.builder import forecast_view
from capgame.views.forecast.view import ForecastView
from capgame.views.wording.designs import describe_relocation


@dataclass(frozen=True, slots=True)
class DrillTest:
    """One design and runbook, and the results that have come in. A scenario that could not be run has None."""

    level: Level
    choices: RunChoices  # with the moves of the runbook that the design allows
    runbook: Runbook
    results: Mapping[str, RunResult | None] = field(default_factory=dict)

    @property
    def has_failed(self) -> bool:
        return None in self.results.values()

    @property
    def result(self) -> RunResult | None:
        """The drill's result; None unless every scenario has one."""
        results = [self.results.get(name) for name in scenario_names(self.level)]
        played = [result for result in results if result is not None]
        return drill_result(played, self.choices.moves) if len(played) == len(results) else None

    def with_result(self, scenario: str, result: RunResult | None) -> DrillTest:
        return replace(self, results={**self.results, scenario: result})


@dataclass(frozen=True, slots=True)
class ScenarioPreview:
    """What can be said of a scenario without playing it."""

    description: str
    scene: FaultScene | None  # its worst moment; None if it has no fault to draw
    regions: tuple[RegionPlan, ...]
    forecast: ForecastView | None


@dataclass(frozen=True, slots=True)
class RunbookEntry:
    text: str  # "0:05 route eu n1"
    warning: str = ""  # why it no longer does what it was chosen for


@dataclass(frozen=True, slots=True)
class ScoreChange:
    is_better: bool
    points: int  # 0 if either score is capped, because the table doesn't show that score


@dataclass(frozen=True, slots=True)
class ScenarioRow:
    name: str
    result: ResultRow | None
    placeholder: str  # stands in for a missing result
    change: ScoreChange | None  # since the test before
    runbook: tuple[RunbookEntry, ...]

    @property
    def has_warning(self) -> bool:
        return any(entry.warning for entry in self.runbook)


def preview_scenario(level: Level, seed: str, scenario: str) -> ScenarioPreview:
    night = _scenario_night(level, seed, scenario)
    cause = night_cause(night, seed)
    scenes = fault_scenes(night)
    scene = max(reversed(scenes), key=lambda scene: len(scene.faults), default=None)
    description = tr_prose(cause.was)
    if is_named_after_target(level) and scene is not None:
        description = " ".join(other.coming.sentence for other in scenes)
    regions = region_plans(replace(as_written(night), causes=(cause,)))
    scene = scene and replace(scene, description=description)
    forecast = forecast_view(night, BEFORE_SHIFT)
    return ScenarioPreview(description, scene, regions, forecast and forecast.without_steady_crowds())


def runbook_entries(config: RunConfig, runbook: Runbook, result: RunResult | None) -> tuple[RunbookEntry, ...]:
    """Return the moves for the scenario of `config`. `result` is the scenario's with this design, if it is known."""
    return tuple(_runbook_entry(config, kept, result) for kept in runbook if kept.scenario == config.level.cause)


def scenario_row(
    name: str,
    description: str,
    test: DrillTest | None,
    previous: DrillTest | None,
    runbook: Sequence[RunbookEntry],
    product: str,
) -> ScenarioRow:
    """Return a scenario's row. It has the meters of one `product`, and the verdict on all."""
    result = test.results.get(name) if test else None
    if test is None or result is None:
        return ScenarioRow(name, None, _placeholder(name, description, test), None, tuple(runbook))
    earlier = previous.results.get(name) if previous else None
    change = _score_change(earlier, result) if earlier else None
    return ScenarioRow(name, _result_row(result, test.level, product, current_wording()), "", change, tuple(runbook))


def scenario_report(run: ScoredRun, report: DebriefView) -> DebriefView:
    """Return a scenario's report for the table. The map's heading has its cause, and its main item names a victim."""
    items = list(report.items)
    if items:
        items[0] = replace(items[0], why=join_sentences(items[0].why, describe_first_case(run, items[0].item)))
    return replace(report, cause="", items=tuple(items))


def _score_change(earlier: RunResult, result: RunResult) -> ScoreChange | None:
    if severity(earlier) == severity(result):
        return None
    is_better = severity(result) < severity(earlier)
    if MAX_LOSING_SCORE in (earlier.score, result.score):
        return ScoreChange(is_better, 0)
    return ScoreChange(is_better, abs(result.score - earlier.score))


def _placeholder(name: str, description: str, test: DrillTest | None) -> str:
    if test is None:
        return description
    return tr("tradeoff.not-run") if name in test.results else tr("drill.testing")


def _runbook_entry(config: RunConfig, kept: KeptMove, result: RunResult | None) -> RunbookEntry:
    timed = schedule_move(config, kept)
    if timed is None:
        return RunbookEntry(kept.line, tr("drill.move-left-out", offer=config.offer.name))
    at, move = timed
    text = f"{format_clock(at, tenths=False)} {move.text}"
    for made in result.moves if result else ():
        if made.refused and (made.at_us, made.text) == (at, move.text):
            return RunbookEntry(text, punctuate("{}: {}", tr("drill.move-refused"), made.why))
    return RunbookEntry(text, describe_relocation(move, kept.placement or config.placement, config.placement))


@cached_by_identity
def _scenario_night(level: Level, seed: str, scenario: str) -> Level:
    return night_before_placement(force_cause(level, scenario), seed)


@cached_by_identity
def _result_row(result: RunResult, level: Level, product: str, _wording: Wording) -> ResultRow:
    return play_row(result.cause, play_point(ScoredRun(level, result), product))
