"""Races the current run against another run of the same level, by comparing budgets and scores over time.

After a rewind the rival is the abandoned run (of several, the one that got furthest). Before any rewind it may be the
player's best earlier run. Another player's run remains the rival across rewinds.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from capgame.game.past import RewindableRun
from capgame.game.results.comparison import divergence_time
from capgame.game.results.schema import RunResult, budget_burn_series
from capgame.game.runs import ScoredRun
from capgame.game.scoring.budgets import MAX_LOSING_SCORE
from capgame.game.script import TimedMoves
from capgame.i18n import tr, tr_lazy, tr_term
from capgame.levels.level import Level
from capgame.levels.nights import draw_night
from capgame.levels.scenarios import cause_name
from capgame.records.best_run import ScoreSample
from capgame.records.share_text import OUTCOME_LABELS, format_stars
from capgame.values.seed import canonical_seed
from capgame.values.units import SECOND_US
from capgame.views.shift.view import ShiftView
from capgame.views.wording.designs import name_with_design

SAMPLE_INTERVAL_US = 500_000  # target spacing of samples
OLD_RUN_NAME = tr_lazy("console.old-run")
BEST_RUN_NAME = tr_lazy("console.best-run")
THEIR_RUN_NAME = tr_lazy("console.their-run")
LOST_RUN_NAME = tr_lazy("console.lost-run")  # replaces BEST_RUN_NAME when even the best run was lost


class RivalSample(NamedTuple):
    """The rival's name and its standing at the current time."""

    name: str
    sample: ScoreSample


class Race:
    """The samples of the current run and of its rival, oldest first.

    `rival_moves` is given only if both runs share the night and the plan, so that only their moves differ.
    """

    def __init__(
        self,
        name: str = "",
        rival: Sequence[ScoreSample] = (),
        rival_run: RewindableRun | None = None,
        rival_moves: TimedMoves | None = None,
    ) -> None:
        self.samples: list[ScoreSample] = []
        self.rival_run = rival_run  # None if the rival cannot be replayed
        self.name, self._rival_samples = name, list(rival)
        self._moves: TimedMoves | None = None  # None until `record` has been called
        self._rival_moves = rival_moves

    def branch(self, past: RewindableRun, at: int) -> Race:
        """Return the race for a new run that resumes at `at`. `past` is the current run, up to where it stopped."""
        if self.rival_run is not None and (self.name == THEIR_RUN_NAME or self.rival_run.until > past.until):
            race = Race(self.name, self._rival_samples, self.rival_run, self._rival_moves)
        else:
            race = Race(OLD_RUN_NAME, self.samples, past, past.moves if self._moves is None else self._moves)
        race.samples = [sample for sample in self.samples if sample.at < at]
        return race

    def record(self, view: ShiftView, moves: TimedMoves) -> None:
        """Add a sample of the current run. `moves` omits refused moves, which do not make two runs diverge."""
        self._moves = moves
        samples = self.samples
        too_close = len(samples) > 1 and view.now - samples[-2].at < SAMPLE_INTERVAL_US
        if too_close or (samples and samples[-1].at == view.now):
            samples.pop()
        samples.append(ScoreSample(view.now, view.uptime.left_ppm, view.truth.left_ppm, view.score))

    def rival_at(self, now: int) -> RivalSample | None:
        """Return the rival's standing at `now`, or None if it did not get that far.

        Until the runs diverge this is the current run's latest sample. The rival's own samples were taken at slightly
        different times and would show a false difference.
        """
        if not self._rival_samples or now > self._rival_samples[-1].at + SAMPLE_INTERVAL_US:
            return None
        if (
            self._rival_moves is not None
            and self.samples
            and now <= divergence_time(self._rival_moves, self._moves or (), now)
        ):
            return RivalSample(self.name, self.samples[-1])
        return RivalSample(self.name, _interpolate(self._rival_samples, now))


def _interpolate(samples: Sequence[ScoreSample], now: int) -> ScoreSample:
    """Return the sample at `now`, interpolated linearly between its neighbours."""
    index = bisect_right(samples, now, key=lambda sample: sample.at)
    before = samples[max(0, index - 1)]
    after = samples[min(index, len(samples) - 1)]
    if after.at <= before.at:
        return before
    share = (now - before.at) / (after.at - before.at)
    return ScoreSample(*(round(start + (end - start) * share) for start, end in zip(before, after, strict=True)))


def samples_from_result(result: RunResult) -> list[ScoreSample]:
    """Derive one sample per second from the result of a run that was not sampled live."""
    samples = []
    for row, uptime, truth in zip(result.timeline, *budget_burn_series(result), strict=True):
        score = round(2000 / (2**uptime + 2**truth))
        if max(uptime, truth) > 1:
            score = min(score, MAX_LOSING_SCORE)
        left = round(1_000_000 * (1 - uptime)), round(1_000_000 * (1 - truth))
        samples.append(ScoreSample((row.second + 1) * SECOND_US, left[0], left[1], score))
    return samples


class Opponent(NamedTuple):
    """Another player's verified run, which the player races on the same night."""

    run: ScoredRun
    name: str = ""  # of its player, if known

    @property
    def result(self) -> RunResult:
        return self.run.result

    def describe(self, *, with_design: bool) -> str:
        """Return a summary such as `won ★★★ 905`, or `won ★★★ 905 with raft 2-2-1`."""
        result = self.result
        ending = tr_term(OUTCOME_LABELS[result.outcome])
        stars = format_stars(result.stars)
        if not with_design:
            return f"{ending} {stars} {result.score}"
        design = self.run.planned.config().design
        offer = name_with_design(result.offer, design)
        return tr("console.came-with", endings=ending, stars=stars, score=result.score, offer=offer)

    def played_same_seed(self, level: Level, night: str) -> bool:
        return level.hash == self.run.level.hash and canonical_seed(night) == canonical_seed(self.result.seed)

    def on_night(self, level: Level, night: str) -> Opponent | None:
        """Return the run that has the faults and customers of a shift on `night`: this one, or a scenario of it."""
        if not self.played_same_seed(level, night):
            return None
        cause = cause_name(draw_night(level, night), night)
        for scenario in self.result.scenarios:
            if scenario.cause == cause:
                return self._replace(run=ScoredRun(self.run.loaded_level, scenario))
        return self if cause == cause_name(self.run.level, night) else None

    def race(self, *, alike: bool) -> Race:
        """Return a race against this run. `alike` means that the player uses the same plan, so only moves differ."""
        result = self.result
        done = tuple(move.line for move in result.moves_done)
        planned = self.run.planned.with_choices(replace(self.run.choices, moves=done))
        past = RewindableRun.of(planned, result.stopped_us)
        return Race(THEIR_RUN_NAME, samples_from_result(result), past, past.moves if alike else None)
