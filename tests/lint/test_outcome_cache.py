"""What a lint remembers of earlier ones. Nothing is played here."""

from __future__ import annotations

import os
from dataclasses import replace
from pathlib import Path

import pytest
from results import make_result

from capgame.levels.catalogue import find_level
from capgame.levels.expectations import ClaimFailed
from capgame.lint.outcome_cache import OutcomeCache
from capgame.lint.trials import LOST_EARLY, TrialOutcome, make_trial, trial_of_play

LEVEL = find_level("first-cut")
IDLE = trial_of_play(LEVEL, LEVEL.plays[0])
OTHER = make_trial(LEVEL, offer="pb-async", seed="A1")
KNOWN = {
    IDLE: TrialOutcome(make_result(uptime={"value": 0.1 + 0.2}), (ClaimFailed("stars is 3", "0"),)),
    OTHER: LOST_EARLY,
}


def test_what_was_kept_comes_back(tmp_path: Path) -> None:
    """To the last digit, in another process too; prose does not matter."""
    OutcomeCache(tmp_path).store(LEVEL, KNOWN)
    assert OutcomeCache(tmp_path).load(replace(LEVEL, story="Once more.")) == KNOWN


def test_what_may_have_changed_is_played_again(tmp_path: Path) -> None:
    """Another level, and a run whose plays claim something else now."""
    OutcomeCache(tmp_path).store(LEVEL, KNOWN)
    claims = replace(LEVEL.plays[0], expect=("stars is 0",))
    assert OutcomeCache(tmp_path).load(replace(LEVEL, plays=(claims, *LEVEL.plays[1:]))) == {OTHER: LOST_EARLY}
    assert OutcomeCache(tmp_path).load(replace(LEVEL, hash="other")) == {}


@pytest.mark.parametrize("harm", ["", "{", "[]", "\x00"])
def test_a_damaged_cache_is_none(tmp_path: Path, harm: str) -> None:
    """Whatever is in it, and wherever it was cut off."""
    remembered = OutcomeCache(tmp_path)
    remembered.store(LEVEL, KNOWN)
    (file,) = tmp_path.iterdir()
    file.write_text(file.read_text(encoding="utf-8")[:-9] + harm, encoding="utf-8")
    assert remembered.load(LEVEL) == {}
    remembered.store(LEVEL, KNOWN)
    assert remembered.load(LEVEL) == KNOWN


def test_a_cache_that_cannot_be_written_is_no_problem(tmp_path: Path) -> None:
    """Nor one that nobody wants."""
    (tmp_path / "file").write_text("", encoding="utf-8")
    for remembered in (OutcomeCache(tmp_path / "file"), OutcomeCache(None)):
        remembered.store(LEVEL, KNOWN)
        assert remembered.load(LEVEL) == {}
        remembered.remove_expired()


def test_what_nobody_asked_for_in_a_month_is_removed(tmp_path: Path) -> None:
    """And nothing else."""
    for name in ("old", "new"):
        (tmp_path / name).touch()
    os.utime(tmp_path / "old", (0, 0))
    OutcomeCache(tmp_path).remove_expired()
    assert [file.name for file in tmp_path.iterdir()] == ["new"]
