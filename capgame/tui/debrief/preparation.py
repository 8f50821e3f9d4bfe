"""Prepares a result while the shift is still on: its rows, and the account for the moves so far."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Collection
from dataclasses import replace
from functools import partial

from capgame.game.headless import RunChoices
from capgame.levels.level import Level
from capgame.tui.engine.workers import AnalysisWorker
from capgame.views.debrief.account_turns import AccountProgress, continue_account
from capgame.views.debrief.plays import canonical_choices, compared_plays, measure_play
from capgame.views.debrief.view import alternative_offers

IDLE_S = 0.05  # between two looks for a new move


async def prepare_rows(worker: AnalysisWorker, level: Level, own: RunChoices, unlocked: Collection[str]) -> None:
    """Fill the worker's cache for `DebriefAnalysis.load_rows`. Any product may turn out to be the weakest."""
    measure = partial(worker.run_on_level, measure_play, level, quiet=True)
    idle = canonical_choices(level, replace(own, moves=()))
    for product in [product.name for product in level.products] or [""]:
        offers = [name for _, name in alternative_offers(level, own.offer, product) if name in unlocked]
        measured = {idle: await measure(idle, product)}
        for choices in compared_plays(level, own, product, offers, measured):
            measured[choices] = await measure(choices, product)


async def prepare_account(worker: AnalysisWorker, level: Level, choices_now: Callable[[], RunChoices]) -> None:
    """Keep working out the account that the shift would have without another move, until cancelled."""
    finished = None
    while True:
        choices = choices_now()
        if choices == finished:
            await asyncio.sleep(IDLE_S)
            continue
        progress = await take_account_turn(worker, level, choices, None, quiet=True)
        if progress is None or progress.account.is_complete:
            finished = choices


async def take_account_turn(
    worker: AnalysisWorker, level: Level, choices: RunChoices, stopped_us: int | None, *, quiet: bool = False
) -> AccountProgress | None:
    """Return the account after one more rerun, or at once if it is known. Return None if the run crashes."""
    return await worker.run_on_level(continue_account, level, choices, stopped_us, quiet=quiet, is_final=_is_complete)


def _is_complete(progress: AccountProgress) -> bool:
    return progress.account.is_complete
