"""A player's work on one drill: the selected scenario, the runbook, and the last two tests.

It does not use Textual, and outlives the screen, which a shift replaces.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Mapping
from dataclasses import replace

from capgame.analyses.drills import best_known_score, scenario_jobs
from capgame.analyses.reruns.jobs import Job, JobRunner
from capgame.game.config import RunConfig
from capgame.game.headless import RunChoices
from capgame.game.results.schema import RunResult
from capgame.game.runs import PlannedRun, ScoredRun
from capgame.game.script import TimedMoves
from capgame.levels.index import level_key
from capgame.levels.level import Level
from capgame.levels.placement import Placement
from capgame.levels.scenarios import force_cause, scenario_names
from capgame.records.best_known import Distinction
from capgame.records.designs import KeptMove, Runbook, SavedDesign
from capgame.records.progress import Progress, TemporaryProgress
from capgame.records.runbook import design_of, keep_moves, schedule_move, schedule_moves
from capgame.tui.progress.courses import write_course
from capgame.tui.progress.last_attempts import Retry
from capgame.values.seed import canonical_seed
from capgame.views.drill import DrillTest


class DrillState:
    """`level` is the whole drill, which every test plays on `seed`.

    Only tests on the level's own seed are saved, or a player could shop for a lucky one.
    """

    def __init__(self, level: Level, seed: str, progress: Progress) -> None:
        self.level = level
        self.seed = seed
        self.is_on_own_seed = canonical_seed(seed) == canonical_seed(level.seed)
        self._progress = progress if self.is_on_own_seed else TemporaryProgress(progress)
        self.scenarios = scenario_names(level)
        self.scenario = self.scenarios[0]
        self.runbook: Runbook = ()
        self.load_runbook()
        self.test: DrillTest | None = None
        self.previous: DrillTest | None = None  # the last complete test of another design or runbook
        self.best_known: int | None = None  # measured after the first three stars
        self._nights = {name: force_cause(level, name) for name in self.scenarios}

    @property
    def night(self) -> Level:
        """The level with the selected scenario."""
        return self._nights[self.scenario]

    @property
    def was_tested(self) -> bool:
        """Whether the player has ever tested a design."""
        return self.test is not None or self._latest_design is not None

    @property
    def _latest_design(self) -> SavedDesign | None:
        return self._progress.permanent.latest_design(self.level)

    def load_runbook(self) -> None:
        """Start from the runbook of the latest saved design, even if the level has been edited since."""
        if latest := self._latest_design:
            self.runbook = latest.runbook

    def config(self, design: RunChoices, scenario: str) -> RunConfig:
        return replace(design, seed=self.seed).config(self._nights[scenario])

    def choices(self, design: RunChoices) -> RunChoices:
        """Return the whole drill's run with a design, and with those of the runbook's moves that it allows."""
        moves = tuple(kept.written for kept in self.runbook if self._allows(design, kept))
        return replace(design, seed=self.seed, moves=moves)

    def _allows(self, design: RunChoices, kept: KeptMove) -> bool:
        if kept.scenario not in self.scenarios:  # it was saved for an earlier edition of the level
            return False
        return schedule_move(self.config(design, kept.scenario), kept) is not None

    def retry(self, design: RunChoices, seen_us: int) -> Retry:
        """Return the plan with which a shift in the selected scenario starts."""
        scheduled = schedule_moves(self.config(design, self.scenario), self.runbook)
        if not scheduled:
            return Retry(seen_us=seen_us)
        moves = tuple((at, move) for _, at, move in scheduled)
        placements = {move.text: kept.placement for kept, _, move in scheduled}
        return Retry(moves, self.level.duration_us, placements=placements)

    def keep_moves(self, config: RunConfig, moves: TimedMoves, unreached: Mapping[str, Placement]) -> None:
        """Make a shift's moves its scenario's runbook. Those that its design couldn't make stay for another design.

        `unreached` has, by their text, the planned moves that the shift never came to. They keep their placement.
        """
        kept = []
        for new, (_, move) in zip(keep_moves(config, moves), moves, strict=True):
            kept.append(replace(new, placement=unreached.get(move.text, new.placement)))
        scenario = config.level.cause
        earlier = [old for old in self.runbook if old.scenario == scenario]
        left_out = [old for old in earlier if schedule_move(config, old) is None]
        self.set_moves(scenario, (*left_out, *kept))

    def set_moves(self, scenario: str, moves: Runbook) -> None:
        others = [kept for kept in self.runbook if kept.scenario != scenario]
        self.runbook = (*others, *moves)

    def begin_test(self, design: RunChoices) -> None:
        """Make a design and the runbook the ones under test. `finish_test` plays them."""
        choices = self.choices(design)
        if self.test is not None and self.test.choices == choices and not self.test.has_failed:
            self.test = replace(self.test, runbook=self.runbook)  # it may differ in moves that are left out
            return
        if self.test is not None and self.test.result is not None:
            self.previous = self.test
        self.test = DrillTest(self.level, choices, self.runbook)

    async def finish_test(self, jobs: JobRunner, on_row: Callable[[], None] = lambda: None) -> RunResult | None:
        """Play the scenarios under test, and save the result. Return None if one failed, or another test has begun."""
        assert self.test is not None, "a test must have begun"
        choices = self.test.choices

        async def play(scenario: str, job: Job[RunResult]) -> None:
            result = await jobs.run(job)
            if self.test is not None and self.test.choices == choices:
                self.test = self.test.with_result(scenario, result)
                on_row()

        missing = scenario_jobs(PlannedRun(self.level, choices))
        await asyncio.gather(*(play(name, job) for name, job in missing.items() if name not in self.test.results))
        result = self.test.result if self.test.choices == choices else None
        if result is not None:
            self._save(ScoredRun(self.level, result), self.test.runbook)
        return result

    async def compare_with_best_known(self, jobs: JobRunner, result: RunResult) -> None:
        """Measure the level's own winning plays, and save the distinction if a winning result matches them all."""
        if self.best_known is None:
            self.best_known = await best_known_score(jobs, self.level, self.seed)
        if self.best_known is not None and result.score >= self.best_known:
            distinction = Distinction(result.seed, result.score, self.best_known)
            self._progress.record_distinction(level_key(self.level), distinction, self.level.hash)

    def _save(self, run: ScoredRun, runbook: Runbook) -> None:
        """Record a test. Testing the latest design again, as the screen does when it opens, counts for nothing."""
        design = design_of(run, runbook)
        key = level_key(self.level)
        if design in self._progress.for_text(self.level).designs(key)[-1:]:
            return
        result = run.result
        self._progress.record(result, key=key, is_editable=not self.level.shipped, design=design)
        best = self._progress.for_text(self.level).best_run(key)
        if best is not None and (best.night, best.score) == (result.seed, result.score):
            plan = {"night": result.seed, "offer": result.offer, "knobs": run.plan_knobs}
            course = {"score": result.score, "run": plan, "moves": [], "runbook": list(result.runbook)}
            write_course(self._progress, self.level, course)
