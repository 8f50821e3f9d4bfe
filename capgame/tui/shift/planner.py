"""Edits the plan of an attempt: adds, selects, nudges and removes moves.

A move is checked against the level's rules, and against the faults that the player knows of. The rest is left to the
console, because trying it could give the night away.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from capgame.i18n import tr
from capgame.levels.forecast import forecast_at
from capgame.levels.paging import console_opens_at
from capgame.levels.sections.display import ScreenDetail
from capgame.levels.told import player_knowledge
from capgame.sim.moves.plan import MovePlan, TimedMove, flags_after
from capgame.sim.moves.verbs import Move, Verb
from capgame.tui.engine.attempt import ShiftAttempt
from capgame.tui.progress.last_attempts import Retry
from capgame.tui.shift.draft_time import nearest_time
from capgame.values.units import format_instant
from capgame.views.forecast.obstacles import PlanObstacle, find_obstacle
from capgame.views.shift.decisions import no_decision_left, timing_matters
from capgame.views.shift.plan import PlanView, plan_view
from capgame.views.shift.view import ShiftView
from capgame.views.wording.designs import describe_relocation


class Planner:
    def __init__(self, attempt: ShiftAttempt, retry: Retry) -> None:
        self._attempt = attempt
        placement = attempt.live.session.config.placement
        self._relocations = {
            move.text: describe_relocation(move, retry.placements.get(move.text, placement), placement)
            for _, move in retry.moves
        }
        relocated = (index for index, (_, move) in enumerate(retry.moves) if self._relocations[move.text])
        self._selected: int | None = next(relocated, retry.selected)  # so that its warning is read first
        self.dragged_us = 0  # how far from its time the selected move is being held

    @property
    def plan(self) -> MovePlan:
        return self._attempt.plan

    @property
    def selected(self) -> int | None:
        return self._selected if self._selected in self.plan.waiting else None

    @property
    def too_soon(self) -> str:
        """Why planning has not opened yet, or an empty string. It is open once the player has seen the first page."""
        live = self._attempt.live
        return live.session.operator.too_soon(max(live.session.now, self._attempt.seen_us))

    @property
    def has_something_to_plan(self) -> bool:
        """Whether there is a plan to change, or the level's forecast allows one now."""
        session = self._attempt.live.session
        if session.operator.too_soon(session.now) or no_decision_left(session):
            return bool(self.plan.waiting)
        forecast = forecast_at(session.level, session.now)
        return bool(forecast.faults or forecast.crowds or self.plan.waiting)

    @property
    def needs_explaining(self) -> bool:
        """Whether the clock waits, a plan would help, and the player has not made one."""
        live = self._attempt.live
        return live.paused and not self.plan.moves and (timing_matters(live.session) or self.has_something_to_plan)

    def select(self, index: int | None) -> None:
        self._selected, self.dragged_us = index, 0
        if index is not None and not self._attempt.live.paused:
            self._attempt.set_running(False)

    def select_adjacent(self, delta: int) -> None:
        order = [*self.plan.waiting]
        position = min(0, delta) if self.selected is None else order.index(self.selected) + delta
        self.select(order[position % len(order)])

    def times_for(self, verb: Verb) -> range:
        session = self._attempt.live.session
        return session.operator.times_for(verb, max(session.now, console_opens_at(session.level)))

    def can_afford_later(self, verb: Verb) -> bool:
        session, times = self._attempt.live.session, self.times_for(verb)
        return bool(times) and session.operator.attention.affords(verb.cost, times[-1])

    def problem(self, at: int, move: Move, replacing: int | None = None) -> str:
        """Return why a legal move can't be planned for this time, or an empty string."""
        session = self._attempt.live.session
        if self.too_soon:
            return self.too_soon
        if replacing is not None and replacing not in self.plan.waiting:
            return tr("planner.already-made")
        if at < session.now:
            return tr("planner.passed", at=format_instant(at), now=format_instant(session.now))
        if at >= session.duration:
            return tr("planner.after-end", at=format_instant(at), end=format_instant(session.duration))
        operator = session.operator
        return operator.too_soon(at) or operator.outside_window(move.verb, at) or operator.too_late(move, at)

    def put(self, at: int, move: Move, replacing: int | None = None) -> int:
        plan, index = self.plan.put(at, replace(move, at=None), replacing)
        self._attempt.set_plan(plan)
        return index

    def nudge(self, by_us: int) -> str:
        """Shift the selected move. Return why it stays where it is, or an empty string."""
        if self.selected is None:
            return ""
        at, move = self._shifted(self.selected, by_us)
        self.dragged_us = 0
        if at != self.plan.moves[self.selected][0]:
            self.select(self.put(at, move, self.selected))
        elif by_us:
            return tr("planner.earliest" if by_us < 0 else "planner.latest", at=format_instant(at))
        return ""

    def _shifted(self, index: int, by_us: int) -> TimedMove:
        at, move = self.plan.moves[index]
        return nearest_time(at + by_us, self.times_for(move.row)), move

    def remove(self) -> None:
        if self.selected is not None:
            self._attempt.set_plan(self.plan.without(self.selected))
            self.select(None)

    def clear(self) -> None:
        self._attempt.set_plan(replace(self.plan, moves=self.plan.moves[: len(self.plan.submitted)]))
        self.select(None)

    def flags_at(self, view: ShiftView, at: int | None, replacing: int | None = None) -> dict[str, tuple[str, ...]]:
        """Return the nodes' flags after the pending moves, and those that are planned up to `at`."""
        moves = [record.move for record in self._attempt.live.session.operator.records if record.pending]
        if at is not None:
            moves += [move for index, (due, move) in self.plan.waiting.items() if due <= at and index != replacing]
        return flags_after({node.name: node.flags for node in view.nodes}, moves)

    def view(self, shift: ShiftView, entered: TimedMove | None = None, replacing: int | None = None) -> PlanView | None:
        """Return the plan as it would be with the move that is being entered or dragged; None if there is none."""
        plan, selected = self.plan, self.selected
        if entered is not None and not self.problem(*entered, replacing):
            plan, selected = plan.put(*entered, replacing)
        elif selected is not None and self.dragged_us:
            plan, selected = plan.put(*self._shifted(selected, self.dragged_us), selected)
        if not (plan.moves or entered):
            return None
        attention = self._attempt.live.session.operator.attention
        view = plan_view(plan, attention, selected, dict(self._obstacles(plan, shift)), self._relocations)
        return view if shift.shows(ScreenDetail.ATTENTION) else replace(view, attention="")

    def _obstacles(self, plan: MovePlan, shift: ShiftView) -> Iterator[tuple[int, PlanObstacle]]:
        """Yield the index of each planned move that the player can know may fail, with what stands in its way."""
        session, seen_us = self._attempt.live.session, self._attempt.seen_us
        faults = player_knowledge(session.level, session.now, seen_us).faults.at(session.now)
        made = [(record.at, record.move) for record in session.operator.records if record.accepted]
        leader = next((node.name for node in shift.nodes if node.leads), "")
        for index, (at, move) in plan.waiting.items():
            if obstacle := find_obstacle((at, move), [*made, *plan.moves], faults, session.config.topology, leader):
                yield index, obstacle
            if move.row.appoints and not (obstacle and obstacle.is_certain):
                leader = "" if move.row.sets_members else move.args[0]
