"""Projections of how the running shift would end, computed by the keeper process.

A projection takes time and the shift does not wait. So while the clock runs, the projector asks about a moment slightly
ahead and shows the result from then on. While it is paused, it asks about the current moment.
"""

from __future__ import annotations

import asyncio
import time
from collections.abc import Iterator

from capgame.analyses.reruns.keeper import KeeperRequest, keeper_job
from capgame.game.config import RunConfig
from capgame.game.past import submitted_moves
from capgame.game.results.projection import RunProjection, project_run
from capgame.game.script import TimedMoves
from capgame.game.session import Session
from capgame.tui.engine.scheduler import JobClient

MAX_PROJECTIONS = 400  # enough to cover a rewind of about a minute
MIN_QUERY_GAP_S = 0.2  # nobody reads faster than this
LEAD_MARGIN_S = 0.1
MAX_LEAD_S = 2.5  # a longer request would delay the next one if the clock pauses


class Projector:
    """Requests and caches projections. Without a keeper, the meters show only what has been charged so far."""

    def __init__(self, jobs: JobClient) -> None:
        self._jobs = jobs
        self._stopped = False
        self._task: asyncio.Task[None] | None = None
        self._config: RunConfig | None = None  # runs with the same configuration share projections
        self._projections: list[tuple[TimedMoves, RunProjection]] = []
        self._last_request: tuple[TimedMoves, int] | None = None  # moves and time of the last finished request
        self._expected_duration_s = 0.5
        self._next_request_at = 0.0  # earliest real time for the next request

    def latest(self, session: Session, at: int) -> RunProjection | None:
        """Return this run's newest projection up to `at`. Later ones are withheld: the player may still change them."""
        newest = self._newest(session, at)
        return newest and newest[1]

    def predates_last_move(self, session: Session) -> bool:
        """Return whether the newest projection was made without the player's latest moves."""
        newest = self._newest(session, session.now)
        return newest is not None and newest[0] != submitted_moves(session)

    def _newest(self, session: Session, at: int) -> tuple[TimedMoves, RunProjection] | None:
        entries = [entry for entry in self._matching(session) if entry[1].at <= at]
        moves = submitted_moves(session)
        return max(entries, key=lambda entry: (entry[1].at, entry[0] == moves), default=None)

    def all_projections(self, session: Session) -> tuple[RunProjection, ...]:
        """Return all projections of this run, earliest first."""
        return tuple(
            sorted((projection for _, projection in self._matching(session)), key=lambda projection: projection.at)
        )

    def next_projection_time(self, session: Session) -> int | None:
        """Return the next future time for which a projection is already available."""
        return min((projection.at for _, projection in self._matching(session, session.now + 1)), default=None)

    def is_current(self, session: Session) -> bool:
        """Return whether there is a projection for exactly this moment. Always true without a keeper."""
        exact = submitted_moves(session), session.now
        return self._stopped or any(
            (moves, projection.at) == exact for moves, projection in self._matching(session, session.now)
        )

    def _matching(self, session: Session, since: int = 0) -> Iterator[tuple[TimedMoves, RunProjection]]:
        """Yield the projections from `since` on whose earlier moves match this run's.

        A move made at a projection's own time does not affect it yet.
        """
        if session.config is self._config:
            current_moves = submitted_moves(session)
            for moves, projection in self._projections:
                if projection.at >= since and _moves_before(moves, projection.at) == _moves_before(
                    current_moves, projection.at
                ):
                    yield moves, projection

    def poll(self, session: Session, *, running: bool, speed: float) -> bool:
        """Request a projection if one is due. Return whether the clock is paused and this moment's is complete."""
        if session.config is not self._config:
            self._config, self._projections, self._last_request = session.config, [], None
        now, moves = session.now, submitted_moves(session)
        exact = not running and (self._last_request == (moves, now) or self.is_current(session))
        if self._stopped or exact or (self._task is not None and not self._task.done()):
            return exact
        finished, self._task = self._task, None
        if finished is not None and not finished.cancelled():
            finished.result()  # an unexpected error must not pass unnoticed
        if running and time.perf_counter() < self._next_request_at:
            return False
        lead_us = (
            round(min(MAX_LEAD_S, self._expected_duration_s + LEAD_MARGIN_S) * speed * 1_000_000) if running else 0
        )
        at = min(now + lead_us, session.duration)
        self._task = asyncio.create_task(self._fetch(session, KeeperRequest(moves, now, project_run, at - now)))
        return False

    async def _fetch(self, session: Session, request: KeeperRequest) -> None:
        started_at, moves, at = time.perf_counter(), request.moves, request.now + request.ahead_us
        projection: RunProjection | None = await self._jobs.run(keeper_job(session.config, request))
        if self._jobs.is_keeper_lost:
            self._stopped = True
            return
        took_s, late = time.perf_counter() - started_at, session.now > at
        self._next_request_at = time.perf_counter() + max(MIN_QUERY_GAP_S, took_s)  # use at most half a processor
        self._expected_duration_s = took_s * 2 if late else took_s  # if it was late, ask further ahead next time
        if session.config is not self._config:
            return
        self._last_request = moves, at
        if projection is not None:
            self._projections = [*self._projections[1 - MAX_PROJECTIONS :], (moves, projection)]

    @property
    def is_stopped(self) -> bool:
        return self._stopped

    def stop(self) -> None:
        """Stop requesting projections."""
        self._stopped = True


def _moves_before(moves: TimedMoves, at: int) -> TimedMoves:
    return tuple(move for move in moves if move[0] < at)
