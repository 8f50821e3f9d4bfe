"""A replicated state machine: applies a log in order, executing each operation once even if it was logged twice.

After Schneider 1990 (Implementing Fault-Tolerant Services Using the State Machine Approach). A retry gets the result of
the first attempt, as in Ongaro's dissertation, section 6.3.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from capgame.sim.requests import Ok, Read, Write
from capgame.values.log import CorruptLog, LogEntry
from capgame.values.sequential import SequentialSpec, State, StepResult, apply_operation

TRY_AGAIN = "try-again"  # the context of a write that is to be executed again if its result was negative


@dataclass(frozen=True, slots=True, repr=False)
class StateSnapshot:
    """An immutable copy of a state machine, for storing on disk or sending in a message."""

    states: Mapping[str, State]
    answers: Mapping[int, StepResult]

    def __repr__(self) -> str:
        return f"{len(self.states)} keys, {len(self.answers)} answers"


class StateMachine:
    """The state of every key, and the result of every update applied so far.

    Entries are applied lazily, when the state is next read, because most replicas are rarely read.
    """

    __slots__ = ("_answers", "_pending", "_states", "sequential")

    def __init__(self, sequential: SequentialSpec) -> None:
        self.sequential = sequential
        self._pending: list[LogEntry] = []
        self._states: dict[str, State] = {}
        self._answers: dict[int, StepResult] = {}

    def follow(self, entries: Iterable[LogEntry]) -> None:
        """Queue log entries to be applied. Entries that are not writes, or that repeat a write, have no effect."""
        self._pending.extend(entries)

    def apply(self, command: Any) -> None:
        """Queue a single command, for strategies without a log."""
        self.follow((LogEntry(0, command),))

    def _apply_pending(self) -> None:
        states, answers = self._states, self._answers
        for _, command in self._pending:
            if type(command) is Write:
                key, value, identity, f, context = command
                if identity not in answers or (context == TRY_AGAIN and answers[identity].no):
                    answers[identity] = apply_operation(self.sequential, states, f, key, value)
        self._pending.clear()

    @property
    def states(self) -> dict[str, State]:
        """The current state of each key."""
        if self._pending:
            self._apply_pending()
        return self._states

    @property
    def answers(self) -> dict[int, StepResult]:
        """The result of each applied update, by its identity."""
        self._apply_pending()
        return self._answers

    def answer(self, write: Write, node: str) -> Ok:
        """Return the reply from `node` to a write that has been applied. Raise CorruptLog if it has not."""
        try:
            value, no = self.answers[write.identity]
        except KeyError:
            raise CorruptLog(f"write {write.identity} has not been applied") from None
        return Ok(value, node, no)

    def read(self, read: Read, node: str) -> Ok:
        """Execute a read on the current state, and return the reply from `node`."""
        sequential, states = self.sequential, self.states
        touched = [states.get(key, sequential.initial) for key in sequential.keys(read.f, read.key, None)]
        value, no = sequential.step(read.f, None, *touched)[1]
        return Ok(value, node, no)

    def state_after(self, entries: Iterable[LogEntry], key: str) -> State:
        """Return the state that `key` would have after `entries`, without applying them here."""
        machine = self.after(entries) if entries else self
        return machine.states.get(key, self.sequential.initial)

    def after(self, entries: Iterable[LogEntry]) -> StateMachine:
        """Return a copy that has applied `entries` too."""
        scratch = StateMachine(self.sequential)
        scratch.install(StateSnapshot(self.states, self.answers))
        scratch.follow(entries)
        return scratch

    def image(self) -> StateSnapshot:
        return StateSnapshot(dict(self.states), dict(self.answers))

    def install(self, image: StateSnapshot) -> None:
        self._pending.clear()
        self._states, self._answers = dict(image.states), dict(image.answers)

    def clear(self) -> None:
        """Reset to the initial state, so that the log can be replayed from its start."""
        self._pending.clear()
        self._states.clear()
        self._answers.clear()
