"""What makes a shift a night of a week: it has no way back, counts from dusk, and hurries between its pages."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from capgame import week as weeks
from capgame.draw.week_page import NightTop
from capgame.game.console import Answer
from capgame.game.session import Session
from capgame.moves import VERBS, Move
from capgame.telling.scene import later as moved_on
from capgame.telling.scene import standing, unprojected
from capgame.telling.shift_view import Headline, ShiftView
from capgame.tui.attempt import Attempt
from capgame.tui.background import Projector
from capgame.tui.clock import Bridge, Stops
from capgame.tui.headlines import LiveView
from capgame.tui.picking import Console, Doing
from capgame.tui.settings import HELP_KEY, Keys, Options
from capgame.tui.shift_picture import ScreenState, ShiftPicture
from capgame.tui.shift_screen import REST_US, Playback, is_quiet
from capgame.values.units import SECOND_US
from capgame.week import Cost, Week, day_name
from capgame.words import later, say


class NightStops(Stops):
    """Some pages are known only shortly before they ring, so a frame ends wherever one may come to be known."""

    def next_page(self, session: Session, until: int) -> int | None:
        assert isinstance(session, weeks.WeekSession)
        turns = (*session.turns, *(one.due for one in session.operator.records if one.pending))
        ahead = [at for at in (super().next_page(session, until), *turns) if at and session.now < at <= until]
        return min(ahead, default=None) if self.options.stop_at_pages else None


class NightAttempt(Attempt):
    """Nothing is made ready to go back to; where the clock stands the week is saved."""

    def __init__(self, bridge: Bridge, options: Options, week: Week, save: Callable[[], None]) -> None:
        self._bridge, self._aside, self.watched = bridge, None, False
        self._week, self._save = week, save
        stops, session = NightStops(replace(options, stop_at_falls=False)), week.session
        if session.pages_between(session.now - 1, session.now):  # it was left at a page
            stops.stop_for_page(session)
        self.live = self._begin(session, stops)
        self._turn_to_the_page()

    def _on_stop(self) -> None:
        self._turn_to_the_page()
        self._save()

    def _turn_to_the_page(self) -> None:
        """The product that it is about."""
        week = self._week
        if self.live.stop is not None and (alert := week.tonight.alerts.get(week.tonight.now)):
            week.session.shown = weeks.PROFILES if alert in ("old", "debt") else weeks.ORDERS

    def get_ready(self, deadline: float) -> bool:  # noqa: ARG002 (there is nothing to use it for)
        return False

    async def submit(self, move: Move) -> Answer:
        await self.live.idle()
        answer = self._week.submit(move.text)
        if answer.accepted:
            self._save()
        return answer


class NightView(LiveView):
    """Of tonight alone, with its instants counted from dusk. No process looks ahead: the morning's audit does that."""

    def __init__(self, projector: Projector, week: Week) -> None:
        projector.stop()
        self._week = week
        super().__init__(projector, week.session, watched=False)

    def renew(self, session: Session, *, everything: bool) -> None:
        if everything:
            self.view = self._whole(session)
        else:
            self.view = weeks.from_dusk(moved_on(self.view, session), self._week.day, whole=False)

    def _whole(self, session: Session) -> ShiftView:
        week = self._week
        seen = weeks.from_dusk(weeks.with_boots(super()._whole(session), week), week.day)
        tally = standing(session, unprojected).live[weeks.ORDERS]
        left = Cost(int(tally.uptime.left), int(tally.truth.left))
        self.top = NightTop(left, tuple((debt, week.is_due(debt)) for debt in week.debts), " · ".join(_weather(week)))
        return replace(seen, headline=self._headline(seen))

    def _headline(self, seen: ShiftView) -> Headline:
        week = self._week
        if not seen.now:
            told = (
                say("week.dusk.primary", primary=week.tonight.aim.primary, seconds=_restart_s(week)),
                *(say(f"week.dusk.{field}") for field in week.night.fields),
                *(say("week.dusk.async"),) * any(one.sets == "async" for _, one in week.night.troubles),
                *(say("week.dusk.fog"),) * week.tonight.fog,
                *(say("week.dusk.sunday"),) * week.night.is_last,
            )
            return Headline(say("week.dusk", day=day_name(week.day).upper()), "you", " ".join(told))
        node, until = week.tonight.booting
        if until > seen.now and node == week.session.primary:
            left = say("week.booting-is", node=node, seconds=-((seen.now - until) // SECOND_US))
            return Headline(say("week.booting"), "you", left)
        if seen.headline.hopeless:
            return Headline(say("week.spent"), "calm", say("week.half"))
        return seen.headline


def _weather(week: Week) -> tuple[str, ...]:
    replication = week.session.orders.cluster.knobs["replication"]
    restart = say("week.top.restart", seconds=_restart_s(week))
    return (*(say("week.top.fog"),) * week.tonight.fog, *(replication,) * (replication != "semi-sync"), restart)


def _restart_s(week: Week) -> int:
    return round((VERBS["restart"].takes_us + week.tonight.boot_us) / SECOND_US)


class NightPlayback(Playback):
    """The best play leaves some customers unserved all night, so that is no reason to go slowly."""

    def _is_calm(self, session: Session) -> bool:
        return is_quiet(session, bears_trouble=True, decide_us=REST_US)

    async def start(self) -> str:
        if not self._seen.view.now and self._attempt.live.paused:
            await self.pause()
        return ""


class NightPicture(ShiftPicture):
    kit: Callable[[], str]  # the one that could be used now

    def _keys(self, view: ShiftView, console: Console, state: ScreenState, *, running: bool) -> Keys:
        if console.doing is not Doing.NOTHING:
            return super()._keys(view, console, state, running=running)
        return (
            ("space", say("keys.pause") if running else say("keys.resume")),
            ("h", say("week.key.runbook")),
            ("l", say("week.key.loan")),
            *((("k", say(f"week.key.{kit}")),) if (kit := self.kit()) else ()),
            ("i", later("keys.inspect")),
            *(
                (("g", later("keys.pager")),)
                if self.folded
                else (("tab", later("keys.focus")), (":", later("keys.command")))
            ),
            ("esc", say("keys.leave") if self.folded else say("week.key.leave")),
            ("-+", later("keys.speed")),
            HELP_KEY,
        )
