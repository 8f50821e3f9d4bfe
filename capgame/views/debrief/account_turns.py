"""Works out a result's account in the analysis worker, one rerun at a time, so that other jobs can come between."""

from __future__ import annotations

from collections.abc import Generator, Hashable
from contextlib import closing
from dataclasses import dataclass, replace

from capgame.analyses.account.investigation import Investigation
from capgame.analyses.account.items import Account
from capgame.analyses.account.nights import LevelNight
from capgame.errors import SimulationError
from capgame.game.crashes import RunCrash, describe_crash
from capgame.game.headless import RunChoices, build_move_script
from capgame.i18n import current_wording
from capgame.levels.level import Level
from capgame.reruns.steps import finish
from capgame.views.debrief.outcome import Outcome, read_outcome
from capgame.views.debrief.theorem import count_allowed_stale_reads

MAX_UNFINISHED = 2  # a result and a shift may ask at the same time, and must not restart each other's work


@dataclass(frozen=True, slots=True)
class AccountProgress:
    account: Account
    outcome: Outcome
    history_digest: str  # if it isn't the result's, the run can't be repeated, and the rest is about another run


_unfinished: dict[Hashable, Generator[AccountProgress, None, None]] = {}


def continue_account(level: Level, choices: RunChoices, stopped_us: int | None) -> AccountProgress | RunCrash:
    """Take one turn, and return the account so far. Call it again until that is complete."""
    key = level.hash, choices, stopped_us, current_wording()
    turns = _unfinished.pop(key, None) or _turns(level, choices, stopped_us)
    if len(_unfinished) >= MAX_UNFINISHED:
        oldest = next(iter(_unfinished))
        _unfinished.pop(oldest).close()
    try:
        progress = next(turns)
    except SimulationError as error:
        return describe_crash(level, choices, error)
    if not progress.account.is_complete:
        _unfinished[key] = turns
    return progress


def warm_up() -> None:
    """Do nothing. Calling this in a worker process makes it import everything that an account needs."""


def _turns(level: Level, choices: RunChoices, stopped_us: int | None) -> Generator[AccountProgress, None, None]:
    """Replay the night, and yield before each turn of investigating its weakest product.

    Every yield has the first, unfinished account, except the last, which has the complete one.
    """
    config = choices.config(level)
    moves = tuple(build_move_script(config, choices.moves))
    with closing(LevelNight(config, moves, stopped_us)) as night:
        recording = finish(night.record())
        session = recording.session
        (weakest,) = recording.services
        investigation = Investigation(night, recording)
        digest = recording.history_digest(is_stopped=stopped_us is not None)
        outcome = read_outcome(weakest)._replace(allowed_stale_reads=count_allowed_stale_reads(session.services))
        progress = AccountProgress(investigation.so_far(), outcome, digest)
        steps = investigation.steps()
        try:
            while True:
                yield progress
                next(steps)
        except StopIteration as end:
            account = end.value
    yield replace(progress, account=account)
