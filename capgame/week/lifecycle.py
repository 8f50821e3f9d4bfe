"""`Week`: seven nights in one session, on one pair of budgets.

A week depends only on its seed, each morning's choice and each night's timed moves.

There are no requests by day. The day shift undoes the operator's settings and makes sure that there is a primary; which
node that is, and clocks, disks and hints, carry over. The night's result is then taken from the live meters.

Every morning the durability checker audits the orders. A confirmed order that is missing costs correctness. If a
deposed primary confirmed it, that is a split brain and ends the week.

The score is the number of requests answered correctly and in time. Once a budget is exhausted they count half.

Known limitation: profiles are never audited, so a lost one costs only the wrong answers that it causes.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.final_state import FinalState
from capgame.checkers.registers.durability import lost_writes
from capgame.errors import BadInput, Problem
from capgame.game.operator.console import MoveResponse
from capgame.game.scoring.refusals import IN_TIME, response_status
from capgame.i18n import join_names, tr
from capgame.sim.stepped import run_stepped
from capgame.strategies.strategy import Strategy
from capgame.values.sequential import WRITE
from capgame.week.debts import CLOCK_DEBT, Debt, find_debts, queue_hints
from capgame.week.editions import KIT_FIELDS, PAY_DEBTS, edition_of, improvement_effects, morning_offers, nights_of
from capgame.week.night import BORROW, KIT_DELAY_US, LiveNight, NightMoves, due_repairs
from capgame.week.session import WeekSession
from capgame.week.troubles import (
    DAY_US,
    MORNING_US,
    NIGHT_US,
    NIGHTS,
    SEMI_SYNC,
    SUNDAY,
    NightPar,
    NightPlan,
    NodeRoles,
    dusk_us,
    machine_names,
)

WRONG_ANSWER_WEIGHT = 3  # when costs are compared, a wrong answer equals this many unserved requests
LOAN_ATTENTION = 2  # attention gained by `borrow`
USE_KIT_PREFIX = "use "  # followed by the kit's name
KIT_ATTENTION = 2  # the cost of using a kit
# Both margins are (unserved requests, wrong answers).
NEAR_PAR_MARGIN = (70, 30)  # a night that misses par by at most this is compared with the runbook
RUNBOOK_MARGIN = (5, 1)  # it then makes par if it costs at most this much more than the runbook
REQUESTS_PER_WRONG_ANSWER = 6  # this many requests under par pay for one wrong answer
HINT_DELIVERY_US = 300_000  # time allowed for hints to be delivered
MAX_MOVES_PER_NIGHT = 60  # attention alone is no limit, because some moves are free


class NightCost(NamedTuple):
    """What a night cost.

    `uptime` counts requests not served in time, `truth` is the correctness budget used by wrong answers and lost
    orders, and `split` counts orders lost to a split brain.
    """

    uptime: int
    truth: int  # correctness
    split: int = 0

    @property
    def damage(self) -> int:
        return self.uptime + WRONG_ANSWER_WEIGHT * self.truth

    def within(self, pars: Sequence[NightPar], *, trades: bool = False) -> bool:
        """Return whether the cost meets any of the pars. With `trades`, unused uptime pays for wrong answers."""
        allowed = wrong_answers_allowed(pars, self.uptime, trades=trades)
        return any(self.truth <= truth for truth in allowed) and not self.split

    def is_near(self, par: NightPar) -> bool:
        return (
            self.uptime <= par[0] + NEAR_PAR_MARGIN[0] and self.truth <= par[1] + NEAR_PAR_MARGIN[1] and not self.split
        )


def wrong_answers_allowed(pars: Sequence[NightPar], unserved: int, *, trades: bool) -> list[int]:
    """Return the limit on wrong answers of each par that allows this many unserved requests."""
    return [
        truth + trades * (uptime - unserved) // REQUESTS_PER_WRONG_ANSWER
        for uptime, truth in pars
        if unserved <= uptime
    ]


def raise_par(par: NightPar, runbook: NightCost) -> NightPar:
    """Return par raised to just above the runbook's actual cost, for a night on which its play was unlucky."""
    return max(par[0], runbook.uptime + RUNBOOK_MARGIN[0]), max(par[1], runbook.truth + RUNBOOK_MARGIN[1])


