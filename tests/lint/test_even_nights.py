"""What the lint says of the nights that a class would get."""

from __future__ import annotations

from concurrent.futures import Future

from quotes import Heard, quote
from results import made

from capgame.levels.catalogue import find
from capgame.lint._criteria import evenness, robust
from capgame.lint.linter import Lint, Remembered
from capgame.lint.tries import Found, Trial, TrialOutcome, elsewhere, reference, trial_of
from capgame.pool import ThisProcess
from capgame.words import say

LEVEL = find("first-cut")
PLAY = reference(LEVEL)
assert PLAY is not None
OWN, OTHERS = trial_of(LEVEL, PLAY), elsewhere(LEVEL, PLAY)


def scored(*scores: int) -> dict[Trial, TrialOutcome]:
    """The reference wins its own night, and the others with these; 0 is lost."""
    ends = {True: {"outcome": "won", "stars": 3}, False: {"outcome": "lost", "stars": 0}}
    outcomes = [TrialOutcome(made(score=score, **ends[score > 0])) for score in (900, *scores)]
    return dict(zip((OWN, *OTHERS), outcomes, strict=False))


def test_nights_are_as_even_as_their_scores() -> None:
    """The lowest, the median and the highest; nothing of a level that is not won at all."""
    known = scored(905, 880, 910, 890, 930, 850, 900, 901)
    told = quote(
        "linter.nights", won=8, tried=8, scores=say("linter.scores", lowest=850, highest=930, median=901), blind=""
    )
    assert str(evenness(LEVEL, known)) == told
    assert list(robust(LEVEL, known)) == []
    assert evenness(LEVEL, {}) is None


def test_a_night_that_is_lost_is_a_warning() -> None:
    """With the command that plays it; enough others are won, so the level stays clean."""
    (warning,) = robust(LEVEL, scored(905, 880, 0, 890, 930, 850, 900, 901, 870))
    assert warning.note
    assert Heard(warning.tried).startswith(quote("linter.loses", lost=1, count=9))
    assert warning.again.startswith("capgame run first-cut")


def test_the_last_run_that_is_foreseen_is_the_last_but_for_bad_luck(monkeypatch) -> None:
    """Whoever waits is not told that all is done while the other nights are still to come."""
    told: list[tuple[int, int]] = []
    begun = []

    def begin(_pool: object, _level: object, trials: dict[Trial, bool]) -> list[object]:
        begun.append(trials)
        done = ThisProcess().submit(lambda: dict.fromkeys(trials, scored()[OWN]))
        return [done]

    monkeypatch.setattr("capgame.lint.linter.begin", begin)
    lint = Lint(LEVEL, ThisProcess(), Remembered(None), lambda _, done, of: told.append((done, of)))
    while not lint.done:
        lint.take_in()
    assert len(begun) > 1
    assert [done == of for done, of in told] == [False] * (len(told) - 1) + [True]


def test_other_nights_are_begun_with_the_reference_and_forgotten_if_it_loses(monkeypatch) -> None:
    """They mostly are asked for next. Nobody waits for them then, and they are in no report."""
    nights: list[Future[Found]] = []

    def begin(_pool: object, _level: object, trials: dict[Trial, bool]) -> list[Future[Found]]:
        if OWN in trials:
            return [ThisProcess().submit(lambda: dict.fromkeys(trials, scored(0)[OTHERS[0]]))]
        nights.extend(Future() for _ in trials)
        return nights

    monkeypatch.setattr("capgame.lint.linter.begin", begin)
    lint = Lint(LEVEL, ThisProcess(), Remembered(None))
    lint.take_in()
    assert len(nights) == 8
    assert lint.done
    assert all(night.cancelled() for night in nights)
    assert lint.report().runs == len({trial_of(LEVEL, play) for play in LEVEL.plays})
