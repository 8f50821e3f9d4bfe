"""Views of a run's earlier moments, computed by the keeper process."""

from __future__ import annotations

from capgame.analyses.reruns.keeper import KeeperRequest, keeper_job
from capgame.analyses.reruns.snapshots import SessionQuery
from capgame.game.past import Moment, RewindableRun
from capgame.game.results.projection import RunProjection, project_run
from capgame.tui.engine.scheduler import JobClient
from capgame.values.units import SECOND_US
from capgame.views.playback.moments import shift_view_query, visible_event_times_query, wrong_answer_times_query
from capgame.views.playback.space_time import SpaceTimeView, space_time_query
from capgame.views.shift.view import ShiftView


class PastViews:
    """Fetches views of one run. `shown` is the product's index; `known` holds its projections, earliest first.

    Methods return None if the run crashed or the keeper is lost.
    """

    def __init__(
        self, jobs: JobClient, past: RewindableRun, shown: int, projections: tuple[RunProjection, ...] = ()
    ) -> None:
        self._jobs, self.past, self.shown, self._projections = jobs, past, shown, projections
        self._wrong_answer_times: dict[int, tuple[int, ...]] = {}  # cache, by product index

    @property
    def is_keeper_lost(self) -> bool:
        return self._jobs.is_keeper_lost

    async def final_view(self) -> ShiftView | None:
        """Return the view of the last moment. Playing that far also makes earlier moments quick to reach."""
        return await self._fetch_view(self.past.last, is_past=False)

    async def view_at(self, moment: Moment) -> ShiftView | None:
        return await self._fetch_view(moment, is_past=True)

    async def exact_view_at(self, moment: Moment) -> ShiftView | None:
        """Return the view with a projection for exactly this moment, which takes longer than `view_at`."""
        result = await self._run_query(moment, project_run)
        if result is not None:
            self._projections = tuple(sorted((*self._projections, result), key=lambda projection: projection.at))
        return await self.view_at(moment)

    async def messages(self, moment: Moment, *, explains: bool, key: str) -> SpaceTimeView | None:
        """Return the messages before `moment`. The keyword arguments are those of `space_time_query`."""
        query = space_time_query(self.shown, self.past.moves[: moment.move_count], explains=explains, key=key)
        return await self._run_query(moment, query)

    async def wrong_answer_times(self) -> tuple[int, ...]:
        """Return the times at which the shown product gave wrong answers."""
        if self.shown not in self._wrong_answer_times:
            self._wrong_answer_times[self.shown] = (
                await self._run_query(self.past.last, wrong_answer_times_query(self.shown)) or ()
            )
        return self._wrong_answer_times[self.shown]

    async def visible_event_times(self, moment: Moment) -> tuple[int, ...]:
        """Return the times of visible events within one second of `moment`."""
        since, until = (self.past.moment(moment.at + offset_us) for offset_us in (-SECOND_US, SECOND_US))
        return (
            await self._run_query(
                since, visible_event_times_query(self.shown, self.past.moves[: until.move_count], until.at)
            )
            or ()
        )

    async def _run_query[T](self, moment: Moment, query: SessionQuery[T]) -> T | None:
        """Run a query on the session as it was at `moment`."""
        request = KeeperRequest(self.past.moves[: moment.move_count], moment.at, query, is_past=True)
        result: T | None = await self._jobs.run(keeper_job(self.past.config, request))
        return result

    async def _fetch_view(self, moment: Moment, *, is_past: bool) -> ShiftView | None:
        query = shift_view_query(
            self.shown, tuple(projection for projection in self._projections if projection.at <= moment.at)[-20:]
        )
        request = KeeperRequest(self.past.moves[: moment.move_count], moment.at, query, is_past=is_past)
        view: ShiftView | None = await self._jobs.run(keeper_job(self.past.config, request))
        return view
