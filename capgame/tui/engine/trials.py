"""Trials of the moves that the player is considering, run by the keeper process.

Nothing waits for a trial: a preview shows what is known until its trial arrives. A trial holds for one moment only, so
none is requested while the clock runs.
"""

from __future__ import annotations

import asyncio
from collections.abc import Iterable
from functools import partial

from capgame.game.config import RunConfig
from capgame.game.session import Session
from capgame.moves import Move
from capgame.rewind.keeper import KeeperRequest
from capgame.rewind.past import submitted_moves
from capgame.rewind.snapshots import TimedMoves
from capgame.tui.engine.workers import KeeperProcess, KeeperUnavailable
from capgame.views.preview.claims import TrialPlan
from capgame.views.preview.horizon import plan_trial
from capgame.views.preview.trial import Outcome, Trial, play_out

_Position = tuple[RunConfig, TimedMoves, int]
_Outcomes = dict[tuple[TrialPlan, Move | None], Outcome | None]  # a baseline has no move, and a crash no outcome


class TrialRunner:
    """Requests one copy of the run at a time, so that a newly marked target or a projection waits for at most one."""

    def __init__(self, keeper: KeeperProcess) -> None:
        self._keeper = keeper
        self._position: _Position | None = None
        self._outcomes: _Outcomes = {}
        self._task: asyncio.Task[None] | None = None

    def result(self, session: Session, move: Move) -> Trial | None:
        """Return the move's trial at the session's present moment, if it has arrived."""
        plan, outcomes = plan_trial(session, move), self._outcomes_at(session)
        outcome, baseline = outcomes.get((plan, move)), outcomes.get((plan, None))
        return None if outcome is None or baseline is None else Trial(plan, move, outcome, baseline)

    def poll(self, session: Session, wanted: Iterable[Move]) -> bool:
        """Work on the first wanted move that lacks a trial. Return whether a result has arrived since the last call."""
        if self._task is not None and not self._task.done():
            return False
        finished, self._task = self._task, None
        outcomes = self._outcomes_at(session)
        copies = ((plan_trial(session, move), played) for move in wanted for played in (None, move))
        if missing := next((copy for copy in copies if copy not in outcomes), None):
            plan, move = missing
            job = partial(play_out, plan=plan, move=move)
            request = KeeperRequest(submitted_moves(session), session.now, job, trying=move)
            self._task = asyncio.create_task(self._fetch(session.config, request, outcomes, missing))
        if finished is not None:
            finished.result()  # an unexpected error must not pass unnoticed
        return finished is not None

    def _outcomes_at(self, session: Session) -> _Outcomes:
        """Return the outcomes for the session's moment. A late answer about an earlier one goes into the old dict."""
        position = session.config, submitted_moves(session), session.now
        if position != self._position:
            self._position, self._outcomes = position, {}
        return self._outcomes

    async def _fetch(
        self, config: RunConfig, request: KeeperRequest, outcomes: _Outcomes, key: tuple[TrialPlan, Move | None]
    ) -> None:
        try:
            outcomes[key] = await self._keeper.ask(config, request)
        except KeeperUnavailable:
            outcomes[key] = None
