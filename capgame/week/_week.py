"""A week on call: seven nights in one session, on one pair of budgets.

Rules:
1. A week is its seed, each morning's choice, and each night's moves with their instants. Nothing else decides anything.
2. By day nobody asks. The day shift takes back what the operator has set and sees to it that there is a primary; who
   that is, and clocks, disks and hints, stay as they are. Then the night is booked from the live meters.
3. The durability checker audits the orders every morning. One that was confirmed and is gone costs truth; if a deposed
   primary has confirmed it, that is a split brain, and ends the week.
4. The score is the requests that were answered in time and rightly. Once a budget is gone they count half.

Blemish: profiles are never audited. A lost one costs what the wrong answers cost that it causes.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import takewhile
from typing import NamedTuple

from capgame.checkers.durability import Ending, losses
from capgame.checkers.verdict import Anomaly, Kind
from capgame.errors import BadInput, Problem
from capgame.game.console import Answer
from capgame.game.refusals import IN_TIME, fate
from capgame.sim.stepped import step
from capgame.strategies.strategy import Strategy
from capgame.values.sequential import WRITE
from capgame.week._debts import CLOCK, Debt, debts_of, deliver
from capgame.week._editions import KITS, PAY, edition_of, effects, nights_of, offers
from capgame.week._night import BORROW, KIT_US, Moves, Tonight, WeekSession, due_of
from capgame.week._troubles import (
    DAY_US,
    MORNING_US,
    NIGHT_US,
    NIGHTS,
    SEMI_SYNC,
    SUNDAY,
    Aim,
    Night,
    Par,
    dusk_of,
    machines,
)
from capgame.words import listed, say

WRONG = 3  # unserved requests that a wrong answer counts for where two costs are compared
LOAN = 2  # attention
USE, KIT = "use ", 2  # what is written before the name of a kit; the attention that it takes
NEAR, GRACE = (70, 30), (5, 1)  # who misses par by no more is compared with the runbook; and may cost more than it
SPARED = 6  # requests under par that pay for a wrong answer
DELIVERED_US = 300_000  # until hints are home
MOVES_MOST = 60  # a night; some cost nothing


class Cost(NamedTuple):
    """Requests that were not answered in time; what wrong answers and lost orders took of the truth budget; and orders
    that were lost to a split brain."""

    uptime: int
    truth: int
    split: int = 0

    @property
    def damage(self) -> int:
        return self.uptime + WRONG * self.truth

    def within(self, pars: Sequence[Par], *, trades: bool = False) -> bool:
        """Where one `trades`, uptime that is spared pays for wrong answers."""
        allowed = (truth + trades * (uptime - self.uptime) // SPARED for uptime, truth in pars if self.uptime <= uptime)
        return any(self.truth <= truth for truth in allowed) and not self.split

    def is_near(self, par: Par) -> bool:
        return self.uptime <= par[0] + NEAR[0] and self.truth <= par[1] + NEAR[1] and not self.split


def raised(par: Par, runbook: Cost) -> Par:
    """On a night on which its play was unlucky."""
    return max(par[0], runbook.uptime + GRACE[0]), max(par[1], runbook.truth + GRACE[1])


class Booking(NamedTuple):
    """A night that is over."""

    day: int
    pick: str  # of the morning before it
    aim: Aim
    troubles: tuple[str, ...]
    paged: int  # when the pager rang first
    moves: Moves
    cost: Cost
    par: tuple[Par, ...]
    served: int  # in time, and rightly
    offered: int
    holds: bool  # both budgets do, after it
    called: Debt | None
    helped: tuple[str, ...]  # improvements that did something by themselves
    debts: tuple[Debt, ...]  # that it leaves
    lost: int  # orders that were confirmed, and are gone
    loss: str  # what the checker says of the first that a split brain has cost
    trades: bool
    averted: tuple[str, ...]  # of its troubles, those that never came
    struck: Aim | None  # the parts as its last trouble found them, if the primary was another by then

    @property
    def won(self) -> bool:
        return self.is_par(self.cost)

    def is_par(self, cost: Cost) -> bool:
        return cost.within(self.par, trades=self.trades)

    @property
    def score(self) -> int:
        return 0 if self.cost.split else self.served if self.holds else self.served // 2


class Week:
    """`begin` a night, `advance` and `submit`, `end` it; until it is `over`. `owned` is had from the start, and
    nothing comes of the morning of the day `without`: both are for finding out what an improvement is worth. Par
    stays as the tables have it unless the week is `fair`, which may take the time of playing it again."""

    tonight: Tonight  # or last night

    def __init__(
        self, seed: str, *, watched: bool = False, owned: Sequence[str] = (), without: int = 0, fair: bool = True
    ) -> None:
        self.fair = fair
        self.seed, self.edition = seed, edition_of(seed)
        self.session = WeekSession(seed, watched=watched)
        self.owned, self._given, self._without = list(owned), tuple(owned), without
        self.booked: list[Booking] = []
        self.by_night = False
        self.pick = ""  # of this morning
        self._own: list[tuple[int, int, str]] = []  # tonight's loan and kits: after how many moves, when, and what

    # ── how it stands

    @property
    def day(self) -> int:
        """Of the night that is on, or comes next; Monday is 0."""
        return len(self.booked)

    @property
    def night(self) -> Night:
        return nights_of(self.seed)[self.day]

    @property
    def over(self) -> bool:
        return self.day == NIGHTS or any(night.cost.split for night in self.booked)

    @property
    def won(self) -> bool:
        return self.day == NIGHTS and self.booked[-1].holds and not self.booked[-1].cost.split

    @property
    def score(self) -> int:
        return sum(night.score for night in self.booked)

    @property
    def digest(self) -> str:
        """Of all that customers have asked and heard."""
        return self.session.timeline.trace.history_digest

    @property
    def offers(self) -> tuple[str, ...]:
        """This morning's choices. Monday has none."""
        if self.over or self.by_night or not self.day:
            return ()
        return (*offers(self.seed, self.day, self.owned), *(PAY,) * bool(self.debts))

    @property
    def choices(self) -> tuple[str, ...]:
        """The offers that are worth showing: `upkeep` pays all debts, too."""
        return tuple(name for name in self.offers if name != PAY or "upkeep" not in self.offers)

    @property
    def debts(self) -> tuple[Debt, ...]:
        return self.tonight.debts if self.by_night else self.booked[-1].debts if self.booked else ()

    def has(self, effect: str) -> bool:
        return effect in effects(self.owned)

    @property
    def spent(self) -> tuple[str, ...]:
        """The kits that have been used."""
        made = [text for night in self.booked for _, text in night.moves] + [text for *_, text in self._own]
        return tuple(name for name in KITS if USE + name in made)

    @property
    def kits(self) -> tuple[str, ...]:
        return tuple(name for name in self.owned if name in KITS and name not in self.spent)

    @property
    def kit(self) -> str:
        """The one for tonight, if there is one; of two, that for the trouble that was paged last."""
        begun = [trouble.field for at, trouble in self.night.troubles if at < self.tonight.now] or self.night.fields[:1]
        return next((name for field in reversed(begun) for name in self.kits if KITS[name] == field), "")

    @property
    def calendar(self) -> list[tuple[str, ...]]:
        """For each night, the fields in which its troubles lie. The first edition has none."""
        return [night.fields for night in nights_of(self.seed)]

    def is_due(self, debt: Debt) -> bool:
        """Whether it may be called in on the night that is on, or comes next."""
        return not self.over and debt.fix in (self.tonight.due if self.by_night else due_of(self.session, self.night))

    @property
    def choices_ahead(self) -> int:
        """How many of the nights to come have a safe and a fast play."""
        return sum(len(night.par) > 1 for night in nights_of(self.seed)[self.day :])

    @property
    def moves(self) -> Moves:
        """Tonight's."""
        dusk = dusk_of(self.day)
        made = [(record.at - dusk, record.move.text) for record in self.session.operator.records if record.accepted]
        for place, at, text in self._own:
            made.insert(place, (at, text))
        return tuple(made)

    def cost(self) -> Cost:
        """Of tonight so far. Lost orders are found in the morning."""
        for service in self.session.services:
            service.judge.meters.look(self.session.now)
        tally = self.session.tally
        uptime = int(tally.uptime.spent) - sum(night.cost.uptime for night in self.booked)
        truth = int(tally.truth.spent) - sum(night.cost.truth for night in self.booked)
        return Cost(uptime, truth)

    # ── dusk, and the night

    def begin(self, pick: str = "") -> None:
        """The next night, after the morning's choice; one may leave the morning unused. Raises BadInput."""
        assert not self.by_night, "a night begins after a day"
        if pick and pick not in self.offers and not self._without:
            advice = say("week.offers-are", names=listed(self.offers)) if self.offers else say("week.no-offers")
            raise BadInput(Problem("morning", pick, say("week.on-offer"), advice))
        if pick in self.edition.improvements and self.day != self._without:
            self.owned.append(pick)
        if pick in (PAY, "upkeep") and self.day != self._without:
            self._pay(self.debts)
        self._run_to(dusk_of(self.day))
        self.by_night, self.pick, self._own = True, pick, []
        self.tonight = Tonight(self.session, self.night, self.owned)

    def advance(self, until: int) -> None:
        """To an instant of the night, at most to dawn."""
        step(self.session.advance(max(self.session.now, dusk_of(self.day) + until)))

    def submit(self, text: str) -> Answer:
        """A move as it is written, `borrow`, or `use` and a kit."""
        if len(self.moves) >= MOVES_MOST:
            return Answer(False, say("week.refused.many"))
        if text.startswith(USE):
            return self._use(text.removeprefix(USE).strip())
        return self._borrow() if text.strip() == BORROW else self.session.submit(text)

    def play(self, moves: Moves, until: int = 0) -> None:
        """Make moves at their instants, and go on to another. Those that are refused are passed over."""
        for at, text in moves:
            self.advance(at)
            self.submit(text)
        self.advance(until)

    def copy(self) -> Week:
        """The same week up to here, played again."""
        other = self._at_dusk()
        other.booked, other.fair = list(self.booked), self.fair
        if self.by_night:
            other.play(self.moves, self.tonight.now)
        return other

    def _at_dusk(self) -> Week:
        other = Week(self.seed, owned=self._given, without=self._without, fair=False)
        for night in self.booked:
            other.begin(night.pick)
            other.play(night.moves)
            other.end()
        if self.by_night:
            other.begin(self.pick)
        return other

    def _par_for(self, cost: Cost, moves: Moves) -> tuple[Par, ...]:
        """Nobody misses par who did as well as the runbook would have on this very night."""
        pars, trades = list(self.tonight.par), self.edition.trades
        for place, par in enumerate(self.tonight.par if trades and self.fair else ()):
            if not cost.within(pars, trades=True) and cost.is_near(par):
                pars[place] = raised(par, cost if self.tonight.plays[place] == moves else self._cost_of(place))
        return tuple(pars)

    def _cost_of(self, play: int) -> Cost:
        other = self._at_dusk()
        other.play(other.tonight.plays[play])
        return other.end().cost

    @property
    def no_loan(self) -> str:
        """Why nothing can be borrowed now; nothing, if it can."""
        if self.day == SUNDAY or self.tonight.now >= NIGHT_US:
            return say("week.refused.sunday")
        borrowed = any(text == BORROW for *_, text in self._own)
        return say("week.refused.borrowed") if borrowed else self.session.operator.too_soon(self.session.now)

    def _borrow(self) -> Answer:
        """Attention now, for two clocks that go wrong: their alerts are silenced."""
        if why := self.no_loan:
            return Answer(False, why)
        self._own.append((len(self.moves), self.tonight.now, BORROW))
        operator = self.session.operator
        purse = operator.attention.at(self.session.now)
        operator.attention = replace(purse, most=purse.most + LOAN, have=purse.have + LOAN)
        self.tonight.neglect_clocks()
        return Answer(True)

    def no_kit(self, kit: str) -> str:
        """Why it cannot be used now; nothing, if it can."""
        operator, now = self.session.operator, self.session.now
        if kit not in self.kits or KITS[kit] not in self.night.fields or self.tonight.now + KIT_US >= NIGHT_US:
            return say("week.refused.kit")
        return operator.too_soon(now) or (
            say("week.refused.dear", cost=KIT) if operator.attention.at(now).have < KIT else ""
        )

    def _use(self, kit: str) -> Answer:
        if why := self.no_kit(kit):
            return Answer(False, why)
        self._own.append((len(self.moves), self.tonight.now, USE + kit))
        self.session.operator.attention = self.session.operator.attention.spend(KIT, self.session.now)
        self.tonight.use(kit)
        return Answer(True)

    # ── dawn

    def end(self) -> Booking:
        """Let the rest of the night go by, and the morning come."""
        self.advance(NIGHT_US)
        session, tonight, moves, dawn = self.session, self.tonight, self.moves, self.session.now
        session.close_night()
        self._run_to(dawn + 2 * MORNING_US)
        self._day_shift()
        self._run_to(dawn + DAY_US - MORNING_US)
        gone = self._audit(dawn - NIGHT_US)
        split = [loss for loss in gone if loss.kind is Kind.DIVERGED_WRITE]
        rightly = [
            fate(op) is IN_TIME and not service.judge.meters.is_charged(op)
            for service in session.services
            for op in takewhile(lambda op: op.at >= dawn - NIGHT_US, reversed(service.judge.history.operations))
        ]
        cost = self.cost()._replace(split=len(split))
        booking = Booking(
            day=self.day,
            pick=self.pick,
            aim=tonight.aim,
            troubles=tuple(trouble.id for _, trouble in tonight.night.troubles),
            paged=tonight.paged,
            moves=moves,
            cost=cost,
            par=self._par_for(cost, moves),
            served=sum(rightly),
            offered=len(rightly),
            holds=session.tally.holds,
            called=tonight.called,
            helped=tuple(dict(tonight.helped)),
            debts=debts_of(session.profiles),
            lost=len(gone),
            loss=split[0].sentence if split else "",
            trades=self.edition.trades,
            averted=tuple(tonight.averted),
            struck=tonight.struck,
        )
        self.by_night = False
        self.booked.append(booking)
        return booking

    def _day_shift(self) -> None:
        session = self.session
        seen = session.orders.snapshots()
        for move in (SEMI_SYNC, "route us home", "route eu home", *(f"undrain {name}" for name in machines())):
            session.do(move)
        if not any(view.leads for view in seen.values()):
            session.do(f"promote {max(seen, key=lambda name: (seen[name].epoch, seen[name].newest))}")
        if "replay" in self.owned and session.do("reconcile all replay"):
            self.tonight.tell("replay")
        repairs = [debt for debt in debts_of(session.profiles) if debt.kind != CLOCK and self.has("handoff")]
        if repairs:
            self._pay(repairs)
            self.tonight.tell("handoff")

    def _pay(self, debts: Sequence[Debt]) -> None:
        """Hints first, then all replicas: one may be behind only what a hint brings to another."""
        deliver(self.session.profiles, machines())
        self._run_to(self.session.now + DELIVERED_US)
        for move in dict.fromkeys((*(debt.fix for debt in debts), *(f"repair {name}" for name in machines()))):
            self.session.do(move)

    def _run_to(self, at: int) -> None:
        self.session.duration = at
        step(self.session.advance(at))

    def _audit(self, dusk: int) -> list[Anomaly]:
        """Charge the orders confirmed since then that the primary lacks; none, while there is no primary to ask."""
        orders = self.session.orders
        node = orders.cluster.machines[self.session.primary].node
        if not isinstance(node, Strategy) or not node.view().leads:
            return []
        operations = [op for op in orders.judge.history.operations if op.at >= dusk and op.f == WRITE]
        finals = {op.key: {node.name: node.copy_of(op.key)} for op in operations}
        promotions = [(reign.at, reign.node) for reign in orders.cluster.takeovers]
        if gone := losses(Ending(operations, finals, promotions)):
            orders.judge.audit(finals, promotions)
        return gone
