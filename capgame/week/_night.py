"""A night of a week, apart from whoever is on call: its session, its faults and pages, and what works by itself.

Rules:
1. At dusk the night is composed for the cluster as it stands, and attention is full. The console opens with the night's
   first page, and closes at dawn.
2. All that improvements and debts do is an entry of the timeline. So where a night is cut into advances, and whether
   anybody looks, cannot be seen in the digest.
"""

from __future__ import annotations

from collections.abc import Callable, Collection
from dataclasses import replace
from functools import partial

from capgame.game.console import TOO_SOON, Operator, offered
from capgame.game.result import Tally
from capgame.game.session import Ledger, Session
from capgame.game.setting import choose
from capgame.levels.level import PageCall
from capgame.moves import Attention, parse_now
from capgame.nemesis.words import Fault
from capgame.sim.clients import Clients
from capgame.sim.timeline import FAULT
from capgame.values.units import SECOND_US
from capgame.week._debts import CLOCK, HINTS, MANY, Debt, debts_of, keepers
from capgame.week._mornings import IMPROVEMENTS, absorber
from capgame.week._troubles import (
    JUMP,
    NIGHT_US,
    ORDERS,
    OVER_US,
    PROFILES,
    SEMI_SYNC,
    Aim,
    Night,
    Trouble,
    cluster,
    fault_of,
    whole_week,
)
from capgame.words import say

MORE = 2  # attention on Sunday, and with a colleague
LAG_US = SECOND_US
SOON_US = SECOND_US  # an absorbed trouble is over
PAGER_US = 1_250_000  # until the better pager rings: the monitor has just missed what is gone
ROUND_US = SECOND_US // 2  # between two looks of whatever works by itself
ABSORBED_US = 4 * SECOND_US  # until its page: the screen shows no trace of it any more
CALLED_US = 3 * SECOND_US  # until the page of a debt


class NightOperator(Operator):
    """The console of a week: it opens anew every night."""

    opens_at = 0

    def too_soon(self, now: int) -> str:  # noqa: ARG002 (a screen counts from dusk)
        return "" if self._timeline.now >= self.opens_at else TOO_SOON


class WeekSession(Session):
    """Its `duration` is the end of the night that is on, and its level that night's. Both products pay from `tally`."""

    operator: NightOperator

    def __init__(self, seed: str, *, watched: bool) -> None:
        super().__init__(choose(whole_week(), seed=seed), traced=False, watched=watched)
        self.operator = NightOperator(self.setting, self.services, self.nemesis, self._hear_operator)
        self.orders, self.profiles = self.services[ORDERS], self.services[PROFILES]
        self.lag_us = self.level.cluster.lag_us  # the very table that the primary goes by
        meters = [service.judge.meters for service in self.services]
        self.tally = Tally.begin(
            self.orders.level.score, meters[0].tally.uptime.offered + meters[1].tally.uptime.offered
        )
        for each in meters:
            each.tally = self.tally
        self.more: Callable[[PageCall], tuple[str, ...]] = lambda _: ()  # what a page reads beside its own lines

    @property
    def primary(self) -> str:
        """That of the newest epoch: a deposed one that boots believes for a moment that it still leads."""
        reigns = self.orders.cluster.reigns
        return max(reigns, key=lambda reign: reign.epoch).node if reigns else self.setting.first_leader

    def do(self, move: str) -> bool:
        """Somebody else makes a move, at once and for nothing; whether anything came of it."""
        return self.operator.effects.carry_out(parse_now(move)) is None

    def open_night(self, *, verbs: tuple[str, ...], more: int, fog: bool) -> None:
        """With more verbs and attention than the cluster's own."""
        base, dawn = cluster(), self.now + NIGHT_US
        moves = replace(base.moves, allow=(*base.moves.allow, *verbs), budget=base.moves.budget + more)
        place = replace(base.cluster, fog=fog, lag_us=self.lag_us)
        self.level = replace(base, cluster=place, moves=moves, duration_us=dawn)
        self.setting = self.operator.setting = replace(self.setting, level=self.level)
        self.duration, self.shown, self.pages, self.board = dawn, ORDERS, (), offered(self.setting)
        self.operator.attention = Attention(moves.budget, 0, moves.budget, self.now)
        self.operator.records.clear()
        self.log.lines.clear()
        self.ledger = Ledger(self.services)  # it keeps up only in fog: the last such night may be long ago
        for service in self.services:
            service.level = replace(service.level, cluster=place)
            for crowd in service.clients.values():
                assert isinstance(crowd, Clients), "nobody works under locks"
                crowd.spread()  # who has left a dead machine would never come back to it

    def close_night(self) -> None:
        """Fog lifts, and the copies catch up."""
        self.level = replace(self.level, cluster=replace(self.level.cluster, fog=False))
        self.lag_us.clear()

    def read(self, page: PageCall) -> tuple[str, ...]:
        return (*page.says, *self.more(page))

    def close(self) -> None:
        """A screen is done with a night; the week goes on."""


