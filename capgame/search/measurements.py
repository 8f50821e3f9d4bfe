"""Runs candidates on a pool, and compares them by uptime and correctness."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from concurrent.futures import as_completed
from contextlib import suppress
from dataclasses import dataclass, replace
from statistics import harmonic_mean

from capgame.errors import BadInput
from capgame.game.results.schema import RunResult
from capgame.levels.level import Level
from capgame.levels.nights import draw_night
from capgame.levels.paging import page_times
from capgame.lint.linter import submit_trials
from capgame.lint.trials import LintTrial, OutcomeDict, resolve_and_sort_moves
from capgame.moves.parser import parse_timed_move
from capgame.runtime.pools.base import Pool
from capgame.search.space import Candidate, PlaySpace

TRIALS_PER_TASK = 4  # a round has few trials, and they must spread over the workers


@dataclass(frozen=True, slots=True)
class Measurement:
    """What one run came to. `uptime` and `correctness` are shares from 0 to 1."""

    seed: str
    uptime: float
    correctness: float
    won: bool
    score: int
    stars: int
    keeps_contracts: bool
    points: tuple[int, int]  # for uptime and correctness, from 0 to 1000
    has_refused_move: bool

    @classmethod
    def of_result(cls, result: RunResult) -> Measurement:
        return cls(
            result.seed,
            result.uptime.value,
            result.truth.value,
            result.won,
            result.score,
            result.stars,
            "broken" not in result.contracts.values(),
            (result.uptime.points, result.truth.points),
            any(move.refused for move in result.moves),
        )

    @property
    def balance(self) -> float:
        """The score without the cap on losses, so that it ranks lost runs too."""
        return harmonic_mean(self.points)


class Runner:
    """Runs candidates, counts the runs, and keeps the messages of those that crashed."""

    def __init__(self, space: PlaySpace, pool: Pool, on_progress: Callable[[int], None]) -> None:
        self._space = space
        self._pool = pool
        self._on_progress = on_progress
        self.runs = 0
        self.crashes: list[str] = []

    def measure(self, wanted: Sequence[tuple[Candidate, str]]) -> dict[tuple[Candidate, str], Measurement]:
        """Run each candidate on its seed. A run that crashes has no entry."""
        level = self._space.level
        trials = {pair: _trial_on_night(level, self._space.choices(*pair)) for pair in wanted}
        outcomes: OutcomeDict = {}
        for task in as_completed(
            submit_trials(self._pool, level, dict.fromkeys(trials.values(), True), TRIALS_PER_TASK)
        ):
            finished = task.result()
            outcomes |= finished
            self.runs += len(finished)
            self._on_progress(self.runs)
        self.crashes += [str(outcomes[trial].crash) for trial in trials.values() if outcomes[trial].crash]
        return {
            pair: Measurement.of_result(outcomes[trial].result)
            for pair, trial in trials.items()
            if not outcomes[trial].crash
        }


def unbeaten(measured: Mapping[Candidate, Measurement], among: Iterable[Candidate]) -> list[Candidate]:
    """Return the Pareto frontier, from the most correct to the most available. Of equal plays, the simplest stays."""
    ordered = sorted(among, key=lambda play: (-measured[play].correctness, -measured[play].uptime, play.complexity))
    frontier: list[Candidate] = []
    for candidate in ordered:
        if not frontier or measured[candidate].uptime > measured[frontier[-1]].uptime:
            frontier.append(candidate)
    return frontier


def _trial_on_night(level: Level, choices: LintTrial) -> LintTrial:
    """Resolve the moves' times. A move whose page does not ring that night, or that comes too late, is not made."""
    pages = page_times(draw_night(level, choices.seed))
    moves: list[str] = []
    for text in choices.moves:
        with suppress(BadInput):
            moves += resolve_and_sort_moves([text], pages)
    in_time = (text for text in moves if (parse_timed_move(text).at or 0) < level.duration_us)
    return replace(choices, moves=resolve_and_sort_moves(in_time, pages))
