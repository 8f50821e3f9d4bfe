"""The lint's report on how fair a level is across seeds."""

from __future__ import annotations

from concurrent.futures import Future

from capgame.analyses.reruns.outcome import OutcomeDict, TrialOutcome
from capgame.analyses.reruns.trials import trial_of_play
from capgame.authoring.lint.linter import LevelLint
from capgame.authoring.lint.outcome_cache import OutcomeCache
from capgame.authoring.lint.rules import _judge_robust, night_statistics
from capgame.authoring.lint.variations import other_night_trials, reference_play
from capgame.game.headless import RunChoices
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.runtime.pools.base import InlinePool
from tests.support.quotes import QuotableText, quote
from tests.support.results import make_result

LEVEL = find_level("first-cut")
PLAY = reference_play(LEVEL)
assert PLAY is not None
OWN, OTHERS = trial_of_play(LEVEL, PLAY), other_night_trials(LEVEL, PLAY)


def scored(*scores: int) -> dict[RunChoices, TrialOutcome]:
    """Return outcomes in which the reference wins its own seed, and has these scores on others. 0 is a loss."""
    ends = {True: {"outcome": "won", "stars": 3}, False: {"outcome": "lost", "stars": 0}}
    outcomes = [TrialOutcome(make_result(score=score, **ends[score > 0])) for score in (900, *scores)]
    return dict(zip((OWN, *OTHERS), outcomes, strict=False))


def test_seed_statistics_give_lowest_median_and_highest_score() -> None:
    """There are none if the level is never won."""
    known = scored(905, 880, 910, 890, 930, 850, 900, 901)
    text = quote(
        "linter.nights", won=8, tried=8, scores=tr("linter.scores", lowest=850, highest=930, median=901), blind=""
    )
    assert str(night_statistics(LEVEL, known)) == text
    assert list(_judge_robust(LEVEL, known)) == []
    assert night_statistics(LEVEL, {}) is None


def test_one_lost_seed_is_only_a_warning() -> None:
    """It comes with the command that repeats it."""
    (warning,) = _judge_robust(LEVEL, scored(905, 880, 0, 890, 930, 850, 900, 901, 870))
    assert warning.is_note
    assert QuotableText(warning.tried).startswith(quote("linter.loses", lost=1, count=9))
    assert warning.rerun_command.startswith("capgame run first-cut")


def test_progress_reaches_its_total_only_at_the_end(monkeypatch) -> None:
    """It must not look finished while the other seeds are still to come."""
    progress: list[tuple[int, int]] = []
    begun = []

    def begin(_pool: object, _level: object, trials: dict[RunChoices, bool]) -> list[object]:
        begun.append(trials)
        done = InlinePool().submit(lambda: dict.fromkeys(trials, scored()[OWN]))
        return [done]

    monkeypatch.setattr("capgame.authoring.lint.linter.submit_trials", begin)
    lint = LevelLint(LEVEL, InlinePool(), OutcomeCache(None), lambda _, done, of: progress.append((done, of)))
    while not lint.done:
        lint.collect_finished()
    assert len(begun) > 1
    assert [done == of for done, of in progress] == [False] * (len(progress) - 1) + [True]


def test_other_seeds_start_early_and_are_cancelled_if_the_reference_loses(monkeypatch) -> None:
    """They are usually needed next. Cancelled trials aren't counted in the report."""
    nights: list[Future[OutcomeDict]] = []

    def begin(_pool: object, _level: object, trials: dict[RunChoices, bool]) -> list[Future[OutcomeDict]]:
        if OWN in trials:
            return [InlinePool().submit(lambda: dict.fromkeys(trials, scored(0)[OTHERS[0]]))]
        nights.extend(Future() for _ in trials)
        return nights

    monkeypatch.setattr("capgame.authoring.lint.linter.submit_trials", begin)
    lint = LevelLint(LEVEL, InlinePool(), OutcomeCache(None))
    lint.collect_finished()
    assert len(nights) == 8
    assert lint.done
    assert all(night.cancelled() for night in nights)
    assert lint.report().runs == len({trial_of_play(LEVEL, play) for play in LEVEL.plays})
