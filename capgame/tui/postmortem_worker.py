"""A process of its own for what a postmortem has played again: what led to it, the frontier, the story of a cause.

trio has the game's thread, and a run in another one would take the frames' time. Answers are remembered for as long as
the game is open. Without the process the game goes on, and says less.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Hashable
from contextlib import suppress
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, Any, TypeVar, cast

from capgame.errors import CapgameError
from capgame.levels.level import Level
from capgame.pool.pool import Pool, Processes
from capgame.words import spoken

if TYPE_CHECKING:
    from capgame.game.headless import Frontier
    from capgame.game.result import Result
    from capgame.moments.past import Past
    from capgame.telling.comparison import BothView
    from capgame.telling.diagram import SequencesView
    from capgame.telling.postmortem_view import Summary

T = TypeVar("T")

KEPT = 20  # answers; each is one run's


class PostmortemWorker:
    """One process, started when it is first needed or when it is `warm`ed. An answer that was not had is None.

    `on_bug` hears of an error that is no answer.
    """

    def __init__(self, on_bug: Callable[[Exception], None], process: Pool | None = None) -> None:
        self._on_bug = on_bug
        self._known: dict[Hashable, Any] = {}
        self._process = process or Processes(1)

    def adopt(self, process: Pool) -> None:
        """Ask one that somebody else has begun."""
        self._process = process

    async def frontier(self, level: Level, seed: str) -> Frontier | None:
        """Every offer of the level left alone on this seed."""
        from capgame.game.headless import in_process

        return await self._answer(("frontier", level.hash, seed), in_process, level.source, level.path, seed)

    async def summary(self, level: Level, result: Result) -> Summary | None:
        """The first three lines of a run's postmortem."""
        from capgame.telling.summary import in_process

        return await self._answer(("summary", level.hash, result.digest), in_process, level.source, level.path, result)

    async def sequences(self, level: Level, result: Result, since: int) -> SequencesView | None:
        """The story of each cause; what the first lines blame began at that instant."""
        from capgame.telling.story import in_process

        key = ("sequences", level.hash, result.digest, since)
        return await self._answer(key, in_process, level.source, level.path, result, since)

    async def both(self, level: Level, result: Result, old: Past, name: str) -> BothView | None:
        """A run beside the one that it left, or another one, played to its end."""
        from capgame.telling.comparison import in_process

        moves = tuple(replace(move, at=at).line for at, move in old.moves)
        how = name, old.setting.offer.name, old.setting.told_knobs, moves
        return await self._answer(
            ("both", level.hash, result.digest, repr(how)), in_process, level.source, level.path, result, *how
        )

    def warm(self) -> None:
        """Start the process, and let it import what it will need: then the first answer comes at once."""
        from capgame.telling.summary import ready

        with suppress(RuntimeError, OSError):  # as when it is asked
            self._process.submit(ready)

    async def ask(self, key: Hashable, job: Callable[..., T], *given: object) -> T | None:
        """Whatever else is to be played; its key says of what it is the answer."""
        return await self._answer((job, key), job, *given)

    async def _answer(self, key: Hashable, job: Callable[..., T], *given: object) -> T | None:
        key = spoken(), key
        if key not in self._known:
            try:
                self._known[key] = await asyncio.wrap_future(self._process.submit(partial(job, *given)))
            except (RuntimeError, OSError, CapgameError):
                return None
            except Exception as error:
                self._on_bug(error)
                return None
            for oldest in list(self._known)[:-KEPT]:
                del self._known[oldest]
        return cast("T", self._known[key])

    def stop(self) -> None:
        self._process.close()
