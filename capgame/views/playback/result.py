"""The account of a run for its result screen, with the picture of how the night ended."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import closing
from dataclasses import dataclass

from capgame.analyses.account.investigation import Investigation
from capgame.analyses.account.items import Account
from capgame.analyses.account.nights import LevelNight
from capgame.analyses.reruns.crashes import reporting_crash
from capgame.analyses.reruns.steps import Steps
from capgame.game.headless import build_move_script
from capgame.game.results.schema import worst_product_index
from capgame.game.runs import PlannedRun
from capgame.game.service import Service
from capgame.views.debrief.outcome import Outcome, read_outcome
from capgame.views.debrief.theorem import count_allowed_stale_reads


@dataclass(frozen=True, slots=True)
class ResultAccount:
    account: Account
    outcome: Outcome
    history_digest: str  # if it isn't the result's, the run can't be repeated, and the rest is about another run


def account_for_result(run: PlannedRun, stopped_us: int | None) -> Steps[ResultAccount]:
    """Return a play's account, and the picture of its main item's product. One step yields it without its causes."""
    config = run.config()
    with closing(LevelNight(config, tuple(build_move_script(config, run.choices.moves)), stopped_us)) as night:
        with reporting_crash(run):
            recording = yield from night.record()
        investigation = Investigation(night, recording)
        digest = recording.history_digest(is_stopped=stopped_us is not None)
        stale_reads = count_allowed_stale_reads(recording.session.services)

        def with_picture(account: Account) -> ResultAccount:
            outcome = read_outcome(_main_service(recording.session.services, account))
            return ResultAccount(account, outcome._replace(allowed_stale_reads=stale_reads), digest)

        yield with_picture(investigation.so_far())
        return with_picture((yield from investigation.steps()))


def _main_service(services: Sequence[Service], account: Account) -> Service:
    """Return the product of the account's main item, or without one the weakest."""
    if item := account.main_item:
        return next(service for service in services if service.name == item.product)
    return services[worst_product_index([service.judge.meters.tally for service in services])]


def warm_up() -> None:
    """Do nothing. As a job, this makes its worker import everything that an account needs."""
