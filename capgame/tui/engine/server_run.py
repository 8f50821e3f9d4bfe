"""A shift on real servers, from starting them to killing them. It runs in the trio guest, independently of frames."""

from __future__ import annotations

import asyncio
import os
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING

from capgame.errors import CapgameError
from capgame.game.config import RunConfig
from capgame.tui.engine.abilities import RunAbility
from capgame.tui.engine.autopause import AutoPause
from capgame.tui.engine.live_run import LiveRun
from capgame.tui.engine.run_host import RunHost

if TYPE_CHECKING:
    from capgame.game.real.session import RealSession
    from capgame.tui.engine.trio_guest import SessionJob

ADVANCE_US = 50_000  # the pager is updated, and a request to finish is noticed, this often
LOG_TAIL_BYTES = 64 * 1024


class ServerRun:
    """Starts the servers at once. They are killed when the shift has been settled, on a failure, or by `close`."""

    def __init__(self, host: RunHost, config: RunConfig, backend: str) -> None:
        self.config, self.backend = config, backend
        self.session: RealSession | None = None  # None until the servers have formed a cluster
        self.failure: CapgameError | None = None
        self.stopped_us: int | None = None  # when the load stopped; before the shift's end if the player left
        self.ready = asyncio.Event()  # there is a session, or there never will be
        self.ended = False  # the servers are gone
        self._finishing = False
        self._final_logs: dict[str, str] | None = None
        self._task = host.start_task(self._host_session, self._on_end)

    def start_clock(self) -> None:
        self._task.submit(self._play)

    def finish(self) -> None:
        """End a running shift now, and settle it."""
        self._finishing = True

    def close(self) -> None:
        self._task.cancel()

    def read_log(self, node: str) -> str:
        """Return the end of a server's output, unsanitized. It remains available after the server is gone."""
        assert self.session is not None
        return _read_tail(self.session.logs[node]) if self._final_logs is None else self._final_logs[node]

    async def _host_session(self, run_jobs: SessionJob) -> None:
        from capgame.game.real.session import open_real_session  # deferred: it needs trio and Unix

        try:
            async with open_real_session(self.config, self.backend, watched=True) as session:
                await session.advance(0)
                self.session = session
                self.ready.set()
                try:
                    await run_jobs()
                finally:
                    self._final_logs = {node: self.read_log(node) for node in session.logs}
        except CapgameError as error:
            self.failure = error

    async def _play(self) -> None:
        session = self.session
        assert session is not None
        while session.now < session.duration and not self._finishing:
            await session.advance(session.wall_us + ADVANCE_US)
        self.stopped_us = session.now
        await session.settle()
        self.close()

    def _on_end(self) -> None:
        self.ended = True
        self.ready.set()


class WallClock(LiveRun):
    """The playback state of a `ServerRun`: the player can start its clock, and nothing else.

    It is never busy. The session's events run synchronously between the screen's callbacks, never during one.
    """

    abilities = RunAbility.NONE

    def __init__(self, run: ServerRun, autopause: AutoPause) -> None:
        assert run.session is not None
        super().__init__(run.session, autopause)
        self._run = run
        self._idle.set()

    @property
    def is_open(self) -> bool:
        return self._run.stopped_us is None and not self._run.ended

    def hold(self, reason: str, active: bool) -> None:
        """Do nothing: servers do not wait for a menu."""

    def set_running(self, running: bool) -> None:
        if running and self.paused:
            self.paused = False
            self._run.start_clock()

    async def frame(self, real_us: int, limit_us: int | None = None) -> None:
        """Do nothing: the run advances by itself."""


def _read_tail(path: Path) -> str:
    with suppress(OSError), path.open("rb") as log:
        if log.seek(max(0, log.seek(0, os.SEEK_END) - LOG_TAIL_BYTES)):
            log.readline()  # the rest of a line that began earlier
        return log.read().decode(errors="replace")
    return ""
