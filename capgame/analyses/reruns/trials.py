"""Turns a level's plays into trials, whose moves have clock times."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace

from capgame.game.config import find_offer
from capgame.game.expectations import ExpectationChecker
from capgame.game.headless import HeadlessRun, RunChoices
from capgame.game.runs import PlannedRun
from capgame.levels.expectations import ClaimFailed
from capgame.levels.level import Level
from capgame.levels.nights import draw_night
from capgame.levels.paging import page_times
from capgame.levels.scenarios import force_cause
from capgame.levels.sections.plays import Play
from capgame.levels.timed_moves import moves_on_night


def make_trial(level: Level, *, offer: str = "", seed: str = "", knobs: Mapping[str, str] | None = None) -> RunChoices:
    """Return a trial without moves. The offer and seed default to the level's."""
    return RunChoices(find_offer(level, offer).name, seed or level.seed, tuple(sorted((knobs or {}).items())))


def trial_of_play(level: Level, play: Play) -> RunChoices:
    """Return the trial that is identical to a play."""
    bare = make_trial(level, offer=play.strategy, seed=play.seed, knobs=dict(play.knobs))
    return trial_on_night(level, replace(bare, moves=play.moves, cause=play.scenario))


def claims_by_trial(level: Level) -> dict[RunChoices, dict[str, None]]:
    """Return the claims of the level's plays by trial, each as an ordered set."""
    claimed: dict[RunChoices, dict[str, None]] = {}
    for play in level.plays:
        claimed.setdefault(trial_of_play(level, play), {}).update(dict.fromkeys(play.expect))
    return claimed


@dataclass(frozen=True, slots=True)
class PlayOutcome:
    """A finished play, and the claims that failed in it."""

    run: HeadlessRun
    failed: tuple[ClaimFailed, ...]


def run_play(level: Level, play: Play) -> PlayOutcome:
    """Run a play to its end and check its claims. Raises BadInput if the play is invalid for the level."""
    planned = PlannedRun(level, RunChoices.of_play(play))
    claims = ExpectationChecker(play.expect, page_times(planned.level))
    run = planned.play(hooks=list(claims.hooks()))
    return PlayOutcome(run, tuple(claims.failed(run.result)))


def trial_on_night(level: Level, choices: RunChoices) -> RunChoices:
    """Resolve the moves' times, as `moves_on_night` does. Those of a whole drill are resolved in each scenario."""
    if PlannedRun(level, choices).is_whole_drill:
        return choices
    night = draw_night(force_cause(level, choices.cause) if choices.cause else level, choices.seed)
    return replace(choices, moves=tuple(move.line for move in moves_on_night(night, choices.moves)))