class NightResult(NamedTuple):
    """The record of a finished night."""

    day: int
    pick: str  # the preceding morning's choice
    aim: NodeRoles  # the roles of the machines and regions on that night
    troubles: tuple[str, ...]
    first_page_us: int  # measured from dusk
    moves: NightMoves
    cost: NightCost
    par: tuple[NightPar, ...]
    served: int  # answered correctly and in time
    offered: int
    disproved: int  # answers that earlier nights counted as served, and that this night proved wrong
    budgets_hold: bool  # neither budget is exhausted after this night
    called_debt: Debt | None
    helped: tuple[str, ...]  # improvements that acted automatically
    debts: tuple[Debt, ...]  # unpaid at the end of the night
    lost_orders: int  # confirmed orders that are missing
    split_brain_evidence: str  # the checker's sentence on the first order lost to a split brain
    trades_uptime: bool
    averted: tuple[str, ...]  # troubles that a kit prevented
    second_aim: NodeRoles | None  # the roles when the last trouble began, if the primary had changed

    @property
    def won(self) -> bool:
        return self.is_par(self.cost)

    def is_par(self, cost: NightCost) -> bool:
        return cost.within(self.par, trades=self.trades_uptime)

    @property
    def net_served(self) -> int:
        return max(0, self.served - self.disproved)

    @property
    def score(self) -> int:
        if self.cost.split:
            return 0
        return self.net_served if self.budgets_hold else self.net_served // 2


