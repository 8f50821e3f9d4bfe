"""Rewind points: the moments at which a shift was paused, each with a session prepared for it.

A session cannot be copied, but the same seed and moves reproduce it. Late in a heavy level that takes a second or two,
so it is done in advance. A second session trails the one being played by a few seconds. At each pause it catches up,
recording those seconds' messages for the map, and is parked. Another one then starts from 0:00.
"""

from __future__ import annotations

import asyncio
import time
from collections.abc import Sequence
from dataclasses import dataclass

from capgame.analyses.reruns.rerun import Rerun
from capgame.game.config import RunConfig
from capgame.game.past import Moment
from capgame.game.recent_trace import trace_span_us
from capgame.game.script import TimedMoves
from capgame.game.session import Session
from capgame.levels.level import has_traffic
from capgame.runtime import gc
from capgame.tui.engine.autopause import AutoPause

REPLAY_SLICE_US = 50_000  # simulated time between deadline checks
STEP_HISTORY_US = 25_000_000  # in an experiment, whose last step may be this old and still show who refused what
MAX_PREPARED_SESSIONS = 8  # only the latest points are prepared; earlier ones are short replays anyway


def current_moment(session: Session) -> Moment:
    """Return a session's moment. Rejected moves after the last accepted one are not counted: they change nothing."""
    records = enumerate(session.operator.records, 1)
    return Moment(session.now, max((index for index, record in records if record.accepted), default=0))


@dataclass(slots=True)
class RewindPoint:
    """A moment at which the clock paused, the auto-pause state then, and the prepared session if it is ready."""

    moment: Moment
    autopause: AutoPause
    manual: bool
    session: Session | None = None


class CatchUpRun:
    """A session being replayed towards a moment of the current run."""

    def __init__(self, session: Session) -> None:
        self.session = session
        Rerun(session).advance(session.now)

    @property
    def moment(self) -> Moment:
        return current_moment(self.session)

    def advance_to(
        self, target: Moment, moves: TimedMoves, deadline: float = float("inf"), *, is_shown: bool = True
    ) -> bool:
        """Replay the moves up to `target`. Return whether it was reached before `deadline`.

        `is_shown` says whether the map may have to show that moment.
        """
        session = self.session
        earlier_count = sum(at < target.at for at, _ in moves)
        rerun = Rerun.resume(session, moves[: max(earlier_count, target.move_count)])
        with gc.gc_paused():
            if is_shown:
                self._record_messages_near(target)
            rerun.advance(session.now)
            while session.now < target.at:
                if time.perf_counter() > deadline:
                    return False
                rerun.advance(min(session.now + REPLAY_SLICE_US, target.at))
                if is_shown:
                    self._record_messages_near(target)
        return True

    def _record_messages_near(self, target: Moment) -> None:
        """Record messages from now on, if the map may show them at `target`. Recording is slow."""
        is_experiment = not has_traffic(self.session.level)
        history_us = STEP_HISTORY_US if is_experiment else trace_span_us(self.session.level)
        if self.session.now < target.at - history_us:
            return
        self.session.watch()
        if is_experiment:  # it labels the messages that are in flight
            for service in self.session.services:
                service.requests.trace_all()


