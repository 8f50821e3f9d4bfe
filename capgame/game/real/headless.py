"""Plays a level on real servers without a screen."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

import trio

from capgame.game.config import RunConfig, configure_run
from capgame.game.headless import build_move_script, no_hook
from capgame.game.real.session import RealSession, open_real_session
from capgame.game.real.support import check_supported, choose_offer
from capgame.game.results.schema import RunResult
from capgame.game.script import ScriptRunner, SessionHook
from capgame.levels.level import Level
from capgame.sim.moves import Move


@dataclass(frozen=True, slots=True)
class RealRun:
    """A finished run. `session` has the server's version, the lag and the history, which is valid in any case."""

    session: RealSession
    moves: tuple[Move, ...]
    result: RunResult | None  # None if the runner was starved of CPU time, which makes the run inconclusive

    def describe(self) -> dict[str, object]:
        """Return the `backend` object of the JSON result."""
        lag = self.session.lag
        return {
            "name": self.session.backend.name,
            "server": self.session.server,
            "worst_lag_us": lag.worst_us,
            "late_share": round(lag.late_share, 4),
            "starved": lag.starved,
        }


def run_real(
    level: Level,
    backend: str,
    *,
    strategy: str = "",
    knobs: Mapping[str, str] | None = None,
    seed: str = "",
    moves: Sequence[str] = (),
    hooks: Sequence[tuple[int, SessionHook]] = (),
    begun: SessionHook = no_hook,
) -> RealRun:
    """Play a level in real time. The arguments are those of `run_level`; the default offer is the first supported one.

    Raises BadInput before any server starts, and ServerFailure if a server fails. Do not call this inside trio.
    """
    config = configure_run(level, offer=strategy or choose_offer(level, backend, seed), knobs=knobs, seed=seed)
    script = build_move_script(config, moves)
    scripted_moves = tuple(move for _, move in script)
    check_supported(config, backend, scripted_moves)
    session = trio.run(_play, config, backend, script, hooks, begun)
    return RealRun(session, scripted_moves, session.result())


async def _play(
    config: RunConfig,
    backend: str,
    script: Sequence[tuple[int, Move]],
    hooks: Sequence[tuple[int, SessionHook]],
    begun: SessionHook,
) -> RealSession:
    async with open_real_session(config, backend) as session:
        begun(session)
        await ScriptRunner(session, script, hooks).advance(session.duration)
        await session.settle()
    return session
