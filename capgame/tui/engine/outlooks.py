"""Asks the keeper's process for the outlooks of a stopped shift. Nothing waits for an answer."""

from __future__ import annotations

import asyncio
from dataclasses import replace
from itertools import count

from capgame.analyses.outlook.answer import Outlook, OutlookQuery
from capgame.i18n import Wording, current_wording
from capgame.moves import Move
from capgame.tui.engine.workers import KeeperProcess, KeeperUnavailable

_run_ids = count()  # the process outlives a screen


class OutlookRunner:
    """Holds the outlooks of one moment: without a move, and with each move that has been selected."""

    def __init__(self, keeper: KeeperProcess) -> None:
        self._keeper = keeper
        self._moment: tuple[OutlookQuery, Wording] | None = None  # without a move, and the language of the answers
        self._answers: dict[Move | None, Outlook | None] = {}  # None if the run crashed
        self._wanted: OutlookQuery | None = None
        self._task: asyncio.Task[None] | None = None

    def result(self, query: OutlookQuery) -> Outlook | None:
        """Return the outlook if it has arrived."""
        return self._answers_at(query).get(query.move)

    def has_failed(self, query: OutlookQuery) -> bool:
        answers = self._answers_at(query)
        return query.move in answers and answers[query.move] is None

    def poll(self, query: OutlookQuery | None) -> bool:
        """Start the run for the next outlook that `query` lacks, unless one is under way. Return whether one has ended.

        The outlook without a move comes first. A run that is no longer wanted is abandoned; None wants no run.
        """
        self._wanted = None if query is None else self._first_missing(query)
        if self._task is not None and not self._task.done():
            return False
        finished, self._task = self._task, None
        if self._wanted is not None:
            self._task = asyncio.create_task(self._fetch(self._wanted, self._answers))
        if finished is not None:
            finished.result()  # an unexpected error must not pass unnoticed
        return finished is not None

    def stop(self) -> None:
        """Abandon the run that is under way. The next `poll` may start it again."""
        self._wanted = None

    def _first_missing(self, query: OutlookQuery) -> OutlookQuery | None:
        """Return the next query to run: first without the move, then with it. Return None if both are answered."""
        answers = self._answers_at(query)
        for move in (None, query.move):
            if move not in answers:
                return replace(query, move=move)
        return None

    def _answers_at(self, query: OutlookQuery) -> dict[Move | None, Outlook | None]:
        """Return the cached outlooks of the query's moment, by move. Another moment or language empties the cache."""
        moment = replace(query, move=None), current_wording()
        if moment != self._moment:
            self._moment = moment
            self._answers = {}  # a late answer about the previous moment goes into the old dict
        return self._answers

    async def _fetch(self, query: OutlookQuery, answers: dict[Move | None, Outlook | None]) -> None:
        """Run an outlook in turns while it is still wanted, and store it in `answers`; store None if it fails."""
        run_id = next(_run_ids)
        while query == self._wanted:
            try:
                answer = await self._keeper.continue_outlook(run_id, query)
            except KeeperUnavailable:
                answer = None
            except Exception:
                answers[query.move] = None  # or every frame would try it again
                raise
            if answer is None or isinstance(answer, Outlook):
                answers[query.move] = answer
                return
