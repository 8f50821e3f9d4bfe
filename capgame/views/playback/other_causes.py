"""The result of the same moves under each of the level's hidden causes."""

from __future__ import annotations

from capgame.analyses.account.investigation import observed_account
from capgame.analyses.reruns.crashes import reporting_crash
from capgame.analyses.reruns.steps import Steps
from capgame.game.headless import HeadlessRun, RunChoices
from capgame.game.runs import PlannedRun, ScoredRun
from capgame.game.scenarios import in_each_scenario
from capgame.i18n import join_sentences, punctuate, tr_prose
from capgame.levels.level import Level
from capgame.levels.nights import night_cause
from capgame.sim.nemesis.descriptions import fault_label
from capgame.views.account.items import count_harm, with_product
from capgame.views.debrief.other_causes import CauseOutcome


def rerun_with_each_cause(scored: ScoredRun) -> Steps[tuple[CauseOutcome, ...]]:
    """Rerun the moves in every scenario of the level, tonight's first.

    The moves keep their times, because the player could not have told the causes apart.
    """
    level = scored.loaded_level
    # The seed's own night is a scenario of each fault that has alternatives, so the runs are keyed by their nights.
    runs: dict[object, RunChoices] = {}
    for choices in in_each_scenario(level, scored.choices):
        night = PlannedRun(level, choices).level
        runs.setdefault((night.cause, night.faults), choices)
    outcomes = []
    for choices in runs.values():
        with reporting_crash(level):
            run = choices.run(level, traced=False)
        outcomes.append(_describe_outcome(run, scored.level))
        yield None
    return tuple(sorted(outcomes, key=lambda outcome: not outcome.tonight))


def _describe_outcome(run: HeadlessRun, tonight: Level) -> CauseOutcome:
    night = run.config.level
    result = run.result
    third_star = night.stars_at[1] if len(night.stars_on_any_night) > 2 else 0
    worst = observed_account(run).main_item
    cost = punctuate("{}.", with_product(worst, count_harm(worst))) if worst else ""
    is_tonight = (night.cause, night.faults) == (tonight.cause, tonight.faults)
    return CauseOutcome(_describe_scenario(night), is_tonight, result.won, result.stars, result.score, cost, third_star)


def _describe_scenario(night: Level) -> str:
    """Return the sentence of the night's cause, and what each fault with alternatives hit."""
    cause = tr_prose(night_cause(night).was) if night.causes else ""
    varying = [fault for fault in night.faults if fault.alternatives and not night.drill]
    return join_sentences(cause, *(punctuate("{}.", fault_label(fault)) for fault in varying))
