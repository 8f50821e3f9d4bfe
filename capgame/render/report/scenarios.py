"""A drill's table: a row for each scenario, with both meters and the outcome."""

from __future__ import annotations

from capgame.game.results.schema import RunResult
from capgame.game.runs import ScoredRun
from capgame.i18n import in_level_words, punctuate, tr
from capgame.records.share_text import format_outcome
from capgame.views.debrief.meters import final_meters


@in_level_words
def scenario_table(run: ScoredRun) -> list[tuple[str, ...]]:
    """Return the headings and the rows; nothing for a run that is not a whole drill."""
    if not run.result.scenarios:
        return []
    harms = (meter.name.harm.lower() for meter in final_meters(run))
    rows = (_scenario_row(ScoredRun(run.loaded_level, scenario)) for scenario in run.result.scenarios)
    return [(tr("drill.scenario"), *harms, tr("drill.result")), *rows]


def _scenario_row(scenario: ScoredRun) -> tuple[str, ...]:
    result = scenario.result
    meters = (punctuate("{} ({})", meter.reading.figure, meter.limit) for meter in final_meters(scenario))
    outcome = format_outcome(result.outcome, result.stars, result.score)
    return result.cause, *meters, " · ".join([outcome, *_broken_contracts(result)])


def _broken_contracts(result: RunResult) -> list[str]:
    return [tr("drill.broke", contract=name) for name, state in result.contracts.items() if state == "broken"]