class Tonight:
    """Composed at dusk, which is now. `owned` are the improvements."""

    def __init__(self, session: WeekSession, night: Night, owned: Collection[str]) -> None:
        self._session, self._owned, self._dusk = session, owned, session.now
        self.night = night
        self.aim = Aim.at(session.primary, swapped=night.swapped)
        self.fog = night.fog and "monitor" not in owned
        self.alerts: dict[int, str] = {}  # what sort of page each is, by its instant from dusk
        self.helped: list[tuple[str, int]] = []  # improvements that did something by themselves, and when
        self.called: Debt | None = None
        self._standing = debts_of(session.profiles)
        self._full: Fault | None = None  # a disk that hints have filled
        verbs = tuple(IMPROVEMENTS[name].verb for name in owned if IMPROVEMENTS[name].verb)
        session.open_night(verbs=verbs, more=MORE * (night.is_last + ("colleague" in owned)), fog=self.fog)
        session.orders.cluster.turn("failover", "auto" if "robot" in owned else "manual")
        session.lag_us.update(dict.fromkeys((self.aim.far, self.aim.other) if night.lag else (), LAG_US))
        session.more = self._more
        self._page(OVER_US + SOON_US, "last", say("week.page.last"))
        for at, trouble in night.troubles:
            self._bring(at, trouble)
        session.operator.opens_at = self._dusk + self.paged
        if night.calls_at is not None:
            self._at(night.calls_at, self._call_in)
        self._at(ROUND_US, self._round)

    @property
    def now(self) -> int:
        """Since dusk."""
        return self._session.now - self._dusk

    @property
    def paged(self) -> int:
        """When the first page rings."""
        return min(self.alerts)

    @property
    def debts(self) -> tuple[Debt, ...]:
        """Those that one knows of: while there is trouble, only those of earlier nights."""
        found, old = debts_of(self._session.profiles), [debt.fix for debt in self._standing]
        return tuple(debt for debt in found if self.now > OVER_US or debt.fix in old)

    def read(self, at: int) -> str:
        """The page of an instant."""
        (page,) = self._session.pages_between(self._dusk + at - 1, self._dusk + at)
        return " ".join(self._session.read(page))

    def tell(self, improvement: str) -> None:
        self.helped.append((improvement, self._session.now))

    # ── faults and pages

    def _bring(self, at: int, trouble: Trouble) -> None:
        absorbed = absorber(trouble.id, self._owned)
        lasts = SOON_US if absorbed else None if trouble.stays else OVER_US - at
        keys = {key: self.aim.fill(text) for key, text in trouble.fault.items()}
        for each in [keys | {CLOCK: name} for name in keys.get(CLOCK, "").split()] or [keys]:  # each is set by itself
            self._add(each, at, lasts)
        if trouble.deploys:
            self._at(at, partial(self._session.orders.cluster.turn, "replication", trouble.deploys))
        if trouble.deploys and "rollback" in self._owned:
            self._at(at + SOON_US, partial(self._have, "rollback", SEMI_SYNC))
        if absorbed:
            self._at(at + SOON_US, partial(self.tell, absorbed))
            self._page(at + ABSORBED_US, "absorbed", cause_of(trouble.id, self.aim))
        else:
            rings = at + (PAGER_US if "pager" in self._owned else trouble.notice_us)
            self._page(rings, trouble.page, say(f"week.page.{trouble.page}", **self.aim._asdict()))

    def _add(self, keys: dict[str, str], at: int, for_us: int | None) -> Fault:
        fault = fault_of(keys, self._dusk + at, for_us)
        self._session.nemesis.add(fault)
        return fault

    def _page(self, at: int, alert: str, text: str) -> None:
        while at in self.alerts:
            at += ROUND_US
        self.alerts[at], session = alert, self._session
        session.pages = tuple(sorted((*session.pages, PageCall(self._dusk + at, (text,))), key=lambda page: page.at))

    def _more(self, page: PageCall) -> tuple[str, ...]:
        """What has worked by itself since the page before; the last one says what is left undone."""
        pages = self._session.pages
        before = max((other.at for other in pages if other.at < page.at), default=0)
        acted = dict.fromkeys(name for name, at in self.helped if before < at <= page.at)
        news = tuple(say(f"week.acts.{name}") for name in acted)
        if page is not pages[-1]:
            return news
        fixes = "" if self.night.is_last else ", ".join(debt.fix for debt in self.debts)
        return (*news, say("week.page.open", fixes=fixes) if fixes else say("week.page.clear"))

    def _at(self, at: int, do: Callable[[], object]) -> None:
        timeline = self._session.timeline
        timeline.at(self._dusk + at, FAULT, timeline.world, lambda _: do(), None)

    # ── what happens by itself

    def _round(self) -> None:
        """Improvements look whether there is something for them to do."""
        session = self._session
        if self.now + ROUND_US < NIGHT_US:
            self._at(self.now + ROUND_US, self._round)
        by_hand = any(record.move.verb == "promote" and record.done for record in session.operator.records)
        if session.primary != self.aim.primary and not by_hand and "robot" not in dict(self.helped):
            self.tell("robot")
        if "checks" in self._owned:
            self._check_health()
        for name in session.orders.cluster.machines if "time" in self._owned and not self.now % SECOND_US else ():
            self._have("time", f"clock {name}")
        for active in session.nemesis.active:  # or the timeline would show it to the end of the week
            if active.fault.word == CLOCK and session.orders.cluster.machines[active.target].clock.wall == session.now:
                session.nemesis.lift(active.fault)
        if self._full and self.called and sum(keepers(session.profiles, self.called.node).values()) < MANY:
            session.nemesis.lift(self._full)

    def _check_health(self) -> None:
        """Drain a backup that cannot reach the primary, where the machine beside it can."""
        primary, orders = self._session.primary, self._session.orders.cluster
        lost = [name for name in orders.machines if name != primary and orders.network.links[name, primary].down]
        for name in lost:
            if Aim.at(name).beside not in lost:
                self._have("checks", f"drain {name}")

    def _have(self, improvement: str, move: str) -> None:
        if self._session.do(move):
            self.tell(improvement)

    def _call_in(self) -> None:
        """The first debt of an earlier night that is still unpaid, and can be called tonight."""
        session, at = self._session, self.now + 1
        for debt in self.debts:
            whom = debt.node
            if debt.kind == CLOCK:
                self._add({"clock": whom, "jump": JUMP}, at, None)
            elif debt.kind == HINTS:
                kept = keepers(session.profiles, debt.node)
                whom, spare = max(kept, key=lambda name: kept[name]), "disk" in self._owned
                self._full = self._add({"disk-full": whom}, at, SOON_US if spare else OVER_US - self.now)
                if spare:
                    self._at(at + SOON_US, partial(self.tell, "disk"))
            else:
                whom = Aim.at(debt.node).beside
                if whom == session.primary or not all(one.up for one in session.orders.cluster.machines.values()):
                    continue  # nobody would take out a disk now
                self._add({"crash": whom, "disk": "wipe"}, at, SOON_US)
            self.called = debt
            self._page(self.now + CALLED_US, "debt", say(f"week.called.{debt.kind}", node=debt.node, whom=whom))
            return


def cause_of(trouble: str, aim: Aim) -> str:
    """What it was, in a sentence."""
    return say(f"week.was.{trouble}", **aim._asdict())
