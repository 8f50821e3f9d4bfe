"""Turns one play into the trials that judge it in each of a level's scenarios, all on the play's seed."""

from __future__ import annotations

from dataclasses import replace

from capgame.analyses.reruns.outcome import TrialOutcomes
from capgame.analyses.reruns.trials import trial_of_play, trial_on_night
from capgame.game.headless import RunChoices
from capgame.game.scenarios import in_each_scenario
from capgame.levels.forecast import BEFORE_SHIFT, Forecast, forecast_at
from capgame.levels.layouts import night_before_placement
from capgame.levels.level import Level
from capgame.levels.nights import draw_night
from capgame.levels.scenarios import force_cause, is_cause_forced
from capgame.levels.sections.plays import Play


def choices_for_any_scenario(level: Level, play: Play) -> RunChoices:
    """Return a play's choices for any scenario: its moves keep their pages and conditions."""
    return replace(trial_of_play(level, play), moves=play.written or play.moves, cause="")


def level_in_scenario(level: Level, name: str) -> Level:
    """Return the level with this scenario on every seed. An empty name leaves it to the seed."""
    return force_cause(level, name) if name else level


def trial_per_scenario(level: Level, choices: RunChoices) -> dict[str, RunChoices]:
    """Return `in_each_scenario` by name, starting with the scenario that the seed selects.

    Outside a drill, that first trial has no `cause`, so that it shares its run with the level's plays.
    """
    own: dict[str, RunChoices] = {}
    forced: dict[str, RunChoices] = {}
    for trial in in_each_scenario(level, choices):
        night = draw_night(level_in_scenario(level, trial.cause), trial.seed)
        if is_cause_forced(night, trial.seed):
            forced[trial.cause] = trial
        elif not own:  # with several faults that vary, each has a scenario that is the seed's own night
            own[trial.cause] = replace(trial, cause="")
    return own | forced


def worst_case_trials(level: Level, choices: RunChoices, known: TrialOutcomes) -> list[RunChoices]:
    """Return the trials that these choices must win: one in each scenario that the choice page leaves possible.

    Only the seed's own night is returned until it is known to be won. A whole drill is one trial.
    """
    own = trial_on_night(level, choices)
    if level.drill or own not in known or not known[own].won:
        return [own]
    trials = trial_per_scenario(level, choices).values()
    return [trial for trial in trials if looks_like_own_night(level, trial)]


def wins_worst_case(level: Level, choices: RunChoices, outcomes: TrialOutcomes) -> bool:
    return all(outcomes[trial].won for trial in worst_case_trials(level, choices, outcomes))


def looks_like_own_night(level: Level, trial: RunChoices) -> bool:
    """Return whether the choice page shows the same forecast for the trial's scenario as for that of its seed."""
    return _first_forecast(level_in_scenario(level, trial.cause), trial.seed) == _first_forecast(level, trial.seed)


def _first_forecast(level: Level, seed: str) -> Forecast:
    return forecast_at(night_before_placement(level, seed), BEFORE_SHIFT)
