"""How a job says that one of its runs has crashed."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from capgame.errors import CapgameError
from capgame.game.crashes import RunCrash, describe_crash, find_crash, is_crash
from capgame.game.headless import RunChoices
from capgame.levels.level import Level


class RerunCrashed(CapgameError):
    """A strategy or the simulator raised an error. `crash` has the command that repeats the run."""

    def __init__(self, crash: RunCrash) -> None:
        super().__init__(str(crash))
        self.crash = crash


@contextmanager
def reporting_crash(level: Level, choices: RunChoices | None = None) -> Iterator[None]:
    """Raise RerunCrashed for a crash in the block, which plays `choices`.

    A block that plays several runs with `RunChoices.run` omits them, and its other errors pass unchanged.
    """
    try:
        yield
    except Exception as error:
        if not is_crash(error):
            raise
        crash = find_crash(level, error) if choices is None else describe_crash(level, choices, error)
        if crash is None:
            raise
        raise RerunCrashed(crash) from error
