"""The app's two worker processes: the keeper of a run's moments, and the debrief analysis.

They are processes because trio occupies the main thread, and simulating in another thread would slow the frames. If one
is unavailable, the game carries on with less information.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Hashable
from contextlib import suppress
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, Any, TypeVar, cast

from capgame.game.config import RunConfig
from capgame.game.results.schema import RunResult
from capgame.i18n import current_language
from capgame.levels.level import Level
from capgame.levels.loader import call_with_level
from capgame.runtime.pools.base import Pool, WorkerLost
from capgame.runtime.pools.processes import ProcessPool
from capgame.tui.engine.extras import Extra, contain_errors

if TYPE_CHECKING:
    from capgame.game.crashes import RunCrash
    from capgame.game.frontier import Frontier
    from capgame.rewind.keeper import KeeperRequest
    from capgame.rewind.past import RewindableRun
    from capgame.views.debrief.comparison import ComparisonView
    from capgame.views.debrief.trade_off import TradeOffExplanation, TradeOffPoint
    from capgame.views.debrief.view import DebriefSummary
    from capgame.views.sequence.view import CauseDiagrams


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
        from capgame.game.crashes import RunCrash
        from capgame.rewind.keeper import handle_request

        try:
            answer = await asyncio.wrap_future(self._process.submit(partial(handle_request, config, request)))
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
        self._is_warm = self._is_stopped = False
        self._deferred_precompute: tuple[Level, str] | None = None  # level and seed to precompute once warm
        self._process = process or ProcessPool(1)

    def adopt(self, process: Pool) -> None:
        """Use a process that was started elsewhere."""
        self._process = process

    async def frontier(self, level: Level, seed: str) -> Frontier | None:
        """Run every offer of the level unattended on this seed."""
        from capgame.game.frontier import compute_frontier

        frontier = await self.run_on_level(compute_frontier, level, seed)
        for crash in frontier.crashes if frontier else ():
            self._on_crash(crash)
        return frontier

    async def explanation(self, level: Level, result: RunResult) -> TradeOffExplanation | None:
        """Return one customer's experience of the run, as an illustration of the CAP theorem."""
        from capgame.views.debrief.trade_off import explain_trade_off

        return await self.run_on_level(explain_trade_off, level, result)

    async def rival(self, level: Level, product: str, offer: str, seed: str) -> TradeOffPoint | None:
        """Run an offer on this seed with the level's best play for it."""
        from capgame.views.debrief.trade_off import run_rival

        return await self.run_on_level(run_rival, level, product, offer, seed)

    async def comparison_summary(self, level: Level, result: RunResult) -> DebriefSummary | None:
        """Return an early summary of a three-star run, after replaying only the best known play."""
        from capgame.views.debrief.summary import summarize_against_best

        return await self.run_on_level(summarize_against_best, level, result)

    async def partial_summary(self, level: Level, result: RunResult) -> DebriefSummary | None:
        """Return the part of the summary that takes one or two extra runs; all of it may take seven."""
        from capgame.views.debrief.summary import preliminary_summary

        return await self.run_on_level(preliminary_summary, level, result)

    async def summary(self, level: Level, result: RunResult) -> DebriefSummary | None:
        """Return the three summary lines of the run's debrief."""
        from capgame.views.debrief.summary import summarize_result

        return await self.run_on_level(summarize_result, level, result)

    async def sequences(self, level: Level, result: RunResult, since: int) -> CauseDiagrams | None:
        """Return a sequence diagram for each cause. `since` is when the cause blamed by the summary began."""
        from capgame.views.sequence.story import build_cause_diagrams

        return await self.run_on_level(build_cause_diagrams, level, result, since)

    async def compare_runs(
        self, level: Level, result: RunResult, old: RewindableRun, name: str
    ) -> ComparisonView | None:
        """Play `old` to its end and compare it with `result`."""
        from capgame.game.headless import RunChoices
        from capgame.views.debrief.comparison import compare_with_rerun

        knob_values, moves = old.config.knob_texts, tuple(replace(move, at=at).line for at, move in old.moves)
        knobs = tuple((knob, knob_values[knob]) for knob in level.plan_knobs if knob in knob_values)
        return await self.run_on_level(
            compare_with_rerun, level, result, RunChoices(old.config.offer.name, result.seed, knobs, moves), name
        )

    def warm(self) -> None:
        """Start the process and let it import its modules, so that the first job is answered quickly."""
        from capgame.views.debrief.summary import warm_up

        with suppress(RuntimeError, OSError):  # the game works without this process
            self._process.submit(warm_up)
        self._is_warm = True
        if self._deferred_precompute is not None:
            self.precompute_best_run(*self._deferred_precompute)

    def precompute_best_run(self, level: Level, seed: str) -> None:
        """Play the level's best known run in the background while a shift on this night is played.

        This is deferred until `warm` is called, which never happens on a server shared by many games.
        """
        self._deferred_precompute = None if self._is_warm else (level, seed)
        if self._is_warm:
            from capgame.views.analysis.best_run import precompute_best_run

            with suppress(RuntimeError, OSError):
                self._process.submit(partial(call_with_level, precompute_best_run, level.source, level.path, seed))

    async def run_on_level(self, job: Callable[..., T], level: Level, *args: Hashable | RunResult) -> T | None:
        """Run `job(level, *given)` with caching. The level is sent as source text."""
        key = job, level.hash, *(arg.digest if isinstance(arg, RunResult) else arg for arg in args)
        return await self.run_cached(key, call_with_level, job, level.source, level.path, *args, level=level)

    async def run_cached(
        self, key: Hashable, job: Callable[..., T], *args: object, level: Level | None = None
    ) -> T | None:
        """Run `job(*given)`, caching the result under the job, `key` and the current language.

        `level` is the one that the job plays, for the command that repeats a crashed run.
        """
        from capgame.game.crashes import find_crash, is_crash

        key = current_language(), job, key
        if key not in self._results:
            try:
                self._results[key] = await asyncio.wrap_future(self._process.submit(partial(job, *args)))
            except Exception as error:
                if level is not None and (crash := find_crash(level, error)):
                    self._on_crash(crash)
                elif is_crash(error) and not self._is_stopped:
                    with contain_errors(Extra.ANALYSIS):
                        raise
                return None
            for oldest in list(self._results)[:-MAX_CACHED_RESULTS]:
                del self._results[oldest]
        return cast("T", self._results[key])

    def stop(self) -> None:
        self._is_stopped = True
        self._process.close()
