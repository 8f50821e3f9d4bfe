"""How a job says that one of its runs has crashed."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from capgame.errors import CapgameError
from capgame.game.crashes import RunCrash, describe_crash, find_crash, is_crash
from capgame.game.runs import PlannedRun
from capgame.levels.level import Level


class RerunCrashed(CapgameError):
    """A strategy or the simulator raised an error. `crash` has the command that repeats the run."""

    def __init__(self, crash: RunCrash) -> None:
        super().__init__(str(crash))
        self.crash = crash


@contextmanager
def reporting_crash(played: PlannedRun | Level) -> Iterator[None]:
    """Raise RerunCrashed for a crash in the block, which plays the given run.

    A block that plays several runs with `RunChoices.run` passes their level, and its other errors pass unchanged.
    """
    try:
        yield
    except Exception as error:
        if not is_crash(error):
            raise
        crash = find_crash(played, error) if isinstance(played, Level) else describe_crash(played, error)
        if crash is None:
            raise
        raise RerunCrashed(crash) from error
