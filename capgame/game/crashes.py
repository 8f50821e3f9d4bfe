"""Runs that raised an exception. Whatever plays many runs reports each such run and goes on with the others."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial

from capgame.errors import CapgameError, SimulationError
from capgame.game.headless import ChoicesNote
from capgame.game.runs import PlannedRun
from capgame.game.shell_commands import command_for_planned_run, self_contained_command
from capgame.i18n import tr
from capgame.levels.level import Level


@dataclass(frozen=True, slots=True)
class RunCrash:
    """Why a run has no result, and the shell command that repeats it."""

    offer: str
    reason: str
    command: str

    def __str__(self) -> str:
        return tr("crashes.run", offer=self.offer, reason=self.reason, command=self.command)


def is_crash(error: Exception) -> bool:
    """Return whether the error is a bug in a strategy or in capgame, as opposed to bad input or a lack of resources."""
    return isinstance(error, SimulationError) or not isinstance(error, CapgameError | MemoryError | OSError)


def crash_reason(error: Exception) -> str:
    return str(error) if isinstance(error, CapgameError) else f"{type(error).__name__}: {error}"


def describe_crash(run: PlannedRun, error: Exception, arguments: Sequence[str] = ()) -> RunCrash:
    """Describe the run that raised `error`, or raise it again if it is no crash. `arguments` name the level."""
    if not is_crash(error):
        raise error
    build = partial(command_for_planned_run, run)
    command = build(arguments) if arguments else self_contained_command(run.loaded_level, build)
    return RunCrash(run.choices.offer or run.loaded_level.offers[0].name, crash_reason(error), command)


def find_crash(level: Level, error: Exception) -> RunCrash | None:
    """Describe the run of `RunChoices.run` in which `error` was raised. Return None if it came from elsewhere."""
    note = next((note for note in getattr(error, "__notes__", ()) if isinstance(note, ChoicesNote)), None)
    return describe_crash(PlannedRun(level, note.choices), error) if note is not None and is_crash(error) else None
