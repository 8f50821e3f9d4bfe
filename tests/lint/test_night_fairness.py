"""What the lint says of the nights that a class would get."""

from __future__ import annotations

from concurrent.futures import Future

from quotes import QuotableText, quote
from results import make_result

from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.lint.linter import LevelLint
from capgame.lint.outcome_cache import OutcomeCache
from capgame.lint.rules import _judge_robust, night_statistics
from capgame.lint.trials import LintTrial, OutcomeDict, TrialOutcome, trial_of_play
from capgame.lint.variations import other_night_trials, reference_play
from capgame.runtime.pools.base import InlinePool

LEVEL = find_level("first-cut")
PLAY = reference_play(LEVEL)
assert PLAY is not None
OWN, OTHERS = trial_of_play(LEVEL, PLAY), other_night_trials(LEVEL, PLAY)


def scored(*scores: int) -> dict[LintTrial, TrialOutcome]:
    """The reference wins its own night, and the others with these; 0 is lost."""
    ends = {True: {"outcome": "won", "stars": 3}, False: {"outcome": "lost", "stars": 0}}
    outcomes = [TrialOutcome(make_result(score=score, **ends[score > 0])) for score in (900, *scores)]
    return dict(zip((OWN, *OTHERS), outcomes, strict=False))


def test_nights_are_as_even_as_their_scores() -> None:
    """The lowest, the median and the highest; nothing of a level that is not won at all."""
    known = scored(905, 880, 910, 890, 930, 850, 900, 901)
    told = quote(
        "linter.nights", won=8, tried=8, scores=tr("linter.scores", lowest=850, highest=930, median=901), blind=""
    )
    assert str(night_statistics(LEVEL, known)) == told
    assert list(_judge_robust(LEVEL, known)) == []
    assert night_statistics(LEVEL, {}) is None


def test_a_night_that_is_lost_is_a_warning() -> None:
    """With the command that plays it; enough others are won, so the level stays clean."""
    (warning,) = _judge_robust(LEVEL, scored(905, 880, 0, 890, 930, 850, 900, 901, 870))
    assert warning.is_note
    assert QuotableText(warning.tried).startswith(quote("linter.loses", lost=1, count=9))
    assert warning.rerun_command.startswith("capgame run first-cut")


def test_the_last_run_that_is_foreseen_is_the_last_but_for_bad_luck(monkeypatch) -> None:
    """Whoever waits is not told that all is done while the other nights are still to come."""
    told: list[tuple[int, int]] = []
    begun = []

    def begin(_pool: object, _level: object, trials: dict[LintTrial, bool]) -> list[object]:
        begun.append(trials)
        done = InlinePool().submit(lambda: dict.fromkeys(trials, scored()[OWN]))
        return [done]

    monkeypatch.setattr("capgame.lint.linter.submit_trials", begin)
    lint = LevelLint(LEVEL, InlinePool(), OutcomeCache(None), lambda _, done, of: told.append((done, of)))
    while not lint.done:
        lint.collect_finished()
    assert len(begun) > 1
    assert [done == of for done, of in told] == [False] * (len(told) - 1) + [True]


def test_other_nights_are_begun_with_the_reference_and_forgotten_if_it_loses(monkeypatch) -> None:
    """They mostly are asked for next. Nobody waits for them then, and they are in no report."""
    nights: list[Future[OutcomeDict]] = []

    def begin(_pool: object, _level: object, trials: dict[LintTrial, bool]) -> list[Future[OutcomeDict]]:
        if OWN in trials:
            return [InlinePool().submit(lambda: dict.fromkeys(trials, scored(0)[OTHERS[0]]))]
        nights.extend(Future() for _ in trials)
        return nights

    monkeypatch.setattr("capgame.lint.linter.submit_trials", begin)
    lint = LevelLint(LEVEL, InlinePool(), OutcomeCache(None))
    lint.collect_finished()
    assert len(nights) == 8
    assert lint.done
    assert all(night.cancelled() for night in nights)
    assert lint.report().runs == len({trial_of_play(LEVEL, play) for play in LEVEL.plays})
