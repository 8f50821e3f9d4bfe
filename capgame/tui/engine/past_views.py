"""Views of a run's earlier moments, computed by the keeper process."""

from __future__ import annotations

from capgame.game.past import Moment, RewindableRun
from capgame.game.results.projection import RunProjection, project_run
from capgame.playback.moments import shift_view_job, visible_event_times_job, wrong_answer_times_job
from capgame.playback.space_time import SpaceTimeView, space_time_job
from capgame.reruns.keeper import KeeperRequest
from capgame.reruns.snapshots import KeeperJob
from capgame.tui.engine.workers import KeeperProcess, T
from capgame.values.units import SECOND_US
from capgame.views.shift.view import ShiftView


class PastViews:
    """Fetches views of one run. `shown` is the product's index; `known` holds its projections, earliest first.

    Methods return None if the run crashed, and raise KeeperUnavailable if the process is gone.
    """

    def __init__(
        self, keeper: KeeperProcess, past: RewindableRun, shown: int, projections: tuple[RunProjection, ...] = ()
    ) -> None:
        self._keeper, self.past, self.shown, self._projections = keeper, past, shown, projections
        self._wrong_answer_times: dict[int, tuple[int, ...]] = {}  # cache, by product index

    async def final_view(self) -> ShiftView | None:
        """Return the view of the last moment. Playing that far also makes earlier moments quick to reach."""
        return await self._fetch_view(self.past.last, is_past=False)

    async def view_at(self, moment: Moment) -> ShiftView | None:
        return await self._fetch_view(moment, is_past=True)

    async def exact_view_at(self, moment: Moment) -> ShiftView | None:
        """Return the view with a projection for exactly this moment, which takes longer than `view_at`."""
        config, moves, _ = self.past
        result = await self._keeper.ask(
            config, KeeperRequest(moves[: moment.move_count], moment.at, project_run, is_past=True)
        )
        if result is not None:
            self._projections = tuple(sorted((*self._projections, result), key=lambda projection: projection.at))
        return await self.view_at(moment)

    async def messages(self, moment: Moment, *, explains: bool, key: str) -> SpaceTimeView | None:
        """Return the messages before `moment`. The keyword arguments are those of `space_time_job`."""
        job = space_time_job(self.shown, self.past.moves[: moment.move_count], explains=explains, key=key)
        return await self._run_job(moment, job)

    async def wrong_answer_times(self) -> tuple[int, ...]:
        """Return the times at which the shown product gave wrong answers."""
        if self.shown not in self._wrong_answer_times:
            self._wrong_answer_times[self.shown] = (
                await self._run_job(self.past.last, wrong_answer_times_job(self.shown)) or ()
            )
        return self._wrong_answer_times[self.shown]

    async def visible_event_times(self, moment: Moment) -> tuple[int, ...]:
        """Return the times of visible events within one second of `moment`."""
        since, until = (self.past.moment(moment.at + offset_us) for offset_us in (-SECOND_US, SECOND_US))
        return (
            await self._run_job(
                since, visible_event_times_job(self.shown, self.past.moves[: until.move_count], until.at)
            )
            or ()
        )

    async def _run_job(self, moment: Moment, job: KeeperJob[T]) -> T | None:
        """Run a job on the session as it was at `moment`."""
        request = KeeperRequest(self.past.moves[: moment.move_count], moment.at, job, is_past=True)
        result: T | None = await self._keeper.ask(self.past.config, request)
        return result

    async def _fetch_view(self, moment: Moment, *, is_past: bool) -> ShiftView | None:
        job = shift_view_job(
            self.shown, tuple(projection for projection in self._projections if projection.at <= moment.at)[-20:]
        )
        request = KeeperRequest(self.past.moves[: moment.move_count], moment.at, job, is_past=is_past)
        view: ShiftView | None = await self._keeper.ask(self.past.config, request)
        return view
