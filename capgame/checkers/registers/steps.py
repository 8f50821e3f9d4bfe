"""A register history as steps of an interleaving: what each step observes in its key, and what it writes.

A read observes a value, a write writes one, a successful cas does both, and a cas that differed observes that a value
is absent. An update with an unknown outcome is an optional step that follows its session's earlier steps and precedes
none. It is dropped if no step could observe it.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from typing import Any

from capgame.checkers.history.operation import Completion, Operation
from capgame.values.sequential import CAS, READ, WRITE

NO_VALUE = object()  # a sentinel, because None is a valid value


@dataclass(slots=True)
class RegisterStep:
    """One operation that took effect, or may have."""

    op: Operation
    index: int
    session: int  # index into `RegisterSteps.sessions`
    position: int  # the number of required steps before it in its session
    observes: Any = NO_VALUE
    differs_from: Any = NO_VALUE
    writes: Any = NO_VALUE
    optional: bool = False

    @property
    def key(self) -> str:
        return self.op.key


@dataclass(slots=True)
class RegisterSteps:
    """All steps of a history, and the required steps of each session."""

    initial: Any
    all: list[RegisterStep] = field(default_factory=list)
    sessions: list[list[RegisterStep]] = field(default_factory=list)

    def previous(self, step: RegisterStep) -> RegisterStep | None:
        """Return the required step before this one in its session, or None."""
        return self.sessions[step.session][step.position - 1] if step.position else None


def to_register_steps(operations: Iterable[Operation], initial: Any, bound: int | None = None) -> RegisterSteps:
    """Convert a history to steps. Operations that return after event `bound` count as pending."""
    steps = RegisterSteps(initial)
    session_indexes: dict[int, int] = {}
    ordered = sorted(operations, key=lambda op: op.called)
    observed = _observed_key_values(ordered)
    observed_keys = {key for key, _ in observed}
    for op in ordered:
        completed = op.returned is not None and (bound is None or op.returned <= bound)
        effects = _effects_of(op, completed) if op.key in observed_keys else None
        if effects is None or (op.f == READ and op.value is None and initial is not None):
            continue
        optional = not completed or op.completion in (None, Completion.INFO)
        if optional and (op.key, effects[2]) not in observed and (op.key, NO_VALUE) not in observed:
            continue
        session = session_indexes.setdefault(op.process, len(session_indexes))
        if session == len(steps.sessions):
            steps.sessions.append([])
        step = RegisterStep(op, len(steps.all), session, len(steps.sessions[session]), *effects, optional)
        steps.all.append(step)
        if not optional:
            steps.sessions[session].append(step)
    return steps


def _observed_key_values(operations: Iterable[Operation]) -> set[tuple[str, Any]]:
    """Return the (key, value) pairs that may have been observed, with NO_VALUE for a cas that differed."""
    observed: set[tuple[str, Any]] = set()
    for op in operations:
        if op.f == READ and op.completion is Completion.OK:
            observed.add((op.key, op.value))
        elif op.f == CAS and type(op.value) is tuple and op.value:
            observed.add((op.key, op.value[0]))
            if op.no:
                observed.add((op.key, NO_VALUE))
    return observed


def _effects_of(op: Operation, completed: bool) -> tuple[Any, Any, Any] | None:
    """Return the operation's (observes, differs_from, writes), or None if it constrains nothing."""
    completion = op.completion if completed else None
    if completion is Completion.FAIL and not op.no:
        return None
    if op.f == READ:
        return (op.value, NO_VALUE, NO_VALUE) if completion is Completion.OK else None
    if op.f == WRITE:
        return NO_VALUE, NO_VALUE, op.value
    if op.f != CAS:
        return None
    old, new = op.value
    return (NO_VALUE, old, NO_VALUE) if completed and op.no else (old, NO_VALUE, new)


def readers_by_value(steps: Sequence[RegisterStep]) -> dict[tuple[str, Any], list[RegisterStep]]:
    """Group the steps by the (key, value) that they observe."""
    readers: dict[tuple[str, Any], list[RegisterStep]] = {}
    for step in steps:
        if step.observes is not NO_VALUE:
            readers.setdefault((step.key, step.observes), []).append(step)
    return readers


def writers_by_value(steps: Sequence[RegisterStep]) -> dict[tuple[str, Any], list[RegisterStep]]:
    """Group the steps by the (key, value) that they write."""
    writers: dict[tuple[str, Any], list[RegisterStep]] = {}
    for step in steps:
        if step.writes is not NO_VALUE:
            writers.setdefault((step.key, step.writes), []).append(step)
    return writers