class Week:
    """Runs a week: call `begin_night`, then `advance` and `submit`, then `end_night`, until it is `over`.

    Two arguments serve to measure improvements: `owned` are available from the start, and the morning choice of day
    `without` has no effect. If `fair`, par is raised when the runbook itself would have missed it, which may take a
    replay of the week.
    """

    tonight: LiveNight  # by day, the previous night

    def __init__(
        self, seed: str, *, watched: bool = False, owned: Sequence[str] = (), without: int = 0, fair: bool = True
    ) -> None:
        self.adjusts_par = fair
        self.seed, self.edition = seed, edition_of(seed)
        self.session = WeekSession(seed, watched=watched)
        self.owned, self._initially_owned, self._skipped_morning = list(owned), tuple(owned), without
        self.results: list[NightResult] = []
        self.is_night = False
        self.pick = ""  # this morning's choice
        self._special_moves: list[tuple[int, int, str]] = []  # tonight's loan and kits: (index among moves, time, text)

    @property
    def day(self) -> int:
        """The index of the current or next night; Monday is 0."""
        return len(self.results)

    @property
    def night(self) -> NightPlan:
        return nights_of(self.seed)[self.day]

    @property
    def over(self) -> bool:
        return self.day == NIGHTS or any(night.cost.split for night in self.results)

    @property
    def won(self) -> bool:
        return self.day == NIGHTS and self.results[-1].budgets_hold and not self.results[-1].cost.split

    @property
    def score(self) -> int:
        return sum(night.score for night in self.results)

    @property
    def digest(self) -> str:
        """A hash of all requests and responses so far."""
        return self.session.timeline.trace.history_digest

    @property
    def offers(self) -> tuple[str, ...]:
        """This morning's choices. Monday has none."""
        if self.over or self.is_night or not self.day:
            return ()
        return (*morning_offers(self.seed, self.day, self.owned), *(PAY_DEBTS,) * bool(self.debts))

    @property
    def choices(self) -> tuple[str, ...]:
        """The offers worth showing. `pay` is hidden beside `upkeep`, which also pays all debts."""
        return tuple(name for name in self.offers if name != PAY_DEBTS or "upkeep" not in self.offers)

    @property
    def debts(self) -> tuple[Debt, ...]:
        if self.is_night:
            return self.tonight.debts
        return self.results[-1].debts if self.results else ()

    def has(self, effect: str) -> bool:
        return effect in improvement_effects(self.owned)

    @property
    def used_kits(self) -> tuple[str, ...]:
        moves = [text for night in self.results for _, text in night.moves] + [text for *_, text in self._special_moves]
        return tuple(name for name in KIT_FIELDS if USE_KIT_PREFIX + name in moves)

    @property
    def kits(self) -> tuple[str, ...]:
        return tuple(name for name in self.owned if name in KIT_FIELDS and name not in self.used_kits)

    @property
    def kit(self) -> str:
        """The kit suited to tonight, or "". Of two, the one for the latest trouble is chosen."""
        fields = [trouble.field for at, trouble in self.night.troubles if at < self.tonight.now] or self.night.fields[
            :1
        ]
        return next((name for field in reversed(fields) for name in self.kits if KIT_FIELDS[name] == field), "")

    @property
    def calendar(self) -> list[tuple[str, ...]]:
        """The fields of each night's troubles. They are empty in the first edition."""
        return [night.fields for night in nights_of(self.seed)]

    def is_due(self, debt: Debt) -> bool:
        """Return whether the debt may be called in on the current or next night."""
        return not self.over and debt.fix in (
            self.tonight.due if self.is_night else due_repairs(self.session, self.night)
        )

    @property
    def choices_ahead(self) -> int:
        """The number of remaining nights that have both a safe and a fast play."""
        return sum(len(night.par) > 1 for night in nights_of(self.seed)[self.day :])

    @property
    def moves(self) -> NightMoves:
        """Tonight's accepted moves, including the loan and kits."""
        dusk = dusk_us(self.day)
        moves = [(record.at - dusk, record.move.text) for record in self.session.operator.records if record.accepted]
        for index, at, text in self._special_moves:
            moves.insert(index, (at, text))
        return tuple(moves)

    def cost(self) -> NightCost:
        """Return tonight's cost so far. Lost orders are not counted until the morning audit."""
        for service in self.session.services:
            service.judge.meters.update(self.session.now)
        tally = self.session.tally
        uptime = int(tally.uptime.spent) - sum(night.cost.uptime for night in self.results)
        truth = int(tally.truth.spent) - sum(night.cost.truth for night in self.results)
        return NightCost(uptime, truth)

    def begin_night(self, pick: str = "") -> None:
        """Apply the morning's choice ("" for none) and start the next night. Raises BadInput if it is not on offer."""
        assert not self.is_night, "a night begins after a day"
        if pick and pick not in self.offers and not self._skipped_morning:
            advice = tr("week.offers-are", names=join_names(self.offers)) if self.offers else tr("week.no-offers")
            raise BadInput(Problem("morning", pick, tr("week.on-offer"), advice))
        if pick in self.edition.improvements and self.day != self._skipped_morning:
            self.owned.append(pick)
        if pick in (PAY_DEBTS, "upkeep") and self.day != self._skipped_morning:
            self._pay_debts(self.debts)
        self._run_to(dusk_us(self.day))
        self.is_night = True
        self.pick = pick
        self._special_moves = []
        self.tonight = LiveNight(self.session, self.night, self.owned)

    def advance(self, until: int) -> None:
        """Advance to `until` microseconds after dusk, at most to dawn."""
        run_stepped(self.session.advance(max(self.session.now, dusk_us(self.day) + until)))

    def submit(self, text: str) -> MoveResponse:
        """Submit an ordinary move, `borrow` or `use KIT`."""
        if len(self.moves) >= MAX_MOVES_PER_NIGHT:
            return MoveResponse(False, tr("week.refused.many"))
        if text.startswith(USE_KIT_PREFIX):
            return self._use_kit(text.removeprefix(USE_KIT_PREFIX).strip())
        return self._borrow() if text.strip() == BORROW else self.session.submit(text)

    def play(self, moves: NightMoves, until: int = 0) -> None:
        """Submit each move at its time, ignoring refusals, then advance to `until`."""
        for at, text in moves:
            self.advance(at)
            self.submit(text)
        self.advance(until)

    def copy(self) -> Week:
        """Return an independent week in the same state, by replaying this one."""
        other = self._replay_to_dusk()
        other.results = list(self.results)
        other.adjusts_par = self.adjusts_par
        if self.is_night:
            other.play(self.moves, self.tonight.now)
        return other

    def _replay_to_dusk(self) -> Week:
        other = Week(self.seed, owned=self._initially_owned, without=self._skipped_morning, fair=False)
        for night in self.results:
            other.begin_night(night.pick)
            other.play(night.moves)
            other.end_night()
        if self.is_night:
            other.begin_night(self.pick)
        return other

    def with_fair_par(self, result: NightResult) -> NightResult:
        """Return tonight's result with its pars raised, so that a player who did as well as the runbook makes par.

        This may replay the week, but it leaves this week's session alone.
        """
        cost, moves = result.cost, result.moves
        pars = list(self.tonight.par)
        trades = self.edition.trades_uptime
        for index, par in enumerate(self.tonight.par if trades and self.adjusts_par else ()):
            if not cost.within(pars, trades=True) and cost.is_near(par):
                pars[index] = raise_par(
                    par, cost if self.tonight.runbook_scripts[index] == moves else self._runbook_cost(index)
                )
        return result._replace(par=tuple(pars))

    def _runbook_cost(self, play: int) -> NightCost:
        other = self._replay_to_dusk()
        other.play(other.tonight.runbook_scripts[play])
        return other.end_night().cost

    @property
    def loan_refusal(self) -> str:
        """Why `borrow` is refused now, or "" if it is allowed."""
        if self.day == SUNDAY or self.tonight.now >= NIGHT_US:
            return tr("week.refused.sunday")
        borrowed = any(text == BORROW for *_, text in self._special_moves)
        return tr("week.refused.borrowed") if borrowed else self.session.operator.too_soon(self.session.now)

    def _borrow(self) -> MoveResponse:
        """Grant attention now by silencing two clock alerts. Those clocks then go wrong and become debts."""
        if why := self.loan_refusal:
            return MoveResponse(False, why)
        self._special_moves.append((len(self.moves), self.tonight.now, BORROW))
        operator = self.session.operator
        attention = operator.attention.at(self.session.now)
        operator.attention = replace(
            attention, most=attention.most + LOAN_ATTENTION, have=attention.have + LOAN_ATTENTION
        )
        self.tonight.neglect_clocks()
        return MoveResponse(True)

    def kit_refusal(self, kit: str) -> str:
        """Return why the kit cannot be used now, or "" if it can."""
        operator = self.session.operator
        now = self.session.now
        if (
            kit not in self.kits
            or KIT_FIELDS[kit] not in self.night.fields
            or self.tonight.now + KIT_DELAY_US >= NIGHT_US
        ):
            return tr("week.refused.kit")
        return operator.too_soon(now) or (
            tr("week.refused.dear", cost=KIT_ATTENTION) if operator.attention.at(now).have < KIT_ATTENTION else ""
        )

    def _use_kit(self, kit: str) -> MoveResponse:
        if why := self.kit_refusal(kit):
            return MoveResponse(False, why)
        self._special_moves.append((len(self.moves), self.tonight.now, USE_KIT_PREFIX + kit))
        self.session.operator.attention = self.session.operator.attention.spend(KIT_ATTENTION, self.session.now)
        self.tonight.use_kit(kit)
        return MoveResponse(True)

    def end_night(self) -> NightResult:
        """Run the rest of the night and the following day, and return the night's result."""
        result = self.with_fair_par(self.play_day())
        self.record_night(result)
        return result

    def record_night(self, result: NightResult) -> None:
        """Close the night with its result. This is the last step of `end_night`."""
        self.is_night = False
        self.results.append(result)

    def play_day(self) -> NightResult:
        """Return the night's result with its pars as written. This is the first step of `end_night`."""
        self.advance(NIGHT_US)
        session = self.session
        tonight = self.tonight
        moves = self.moves
        dawn = self.session.now
        session.close_night()
        self._run_to(dawn + 2 * MORNING_US)
        self._day_shift()
        self._run_to(dawn + DAY_US - MORNING_US)
        gone = self._audit(dawn - NIGHT_US)
        split = [loss for loss in gone if loss.kind is AnomalyKind.DIVERGED_WRITE]
        earlier_outcomes = self._served_correctly(range(dawn - NIGHT_US))
        outcomes = self._served_correctly(range(dawn - NIGHT_US, dawn + DAY_US))
        disproved = sum(night.net_served for night in self.results) - sum(earlier_outcomes)
        cost = self.cost()._replace(split=len(split))
        return NightResult(
            day=self.day,
            pick=self.pick,
            aim=tonight.aim,
            troubles=tuple(trouble.id for _, trouble in tonight.night.troubles),
            first_page_us=tonight.first_page_us,
            moves=moves,
            cost=cost,
            par=tuple(tonight.par),
            served=sum(outcomes),
            offered=len(outcomes),
            disproved=max(0, disproved),
            budgets_hold=session.tally.holds,
            called_debt=tonight.called_debt,
            helped=tuple(dict(tonight.helped)),
            debts=find_debts(session.profiles),
            lost_orders=len(gone),
            split_brain_evidence=split[0].sentence if split else "",
            trades_uptime=self.edition.trades_uptime,
            averted=tuple(tonight.averted),
            second_aim=tonight.second_aim,
        )

    def _served_correctly(self, sent_us: range) -> list[bool]:
        """Return, for each request that was sent in this span, whether it was answered correctly and in time."""
        return [
            response_status(op) is IN_TIME and not service.judge.meters.is_charged(op)
            for service in self.session.services
            for op in service.judge.history.operations
            if op.at in sent_us
        ]

    def _day_shift(self) -> None:
        session = self.session
        seen = session.orders.statuses()
        for move in (SEMI_SYNC, "route us home", "route eu home", *(f"undrain {name}" for name in machine_names())):
            session.apply_free_move(move)
        if not any(view.leads for view in seen.values()):
            session.apply_free_move(f"promote {max(seen, key=lambda name: (seen[name].epoch, seen[name].newest))}")
        if "replay" in self.owned and session.apply_free_move("reconcile all replay"):
            self.tonight.record_help("replay")
        repairs = [debt for debt in find_debts(session.profiles) if debt.kind != CLOCK_DEBT and self.has("handoff")]
        if repairs:
            self._pay_debts(repairs)
            self.tonight.record_help("handoff")

    def _pay_debts(self, debts: Sequence[Debt]) -> None:
        """Deliver the hints, then repair every replica, since a delivered hint can leave another replica behind."""
        queue_hints(self.session.profiles, machine_names())
        self._run_to(self.session.now + HINT_DELIVERY_US)
        for move in dict.fromkeys((*(debt.fix for debt in debts), *(f"repair {name}" for name in machine_names()))):
            self.session.apply_free_move(move)

    def _run_to(self, at: int) -> None:
        self.session.duration = at
        run_stepped(self.session.advance(at))

    def _audit(self, dusk: int) -> list[Anomaly]:
        """Charge and return the orders confirmed since `dusk` that the primary lacks; none if there is no primary."""
        orders = self.session.orders
        node = orders.cluster.machines[self.session.primary].node
        if not isinstance(node, Strategy) or not node.view().leads:
            return []
        operations = [op for op in orders.judge.history.operations if op.at >= dusk and op.f == WRITE]
        finals = {op.key: {node.name: node.copy_of(op.key)} for op in operations}
        promotions = [(leadership.at, leadership.node) for leadership in orders.cluster.takeovers]
        if gone := lost_writes(FinalState(operations, finals, promotions)):
            orders.judge.audit(finals, promotions)
        return gone
