"""Variants of the shift's parts for a week's night: no rewinding, time counted from dusk, and more fast-forwarding."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace

from capgame import week as weeks
from capgame.analyses.correctness import ANY_KIND
from capgame.game.operator.console import MoveResponse
from capgame.game.session import Session
from capgame.i18n import join_sentences, tr
from capgame.levels.sections.display import ScreenDetail
from capgame.render.actions import PAGER, SKIP
from capgame.render.week.top_bar import NightStatus
from capgame.sim.moves import VERBS, Move, MoveKind
from capgame.tui.engine.attempt import ShiftAttempt
from capgame.tui.engine.autopause import AutoPause
from capgame.tui.engine.live_view import LiveView
from capgame.tui.engine.projector import Projector
from capgame.tui.engine.run_host import RunHost
from capgame.tui.preferences.keys import HELP_KEY, KeyHints
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.shift.input_state import InputMode, InputState
from capgame.tui.shift.picture import ShiftPicture
from capgame.tui.shift.playback import PlaybackControls
from capgame.tui.shift.screen_state import ShiftScreenState
from capgame.values.units import SECOND_US
from capgame.views.shift.builder import advance_frame
from capgame.views.shift.quiet import QUIET_AFTER_MOVE_US
from capgame.views.shift.view import BudgetView, DisplayOptions, Headline, ShiftView
from capgame.views.wording.anomalies import anomaly_name
from capgame.week import Week, day_name

# The week's level has no `show`, which would also change the views that policies get.
NIGHT_DISPLAY = DisplayOptions(details=frozenset({ScreenDetail.ATTENTION}), knobs=())


class NightAutoPause(AutoPause):
    """Ends a frame wherever a page may be scheduled, because some are known only just before they fire."""

    def may_stop(self, session: Session) -> bool:  # noqa: ARG002 (the base class's)
        """Always, because a player without attention can still borrow some."""
        return True

    def next_page_time(self, session: Session, until: int) -> int | None:
        assert isinstance(session, weeks.WeekSession)
        times = (*session.automatic_event_times, *(item.due for item in session.operator.records if item.pending))
        ahead = [at for at in (super().next_page_time(session, until), *times) if at and session.now < at <= until]
        return min(ahead, default=None) if self.options.stop_at_pages else None


class NightAttempt(ShiftAttempt):
    """An attempt without rewinding, which saves the week at every pause and move."""

    def __init__(self, run_host: RunHost, options: PlayerOptions, week: Week, save: Callable[[], None]) -> None:
        self._run_host, self._suspended, self.watched = run_host, None, False
        self._week, self._save = week, save
        autopause, session = NightAutoPause(replace(options, stop_at_falls=False)), week.session
        if session.pages_between(session.now - 1, session.now):  # the night was saved at a page
            autopause.check_page(session)
        self.live = self._open_run(session, autopause)
        self._show_paged_product()

    def _on_pause(self) -> None:
        self._show_paged_product()
        self._save()

    def _show_paged_product(self) -> None:
        """Show the product that the current page is about."""
        week = self._week
        if self.live.pause_reason is not None and (alert := week.tonight.alerts.get(week.tonight.now)):
            week.session.shown = weeks.PROFILES if alert in ("old", "debt") else weeks.ORDERS

    def prepare_rewind(self, deadline: float) -> bool:  # noqa: ARG002 (there is nothing to use it for)
        return False

    async def submit(self, move: Move) -> MoveResponse:
        await self.live.wait_idle()
        answer = self._week.submit(move.text)
        if answer.accepted:
            self._save()
        return answer


class NightView(LiveView):
    """Shows only tonight, on the simple screen and with times counted from dusk.

    There are no projections; the morning audit replaces them.
    """

    def __init__(self, projector: Projector, week: Week) -> None:
        projector.stop()
        self._week = week
        super().__init__(projector, week.session, watched=False)

    def refresh(self, session: Session, *, everything: bool) -> None:
        if everything:
            self.view = self._build_view(session)
        else:
            self.view = weeks.as_night_view(advance_frame(self.view, session), self._week.day, whole=False)

    def _build_view(self, session: Session) -> ShiftView:
        week = self._week
        view = weeks.as_night_view(weeks.label_boots_as_restarts(super()._build_view(session), week), week.day)
        self.top = NightStatus(
            debts=tuple((debt, week.is_due(debt)) for debt in week.debts),
            weather=" · ".join(_night_conditions(week)),
            can_act=not session.operator.too_soon(session.now),
        )
        return replace(view, display=NIGHT_DISPLAY, headline=self._headline(view), truth=_in_wrong_answers(view.truth))

    def _headline(self, view: ShiftView) -> Headline:
        week = self._week
        if not view.now:
            sentences = (
                tr("week.dusk.primary", primary=week.tonight.aim.primary, seconds=_restart_time_s(week)),
                *(tr(f"week.dusk.{field}") for field in week.night.fields),
                *(tr("week.dusk.async"),) * any(item.replication == "async" for _, item in week.night.troubles),
                *(tr("week.dusk.fog"),) * week.tonight.fog,
                *(tr("week.dusk.sunday"),) * week.night.is_last,
            )
            return Headline(tr("week.dusk", day=day_name(week.day).upper()), "you", join_sentences(*sentences))
        node, until = week.tonight.booting
        if until > view.now and node == week.session.primary:
            left = tr("week.booting-is", node=node, seconds=-((view.now - until) // SECOND_US))
            return Headline(tr("week.booting"), "you", left)
        if view.headline.hopeless:
            return view.headline._replace(tag=tr("week.spent"), sentence=tr("week.half"))
        return view.headline


def _in_wrong_answers(budget: BudgetView) -> BudgetView:
    """Name the correctness budget's unit as the week's other pages do, whichever product is shown."""
    label = budget.usage.label._replace(units=(anomaly_name(ANY_KIND, 2),), singular=anomaly_name(ANY_KIND, 1))
    return replace(budget, usage=budget.usage._replace(label=label))


def _night_conditions(week: Week) -> Iterator[str]:
    replication = week.session.orders.cluster.knobs["replication"]
    if week.tonight.fog:
        yield tr("week.top.fog")
    if replication != "semi-sync":
        yield tr("week.top.replication", mode=replication)


def _restart_time_s(week: Week) -> int:
    return week.session.operator.duration_us(VERBS[MoveKind.RESTART]) // SECOND_US


class NightPlayback(PlaybackControls):
    decision_window_us = QUIET_AFTER_MOVE_US  # a night is shorter than a shift

    async def start(self) -> str:
        if not self._live_view.view.now and self._attempt.live.paused:
            await self.toggle_pause()
        return ""

    async def skip(self) -> str:
        """Run to the next page or to dawn. Never pass over a page: a loan may pay for a move, and there is no undo."""
        await self._attempt.live.wait_idle()
        session = self._attempt.live.session
        pages = session.pages_between(session.now, session.duration)
        self._skip_to(min((page.at for page in pages), default=session.duration))
        return ""


class NightPicture(ShiftPicture):
    usable_kit: Callable[[], str]  # returns the kit that can be used now, or ""

    def _keys(self, input_state: InputState, state: ShiftScreenState, *, running: bool) -> KeyHints:
        if input_state.mode is not InputMode.IDLE:
            return super()._keys(input_state, state, running=running)
        return (
            ("space", tr("keys.pause") if running else tr("keys.resume")),
            SKIP,
            ("h", tr("week.key.runbook")),
            ("l", tr("week.key.loan")),
            *((("k", tr(f"week.key.{kit}")),) if (kit := self.usable_kit()) else ()),
            PAGER,
            HELP_KEY,
            ("esc", tr("keys.leave") if self.is_narrow else tr("week.key.leave")),
        )
