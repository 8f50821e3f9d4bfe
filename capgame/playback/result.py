"""The account of a run for its result screen, with the picture of how the night ended."""

from __future__ import annotations

from contextlib import closing
from dataclasses import dataclass, replace

from capgame.analyses.account.investigation import Investigation
from capgame.analyses.account.items import Account
from capgame.analyses.account.nights import LevelNight
from capgame.game.headless import RunChoices, build_move_script
from capgame.levels.level import Level
from capgame.reruns.crashes import reporting_crash
from capgame.reruns.steps import Steps
from capgame.views.debrief.outcome import Outcome, read_outcome
from capgame.views.debrief.theorem import count_allowed_stale_reads


@dataclass(frozen=True, slots=True)
class ResultAccount:
    account: Account
    outcome: Outcome
    history_digest: str  # if it isn't the result's, the run can't be repeated, and the rest is about another run


def account_for_result(level: Level, choices: RunChoices, stopped_us: int | None) -> Steps[ResultAccount]:
    """Return the account of a play's weakest product. One step yields it without its causes."""
    config = choices.config(level)
    with closing(LevelNight(config, tuple(build_move_script(config, choices.moves)), stopped_us)) as night:
        with reporting_crash(level, choices):
            recording = yield from night.record()
        investigation = Investigation(night, recording)
        stale_reads = count_allowed_stale_reads(recording.session.services)
        outcome = read_outcome(recording.services[0])._replace(allowed_stale_reads=stale_reads)
        digest = recording.history_digest(is_stopped=stopped_us is not None)
        preliminary = ResultAccount(investigation.so_far(), outcome, digest)
        yield preliminary
        account = yield from investigation.steps()
    return replace(preliminary, account=account)


def warm_up() -> None:
    """Do nothing. As a job, this makes its worker import everything that an account needs."""
