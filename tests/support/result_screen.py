"""Opens the result of runs that were played headless, and waits until it is complete."""

from __future__ import annotations

from contextlib import asynccontextmanager

from tests.support.players import playing


@asynccontextmanager
async def result_on_screen(folder, level, *attempts, size=(80, 24), **how):
    """Yield the player and the analysis of the last of the `attempts`, which are `RunChoices`."""
    async with playing(folder, size=size, level=level, skip_home=True, **how) as player:
        for choices in attempts:
            await player.end_with(choices.run(level).result)
            analysis = player.app.screen._findings
            await player.until(
                lambda analysis=analysis: analysis.account.is_complete and not analysis.trade_off.pending
            )
        yield player, analysis
