"""Plays a night again from a script of moves, at once or in steps."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import partial
from typing import Self

from capgame.analyses.reruns.forking import can_fork, run_in_fork
from capgame.analyses.reruns.steps import Steps
from capgame.game.config import RunConfig
from capgame.game.headless import build_move_script
from capgame.game.results.builder import build_result
from capgame.game.results.schema import RunResult
from capgame.game.runs import PlannedRun
from capgame.game.script import ScriptRunner, SessionHook
from capgame.game.session import Session
from capgame.runtime import gc
from capgame.sim.moves.plan import TimedMove
from capgame.sim.stepped import run_stepped
from capgame.values.units import SECOND_US

STEP_US = SECOND_US  # simulated time between two chances to interrupt a rerun

TimedHooks = Sequence[tuple[int, SessionHook]]


class Rerun:
    """A session on the stepped kernel, and the moves and hooks that it still has ahead.

    Each hook is called at its time, after that instant's moves. Leaving a `with` block closes the session.
    """

    def __init__(self, session: Session, moves: Sequence[TimedMove] = (), hooks: TimedHooks = ()) -> None:
        self.session = session
        self._script = ScriptRunner(session, moves, hooks)

    @classmethod
    def start(cls, config: RunConfig, moves: Sequence[TimedMove] = (), hooks: TimedHooks = ()) -> Self:
        """Return a rerun at 0:00. It has no digest, because tracing would take a third of the time."""
        return cls(Session(config, traced=False), moves, hooks)

    @classmethod
    def of_play(cls, run: PlannedRun) -> Self:
        """Like `start`, for a play. Raises BadInput if the level does not allow it."""
        config = run.config()
        return cls.start(config, build_move_script(config, run.choices.moves))

    @classmethod
    def resume(cls, session: Session, moves: Sequence[TimedMove]) -> Self:
        """Continue a session. `moves` are those of the whole run, and begin with the ones that it has already seen."""
        return cls(session, moves[len(session.operator.records) :])

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.session.close()

    @gc.gc_paused()
    def advance(self, until: int) -> None:
        run_stepped(self._script.advance(until))

    def advance_steps(self, until: int) -> Steps[None]:
        for at in (*range(self.session.now + STEP_US, until, STEP_US), until):
            self.advance(at)
            yield None

    @gc.gc_paused()
    def settle(self) -> None:
        """End the shift where it is: heal all faults, and make the final check."""
        run_stepped(self.session.settle())

    def settle_steps(self, until: float = float("inf")) -> Steps[None]:
        """Like `settle`, but stop without the final check if settling lasts beyond `until`."""
        for at in self.session.settle_steps():
            run_stepped(self.session.timeline.advance(int(min(at, until))))
            if at > until:
                return
            yield None

    def branch[T](self, moves: Sequence[TimedMove], task: Callable[[Rerun], T]) -> T | None:
        """Return the task's result on a copy that goes on with other `moves`, as in `resume`.

        This is a short cut for a run that could also be played from 0:00. It returns None if no copy can be made, or
        if the task fails.
        """
        if not can_fork():
            return None
        with suppress(Exception):  # whoever needs that run plays it in full, and then meets the error
            return run_in_fork(partial(task, Rerun.resume(self.session, moves)))
        return None

    def result_steps(self, until: int) -> Steps[RunResult]:
        """Advance to `until`, settle there, and return the result."""
        yield from self.advance_steps(until)
        yield from self.settle_steps()
        return build_result(self.session)
