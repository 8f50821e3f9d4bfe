"""A session on real servers.

    async with open_real_session(config, "etcd") as session:
        while session.now < session.duration:
            await session.advance(session.wall_us + FRAME_US)
            draw(session)
        await session.settle()
    result = session.result()  # None if the run is inconclusive

The wall clock starts at the first `advance` and cannot be paused. Time that the caller spends between advances counts
as lag, so draw quickly and never block.
"""

from __future__ import annotations

from collections.abc import AsyncIterator, Mapping
from contextlib import asynccontextmanager, closing
from dataclasses import replace
from pathlib import Path

import trio

from capgame.errors import BadInput, Problem
from capgame.game.config import RunConfig
from capgame.game.real.backends import Backend, find_backend, find_program
from capgame.game.real.lag import LagReport
from capgame.game.real.node import real_strategy
from capgame.game.real.processes import ServerFailure, ServerProcesses
from capgame.game.real.servers import ServerCluster
from capgame.game.real.support import check_supported
from capgame.game.real.version import check_version
from capgame.game.results.builder import build_result
from capgame.game.results.schema import RunResult
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.strategies.strategy import Strategy

SETTLE_TIMEOUT_S = 60
SETTLE_ROUND_S = 0.3


class RealSession(Session):
    """A `Session` whose nodes are real servers. It cannot be copied, rewound or replayed.

    `simulated_config` is the run as the simulator would play it. `config` offers only the backend's moves.
    """

    is_replayable = False
    has_simulated_nodes = False

    def __init__(self, config: RunConfig, backend: Backend, servers: ServerCluster, *, watched: bool = False) -> None:
        self.simulated_config = config
        self.backend = backend
        self._servers = servers
        self._strategy = real_strategy(config.strategy, servers, backend)
        super().__init__(_restrict(config, backend, self._strategy), timeline=servers.timeline, watched=watched)
        servers.attach(self.service)

    @property
    def server(self) -> str:
        """The server's name and version, such as `etcd 3.4.23`."""
        return self._servers.server

    @property
    def logs(self) -> Mapping[str, Path]:
        """Each node's log file. The files are removed when `open_real_session` exits."""
        return self._servers.processes.logs

    @property
    def wall_us(self) -> int:
        """The real time since the shift began."""
        return self._servers.timeline.wall_us

    @property
    def lag(self) -> LagReport:
        """The runner's lag so far. If it is `starved` at the end, do not show a score."""
        return self._servers.timeline.lag

    def result(self) -> RunResult | None:
        """Return the settled session's result, or None if the runner was starved. It has no digest to verify."""
        return None if self.lag.starved else replace(build_result(self), digest="", digests=())

    def why_not_extendable(self, config: RunConfig) -> Problem | None:
        try:
            check_supported(config, self.backend.name)
        except BadInput as error:
            return error.problems[0]
        return super().why_not_extendable(config)

    def extend(self, config: RunConfig) -> None:
        super().extend(_restrict(config, self.backend, self._strategy))
        self.simulated_config = replace(
            self.simulated_config, level=replace(config.level, moves=self.simulated_config.level.moves)
        )

    async def quiesce(self) -> None:
        """Stop the load, heal all faults, and read every server once they have converged. Raises ServerFailure.

        Keys are read in bulk. The simulator's audit sends one request per key and node, which would swamp the runner.
        """
        for clients in self.clients.values():
            clients.leave()
        self.nemesis.end_all()
        with trio.move_on_after(SETTLE_TIMEOUT_S):
            async with trio.open_nursery() as nursery:
                nursery.start_soon(self._keep_advancing)
                await self._read_final_values()
                nursery.cancel_scope.cancel()
            return
        raise ServerFailure(tr("real.not-settled", seconds=SETTLE_TIMEOUT_S))

    async def _keep_advancing(self) -> None:
        while not self.timeline.closed:
            await self.timeline.advance(self.wall_us + 1_000_000)

    async def _read_final_values(self) -> None:
        while any(clients.open for clients in self.clients.values()):
            await trio.sleep(SETTLE_ROUND_S)
        self._servers.end_shift()
        keys = sorted({op.key for op in self.judge.history.operations})
        self.service.lift_fences()
        names = list(self.cluster.machines)
        previous = None
        # Two equal rounds are needed, because a write that a cut held back can commit between the reads of one.
        while (latest := await self._servers.read_final_values(names, keys)) is None or latest != previous:
            previous = latest
            await trio.sleep(SETTLE_ROUND_S)
        self.service.final_values = latest


@asynccontextmanager
async def open_real_session(config: RunConfig, backend: str, *, watched: bool = False) -> AsyncIterator[RealSession]:
    """Start the servers, and yield a session at time 0. On exit, kill them and remove their data.

    Raises BadInput, before anything starts, if the run is unsupported or the backend is missing or too old. Raises
    ServerFailure if a server fails; that cancels the body of the `async with`. A single error is never wrapped in an
    exception group.
    """
    check_supported(config, backend)
    spec, program = find_backend(backend), find_program(backend)
    await trio.to_thread.run_sync(check_version, spec, program)
    with closing(ServerProcesses(config.level.cluster.nodes)) as processes:
        try:
            async with trio.open_nursery() as nursery:
                servers = ServerCluster(config, spec, program, processes, nursery)
                try:
                    await servers.start()
                    yield RealSession(config, spec, servers, watched=watched)
                finally:
                    servers.timeline.close()
                    nursery.cancel_scope.cancel()
                    with trio.CancelScope(shield=True):
                        await servers.driver.aclose()
        except BaseExceptionGroup as group:
            error = _sole_error(group)
            raise error from error.__cause__


def _restrict(config: RunConfig, backend: Backend, strategy: type[Strategy]) -> RunConfig:
    """Return the configuration with the real strategy, and without the moves that the backend does not support."""
    return replace(config, strategy=strategy, level=replace(config.level, moves=backend.offered(config.level.moves)))


def _sole_error(error: BaseException) -> BaseException:
    """Return the only error in a nested group, ignoring cancellations. If there is not just one, return the group."""
    if not isinstance(error, BaseExceptionGroup):
        return error
    _, failures = error.split(trio.Cancelled)
    if failures is None or len(failures.exceptions) > 1:
        return error
    return _sole_error(failures.exceptions[0])
