"""A drill's table: a row for each scenario, with both meters and the outcome."""

from __future__ import annotations

from capgame.game.results.schema import RunResult, product_results
from capgame.game.runs import ScoredRun
from capgame.i18n import in_level_words, punctuate, tr
from capgame.records.share_text import format_outcome
from capgame.views.debrief.ending import weakest_product
from capgame.views.debrief.meters import final_meters


@in_level_words
def scenario_table(run: ScoredRun) -> list[tuple[str, ...]]:
    """Return the headings and the rows; nothing for a run that is not a whole drill.

    With several products, a row has the meters of the weakest in its scenario.
    """
    if not run.result.scenarios:
        return []
    harms = (meter.name.harm.lower() for meter in final_meters(run))
    rows = (_scenario_row(ScoredRun(run.loaded_level, scenario)) for scenario in run.result.scenarios)
    return [(tr("drill.scenario"), *harms, tr("drill.result")), *rows]


def _scenario_row(scenario: ScoredRun) -> tuple[str, ...]:
    result = scenario.result
    meters = (punctuate("{} ({})", meter.reading.figure, meter.limit) for meter in final_meters(scenario))
    outcome = format_outcome(result.outcome, result.stars, result.score)
    name = punctuate("{} ({})", result.cause, weakest_product(result)) if result.products else result.cause
    return name, *meters, " · ".join([outcome, *_broken_contracts(result)])


def _broken_contracts(result: RunResult) -> list[str]:
    states = (pair for part in product_results(result).values() for pair in part.contracts.items())
    broken = dict.fromkeys(name for name, state in states if state == "broken")
    return [tr("drill.broke", contract=name) for name in broken]
