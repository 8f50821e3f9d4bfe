"""Prepares a result before the shift is over: its rows, and the account for the moves so far."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Collection
from dataclasses import replace

from capgame.analyses.comparison import measure_known_plays
from capgame.analyses.measuring import PlayTable
from capgame.analyses.plays import canonical_choices
from capgame.analyses.reruns.jobs import job
from capgame.game.headless import RunChoices
from capgame.game.runs import PlannedRun
from capgame.levels.level import Level
from capgame.tui.engine.scheduler import JobClient
from capgame.views.debrief.view import alternative_offers
from capgame.views.playback.result import account_for_result

POLL_S = 0.05  # between two looks for a new move


async def prepare_rows(jobs: JobClient, own: PlannedRun, unlocked: Collection[str]) -> None:
    """Fill the cache for `DebriefAnalysis.load_rows`. Any product may turn out to be the weakest."""
    level = own.loaded_level
    idle = canonical_choices(level, replace(own.choices, moves=()))
    for product in [product.name for product in level.products] or [""]:
        offers = [name for _, name in alternative_offers(level, own.choices.offer, product) if name in unlocked]
        await measure_known_plays(PlayTable(jobs, level, product), own.choices, offers, extra=[idle])


async def prepare_account(jobs: JobClient, level: Level, choices_now: Callable[[], RunChoices]) -> None:
    """Keep working out the account that the shift would have without another move, until cancelled."""
    while True:
        choices = choices_now()
        answer = jobs.submit(job(account_for_result, PlannedRun(level, choices), None))
        try:
            while choices_now() == choices:
                await asyncio.sleep(POLL_S)
        finally:
            answer.cancel()
