"""A headless run that its caller steps, and whose level can change on the way.

Whatever happens to it, a simulation equals the run of its current level and moves from the start. That is what makes
its replay verify. A change that the running session cannot take exactly is made by running again up to the present.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import cached_property
from typing import TYPE_CHECKING

from capgame.game.config import RunConfig
from capgame.game.fog import TALLY_INTERVAL_US
from capgame.game.headless import HeadlessRun, RunChoices, build_move_script, finish_run, no_hook
from capgame.game.operator.rules import offered_moves
from capgame.game.runs import PlannedRun
from capgame.game.script import ScriptRunner, SessionHook
from capgame.game.session import Session
from capgame.levels.level import Level
from capgame.runtime import gc
from capgame.sim.moves import Move
from capgame.sim.nemesis.faults import Fault
from capgame.sim.stepped import run_stepped
from capgame.values.units import SECOND_US

if TYPE_CHECKING:
    from capgame.levels.editing.draft import LevelDraft


class Simulation:
    """A session with its script. The keyword arguments are those of `run_level`."""

    def __init__(
        self,
        run: PlannedRun,
        *,
        keep_trace: bool = False,
        traced: bool = True,
        hooks: Sequence[tuple[int, SessionHook]] = (),
        begun: SessionHook = no_hook,
    ) -> None:
        self._original = run.loaded_level
        self._draft: LevelDraft | None = None  # None until the level changes
        self._choices = run.choices
        self._keep_trace, self._traced, self._hooks, self._begun = keep_trace, traced, hooks, begun
        config = run.config()
        self._script = build_move_script(config, run.choices.moves)
        self._start(config, self._script)

    def _start(self, config: RunConfig, script: Sequence[tuple[int, Move]]) -> None:
        self.session = Session(config, keep_trace=self._keep_trace, traced=self._traced)
        self._begun(self.session)
        self._runner = ScriptRunner(self.session, script, self._hooks)
        self._events_before_now = 0
        run_stepped(self._runner.advance(0))

    @property
    def now(self) -> int:
        return self.session.now

    @property
    def level(self) -> Level:
        """The level with all changes. This writes its text, which takes longer with every change."""
        return self._original if self._draft is None else self._draft.written

    @property
    def draft(self) -> LevelDraft:
        """The level to make the next change to."""
        return self._draft or self._first_draft

    @cached_property
    def _first_draft(self) -> LevelDraft:
        """A level of its own, which replays embed. It has no plays, because their claims are about the original."""
        from capgame.levels.editing.draft import LevelDraft  # imported late: most runs need no YAML

        return LevelDraft.of(self._original).reloaded(plays=None)

    @property
    def choices(self) -> RunChoices:
        """The choices that repeat the run so far, with every move that was submitted."""
        moves = (replace(record.move, at=record.at).line for record in self.session.operator.records)
        return replace(self._choices, moves=tuple(moves))

    def advance(self, until: int) -> None:
        """Run to virtual time `until`, at most to the end of the shift."""
        until = min(until, self.session.duration)
        if until <= self.now:
            return
        with gc.gc_paused():
            for stop in self._stops_before(until):
                run_stepped(self._runner.advance(stop))
            self._events_before_now = self.session.timeline.events
            run_stepped(self._runner.advance(until))

    def _stops_before(self, until: int) -> list[int]:
        """Return the last microsecond before `until`, preceded in fog by the times at which budgets are sampled."""
        if not self.session.level.cluster.fog:
            return [until - 1]
        first = self.now - self.now % TALLY_INTERVAL_US + TALLY_INTERVAL_US
        return [*range(first, until, TALLY_INTERVAL_US), until - 1]

    def change_level(self, draft: LevelDraft) -> None:
        """Continue on a level that differs in its faults or requests from now on."""
        config = self._choices.config(draft.level)
        old, new = self.session.level.faults, config.level.faults
        changed = {index: new[index] for index, fault in enumerate(old) if new[index] != fault}
        if self._can_extend_to(config) and all(self._can_end_now(*change) for change in changed.items()):
            self.session.nemesis.shorten(changed)
            self.session.extend(config)
            run_stepped(self._runner.advance(self.now))  # starts or ends a fault that is due now
        else:
            self._run_again(config)
        self._draft = draft

    def _can_end_now(self, index: int, shortened: Fault) -> bool:
        """Return whether a fault of the session can become `shortened`, as if it had been so from the start."""
        nemesis = self.session.nemesis
        fault = nemesis.faults[index]
        if fault.for_us is not None or fault.takes_message:  # its own end is scheduled, and would count as an event
            return False
        is_active = any(active.fault is fault for active in nemesis.active)
        return is_active and shortened == replace(fault, for_us=self.now - fault.at) and self._is_quiet_instant()

    def _can_extend_to(self, config: RunConfig) -> bool:
        """Return whether the session can take the additions and stay identical to a run that had them all along."""
        if self.session.why_not_extendable(config):
            return False
        old, new = self.session.level.faults, config.level.faults
        if new == old:
            return True
        has_refusals = not all(record.accepted for record in self.session.operator.records)
        if has_refusals or offered_moves(config) != self.session.legal_moves:
            return False  # which moves are accepted can depend on the script
        for fault in new[len(old) :]:
            if fault.unseen_us or fault.warn_us:  # the first changes what a move reveals; the second may page now
                return False
            if fault.takes_message:  # the messages so far were not traced
                return False
            if fault.at == self.now and not self._is_quiet_instant():
                return False
            if fault.at > self.now and any(active.fault.flap for active in self.session.nemesis.active):
                return False  # it could coincide with a flap that is already scheduled, and would come after it
        return True

    def _is_quiet_instant(self) -> bool:
        """Return whether nothing has happened at this instant that a fault would have preceded."""
        end_of_second = self.now > 0 and self.now % SECOND_US == 0  # the one event that precedes faults
        has_moved = any(record.at == self.now for record in self.session.operator.records)
        return self.session.timeline.events - self._events_before_now == end_of_second and not has_moved

    def _run_again(self, config: RunConfig) -> None:
        now = self.now
        # Refused moves are left out: they had no effect, and the new level might accept them.
        made = [(record.at, record.move) for record in self.session.operator.records if record.accepted]
        self.session.close()
        self._start(config, [*made, *((at, move) for at, move in self._script if at > now)])
        self.advance(now)

    def finish(self) -> HeadlessRun:
        """Run to the end of the shift, settle and judge."""
        session = self.session
        if self._draft is not None:
            session.extend(self._choices.config(self.level))  # the result needs the level's text and hash
        try:
            with gc.gc_paused():
                run_stepped(self._runner.advance(session.duration))
                result = run_stepped(finish_run(session))
        finally:
            session.close()
        moves = tuple(replace(record.move, at=record.at) for record in session.operator.records)
        return HeadlessRun(session.config, moves, session, result, session)
