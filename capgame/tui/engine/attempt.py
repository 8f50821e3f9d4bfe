"""One attempt at a shift: the current run and its rewind history.

Every session starts in `_open_run`, every move passes through `submit`, and every pause calls `_on_pause`; subclasses
hook in there. Rewinding discards what came later: the run that continues is defined by the seed and the moves kept.

A planned move is submitted when the clock leaves its time, so it can still be changed during a pause at that time. A
rewind makes it wait again.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, NamedTuple

from capgame.errors import SimulationError
from capgame.game.config import RunConfig
from capgame.game.operator.console import MoveResponse
from capgame.game.past import Moment, RewindableRun, submitted_moves
from capgame.game.script import TimedMoves
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.sim.moves import Move
from capgame.sim.moves.plan import MovePlan
from capgame.tui.engine.abilities import RunAbility
from capgame.tui.engine.autopause import AutoPause, PauseReason
from capgame.tui.engine.live_run import LiveRun
from capgame.tui.engine.rewind_history import RewindHistory, RewindPoint, current_moment
from capgame.tui.engine.run_host import RunHost
from capgame.tui.preferences.options import PlayerOptions
from capgame.values.units import format_clock
from capgame.views.shift.decisions import next_decision_time

if TYPE_CHECKING:
    from capgame.game.results.schema import RunResult


class ResumePoint(NamedTuple):
    """A moment of an earlier run from which to continue; `rewind` may hold a session prepared for it.

    If `tentative`, the player can return to the earlier run until they make a move. `is_new_run` means that this is not
    the run that was just on screen.
    """

    past: RewindableRun
    moment: Moment
    rewind: RewindHistory
    tentative: bool = False
    is_new_run: bool = False


class SuspendedRun(NamedTuple):
    """A run set aside during a tentative rewind. Making a move or starting the clock discards it."""

    live: LiveRun
    points: tuple[RewindPoint, ...]
    rewound_to: Moment
    plan: MovePlan


class ShiftAttempt:
    """Holds the current run, `live`, and replaces it on a rewind. A `watched` attempt cannot be rewound.

    `start` is a moment to resume from, or a run that is already open.
    """

    plan = MovePlan()
    seen_us = 0  # how far an earlier attempt has shown the night
    skipped_with_enter = False  # Enter sent the clock to the result, and nothing has stopped it since
    _plan_edits: tuple[tuple[Moment, MovePlan], ...] = ()  # when each was made, and the plan before it

    def __init__(
        self,
        run_host: RunHost,
        config: RunConfig,
        options: PlayerOptions,
        *,
        watched: bool = False,
        start: ResumePoint | LiveRun | None = None,
    ) -> None:
        self._run_host = run_host
        self.watched = watched
        self._prepares_while_running = options.prepares_rewind
        self._suspended: SuspendedRun | None = None
        self._settled = False
        if start is None:
            self.rewind = RewindHistory(config, AutoPause(options))
            self.live = self._open_run(Session(config, kernel=options.kernel, watched=True), AutoPause(options))
        elif isinstance(start, LiveRun):
            self.rewind, self.live = RewindHistory(config, start.autopause), start
        else:
            self.rewind = start.rewind
            point = self.rewind.point_at(start.moment)
            self.live = self._open_run(self.rewind.take_session(point, start.past.moves), point.autopause.copy())
        self._on_pause()

    def _open_run(self, session: Session, autopause: AutoPause) -> LiveRun:
        """Open a session, either the first one or the one that continues after a rewind."""
        return self._run_host.open(session, autopause)

    def close(self) -> None:
        self._discard_suspended()
        self._run_host.close(self.live)

    async def frame(self, real_us: int, limit_us: int | None = None) -> None:
        """Advance by one frame of `real_us`, but not beyond the simulated time `limit_us`."""
        live, was_running = self.live, self.live.running
        if was_running and not live.busy:
            await self._submit_planned()
        live.repeats = live.session.now < self.seen_us and (live.runs_plan or bool(self.plan.moves))
        live.has_moves_ahead = self.plan.next_time is not None
        next_event = next_decision_time(live.session) if live.runs_plan else None  # a fast frame would overshoot it
        limits = limit_us, next_event, self.plan.next_time, self.seen_us if live.repeats else None
        await live.frame(real_us, min(filter(None, limits), default=None))
        if live.busy or live is not self.live:
            return
        if was_running and live.paused:
            self._on_pause()

    async def step(self) -> None:
        """Advance to the next visible event or planned move."""
        if await self._submit_planned():
            await self.live.step(self.plan.next_time)

    def set_plan(self, plan: MovePlan) -> None:
        self._discard_suspended()
        self._plan_edits += ((self._current_moment, self.plan),)
        self.plan = plan

    @property
    def intended_moves(self) -> TimedMoves:
        """The moves that were accepted, or planned whatever became of them."""
        records = enumerate(self.live.session.operator.records)
        made = ((each.at, each.move) for index, each in records if each.accepted or index in self.plan.submitted)
        return *made, *self.plan.waiting.values()

    async def _submit_planned(self) -> bool:
        """Submit the moves that are planned for now. If one is refused, pause and return False."""
        session = self.live.session
        while self.plan.next_time == session.now:
            self.plan, move = self.plan.take(len(session.operator.records))
            self._plan_edits = ()
            response = await self.submit(move)
            if not (response.accepted or self.live.skips_to_result):
                message = tr("planner.refused", move=move.text, why=response.why)
                self.live.pause_with(PauseReason("refused", session.now, message))
                return False
        return True

    def prepare_rewind(self, deadline: float) -> bool:
        """Prepare rewind points until `deadline` (`time.perf_counter`). Return whether work remains."""
        enabled = self._prepares_while_running or not self.live.running
        if (
            not enabled
            or self.live.over
            or self.live.busy
            or self.watched
            or self.live.pacer is not None  # without traffic a replay is quick, and each step would start it over
            or RunAbility.REWIND not in self.live.abilities
        ):
            return False
        return self.rewind.prepare_in_background(self._current_moment, self._moves, deadline)

    def check_loss_and_split(self, loss: str | None, split: str) -> bool:
        """Pause for a new loss or split brain, and return whether that happened.

        `loss` describes what is lost if the run ends now, and `split` the split brain; each is empty if there is none.
        `loss` is None while it is unknown. A loss that becomes known during a split-brain pause updates that pause.
        """
        if self.live.skips_to_result or self.live.runs_plan or not (self.live.running or self.live.paused_for("split")):
            return False
        conditions = {"split": split} if loss is None else {"split": split, "loss": loss}  # the last entry wins
        reasons = [
            self.live.autopause.check_condition(self.live.session, kind, message)
            for kind, message in conditions.items()
        ]
        reason = next(filter(None, reversed(reasons)), None)
        if reason is None:
            return False
        self.live.pause_with(reason)
        self._on_pause()
        return True

    def set_running(self, running: bool) -> None:
        """Start or pause the shift's clock."""
        self.skipped_with_enter = False
        was_running = self.live.running
        if running:
            self._discard_suspended()
        self.live.set_running(running)
        if was_running and not self.live.busy:  # otherwise the frame in progress records the pause
            self._on_pause()

    def _on_pause(self) -> None:
        """Record the current moment as a rewind point."""
        manual = self.live.pause_reason is None and self.live.session.now > 0
        self.rewind.add_point(self._current_moment, self.live.autopause, manual=manual)

    @property
    def _current_moment(self) -> Moment:
        return current_moment(self.live.session)

    @property
    def _moves(self) -> TimedMoves:
        return submitted_moves(self.live.session)

    async def settle(self, on_progress: Callable[[], None] = lambda: None) -> RunResult | None:
        """Return the final result or, if the shift is unfinished, the result that it would have now.

        The result is returned only once. Return None afterwards, while it is unknown, or if the strategy crashed.
        """
        from capgame.game.results.builder import build_result  # deferred: keeps the first frame fast

        live = self.live
        await live.wait_idle()
        if self._settled:
            return None
        if live.session.now < live.session.duration:
            try:
                settled = self.rewind.settled_session(self._current_moment, self._moves)
            except SimulationError as error:
                live.fail(error)
                return None
            self._settled = True
            return build_result(live.session, settled)
        await live.settle(on_progress)
        self._settled = live.error is None and live.over
        return build_result(live.session) if self._settled else None

    async def submit(self, move: Move) -> MoveResponse:
        """Submit a move. If it is accepted, add a rewind point just before it."""
        await self.live.wait_idle()
        if not self.live.is_open:
            return MoveResponse(False, tr("game.shift-over"))
        before = self._current_moment
        response = self.live.session.operator.submit(move)
        if response.accepted:
            self._discard_suspended()
            self.rewind.add_point(before, self.live.autopause, manual=False)
        return response

    async def undo(self) -> str:
        """Undo this pause's last move or change of plan, or else rewind to the previous pause. Return a message."""
        await self.live.wait_idle()
        if self._plan_edits and self._plan_edits[-1][0] == self._current_moment:
            self.plan, self._plan_edits = self._plan_edits[-1][1], self._plan_edits[:-1]
            return tr("planner.undone")
        point = self.rewind.previous_point(self._current_moment)
        return tr("game.nothing-to-take-back") if point is None else await self._rewind_to_point(point)

    async def rewind_to(self, moment: Moment, *, tentative: bool = False) -> str:
        """Rewind to any earlier moment and return a status message.

        If `tentative`, `restore_suspended` can bring back the current run until a move is made.
        """
        await self.live.wait_idle()
        if tentative and self._suspended is None:
            self._suspended = SuspendedRun(self.live, self.rewind.points, moment, self.plan)
        elif not tentative:
            self._discard_suspended()
        return await self._rewind_to_point(self.rewind.point_at(moment))

    @property
    def suspended(self) -> SuspendedRun | None:
        """The run that `restore_suspended` would bring back; None once the clock has advanced."""
        suspended = self._suspended
        return None if suspended is None or self.live.session.now > suspended.rewound_to.at else suspended

    async def restore_suspended(self) -> None:
        """Cancel a tentative rewind and make the suspended run current again."""
        await self.live.wait_idle()
        suspended, self._suspended = self.suspended, None
        if suspended is not None:
            self._run_host.close(self.live)
            self.live, self.plan = suspended.live, suspended.plan
            self.rewind.restore(suspended.points)

    def _discard_suspended(self) -> None:
        if self._suspended is not None:
            self._run_host.close(self._suspended.live)
            self._suspended = None

    @property
    def past(self) -> RewindableRun:
        """The run so far, excluding the settling period after the shift."""
        session = self.live.session
        return RewindableRun(session.config, self._moves, min(session.now, session.duration))

    async def _rewind_to_point(self, point: RewindPoint) -> str:
        later_records = self.live.session.operator.records[point.moment.move_count :]
        undone = [record.move.text for record in later_records if record.accepted]
        old, session = self.live, self.rewind.take_session(point, self._moves)
        session.shown = old.session.shown
        self.plan, self._plan_edits = self.plan.rewound(len(session.operator.records)), ()
        self._settled = False
        self.live = self._open_run(session, point.autopause.copy())
        self.live.speed, self.live.holds = old.speed, old.holds  # keep the player's playback state
        if self._suspended is None or self._suspended.live is not old:
            self._run_host.close(old)
        await self.live.wait_idle()
        return _describe_rewind(point.moment.at, undone)


def _describe_rewind(at: int, undone: Sequence[str]) -> str:
    """Describe the time rewound to and the moves that were undone."""
    if not undone:
        return tr("game.back-to", at=format_clock(at, tenths=False))
    others = " " + tr("game.and-more", count=len(undone) - 1) if len(undone) > 1 else ""
    return tr("game.back-before", at=format_clock(at, tenths=False), undone=undone[0], others=others)
