"""A run together with its level: a `PlannedRun` before it is played, and a `ScoredRun` afterwards.

A loaded `Level` has the night of its own seed, and its machines where they start. A run may have another night and
another placement, so code that is about one run takes one of these values, whose `level` is always that of the run.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from functools import cached_property
from typing import Self, Unpack

from capgame.game.config import RunConfig
from capgame.game.headless import HeadlessRun, RunChoices, RunOptions
from capgame.game.placement import Design
from capgame.game.results.schema import RunResult
from capgame.game.scenarios import play_drill
from capgame.i18n import LevelWords
from capgame.levels.level import Level
from capgame.levels.nights import draw_night
from capgame.levels.scenarios import force_cause, is_whole_drill, without_forced_cause


@dataclass(frozen=True)
class PlannedRun:
    """A level and the choices for one run of it. The choices are validated only when they are used."""

    loaded_level: Level  # for storing the level, and for other runs of it; its night and layout may not be this run's
    choices: RunChoices

    @cached_property
    def level(self) -> Level:
        """The level on this run's night, with the machines where the run has them."""
        if self.loaded_level.placement is None and not self.choices.cause:
            return draw_night(self.loaded_level, self.choices.seed)
        return self.config().level

    @property
    def is_whole_drill(self) -> bool:
        """Whether it plays every scenario. Its `level` and `config` then have only the one that the seed selects."""
        return is_whole_drill(self.loaded_level) and not self.choices.cause

    @cached_property
    def design(self) -> Design | None:
        """Where the run has its machines and roles; None in a level without placement."""
        return None if self.loaded_level.placement is None else self.config().design

    @property
    def night_count(self) -> int:
        """How many nights `play` plays."""
        return len(self.loaded_level.causes) if self.is_whole_drill else 1

    def config(self) -> RunConfig:
        """Return the configuration for a session. Raises BadInput if the level does not allow the choices."""
        return self.choices.config(self.loaded_level)

    def play(self, **options: Unpack[RunOptions]) -> HeadlessRun:
        """Play the run without a screen. Raises BadInput if the level does not allow the choices.

        A whole drill applies the options to each scenario, and returns the session of the worst.
        """
        level = self.loaded_level
        if self.is_whole_drill:
            return play_drill(level, self.choices, lambda scenario: scenario.run(level, **options))
        return self.choices.run(level, **options)

    def with_choices(self, choices: RunChoices) -> Self:
        """Return another run of the same level."""
        return replace(self, choices=choices)


@dataclass(frozen=True)
class ScoredRun:
    """A level and the result of one run of it. For a drill, all but `requested` is about the worst scenario."""

    loaded_level: Level  # as in `PlannedRun`
    result: RunResult

    def __post_init__(self) -> None:
        """Keep a cause that the seed doesn't imply, so that every other run of `loaded_level` has it too."""
        if self.result.cause_forced or self.result.scenarios:
            object.__setattr__(self, "loaded_level", force_cause(self.loaded_level, self.result.cause))

    @classmethod
    def of(cls, run: HeadlessRun) -> Self:
        return cls(run.config.level, run.result)

    @property
    def level(self) -> Level:
        """The level on this run's night, with the machines where the run had them."""
        return self.planned.level

    @cached_property
    def planned(self) -> PlannedRun:
        """The same run, to be played again."""
        result = self.result
        choices = RunChoices(result.offer, result.seed, tuple(self.plan_knobs.items()), tuple(result.script))
        return PlannedRun(self.loaded_level, choices)

    @property
    def chosen_cause(self) -> str:
        """The cause that was forced on a single night, even if its seed has that cause too; otherwise ""."""
        forced = self.loaded_level.forced
        return forced.name if forced and not self.result.scenarios else ""

    @property
    def requested(self) -> PlannedRun:
        """The run as a command or a replay states it: a whole drill with its runbook, or a night and its cause."""
        level = without_forced_cause(self.loaded_level)
        result = self.result
        if result.scenarios:
            return PlannedRun(level, replace(self.choices, moves=result.runbook))
        return PlannedRun(level, replace(self.choices, cause=result.cause if result.cause_forced else ""))

    @property
    def choices(self) -> RunChoices:
        return self.planned.choices

    @property
    def words(self) -> LevelWords:
        """The level's own nouns, for `in_level_words`."""
        return self.loaded_level.words

    @property
    def plan_knobs(self) -> dict[str, str]:
        """The values of the knobs that the player may set in the plan. The offer determines the others."""
        knobs = self.result.knobs
        return {name: knobs[name] for name in self.loaded_level.plan_knobs if name in knobs}
