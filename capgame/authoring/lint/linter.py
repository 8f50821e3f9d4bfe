"""Lint levels by scheduling the trials that the rules ask for on a worker pool."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import FIRST_COMPLETED, Future, wait
from functools import partial
from typing import Any

from capgame.analyses.reruns.outcome import OutcomeDict
from capgame.analyses.reruns.runner import submit_trials
from capgame.analyses.reruns.trials import trial_of_play
from capgame.authoring.lint.findings import CRASH_RULE, SCHEMA_RULE, crash_findings
from capgame.authoring.lint.outcome_cache import OutcomeCache
from capgame.authoring.lint.pack_rules import best_win_per_strategy, outclassed_strategies
from capgame.authoring.lint.puzzle_rules import PUZZLE_RULES, audit_puzzle, skipped_puzzle_rules
from capgame.authoring.lint.report import LintReport, unused_key_findings
from capgame.authoring.lint.rules import GOOD_NIGHTS_MIN, LINT_RULES, delayed_reference_trials, night_statistics
from capgame.authoring.lint.variations import other_night_trials, reference_play
from capgame.errors import Undecided
from capgame.game.headless import RunChoices
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.runtime.pools.base import Pool, WorkerLost

# Called with the level id, the number of finished trials and the expected total.
type ProgressCallback = Callable[[str, int, int], None]


def lint_level(level: Level, pool: Pool, cache: OutcomeCache) -> LintReport:
    (report,) = lint_levels([level], pool, cache)
    return report


def lint_levels(
    levels: Iterable[Level], pool: Pool, cache: OutcomeCache, progress: ProgressCallback | None = None
) -> Iterator[LintReport]:
    """Lint several levels concurrently. Reports are yielded in input order, each as soon as it is complete."""
    waiting = deque(levels)
    active: deque[LevelLint | PuzzleLint] = deque()
    while waiting or active:
        while waiting and sum(not lint.done for lint in active) <= pool.jobs:
            level = waiting.popleft()
            active.append(PuzzleLint(level, pool) if level.is_puzzle else LevelLint(level, pool, cache, progress))
        while active and active[0].done:
            yield active.popleft().report()
        runs: list[Future[Any]] = [run for lint in active for run in lint.pending]
        if runs:
            wait(runs, return_when=FIRST_COMPLETED)
            for lint in active:
                lint.collect_finished()


class LevelLint:
    """The lint of one level in progress. The rules request trials in rounds until none needs more."""

    def __init__(self, level: Level, pool: Pool, cache: OutcomeCache, progress: ProgressCallback | None = None) -> None:
        self._level = level
        self._pool = pool
        self._cache = cache
        self._on_progress = progress or _ignore_progress
        self._requested: dict[RunChoices, bool] = {}  # True: run to the end even if lost
        self._known = cache.load(level)
        self.pending: list[Future[OutcomeDict]] = []
        play = reference_play(level)
        self._reference_trial = trial_of_play(level, play) if play else None
        # The rules request these two sets once the reference has won. It usually does, so they start alongside it.
        self._delayed_trials = delayed_reference_trials(level)
        self._night_trials = other_night_trials(level, play)[:GOOD_NIGHTS_MIN] if play else []
        self._speculative: list[Future[OutcomeDict]] = []  # the other nights' tasks; cancelled if the reference loses
        self._request_trials()

    @property
    def done(self) -> bool:
        return not self.pending

    def collect_finished(self) -> None:
        """Record the outcomes of finished tasks, and start the next round if this one is complete."""
        finished = [run for run in self.pending if run.done()]
        for run in finished:
            try:
                self._known |= run.result()
            except WorkerLost as lost:
                raise Undecided(tr("linter.not-linted", path=self._level.path, lost=lost)) from None
            self.pending.remove(run)
        if self._reference_trial in self._known and not self._known[self._reference_trial].won:
            self.pending = [run for run in self.pending if run not in self._speculative]
            for run in self._speculative:
                run.cancel()
        if finished and not self.pending:
            self._request_trials()
            known = {trial: self._known[trial] for trial in self._requested if self._has_outcome(trial)}
            self._cache.store(self._level, {trial: outcome for trial, outcome in known.items() if not outcome.crash})
        if finished:
            expected = (
                {*self._requested, *self._delayed_trials, *self._night_trials} if self.pending else self._requested
            )
            self._on_progress(self._level.id, sum(map(self._has_outcome, expected)), len(expected))

    def _request_trials(self) -> None:
        """Ask the rules for trials, given the outcomes so far, and submit those that have no outcome yet."""
        has_new_requests = True
        while has_new_requests and not self.pending:
            outcomes = self._outcomes
            count_before = len(self._requested)
            for rule in LINT_RULES:
                for trial in rule.trials(self._level, outcomes):
                    self._requested[trial] = self._requested.get(trial, False) or rule.run_to_end
            has_new_requests = len(self._requested) > count_before
            if unknown := {
                trial: run_to_end for trial, run_to_end in self._requested.items() if not self._has_outcome(trial)
            }:
                self.pending = self._submit(unknown)

    def _submit(self, unknown: dict[RunChoices, bool]) -> list[Future[OutcomeDict]]:
        """Submit trials. With the reference, also submit those that will be needed if it wins."""
        if self._reference_trial in unknown:
            unknown |= {trial: True for trial in self._delayed_trials if trial not in self._known}
            nights = {trial: True for trial in self._night_trials if trial not in self._known and trial not in unknown}
            runs = submit_trials(self._pool, self._level, unknown)
            self._speculative = submit_trials(self._pool, self._level, nights)
            return runs + self._speculative
        return submit_trials(self._pool, self._level, unknown)

    def _has_outcome(self, trial: RunChoices) -> bool:
        return trial in self._known and not (self._requested.get(trial, True) and self._known[trial].ended_early)

    @property
    def _outcomes(self) -> OutcomeDict:
        return {trial: self._known[trial] for trial in self._requested}

    def report(self) -> LintReport:
        outcomes = self._outcomes
        findings = [finding for rule in LINT_RULES for finding in rule.findings(self._level, outcomes)]
        reported = {finding.rule for finding in findings}
        reasons = {
            rule.name: rule.skip_reason(self._level, outcomes) for rule in LINT_RULES if rule.name not in reported
        }
        crashes = [*crash_findings(self._level, outcomes)]
        names = (SCHEMA_RULE, *([CRASH_RULE] if crashes else []), *(rule.name for rule in LINT_RULES))
        return LintReport(
            self._level.id,
            self._level.path,
            names,
            (*unused_key_findings(self._level), *crashes, *findings),
            len(outcomes),
            self._level,
            best_win_per_strategy(self._level, outcomes),
            night_statistics(self._level, outcomes),
            skipped={rule: reason for rule, reason in reasons.items() if reason},
            outclassed=outclassed_strategies(self._level, outcomes),
        )


class PuzzleLint:
    """The lint of a puzzle, which is a single task. It has the same interface as `LevelLint`."""

    def __init__(self, level: Level, pool: Pool) -> None:
        self._level = level
        self._audit = pool.submit(partial(audit_puzzle, level.source, level.path))
        self.pending = [self._audit]

    @property
    def done(self) -> bool:
        return not self.pending

    def collect_finished(self) -> None:
        self.pending = [run for run in self.pending if not run.done()]

    def report(self) -> LintReport:
        level = self._level
        try:
            audit = self._audit.result()
        except WorkerLost as lost:
            raise Undecided(tr("linter.not-linted", path=level.path, lost=lost)) from None
        rules = (SCHEMA_RULE, *PUZZLE_RULES)
        findings = (*unused_key_findings(level), *audit.findings)
        return LintReport(
            level.id, level.path, rules, findings, audit.runs, level, audit=audit, skipped=skipped_puzzle_rules(level)
        )


def _ignore_progress(level: str, done: int, total: int) -> None:
    """Do nothing; the default progress callback."""
