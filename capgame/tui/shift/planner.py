"""Edits the plan of an attempt: adds, selects, nudges and removes moves, and adopts those of the last attempt.

A move is checked only against the level's rules. Whether it makes sense at its time is left to the console, because
the answer could give the night away.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from capgame.i18n import tr
from capgame.levels.forecast import forecast_at
from capgame.moves.plan import MovePlan, TimedMove, flags_after, unmatched_moves
from capgame.moves.verbs import Move, Verb
from capgame.tui.engine.attempt import ShiftAttempt
from capgame.tui.shift.draft_time import nearest_time
from capgame.values.units import format_instant
from capgame.views.shift.decisions import no_decision_left
from capgame.views.shift.plan import PlanView, plan_view
from capgame.views.shift.view import ShiftView


class Planner:
    """`earlier` are the moves of the last attempt at this night with this strategy."""

    def __init__(self, attempt: ShiftAttempt, earlier: Sequence[TimedMove] = ()) -> None:
        self._attempt, self._earlier = attempt, earlier
        self._has_adopted = False
        self._selected: int | None = None
        self.dragged_us = 0  # how far from its time the selected move is being held

    @property
    def plan(self) -> MovePlan:
        return self._attempt.plan

    @property
    def selected(self) -> int | None:
        return self._selected if self._selected in self.plan.waiting else None

    @property
    def too_soon(self) -> str:
        """Why planning has not opened yet, or an empty string."""
        session = self._attempt.live.session
        return session.operator.too_soon(session.now)

    @property
    def has_something_to_plan(self) -> bool:
        """Whether moves can be planned now, from a forecast or from the last attempt."""
        session = self._attempt.live.session
        if self.too_soon or no_decision_left(session):
            return False
        forecast = forecast_at(session.level, session.now)
        return bool(forecast.faults or forecast.crowds or self.outlines)

    def select(self, index: int | None) -> None:
        self._selected, self.dragged_us = index, 0
        if index is not None and not self._attempt.live.paused:
            self._attempt.set_running(False)

    def select_adjacent(self, delta: int) -> None:
        """Go through the moves in time order, and then to none."""
        order = [None, *self.plan.waiting]
        self.select(order[(order.index(self.selected) + delta) % len(order)])

    def times_for(self, verb: Verb) -> range:
        session = self._attempt.live.session
        return session.operator.times_for(verb, session.now)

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
        return session.operator.outside_window(move.verb, at) or session.operator.too_late(move, at)

    def put(self, at: int, move: Move, replacing: int | None = None) -> int:
        plan, index = self.plan.put(at, replace(move, at=None), replacing)
        self._attempt.set_plan(plan)
        return index

    def nudge(self, by_us: int) -> None:
        if self.selected is not None:
            self.select(self.put(*self._shifted(self.selected, by_us), self.selected))

    def _shifted(self, index: int, by_us: int) -> TimedMove:
        at, move = self.plan.moves[index]
        return nearest_time(at + by_us, self.times_for(move.row)), move

    def remove(self) -> None:
        if self.selected is not None:
            self._attempt.set_plan(self.plan.without(self.selected))
            self.select(None)

    @property
    def outlines(self) -> list[TimedMove]:
        """The last attempt's moves that can still be adopted."""
        if self._has_adopted and self.plan.moves:
            return []
        return [entry for entry in self._not_repeated if entry[0] >= self._attempt.live.session.now]

    @property
    def _not_repeated(self) -> list[TimedMove]:
        earlier, own = (
            [replace(move, at=at) for at, move in moves] for moves in (self._earlier, self._attempt.intended_moves)
        )
        return [(move.at or 0, move) for move in unmatched_moves(earlier, own)]

    def adopt(self) -> str:
        """Plan the outlines, and say how many there were and how many have passed."""
        outlines = self.outlines
        passed = len(self._not_repeated) - len(outlines)
        plan = self.plan
        for at, move in outlines:
            plan, _ = plan.put(at, replace(move, at=None))
        self._attempt.set_plan(plan)
        self._has_adopted = True
        self.select(None)
        return tr("planner.adopted-some" if passed else "planner.adopted", moves=len(outlines), passed=passed)

    def flags_at(self, view: ShiftView, at: int | None, replacing: int | None = None) -> dict[str, tuple[str, ...]]:
        """Return the nodes' flags after the pending moves, and those that are planned up to `at`."""
        moves = [record.move for record in self._attempt.live.session.operator.records if record.pending]
        if at is not None:
            moves += [move for index, (due, move) in self.plan.waiting.items() if due <= at and index != replacing]
        return flags_after({node.name: node.flags for node in view.nodes}, moves)

    def view(self, entered: TimedMove | None = None, replacing: int | None = None) -> PlanView | None:
        """Return the plan as it would be with the move that is being entered or dragged; None if there is none."""
        plan, selected = self.plan, self.selected
        if entered is not None and not self.problem(*entered, replacing):
            plan, selected = plan.put(*entered, replacing)
        elif selected is not None and self.dragged_us:
            plan, selected = plan.put(*self._shifted(selected, self.dragged_us), selected)
        if not (plan.moves or entered or self._earlier):
            return None
        return plan_view(plan, self._attempt.live.session.operator.attention, selected, self.outlines)
