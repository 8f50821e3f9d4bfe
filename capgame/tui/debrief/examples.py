"""The examples that the case and sequence screens go through, and which of them is shown."""

from __future__ import annotations

import asyncio

from capgame.tui.debrief.analysis import DebriefAnalysis
from capgame.tui.engine.scheduler import JobClient
from capgame.views.case.view import CaseOption, is_costly


class Examples:
    """The selected item, then a winner's other choices if `with_rivals`, then the other items.

    `selected` is an index into the account. Without one, a run that cost nothing starts with the other choices.
    """

    def __init__(self, analysis: DebriefAnalysis, selected: int | None = None, *, with_rivals: bool = False) -> None:
        self.analysis = analysis
        self._selected = selected
        self._awaits_rivals = with_rivals and analysis.result.won
        self._lists_rivals = False
        self._loading_rivals = asyncio.Lock()
        self._options: list[CaseOption] = []
        self.position = 0  # how far the player has gone on; it wraps around the options

    @property
    def current(self) -> CaseOption | None:
        """The example at the current position; None until it is loaded, or if there are no examples."""
        return self._options[self.position % len(self._options)] if self._options else None

    @property
    def following(self) -> CaseOption | None:
        """The next example; None at the last one, or until it is known."""
        if self._awaits_rivals or not self._options:
            return None
        index = (self.position + 1) % len(self._options)
        return self._options[index] if index else None

    @property
    def may_have_others(self) -> bool:
        return self._awaits_rivals or len(self._options) > 1

    async def load_current(self, jobs: JobClient) -> CaseOption | None:
        """Load the list of examples and return the current one, or None if there are none.

        This waits for the final account, and for the rivals' runs only if the position depends on them.
        """
        self._options = await self._list_options(jobs)
        if self.position or self._starts_with_rivals:
            await self.load_rivals(jobs)
        return self.current

    async def load_rivals(self, jobs: JobClient) -> None:
        """Add a winner's other choices to the examples, if they are wanted and still missing."""
        async with self._loading_rivals:
            if self._awaits_rivals:
                await self.analysis.rivals(jobs)  # the scheduler caches them
                self._lists_rivals = True
                self._options = await self._list_options(jobs)
                self._awaits_rivals = False

    @property
    def _starts_with_rivals(self) -> bool:
        """Whether the other choices come first: the account is empty, or no item is selected and none is costly."""
        items = self.analysis.account.items
        return not items or (self._selected is None and not any(map(is_costly, items)))

    async def _list_options(self, jobs: JobClient) -> list[CaseOption]:
        """Return the examples in viewing order: usually the selected item, any loaded rivals, and the other items."""
        await self.analysis.wait_for_account()
        items = [CaseOption(view.item, view.harm) for view in self.analysis.report.items]
        rivals = await self.analysis.rivals(jobs) if self._lists_rivals else ()
        if self._starts_with_rivals:
            return [*rivals, *items]
        first = self._selected or 0
        items = [*items[first:], *items[:first]]
        return [*items[:1], *rivals, *items[1:]]
