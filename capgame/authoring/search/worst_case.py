"""Measures a play by its worst scenario, among those that the player can't tell apart before choosing."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace

from capgame.analyses.reruns.outcome import OutcomeDict, TrialOutcome
from capgame.analyses.reruns.runner import Runner
from capgame.authoring.lint.scenarios import looks_like_own_night, trial_per_scenario
from capgame.game.headless import RunChoices
from capgame.game.scenarios import drill_result, in_each_scenario
from capgame.levels.level import Level
from capgame.levels.scenarios import scenario_names
from capgame.runtime.identity_cache import cached_by_identity


@cached_by_identity
def open_scenarios(level: Level, seed: str) -> tuple[str, ...]:
    """Return the scenarios that the seed's first forecast leaves possible; none if it leaves only the seed's night.

    In a drill they all count, whatever the forecast says.
    """
    if level.drill:
        return scenario_names(level)
    trials = trial_per_scenario(level, RunChoices(seed=seed))
    possible = [name for name, trial in trials.items() if looks_like_own_night(level, trial)]
    return tuple(name for name in scenario_names(level) if name in possible) if len(possible) > 1 else ()


def scenario_runs(level: Level, play: RunChoices) -> dict[str, RunChoices]:
    """Return the play's run in each open scenario, by name. A play of one night is its own run, without a name."""
    names = open_scenarios(level, play.seed)
    if play.cause or not names:
        return {"": play}
    return {run.cause: run for run in in_each_scenario(level, play) if run.cause in names}


def measure_worst_cases(runner: Runner, plays: Iterable[RunChoices]) -> OutcomeDict:
    """Do what `Runner.measure` does, in every open scenario. Each of those runs counts, and none is made twice."""
    runs = {play: scenario_runs(runner.level, play).values() for play in plays}
    outcomes = runner.measure(run for group in runs.values() for run in group)
    return {
        play: worst_case(play, [outcomes[run] for run in group])
        for play, group in runs.items()
        if all(run in outcomes for run in group)
    }


def worst_case(play: RunChoices, outcomes: Sequence[TrialOutcome]) -> TrialOutcome:
    """Return a play's outcome from those of its scenarios."""
    if len(outcomes) == 1:
        return outcomes[0]
    return TrialOutcome(drill_result([outcome.result for outcome in outcomes], play.moves))


def worst_run(level: Level, play: RunChoices, outcome: TrialOutcome) -> RunChoices:
    """Return the run of the play's worst scenario. `outcome` is the play's, and gives the seed."""
    runs = scenario_runs(level, replace(play, seed=outcome.result.seed)).values()
    run, _ = min(zip(runs, outcome.scenarios, strict=True), key=lambda pair: scenario_rank(pair[1]))
    return run


def scenario_rank(outcome: TrialOutcome) -> tuple[float, ...]:
    """Return a key by which the better run is the greater. `balance` decides between losses with a capped score."""
    return -outcome.broken_count, outcome.score, outcome.balance


def play_rank(outcome: TrialOutcome) -> list[tuple[float, ...]]:
    """Return a key by which the better play is the greater: by its worst scenario, then its next worst, and so on."""
    return sorted(map(scenario_rank, outcome.scenarios))
