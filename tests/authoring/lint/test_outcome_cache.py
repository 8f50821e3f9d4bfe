"""The lint's cache of trial outcomes. Nothing is run."""

from __future__ import annotations

import os
from dataclasses import replace
from pathlib import Path

import pytest

from capgame.analyses.reruns.outcome import LOST_EARLY, TrialOutcome
from capgame.analyses.reruns.trials import make_trial, trial_of_play
from capgame.authoring.lint.outcome_cache import OutcomeCache
from capgame.game.scenarios import drill_result
from capgame.levels.catalogue import find_level
from capgame.levels.expectations import ClaimFailed
from tests.support.results import make_result

LEVEL = find_level("first-cut")
IDLE = trial_of_play(LEVEL, LEVEL.plays[0])
OTHER = make_trial(LEVEL, offer="pb-async", seed="A1")
KNOWN = {
    IDLE: TrialOutcome(make_result(uptime={"value": 0.1 + 0.2}), (ClaimFailed("stars is 3", "0"),)),
    OTHER: LOST_EARLY,
}


def test_cached_outcomes_round_trip_and_ignore_prose_changes(tmp_path: Path) -> None:
    OutcomeCache(tmp_path).store(LEVEL, KNOWN)
    assert OutcomeCache(tmp_path).load(replace(LEVEL, story="Once more.")) == KNOWN


def test_trials_that_differ_only_in_their_cause_are_kept_apart(tmp_path: Path) -> None:
    known = {replace(OTHER, cause="dead"): TrialOutcome(make_result(score=700)), OTHER: LOST_EARLY}
    OutcomeCache(tmp_path).store(LEVEL, known)
    assert OutcomeCache(tmp_path).load(LEVEL) == known


def test_cached_drill_keeps_its_scenarios_and_runbook(tmp_path: Path) -> None:
    calm = replace(make_result(score=990), cause="calm", cause_forced=True)
    dead = replace(make_result(score=610), cause="dead", cause_forced=True)
    known = {OTHER: TrialOutcome(drill_result([calm, dead], ["page 1 + 2s promote n2 if dead"]))}
    OutcomeCache(tmp_path).store(LEVEL, known)
    assert OutcomeCache(tmp_path).load(LEVEL) == known


def test_changed_level_or_claims_invalidate_cached_outcomes(tmp_path: Path) -> None:
    OutcomeCache(tmp_path).store(LEVEL, KNOWN)
    claims = replace(LEVEL.plays[0], expect=("stars is 0",))
    assert OutcomeCache(tmp_path).load(replace(LEVEL, plays=(claims, *LEVEL.plays[1:]))) == {OTHER: LOST_EARLY}
    assert OutcomeCache(tmp_path).load(replace(LEVEL, hash="other")) == {}


@pytest.mark.parametrize("harm", ["", "{", "[]", "\x00"])
def test_damaged_outcome_cache_is_ignored(tmp_path: Path, harm: str) -> None:
    remembered = OutcomeCache(tmp_path)
    remembered.store(LEVEL, KNOWN)
    (file,) = tmp_path.iterdir()
    file.write_text(file.read_text(encoding="utf-8")[:-9] + harm, encoding="utf-8")
    assert remembered.load(LEVEL) == {}
    remembered.store(LEVEL, KNOWN)
    assert remembered.load(LEVEL) == KNOWN


def test_unwritable_or_disabled_outcome_cache_is_harmless(tmp_path: Path) -> None:
    (tmp_path / "file").write_text("", encoding="utf-8")
    for remembered in (OutcomeCache(tmp_path / "file"), OutcomeCache(None)):
        remembered.store(LEVEL, KNOWN)
        assert remembered.load(LEVEL) == {}
        remembered.remove_expired()


def test_only_expired_cache_files_are_removed(tmp_path: Path) -> None:
    for name in ("old", "new"):
        (tmp_path / name).touch()
    os.utime(tmp_path / "old", (0, 0))
    OutcomeCache(tmp_path).remove_expired()
    assert [file.name for file in tmp_path.iterdir()] == ["new"]
