"""A disk cache of trial outcomes, so that linting a level again repeats no runs.

An outcome is keyed by the level's hash (which excludes prose and plays), the trial, and the claims checked against it.
A new hint therefore costs no run, and a new play costs one. Any change to the code that affects runs invalidates the
cache.
"""

from __future__ import annotations

import json
import time
from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from capgame.analyses.reruns.outcome import TrialOutcome
from capgame.analyses.reruns.trials import claims_by_trial
from capgame.game.headless import RunChoices
from capgame.game.results.schema import RunResult
from capgame.game.results.serialization import as_json, from_json
from capgame.i18n import current_language
from capgame.levels.disk_cache import PARSER_PACKAGES
from capgame.levels.expectations import ClaimFailed
from capgame.levels.level import Level
from capgame.runtime import cache as cache_files
from capgame.runtime.cache import code_digest

UNUSED_EXPIRY_S = 30 * 24 * 3600
OUTCOME_PACKAGES = (*PARSER_PACKAGES, "game", "authoring/lint", "analyses/reruns")


def default_cache_folder() -> Path | None:
    return cache_files.user_folder("lint")


class OutcomeCache:
    """Stores one file of outcomes per level. With `folder` None, nothing is cached."""

    def __init__(self, folder: Path | None, user_code: bytes = b"") -> None:
        self._folder = folder
        self._user_code = user_code  # a digest of the loaded strategies

    def load(self, level: Level) -> dict[RunChoices, TrialOutcome]:
        """Return the cached outcomes, except those that were checked against claims that have since changed."""
        claimed = claims_by_trial(level)
        return {
            trial: outcome
            for trial, claims, outcome in self._read(level)
            if outcome.ended_early or claims == [*claimed.get(trial, ())]
        }

    def store(self, level: Level, outcomes: Mapping[RunChoices, TrialOutcome]) -> None:
        """Replace the level's cached outcomes."""
        if self._folder is None:
            return
        claimed = claims_by_trial(level)
        runs = [
            [
                trial.offer,
                trial.seed,
                trial.cause,
                trial.knobs,
                trial.moves,
                [*claimed.get(trial, ())],
                as_json(outcome.summary),
                _failed_claims_to_json(outcome),
            ]
            for trial, outcome in outcomes.items()
        ]
        cache_files.write(self._file(level), self._key(), json.dumps(runs, separators=(",", ":")).encode())

    def remove_expired(self) -> None:
        """Delete the files that have not been used for a month."""
        with suppress(OSError):
            for file in self._folder.iterdir() if self._folder else ():
                if time.time() - file.stat().st_mtime > UNUSED_EXPIRY_S:
                    file.unlink()

    def _read(self, level: Level) -> Iterator[tuple[RunChoices, list[str], TrialOutcome]]:
        """Yield each cached run of the level, with the claims that it was checked against and its outcome."""
        if self._folder is None:
            return
        text = cache_files.read(self._file(level), self._key())
        if text is None:
            return
        with suppress(OSError):
            self._file(level).touch()  # postpones its expiry
        for offer, seed, cause, knobs, moves, claims, result, failed in json.loads(text):
            trial = RunChoices(offer, seed, tuple((name, value) for name, value in knobs), tuple(moves), cause=cause)
            summary = None if result is None else from_json(RunResult, result)
            yield trial, claims, TrialOutcome(summary, tuple(ClaimFailed(expected, got) for expected, got in failed))

    def _key(self) -> bytes:
        return _code_fingerprint() + self._user_code

    def _file(self, level: Level) -> Path:
        assert self._folder is not None, "the cache is disabled"
        return self._folder / f"{level.hash}-{_code_fingerprint()[:8].decode()}-{current_language()}.json"


def _failed_claims_to_json(outcome: TrialOutcome) -> list[list[Any]]:
    return [[failed.expected, failed.got] for failed in outcome.failed]


def _code_fingerprint() -> bytes:
    """Return a digest of the code that determines a run's outcome, which includes the rules version."""
    return code_digest(*(f"{package}/**/*.py" for package in OUTCOME_PACKAGES)).encode()
