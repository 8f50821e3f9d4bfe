"""Runs candidates on a pool, and compares them by uptime and correctness."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from concurrent.futures import as_completed
from contextlib import suppress
from dataclasses import replace

from capgame.errors import BadInput
from capgame.levels.level import Level
from capgame.levels.nights import draw_night
from capgame.levels.paging import page_times
from capgame.levels.sections.plays import moves_for_cause
from capgame.lint.linter import submit_trials
from capgame.lint.promises import Measurement
from capgame.lint.trials import LintTrial, OutcomeDict, resolve_and_sort_moves
from capgame.moves.parser import parse_timed_move
from capgame.runtime.pools.base import Pool
from capgame.search.space import Candidate
from capgame.values.pareto import pareto_frontier

TRIALS_PER_TASK = 4  # a round has few trials, and they must spread over the workers


class Runner:
    """Runs each play once per seed, counts the runs, and keeps the messages of those that crashed."""

    def __init__(self, level: Level, pool: Pool, on_progress: Callable[[int], None] = lambda _runs: None) -> None:
        self._level = level
        self._outcomes: OutcomeDict = {}
        self._pool = pool
        self._on_progress = on_progress
        self.runs = 0
        self.crashes: list[str] = []

    def measure(self, wanted: Iterable[LintTrial]) -> dict[LintTrial, Measurement]:
        """Return the result of each play on its seed. A run that crashes has no entry."""
        trials = {choices: trial_on_night(self._level, choices) for choices in wanted}
        outcomes = self._outcomes
        new = {trial: True for trial in trials.values() if trial not in outcomes}
        for task in as_completed(submit_trials(self._pool, self._level, new, TRIALS_PER_TASK)):
            finished = task.result()
            outcomes |= finished
            self.runs += len(finished)
            self._on_progress(self.runs)
        self.crashes += [str(outcomes[trial].crash) for trial in new if outcomes[trial].crash]
        return {
            choices: Measurement.of_result(outcomes[trial].result)
            for choices, trial in trials.items()
            if not outcomes[trial].crash
        }


def unbeaten(measured: Mapping[Candidate, Measurement], among: Iterable[Candidate]) -> list[Candidate]:
    """Return the Pareto frontier, from the most correct to the most available. Of equal plays, the simplest stays."""
    simplest_first = sorted(among, key=lambda play: play.complexity)
    return pareto_frontier(simplest_first, lambda play: (measured[play].uptime, measured[play].correctness))


def trial_on_night(level: Level, choices: LintTrial) -> LintTrial:
    """Resolve the moves' times. A move whose page does not ring that night, or that comes too late, is not made."""
    night = draw_night(level, choices.seed)
    pages = page_times(night)
    moves: list[str] = []
    for text in moves_for_cause(choices.moves, night.cause):
        with suppress(BadInput):
            moves += resolve_and_sort_moves([text], pages)
    in_time = (text for text in moves if (parse_timed_move(text).at or 0) < level.duration_us)
    return replace(choices, moves=resolve_and_sort_moves(in_time, pages))
