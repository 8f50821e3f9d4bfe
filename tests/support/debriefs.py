"""Shows the debrief's screens for views that a test has made up, without playing any other run."""

from __future__ import annotations

import asyncio
import tempfile
from collections.abc import Callable
from pathlib import Path

from textual.screen import Screen

from capgame.analyses.account.items import Account
from capgame.analyses.reruns.jobs import JobRunner
from capgame.game.runs import ScoredRun
from capgame.tui.debrief.analysis import DebriefAnalysis
from capgame.tui.debrief.screen import DebriefScreen
from capgame.views.case.view import CaseSource
from capgame.views.debrief.view import DebriefView
from tests.support.players import FIRST_CUT, idle_result, playing
from tests.support.quotes import QuotableText


class FixedAnalysis(DebriefAnalysis):
    def __init__(self, report: DebriefView) -> None:
        super().__init__(ScoredRun(FIRST_CUT, idle_result()), best=report.best, unlocked=())
        self.report = report
        self.account = Account(tuple(view.item for view in report.items))
        self.is_revealed |= report.stars == 3

    async def load_account(self, jobs: JobRunner, on_change: Callable[[], None]) -> None:
        """Keep the given items, and have no picture."""

    async def load_rows(self, jobs: JobRunner) -> None:
        """Play nothing."""

    async def load_advice(self, jobs: JobRunner) -> None:
        """Play nothing."""

    async def load_luck(self, jobs: JobRunner) -> None:
        """Keep the given report."""

    async def load_other_causes(self, jobs: JobRunner) -> None:
        """Play nothing."""

    async def rivals(self, jobs: JobRunner) -> tuple[()]:
        return ()

    async def case_steps(self, jobs: JobRunner, source: CaseSource) -> None:
        """Have no cases."""

    async def diagram(self, jobs: JobRunner, source: CaseSource) -> None:
        """Have no diagrams."""


def screen_text(make_screen: Callable[[], Screen[None]], size: tuple[int, int], *keys: str, **how) -> QuotableText:
    """Return what a screen shows after the keys. `how` is passed to `playing`."""

    async def look(folder: Path) -> QuotableText:
        async with playing(folder, size=size, home=True, **how) as player:
            await player.app.push_screen(make_screen())
            await player.look()
            if isinstance(player.app.screen, DebriefScreen):
                await player.until_analysed()
            await player.press(*keys)
            return player.text

    with tempfile.TemporaryDirectory() as folder:
        return asyncio.run(look(Path(folder)))


def debrief_text(report: DebriefView, size: tuple[int, int], *keys: str, **how) -> QuotableText:
    return screen_text(lambda: DebriefScreen(FixedAnalysis(report)), size, *keys, **how)


def words(text: str) -> QuotableText:
    """Return the text without its line breaks and the bar beside a lesson."""
    return QuotableText(" ".join(text.replace("▌", " ").split()))
