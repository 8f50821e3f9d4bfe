"""One night of a week, apart from the player: its faults, its pages and what improvements do automatically.

At dusk the night is fitted to the cluster's current state and attention is refilled. Moves are allowed from the first
page until dawn.

Every effect of an improvement or a debt is a timeline event. The digest therefore does not depend on how the night is
split into advances, or on whether anyone watches.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Sequence
from dataclasses import replace
from functools import partial
from itertools import product

from capgame.checkers.history.operation import OK
from capgame.i18n import join_names, join_sentences, region_name, tr
from capgame.levels.paging import PageCall
from capgame.sim.moves import Move, MoveKind
from capgame.sim.nemesis.faults import Fault
from capgame.sim.timeline import RANK_FAULT
from capgame.strategies.strategy import Strategy
from capgame.values.sequential import WRITE
from capgame.values.units import SECOND_US
from capgame.views.shift.pager import read_page
from capgame.week.debts import BEHIND_DEBT, CLOCK_DEBT, HINTS_DEBT, Debt, count_hints_by_holder, find_debts, queue_hints
from capgame.week.editions import KIT_FIELDS, TROUBLE_ENDED_BY, improvement_effects
from capgame.week.fault_origins import NightFaults, Origin, SideEffect, TroublePart
from capgame.week.session import WeekSession
from capgame.week.troubles import (
    MORNING_US,
    NIGHT_US,
    RUNAWAY_QUERY,
    SEMI_SYNC,
    SLOPPY_QUORUM,
    NightPlan,
    NodeRoles,
    Trouble,
    build_fault,
)

EXTRA_ATTENTION = 2  # granted on Sunday, and with the colleague
PAGE_DELAY_US = 3 * SECOND_US  # from the start of a trouble to its page
KIT_DELAY_US = 2 * SECOND_US  # from using a kit to its effect
TICK_US = SECOND_US // 2  # how often automatic improvements check the cluster
FIBER_LAG_DIVISOR, SNAPSHOTS_BOOT_DIVISOR = 4, 3  # how much these improvements shorten lag and boot time
# Par allows this many wrong answers per clock that is already wrong at dusk. They still cost the week's budget.
WRONG_ANSWERS_PER_BAD_CLOCK = 6
BORROW = "borrow"  # the move's text
OVERDUE_REPAIR_SLOWDOWN = "500"  # slowdown factor of a machine whose repair is called in

NightMoves = tuple[tuple[int, str], ...]  # (time since dusk, move text)


class LiveNight:
    """The night in progress. Creating it schedules its troubles; `owned` are the player's improvements."""

    def __init__(self, session: WeekSession, night: NightPlan, owned: Collection[str]) -> None:
        owned = improvement_effects(owned)
        self._session = session
        self._owned = owned
        self._dusk = session.now
        self.night, roles = night, NodeRoles.at(session.primary, {})
        lags = (lag // (FIBER_LAG_DIVISOR if "fiber" in owned else 1) for lag in night.lags_us)
        self.lags_us = dict(zip((roles.beside, roles.far, roles.other), lags, strict=True))
        self.aim = NodeRoles.at(session.primary, self.lags_us).picking(night.victims)
        self.boot_us = night.boot_us // (SNAPSHOTS_BOOT_DIVISOR if "snapshots" in owned else 1)
        self.fog = night.fog and "monitor" not in owned
        self.alerts: dict[int, str] = {}  # the kind of each page, by its time since dusk
        self.silenced: dict[int, PageCall] = {}  # pages that only a policy gets, by the same times
        self.helped: list[tuple[str, int]] = []  # (improvement, time) for each automatic action
        self.averted: list[str] = []  # troubles that a kit prevented
        self.second_aim: NodeRoles | None = None  # the roles for a second trouble, if the primary had changed
        self.called_debt: Debt | None = None
        self.faults = NightFaults(session.nemesis)
        self._page_facts: dict[int, str] = {}  # extra lines for the next page, by session time
        self._runaway_query: Fault | None = None  # follows whichever node is primary
        self._inherited_fixes = [debt.fix for debt in find_debts(session.profiles)]
        self.due = due_repairs(session, night)
        excused = WRONG_ANSWERS_PER_BAD_CLOCK * sum(fix.startswith(CLOCK_DEBT) for fix in self._inherited_fixes)
        self.par = tuple((uptime, truth + excused) for uptime, truth in night.par)
        self.booting = ("", 0)  # the last restarted machine, and when it finishes replaying its log
        self._debt_faults: dict[str, Fault] = {}  # the fault that a called debt causes, by the move that ends it
        self._trouble_faults: dict[str, list[Fault]] = {}  # the faults of each ongoing trouble
        self._kit_fields_used: set[str] = set()
        session.set_internet(lossy="edge" not in owned)
        session.open_night(more=EXTRA_ATTENTION * (night.is_last + ("colleague" in owned)), fog=self.fog)
        session.orders.cluster.turn("failover", "auto" if "robot" in owned else "manual")
        session.orders.cluster.turn("reads", "primary")
        for knob, value in (("sloppy", "sloppy" in owned), ("r", 2), ("w", 2)):
            session.profiles.cluster.turn(knob, value)
        session.lag_us.update(self.lags_us)
        session.extra_page_lines = self._extra_page_lines
        session.operator.boot_us = self.boot_us
        session.operator.on_done = self._on_move_done
        for at, trouble in night.troubles:
            if trouble is night.troubles[0][1].follow_up:
                self._schedule(at - 1, partial(self._start_follow_up, at, trouble))
            elif trouble.page == "silent" and at > night.troubles[0][0]:
                self._schedule(1, partial(session.orders.cluster.turn, "replication", trouble.replication))
                self._schedule(at - 1, partial(self._start_on_current_primary, at, replace(trouble, replication="")))
            else:
                self._schedule_trouble(at, trouble)
        session.operator.opens_at = self._dusk + self.first_page_us
        if night.debt_call_order:
            self._schedule(night.debt_call_us, self._call_in_debt)
        self._schedule(TICK_US, self._tick)

    @property
    def now(self) -> int:
        """Microseconds since dusk."""
        return self._session.now - self._dusk

    @property
    def first_page_us(self) -> int:
        """The time of the first page, since dusk."""
        return min(self.alerts)

    @property
    def runbook_scripts(self) -> list[NightMoves]:
        """The runbook's timed moves for a player who knows the causes and responds at each page; safe play first."""
        pages = [at + self._page_delay_us for at, _ in self.night.troubles]
        combinations = product(*(self.runbook_plays(trouble, self.aim) for _, trouble in self.night.troubles))
        at, first = self.night.troubles[0]
        undo = ((at + first.lasts_s * SECOND_US + TICK_US, self.aim.fill(first.undo)),) if first.undo else ()
        return [
            (*((at, move) for at, moves in zip(pages, plays, strict=True) for move in moves), *undo)
            for plays in combinations
        ]

    def runbook_plays(self, trouble: Trouble, aim: NodeRoles) -> list[list[str]]:
        """Return a trouble's plays without the moves that improvements or extra attention make unnecessary."""
        sloppy = "sloppy" in self._owned
        enough = self.night.is_last or sloppy or "colleague" in self._owned
        needless = (
            *(BORROW,) * enough,
            *(SLOPPY_QUORUM,) * sloppy,
            *(f"restart {aim.primary}",) * (TROUBLE_ENDED_BY.get(trouble.id) in self._owned),
        )
        return [[move for move in play if move not in needless] for play in trouble.plays(aim)]

    @property
    def debts(self) -> tuple[Debt, ...]:
        """The debts from earlier nights that are still unpaid."""
        return tuple(debt for debt in find_debts(self._session.profiles) if debt.fix in self._inherited_fixes)

    def page_text(self, at: int) -> str:
        """Return the text of the page that rings `at` microseconds after dusk, for a policy.

        Regions are spelt as in moves, not capitalized as on the screen, because policies search the page for them.
        """
        (page,) = self._session.pages_between(self._dusk + at - 1, self._dusk + at) or (self.silenced[at],)
        regions = {region_name(name): name for name in (self.aim.here, self.aim.there)}
        text = " ".join(read_page(self._session, page))
        return re.sub(r"\w+", lambda word: regions.get(word[0], word[0]), text, flags=re.ASCII)

    def record_help(self, improvement: str) -> None:
        self.helped.append((improvement, self._session.now))

    def neglect_clocks(self) -> None:
        """Make one clock in each region jump, and count both as debts."""
        for name in (self.aim.beside, self.aim.far):
            self._add_fault(SideEffect.LOAN, {CLOCK_DEBT: name, "jump": self._session.edition.clock_jump}, self.now + 1)
            self._inherited_fixes.append(f"{CLOCK_DEBT} {name}")

    def use_kit(self, kit: str) -> None:
        self._session.log.say(self._session.now, "you", tr(f"week.uses.{kit}"))
        self._schedule(self.now + KIT_DELAY_US, partial(self._apply_kit, kit))

    def _apply_kit(self, kit: str) -> None:
        """End the started troubles that the kit helps against, and prevent their follow-ups."""
        session = self._session
        started = [trouble for at, trouble in self.night.troubles if at < self.now and trouble.field == KIT_FIELDS[kit]]
        ended = started if started and started[0].id in session.edition.improvements[kit] else []
        for trouble in ended:
            self._kit_fields_used.add(trouble.field)
            for fault in self._trouble_faults.pop(trouble.id, ()):
                session.nemesis.lift(fault)
            if RUNAWAY_QUERY in trouble.faults and self._runaway_query:
                session.nemesis.lift(self._runaway_query)
                self._runaway_query = None
            if trouble.replication == "sync":
                session.apply_free_move(SEMI_SYNC)
        if ended:
            self.record_help(kit)
            self._drop_all_clears()
        self._add_page(self.now + TICK_US, "over", tr("week.page.undone" if ended else "week.page.in-vain"))

    def _drop_all_clears(self) -> None:
        """Cancel the "over" pages that have not rung yet."""
        coming = [at for at, alert in self.alerts.items() if alert == "over" and at > self.now]
        self.alerts = {at: alert for at, alert in self.alerts.items() if at not in coming}
        self._session.pages = tuple(page for page in self._session.pages if page.at - self._dusk not in coming)

    def _start_follow_up(self, at: int, trouble: Trouble) -> None:
        """Spread a release to a backup that has customers, unless it was rolled back."""
        if trouble.field in self._kit_fields_used:
            self.averted.append(trouble.id)
            return
        if self._session.orders.cluster.machines[self.aim.also].drained:
            self.aim = self.aim._replace(also=self.aim.fill("{spared}"))
        self._schedule_trouble(at, trouble)

    def _start_on_current_primary(self, at: int, trouble: Trouble) -> None:
        """Start a trouble on whichever node is primary now, so that failing over early does not avoid it."""
        if self._session.primary != self.aim.primary:
            self.second_aim = NodeRoles.at(self._session.primary, self.lags_us)
        self._schedule_trouble(at, trouble)

    def _schedule_trouble(self, at: int, trouble: Trouble) -> None:
        """Schedule a trouble's faults and pages from `at`, and its early end if an owned improvement ends it."""
        ender = TROUBLE_ENDED_BY.get(trouble.id, "")
        ended_us = self._session.edition.auto_recovery_us
        for index, keys in enumerate(trouble.faults):
            if "loss" not in keys or "edge" not in self._owned:
                aimed = {key: (self.second_aim or self.aim).fill(text) for key, text in keys.items()}
                for_us = ended_us if ender in self._owned else trouble.lasts_s * SECOND_US
                fault = self._add_fault(TroublePart(trouble.id, index), aimed, at, for_us)
                self._trouble_faults.setdefault(trouble.id, []).append(fault)
                if keys is RUNAWAY_QUERY:
                    self._runaway_query = fault
        if trouble.page == "silent":
            self._schedule(at + self._page_delay_us - 1, self._report_missing_orders)
        if trouble.page in ("some", "writes"):
            self._schedule(at + self._page_delay_us - 1, self._report_stuck_backups)
        if trouble.page == "old":
            self._schedule(at + self._page_delay_us - 1, self._silence_page_if_clocks_are_right)
        if ender in self._owned:
            self._schedule(at + ended_us, partial(self._credit_recovery, ender, trouble))
            self._add_page(at + ended_us + TICK_US, "over", tr("week.page.over"))
        elif trouble.lasts_s:
            self._add_page(at + trouble.lasts_s * SECOND_US + TICK_US, "over", tr("week.page.power"))
        if trouble.replication:  # switch to async early, because replicas need time to fall behind
            turn = partial(self._session.orders.cluster.turn, "replication", trouble.replication)
            self._schedule(1 if trouble.replication == "async" else at, turn)
        self._add_page(at + self._page_delay_us, trouble.page, self._page_text_for(trouble))

    def _credit_recovery(self, improvement: str, trouble: Trouble) -> None:
        """Credit the improvement that ends a trouble now, unless a move or a kit had already dealt with it."""
        session, faults = self._session, self._trouble_faults.get(trouble.id, ())
        lasted = any(active.fault in faults for active in session.nemesis.holding(session.now - 1))
        was_bypassed = self.booting[0] == self.aim.primary or session.primary != self.aim.primary
        if lasted and not (improvement == "watchdog" and was_bypassed):
            self.record_help(improvement)

    def _silence_page_if_clocks_are_right(self) -> None:
        """The first page always rings, because moves open with it. Policies get every page, as part of the rules."""
        session, at = self._session, self.now + 1
        are_right = all(machine.clock.wall == session.now for machine in session.orders.cluster.machines.values())
        if are_right and self.alerts.get(at) == "old" and at != self.first_page_us:
            (self.silenced[at],) = session.pages_between(session.now, session.now + 1)
            session.pages = tuple(page for page in session.pages if page is not self.silenced[at])

    def _page_text_for(self, trouble: Trouble) -> str:
        if trouble.page != "slow":
            return tr(f"week.page.{trouble.page}")
        is_here = self.aim.fill(trouble.faults[0]["slow"]) == self.aim.beside
        return tr("week.page.slow-in", region=region_name(self.aim.here if is_here else self.aim.there))

    @property
    def _page_delay_us(self) -> int:
        return self._session.edition.pager_us if "pager" in self._owned else PAGE_DELAY_US

    def _add_fault(self, origin: Origin, keys: dict[str, str], at: int, for_us: int = 0) -> Fault:
        """Add a fault that lasts `for_us`, or until the morning if that is 0. A clock fault never ends by itself."""
        fault = build_fault(keys, self._dusk + at, None if CLOCK_DEBT in keys else for_us or NIGHT_US + MORNING_US - at)
        self.faults.add(fault, origin)
        return fault

    def _add_page(self, at: int, alert: str, text: str) -> None:
        while at in self.alerts:
            at += TICK_US
        self.alerts[at] = alert
        session = self._session
        session.pages = tuple(sorted((*session.pages, PageCall(self._dusk + at, (text,))), key=lambda page: page.at))

    def _extra_page_lines(self, page: PageCall) -> tuple[str, ...]:
        """Return the automatic actions and facts that have come up since the previous page."""
        before = max((other.at for other in self._session.pages if other.at < page.at), default=0)
        acted = dict.fromkeys(name for name, at in self.helped if before < at <= page.at)
        facts = (fact for at, fact in self._page_facts.items() if before < at <= page.at)
        return (*(tr(f"week.acts.{name}") for name in acted), *facts)

    def _report_stuck_backups(self) -> None:
        """Note the backups that cannot receive the primary's log. This early, the map may not show any lag."""
        orders = self._session.orders.cluster
        primary = self._session.primary
        stuck = [
            name
            for name, machine in orders.machines.items()
            if name != primary and (machine.disk.full or orders.network.links[primary, name].down)
        ]
        if stuck:
            self._page_facts[self._session.now] = tr("week.page.stuck", backups=join_names(stuck))

    def _report_missing_orders(self) -> None:
        """Note how many confirmed orders each backup lacks, which the map cannot show while the primary is down."""
        orders = self._session.orders
        lacks = {}
        confirmed = [op for op in orders.judge.history.operations if op.at >= self._dusk and op.completion is OK]
        for name, machine in orders.cluster.machines.items():
            if name != self.aim.primary and machine.up and not machine.paused and isinstance(machine.node, Strategy):
                lacks[name] = sum(op.f == WRITE and machine.node.copy_of(op.key) != op.value for op in confirmed)
        if lacks and self._session.primary == self.aim.primary:
            backups = join_names([tr("week.page.lacks", node=name, count=count) for name, count in lacks.items()], "")
            note = tr("week.page.map-lag") if self.fog and all(lacks.values()) else ""  # a monitor sees no data
            self._page_facts[self._session.now] = join_sentences(tr("week.page.missing", backups=backups), note)

    def _schedule(self, at: int, action: Callable[[], object]) -> None:
        timeline = self._session.timeline
        if action != self._tick:
            self._session.automatic_event_times.append(self._dusk + at)
        timeline.at(self._dusk + at, RANK_FAULT, timeline.world, lambda _: action(), None)

    def _tick(self) -> None:
        """Let the automatic improvements act, and keep ongoing faults up to date."""
        session = self._session
        if self.now + TICK_US < NIGHT_US:
            self._schedule(self.now + TICK_US, self._tick)
        done = [record.move for record in session.operator.records if record.done]
        repaired = [move.args[0] for move in done if move.verb == MoveKind.REPAIR]
        queue_hints(session.profiles, repaired)
        self._credit_automatic_failover(done)
        if "watchdog" not in self._owned:
            self._move_runaway_query_to_primary()
        if "checks" in self._owned:
            self._check_health()
        if "time" in self._owned and self.now % SECOND_US == 0:
            for name in session.orders.cluster.machines:
                self._act_automatically("time", f"clock {name}")
        self._end_corrected_clock_faults()

    def _credit_automatic_failover(self, moves: Sequence[Move]) -> None:
        """Record once that the robot helped, if the primary has changed and none of `moves` is a promotion."""
        has_failed_over = self._session.primary != self.aim.primary
        by_hand = any(move.verb == MoveKind.PROMOTE for move in moves)
        if has_failed_over and not by_hand and "robot" not in dict(self.helped):
            self.record_help("robot")

    def _move_runaway_query_to_primary(self) -> None:
        """After a failover, end the runaway query on the old primary and start it on the new one."""
        query = self._runaway_query
        if query is None or query.target == self._session.primary:
            return
        self._session.nemesis.lift(query)
        origin = self.faults.origins[query]
        self._runaway_query = self._add_fault(origin, {**RUNAWAY_QUERY, "slow": self._session.primary}, self.now + 1)

    def _end_corrected_clock_faults(self) -> None:
        """End each clock fault whose machine has the right time again. It would otherwise be shown all week."""
        session = self._session
        machines = session.orders.cluster.machines
        for active in session.nemesis.active:
            if active.fault.word == CLOCK_DEBT and machines[active.target].clock.wall == session.now:
                session.nemesis.lift(active.fault)

    def _on_move_done(self, move: Move) -> None:
        """Apply a finished move's side effects: a restarted node boots or has no power, and any fault it cures ends."""
        if move.verb == MoveKind.RESTART and (dark_us := self._outage_left_us(move.args[0])):
            self._add_fault(self._outage_origin, {"crash": move.args[0]}, self.now + 1, dark_us)
            text = tr("week.page.dark", node=move.args[0], region=region_name(self.aim.here))
            self._add_page(self.now + TICK_US, "dark", text)
        elif move.verb == MoveKind.RESTART and self.now < NIGHT_US:
            self.booting = move.args[0], self.now + self.boot_us
            self._session.boots[self._session.now + 1] = move.args[0]
            for_us = min(self.boot_us, NIGHT_US + MORNING_US - self.now)
            self._add_fault(SideEffect.BOOT, {"pause": move.args[0]}, self.now + 1, for_us)
        if self._runaway_query and move.text == f"restart {self._runaway_query.target}":
            self._session.nemesis.lift(self._runaway_query)
            self._runaway_query = None
        if fault := self._debt_faults.pop(move.text, None):
            self._session.nemesis.lift(fault)

    @property
    def _outage_origin(self) -> Origin:
        """The origin that a power cut would have: it is always the night's first trouble, and has one fault."""
        _, trouble = self.night.troubles[0]
        return TroublePart(trouble.id, 0)

    def _outage_left_us(self, node: str) -> int:
        """Return how much longer the machine is without power; 0 if it has power."""
        if self._outage_origin in self.faults.left_out:
            return 0
        at, trouble = self.night.troubles[0]
        if not trouble.cuts_power or self._kit_fields_used or node not in (self.aim.primary, self.aim.beside):
            return 0
        return max(0, at + trouble.lasts_s * SECOND_US - self.now - 1)

    def _check_health(self) -> None:
        """Drain each unhealthy machine (full disk, isolated, or a slow outlier) whose neighbour is healthy."""
        orders = self._session.orders.cluster
        sick = [
            name
            for name, machine in orders.machines.items()
            if machine.disk.full
            or (machine.slowness > 1 and "outliers" in self._owned and name != self._session.primary)
            or all(orders.network.links[name, peer].down for peer in orders.machines if peer != name)
        ]
        for name in sick:
            if NodeRoles.at(name, {}).beside not in sick:
                self._act_automatically("checks", f"drain {name}")

    def _act_automatically(self, improvement: str, move: str) -> None:
        if self._session.apply_free_move(move):
            self.record_help(improvement)

    def _call_in_debt(self) -> None:
        """Turn the first due repair into a fault, unless that would hit the primary or involve a dead machine.

        A clock debt is never called in, because it does harm all night anyway.
        """
        session = self._session
        debts = self.debts
        for debt in (debt for fix in self.due for debt in debts if debt.fix == fix):
            victim = _debt_victim(session, debt)
            if victim == session.primary or not all(
                session.orders.cluster.machines[name].up for name in (victim, debt.node)
            ):
                continue
            fault = self._add_fault(
                SideEffect.DEBT,
                {"disk-full": victim}
                if debt.kind == HINTS_DEBT
                else {"slow": victim, "factor": OVERDUE_REPAIR_SLOWDOWN},
                self.now + 1,
            )
            self.called_debt = debt
            self._debt_faults[debt.fix] = fault
            self.par = tuple((uptime + session.edition.debt_par_allowance, truth) for uptime, truth in self.par)
            text = tr(f"week.called.{debt.kind}", node=debt.node, whom=victim)
            if any(record.done and record.move.text == debt.fix for record in session.operator.records):
                text = join_sentences(text, _describe_failed_repair(session, debt))
            self._add_page(self.now + self._page_delay_us, "debt", text)
            return


def due_repairs(session: WeekSession, night: NightPlan) -> list[str]:
    """Return the repair moves that the night may call in, in order."""
    if not session.edition.one_debt_due:
        return [f"repair {node}" for node in night.debt_call_order]
    debts = [debt for debt in find_debts(session.profiles) if debt.kind != CLOCK_DEBT]
    callable_fixes = {debt.node: debt.fix for debt in debts if _debt_victim(session, debt) != session.primary}
    return [callable_fixes[node] for node in night.debt_call_order if node in callable_fixes][:1]


def _describe_failed_repair(session: WeekSession, debt: Debt) -> str:
    """Say that a repair has not paid the debt. Call this before the debt itself slows the node."""
    text = tr("week.called.despite-repair", node=debt.node)
    if debt.kind == BEHIND_DEBT and session.profiles.cluster.machines[debt.node].slowness > 1:
        return join_sentences(text, tr("week.called.too-slow", node=debt.node))
    return text


def _debt_victim(session: WeekSession, debt: Debt) -> str:
    """Return the node that suffers from a debt: the stale replica, or the holder of the most hints.

    In editions with one due debt, a backup is preferred as the holder.
    """
    hint_counts = count_hints_by_holder(session.profiles, debt.node)
    backups = {name: count for name, count in hint_counts.items() if count and name != session.primary}
    candidates = backups if backups and session.edition.one_debt_due else hint_counts
    return max(candidates, key=lambda name: candidates[name]) if debt.kind == HINTS_DEBT else debt.node
