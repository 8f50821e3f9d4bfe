"""Plays a result's rows while the shift is still on, as far as they don't depend on the player's moves."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from functools import partial

from capgame.game.headless import RunChoices
from capgame.levels.level import Level
from capgame.tui.engine.workers import AnalysisWorker
from capgame.views.debrief.plays import canonical_choices, compared_plays, measure_play
from capgame.views.debrief.view import alternative_offers


async def prepare_rows(worker: AnalysisWorker, level: Level, own: RunChoices, unlocked: Collection[str]) -> None:
    """Fill the worker's cache for `DebriefAnalysis.load_rows`. Any product may turn out to be the weakest."""
    measure = partial(worker.run_on_level, measure_play, level, quiet=True)
    idle = canonical_choices(level, replace(own, moves=()))
    for product in [product.name for product in level.products] or [""]:
        offers = [name for _, name in alternative_offers(level, own.offer, product) if name in unlocked]
        measured = {idle: await measure(idle, product)}
        for choices in compared_plays(level, own.seed, product, offers, measured):
            measured[choices] = await measure(choices, product)
