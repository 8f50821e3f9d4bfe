"""Advances a session through a script of moves. Every run that isn't played live does so with `ScriptRunner`."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Sequence
from functools import partial

from capgame.game.session import Session
from capgame.sim.moves import Move

SessionHook = Callable[[Session], None]
TimedMoves = tuple[tuple[int, Move], ...]  # (submission time, move), including refused moves


class ScriptRunner:
    """Advances a session, stopping on the way to submit a script's moves and to call hooks."""

    def __init__(
        self, session: Session, script: Sequence[tuple[int, Move]], hooks: Sequence[tuple[int, SessionHook]] = ()
    ) -> None:
        self._session = session
        self._actions = _actions_by_time(script, hooks)
        self._stops = deque(sorted(self._actions))

    async def advance(self, until: int) -> None:
        while self._stops and self._stops[0] <= until:
            stop = self._stops.popleft()
            await self._session.advance(stop)
            for action in self._actions[stop]:
                action(self._session)
        await self._session.advance(until)


def _actions_by_time(
    script: Sequence[tuple[int, Move]], hooks: Sequence[tuple[int, SessionHook]]
) -> dict[int, list[SessionHook]]:
    """Return the calls to make at each time: first the moves, in the order given, then the hooks."""
    actions: dict[int, list[SessionHook]] = {}
    for at, move in script:
        actions.setdefault(at, []).append(partial(_submit_move, move))
    for at, hook in hooks:
        actions.setdefault(at, []).append(hook)
    return actions


def _submit_move(move: Move, session: Session) -> None:
    session.operator.submit(move)
