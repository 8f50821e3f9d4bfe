"""Runs trials that each play a whole drill."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from capgame.analyses.reruns.branching import needs_trace, run_trials
from capgame.analyses.reruns.outcome import OutcomeDict, TrialOutcome
from capgame.game.expectations import ExpectationChecker
from capgame.game.headless import RunChoices
from capgame.game.results.schema import RunResult
from capgame.game.scenarios import drill_result, in_each_scenario
from capgame.levels.level import Level
from capgame.levels.scenarios import scenario_names


def run_drill_trials(
    level: Level, trials: Mapping[RunChoices, bool], claimed: Mapping[RunChoices, Iterable[str]]
) -> OutcomeDict:
    """Do what `run_trials` does, in every scenario. A trial that may stop early plays none after its first loss."""
    runs = {trial: in_each_scenario(level, trial) for trial in trials}
    results: dict[RunChoices, list[RunResult]] = {trial: [] for trial in trials}
    outcomes: OutcomeDict = {}
    traced = needs_trace(trials, claimed)
    for index in range(len(scenario_names(level))):
        active = {trial: runs[trial][index] for trial in trials if trial not in outcomes}
        wanted = dict.fromkeys(active.values(), False)
        wanted |= {run: True for trial, run in active.items() if trials[trial]}
        played = run_trials(level, wanted, {}, traced=traced) if wanted else {}
        for trial, run in active.items():
            if played[run].summary is None:
                outcomes[trial] = played[run]
            else:
                results[trial].append(played[run].result)
    for trial in trials:
        if trial not in outcomes:
            result = drill_result(results[trial], trial.moves)
            failed = ExpectationChecker(claimed.get(trial, ())).failed(result)
            outcomes[trial] = TrialOutcome(result, tuple(failed))
    return outcomes