class RewindHistory:
    """The rewind points of one attempt, in order. Of manual pauses with no move between them, only the last is kept."""

    def __init__(self, config: RunConfig, autopause: AutoPause) -> None:
        self._config = config
        self._points = [RewindPoint(Moment(0, 0), autopause, manual=False)]
        self._trailing_run: CatchUpRun | None = None

    @property
    def points(self) -> tuple[RewindPoint, ...]:
        return tuple(self._points)

    def extend(self, config: RunConfig) -> None:
        """Switch to a configuration that only adds to the future, and keep the sessions that are prepared."""
        self._config = config
        sessions = [point.session for point in self._points if point.session is not None]
        if self._trailing_run is not None:
            sessions.append(self._trailing_run.session)
        for session in sessions:
            session.extend(config)

    def restore(self, points: Sequence[RewindPoint]) -> None:
        """Reinstate the points of a run after a tentative rewind was cancelled."""
        self._points, self._trailing_run = list(points), None

    def add_point(self, moment: Moment, autopause: AutoPause, *, manual: bool) -> None:
        """Add a rewind point. `manual` means that the player paused the clock."""
        last = self._points[-1]
        if last.moment == moment:
            return
        if last.manual and last.moment.move_count == moment.move_count:
            self._points.pop()
        self._points.append(RewindPoint(moment, autopause.copy(), manual))

    def previous_point(self, present: Moment) -> RewindPoint | None:
        """Return the point that undo leads to: before this pause's last move, or else the previous pause."""
        self._merge_past_pauses(present)
        return next((point for point in reversed(self._points) if point.moment < present), None)

    def take_session(self, point: RewindPoint, moves: TimedMoves) -> Session:
        """Hand over a session at this point and discard all later points."""
        self._points = [kept for kept in self._points if kept.moment < point.moment] + [point]
        if self._trailing_run is not None and self._trailing_run.moment > point.moment:
            self._trailing_run = None  # it has already played what is being undone
        session, point.session = point.session, None
        if session is None:
            self.prepare(point.moment, moves)
            assert self._trailing_run is not None, "prepare() must leave a trailing run"
            session, self._trailing_run = self._trailing_run.session, None
        return session

    def point_at(self, moment: Moment) -> RewindPoint:
        """Return a point for any earlier moment, as if the player had paused there."""
        before = [point for point in self._points if point.moment <= moment]
        if before and before[-1].moment == moment:
            return before[-1]
        return RewindPoint(moment, before[-1].autopause.copy(), manual=True)

    def prepare(self, moment: Moment, moves: TimedMoves, deadline: float = float("inf")) -> bool:
        """Replay to `moment` from the nearest prepared session. Return whether that finished by `deadline`."""
        ready = [point for point in self._points if point.session is not None and point.moment <= moment]
        catch_up = self._take_catch_up_run(moment)
        if ready and ready[-1].moment > catch_up.moment and (session := ready[-1].session) is not None:
            catch_up, ready[-1].session = CatchUpRun(session), None
        self._trailing_run = catch_up
        return catch_up.advance_to(moment, moves, deadline)

    def settled_session(self, present: Moment, moves: TimedMoves) -> Session:
        """Return a copy of the run, settled as if all its faults ended now."""
        catch_up = self._take_catch_up_run(present)
        catch_up.advance_to(present, moves, is_shown=False)
        catch_up.session.full_rounds = 0  # only its scores are used
        Rerun(catch_up.session).settle()
        return catch_up.session

    def prepare_in_background(self, present: Moment, moves: TimedMoves, deadline: float) -> bool:
        """Prepare missing sessions, latest first, then trail the current run. Return whether work remains."""
        if time.perf_counter() > deadline:
            return True
        self._merge_past_pauses(present)
        for old in self._points[:-MAX_PREPARED_SESSIONS]:
            old.session = None
        # A session at 0:00 needs no preparation.
        missing = [
            point for point in self._points[-MAX_PREPARED_SESSIONS:] if point.session is None and point.moment.at
        ]
        target = missing[-1].moment if missing else self._trailing_moment(present, moves)
        catch_up = self._take_catch_up_run(target)
        arrived = catch_up.advance_to(target, moves, deadline, is_shown=bool(missing))
        if arrived and missing:
            missing[-1].session = catch_up.session
            return True
        self._trailing_run = catch_up
        return not arrived

    def _trailing_moment(self, present: Moment, moves: TimedMoves) -> Moment:
        """Return the moment from which a session must record its messages in order to show the present."""
        at = max(0, present.at - trace_span_us(self._config.level))
        return Moment(at, sum(submitted_at < at for submitted_at, _ in moves))

    def _merge_past_pauses(self, present: Moment) -> None:
        """Keep only the first point of each earlier pause, so that the moves made during it are undone together."""
        first_points = {point.moment.at: point for point in reversed(self._points)}
        self._points = [
            point for point in self._points if point.moment.at == present.at or first_points[point.moment.at] is point
        ]

    def _take_catch_up_run(self, target: Moment) -> CatchUpRun:
        """Take the trailing run if it has not passed `target`; otherwise start a new one."""
        catch_up, self._trailing_run = self._trailing_run, None
        return catch_up if catch_up is not None and catch_up.moment <= target else CatchUpRun(Session(self._config))


WORK_SLICE_S = 0.03  # work between checks for input
YIELD_S = 0.001  # lets the screen repaint


async def replay_to(rewind: RewindHistory, moment: Moment, moves: TimedMoves) -> None:
    """Prepare a session at `moment` in short slices, so that the screen stays responsive."""
    while not rewind.prepare(moment, moves, time.perf_counter() + WORK_SLICE_S):
        await asyncio.sleep(YIELD_S)
