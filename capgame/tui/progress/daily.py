"""The daily shift. Everyone plays the same night, and the result unlocks nothing in the campaign."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from capgame.game.results.schema import RunResult
from capgame.i18n import tr
from capgame.records.best_run import ScoreSample
from capgame.records.daily import load_daily_level, record_daily_result, shift_for_date
from capgame.records.progress import Progress, TemporaryProgress
from capgame.tui.progress.campaign import Campaign
from capgame.tui.progress.nights import FixedNightPicker


class DailyCampaign(Campaign):
    """A one-level campaign whose state is temporary. Only the date's best result goes into the player's save."""

    def __init__(self, day: date, player_progress: Progress) -> None:
        self.day, self._player_progress, daily = day, player_progress, shift_for_date(day)
        level = load_daily_level(daily)
        super().__init__(level, TemporaryProgress(player_progress))
        self._nights = FixedNightPicker(daily.seed)

    @property
    def level_tag(self) -> str:
        return tr("week.daily-tag")

    def record_result(
        self, result: RunResult, course: Sequence[ScoreSample] | None, *, went_back: bool = False
    ) -> tuple[()]:
        """Record the result and update the date's best. Daily shifts earn no achievements."""
        super().record_result(result, course, went_back=went_back)
        record_daily_result(self._player_progress, self.day, result)
        return ()

    def next_level(self) -> None:
        """Return None: no level follows a daily shift."""
