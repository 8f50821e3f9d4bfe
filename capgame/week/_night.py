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
from itertools import product

from capgame.game.console import TOO_SOON, Operator, Record, offered
from capgame.game.result import Tally
from capgame.game.session import Ledger, Session
from capgame.game.setting import choose
from capgame.history.operation import OK
from capgame.levels.level import PageCall
from capgame.moves import Attention, Move, parse_now
from capgame.nemesis.words import Fault
from capgame.sim.clients import Clients
from capgame.sim.timeline import FAULT
from capgame.strategies.strategy import Strategy
from capgame.values.sequential import WRITE
from capgame.values.units import SECOND_US
from capgame.week._debts import CLOCK, HINTS, Debt, debts_of, deliver, keepers
from capgame.week._mornings import ENDS
from capgame.week._troubles import (
    JUMP,
    MORNING_US,
    NIGHT_US,
    ORDERS,
    PROFILES,
    QUERY,
    Aim,
    Night,
    Trouble,
    cluster,
    fault_of,
    whole_week,
)
from capgame.words import listed, say
from capgame.workloads.register import RegisterWorkload

MORE = 2  # attention on Sunday, and with a colleague
RECENT = 50  # customers look up one of the last so many orders
NOTICE_US, PAGER_US = 3 * SECOND_US, 3 * SECOND_US // 2  # until the pager rings, and the better one
ENDED_US = 10 * SECOND_US  # until an improvement has ended a trouble
ROUND_US = SECOND_US // 2  # between two looks of whatever works by itself
FIBER, SNAPSHOTS = 4, 3  # times less lag, and less of the log to replay
EXCUSED = 6  # wrong answers that par allows for each clock that is off at dusk: the budget pays for them, not the night
CRAWL = "500"  # times slower is a machine whose repair is overdue

Moves = tuple[tuple[int, str], ...]  # as they are written, with their instants from dusk


class NightOperator(Operator):
    """The console of a week: it opens anew every night, and tells the night of each move that is done."""

    opens_at = 0
    on_done: Callable[[Move], None]

    def too_soon(self, now: int) -> str:  # noqa: ARG002 (a screen counts from dusk)
        return "" if self._timeline.now >= self.opens_at else TOO_SOON

    def _happen(self, record: Record) -> None:
        super()._happen(record)
        if record.done:
            self.on_done(record.move)


