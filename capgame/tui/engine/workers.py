"""The app's two worker processes: the keeper of a run's moments, and the debrief analysis.

They are processes because trio occupies the main thread, and simulating in another thread would slow the frames. If one
is unavailable, the game carries on with less information.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Hashable
from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING, Any, TypeVar, cast

from capgame.game.config import RunConfig
from capgame.game.results.schema import RunResult
from capgame.i18n import current_wording
from capgame.levels.level import Level
from capgame.levels.loader import call_with_level
from capgame.runtime.pools.base import Pool, WorkerLost
from capgame.runtime.pools.processes import ProcessPool
from capgame.tui.engine.extras import Extra, contain_errors

if TYPE_CHECKING:
    from capgame.analyses.outlook.answer import Outlook, OutlookQuery
    from capgame.game.crashes import RunCrash
    from capgame.playback.outlooks import Progress
    from capgame.reruns.keeper import KeeperRequest


T = TypeVar("T")


CrashListener = Callable[["RunCrash"], None]


def ignore_crash(_: RunCrash) -> None:
    """Do nothing; the default crash listener."""


class KeeperUnavailable(Exception):
    """The keeper process has died or cannot be started."""


class KeeperProcess:
    """A client for `capgame.rewind`'s keeper, started on first use.

    The keeper holds one run, and starts over when asked about another configuration.
    """

    def __init__(self, process: Pool | None = None, on_crash: CrashListener = ignore_crash) -> None:
        self._on_crash = on_crash
        self._process = process or ProcessPool(1)

    def adopt(self, process: Pool) -> None:
        """Use a process that was started elsewhere."""
        self._process = process

    async def ask(self, config: RunConfig, request: KeeperRequest) -> Any:
        """Return the keeper's answer, or None if the run crashed. Raises KeeperUnavailable."""
        from capgame.reruns.keeper import handle_request

        return await self._run(partial(handle_request, config, request))

    async def continue_outlook(self, run_id: int, query: OutlookQuery) -> Outlook | Progress | None:
        """Give an outlook's run one turn. Return None if it crashed. Raises KeeperUnavailable."""
        from capgame.playback.outlooks import continue_outlook

        return cast("Outlook | Progress | None", await self._run(partial(continue_outlook, run_id, query)))

    async def _run(self, task: Callable[[], Any]) -> Any:
        """Run `task` in the keeper's process. Report a crashed run and return None. Raises KeeperUnavailable."""
        from capgame.game.crashes import RunCrash

        try:
            answer = await asyncio.wrap_future(self._process.submit(task))
        except (WorkerLost, OSError, RuntimeError) as error:  # a closed pool raises RuntimeError
            raise KeeperUnavailable from error
        if isinstance(answer, RunCrash):
            self._on_crash(answer)
            return None
        return answer

    def stop(self) -> None:
        """Close the process without waiting. Pending requests raise KeeperUnavailable."""
        self._process.close()


MAX_CACHED_RESULTS = 40


class AnalysisWorker:
    """Runs and caches analysis jobs in one process, started on first use or by `warm`.

    A job that fails returns None. `on_crash` is called for a run that crashed.
    """

    def __init__(self, process: Pool | None = None, on_crash: CrashListener = ignore_crash) -> None:
        self._on_crash = on_crash
        self._results: dict[Hashable, Any] = {}
        self._is_stopped = False
        self._process = process or ProcessPool(1)

    def adopt(self, process: Pool) -> None:
        """Use a process that was started elsewhere."""
        self._process = process

    def warm(self) -> None:
        """Start the process and let it import its modules, so that the first job is answered quickly."""
        from capgame.views.debrief.account_turns import warm_up

        with suppress(RuntimeError, OSError):  # the game works without this process
            self._process.submit(warm_up)

    async def run_on_level(
        self,
        job: Callable[..., T | RunCrash],
        level: Level,
        *args: Hashable | RunResult,
        quiet: bool = False,
        is_final: Callable[[T], bool] = lambda _: True,
    ) -> T | None:
        """Run `job(level, *args)` in the worker, with caching. The level is sent as source text."""
        key = job, level.hash, *(_run_identity(arg) if isinstance(arg, RunResult) else arg for arg in args)
        return await self.run_cached(
            key, call_with_level, job, level.source, level.path, *args, level=level, quiet=quiet, is_final=is_final
        )

    async def run_cached(
        self,
        key: Hashable,
        job: Callable[..., T | RunCrash],
        *args: object,
        level: Level | None = None,
        quiet: bool = False,
        is_final: Callable[[T], bool] = lambda _: True,
    ) -> T | None:
        """Run `job(*args)`, caching the result under the job, `key` and the current wording.

        `level` is the one that the job plays, for the command that repeats a crashed run. A `quiet` job only fills
        the cache, and leaves it to a later one to report a failure. An answer is cached only if it `is_final`.
        """
        from capgame.game.crashes import RunCrash, find_crash, is_crash

        key = current_wording(), job, key
        if key not in self._results:
            try:
                answer = await asyncio.wrap_future(self._process.submit(partial(job, *args)))
            except Exception as error:
                if quiet:
                    return None
                if level is not None and (crash := find_crash(level, error)):
                    self._on_crash(crash)
                elif is_crash(error) and not self._is_stopped:
                    with contain_errors(Extra.ANALYSIS):
                        raise
                return None
            if isinstance(answer, RunCrash):
                if not quiet:
                    self._on_crash(answer)
                return None
            if not is_final(answer):
                return answer
            self._results[key] = answer
        self._results[key] = self._results.pop(key)  # now the most recently used
        for oldest in list(self._results)[:-MAX_CACHED_RESULTS]:
            del self._results[oldest]
        return cast("T", self._results[key])

    def stop(self) -> None:
        self._is_stopped = True
        self._process.close()


def _run_identity(result: RunResult) -> Hashable:
    """Return the digest or, if the result has none, what determines the run."""
    return result.digest or (result.history_digest, result.offer, result.seed, *result.knobs.items(), *result.script)
