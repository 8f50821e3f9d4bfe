"""What a report says about a run: its account, what to try, and whether a win was luck. All of it takes reruns."""

from __future__ import annotations

from dataclasses import dataclass, replace
from functools import partial

from capgame.analyses.account.investigation import account_of
from capgame.analyses.account.items import Account
from capgame.analyses.known_plays import known_plays
from capgame.analyses.luck import play_other_nights
from capgame.analyses.measuring import play_job
from capgame.analyses.plays import play_point
from capgame.analyses.reruns.inline import run_inline
from capgame.analyses.reruns.jobs import JobRunner
from capgame.analyses.reruns.steps import finish
from capgame.game.headless import HeadlessRun
from capgame.game.runs import PlannedRun, ScoredRun
from capgame.game.scoring.budgets import RunOutcome
from capgame.i18n import using_level_words
from capgame.levels.reference_plays import REFERENCE_PLAY, offer_of_play
from capgame.views.analysis.luck import describe_luck
from capgame.views.debrief.ending import weakest_product
from capgame.views.debrief.theorem import count_allowed_stale_reads
from capgame.views.debrief.trade_off import TradeOffView

MAX_PLAYS_TRIED = 2


@dataclass(frozen=True, slots=True)
class DebriefSummary:
    account: Account
    advice: str = ""
    luck: str = ""  # after a lucky win: how the same choices go on other nights. The lesson shows it.
    allowed_stale_reads: int | None = None  # None if the level allows none


def summarize_run(run: HeadlessRun, advice: str | None = None, *, jobs: int = 1) -> DebriefSummary:
    """Summarize a run. A caller that measures the known plays itself passes their `advice`.

    A drill gets no advice, because what does better in its worst scenario may lose another.
    `jobs` is as in `account_of`.
    """
    with using_level_words(run.config.level.words):
        stale_reads = count_allowed_stale_reads(run.session.services)
        if run.result.scenarios:
            return DebriefSummary(account_of(run, jobs=jobs), allowed_stale_reads=stale_reads)
        if advice is None:
            advice = run_inline(partial(_find_better_play, run))
        luck = describe_luck(finish(play_other_nights(ScoredRun.of(run))))
        return DebriefSummary(account_of(run, jobs=jobs), advice, luck, stale_reads)


async def _find_better_play(run: HeadlessRun, runner: JobRunner) -> str:
    """Run a few known plays, and return the advice from the first that gives any; "" if none does or is needed.

    The reference play's offer is tried first, then the run's own, then the others.
    """
    level = run.config.level
    result = run.result
    product = weakest_product(result)
    if result.stars >= 3 or result.outcome is RunOutcome.PENDING:
        return ""
    view = TradeOffView(level, run.service.config, play_point(ScoredRun.of(run), product))
    reference = [offer_of_play(level, play) for play in level.plays if play.name == REFERENCE_PLAY]
    offers = list(dict.fromkeys([*reference, result.offer, *(offer.name for offer in level.offers)]))
    plays = [choices for choices in known_plays(level, result.seed, product, offers) if choices != view.yours.choices]
    for choices in plays[:MAX_PLAYS_TRIED]:
        other = await runner.run(play_job(PlannedRun(level, choices), product))
        if other and (advice := replace(view, others=(other,)).advice):
            return advice
    return ""