class WeekSession(Session):
    """Its `duration` is the end of the night that is on, and its level that night's. Both products pay from `tally`."""

    operator: NightOperator

    def __init__(self, seed: str, *, watched: bool) -> None:
        super().__init__(choose(whole_week(seed), seed=seed), traced=False, watched=watched)
        self.operator = NightOperator(self.setting, self.services, self.nemesis, self._hear_operator)
        self.orders, self.profiles = self.services[ORDERS], self.services[PROFILES]
        assert isinstance(self.orders.judge.workload, RegisterWorkload)
        self.orders.judge.workload.recent = RECENT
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
        return max(reigns, key=lambda reign: reign.epoch).node if reigns else self.orders.setting.first_leader

    def do(self, move: str) -> bool:
        """Somebody else makes a move, at once and for nothing; whether anything came of it."""
        return self.operator.effects.carry_out(parse_now(move)) is None

    def open_night(self, *, more: int, fog: bool) -> None:
        """With more attention than the cluster's own."""
        base, dawn = cluster(), self.now + NIGHT_US
        moves = replace(base.moves, budget=base.moves.budget + more)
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
        self.night, place = night, Aim.at(session.primary, {})
        lags = (lag // (FIBER if "fiber" in owned else 1) for lag in night.lags_us)
        self.lags_us = dict(zip((place.beside, place.far, place.other), lags, strict=True))
        self.aim = Aim.at(session.primary, self.lags_us)
        self.boot_us = night.boot_us // (SNAPSHOTS if "snapshots" in owned else 1)
        self.fog = night.fog and "monitor" not in owned
        self.alerts: dict[int, str] = {}  # what sort of page each is, by its instant from dusk
        self.helped: list[tuple[str, int]] = []  # improvements that did something by themselves, and when
        self.called: Debt | None = None
        self._missing: tuple[str, ...] = ()
        self._query: Fault | None = None  # a runaway one, which slows whoever is primary
        self._standing = [debt.fix for debt in debts_of(session.profiles)]
        excused = EXCUSED * sum(fix.startswith(CLOCK) for fix in self._standing)
        self.par = tuple((uptime, truth + excused) for uptime, truth in night.par)
        self.booting = ("", 0)  # the machine that was restarted last, and until when it replays its log
        self._due: dict[str, Fault] = {}  # what a debt has broken, by the move that ends it
        session.open_night(more=MORE * (night.is_last + ("colleague" in owned)), fog=self.fog)
        session.orders.cluster.turn("failover", "auto" if "robot" in owned else "manual")
        session.orders.cluster.turn("reads", "primary")
        for knob, value in (("sloppy", "sloppy" in owned), ("r", 2), ("w", 2)):
            session.profiles.cluster.turn(knob, value)
        session.lag_us.update(self.lags_us)
        session.more, session.operator.on_done = self._more, self._done
        for at, trouble in night.troubles:
            self._bring(at, trouble)
        session.operator.opens_at = self._dusk + self.paged
        if night.calls:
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
    def plays(self) -> list[Moves]:
        """The runbook's, by somebody who knows the causes: each at its page, the safe one first."""
        pages = [at + self._notice_us for at, _ in self.night.troubles]
        each = product(*(trouble.plays(self.aim) for _, trouble in self.night.troubles))
        return [tuple((at, move) for at, moves in zip(pages, way, strict=True) for move in moves) for way in each]

    @property
    def debts(self) -> tuple[Debt, ...]:
        """Those of earlier nights that are still unpaid."""
        return tuple(debt for debt in debts_of(self._session.profiles) if debt.fix in self._standing)

    def read(self, at: int) -> str:
        """The page of an instant."""
        (page,) = self._session.pages_between(self._dusk + at - 1, self._dusk + at)
        return " ".join(self._session.read(page))

    def tell(self, improvement: str) -> None:
        self.helped.append((improvement, self._session.now))

    def neglect_clocks(self) -> None:
        """Two go wrong, one in each region, and are a debt."""
        for name in (self.aim.beside, self.aim.far):
            self._add({CLOCK: name, "jump": JUMP}, self.now + 1)
            self._standing.append(f"{CLOCK} {name}")

    # ── faults and pages

    def _bring(self, at: int, trouble: Trouble) -> None:
        ender = ENDS.get(trouble.id, "")
        for keys in trouble.faults:
            if "loss" not in keys or "edge" not in self._owned:
                aimed = {key: self.aim.fill(text) for key, text in keys.items()}
                fault = self._add(aimed, at, ENDED_US * (ender in self._owned))
                if "slow" in keys:
                    self._query = fault
        if trouble.page == "silent":
            self._at(at + self._notice_us - 1, self._count_missing)
        if ender in self._owned:
            self._at(at + ENDED_US, partial(self.tell, ender))
            self._page(at + ENDED_US + ROUND_US, "over", say("week.page.over"))
        if trouble.sets:  # copies need time to fall behind
            turn = partial(self._session.orders.cluster.turn, "replication", trouble.sets)
            self._at(1 if trouble.sets == "async" else at, turn)
        self._page(at + self._notice_us, trouble.page, say(f"week.page.{trouble.page}"))

    @property
    def _notice_us(self) -> int:
        return PAGER_US if "pager" in self._owned else NOTICE_US

    def _add(self, keys: dict[str, str], at: int, for_us: int = 0) -> Fault:
        """For so long, or until the morning; a clock stays wrong."""
        fault = fault_of(keys, self._dusk + at, None if CLOCK in keys else for_us or NIGHT_US + MORNING_US - at)
        self._session.nemesis.add(fault)
        return fault

    def _page(self, at: int, alert: str, text: str) -> None:
        while at in self.alerts:
            at += ROUND_US
        self.alerts[at], session = alert, self._session
        session.pages = tuple(sorted((*session.pages, PageCall(self._dusk + at, (text,))), key=lambda page: page.at))

    def _more(self, page: PageCall) -> tuple[str, ...]:
        """What has worked by itself since the page before."""
        before = max((other.at for other in self._session.pages if other.at < page.at), default=0)
        acted = dict.fromkeys(name for name, at in self.helped if before < at <= page.at)
        missing = self._missing * (self.alerts[page.at - self._dusk] == "silent")
        return (*(say(f"week.acts.{name}") for name in acted), *missing)

    def _count_missing(self) -> None:
        """The confirmed orders that promoting each backup would lose: with the primary down the map cannot tell."""
        orders, lacks = self._session.orders, []
        confirmed = [op for op in orders.judge.history.operations if op.at >= self._dusk and op.completion is OK]
        for name, machine in orders.cluster.machines.items():
            if name != self.aim.primary and machine.up and not machine.paused and isinstance(machine.node, Strategy):
                count = sum(op.f == WRITE and machine.node.copy_of(op.key) != op.value for op in confirmed)
                lacks.append(say("week.page.lacks", node=name, count=count))
        if lacks and self._session.primary == self.aim.primary:
            self._missing = (say("week.page.missing", backups=listed(lacks, "")),)

    def _at(self, at: int, do: Callable[[], object]) -> None:
        timeline = self._session.timeline
        timeline.at(self._dusk + at, FAULT, timeline.world, lambda _: do(), None)

    # ── what happens by itself

    def _round(self) -> None:
        """Improvements look whether there is something for them to do."""
        session = self._session
        if self.now + ROUND_US < NIGHT_US:
            self._at(self.now + ROUND_US, self._round)
        done = [record.move for record in session.operator.records if record.done]
        deliver(session.profiles, [move.args[0] for move in done if move.verb == "repair"])
        by_hand = any(move.verb == "promote" for move in done)
        if session.primary != self.aim.primary and not by_hand and "robot" not in dict(self.helped):
            self.tell("robot")
        if (query := self._query) and query.target != session.primary and "watchdog" not in self._owned:
            session.nemesis.lift(query)
            self._query = self._add({**QUERY, "slow": session.primary}, self.now + 1)
        if "checks" in self._owned:
            self._check_health()
        for name in session.orders.cluster.machines if "time" in self._owned and not self.now % SECOND_US else ():
            self._have("time", f"clock {name}")
        for active in session.nemesis.active:  # or the timeline would show it to the end of the week
            if active.fault.word == CLOCK and session.orders.cluster.machines[active.target].clock.wall == session.now:
                session.nemesis.lift(active.fault)

    def _done(self, move: Move) -> None:
        if move.verb == "restart" and self.now < NIGHT_US:
            self.booting = move.args[0], self.now + self.boot_us
            self._add({"pause": move.args[0]}, self.now + 1, min(self.boot_us, NIGHT_US + MORNING_US - self.now))
        if self._query and move.text == f"restart {self._query.target}":
            self._session.nemesis.lift(self._query)
            self._query = None
        if fault := self._due.pop(move.text, None):
            self._session.nemesis.lift(fault)

    def _check_health(self) -> None:
        """Drain a machine whose disk is full or that is cut off from all others, where the one beside it is fine."""
        orders = self._session.orders.cluster
        sick = [
            name
            for name, machine in orders.machines.items()
            if machine.disk.full
            or all(orders.network.links[name, peer].down for peer in orders.machines if peer != name)
        ]
        for name in sick:
            if Aim.at(name, {}).beside not in sick:
                self._have("checks", f"drain {name}")

    def _have(self, improvement: str, move: str) -> None:
        if self._session.do(move):
            self.tell(improvement)

    def _call_in(self) -> None:
        """The first overdue repair of a machine that is due tonight; the primary and dead machines are spared. A wrong
        clock needs no calling: it does its harm all night."""
        session, debts = self._session, [debt for debt in self.debts if debt.kind != CLOCK]
        for debt in (debt for node in self.night.calls for debt in debts if debt.node == node):
            kept = keepers(session.profiles, debt.node)
            whom = max(kept, key=lambda name: kept[name]) if debt.kind == HINTS else debt.node
            if whom == session.primary or not all(session.orders.cluster.machines[it].up for it in (whom, debt.node)):
                continue
            fault = self._add(
                {"disk-full": whom} if debt.kind == HINTS else {"slow": whom, "factor": CRAWL}, self.now + 1
            )
            self.called, self._due[debt.fix] = debt, fault
            self._page(self.now + self._notice_us, "debt", say(f"week.called.{debt.kind}", node=debt.node, whom=whom))
            return


def cause_of(trouble: str, aim: Aim) -> str:
    """What it was, in a sentence."""
    return say(f"week.was.{trouble}", **aim._asdict())
