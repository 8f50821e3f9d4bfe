"""A played run, with everything needed to look back at it and to resume it."""

from __future__ import annotations

from typing import NamedTuple

from capgame.game.past import Moment, RewindableRun
from capgame.game.results.projection import RunProjection
from capgame.game.results.schema import RunResult
from capgame.levels.paging import page_calls
from capgame.tui.engine.attempt import ShiftAttempt
from capgame.tui.engine.autopause import AutoPause
from capgame.tui.engine.live_view import LiveView, describe_loss
from capgame.tui.engine.past_views import PastViews
from capgame.tui.engine.rewind_history import RewindHistory
from capgame.tui.lookback.screen import LookBackScreen
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.widgets.game_screen import GameContext
from capgame.values.units import SECOND_US
from capgame.views.moments import MomentKind, moments_of_kind
from capgame.views.race import Race, samples_from_result
from capgame.views.shift.view import ShiftView


class PlayedRun(NamedTuple):
    """A finished or unfinished run. `shown` is the product's index; `projections` are those already computed."""

    past: RewindableRun
    rewind: RewindHistory
    race: Race  # its samples over time, and those of the run that it is compared with
    shown: int
    projections: tuple[RunProjection, ...]
    skipped_with_enter: bool = False

    @classmethod
    def from_attempt(cls, game: GameContext, attempt: ShiftAttempt, live_view: LiveView) -> PlayedRun:
        session = attempt.live.session
        # A watched run has auto-pause turned off, but a run resumed from it needs it on.
        rewind = RewindHistory(session.config, AutoPause(game.options)) if attempt.watched else attempt.rewind
        projections = game.projector.all_projections(session)
        return cls(attempt.past, rewind, live_view.race, session.shown, projections, attempt.skipped_with_enter)

    @classmethod
    def of_script(cls, past: RewindableRun, options: PlayerOptions, result: RunResult | None = None) -> PlayedRun:
        """Return a run that was not played on this screen, such as a replay."""
        race = Race()
        race.samples = [] if result is None else samples_from_result(result)
        return cls(past, RewindHistory(past.config, AutoPause(options)), race, 0, ())

    def first_page_since(self, since: int) -> Moment:
        """Return the moment of the first page from `since` on; before it the player may be unable to act."""
        page_times = (page.at for page in page_calls(self.past.config.level) if page.at >= since)
        return self.past.moment(min(page_times, default=since))

    def look_back_screen(
        self, game: GameContext, at: int | Moment | None = None, final_view: ShiftView | None = None
    ) -> LookBackScreen:
        """Return a look-back screen that opens at `at`, a second or a moment.

        By default it opens one second before the end, or at the last page if the shift is currently lost.
        """
        past, past_views = self.past, PastViews(game.jobs, self.past, self.shown, self.projections)
        if at is None and final_view is not None and describe_loss(final_view):
            at = next(
                (page for page in reversed(moments_of_kind(past, final_view, MomentKind.PAGE)) if page < past.last),
                None,
            )
        second = -(-past.until // SECOND_US) - 1 if at is None else at
        begin = second if isinstance(second, Moment) else past.moment(second * SECOND_US)

        def prepare(moment: Moment, deadline: float) -> bool:
            return not self.rewind.prepare(moment, past.moves, deadline)

        return LookBackScreen(past_views, begin, prepare, final_view=final_view)
