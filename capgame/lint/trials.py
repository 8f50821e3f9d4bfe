"""Trials, the runs that lint rules ask for, and their outcomes."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import TypeAlias

from capgame.game.config import find_offer
from capgame.game.crashes import RunCrash
from capgame.game.expectations import ExpectationChecker
from capgame.game.headless import HeadlessRun, RunChoices
from capgame.game.results.schema import RunResult
from capgame.levels.expectations import ClaimFailed
from capgame.levels.level import Level
from capgame.levels.nights import draw_night
from capgame.levels.paging import page_times
from capgame.levels.sections.plays import Play
from capgame.moves.parser import parse_timed_move
from capgame.values.page_instants import resolve_page_instant

LintTrial: TypeAlias = RunChoices  # with every default filled in, so that identical runs compare equal


@dataclass(frozen=True, slots=True)
class TrialOutcome:
    """The result of a trial, and the claims that failed in it."""

    summary: RunResult | None  # the result without its detail lists; None if it stopped early as lost, or crashed
    failed: tuple[ClaimFailed, ...] = ()
    crash: RunCrash | None = None

    @property
    def ended_early(self) -> bool:
        return self.summary is None and self.crash is None

    @property
    def result(self) -> RunResult:
        """The run's result. The trial must not have ended early or crashed."""
        assert self.summary is not None, "the trial ended early or crashed"
        return self.summary

    @property
    def won(self) -> bool:
        """Whether the run earned at least one star."""
        return self.summary is not None and self.summary.won

    @property
    def stars(self) -> int:
        """0 to 3."""
        return 0 if self.summary is None else self.summary.stars

    @property
    def score(self) -> int:
        """0 to 1000."""
        return 0 if self.summary is None else self.summary.score


LOST_EARLY = TrialOutcome(None)  # for a run that was stopped as soon as it could not win
TrialOutcomes: TypeAlias = Mapping[LintTrial, TrialOutcome]


def make_trial(level: Level, *, offer: str = "", seed: str = "", knobs: Mapping[str, str] | None = None) -> LintTrial:
    """Return a trial without moves. The offer and seed default to the level's."""
    return LintTrial(find_offer(level, offer).name, seed or level.seed, tuple(sorted((knobs or {}).items())))


def trial_of_play(level: Level, play: Play) -> LintTrial:
    """Return the trial that is identical to a play."""
    bare = make_trial(level, offer=play.strategy, seed=play.seed, knobs=dict(play.knobs))
    return LintTrial(
        bare.offer, bare.seed, bare.knobs, resolve_and_sort_moves(play.moves, page_times(draw_night(level, bare.seed)))
    )


def resolve_and_sort_moves(moves: Iterable[str], pages: Sequence[int]) -> tuple[str, ...]:
    """Resolve page-relative times against `pages`, and sort the moves by time, keeping the order of ties."""
    timed = [parse_timed_move(resolve_page_instant(text, pages)) for text in moves]
    return tuple(move.line for move in sorted(timed, key=lambda move: move.at or 0))


def claims_by_trial(level: Level) -> dict[LintTrial, dict[str, None]]:
    """Return the claims of the level's plays by trial, each as an ordered set."""
    claimed: dict[LintTrial, dict[str, None]] = {}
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
    claims = ExpectationChecker(play.expect, page_times(draw_night(level, play.seed)))
    run = RunChoices.of_play(play).run(level, hooks=list(claims.hooks()))
    return PlayOutcome(run, tuple(claims.failed(run.result)))


OutcomeDict = dict[LintTrial, TrialOutcome]
