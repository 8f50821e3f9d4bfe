"""Opens and closes the game's live runs. If the trio guest dies, the app exits with a crash report."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from capgame.sim.stepped import SteppedTimeline

if TYPE_CHECKING:
    from capgame.game.session import Session
    from capgame.tui.engine.autopause import AutoPause
    from capgame.tui.engine.live_run import LiveRun
    from capgame.tui.engine.trio_guest import SessionHost, SessionTask, TrioGuest


class RunHost:
    """Owns all open runs and the trio guest.

    The guest starts with the first run that needs it, because importing trio would delay the first screen. `on_death`
    is called with the guest's error if the guest ends unexpectedly.
    """

    def __init__(self, on_death: Callable[[BaseException | None], None]) -> None:
        self._on_death = on_death
        self._runs: list[LiveRun] = []
        self._guest: TrioGuest | None = None
        self._error: BaseException | None = None
        self.alive = True

    def _running_guest(self) -> TrioGuest:
        if self._guest is None:
            from capgame.tui.engine.trio_guest import TrioGuest

            self._guest = TrioGuest(self._on_guest_end)
        return self._guest

    def _on_guest_end(self, error: BaseException | None) -> None:
        died = self.alive
        self.alive = False
        self._error = error
        for run in self._runs:
            run.abandon()
        if died:
            self._on_death(error)

    def open(self, session: Session, autopause: AutoPause) -> LiveRun:
        from capgame.tui.engine.live_run import LiveRun

        run = LiveRun(session, autopause)
        self._runs.append(run)
        if not self.alive:
            run.abandon()
        elif isinstance(session.timeline, SteppedTimeline):
            run.begin(None)
        else:
            run.begin(self._running_guest().host_session(session.timeline, run.abandon))
        return run

    def start_task(self, host: SessionHost, on_end: Callable[[], None]) -> SessionTask:
        """Run a session that brings its own host in the guest. `stop` cancels it at the latest."""
        return self._running_guest().start_task(host, on_end)

    def close(self, run: LiveRun) -> None:
        if run in self._runs:
            self._runs.remove(run)
            run.end()

    async def stop(self) -> BaseException | None:
        """Close all runs and stop the guest. Return the guest's error, if any."""
        self.alive = False
        for run in list(self._runs):
            self.close(run)
        if self._guest is not None:
            await self._guest.stop()
        return self._error


def describe_guest_error(error: BaseException | None) -> str:
    """Describe in one line why the trio guest ended."""
    if isinstance(error, BaseExceptionGroup):
        error = error.exceptions[0]
    return "the simulation ended on its own" if error is None else f"{type(error).__name__}: {error}"
