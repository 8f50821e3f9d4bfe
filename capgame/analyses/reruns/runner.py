"""Runs trials, in this process or on a pool.

Trials with the same offer, seed, cause and knobs form one task, so that `branching` simulates their common prefix once.
Large groups are split to keep all workers busy. A task receives the level as text, and checks each run against the
claims of every play that is identical to it.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Iterator, Mapping
from concurrent.futures import Future, as_completed
from functools import partial
from itertools import islice

from capgame.analyses.reruns.branching import run_trials
from capgame.analyses.reruns.drills import run_drill_trials
from capgame.analyses.reruns.outcome import OutcomeDict, TrialOutcomes
from capgame.analyses.reruns.trials import claims_by_trial, trial_on_night
from capgame.game.crashes import RunCrash
from capgame.game.headless import RunChoices
from capgame.game.runs import PlannedRun
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.runtime.pools.base import InlinePool, Pool

TRIALS_PER_TASK_MAX = 40


class Runner:
    """Runs the trials of one level, counts the runs against a budget, and keeps the crashes.

    An outcome in `saved` stands in for its run, and counts against the budget like one.
    """

    def __init__(
        self,
        level: Level,
        pool: Pool | None = None,
        on_progress: Callable[[int], None] = lambda _runs: None,
        *,
        budget: float = math.inf,
        saved: TrialOutcomes | None = None,
    ) -> None:
        self.level = level
        self._outcomes: OutcomeDict = {}
        self._pool = pool or InlinePool()
        self._on_progress = on_progress
        self.budget = budget
        self.runs = 0
        self._saved = saved or {}
        self.reused = 0  # of `runs`
        self.crashes: list[RunCrash] = []

    @property
    def runs_left(self) -> float:
        return self.budget - self.runs

    @property
    def completed(self) -> OutcomeDict:
        """The saved outcomes and the new ones, without crashes."""
        outcomes = {**self._saved, **self._outcomes}
        return {trial: outcome for trial, outcome in outcomes.items() if not outcome.crash}

    def measure(self, wanted: Iterable[RunChoices], until_runs: float = math.inf) -> OutcomeDict:
        """Return each play's outcome, running none twice. One that crashes or exceeds the budget has none.

        `until_runs` is a lower budget for this call.
        """
        trials = {choices: trial_on_night(self.level, choices) for choices in wanted}
        outcomes = self._outcomes
        unknown = dict.fromkeys(trial for trial in trials.values() if trial not in outcomes)
        affordable = min(self.runs_left, until_runs - self.runs)
        new = {trial: True for count, trial in enumerate(unknown, 1) if count <= affordable}
        for trial in [trial for trial in new if trial in self._saved]:
            outcomes[trial] = self._saved[trial]
            del new[trial]
            self.runs += 1
            self.reused += 1
        per_task = min(TRIALS_PER_TASK_MAX, math.ceil(len(new) / max(1, self._pool.jobs)))
        for task in as_completed(submit_trials(self._pool, self.level, new, per_task)):
            finished = task.result()
            outcomes |= finished
            self.runs += len(finished)
            self._on_progress(self.runs)
        self.crashes += filter(None, (outcomes[trial].crash for trial in new))
        ran = {choices: outcomes[trial] for choices, trial in trials.items() if trial in outcomes}
        return {choices: outcome for choices, outcome in ran.items() if not outcome.crash}


def submit_trials(
    pool: Pool, level: Level, trials: Mapping[RunChoices, bool], per_task: int = TRIALS_PER_TASK_MAX
) -> list[Future[OutcomeDict]]:
    """Submit trials as pool tasks, largest first to balance the workers. True means run to the end even if lost."""
    tasks = sorted(_group_by_setting(trials, per_task), key=len, reverse=True)
    return [pool.submit(partial(_run_task, level.source, level.path, task)) for task in tasks]


def _group_by_setting(trials: Mapping[RunChoices, bool], per_task: int) -> Iterator[dict[RunChoices, bool]]:
    """Group trials by offer, seed, cause and knobs, splitting groups larger than `per_task`."""
    groups: dict[tuple[object, ...], dict[RunChoices, bool]] = {}
    for trial, run_to_end in trials.items():
        groups.setdefault((trial.offer, trial.seed, trial.cause, trial.knobs), {})[trial] = run_to_end
    for group in groups.values():
        parts = -(-len(group) // per_task)
        for part in range(parts):  # interleaved, so that the parts take about equally long
            yield dict(islice(group.items(), part, None, parts))


def _run_task(source: str, name: str, trials: dict[RunChoices, bool]) -> OutcomeDict:
    # Import these before forking; otherwise every fork would import them at the end of its run.
    from capgame.checkers import final_read_models  # noqa: F401
    from capgame.checkers.registers import sequential  # noqa: F401

    level = load_text(source, name)
    run = run_drill_trials if PlannedRun(level, next(iter(trials))).is_whole_drill else run_trials
    return run(level, trials, claims_by_trial(level))
