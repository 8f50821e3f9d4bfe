"""The player's control of the clock: pause, speed, single steps, skipping and rewinding.

The speed is remembered between shifts, but a shift never starts faster than 1×, or its first seconds would be missed.
After the first page, quiet stretches are fast-forwarded until a key is pressed. Once no decision is left, the rest of
the shift is, until the player slows it down. While a probe's result or a page is on screen, which lasts a few seconds,
the speed is limited to 1×. So it is while copies merge, until a key is pressed.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable

from capgame.game.past import Moment
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.records.progress import Progress
from capgame.tui.engine.abilities import RunAbility
from capgame.tui.engine.attempt import ShiftAttempt
from capgame.tui.engine.live_view import LiveView, cannot_be_won
from capgame.tui.engine.stepping import describe_step
from capgame.tui.shift.screen_state import ShiftScreenState
from capgame.values.units import SECOND_US, format_clock
from capgame.views.shift.decisions import is_only_watching, next_unannounced_page, page_to_read, skip_target
from capgame.views.shift.findings import has_active_probe
from capgame.views.shift.quiet import DECISION_WINDOW_US, has_just_changed, is_quiet

SPEEDS = (("¼×", 0.25), ("½×", 0.5), ("1×", 1.0), ("2×", 2.0), ("4×", 4.0))
NORMAL_SPEED_INDEX = 2
SPEED_SAVE_KEY = "speed"
FAST_FORWARD_SPEED = 12.0
FAST_FORWARD_SPEED_BEFORE_PAGE = 4.0
WATCHING_SPEED, WATCHING_SPEED_AFTER_CHANGE = 4.0, 2.0  # with no decision left: half a minute takes about ten seconds
SKIP_TO_RESULT_SPEED = 30.0


class PlaybackControls:
    """Handles the clock's keys. Key handlers return a note to show, or an empty string.

    `is_new_run` is False if the same run was on screen a moment ago, in which case a fast speed is kept.
    """

    decision_window_us = DECISION_WINDOW_US

    def __init__(
        self,
        attempt: ShiftAttempt,
        live_view: LiveView,
        state: ShiftScreenState,
        progress: Progress,
        *,
        is_new_run: bool,
    ) -> None:
        self._attempt, self._live_view, self._state = attempt, live_view, state
        self._progress = None if attempt.watched else progress  # a watched run starts at top speed, which is not saved
        saved, names = progress.chosen(SPEED_SAVE_KEY), [name for name, _ in SPEEDS]
        max_index = NORMAL_SPEED_INDEX if is_new_run or attempt.live.session.now == 0 else len(SPEEDS) - 1
        saved_index = names.index(saved) if saved in names else NORMAL_SPEED_INDEX
        self._speed_index = len(SPEEDS) - 1 if attempt.watched else min(saved_index, max_index)
        self._suspended_race = live_view.race  # the comparison to restore if a tentative rewind is cancelled
        self._fast_forward_cancelled = False  # a key was pressed during this quiet stretch
        self._only_watching = False  # no decision is left
        self._slowed_down = False  # the player wants to watch the rest at their own speed
        self._set_speed()

    async def start(self) -> str:
        """Start the clock, but only at 0:00: later, Enter also confirms moves and is easily pressed once too often.

        In a shift that can no longer be won, play the rest at once, which leads to the debrief.
        """
        live = self._attempt.live
        if not live.session.now and live.paused:
            await self.toggle_pause()
        elif self._state.offers_help and cannot_be_won(self._live_view.view) and not live.has_unread_message:
            self._skip_to(None)
            self._attempt.skipped_with_enter = True
        return ""

    async def toggle_pause(self) -> str:
        if self._attempt.live.absorbs_pause():
            return ""  # the banner says why
        self._attempt.set_running(self._attempt.live.paused)
        self._state.banner, self._state.stepping = None, False
        self._set_speed()  # a pause ends a skip
        return ""

    async def run_one_more_second(self) -> str:
        """Run to the next whole second and pause there. Each further press on the way adds a second."""
        live = self._attempt.live
        if live.absorbs_extra_second():
            return tr("balance.stopped-early")
        chosen_us = None if live.skipping else live.stop_at_us
        stop_at_us = (chosen_us or live.session.now // SECOND_US * SECOND_US) + SECOND_US
        self._attempt.set_running(True)
        live.stop_at_us = stop_at_us
        self._set_speed()
        self._state.banner, self._state.stepping = None, False
        return tr("balance.runs-to", at=format_clock(min(stop_at_us, live.session.duration), tenths=False))

    async def skip(self) -> str:
        """Run to the result if no decision is left, and otherwise to the next event that may call for a move."""
        live = self._attempt.live
        await live.wait_idle()
        self._skip_to(skip_target(live.session, self._live_view.view, has_plan=bool(self._attempt.plan.waiting)))
        return ""

    async def run_plan(self) -> str:
        """Run to the next page that is news. A night that the player has seen to its end runs without any pause."""
        await self._attempt.live.wait_idle()
        session, seen_us = self._attempt.live.session, self._attempt.seen_us
        self._skip_to(None if seen_us >= session.duration else next_unannounced_page(session, seen_us), runs_plan=True)
        return ""

    def _skip_to(self, until_us: int | None, *, runs_plan: bool = False) -> None:
        self._attempt.set_running(True)
        self._attempt.live.skip(until_us, runs_plan=runs_plan)
        self._state.banner, self._state.stepping = None, False
        self._set_speed()

    async def step(self) -> str:
        """Pause, advance to the next visible event and describe it."""
        self._attempt.set_running(False)
        live = self._attempt.live
        await live.wait_idle()
        since = live.session.now
        await self._attempt.step()
        self._state.stepping = True
        self._live_view.refresh(live.session, everything=True)
        return describe_step(live.session, self._live_view.view, since)

    async def undo(self) -> str:
        """Undo the last move made during this pause, or else rewind to the previous pause."""
        return await self._rewind(self._attempt.undo)

    async def rewind_to(self, moment: Moment, *, tentative: bool = False) -> str:
        """Rewind to an earlier moment. A `tentative` rewind can be cancelled until a move is made."""
        if self._attempt.suspended is None:
            self._suspended_race = self._live_view.race
        return await self._rewind(lambda: self._attempt.rewind_to(moment, tentative=tentative))

    async def restore_suspended(self) -> None:
        """Cancel a tentative rewind."""
        await self._attempt.restore_suspended()
        self._live_view.race = self._suspended_race
        self._set_speed()

    async def _rewind(self, rewind: Callable[[], Awaitable[str]]) -> str:
        """Run a rewind, and keep the abandoned run as the rival for comparison."""
        abandoned = self._attempt.past
        note = await rewind()
        now = self._attempt.live.session.now
        if now < abandoned.until:
            self._live_view.race = self._live_view.race.branch(abandoned, now)
            if self._state.offers_help:  # the playground has no stars
                note = tr("verdict.hollow-after-rewind", rewind=note)
        self._state.banner, self._state.stepping = None, False
        self._only_watching = False  # until the next frame has looked again
        self._set_speed()
        return note

    async def change_speed(self, delta: int) -> str:
        if delta < 0 and self._hurries:
            self._slowed_down = True
        else:
            self._speed_index = max(0, min(len(SPEEDS) - 1, self._speed_index + delta))
        self._set_speed()
        return ""

    def update_speed(self, *, may_hurry: bool) -> None:
        if may_hurry:
            self._update_fast_forward()
        self._set_speed()

    def _update_fast_forward(self) -> None:
        """Fast-forward while the night is quiet, or no decision is left."""
        session = self._attempt.live.session
        self._only_watching = self._state.offers_help and is_only_watching(session)
        calm = self._is_calm(session) and not self._has_something_to_see
        self._fast_forward_cancelled = self._fast_forward_cancelled and calm
        self._state.fast_forwarding = calm and not self._fast_forward_cancelled

    def _is_calm(self, session: Session) -> bool:
        is_urgent = self._live_view.view.headline.urgent
        return not is_urgent and is_quiet(session, decision_window_us=self.decision_window_us)

    def on_any_key(self) -> None:
        """End a merge's animation, or a fast-forward."""
        self._state.animator.merge.skip()
        if self._state.fast_forwarding:
            self._state.fast_forwarding, self._fast_forward_cancelled = False, True
            self._set_speed()

    @property
    def _has_something_to_see(self) -> bool:
        session = self._attempt.live.session
        has_page = self._state.offers_help and page_to_read(session) is not None
        return self._state.animator.merge.is_active or has_active_probe(session) or has_page

    @property
    def _hurries(self) -> bool:
        """Whether the clock runs faster than the player has set it, because no decision is left."""
        is_slow = NORMAL_SPEED_INDEX <= self._speed_index < len(SPEEDS) - 1  # below 1×, slowness is deliberate
        return self._only_watching and is_slow and not self._slowed_down

    def _set_speed(self) -> None:
        live = self._attempt.live
        if RunAbility.SPEED not in live.abilities:
            return
        name, factor = SPEEDS[self._speed_index]
        if automatic := self._automatic_speed():
            name, factor = f"▸▸ {automatic:g}×", automatic
        if factor > 1 and self._has_something_to_see and not live.skipping:
            name, factor = SPEEDS[NORMAL_SPEED_INDEX]
        live.speed, self._state.speed_name = factor, name

    def _automatic_speed(self) -> float | None:
        live = self._attempt.live
        session = live.session
        if live.skipping:
            return SKIP_TO_RESULT_SPEED if live.skips_to_result or live.runs_plan else FAST_FORWARD_SPEED
        if self._state.fast_forwarding:
            has_page_ahead = session.pages_between(session.now, session.duration)
            return FAST_FORWARD_SPEED_BEFORE_PAGE if has_page_ahead else FAST_FORWARD_SPEED
        if self._hurries:
            return WATCHING_SPEED_AFTER_CHANGE if has_just_changed(session) else WATCHING_SPEED
        return None

    def save_speed(self) -> None:
        """Save the speed for later screens and shifts."""
        name = SPEEDS[self._speed_index][0]
        if (
            self._progress is not None
            and (self._progress.chosen(SPEED_SAVE_KEY) or SPEEDS[NORMAL_SPEED_INDEX][0]) != name
        ):
            self._progress.choose(**{SPEED_SAVE_KEY: name})
